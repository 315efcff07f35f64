"""Evaluate a trained policy, and let it play outside the training environment.

A policy is a function from a batch of observations and action masks, one row each, to an action number per row.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from typing import Any, NamedTuple

import numpy as np
from numpy.typing import ArrayLike, NDArray

from . import LEVELS, Document
from ._arguments import bare_view, integer, one_of, player_count
from .train import SKIP, Matches, Shape, _train

__all__ = ["Evaluation", "Policy", "choose", "decode", "encode", "evaluate"]

Policy = Callable[[NDArray[np.uint8], NDArray[np.bool_]], ArrayLike]


class Evaluation(NamedTuple):
    """A policy's reward per match.

    margin is half the width of the 95% confidence interval of mean, and par is the mean among equal players. by_deal has the
    mean over the seats for each deal: subtract those of two policies with one seed for a paired comparison.
    """

    mean: float
    margin: float
    par: float
    by_deal: NDArray[np.float64]

    def __str__(self) -> str:
        return f"{self.mean:.3f} ±{self.margin:.3f} (par {self.par:g})"


def _actions(policy: Policy, observations: NDArray[np.uint8], masks: NDArray[np.bool_]) -> NDArray[Any]:
    try:
        actions = np.asarray(policy(observations, masks))
    except TypeError as error:
        if hasattr(policy, "choose"):
            raise TypeError("policy: expected a function of observations and masks; pass network.choose instead") from error
        raise
    if actions.shape != (len(masks),) or actions.dtype.kind not in "iu" or (actions < 0).any():
        raise ValueError(f"policy: expected {len(masks)} action numbers, got {actions!r}")
    return actions


def evaluate(
    policy: Policy,
    against: str = "hard",
    *,
    game: str = "president",
    deals: int = 1000,
    players: int | None = None,
    rules: Document | None = None,
    seed: int = 0,
) -> Evaluation:
    """Play each deal once from every seat, against bots of one level. The deals depend only on the seed and the rules.

    The default seed, 0, is also that of train.Matches, so with both defaults a policy is evaluated on deals that it trained on.
    """
    one_of("against", against, *LEVELS)
    if (deals := integer("deals", deals)) < 2:
        raise ValueError(f"deals: a confidence interval needs at least 2, got {deals}")
    seats = Shape(game, player_count(players, rules)).seats
    rewards = np.zeros((deals, seats, seats))
    for seat in range(seats):
        table = ["learner" if n == seat else against for n in range(seats)]
        with Matches(game, deals, rules=rules, seats=table, seed=seed) as matches:
            now, playing = matches.look(), np.ones(deals, np.bool_)
            while playing.any():
                actions = np.full(deals, SKIP)
                actions[playing] = _actions(policy, now.observations[playing], now.masks[playing])
                now = matches.step(actions)
                rewards[:, seat] += now.rewards
                playing &= ~now.over
    by_deal = np.einsum("dss->d", rewards) / seats
    t = {2: 12.71, 3: 4.3, 4: 3.18}.get(deals, 1.96 + 2.4 / (deals - 1) + 3.4 / (deals - 1) ** 2)  # Student's t, within 1%
    return Evaluation(float(by_deal.mean()), float(t * by_deal.std(ddof=1) / deals**0.5), float(rewards.mean()), by_deal)


def encode(
    view: Document, observations: Iterable[Document], chosen: Sequence[int] = ()
) -> tuple[NDArray[np.uint8], NDArray[np.bool_]]:
    """Return the observation array and the action mask for a seat that may act.

    observations are that seat's, at least from the start of the round. chosen has the first number of a two-card return.
    """
    response = _train(type="encode", view=bare_view(view), observations=list(observations), actions=list(chosen))
    return np.array(response["observation"], np.uint8), np.array(response["mask"], np.bool_)


def decode(view: Document, *numbers: int) -> Document | None:
    """Return the action for an action number. Returning two cards takes two numbers; with only one, the result is None."""
    return _train(type="decode", view=bare_view(view), actions=numbers).get("action")


def choose(policy: Policy, view: Document, observations: Sequence[Document]) -> Document:
    """Return the action that a policy takes, for a match, the reducer or a server."""
    chosen: list[int] = []
    while True:
        observation, mask = encode(view, observations, chosen)
        chosen.append(int(_actions(policy, observation[None], mask[None])[0]))
        if (action := decode(view, *chosen)) is not None:
            return action
