"""Validation of arguments. It does not load the engine, so that an environment can be created before a fork."""

from __future__ import annotations

import contextlib
import operator
import warnings
from collections.abc import Mapping, Sequence
from typing import Any

from . import LEVELS, Document


def integer(name: str, value: Any, limit: int | None = None) -> int:
    """Return value as an int if that loses nothing. With a limit, it must be in range(limit)."""
    number = None
    try:
        number = operator.index(value)
    except TypeError:
        with contextlib.suppress(TypeError, ValueError, OverflowError):  # a whole number of any floating-point type
            if int(value) == value and getattr(value, "dtype", None) != "bool":
                number = int(value)
    if number is None or isinstance(value, bool):
        raise ValueError(f"{name}: expected an integer, got {value!r}")
    if limit is not None and not 0 <= number < limit:
        raise ValueError(f"{name}: expected 0 to {limit - 1}, got {number}")
    return number


def one_of(name: str, value: Any, *allowed: Any) -> Any:
    """Return value if it is allowed."""
    if value not in allowed:
        raise ValueError(f"{name}: expected one of {allowed}, got {value!r}")
    return value


class _RenderModeError(ValueError, TypeError):
    """An unsupported render mode. Stable-Baselines3 asks for "rgb_array", and retries without it only after a TypeError."""


def supported_render_mode(mode: str | None, modes: Sequence[str]) -> str | None:
    """Return mode if it is None or one of modes."""
    if mode is not None and mode not in modes:
        raise _RenderModeError(f"render_mode: expected one of {(None, *modes)}, got {mode!r}")
    return mode


def bare_view(view: Document) -> Document:
    """Return view, unless it is a response that contains one, or no dictionary at all."""
    if not isinstance(view, Mapping):
        raise TypeError(f"view: expected a view, got {type(view).__name__}")
    if "view" in view:
        raise TypeError('view: expected a view, got a response that contains one; pass response["view"]')
    return view


def player_count(players: int | None, rules: Document | None, seats: int | None = None) -> int | None:
    """Return the number of players on which the arguments agree, or None if none gives one."""
    counts = {integer("players", n) for n in (players, (rules or {}).get("players"), seats) if n is not None}
    if len(counts) > 1:
        raise ValueError(f"players, rules and seats disagree on the number of players: {sorted(counts)}")
    return next(iter(counts), None)


def opponents_by_seat(opponents: Any, seat: int, seats: int) -> dict[int, Any]:
    """Return the level or function of each other seat. A list or mapping may have a placeholder for the learner."""
    others = [n for n in range(seats) if n != seat]
    if isinstance(opponents, str) or callable(opponents):
        opponents = dict.fromkeys(others, opponents)
    elif not isinstance(opponents, Mapping):
        listed = list(opponents)
        opponents = dict(zip(others, listed, strict=True) if len(listed) == len(others) else enumerate(listed))
    if set(opponents) - {seat} != set(others):
        raise ValueError(f"opponents: expected one for each of the seats {others}; set players for another table size")
    if opponents.get(seat) not in (None, "learner"):  # v1.1 accepts this, so it is not an error
        warnings.warn(f"opponents: {opponents[seat]!r} is ignored, because seat {seat} is the learner's", stacklevel=3)
    return {n: opponents[n] if callable(opponents[n]) else one_of("opponents", opponents[n], *LEVELS) for n in others}
