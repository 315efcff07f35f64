"""The short path to the rules; the Go package internal/fast describes the protocol.

Each function returns None for a request that it cannot serve, which the caller then repeats through the JSON API.
"""

from __future__ import annotations

import ctypes
import json
import marshal
from collections.abc import Callable
from typing import Any

from . import _library

library: Callable[[], Any] = _library.library

# The operations, and the layout of a buffer: offsets of bytes, and of 32-bit words.
_LOAD, _LEGAL, _DISTINCT, _APPLY, _APPLY_TEXT, _VIEW, _VERBOSE = 0, 1, 2, 3, 4, 6, 16
_STATE_BYTES, _TEXT, _TEXT_BYTES = 96, 920, 1 << 15
_PENDING, _POSITION, _ACTION, _JSON, _COUNT, _CODES = 24, 25, 26, 27, 28, 30

_MAX_SPELLINGS = 20_000  # there are about 10,000 actions, but any number of ways to write them
_SEATS = {bits: tuple(seat for seat in range(6) if bits >> seat & 1) for bits in range(1 << 6)} | {1 << 8: (-2,)}

Copier = Callable[[], Any]


class _Buffer:
    def __init__(self) -> None:
        self.memory = (ctypes.c_uint64 * ((_TEXT + _TEXT_BYTES) // 8))()
        self.address = ctypes.addressof(self.memory)
        self.bytes = memoryview(self.memory).cast("B")
        self.words = self.bytes.cast("I")

    def write(self, text: str) -> int:
        """Write a text and return its length, or -1 unless it is ASCII and fits."""
        if not text.isascii() or len(text) > _TEXT_BYTES:
            return -1
        self.bytes[_TEXT : _TEXT + len(text)] = text.encode()
        return len(text)

    def document(self) -> Any:
        start = _TEXT + self.words[_POSITION]
        return json.loads(self.bytes[start : start + self.words[_JSON]].tobytes())

    def learn(self, known: dict[int, Copier]) -> list[Any]:
        """Return the documents in the buffer, and remember them by their codes."""
        documents: list[Any] = self.document()
        for i, document in enumerate(documents):
            if (code := self.words[_CODES + i]) and code not in known:
                known[code] = _copier(document)
                documents[i] = known[code]()
        return documents


def _copier(value: Any) -> Copier:
    """Return a function that makes deep copies of a JSON object or array, which the caller must not keep."""
    items = value.items() if isinstance(value, dict) else enumerate(value)
    nested = [(key, _copier(child)) for key, child in items if isinstance(child, (dict, list))]
    shallow: Copier = value.copy

    def deep() -> Any:
        result = shallow()
        for key, copy in nested:
            result[key] = copy()
        return result

    return deep if nested else shallow


class _Game:
    """The caches of one game. Threads may race to fill them, but they store equal values."""

    def __init__(self, number: int) -> None:
        self.request = number << 8
        self.actions: dict[int, Copier] = {}
        self.events: dict[int, Copier] = {}
        self.action_codes: dict[bytes, int] = {}


Parsed = tuple[_Game, bytes, tuple[int, ...]]
"""A state as the engine has it in memory, with its pending seats."""

_games = {"core7": _Game(0), "president": _Game(1)}
_buffers: list[_Buffer] = []  # the idle ones; a call takes one, because the engine runs without the interpreter lock


def load(game: str, position: str) -> Parsed | None:
    """Parse a position."""
    reduce, caches = library().cardverse_internal_reduce, _games.get(game)
    b = _take()
    try:
        if caches is None or not reduce(caches.request | _LOAD, b.write(position), None, b.address):
            return None
        return caches, b.bytes[:_STATE_BYTES].tobytes(), _SEATS[b.words[_PENDING]]
    finally:
        _buffers.append(b)


def _take() -> _Buffer:
    try:
        return _buffers.pop()
    except IndexError:
        return _Buffer()


def legal(parsed: Parsed, seat: int, distinct: bool) -> list[Any] | None:
    """List the legal actions of a seat from -1 to 5."""
    reduce, (game, state, _) = library().cardverse_internal_reduce, parsed
    request, b = game.request | (_DISTINCT if distinct else _LEGAL), _take()
    try:
        if not reduce(request, seat, state, b.address):
            return None
        words, known = b.words, game.actions
        try:
            return [known[code]() for code in words[_CODES : _CODES + words[_COUNT]]]
        except KeyError:
            return b.learn(known) if reduce(request | _VERBOSE, seat, state, b.address) else None
    finally:
        _buffers.append(b)


def view(parsed: Parsed, seat: int) -> Any:
    """Return the view of a seat from -1 to 5."""
    reduce, (game, state, _), b = library().cardverse_internal_reduce, parsed, _take()
    try:
        return b.document() if reduce(game.request | _VIEW, seat, state, b.address) else None
    finally:
        _buffers.append(b)


def apply(parsed: Parsed, action: Any) -> tuple[str, Parsed, list[Any]] | None:
    """Apply an action, and return the position, the parsed state and the events."""
    reduce, (game, state, _) = library().cardverse_internal_reduce, parsed
    try:
        key = marshal.dumps(action, 2)  # quick, and unlike == it tells True from 1; later versions depend on reference counts
    except ValueError:
        return None
    code, b = game.action_codes.get(key), _take()
    try:
        words = b.words
        if code is None:
            try:  # the text follows from the key alone, so the cache cannot confuse two actions
                text = json.dumps(marshal.loads(key))
            except (TypeError, ValueError):
                return None
            if not reduce(game.request | _APPLY_TEXT, b.write(text), state, b.address):
                return None
            if len(game.action_codes) >= _MAX_SPELLINGS:
                game.action_codes.clear()
            if words[_ACTION]:
                game.action_codes[key] = words[_ACTION]
            events = b.learn(game.events)
        elif not reduce(game.request | _APPLY, code, state, b.address):
            return None
        else:
            try:
                known = game.events
                events = [known[event]() for event in words[_CODES : _CODES + words[_COUNT]]]
            except KeyError:
                if not words[_JSON] and not reduce(game.request | _APPLY | _VERBOSE, code, state, b.address):
                    return None
                events = b.learn(game.events)
        data = b.bytes[: _TEXT + words[_POSITION]].tobytes()
        return data[_TEXT:].decode(), (game, data[:_STATE_BYTES], _SEATS[words[_PENDING]]), events
    finally:
        _buffers.append(b)
