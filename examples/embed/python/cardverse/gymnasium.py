"""Environments for Gymnasium, in which one seat learns.

    env = cardverse.gymnasium.Env("president", seat=0, opponents="easy")
    observation, info = env.reset(seed=7)
    action = env.action_space.sample(info["action_mask"])

Env       one match. Opponents are levels of bots, or functions of yours
VectorEnv many at once, and far faster; opponents are bots

info["action_mask"] and action_masks() give the legal actions. Observations, actions and rewards are those of cardverse.train.

An illegal action raises cardverse.Error. With illegal="replace", the lowest-numbered legal action is taken instead, and
info["illegal_action"] is true. Importing this module registers cardverse/President-v0 and cardverse/Core7-v0 for gymnasium.make
and make_vec, with illegal="replace" and next-step autoreset.
"""

from __future__ import annotations

import copy
import functools
from typing import Any, Callable, Mapping, Sequence, Union

import gymnasium
import numpy as np
from gymnasium.utils import seeding
from gymnasium.vector import AutoresetMode
from gymnasium.vector.utils import batch_space

from . import Document
from ._arguments import integer, one_of, opponents_by_seat, player_count, supported_render_mode
from ._render import render
from .train import SKIP, Matches, Shape, _no_skip

__all__ = ["Env", "VectorEnv"]

Opponent = Union[str, Callable[[np.ndarray, np.ndarray], int]]
"""A level, or a function that gets an observation and a mask and returns an action."""


class Env(gymnasium.Env):
    """A match in which one seat learns.

    opponents is one for all other seats, or has one for each of them: {1: "hard", 2: my_function, 3: my_function}.
    An exception from such a function abandons the match, so call reset next.
    """

    metadata = {"render_modes": ["ansi", "human"], "render_fps": 1}
    _abandoned = False  # an exception has ended the match; a class attribute, because older pickles lack it

    def __init__(
        self,
        game: str = "president",
        seat: int = 0,
        opponents: Opponent | Sequence[Opponent] | Mapping[int, Opponent] = "easy",
        *,
        players: int | None = None,
        rules: Document | None = None,
        illegal: str = "raise",
        render_mode: str | None = None,
    ):
        shape = Shape(game, player_count(players, rules))
        self._seat = integer("seat", seat, shape.seats)
        self._others = others = opponents_by_seat(opponents, seat, shape.seats)
        self._illegal = one_of("illegal", illegal, "raise", "replace")
        self.render_mode = supported_render_mode(render_mode, self.metadata["render_modes"])
        who = ["learner" if n == seat or not isinstance(others[n], str) else str(others[n]) for n in range(shape.seats)]
        self._start = functools.partial(Matches, game, 1, rules=copy.deepcopy(rules), seats=who, threads=1)
        self._matches: Matches | None = None  # until reset, so that an environment can be made before a fork
        self._fresh = False  # the match that waits has not been looked at
        self.observation_space, self.action_space = _spaces(shape)

    def reset(self, *, seed: int | None = None, options: dict[str, Any] | None = None) -> tuple[np.ndarray, dict[str, Any]]:
        one_of("options", options, None, {})
        super().reset(seed=seed)
        self._abandoned = True  # until the opponents have played
        if seed is not None or self._matches is None:
            self.close()
            self._matches = self._start(seed=int(self.np_random.integers(1 << 63)))
        elif not self._fresh:
            self._matches.reset(0)
        self._fresh = False
        now = self._matches.look()
        while now.seats[0] != self._seat:
            now = self._reply(now)
        self._abandoned, self._now = False, now
        if self.render_mode == "human":
            self.render()
        return now.observations[0].copy(), {"action_mask": now.masks[0].astype(np.int8)}

    def step(self, action: int) -> tuple[np.ndarray, float, bool, bool, dict[str, Any]]:
        if self._fresh or self._abandoned or self._matches is None:
            raise gymnasium.error.ResetNeeded("no match in progress: call reset() first")
        actions, info = _replace(self._illegal, [integer("action", action)], self._now.masks)
        info = {name: bool(value[0]) for name, value in info.items()}
        self._now = now = self._matches._own  # every step overwrites these arrays
        now.over[0] = False  # a match may have ended during reset
        try:
            self._matches.step(actions)
            reward = float(now.rewards[0, self._seat])
            while now.seats[0] != self._seat and not now.over[0]:
                self._reply(now)
                reward += float(now.rewards[0, self._seat])
            self._fresh = bool(now.over[0])
        except BaseException:  # including Ctrl-C; the learner can retry only at its own turn in the same match
            self._abandoned = bool(now.seats[0] != self._seat or now.over[0])
            raise
        if self.render_mode == "human":
            self.render()
        if self._fresh:
            return now.final[0, self._seat].copy(), reward, True, False, {"action_mask": _nothing(self._matches.shape), **info}
        return now.observations[0].copy(), reward, False, False, {"action_mask": now.masks[0].astype(np.int8), **info}

    def action_masks(self) -> np.ndarray:
        """Return which actions are legal, as MaskablePPO expects."""
        shape = _started(self._matches).shape
        return (_nothing(shape) if self._fresh or self._abandoned else self._now.masks[0]).astype(np.bool_)

    def render(self) -> str | None:
        """Show the learner's view as text."""
        return render(self.render_mode, _started(self._matches), self._now if self._fresh else None, 0, self._seat)

    def _reply(self, now):
        action = self._others[int(now.seats[0])](now.observations[0].copy(), now.masks[0].copy())
        return self._matches.step(_no_skip([integer("the opponent's action", action)]))

    def close(self) -> None:
        if self._matches is not None:
            self._matches.close()
            self._matches = None


class VectorEnv(gymnasium.vector.VectorEnv):
    """Many matches in each of which one seat learns. opponents is a level for all other seats, or a list with one for each of them.

    Where a match ends, the next one begins in the same step. infos has "final_obs" and "final_info" then, with how it ended.
    With autoreset_mode=AutoresetMode.NEXT_STEP, it begins in the next step, whose action for that match is ignored.
    max_episode_steps truncates a match after that many steps, as Gymnasium's TimeLimit does; None and -1 mean no limit.
    """

    metadata = {"render_modes": ["ansi"], "render_fps": 1, "autoreset_mode": AutoresetMode.SAME_STEP}
    _matches = None  # __del__ also runs after __init__ has raised
    _limit: int | None = None  # pickles from v1.2 lack it

    def __init__(
        self,
        num_envs: int,
        game: str = "president",
        seat: int = 0,
        opponents: str | Sequence[str] = "easy",
        *,
        players: int | None = None,
        rules: Document | None = None,
        threads: int = 0,
        illegal: str = "raise",
        render_mode: str | None = None,
        autoreset_mode: AutoresetMode | str = AutoresetMode.SAME_STEP,
        max_episode_steps: int | None = None,
    ):
        shape = Shape(game, player_count(players, rules))
        self.num_envs, self._seat = integer("num_envs", num_envs), integer("seat", seat, shape.seats)
        others = opponents_by_seat(opponents, seat, shape.seats)
        if any(map(callable, others.values())):
            raise ValueError("opponents: VectorEnv supports only bot levels; use Env for functions")
        self._illegal = one_of("illegal", illegal, "raise", "replace")
        self.render_mode = supported_render_mode(render_mode, self.metadata["render_modes"])
        mode = one_of("autoreset_mode", AutoresetMode(autoreset_mode), AutoresetMode.SAME_STEP, AutoresetMode.NEXT_STEP)
        self.metadata = {**self.metadata, "autoreset_mode": mode}
        if max_episode_steps not in (None, -1):
            self._limit = integer("max_episode_steps", max_episode_steps)
            if self._limit < 1:
                raise ValueError(f"max_episode_steps: expected a positive number, or -1 for no limit, got {self._limit}")
        who = [others.get(n, "learner") for n in range(shape.seats)]
        self._start = functools.partial(Matches, game, num_envs, rules=copy.deepcopy(rules), seats=who, threads=threads)
        self._matches: Matches | None = None
        self.single_observation_space, self.single_action_space = _spaces(shape)
        self.observation_space = batch_space(self.single_observation_space, num_envs)
        self.action_space = batch_space(self.single_action_space, num_envs)

    def reset(
        self, *, seed: int | Sequence[int | None] | None = None, options: dict[str, Any] | None = None
    ) -> tuple[np.ndarray, dict[str, Any]]:
        """Start a new match in every row.

        seed is one number for the batch, or a list with one per row. A row with its own seed plays the same matches as an Env
        with that seed. A row whose entry is None is reset as if no seed were given.
        """
        one_of("options", options, None, {})
        row_seeds: dict[int, int] = {}
        if np.ndim(seed) > 0:
            row_seeds, seed = _row_seeds(seed, self.num_envs), None
            if len(row_seeds) == self.num_envs:  # the list also determines later resets without a seed
                seed = int(np.random.SeedSequence(list(row_seeds.values())).generate_state(1, np.uint64)[0])
        super().reset(seed=seed)
        self.close_extras()
        self._matches = self._start(seed=int(self.np_random.integers(1 << 63)))
        for row, row_seed in row_seeds.items():
            self._matches._reseed(row, row_seed)
        now = self._matches.look()
        self._now, self._ended = now, np.zeros(self.num_envs, np.bool_)
        self._steps = np.zeros(self.num_envs, np.int64)  # in each row's match; counted only if there is a limit
        return now.observations.copy(), self._infos()

    def step(self, actions: np.ndarray) -> tuple[np.ndarray, np.ndarray, np.ndarray, np.ndarray, dict[str, Any]]:
        if self._matches is None:
            raise gymnasium.error.ResetNeeded("no match in progress: call reset() first")
        same_step = self.metadata["autoreset_mode"] == AutoresetMode.SAME_STEP
        idle = self._ended if self._limit is None else self._ended | (self._steps >= self._limit)
        actions, infos = _replace(self._illegal, actions, self._now.masks, idle)
        self._now = now = self._matches.step(actions)
        truncated, abandoned = np.zeros(self.num_envs, np.bool_), {}
        if self._limit is not None:
            self._steps = np.where(idle, 0, self._steps + 1)
            truncated = self._steps >= self._limit
            abandoned = self._abandon(truncated & ~now.over if same_step else idle & ~self._ended)
            if same_step:
                self._steps[truncated | now.over] = 0
        observations = now.observations.copy()
        if not same_step:
            self._ended = now.over.copy()
            observations[now.over] = now.final[now.over, self._seat]
        infos = self._infos(**infos)
        if same_step and (abandoned or now.over.any()):  # as SyncVectorEnv has it
            over, ends = now.over.copy(), np.full(self.num_envs, None)
            for row in np.flatnonzero(over):
                ends[row] = now.final[row, self._seat].copy()
            masks = np.where(over[:, None], _nothing(self._matches.shape), 0).astype(np.int8)
            for row, (observation, mask) in abandoned.items():
                over[row], ends[row], masks[row] = True, observation, mask
            infos |= {"final_obs": ends, "_final_obs": over, "_final_info": over.copy()}
            infos["final_info"] = {"action_mask": masks, "_action_mask": over.copy()}
        rewards = now.rewards[:, self._seat].astype(np.float64)
        return observations, rewards, now.over.copy(), truncated, infos

    def _abandon(self, rows: np.ndarray) -> dict[int, tuple[np.ndarray, np.ndarray]]:
        """Start the next match where rows is true. Return the last observation and mask of each abandoned match, by row."""
        matches, now = _started(self._matches), self._now
        last = {row: (now.observations[row].copy(), now.masks[row].copy()) for row in np.flatnonzero(rows).tolist()}
        if last:
            for row in last:
                matches.reset(row)
            rewards, over = now.rewards.copy(), now.over.copy()
            matches.look(now)
            now.rewards[:], now.over[:] = rewards, over  # look clears them
        return last

    def action_masks(self) -> np.ndarray:
        """Return which actions are legal in each match."""
        shape, masks = _started(self._matches).shape, self._now.masks.copy()
        masks[self._ended] = _nothing(shape)
        return masks

    def render(self) -> tuple[str | None, ...]:
        """Return the learner's view of each match as text."""
        matches, rows = _started(self._matches), enumerate(self._ended)
        return tuple(render(self.render_mode, matches, self._now if ended else None, row, self._seat) for row, ended in rows)

    def _infos(self, **infos):
        infos["action_mask"] = self.action_masks().view(np.int8)
        return infos | {f"_{name}": np.ones(self.num_envs, np.bool_) for name in infos}

    def close_extras(self, **_: Any) -> None:
        if self._matches is not None:
            self._matches.close()
            self._matches = None


def _started(matches: Matches | None) -> Matches:
    if matches is None:
        raise gymnasium.error.ResetNeeded("no match in progress: call reset() first")
    return matches


def _row_seeds(seeds: Any, rows: int) -> dict[int, int]:
    """Return, by row, the engine seed that Env.reset derives from each seed that is not None."""
    if len(seeds) != rows:
        raise ValueError(f"seed: expected {rows} seeds, one per environment, got {len(seeds)}")
    given = {row: integer("seed", seed) for row, seed in enumerate(seeds) if seed is not None}
    return {row: int(seeding.np_random(seed)[0].integers(1 << 63)) for row, seed in given.items()}


def _replace(illegal: str, actions: Any, masks: np.ndarray, ended: Any = np.False_) -> tuple[np.ndarray, dict[str, Any]]:
    """Return the actions to take, and infos about them. Numbers outside the action space are left for the engine to reject."""
    actions, infos = np.asarray(actions), {}
    if actions.shape != (len(masks),) or actions.dtype.kind not in "iu":  # Matches.step reports these
        return actions, infos
    actions = _no_skip(actions.astype(np.int64))
    if illegal == "replace":
        inside = actions.clip(0, masks.shape[1] - 1)
        infos["illegal_action"] = wrong = (inside == actions) & ~masks[np.arange(len(masks)), inside] & ~ended
        actions[wrong] = masks[wrong].argmax(1)
    actions[ended] = SKIP
    return actions, infos


def _spaces(shape):
    return gymnasium.spaces.Box(0, shape.high, dtype=np.uint8), gymnasium.spaces.Discrete(shape.actions)


def _nothing(shape):
    """Return the mask of a match that has ended: action 0 alone, so that a softmax over it is a number."""
    mask = np.zeros(shape.actions, np.int8)
    mask[0] = 1
    return mask


def _make_vec(autoreset_mode: AutoresetMode | str = AutoresetMode.NEXT_STEP, **arguments: Any) -> VectorEnv:
    arguments.pop("disable_env_checker", None)  # an argument of gymnasium.make; a vector environment has no checker
    return VectorEnv(autoreset_mode=autoreset_mode, **arguments)


for _name in "President", "Core7":
    gymnasium.register(
        f"cardverse/{_name}-v0",
        entry_point=f"{__name__}:Env",
        vector_entry_point=f"{__name__}:_make_vec",
        kwargs={"game": _name.lower(), "illegal": "replace"},
    )
