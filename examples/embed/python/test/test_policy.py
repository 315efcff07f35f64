"""Seeds, copies and arguments of a batch, and policies outside one."""

import copy
import itertools
import json
import multiprocessing
import pathlib
import pickle
import re
import tempfile
import unittest
from unittest import mock

import cardverse
import numpy as np
from cardverse import learn, policy, reducer
from cardverse.train import Matches, Shape, _train

HOUSE = {"opener": "3c", "reenter": True, "equal": "skips", "enders": ["8"], "penalty": True, "exchange": "one"}
TABLES = [("core7", None)] + [("president", {"players": n, "rounds": 3, **house}) for n in range(3, 7) for house in ({}, HOUSE)]


def easy(_, masks):
    """The Easy bot in a round of President without revolutions: all playable cards of the lowest rank."""
    order = np.append(np.arange(1, 53).reshape(13, 4)[:, ::-1], 0)
    return order[masks[:, order].argmax(1)]


class Batch(unittest.TestCase):
    def test_sample_follows_seed(self):
        samples = [tuple(Matches("core7", 6, seed=seed).sample()) for seed in (1, 2, 3, "1")]
        self.assertEqual((len(set(samples)), samples[0]), (3, samples[3]))

    def test_deals_do_not_depend_on_play(self):
        found = set()
        for level, end in itertools.product(("random", "expert"), (0, -1)):
            matches = Matches("president", 1, seats=["learner", level, "easy"], seed=5)
            now = matches.look()
            while not now.over[0]:
                now = matches.step([np.flatnonzero(now.masks[0])[end]])
            found.add(tuple(re.findall(r"deal=\w+", matches.record(np.int64(0), last=np.False_))))
        self.assertEqual([len(deal) for deal in found], [3])

    def test_bounds(self):
        for game, rules in TABLES:
            matches = Matches(game, 200, rules=rules)
            for _ in range(1000):
                now = matches.step()
                self.assertTrue(all((array <= matches.shape.high).all() for array in (now.observations, now.final)), rules)

    def test_copy(self):
        clones = itertools.cycle([copy.deepcopy, copy.copy, lambda matches: pickle.loads(pickle.dumps(matches))])
        for (game, rules), clone in zip(TABLES, clones, strict=False):
            seats = ["learner", "random", "learner", "hard", "easy", "easy"][: (rules or {}).get("players", 2)]
            original, other = (Matches(game, 8, rules=rules, seats=seats, seed=3) for _ in range(2))
            for step in range(300):
                if step == 5:
                    for matches in original, other:
                        matches.set(1, original.position(0))
                        matches.set(2, original.record(0))
                source, other = other, clone(other)
                source.step()  # must not move its copy
                np.testing.assert_array_equal(original.step().observations, other.step().observations)
            self.assertEqual(original.record(0, last=True), other.record(0, last=True))

    def test_read_only_pickle(self):
        original, buffers = Matches(rows=2), []
        data = pickle.dumps(original, 5, buffer_callback=buffers.append)
        other = pickle.loads(data, buffers=[bytes(buffer.raw()) for buffer in buffers])
        np.testing.assert_array_equal(original.step().observations, other.step().observations)

    @unittest.skipUnless("fork" in multiprocessing.get_all_start_methods(), "no fork")
    def test_forking_pool(self):
        matches = Matches(rows=1)
        with multiprocessing.get_context("fork").Pool(1) as pool:
            self.assertRaises(cardverse.ForkError, pool.apply_async(Matches.sample, [matches]).get, 60)

    def test_bad_snapshot(self):
        matches, other = Matches("president", 1), Matches("president", 1, players=3)
        before = pickle.dumps(matches)
        for text in "", "{}", _train(type="save", matches=other._number, row=0)["text"]:
            self.assertRaises(cardverse.Error, _train, type="restore", matches=matches._number, row=0, text=text)
        self.assertEqual(pickle.dumps(matches), before)

    def test_arguments(self):
        for wrong in {"rows": 2.5}, {"seed": 1.5}, {"players": 0}, {"players": 3, "rules": {"players": 4}}, {"seats": "easy"}:
            self.assertRaisesRegex(ValueError, next(iter(wrong)), Matches, **wrong)
        self.assertRaisesRegex(cardverse.Error, "rules", Matches, rules={"round": 2})
        self.assertRaises(cardverse.Error, Matches(rows=1).observe, 1 << 32, 0)
        self.assertRaises(TypeError, Matches(rows=1).step, [True])


class Policy(unittest.TestCase):
    def test_encode_and_decode(self):
        """A view and its observations give the arrays of training, and the numbers give the same actions."""
        for game, rules in TABLES:
            matches = Matches(game, 1, rules=rules, seed=2)
            now, chosen = matches.look(), []
            while not now.over[0]:
                with cardverse.replay(matches.record(0)) as replay:
                    view, observations = replay.view(now.seats[0])["view"], replay.observations(now.seats[0])
                np.testing.assert_equal(policy.encode(view, observations, chosen), (now.observations[0], now.masks[0]))
                if view["phase"] == "playing":
                    last = max(i for i, o in enumerate(observations) if o["type"] in ("began", "played", "passed"))
                    self.assertRaisesRegex(cardverse.Error, "up to the view", policy.encode, view, observations[:last])
                before = reducer.State(matches.position(0))
                chosen.append(matches.sample()[0])
                now = matches.step(chosen[-1:])
                if action := policy.decode(view, *chosen):
                    after, chosen = before.apply(action).state, []
                    if after.pending() not in ([], [reducer.CHANCE]):
                        self.assertEqual(after.position, matches.position(0))

    def test_choose(self):
        """Outside a batch, simultaneous decisions can come in any order."""
        for game, rules in TABLES:
            state, events = reducer.create(game, rules), []
            while pending := state.pending():
                if (seat := pending[-1]) == reducer.CHANCE:
                    state, new = state.deal(1)
                else:
                    action = policy.choose(lambda _, masks: masks.argmax(1), state.view(seat), reducer.observe(events, seat))
                    self.assertEqual(action["seat"], seat)
                    state, new = state.apply(action)
                events += new

    def test_errors(self):
        state = reducer.create("president").deal(1).state
        self.assertRaisesRegex(cardverse.Error, "current round", policy.encode, state.view(0), [])
        self.assertRaisesRegex(cardverse.Error, "cannot act", policy.decode, state.view(1), 0)
        self.assertRaisesRegex(cardverse.Error, "action 0", policy.decode, state.view(0), 0)
        self.assertRaisesRegex(ValueError, "policy", policy.evaluate, lambda *_: 0)
        network = learn.Network(Shape("president"), 8, np.random.default_rng(1))
        self.assertRaisesRegex(TypeError, "pass network.choose", policy.evaluate, network, deals=2)
        response = cardverse.open("president", ["person"] * 4).view(0)
        self.assertRaisesRegex(TypeError, "pass response", policy.encode, response, [])
        self.assertRaisesRegex(TypeError, "pass response", policy.decode, response, 0)

    def test_evaluate(self):
        """With rotated seats and paired deals, a bot scores exactly par against itself."""
        rules = {"revolution": False}
        self.assertEqual(policy.evaluate(easy, "easy", deals=200, rules=rules)[:3], (2.5, 0, 2.5))
        result = policy.evaluate(easy, "hard", deals=200, rules=rules)
        self.assertTrue(result.mean < result.mean + result.margin < result.par)

    def test_example(self):
        self.assertEqual(np.bincount(learn._Rotation(12, 4, "easy", 1).look().seats).tolist(), [3] * 4)
        network, now = learn.Network(Shape("president", 5), 8, np.random.default_rng(1)), Matches(players=5).look()
        with tempfile.TemporaryDirectory() as folder:
            network.save(f"{folder}/network")
            np.testing.assert_equal(learn.Network.load(f"{folder}/network")(now.observations), network(now.observations))
            path = pathlib.Path(folder, "network")
            for content in path.read_bytes()[:100], b"<svg></svg>", b"":
                path.write_bytes(content)
                self.assertRaisesRegex(ValueError, "not a network saved by", learn.Network.load, path)

    def test_released_network(self):
        """A network saved by release v1.2 computes the same values and actions in the same positions."""
        folder = pathlib.Path(__file__).resolve().parent.parent / "testdata/released/v1.2"
        network, matches = learn.Network.load(folder / "network.npz"), Matches("president", 1, players=4)
        lines = (folder / "outputs.json").read_text(encoding="utf-8").splitlines()
        self.assertEqual(len(lines), 6)
        for want in map(json.loads, lines):
            matches.set(0, want["record"])
            now = matches.look()
            np.testing.assert_allclose(network(now.observations)[0], want["values"], atol=1e-4)
            self.assertEqual(network.choose(now.observations, now.masks)[0], want["action"])

    def test_training_reward(self):
        """In every row, the network learns from the reward of the learner's seat."""

        class Marked(learn._Rotation):
            def step(self, actions):
                now = super().step(actions)
                now.rewards[:] = 1
                for seat, rows in enumerate(self.shares):
                    now.rewards[rows, seat] = 10 + seat
                return now

        with (
            tempfile.TemporaryDirectory() as folder,
            mock.patch("sys.argv", ["learn", "--hidden", "8", "--picture", f"{folder}/curve.svg"]),
            mock.patch.object(learn, "_Rotation", Marked),
            mock.patch.object(learn.Network, "learn", side_effect=InterruptedError) as update,
        ):
            self.assertRaises(InterruptedError, learn.main)
        _, _, above_par, _ = update.call_args.args
        self.assertEqual(set(above_par + 2.5), {10, 11, 12, 13})


if __name__ == "__main__":
    unittest.main()
