"""The card games CORE7 and President, with bots that play them.

A match against bots:

    import cardverse

    with cardverse.open("president", ["person", "hard", "easy", "easy"]) as match:
        while match.run() == "person":  # assumes that seat 0 is the only person
            seen = match.view(0)
            match.act(0, seen["view"]["legal"][0], seen["made"])
        print(*match.sentences(0), sep="\\n")

What there is:

    open, resume, replay   return a Match
    Match                  run, view, act, act_text, undo_to, undo, terminate, update, observations, sentences,
                           hint, record, close
    GAMES, LEVELS          the names of games, and of the levels of bots
    Error                  what is raised when something cannot be done; its answer says why
    ask                    any request, as a dictionary; nothing is raised
    cardverse.reducer      the rules as pure functions over immutable states
    cardverse.policy       evaluates a trained policy, and lets it play anywhere
    cardverse.train        thousands of matches side by side, in numpy arrays, for programs that learn
    cardverse.gymnasium    environments for Gymnasium
    cardverse.pettingzoo   an environment for PettingZoo

Documents, such as what view returns, are described in github.com/cardverse/rules/examples/embed/js/package (border.d.ts).

Any thread may call at any time. The engine is loaded at the first call, not by the import, and it does not survive a fork:
so let a parent that forks only import the package, or start its children with "spawn". It is written in Go, and there can be
only one library of that kind in a process. On Linux it needs glibc.
"""

from __future__ import annotations

import itertools
import json
from typing import Any, Sequence

from . import _library
from ._library import ForkError

__all__ = ["GAMES", "LEVELS", "Error", "ForkError", "Match", "ask", "open", "replay", "resume"]

GAMES = ("core7", "president")
"""The names of the games."""

LEVELS = ("random", "easy", "normal", "hard", "expert")
"""The levels of bots, the weakest first."""

Document = dict[str, Any]
_tasks = itertools.count(1)


class Answer(dict):
    """An answer. Who looks for something that it lacks learns what it is."""

    def __missing__(self, name):
        said = self.get("sentence") or self.get("message")
        raise KeyError(f"{name}: no such field in a response of type {self.get('type')!r}" + (f", {said}" if said else ""))


class Error(Exception):
    """A request that cannot be done. Nothing has changed.

    answer is the document that says why, and code its short reason, as in too_low, not_your_turn or no_such_match.
    The constructor also accepts another exception or a message, which is how process pools re-raise a worker's error.
    """

    def __init__(self, answer: Document | BaseException | str):
        if isinstance(answer, Error):
            answer = answer.answer
        elif isinstance(answer, (BaseException, str)):
            answer = Answer(v=1, type="failed", message=str(answer))
        super().__init__(answer.get("sentence") or answer.get("message") or answer.get("type"))
        self.answer = answer
        self.code: str = answer.get("code") or answer.get("refusal", {}).get("reason", "")

    def __reduce__(self):
        return type(self), (self.answer,), self.__dict__


def ask(**request: Any) -> Document:
    """Send a request, whose version is filled in, and return the answer.

    ask(type="open", game="president", seats=["person", "hard", "easy"]) has an answer like {"type": "opened", "match": 1}.
    What cannot be done has one, too: its type is refused, unreadable or failed.
    """
    library = _library.library()
    if request.get("type") not in ("run", "hint"):
        return _ask(library, request)
    request.setdefault("task", f"python {next(_tasks)}")
    return _library.patiently(
        lambda: _ask(library, request), lambda: _ask(library, {"type": "stop", "task": request["task"]})
    )


def _ask(library, request):
    text = _library.encode(request)
    return Answer(json.loads(_library.take(library.cardverse_call(text))))


def _done(**request: Any) -> Document:
    """Send what is not None of a request, and raise Error if it cannot be done."""
    answer = ask(**{name: value for name, value in request.items() if value is not None})
    if answer["type"] in ("refused", "unreadable", "failed"):
        raise Error(answer)
    return answer


def open(
    game: str,
    seats: Sequence[str],
    *,
    rules: Document | None = None,
    names: Sequence[str] | None = None,
    seed: str | int | None = None,
) -> Match:
    """Start a match.

    seats has "person" or one of LEVELS for each seat, names their names. rules has what is not as usual, as in {"rounds": 4}.
    The seed is random by default; a reused one repeats the deals and the bots' decisions, so a player can replay a win.
    The match is never garbage collected: close it, or open fails once 16,384 are open.
    """
    if isinstance(names, str):
        raise ValueError("names: expected a list with one name per seat")
    seats, seed = list(seats), None if seed is None else str(seed)
    return Match(_done(type="open", game=game, seats=seats, rules=rules, names=names and list(names), seed=seed)["match"])


def resume(record: str | Document, seats: Sequence[str], *, seed: str | int | None = None) -> Match:
    """Go on with a match from its record, a document or the text of a file.

    A record has no seed, so without the original one, later deals and bot decisions are random.
    """
    seed = None if seed is None else str(seed)
    return Match(_done(type="resume", record=record, seats=list(seats), seed=seed)["match"])


def replay(record: str | Document) -> Match:
    """Look at a match from its record. All seats can be seen, at any moment, and nobody acts."""
    return Match(_done(type="replay", record=record)["match"])


class Match:
    """A match: open, resume and replay return one. It can be used in a with statement, which closes it."""

    def __init__(self, number: int):
        self.number = number

    def __repr__(self) -> str:
        return f"<cardverse.Match {self.number}>"

    def __enter__(self) -> Match:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def run(self, most: int | None = None) -> str:
        """Let chance deal and bots act until a person is to act, or for at most so many actions.

        Return who is to act then: person, bots or nobody.
        """
        return _done(type="run", match=self.number, most=most)["waits"]

    def view(self, seat: int, at: int | None = None) -> Document:
        """Return what a seat may know, now or when the match had a number of actions; seat -1 is a spectator.

        The answer has view, with the cards in hand and the legal actions, and made, how often the seat has acted.
        """
        return _done(type="view", match=self.number, seat=seat, at=at)

    def act(self, seat: int, action: Document, made: int | None = None) -> Document:
        """Carry out an action of a seat, as view(seat)["view"]["legal"] has it.

        With made, as the view had it, an action that is sent twice is carried out once. Without it, a retry counts as
        a new move, so a repeated pass can cost the player a second turn.
        """
        if made is None:
            made = self.view(seat)["made"]
        return _done(type="act", match=self.number, seat=seat, made=made, action=action)

    def act_text(self, seat: int, text: str, made: int | None = None, language: str = "en") -> Document:
        """Like act, for a move as a player types it, such as "5 5" or "red".

        The text of an Error is for that player, in English (en) or Thai (th). Without made, a retry counts as a new move.
        """
        if made is None:
            made = self.view(seat)["made"]
        return _done(type="act", match=self.number, seat=seat, made=made, text=text, language=language)

    def undo_to(self, at: int) -> Document:
        """Keep exactly the first at actions, and take back the rest and any termination.

        To take back a move, pass the "at" of its response. Moves that were chosen earlier are then refused as stale.
        The call is atomic, so it is safe while bots think; a run in another thread continues from the new position.
        It raises Error if the match has fewer actions.
        """
        return _done(type="undo", match=self.number, to=at)

    def undo(self, actions: int) -> Document:
        """Like undo_to, but take back a number of actions. A deal is several, and a count is out of date once a bot acts."""
        return _done(type="undo", match=self.number, actions=actions)

    def terminate(self, cause: str, seat: int | None = None) -> Document:
        """Stop the match. The causes resigned, timeout and abandoned need a seat; canceled and early take none."""
        termination: Document = {"cause": cause} if seat is None else {"cause": cause, "seat": seat}
        return _done(type="terminate", match=self.number, termination=termination)

    def update(self, seat: int, cursor: str = "", *, view: bool = False) -> Document:
        """Return a response whose "update" is the message for a remote client. While "up_to_date" is true, a long poll can wait.

        With view, the message always has the whole view beside the observations, so the client needs no advance.
        """
        return _done(type="update", match=self.number, seat=seat, cursor=cursor, view=view or None)

    def observations(self, seat: int, start: int = 0) -> list[Document]:
        """Return what a seat has observed, from the observation with the number start on."""
        return _done(type="observations", match=self.number, seat=seat, **{"from": start})["observations"]

    def sentences(self, seat: int, start: int = 0, language: str = "en") -> list[str]:
        """Return the same as sentences, in English (en) or Thai (th).

        After an undo, start must not exceed the "observed" of its response: the later sentences were taken back.
        """
        return _done(type="observations", match=self.number, seat=seat, language=language, **{"from": start})["sentences"]

    def hint(self, seat: int, against: str | None = None) -> list[Document]:
        """Return the expected value of each of a seat's actions against bots of a level.

        The best action is first, but worth need not descend.
        Only CORE7 uses against. It defaults to the opposing bot's level; against a person the values assume Easy.
        """
        return _done(type="hint", match=self.number, seat=seat, against=against)["choices"]

    def record(self, *, binary: bool = False) -> str:
        """Return the record of the match with all hidden cards: as text, or in the compact binary form as base64url."""
        return _done(type="record", match=self.number, binary=binary or None)["binary" if binary else "text"]

    def close(self) -> None:
        """Forget the match. It can be closed again."""
        ask(type="close", match=self.number)
