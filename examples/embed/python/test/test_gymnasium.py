"""The conventions of Gymnasium."""

import contextlib
import copy
import io
import pickle
import unittest
import warnings

import cardverse
import gymnasium
import numpy as np
from cardverse.gymnasium import Env, VectorEnv
from cardverse.train import SKIP
from gymnasium.utils.env_checker import check_env
from gymnasium.wrappers.vector import NormalizeObservation, RecordEpisodeStatistics

PRESIDENT = "cardverse/President-v0"


class Conventions(unittest.TestCase):
    def test_check_env(self):
        with warnings.catch_warnings(), contextlib.redirect_stdout(io.StringIO()):
            warnings.simplefilter("error")
            for n in range(100):
                check_env(gymnasium.make("cardverse/Core7-v0", seat=n % 2).unwrapped)
                check_env(gymnasium.make(PRESIDENT, seat=n % 3, players=3 + n % 4, rules={"rounds": 1 + n % 5}).unwrapped)

    def test_illegal(self):
        strict, lenient = Env(), gymnasium.make(PRESIDENT)
        for env in strict, lenient:
            _, info = env.reset(seed=1)
            np.testing.assert_equal(env.get_wrapper_attr("action_masks")(), info["action_mask"])
            self.assertRaises(cardverse.Error, env.step, 105)
            self.assertRaises(ValueError, env.step, 1.5)
            self.assertRaises(ValueError, env.step, SKIP)
        self.assertRaises(ValueError, Env(seat=1, opponents=lambda *_: SKIP).reset)
        self.assertRaises(cardverse.Error, strict.step, 0)
        observation, *_, info = lenient.step(0)
        self.assertTrue(info["illegal_action"])
        np.testing.assert_equal(observation, strict.step(strict.action_masks().argmax())[0])
        self.assertFalse(lenient.step(info["action_mask"].argmax())[4]["illegal_action"])

    def test_whole_numbers(self):
        env = Env()
        action = int(env.reset(seed=1)[1]["action_mask"].argmax())
        want = env.step(action)
        for kind in float, np.float16, np.float32, np.float64, np.uint8, lambda n: np.array(n, np.float32):
            env.reset(seed=1)
            np.testing.assert_equal(env.step(kind(action)), want)
        for wrong in np.float32(1.5), np.float32("nan"), np.inf, True, np.True_, "1", None:
            self.assertRaisesRegex(ValueError, "expected an integer", env.step, wrong)

    def test_next_step(self):
        """One row behaves exactly like Gymnasium's own vectorization of Env."""
        envs = [gymnasium.make_vec(PRESIDENT, 1, mode, render_mode="ansi") for mode in ("vector_entry_point", "sync")]
        np.testing.assert_equal(*(env.reset(seed=1) for env in envs))
        ended = 0
        for action in np.random.default_rng(1).integers(105, size=(200, 1)):
            ours, theirs = (env.step(action) for env in envs)
            np.testing.assert_equal((ours[:4], ours[4]["action_mask"]), (theirs[:4], theirs[4]["action_mask"]))
            self.assertEqual(*(env.render() for env in envs))
            ended += ours[2][0]
        self.assertGreater(ended, 3)

    def test_wrappers(self):
        env = NormalizeObservation(statistics := RecordEpisodeStatistics(gymnasium.make_vec("cardverse/Core7-v0", 16)))
        env.reset(seed=1)
        env.action_space.seed(1)
        for _ in range(100):
            env.step(env.action_space.sample())
        self.assertEqual(set(statistics.return_queue) | {0}, {-1, 0, 1})

    def test_opponents(self):
        for opponents in ["easy", "hard", "hard"], ["learner", "easy", "hard", "hard"]:
            env = VectorEnv(2, opponents=opponents)
            self.assertEqual((env.reset(seed=1)[0].shape, env.observation_space.shape), ((2, 211), (2, 211)))
        self.assertWarnsRegex(UserWarning, "'expert' is ignored", Env, opponents=["expert", "easy", "easy", "easy"])

    def test_arguments(self):
        for make in Env, lambda **arguments: VectorEnv(2, **arguments):
            for wrong in (
                {"seat": 4, "opponents": lambda _, mask: mask.argmax()}, {"seat": -1}, {"seat": 0.5}, {"opponents": "learner"},
                {"opponents": ["easy"] * 5}, {"opponents": {1: "easy"}}, {"illegal": "ignore"}, {"render_mode": "rgb_array"},
                {"players": 3, "rules": {"players": 4}},
            ):
                self.assertRaisesRegex(ValueError, next(iter(wrong)), make, **wrong)
            self.assertRaisesRegex(ValueError, "options", make().reset, options={"seat": 1})
            self.assertRaises(gymnasium.error.ResetNeeded, make().action_masks)

    def test_copy(self):
        for env in Env(opponents="random"), gymnasium.make_vec(PRESIDENT, 3):
            env = pickle.loads(pickle.dumps(env))
            env.reset(seed=1)
            others = copy.deepcopy(env), pickle.loads(pickle.dumps(env))
            for _ in range(4):
                action = env.action_masks().argmax(-1)
                np.testing.assert_equal([other.step(action) for other in others], [env.step(action)] * 2)


if __name__ == "__main__":
    unittest.main()
