"""Thousands of matches side by side, in numpy arrays, for programs that learn.

    import cardverse.train

    matches = cardverse.train.Matches("president", rows=1024, seed=7)
    now = matches.look()
    while True:
        actions = choose(now.observations, now.masks)  # one for each row
        now = matches.step(actions)                    # the same arrays, filled anew

Each row is a match that waits for one seat, now.seats. Where a match ends, the next one begins in the same step: see Arrays.
Actions are numbers. In President:

    0             pass
    1 + 4*r + k   play k+1 cards of rank r, where r is 0 for 3 and 12 for 2
    53 + 4*r + s  return the card of rank r and suit s (clubs, diamonds, hearts, spades) in the exchange

and in CORE7 0 to 119 for a hand, 120 to 123 to lock red, green, blue or gray, 124 to 127 to discard one.

    python -m cardverse.train      measures how fast it is here
"""

from __future__ import annotations

import copy
import json
import pathlib
import random
import time
import weakref
from typing import Any, NamedTuple, Sequence

import numpy as np

from . import Answer, Document, Error, _library
from ._arguments import integer, player_count

__all__ = ["Arrays", "Field", "Matches", "SKIP", "Shape"]

SKIP = 1 - (1 << 63)
"""The action that leaves its row unchanged in a step."""


class Field(NamedTuple):
    """A part of an observation: observations[:, field.part]."""

    part: slice
    high: int
    """The largest value."""
    about: str


class Shape:
    """What a row of a game looks like: the numbers of seats, of actions and of values in an observation, and its fields by name.

    high has the largest value at each place of an observation.
    """

    def __init__(self, game: str, players: int | None = None):
        games = json.loads(pathlib.Path(__file__).with_name("shapes.json").read_text(encoding="utf-8"))
        if game not in games:
            raise ValueError(f"unknown game {game!r}: expected {' or '.join(sorted(games))}")
        of = {shape["seats"]: shape for shape in games[game]}
        players = (4 if game == "president" else 2) if players is None else integer("players", players)
        if players not in of:
            raise ValueError(f"players: {game} needs {' or '.join(map(str, of))}, got {players}")
        self.seats: int = players
        self.actions: int = of[players]["actions"]
        self.fields: dict[str, Field] = {}
        at = 0
        for field in of[players]["fields"]:
            part = slice(at, at + field["size"])
            self.fields[field["name"]], at = Field(part, field["high"], field["about"]), part.stop
        self.observation = at
        self.high = np.concatenate([np.full(part.stop - part.start, high, np.uint8) for part, high, _ in self.fields.values()])


class Arrays:
    """What a step fills, with a row for each match. Matches.arrays makes some; the arrays can also be parts of larger ones.

    observations  uint8, what the seat that is to act may know; Shape.fields lists the parts
    masks         bool, what it may do, at least one action
    seats         int8, which seat that is
    rewards       float32, by seat: 0 until the match ends, then what it has brought. In President the points of all rounds,
                  in CORE7 1 for a win, -1 for a loss, 0 for a draw
    over          bool, where a match has ended in this step; all of the above but rewards show the next one there
    final         uint8, by seat: the last observation of that match. Other rows are left as they are. An ended match has no
                  legal action: who needs a mask takes one with action 0 alone, over which a softmax is a number
    """

    __slots__ = ("observations", "masks", "seats", "rewards", "over", "final", "_fits", "_pointers", "_pins")

    def __init__(self, observations, masks, seats, rewards, over, final):
        self.observations: np.ndarray = observations
        self.masks: np.ndarray = masks
        self.seats: np.ndarray = seats
        self.rewards: np.ndarray = rewards
        self.over: np.ndarray = over
        self.final: np.ndarray = final

    def __setattr__(self, name, value):
        object.__setattr__(self, name, value)
        object.__setattr__(self, "_fits", None)

    def __reduce__(self):
        return Arrays, (self.observations, self.masks, self.seats, self.rewards, self.over, self.final)

    def _for(self, shapes):
        """Return the pointers that the library needs, if the arrays have these shapes."""
        if self._fits is not shapes or not (  # a flag can change between calls; unrolled because this runs in every step
            self.observations.flags.writeable and self.masks.flags.writeable and self.seats.flags.writeable
            and self.rewards.flags.writeable and self.over.flags.writeable and self.final.flags.writeable
        ):
            pointers = []
            for name, (shape, kind) in shapes.items():
                array = getattr(self, name)
                if array.shape != shape or array.dtype != kind or not array.flags.c_contiguous or not array.flags.writeable:
                    raise ValueError(f"{name}: expected a writeable, C-contiguous {np.dtype(kind)} array of shape {shape}")
                pointers.append(array.ctypes.data)
            self._pointers = _library.Arrays(*pointers)
            # ndarray.resize refuses to move the memory of a weakly referenced array, which keeps the pointers valid.
            self._pins = [weakref.ref(getattr(self, name)) for name in shapes]
            object.__setattr__(self, "_fits", shapes)
        return _library.ctypes.byref(self._pointers)


class Matches:
    """Matches of one game, side by side.

    game     "president" or "core7"
    rows     how many
    players  of President, 3 to 6; 4 unless rules or seats say otherwise
    rules    as a document of the game, {"players": 4, "rounds": 2, ...}
    seats    for each seat "learner" or a level of cardverse.LEVELS; without them, all are learners. Bots act within a step
    seed     decides the cards that are dealt and what bots do: the same seed and actions lead to the same arrays anywhere.
             The default is 0, so every run and every worker plays the same deals unless you give each its own
    threads  how many processors to use; 0 for all

    shape says what a row looks like. A copy or pickle is independent, and continues exactly as the original would.
    """

    def __init__(
        self,
        game: str = "president",
        rows: int = 1024,
        *,
        players: int | None = None,
        rules: Document | None = None,
        seats: Sequence[str] | None = None,
        seed: int = 0,
        threads: int = 0,
    ):
        self._number: int | None = None
        self._saved: list[str] = []  # the rows of a copy that has not been used yet
        if isinstance(seats, str):
            raise ValueError("seats: expected a list with one entry per seat")
        seats = None if seats is None else list(seats)
        self.shape = Shape(game, player_count(players, rules, len(seats) if seats else None))
        self.rows = integer("rows", rows)
        self._request = {"type": "open", "game": game, "rows": self.rows, "players": self.shape.seats, "seats": seats}
        self._request |= {"rules": copy.deepcopy(rules), "seed": seed if isinstance(seed, str) else str(integer("seed", seed)), "threads": threads}
        self._number = _train(**self._request)["matches"]
        self._shapes = {
            "observations": ((self.rows, self.shape.observation), np.uint8),
            "masks": ((self.rows, self.shape.actions), np.bool_),
            "seats": ((self.rows,), np.int8),
            "rewards": ((self.rows, self.shape.seats), np.float32),
            "over": ((self.rows,), np.bool_),
            "final": ((self.rows, self.shape.seats, self.shape.observation), np.uint8),
        }
        self._patient = "expert" in (seats or ())
        self._own = self.arrays()

    def __getstate__(self) -> dict[str, Any]:
        rows = self._saved or [_train(type="save", matches=self._open(), row=row)["text"] for row in range(self.rows)]
        return {**self.__dict__, "_number": None, "_saved": rows}

    def __setstate__(self, state: dict[str, Any]) -> None:
        # The first use restores the matches: a ForkError here would kill a Pool's worker and hang its parent. The arrays may
        # be shared with the original, or read-only.
        self.__dict__.update(state, _own=copy.deepcopy(state["_own"]))

    def arrays(self) -> Arrays:
        """Return new arrays for look and step.

        A read-only output array raises ValueError and leaves every match unchanged. An array cannot be resized in place once
        it has been used for output.
        """
        return Arrays(**{name: np.zeros(shape, kind) for name, (shape, kind) in self._shapes.items()})

    def look(self, into: Arrays | None = None) -> Arrays:
        """Fill arrays with how the matches stand, by default their own ones, and return them."""
        into = into or self._own
        _check(_library.library().cardverse_look(self._open(), into._for(self._shapes)))
        return into

    def step(self, actions: Any = None, into: Arrays | None = None) -> Arrays:
        """Take an action in each row, those of sample by default, fill arrays, by default their own ones, and return them.

        If an action is not legal, Error says whose, and neither a match nor an array has changed. Ctrl-C while Expert thinks
        takes the step back, and fills the arrays as look does. Without into, each step or look overwrites the previous
        result, so copy the arrays that you keep.
        """
        if actions is not None:
            actions = np.asarray(actions)
            if actions.dtype != np.int64 or not actions.flags.c_contiguous:
                if actions.dtype == np.bool_:
                    raise TypeError("actions: expected integers, got booleans")
                actions = np.ascontiguousarray(actions.astype(np.int64, casting="safe"))
            if actions.shape != (self.rows,):
                raise ValueError(f"actions: expected shape {(self.rows,)}, got {actions.shape}")
        into = into or self._own
        number, library = self._open(), _library.library()
        arguments = number, None if actions is None else actions.ctypes.data, into._for(self._shapes)
        if self._patient:
            answer = _library.patiently(
                lambda: library.cardverse_step(*arguments), lambda: _train(type="stop", matches=number)
            )
        else:
            answer = library.cardverse_step(*arguments)
        _check(answer)
        return into

    def sample(self, into: np.ndarray | None = None) -> np.ndarray:
        """Return an action for each row, all legal ones equally likely."""
        if into is None:
            into = np.empty(self.rows, np.int64)
        elif into.shape != (self.rows,) or into.dtype != np.int64 or not into.flags.c_contiguous or not into.flags.writeable:
            raise ValueError(f"into: expected a writeable, C-contiguous int64 array of shape {(self.rows,)}")
        _check(_library.library().cardverse_sample(self._open(), into.ctypes.data))
        return into

    def observe(self, row: int, seat: int) -> np.ndarray:
        """Return what any seat of a row may know."""
        observation = np.empty(self.shape.observation, np.uint8)
        row, seat = (max(-1, min(n, 1 << 30)) for n in (integer("row", row), integer("seat", seat)))  # ctypes would wrap them
        _check(_library.library().cardverse_observe(self._open(), row, seat, observation.ctypes.data))
        return observation

    def reset(self, row: int) -> None:
        """Begin the next match in a row.

        A row's sequence of deals depends only on the seed, so resetting a match before its last round shifts its later deals.
        """
        _train(type="reset", matches=self._open(), row=row)

    def set(self, row: int, text: str) -> None:
        """Go on in a row from a position, or from where a record ends."""
        _train(type="set", matches=self._open(), row=row, text=text)

    def position(self, row: int) -> str:
        """Return the position in a row as text, with all hidden cards."""
        return _train(type="position", matches=self._open(), row=row)["text"]

    def record(self, row: int, last: bool = False) -> str:
        """Return the record of a match as text, with all hidden cards: of the one that goes on in a row, or of the last that has
        ended there. cardverse.replay reads it."""
        return _train(type="record", matches=self._open(), row=row, last=last)["text"]

    def close(self) -> None:
        """Forget the matches. They can be closed again."""
        self._saved = []
        if self._number is not None:
            number, self._number = self._number, None
            _train(type="close", matches=number)

    def __enter__(self) -> Matches:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def __del__(self):
        try:
            self.close()
        except Exception:  # at the end of a program, or after a fork
            pass

    def _reseed(self, row: int, seed: int) -> None:
        """Make a row play the same matches as a batch of one row with that seed."""
        source = _train(**self._request | {"rows": 1, "threads": 1, "seed": str(seed)})["matches"]
        try:
            _train(type="restore", matches=self._open(), row=row, text=_train(type="save", matches=source, row=0)["text"])
        finally:
            _train(type="close", matches=source)

    def _open(self) -> int:
        if self._saved:
            self._number = self._number or _train(**self._request)["matches"]
            for row, text in enumerate(self._saved):
                _train(type="restore", matches=self._number, row=row, text=text)
            self._saved = []
        if self._number is None:
            raise ValueError("these matches are closed")
        return self._number


def _train(**request: Any) -> Document:
    library = _library.library()
    answer = Answer(json.loads(_library.take(library.cardverse_train(_library.encode(request)))))
    if answer["type"] in ("unreadable", "failed"):
        raise Error(answer)
    return answer


def _no_skip(actions: Any) -> Any:
    """Return the actions of an environment, in which every step must act."""
    if np.any(np.asarray(actions) == SKIP):
        raise ValueError("action: SKIP is only for Matches.step")
    return actions


def _check(answer: int | None) -> None:
    if answer is not None:
        raise Error(json.loads(_library.take(answer)))


def _measure(rows: int = 16_384, players: int = 4, seconds: float = 3.0) -> None:
    """Print how many random steps a second there are, how many actions the engine alone takes, and what RLCard does."""

    def rate(work, actions, clock=time.process_time):
        """Return actions a second, in the best of many short runs: others may use this machine, too."""
        best, end = 0.0, time.perf_counter() + seconds
        while time.perf_counter() < end:
            start = clock()
            work()
            best = max(best, actions / (clock() - start))
        return best

    alone = rate(lambda: _train(type="playout", players=players, actions=20_000), 20_000)
    print(f"the engine alone, on one core: {alone / 1e6:.1f} million random actions per second")
    for threads, name, clock in (1, "one core", time.process_time), (0, "all cores", time.perf_counter):
        with Matches("president", rows, players=players, threads=threads) as matches:

            def work(matches=matches):
                for _ in range(20):
                    matches.step()

            speed = rate(work, 20 * rows, clock)
        print(f"{rows} matches, on {name}: {speed / 1e6:.1f} million random steps per second, {speed / alone:.2f}x the engine alone")
    try:
        import rlcard
    except ImportError:
        print("RLCard is not installed; skipping the comparison")
        return
    for game in "doudizhu", "leduc-holdem":  # the one most like President, and its fastest
        env = rlcard.make(game)
        state, _ = env.reset()

        def play():
            nonlocal state
            for _ in range(500):
                state, _ = env.step(random.choice(list(state["legal_actions"])))
                if env.is_over():
                    state, _ = env.reset()

        print(f"RLCard, {game}: {rate(play, 500) / 1e6:.3f} million")


if __name__ == "__main__":
    _measure()
