"""Environments. It needs numpy and Gymnasium, and takes a stand-in for PettingZoo where that is missing."""

import functools
import itertools
import pickle
import subprocess
import sys
import types
import unittest
import unittest.mock
import warnings

import gymnasium
import numpy as np

import cardverse
import cardverse.gymnasium
import cardverse.reducer

try:
    import pettingzoo
except ImportError:

    class AECEnv:
        """As much of pettingzoo.AECEnv as a loop of a program uses."""

        def agent_iter(self):
            while self.agents:
                yield self.agent_selection

        def last(self):
            agent = self.agent_selection
            told = self._cumulative_rewards, self.terminations, self.truncations, self.infos
            return self.observe(agent), *(each[agent] for each in told)

        def _accumulate_rewards(self):
            for agent, reward in self.rewards.items():
                self._cumulative_rewards[agent] += reward

        def _was_dead_step(self, action):
            if action is not None:
                raise ValueError("only None is taken")
            agent = self.agent_selection
            self.agents.remove(agent)
            for each in self.rewards, self._cumulative_rewards, self.terminations, self.truncations, self.infos:
                del each[agent]
            if self.agents:
                self.agent_selection = self.agents[0]

    sys.modules["pettingzoo"] = types.SimpleNamespace(AECEnv=AECEnv)
    pettingzoo = None

import cardverse.pettingzoo  # noqa: E402

HANDS = [hand for hand in itertools.product(range(8), repeat=4) if sum(hand) == 7][::-1]
RED, GREEN = HANDS.index((7, 0, 0, 0)), HANDS.index((0, 7, 0, 0))

# Who leads plays all cards of its lowest rank, and everybody else passes: places 1 to 4 for seats 0 to 3.
DEALT = """[Game "president/1"]
[Revision "1.1.0"]
[Rules "4x1+last"]

0:deal=3c3d3h3s4c4d4h4s5c5d5h5s6c
1:deal=6d6h6s7c7d7h7s8c8d8h8s9c9d
2:deal=9h9s10c10d10h10sVcVdVhVsDcDdDh
3:deal=DsRcRdRhRsAcAdAhAs2c2d2h2s
"""


def plain(mask):
    """Return the action of that way of playing."""
    action = int(np.flatnonzero(mask)[0])
    while action % 4 and mask[action + 1]:
        action += 1
    return action


class Reducer(unittest.TestCase):
    def test_numpy_seat_takes_the_fast_path(self):
        state = cardverse.reducer.create("president").deal(1).state
        want = state.legal(0), state.view(0)
        with unittest.mock.patch.object(cardverse.reducer.State, "_call", side_effect=AssertionError("the slow path")):
            for kind in np.int8, np.int64, np.uint32:
                self.assertEqual((state.legal(kind(0)), state.view(kind(0))), want)


class Gymnasium(unittest.TestCase):
    def test_reward(self):
        """The learner gets what the match has brought it, whoever ends it. Seat 0 wins with the third lock of seat 1."""
        for seat, reward in (0, 1.0), (1, -1.0):
            own, other = ((RED, 120), (GREEN, 121))[:: 1 if seat == 0 else -1]

            def scripted(_, mask, hand=other[0], lock=other[1]):
                return hand if mask[hand] else lock if mask[lock] else lock + 4

            env = cardverse.gymnasium.Env("core7", seat, scripted)
            _, info = env.reset(seed=1)
            told = []
            while not told or not told[-1][1]:
                mask = info["action_mask"]
                action = own[0] if mask[own[0]] else own[1] if mask[own[1]] else own[1] + 4
                _, paid, over, _, info = env.step(action)
                told.append((paid, over, action))
            self.assertEqual(told[-1], (reward, True, own[1]))
            self.assertEqual([paid for paid, _, _ in told[:-1]], [0.0] * (len(told) - 1))
            self.assertEqual(info["action_mask"].tolist(), [1] + [0] * 127)
            self.assertRaises(gymnasium.error.ResetNeeded, env.step, 0)

    def test_vector(self):
        """The end of a match and the start of the next one come in one step, with the names that Gymnasium has for it."""
        mode = gymnasium.vector.AutoresetMode.SAME_STEP
        ours = cardverse.gymnasium.VectorEnv(30, "president", 2, "easy")
        theirs = gymnasium.vector.SyncVectorEnv([lambda: cardverse.gymnasium.Env("president", 2, "easy")] * 30, autoreset_mode=mode)
        self.assertEqual(ours.metadata["autoreset_mode"], mode)
        told = []
        for env in ours, theirs:
            self.assertEqual(env.observation_space, ours.observation_space)
            observations, infos = env.reset(seed=4)
            while "final_obs" not in infos:
                observations, *rest, infos = env.step([np.flatnonzero(mask)[-1] for mask in infos["action_mask"]])
            row = int(np.flatnonzero(infos["_final_obs"])[0])
            self.assertEqual(observations[row, :52].sum(), 13)
            self.assertLess(infos["final_obs"][row][:52].sum(), 13)
            self.assertIsNone(infos["final_obs"][np.flatnonzero(~infos["_final_obs"])[0]])
            self.assertGreater(rest[0][row], 0)
            env.step(infos["action_mask"].argmax(1))
            told.append([each.dtype for each in (observations, *rest)] + [kinds(infos)])
            env.close()
        self.assertEqual(*told)

    def test_fork(self):
        """Gymnasium's own processes work, or say what to do."""
        for before in "", "cardverse.ask(type='about')":
            text = f"""
import gymnasium, cardverse.gymnasium
{before}
env = gymnasium.vector.AsyncVectorEnv([lambda: cardverse.gymnasium.Env("core7")] * 2, context="fork")
try:
    print(env.reset(seed=1)[0].shape)
except cardverse.ForkError as error:
    print("spawn" in str(error))
env.close(terminate=True)
"""
            done = subprocess.run([sys.executable, "-c", text], capture_output=True, text=True, timeout=60)
            self.assertEqual(done.stdout, "True\n" if before else "(2, 117)\n", done.stderr)


def kinds(infos):
    return {name: kinds(value) if isinstance(value, dict) else (value.dtype, value.shape[1:]) for name, value in infos.items()}


class PettingZoo(unittest.TestCase):
    def test_last_turns(self):
        """At the end each agent has one more turn, in which it learns its points and does nothing."""
        env = cardverse.pettingzoo.Env("president")
        for stop in 4, 2:
            env.reset(seed=1)
            env.set(DEALT)
            self.assertEqual((env.agents, env.agent_selection), ([f"player_{n}" for n in range(4)], "player_0"))
            paid, turns = dict.fromkeys(env.agents, 0.0), 0
            for agent in env.agent_iter():
                observation, reward, termination, truncation, _ = env.last()
                paid[agent] += reward
                self.assertFalse(truncation)
                self.assertTrue(env.observation_space(agent).contains(observation))
                if not termination:
                    env.step(plain(observation["action_mask"]))
                    turns += 1
                    continue
                self.assertRaises(ValueError, env.step, 0)
                env.step(None)
                if (stop := stop - 1) == 0:
                    break
            self.assertEqual(turns, 35)
            self.assertEqual(list(paid.values()), [4, 3, 2, 1] if not env.agents else [4, 3, 0, 0])

    @unittest.skipIf(pettingzoo is None, "PettingZoo is not installed")
    def test_api(self):
        from pettingzoo.test import api_test, render_test, seed_test

        with warnings.catch_warnings():
            warnings.simplefilter("ignore")
            tables = [("president", {"players": players, "rounds": rounds}) for players in range(3, 7) for rounds in (1, 2, 4)]
            for game, rules in ("core7", None), *tables:
                make = functools.partial(cardverse.pettingzoo.Env, game, rules=rules)
                api_test(make(), 1000)
                seed_test(make, 500)
                render_test(make)

    def test_render_mode(self) -> None:
        for kind in ValueError, TypeError:
            self.assertRaisesRegex(kind, "render_mode", cardverse.pettingzoo.Env, render_mode="rgb_array")

    def test_pickle(self):
        env = cardverse.pettingzoo.Env(render_mode="ansi")
        env.reset(seed=1)
        other, before = pickle.loads(pickle.dumps(env)), env.render()
        action = plain(env.last()[0]["action_mask"])
        other.step(action)
        self.assertEqual(env.render(), before)
        env.step(action)
        self.assertEqual(env.render(), other.render())


class Arguments(unittest.TestCase):
    def test_rules_are_copied(self):
        for make in cardverse.gymnasium.Env, functools.partial(cardverse.gymnasium.VectorEnv, 1), cardverse.pettingzoo.Env:
            with self.subTest(make):
                rules = {"rounds": 2, "enders": ["8"]}
                env = make(rules=rules)
                rules["rounds"] = 3
                rules["enders"].append("9")
                env.reset(seed=1)
                self.assertIn('"4x2+last,enders=8"', env._matches.record(0))


if __name__ == "__main__":
    unittest.main()
