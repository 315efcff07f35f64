"""An environment for PettingZoo, in which all seats learn, one after the other.

    env = cardverse.pettingzoo.Env("president", players=4)
    env.reset(seed=7)
    for agent in env.agent_iter():
        observation, reward, termination, truncation, info = env.last()
        env.step(None if termination else choose(observation["observation"], observation["action_mask"]))

Agents are player_0, player_1 and so on, by seat. Observations, actions and rewards are those of cardverse.train; everybody is
paid when the match ends.
"""

from __future__ import annotations

import copy
import functools
import warnings
from typing import Any

import gymnasium
import numpy as np
from pettingzoo import AECEnv

from . import Document
from ._arguments import player_count, supported_render_mode
from ._render import render
from .train import Matches, Shape, _no_skip

__all__ = ["Env"]


class Env(AECEnv):
    """A match in which every seat is an agent."""

    def __init__(
        self, game: str = "president", *, players: int | None = None, rules: Document | None = None, render_mode: str | None = None
    ):
        super().__init__()
        self.metadata = {"name": f"cardverse_{game}_v0", "render_modes": ["ansi", "human"], "is_parallelizable": False}
        self.render_mode = supported_render_mode(render_mode, self.metadata["render_modes"])
        self._shape = shape = Shape(game, player_count(players, rules))
        self._start = functools.partial(Matches, game, 1, players=players, rules=copy.deepcopy(rules), threads=1)
        self._matches: Matches | None = None  # until reset, so that an environment can be made before a fork
        self._random = np.random.default_rng()
        self.possible_agents = [f"player_{seat}" for seat in range(shape.seats)]
        box = gymnasium.spaces.Box(0, shape.high, dtype=np.uint8)
        mask = gymnasium.spaces.Box(0, 1, (shape.actions,), np.int8)
        self._spaces = {agent: gymnasium.spaces.Dict(observation=box, action_mask=mask) for agent in self.possible_agents}
        self._actions: dict[str, gymnasium.Space] = {
            agent: gymnasium.spaces.Discrete(shape.actions) for agent in self.possible_agents
        }

    def observation_space(self, agent: str) -> gymnasium.Space:
        return self._spaces[agent]

    def action_space(self, agent: str) -> gymnasium.Space:
        return self._actions[agent]

    def reset(self, seed: int | None = None, options: dict[str, Any] | None = None) -> None:
        if options:  # api_test requires that unknown options are accepted
            warnings.warn(f"cardverse has no reset options, and ignores {options!r}", stacklevel=2)
        if seed is not None:
            self._random = np.random.default_rng(seed)
        self.close()
        self._matches = self._start(seed=int(self._random.integers(1 << 63)))
        self.agents = self.possible_agents[:]
        self.rewards = dict.fromkeys(self.agents, 0.0)
        self._cumulative_rewards = dict.fromkeys(self.agents, 0.0)
        self.terminations = dict.fromkeys(self.agents, False)
        self.truncations = dict.fromkeys(self.agents, False)
        self.infos: dict[str, dict[str, Any]] = {agent: {} for agent in self.agents}
        self._skip_agent_selection = None
        self._look()

    def set(self, text: str) -> None:
        """Go on from a position, or from where a record ends, after reset."""
        self._playing().set(0, text)
        self._look()

    def _playing(self) -> Matches:
        if self._matches is None:
            raise gymnasium.error.ResetNeeded("no match in progress: call reset() first")
        return self._matches

    def _look(self) -> None:
        self._now = self._playing().look()
        self.agent_selection = self.possible_agents[self._now.seats[0]]

    def step(self, action: int | None) -> None:
        self._playing()
        agent = self.agent_selection
        if self.terminations[agent]:
            self._was_dead_step(action)
            return
        self._now = self._playing().step(_no_skip([action]))
        self._cumulative_rewards[agent] = 0.0
        self.rewards = dict(zip(self.possible_agents, self._now.rewards[0].tolist()))
        self._accumulate_rewards()
        if self._now.over[0]:
            self.terminations = dict.fromkeys(self.agents, True)
            self.agent_selection = self.agents[0]
        else:
            self.agent_selection = self.possible_agents[self._now.seats[0]]
        if self.render_mode == "human":
            self.render()

    def render(self) -> str | None:
        """Show the view of the acting agent as text."""
        return render(self.render_mode, self._playing(), self._now if self._now.over[0] else None, 0, self._now.seats[0])

    def observe(self, agent: str) -> dict[str, np.ndarray]:
        seat, mask = self.possible_agents.index(agent), np.zeros(self._shape.actions, np.int8)
        if self.terminations.get(agent, True):
            mask[0] = 1  # nothing can be done, but a softmax over the mask is a number
            return {"observation": self._now.final[0, seat].copy(), "action_mask": mask}
        if seat == self._now.seats[0]:
            mask = self._now.masks[0].astype(np.int8)
        return {"observation": self._playing().observe(0, seat), "action_mask": mask}

    def close(self) -> None:
        if self._matches is not None:
            self._matches.close()
            self._matches = None
