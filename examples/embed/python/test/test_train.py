"""Matches side by side. It needs numpy."""

import itertools
import os
import pathlib
import random
import signal
import subprocess
import sys
import tempfile
import threading
import unittest

import numpy as np

import cardverse
from cardverse.train import Arrays, Matches


def resident():
    """Return the memory of this process in bytes."""
    with open("/proc/self/statm") as file:
        return int(file.read().split()[1]) * os.sysconf("SC_PAGE_SIZE")


class Train(unittest.TestCase):
    def test_step(self):
        """The arrays are those of the caller, parts of larger ones, too, and agree with what the engine tells of the match."""
        with Matches("president", 50, players=5, seed=3) as matches:
            steps = 200
            observations = np.zeros((steps, 50, matches.shape.observation), np.uint8)
            now, ended = matches.look(), 0
            for step in range(steps):
                self.assertTrue(now.masks.any(1).all())
                into = Arrays(observations[step], now.masks, now.seats, now.rewards, now.over, now.final)
                now = matches.step(matches.sample(), into)
                self.assertEqual(now.rewards[now.over].sum(1).tolist(), [15.0] * int(now.over.sum()))
                self.assertFalse(now.rewards[~now.over].any())
                ended += now.over.sum()
            self.assertGreater(ended, 50)
            self.assertTrue((observations <= matches.shape.high).all())
            self.assertTrue(observations.any(2).all())
            actions = matches.sample()
            self.assertTrue(now.masks[range(50), actions].all())
            now = matches.step()
            seat = int(now.seats[0])
            self.assertTrue((matches.observe(0, seat) == now.observations[0]).all())
            view = cardverse.replay(matches.record(0)).view(seat)["view"]
            self.assertEqual(len(view["hand"]), now.observations[0, matches.shape.fields["hand"].part].sum())
            last = cardverse.replay(matches.record(0, last=True)).view(-1)["view"]
            self.assertEqual(len(last["result"]["places"]), 5)

    def test_refused(self):
        """What does not fit says what is wrong, and nothing has changed."""
        matches = Matches("core7", 10, seed=1)
        now, before = matches.look(), matches.arrays()
        matches.look(before)
        actions = matches.sample()
        for bad in -1, 120, 1_000_000:
            actions[3] = bad
            with self.assertRaisesRegex(cardverse.Error, f"row 3: seat 0 cannot take action {bad} now"):
                matches.step(actions)
        for name in "observations", "masks", "seats", "rewards", "over", "final":
            self.assertTrue((getattr(now, name) == getattr(before, name)).all())
        for call in (
            lambda: matches.step(actions[:9]),
            lambda: matches.step(matches.sample(), Arrays(now.observations[:9], now.masks, now.seats, now.rewards, now.over, now.final)),
            lambda: matches.sample(np.zeros(10, np.int32)),
        ):
            self.assertRaises(ValueError, call)
        self.assertRaises(TypeError, matches.step, np.zeros(10))
        self.assertRaisesRegex(ValueError, "game", Matches, "bridge")
        self.assertRaisesRegex(ValueError, "players", Matches, players=7)
        for wrong in {"rows": 0}, {"seats": ["learner", "esay"]}, {"rules": {"cycle": 7}}, {"seed": -1}:
            with self.assertRaisesRegex(cardverse.Error, next(iter(wrong))):
                Matches(**{"game": "core7", "rows": 1, **wrong})
        matches.close()
        self.assertRaises(ValueError, matches.look)

    def test_arrays_made_read_only(self) -> None:
        """An array is checked on every use, not only on the first."""
        names = "observations", "masks", "seats", "rewards", "over", "final"
        for name, own in itertools.product(names, (True, False)):
            with self.subTest(name=name, own=own), Matches("core7", 3) as matches:
                into = None if own else matches.arrays()
                now = matches.step(into=into)
                before = matches.position(0), [getattr(now, each).tobytes() for each in names]
                getattr(now, name).setflags(write=False)
                for call in matches.step, matches.look, matches.step:
                    self.assertRaisesRegex(ValueError, f"{name}: expected a writeable", call, into=into)
                self.assertEqual((matches.position(0), [getattr(now, each).tobytes() for each in names]), before)
                getattr(now, name).setflags(write=True)
                matches.step(into=into)
        with Matches("core7", 3) as matches:
            actions = matches.sample(np.zeros(3, np.int64))
            actions.setflags(write=False)
            self.assertRaisesRegex(ValueError, "writeable", matches.sample, actions)
            matches.step(actions)

    def test_arrays_resized(self) -> None:
        """An array in use cannot be reallocated, because the next step would write to freed memory."""
        with Matches("core7", 3) as matches:
            now = matches.look()
            for name, refcheck in itertools.product(("observations", "masks", "seats", "rewards", "over", "final"), (True, False)):
                with self.assertRaisesRegex(ValueError, "cannot resize"):
                    getattr(now, name).resize(1 << 20, refcheck=refcheck)
            matches.step()

    def test_threads(self):
        """Matches for play and for training share one library, which any thread can call."""

        def work(seed):
            pick = random.Random(seed)
            matches, match = Matches("president", 3, seed=seed), cardverse.open("core7", ["person", "easy"], seed=seed)
            for _ in range(1000):
                matches.step(matches.sample())
                cardverse.ask(type=pick.choice(["about", "view", "run", "no such"]), match=match.number)
            done.append(seed)

        done = []
        threads = [threading.Thread(target=work, args=(seed,)) for seed in range(4)]
        for thread in threads:
            thread.start()
        for thread in threads:
            thread.join()
        self.assertEqual(len(done), 4)
        if sys.platform == "linux":
            with open("/proc/self/maps") as file:
                self.assertEqual(len({line.split()[-1] for line in file if "libcardverse" in line}), 1)

    def test_interrupt(self):
        """Ctrl-C takes back a step in which Expert thinks."""
        matches = Matches("president", 500, seats=["learner", "expert", "expert", "expert"], seed=2)
        before = matches.arrays()
        matches.look(before)
        own = matches.look()
        threading.Timer(0.3, os.kill, [os.getpid(), signal.SIGINT]).start()
        with self.assertRaises(KeyboardInterrupt):
            for _ in range(1000):
                actions = matches.sample()
                matches.look(before)
                matches.step(actions)
        np.testing.assert_equal((own.observations, own.masks, own.seats), (before.observations, before.masks, before.seats))
        now = matches.look()
        self.assertTrue((now.observations == before.observations).all())

    def test_learn(self):
        """The example that learns runs, and draws its curve."""
        with tempfile.TemporaryDirectory() as folder:
            picture = pathlib.Path(folder, "curve.svg")
            command = [sys.executable, "-m", "cardverse.learn", "--minutes", "0.02", "--hidden", "16", "--picture", str(picture)]
            picture.with_suffix(".npz").write_text("not named, so not overwritten")
            told = subprocess.run(command, check=True, capture_output=True, text=True).stdout
            self.assertIn("curve-2.npz", told)
            self.assertIn("points against easy", told)
            self.assertIn("as good as the bots", picture.read_text())

    @unittest.skipUnless(sys.platform == "linux", "no /proc")
    def test_memory(self):
        """Memory does not grow with matches, nor with refusals."""
        matches = Matches("president", 1000, rules={"rounds": 2})
        actions = matches.sample()
        refused = np.full(1000, -1)
        for step in range(1000):
            if step == 300:
                before = resident()
            matches.step(matches.sample(actions))
            for _ in range(20):
                self.assertRaises(cardverse.Error, matches.step, refused)
        self.assertLess(resident() - before, 10_000_000)


if __name__ == "__main__":
    unittest.main()
