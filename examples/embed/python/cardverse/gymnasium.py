"""Environments for Gymnasium, in which one seat learns.

    env = cardverse.gymnasium.Env("president", seat=0, opponents="easy")
    observation, info = env.reset(seed=7)
    action = env.action_space.sample(info["action_mask"])

Env       one match. Opponents are levels of bots, or functions of yours
VectorEnv many at once, and far faster; opponents are bots

info["action_mask"] has what can be done; anything else raises cardverse.Error. Observations, actions and rewards are those of
cardverse.train.
"""

from __future__ import annotations

from typing import Any, Callable, Mapping, Sequence, Union

import gymnasium
import numpy as np
from gymnasium.vector import AutoresetMode
from gymnasium.vector.utils import batch_space

from . import Document
from .train import Matches, Shape

__all__ = ["Env", "VectorEnv"]

Opponent = Union[str, Callable[[np.ndarray, np.ndarray], int]]
"""A level, or a function that gets an observation and a mask and returns an action."""


class Env(gymnasium.Env):
    """A match in which one seat learns.

    opponents is one for all other seats, or has one for each of them: {1: "hard", 2: my_function, 3: my_function}.
    """

    metadata = {"render_modes": []}

    def __init__(
        self,
        game: str = "president",
        seat: int = 0,
        opponents: Opponent | Mapping[int, Opponent] = "easy",
        *,
        players: int | None = None,
        rules: Document | None = None,
    ):
        shape = Shape(game, players or (rules or {}).get("players"))
        others = opponents if isinstance(opponents, Mapping) else dict.fromkeys(range(shape.seats), opponents)
        who = ["learner" if n == seat or not isinstance(others[n], str) else str(others[n]) for n in range(shape.seats)]
        self._seat, self._others = seat, others
        self._start = lambda seed: Matches(game, 1, rules=rules, seats=who, seed=seed, threads=1)
        self._matches: Matches | None = None  # until reset, so that an environment can be made before a fork
        self._fresh = False  # the match that waits has not been looked at
        self.observation_space, self.action_space = _spaces(shape)

    def reset(self, *, seed: int | None = None, options: dict[str, Any] | None = None) -> tuple[np.ndarray, dict[str, Any]]:
        super().reset(seed=seed)
        if seed is not None or self._matches is None:
            self.close()
            self._matches = self._start(int(self.np_random.integers(1 << 63)))
        elif not self._fresh:
            self._matches.reset(0)
        now = self._matches.look()
        while now.seats[0] != self._seat:
            now = self._reply(now)
        self._fresh = False
        return now.observations[0].copy(), {"action_mask": now.masks[0].astype(np.int8)}

    def step(self, action: int) -> tuple[np.ndarray, float, bool, bool, dict[str, Any]]:
        if self._fresh or self._matches is None:
            raise gymnasium.error.ResetNeeded("no match in progress: call reset() first")
        now = self._matches.step([int(action)])
        reward = float(now.rewards[0, self._seat])
        while now.seats[0] != self._seat and not now.over[0]:
            now = self._reply(now)
            reward += float(now.rewards[0, self._seat])
        self._fresh = bool(now.over[0])
        if self._fresh:
            return now.final[0, self._seat].copy(), reward, True, False, {"action_mask": _nothing(self._matches.shape)}
        return now.observations[0].copy(), reward, False, False, {"action_mask": now.masks[0].astype(np.int8)}

    def _reply(self, now):
        return self._matches.step([int(self._others[int(now.seats[0])](now.observations[0].copy(), now.masks[0].copy()))])

    def close(self) -> None:
        if self._matches is not None:
            self._matches.close()
            self._matches = None


class VectorEnv(gymnasium.vector.VectorEnv):
    """Many matches in each of which one seat learns. opponents is a level for all other seats, or a list with one for each seat.

    Where a match ends, the next one begins in the same step. infos has "final_obs" and "final_info" then, with how it ended.
    """

    metadata = {"render_modes": [], "autoreset_mode": AutoresetMode.SAME_STEP}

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
    ):
        shape = Shape(game, players or (rules or {}).get("players"))
        who = [opponents] * shape.seats if isinstance(opponents, str) else list(opponents)
        who[seat] = "learner"
        self.num_envs, self._seat = num_envs, seat
        self._start = lambda seed: Matches(game, num_envs, rules=rules, seats=who, seed=seed, threads=threads)
        self._matches: Matches | None = None
        self.single_observation_space, self.single_action_space = _spaces(shape)
        self.observation_space = batch_space(self.single_observation_space, num_envs)
        self.action_space = batch_space(self.single_action_space, num_envs)

    def reset(self, *, seed: int | None = None, options: dict[str, Any] | None = None) -> tuple[np.ndarray, dict[str, Any]]:
        super().reset(seed=seed)
        self.close_extras()
        self._matches = self._start(int(self.np_random.integers(1 << 63)))
        now = self._matches.look()
        return now.observations.copy(), self._infos(now)

    def step(self, actions: np.ndarray) -> tuple[np.ndarray, np.ndarray, np.ndarray, np.ndarray, dict[str, Any]]:
        if self._matches is None:
            raise gymnasium.error.ResetNeeded("no match in progress: call reset() first")
        now = self._matches.step(actions)
        infos = self._infos(now)
        if now.over.any():  # as SyncVectorEnv has it
            over, ends = now.over.copy(), np.full(self.num_envs, None)
            for row in np.flatnonzero(over):
                ends[row] = now.final[row, self._seat].copy()
            masks = np.where(over[:, None], _nothing(self._matches.shape), 0).astype(np.int8)
            infos |= {"final_obs": ends, "_final_obs": over, "_final_info": over.copy()}
            infos["final_info"] = {"action_mask": masks, "_action_mask": over.copy()}
        rewards = now.rewards[:, self._seat].astype(np.float64)
        return now.observations.copy(), rewards, now.over.copy(), np.zeros(self.num_envs, np.bool_), infos

    def _infos(self, now):
        return {"action_mask": now.masks.astype(np.int8), "_action_mask": np.ones(self.num_envs, np.bool_)}

    def close_extras(self, **_: Any) -> None:
        if self._matches is not None:
            self._matches.close()


def _spaces(shape):
    return gymnasium.spaces.Box(0, shape.high, dtype=np.uint8), gymnasium.spaces.Discrete(shape.actions)


def _nothing(shape):
    """Return the mask of a match that has ended: action 0 alone, so that a softmax over it is a number."""
    mask = np.zeros(shape.actions, np.int8)
    mask[0] = 1
    return mask
