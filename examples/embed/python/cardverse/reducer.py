"""The rules as pure functions: a state and an action give a new state and events.

    import secrets
    from cardverse import reducer

    state, events = reducer.create("president").deal(secrets.token_hex())
    state, events = state.apply(state.legal(state.pending()[0])[0])

Actions, views and observations are dictionaries. An argument of the wrong type raises TypeError, and other invalid input
raises cardverse.Error.
"""

from __future__ import annotations

import numbers
import operator
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from . import Document, Error, _done, _fast, ask
from ._arguments import bare_view

__all__ = [
    "CHANCE", "Dealt", "Loaded", "State", "Step", "advance", "check", "choose", "create", "load", "observe", "record",
    "resume", "sample",
]  # fmt: skip

CHANCE = -2
"""The pending seat when a deal is due."""


class Step(NamedTuple):
    """A new state, and the events that led to it. Events may include hidden cards; see observe."""

    state: State
    events: list[Document]


class Dealt(Step):
    """A Step that also has the actions of a deal, for record. It still unpacks into a state and events."""

    actions: list[Document]


class Loaded(NamedTuple):
    """The end of a record. The state does not show a termination: it may still have pending seats."""

    state: State
    termination: Document | None


class _Cache:
    """Holds the parsed form of a State outside its dictionary, so that it is never compared, copied or pickled."""

    __slots__ = ("_parsed",)
    _parsed: _fast.Parsed | None

    def __getstate__(self) -> dict[str, Any]:
        return self.__dict__


@dataclass(frozen=True)
class State(_Cache):
    """An immutable state with every hidden card. It can be compared, hashed and pickled, or stored as its position."""

    position: str = field(repr=False)

    def __post_init__(self) -> None:
        if not isinstance(self.position, str):
            raise TypeError(f"position: expected a string, such as state.position, got {type(self.position).__name__}")

    @property
    def game(self) -> str:
        """The name of the game."""
        return self.position.partition("/")[0]

    def _call(self, kind: str, **fields: Any) -> Document:
        return _done(type=kind, game=self.game, state=self.position, **fields)

    def _parse(self) -> _fast.Parsed | None:
        try:
            return self._parsed
        except AttributeError:
            object.__setattr__(self, "_parsed", _fast.load(self.game, self.position))
            return self._parsed

    def deal(self, seed: str | int) -> Dealt:
        """Deal the next round, or change nothing if no deal is due. One seed gives different cards in each round.

        Reusing it for another match repeats the deals, so give each match a new secret seed.
        """
        response = self._call("deal", seed=_seed(seed))
        dealt = Dealt(*_step(response))
        dealt.actions = response["actions"]
        return dealt

    def apply(self, action: Document) -> Step:
        """Apply an action, or raise cardverse.Error if it is illegal."""
        if type(action) is dict and (parsed := self._parse()) and (result := _fast.apply(parsed, action)):
            state = object.__new__(State)  # skips the checks, which take as long as the rules
            state.__dict__["position"] = result[0]
            object.__setattr__(state, "_parsed", result[1])
            return tuple.__new__(Step, (state, result[2]))
        return _step(self._call("apply", action=_one_action(action)))

    def pending(self) -> list[int]:
        """Return the seats that may act: [CHANCE] when a deal is due, and none when the match is over."""
        _fast.library()  # which fails after a fork, whether or not the state is parsed
        return list(parsed[2] if (parsed := self._parse()) else self._call("status")["pending"])

    def legal(self, seat: int, *, distinct: bool = False) -> list[Document]:
        """List a seat's legal actions. With distinct, those that differ only in suit appear once, as in a view.

        The list is empty for CHANCE; use deal.
        """
        seat = _plain(seat)
        parsed = self._parse() if type(seat) is int and -1 <= seat < 6 and type(distinct) is bool else None
        if parsed and (actions := _fast.legal(parsed, seat, distinct)) is not None:
            return actions
        return list(self._call("actions", seat=seat, distinct=distinct)["actions"])

    def view(self, seat: int) -> Document:
        """Return what a seat may know. Seat -1 is a spectator."""
        seat = _plain(seat)
        parsed = self._parse() if type(seat) is int and -1 <= seat < 6 else None
        return dict((parsed and _fast.view(parsed, seat)) or self._call("look", seat=seat)["view"])

    def result(self) -> Document | None:
        """Return the result, or None until the match is over."""
        return self._call("status").get("result")


def _step(response: Document) -> Step:
    return Step(State(response["state"]), response["events"])


def _one_action(action: Document) -> Document:
    if not isinstance(action, Mapping):
        raise TypeError(f"action: expected one action, such as state.legal(seat)[0], got {type(action).__name__}")
    return action


def _call_with_view(kind: str, view: Document, **fields: Any) -> Document:
    return _done(type=kind, game=bare_view(view).get("game"), view=view, **fields)


def _bare_record(record: str | Document) -> Any:
    """Return a record, which may still be inside the result of record()."""
    return record.get("record", record) if isinstance(record, Mapping) else record


def _seed(seed: str | int) -> str:
    return seed if isinstance(seed, str) else str(operator.index(seed))


def create(game: str, rules: Document | None = None) -> State:
    """Return the initial state. Omitted rules take their defaults."""
    return State(_done(type="create", game=game, rules=rules)["state"])


def resume(record: str | Document) -> State:
    """Return the state at the end of a record. It raises cardverse.Error for any termination but an early end; see load."""
    return State(_done(type="load", record=_bare_record(record))["state"])


def load(record: str | Document) -> Loaded:
    """Return the state at the end of any record, and its termination, which is None unless the match was stopped."""
    response = _done(type="load", record=_bare_record(record), terminated=True)
    return Loaded(State(response["state"]), response.get("termination"))


def record(game: str, rules: Document | None, actions: Iterable[Document], tags: Document | None = None) -> Document:
    """Return {"record": ..., "text": ...}, the JSON and text forms of a match from create(game, rules) and its actions.

    The actions include those of each deal. Tags are optional, such as {"players": ["Ann", "Ben"]} or
    {"termination": {"cause": "resigned", "seat": 1}}. The causes canceled and early have no seat.
    Omitted rules take their defaults, so pass the match's own, or the record fails or describes a different match.
    """
    if isinstance(actions, Mapping):
        raise TypeError("actions: expected a list of actions, got a dictionary; the rules come first")
    response = _done(type="save", game=game, rules=rules, actions=list(actions), tags=tags)
    return {"record": response["record"], "text": response["text"]}


def _plain(seat: int) -> int:
    """Convert an integer of another type, such as NumPy's. Anything else is left for the engine to judge."""
    foreign = type(seat) not in (int, bool) and isinstance(seat, numbers.Integral)
    return operator.index(seat) if foreign else seat


def observe(events: Iterable[Document], seat: int) -> list[Document]:
    """Return events as a seat sees them. An unknown seat is a spectator."""
    seat = operator.index(seat)
    return [next((own["observation"] for own in event["private"] if own["seat"] == seat), event["public"]) for event in events]


def check(view: Document, action: Document, language: str = "en") -> Document | None:
    """Return None if the viewer may take the action, and otherwise the refusal.

    A refusal has a stable "reason", its "clause", and a "sentence" for the player in English (en) or Thai (th). An action of
    another seat is refused as not_your_seat. A view does not show a termination, so test that separately.
    """
    response = ask(type="check", view=bare_view(view), action=_one_action(action), language=language)
    if response["type"] == "legal":
        return None
    if response["type"] != "refused":
        raise Error(response)
    return {**response["refusal"], "sentence": response["sentence"]}


def advance(view: Document, observations: Iterable[Document]) -> Document:
    """Return the view after all its seat's observations of one or more actions."""
    return dict(_call_with_view("advance", view, observations=list(observations))["view"])


def sample(view: Document, seed: str | int) -> State:
    """Return a determinization: a random state that is consistent with a view.

    The same view and seed give the same state, so a search needs a different seed for each sample.
    """
    return State(_call_with_view("sample", view, seed=_seed(seed))["state"])


def choose(view: Document, level: str, seed: str | int) -> Document:
    """Return the action of a bot that knows only the view.

    The same view and seed give the same action, so if matches share a seed, a replayed win beats even Expert every time.
    """
    return dict(_call_with_view("choose", view, level=level, seed=_seed(seed))["actions"][0])
