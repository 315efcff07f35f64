"""The conventions of Gymnasium."""

import contextlib
import copy
import importlib.util
import io
import itertools
import pickle
import unittest
import warnings
from unittest import mock

import cardverse
import gymnasium
import numpy as np
from cardverse.gymnasium import Env, VectorEnv
from cardverse.train import SKIP, Matches
from gymnasium.utils.env_checker import check_env
from gymnasium.vector import AutoresetMode
from gymnasium.wrappers.vector import NormalizeObservation, RecordEpisodeStatistics

PRESIDENT = "cardverse/President-v0"


class Conventions(unittest.TestCase):
    def test_check_env(self):
        with warnings.catch_warnings(), contextlib.redirect_stdout(io.StringIO()):
            warnings.simplefilter("error")
            for n in range(100):
                check_env(gymnasium.make("cardverse/Core7-v0", seat=n % 2).unwrapped)
                check_env(gymnasium.make(PRESIDENT, seat=n % 3, players=3 + n % 4, rules={"rounds": 1 + n % 5}).unwrapped)

    def test_failing_opponent(self):
        """After an opponent has failed, in reset or in step, the learner never gets that seat."""
        for error, seat in itertools.product((RuntimeError, KeyboardInterrupt), (0, 1)):
            with self.subTest(error=error, seat=seat):
                opponent = mock.Mock(side_effect=error)
                env = Env(seat=seat, opponents=opponent)
                for seed in 1, None:  # the second time follows a finished match, and continues from the same seed
                    opponent.side_effect = error
                    with self.assertRaises(error):
                        env.reset(seed=seed)
                        env.step(env.action_masks().argmax())
                    abandoned_hand = opponent.call_args.args[0]
                    self.assertEqual(np.flatnonzero(env.action_masks()).tolist(), [0])
                    self.assertRaises(gymnasium.error.ResetNeeded, env.step, 0)

                    opponent.reset_mock()
                    opponent.side_effect = lambda _, mask: mask.argmax()
                    env.reset()
                    self.assertRaises(cardverse.Error, env.step, env.action_masks().argmin())
                    while not env.step(env.action_masks().argmax())[2]:
                        pass
                    self.assertFalse(np.array_equal(opponent.call_args_list[0].args[0], abandoned_hand))

    def test_interrupt_after_the_move(self):
        """Ctrl-C can arrive just after the engine has applied the learner's move."""
        step = Matches.step

        def interrupted(*arguments):
            step(*arguments)
            raise KeyboardInterrupt

        for opponents in "easy", lambda _, mask: mask.argmax():  # the match ends, or an opponent is to move
            env = Env("core7", opponents=opponents)
            env.reset(seed=1)
            with mock.patch.object(Matches, "step", interrupted), self.assertRaises(gymnasium.error.ResetNeeded):
                for _ in range(2 if callable(opponents) else 20):
                    with contextlib.suppress(KeyboardInterrupt):
                        env.step(env.action_masks().argmax())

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

    def test_render_mode(self) -> None:
        """Stable-Baselines3 catches TypeError, and programs written for v1.2 catch ValueError."""
        for make, kind in itertools.product((gymnasium.make, gymnasium.make_vec), (TypeError, ValueError)):
            with warnings.catch_warnings(action="ignore"):
                self.assertRaisesRegex(kind, "render_mode: expected one of", make, PRESIDENT, render_mode="rgb_array")

    def test_seed_list_and_time_limit(self) -> None:
        """With a seed per row, a batch behaves exactly like Gymnasium's own vectorization of Env."""
        modes, seeds = (AutoresetMode.NEXT_STEP, AutoresetMode.SAME_STEP), [5, 0, 5, 1 << 70]
        games = (PRESIDENT, 12), ("cardverse/Core7-v0", 5)  # with a limit that some matches exceed and others do not
        cases = [(name, limit) for name, typical in games for limit in (None, -1, 1, typical)]
        for (name, limit), mode in itertools.product(cases, modes):
            with self.subTest(name=name, mode=mode, limit=limit):
                options = {"max_episode_steps": limit, "disable_env_checker": True, "render_mode": "ansi", "seat": 1}
                ours = gymnasium.make_vec(name, 4, autoreset_mode=mode, **options)
                theirs = gymnasium.make_vec(name, 4, "sync", {"autoreset_mode": mode}, **options)
                np.testing.assert_equal(ours.reset(seed=seeds), theirs.reset(seed=seeds))
                terminated = truncated = 0
                for actions in np.random.default_rng(1).integers(105, size=(80, 4)):
                    got, want = ours.step(actions), theirs.step(actions)
                    np.testing.assert_equal(got[:4], want[:4])
                    for key in "action_mask", "_final_obs", "_final_info":
                        np.testing.assert_equal(got[4].get(key), want[4].get(key))
                    if "final_obs" in want[4]:
                        np.testing.assert_equal(list(got[4]["final_obs"]), list(want[4]["final_obs"]))
                        np.testing.assert_equal(got[4]["final_info"]["action_mask"], want[4]["final_info"]["action_mask"])
                    self.assertEqual(ours.render(), theirs.render())
                    terminated, truncated = terminated + got[2].sum(), truncated + got[3].sum()
                self.assertEqual((terminated > 0, truncated > 0), (limit != 1, limit not in (None, -1)))

    def test_seed_list(self) -> None:
        env, other = VectorEnv(2), VectorEnv(2)
        first = env.reset(seed=[1, 2])[0]
        for seeds in (1, 2), np.array([1, 2]), range(1, 3):
            np.testing.assert_equal(other.reset(seed=seeds)[0], first)
        np.testing.assert_equal(env.reset(), other.reset())
        np.testing.assert_equal(env.reset(seed=[None, None]), other.reset())
        np.testing.assert_equal(env.reset(seed=[None, 2])[0], [other.reset()[0][0], first[1]])
        for wrong in [], [1], [1, 2, 3], [1, 2.5], [1, "2"]:
            self.assertRaisesRegex(ValueError, "seed: expected", env.reset, seed=wrong)
        self.assertRaises(gymnasium.error.Error, env.reset, seed=[1, -1])
        actions = env.action_masks().argmax(1)
        np.testing.assert_equal(env.step(actions)[0][0], other.step(other.action_masks().argmax(1))[0][0])

    def test_time_limit(self) -> None:
        for wrong in 0, -2, 1.5, True, "3":
            self.assertRaisesRegex(ValueError, "max_episode_steps", VectorEnv, 2, max_episode_steps=wrong)
        env = VectorEnv(2, max_episode_steps=2)
        for _ in range(2):  # a reset restarts the count, and a rejected step does not advance it
            env.reset(seed=1)
            self.assertRaises(cardverse.Error, env.step, [105, 105])
            self.assertEqual([env.step(env.action_masks().argmax(1))[3].all() for _ in range(3)], [False, True, False])

    def test_worker_error(self) -> None:
        with self.assertRaises(cardverse.Error) as direct:
            env = Env()
            env.reset(seed=1)
            env.step(105)
        envs = gymnasium.vector.AsyncVectorEnv([Env], context="spawn")
        self.addCleanup(envs.close, terminate=True)
        envs.reset(seed=1)
        with warnings.catch_warnings(action="ignore"), self.assertRaises(cardverse.Error) as forwarded:
            envs.step([105])
        got, want = forwarded.exception, direct.exception
        self.assertEqual((str(got), vars(got)), (str(want), vars(want)))

    def test_rebuild_errors(self) -> None:
        """Every exception class survives pickling, and construction from an instance or from a message."""
        refused = cardverse.Error({"type": "refused", "sentence": "Too low.", "refusal": {"reason": "too_low"}})
        with self.assertRaises(ValueError) as render_mode:
            Env(render_mode="rgb_array")
        for error in refused, cardverse.ForkError("Use spawn."), render_mode.exception:
            for argument in error, str(error), RuntimeError(str(error)):
                rebuilt = pickle.loads(pickle.dumps(type(error)(argument)))
                self.assertEqual((type(rebuilt), str(rebuilt)), (type(error), str(error)))
        self.assertEqual((cardverse.Error(refused).code, cardverse.Error("Too low.").code), ("too_low", ""))

    @unittest.skipUnless(importlib.util.find_spec("sb3_contrib"), "sb3-contrib is not installed")
    def test_maskable_ppo(self) -> None:
        from sb3_contrib import MaskablePPO
        from stable_baselines3.common.env_util import make_vec_env

        for name in PRESIDENT, "cardverse/Core7-v0":
            with warnings.catch_warnings():
                warnings.filterwarnings("ignore", ".*render_mode='rgb_array'")
                for env in name, make_vec_env(name, 2, env_kwargs={"illegal": "raise"}):
                    model = MaskablePPO("MlpPolicy", env, n_steps=256, n_epochs=2, seed=1).learn(512)
                    self.assertGreater(len(model.ep_info_buffer), 0)


if __name__ == "__main__":
    unittest.main()
