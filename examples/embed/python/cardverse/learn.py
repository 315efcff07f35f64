"""A small network that learns President by playing against bots, in numpy alone.

    python -m cardverse.learn --minutes 3 --seed 1 --picture curve.svg

It estimates how many points each action will bring in the end, plays the best one, sometimes another, and learns from how the
matches end. Now and then it plays without trying anything, in matches of their own, and notes how well it does.
"""

from __future__ import annotations

import argparse
import itertools
import os
import pathlib
import time
import zipfile

import numpy as np

from . import LEVELS
from .policy import evaluate
from .train import Arrays, Matches, Shape


class Network:
    """A network with one hidden layer. It gets observations and returns a number for each action."""

    def __init__(self, shape: Shape, hidden: int, random: np.random.Generator):
        self.scale = (1 / np.minimum(shape.high, 4)).astype(np.float32)
        sizes = shape.observation, hidden, shape.actions
        self.weights = [random.normal(0, (2 / n) ** 0.5, (n, m)).astype(np.float32) for n, m in zip(sizes, sizes[1:])]
        self.weights[1] *= 0.1
        self.weights += [np.zeros(m, np.float32) for m in sizes[1:]]
        self.moments = [(np.zeros_like(w), np.zeros_like(w)) for w in self.weights]
        self.steps = 0
        self.players: int = shape.seats

    def save(self, path: str | pathlib.Path) -> None:
        """Write the weights to a file."""
        with open(path, "wb") as file:
            np.savez(file, *self.weights, players=self.players)

    @classmethod
    def load(cls, path: str | pathlib.Path) -> Network:
        """Read a network that save wrote."""
        try:
            with open(path, "rb") as stream, np.load(stream) as file:
                players, weights = int(file["players"]), [file[f"arr_{i}"] for i in range(4)]
        except (ValueError, KeyError, EOFError, zipfile.BadZipFile):
            raise ValueError(f"{path} is not a network saved by cardverse.learn") from None
        network = cls(Shape("core7" if players == 2 else "president", players), len(weights[2]), np.random.default_rng(0))
        network.weights = weights
        return network

    def choose(self, observations: np.ndarray, masks: np.ndarray) -> np.ndarray:
        """Return the best legal action of each row. This method is a policy; see cardverse.policy."""
        if observations.shape[-1] != len(self.scale):
            raise ValueError(f"this network was trained for {self.players} players, and cannot play at another table")
        return np.where(masks, self(observations), -np.inf).argmax(1)

    def __call__(self, observations: np.ndarray) -> np.ndarray:
        first, second, first_bias, second_bias = self.weights
        self.seen = observations * self.scale
        self.hidden = np.maximum(self.seen @ first + first_bias, 0)
        return self.hidden @ second + second_bias

    def learn(self, observations: np.ndarray, actions: np.ndarray, points: np.ndarray, rate: float) -> None:
        """Move what it says about some actions towards the points that they have brought."""
        estimates, rows = self(observations), np.arange(len(actions))
        wrong = np.zeros_like(estimates)
        wrong[rows, actions] = (estimates[rows, actions] - points) / len(actions)
        back = (wrong @ self.weights[1].T) * (self.hidden > 0)
        self.steps += 1
        for weights, slope, (mean, square) in zip(
            self.weights, (self.seen.T @ back, self.hidden.T @ wrong, back.sum(0), wrong.sum(0)), self.moments
        ):  # Adam
            mean += 0.1 * (slope - mean)
            square += 0.001 * (slope * slope - square)
            weights -= rate * (mean / (1 - 0.9**self.steps)) / (np.sqrt(square / (1 - 0.999**self.steps)) + 1e-8)


def decide(network: Network, now, actions: np.ndarray) -> np.ndarray:
    """Put the best action of each row with a choice into actions, and return these rows."""
    rows = np.flatnonzero(now.masks.sum(1) > 1)
    actions[:] = now.masks.argmax(1)
    if len(rows):
        actions[rows] = network.choose(now.observations[rows], now.masks[rows])
    return rows


def measure(network: Network, matches: Matches, seat: int, steps: int) -> tuple[float, float]:
    """Return the mean points of a seat in the matches that end within some steps, and how sure that is."""
    actions, points, now = np.zeros(matches.rows, np.int64), [], matches.look()
    for _ in range(steps):
        decide(network, now, actions)
        now = matches.step(actions)
        points.append(now.rewards[now.over, seat])
    every = np.concatenate(points)
    return float(every.mean()), float(1.96 * every.std() / len(every) ** 0.5)


class _Rotation:
    """A batch in which the learner has each seat in an equal share of the rows."""

    def __init__(self, rows: int, players: int, against: str, seed: int):
        self.shares = np.array_split(np.arange(rows), players)
        tables = [["learner" if n == seat else against for n in range(players)] for seat in range(players)]
        seeds = np.random.SeedSequence(seed).generate_state(players, np.uint64)
        self.parts = [Matches("president", len(share), seats=t, seed=s) for share, t, s in zip(self.shares, tables, seeds)]
        self.shape = self.parts[0].shape

    def _join(self, parts: list[Arrays]) -> Arrays:
        names = "observations", "masks", "seats", "rewards", "over"
        return Arrays(*(np.concatenate([getattr(part, name) for part in parts]) for name in names), final=None)

    def look(self) -> Arrays:
        return self._join([part.look() for part in self.parts])

    def step(self, actions: np.ndarray) -> Arrays:
        return self._join([part.step(actions[share]) for part, share in zip(self.parts, self.shares)])

    def sample(self) -> np.ndarray:
        return np.concatenate([part.sample() for part in self.parts])


def main() -> None:
    options = argparse.ArgumentParser(prog="python -m cardverse.learn", description=__doc__.split("\n")[0])
    options.add_argument("--minutes", type=float, default=3, help="training time in minutes")
    options.add_argument("--seed", type=int, default=1, help="random seed for initial weights, deals and exploration")
    options.add_argument("--against", default="easy", choices=LEVELS, help="level of the opposing bots")
    options.add_argument("--players", type=int, default=4, choices=range(3, 7), help="number of players, 3 to 6")
    options.add_argument("--hidden", type=int, default=256, help="the size of the hidden layer")
    options.add_argument("--picture", type=pathlib.Path, default="learn.svg", help="output SVG file for the learning curve")
    options.add_argument("--save", type=pathlib.Path, help="output file for the network (default: a new .npz file beside the picture)")
    chosen = options.parse_args()
    names = (chosen.picture.parent / f"{chosen.picture.stem}{f'-{n}' if n > 1 else ''}.npz" for n in itertools.count(1))
    saved = chosen.save or next(name for name in names if not name.exists())
    if saved.resolve() == chosen.picture.resolve():
        options.error("--save and --picture must name different files")
    if not chosen.minutes >= 0 or chosen.hidden < 1:
        options.error("--minutes must not be negative, and --hidden must be positive")
    for path in saved, chosen.picture:  # before the training rather than after it
        if path.is_dir() or not os.access(path if path.exists() else path.parent, os.W_OK):
            options.error(f"cannot write {path}")

    random = np.random.default_rng(chosen.seed)
    matches = _Rotation(1024, chosen.players, chosen.against, chosen.seed)
    network, fair = Network(matches.shape, chosen.hidden, random), (chosen.players + 1) / 2
    actions, number, following = np.zeros(1024, np.int64), np.arange(1024), 1024  # each match has a number
    waiting: list[tuple[np.ndarray, np.ndarray, np.ndarray]] = []  # what was seen and done in matches that go on
    curve: list[tuple[float, float, float]] = []  # minutes, points, and how sure they are
    ended, start, now = 0, time.monotonic(), matches.look()
    while True:
        spent = (time.monotonic() - start) / 60
        if spent >= len(curve) * chosen.minutes / 20:
            mean, sure, *_ = evaluate(network.choose, chosen.against, deals=500, players=chosen.players, seed=chosen.seed)
            curve.append((spent, mean, sure))
            print(f"{spent:5.1f} minutes, {ended:8} matches: {mean:.3f} ±{sure:.3f} points against {chosen.against}", flush=True)
            if spent >= chosen.minutes:
                break
        oldest = number.min()
        result = np.full(following + 64 * 1024 - oldest, np.nan, np.float32)
        for _ in range(64):
            rows = decide(network, now, actions)
            tried = rows[random.random(len(rows)) < 0.05]
            actions[tried] = matches.sample()[tried]
            waiting.append((now.observations[rows], actions[rows], number[rows]))
            now = matches.step(actions)
            over = np.flatnonzero(now.over)
            result[number[over] - oldest] = now.rewards[over, now.seats[over]]
            number[over] = np.arange(following, following + len(over))
            following, ended = following + len(over), ended + len(over)
        observations, done, of = (np.concatenate(parts) for parts in zip(*waiting))
        known = ~np.isnan(result[of - oldest])
        waiting = [(observations[~known], done[~known], of[~known])]
        order = random.permutation(np.flatnonzero(known))
        rate = 0.001 * max(0.1, 1 - spent / chosen.minutes)
        for some in np.array_split(order, max(1, len(order) // 512)):
            network.learn(observations[some], done[some], result[of[some] - oldest] - fair, rate)
    network.save(saved)
    print("network written to", saved)
    chosen.picture.write_text(drawn(curve, fair, chosen), encoding="utf-8")
    print("learning curve written to", chosen.picture)


def drawn(curve: list[tuple[float, float, float]], fair: float, chosen: argparse.Namespace) -> str:
    """Return the curve as a picture, with how sure each point is."""

    def x(minutes):
        return 60 + 560 * minutes / curve[-1][0]

    def y(points):
        return 340 - 300 * (points - 1) / (chosen.players - 1)

    def line(points, **style):
        return f'<path d="M{" L".join(f"{x(a):.1f},{y(b):.1f}" for a, b in points)}" ' + " ".join(
            f'{name.replace("_", "-")}="{value}"' for name, value in style.items()
        ) + "/>"

    def text(at, height, words, anchor="middle"):
        return f'<text x="{at:.0f}" y="{height:.0f}" text-anchor="{anchor}">{words}</text>'

    end = curve[-1][0]
    band = [(a, b + sure) for a, b, sure in curve] + [(a, b - sure) for a, b, sure in reversed(curve)]
    parts = [line([(0, n), (end, n)], stroke="#ddd") + text(50, y(n) + 4, n, "end") for n in range(1, chosen.players + 1)]
    parts += [text(x(end * n / 4), 362, f"{end * n / 4:.1f}") for n in range(5)]
    parts += [line([(0, fair), (end, fair)], stroke="#b55", stroke_dasharray="6 4"), text(616, y(fair) - 6, "as good as the bots", "end")]
    parts += [line(band, fill="#bcd7ee"), line([(a, b) for a, b, _ in curve], fill="none", stroke="#16639c", stroke_width=2)]
    parts += [text(340, 386, "training time (minutes)"), text(340, 22, f"points per match against {chosen.against}, seed {chosen.seed}")]
    return (
        '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 640 400" font-family="sans-serif" font-size="13">'
        '<rect width="640" height="400" fill="white"/>' + "".join(parts) + "</svg>\n"
    )


if __name__ == "__main__":
    main()
