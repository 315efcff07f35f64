"""Matches as a program plays them. Nothing but Python is needed."""

import concurrent.futures
import multiprocessing
import os
import signal
import subprocess
import sys
import textwrap
import time
import unittest

import cardverse


def play(seed):
    with cardverse.open("president", ["person", "easy", "hard", "normal"], seed=seed) as match:
        while match.run() == "person":
            match.act(0, match.view(0)["view"]["legal"][0])
        return match.sentences(0)[-1]


def played(_):
    try:
        return play(1)
    except cardverse.ForkError as error:
        return str(error)


def program(text):
    """Run a program of its own and return what it prints."""
    done = subprocess.run([sys.executable, "-c", textwrap.dedent(text)], capture_output=True, text=True, timeout=60)
    assert done.returncode == 0, done.stderr
    return done.stdout.split()


class Play(unittest.TestCase):
    def test_match(self):
        match = cardverse.open("core7", ["person", "hard"], names=["Ann", "Ben"], rules={"cycle": "red-blue-green"}, seed=3)
        self.assertEqual(match.run(), "person")
        seen = match.view(0)
        match.act(0, seen["view"]["legal"][5], seen["made"])
        match.run()
        self.assertEqual(len(match.hint(0)), len(match.view(0)["view"]["legal"]))
        again = cardverse.resume(match.record(), ["person", "person"])
        self.assertEqual(again.observations(0), match.observations(0))
        self.assertEqual(cardverse.replay(match.record(binary=True)).record(), match.record())
        self.assertIn("Ben", " ".join(cardverse.replay(match.record()).sentences(1)))
        self.assertEqual(play(5), play("5"))

    def test_host(self):
        match = cardverse.open("core7", ["person", "person"], names=["Ann", "Ben"])
        with self.assertRaisesRegex(cardverse.Error, '^"pink"'):
            match.act_text(0, "pink")
        with self.assertRaisesRegex(cardverse.Error, "ให้พิมพ์"):
            match.act_text(0, "pink", language="th")
        match.act_text(0, "7 red")
        cursor = match.update(1)["update"]["cursor"]
        self.assertTrue(match.update(1, cursor)["up_to_date"])
        self.assertNotIn("view", match.update(1, cursor)["update"])
        self.assertEqual(match.update(1, cursor, view=True)["update"]["view"], match.view(1)["view"])
        match.terminate("resigned", 0)
        self.assertEqual(match.update(1, cursor)["update"]["termination"], {"cause": "resigned", "seat": 0})
        match.undo(1)
        match = cardverse.resume(match.record(), ["person", "person"])
        with self.assertRaises(cardverse.Error) as raised:
            match.act_text(0, "7 red", 0)
        self.assertEqual(raised.exception.code, "stale")
        self.assertEqual(match.terminate("canceled")["sentence"], match.view(0)["sentence"])

    def test_undo_to(self):
        """Overlapping calls take back the same move while bots think in another thread."""
        match = cardverse.open("president", ["person", "expert", "expert", "expert"], seed=1)
        match.run()
        before = match.view(0)["view"]
        with concurrent.futures.ThreadPoolExecutor(3) as pool:
            for action in before["legal"][:3]:
                at = match.act(0, action)["at"]
                running = pool.submit(match.run)
                while match.view(0)["actions"] == at + 1 and not running.done():
                    pass  # until the first bot has acted
                self.assertEqual([undone["actions"] for undone in pool.map(match.undo_to, [at, at])], [at, at])
                self.assertEqual(running.result(), "person")
                self.assertEqual(match.view(0)["view"], before)
        self.assertRaisesRegex(cardverse.Error, "^to", match.undo_to, at + 1)
        self.assertEqual(match.undo_to(0)["actions"], 0)

    def test_errors(self):
        """What cannot be done raises, and names what is wrong."""
        for member, call in {
            "game": lambda: cardverse.open("presidnt", ["person", "easy", "easy"]),
            "seats": lambda: cardverse.open("president", ["person", "esay", "easy"]),
            "seat": lambda: cardverse.open("core7", ["person", "easy"]).view(77),
        }.items():
            with self.assertRaisesRegex(cardverse.Error, member):
                call()
        match = cardverse.open("core7", ["person", "easy"])
        self.assertRaises(TypeError, cardverse.ask, type="run", match=match)
        with self.assertRaises(cardverse.Error) as raised:
            match.act(0, {"type": "lock", "seat": 0, "color": "red"})
        self.assertEqual(raised.exception.code, "not_all_chosen")
        self.assertEqual(cardverse.ask(type="view", match=-1, seat=0)["type"], "unreadable")
        with self.assertRaisesRegex(KeyError, "unknown game"):
            cardverse.ask(type="open", game="presidnt", seats=["person", "easy"])["match"]

    @unittest.skipUnless(hasattr(os, "fork"), "no fork")
    def test_fork(self):
        """A pool works if its parent has only imported the package. If the parent has played, its children say what to do."""
        for before, word in ("", "points"), ("played(0);", "spawn"):
            text = f"""
                import multiprocessing, sys
                sys.path.insert(0, {os.path.dirname(__file__)!r})
                from test_play import played
                {before}
                with multiprocessing.get_context("fork").Pool(2) as pool:
                    print(*pool.map(played, range(4)))
            """
            self.assertEqual(program(text).count("points." if word == "points" else 'multiprocessing.get_context("spawn")'), 4)

    @unittest.skipIf(sys.platform == "win32", "no such signals")
    def test_interrupt(self):
        """Ctrl-C ends what takes long within half a second, and the match goes on. Handlers are those of the program."""
        for handler in "signal.default_int_handler", "lambda *_: 1 / 0":
            text = f"""
                import os, signal, threading, time
                signal.signal(signal.SIGINT, {handler})
                import cardverse
                match = cardverse.open("president", ["expert"] * 6, rules={{"rounds": 1000}})
                match.run(1)
                sent = []
                def send():
                    time.sleep(0.5)
                    sent.append(time.monotonic())
                    os.kill(os.getpid(), signal.SIGINT)
                threading.Thread(target=send).start()
                try:
                    match.run()
                except (KeyboardInterrupt, ZeroDivisionError) as error:
                    print(type(error).__name__, time.monotonic() - sent[0], match.run(1))
            """
            name, took, waits = program(text)
            self.assertEqual(name, "KeyboardInterrupt" if "default" in handler else "ZeroDivisionError")
            self.assertLess(float(took), 0.5)
            self.assertEqual(waits, "bots")


if __name__ == "__main__":
    unittest.main()
