"""The reducer against the conformance vectors, and as a plain value."""

import base64
import dataclasses
import json
import multiprocessing
import pathlib
import pickle
import unittest

import cardverse
from cardverse import reducer

ROOT = pathlib.Path(__file__).resolve().parents[4]


def vectors(kind):
    files = [json.loads(path.read_text(encoding="utf-8")) for path in ROOT.glob("*/testdata/conformance/**/[!.]*.json")]
    found = [(file["game"], vector) for file in files for vector in file.get(kind, [])]
    assert {game for game, _ in found} == set(cardverse.GAMES)
    return found


class Reducer(unittest.TestCase):
    def rejects(self, code, function, *arguments):
        with self.assertRaises(cardverse.Error) as raised:
            function(*arguments)
        self.assertEqual(raised.exception.code, code)

    def check_state(self, state, want):
        self.assertEqual(state.position, want["notation"])
        self.assertEqual((state.pending(), state.result()), (want["pending"], want.get("result")))
        for seat, legal in want["legal"].items():
            self.assertEqual(state.legal(int(seat)), legal)
            self.assertEqual(state.legal(int(seat), distinct=True), state.view(int(seat))["legal"])
        for seat, view in want.get("views", {}).items():
            self.assertEqual(state.view(int(seat)), view)

    def check_case(self, game, case):
        code = case.get("unreadable", case.get("refused", {})).get("code")
        if "action" not in case:
            return self.rejects(code, reducer.create, game, case["rules"]) if code else reducer.create(game, case["rules"])
        before = reducer.create(game, case["rules"])
        for action in case["setup"]:
            before = before.apply(action).state
        self.check_state(before, case["before"])
        if "asked" in case:
            response = cardverse.ask(type="check", view=before.view(case["asked"]), action=case["action"])
            return self.assertEqual(response.get("refusal", {}).get("reason"), code)
        if code:
            return self.rejects(code, before.apply, case["action"])
        state, events = before.apply(case["action"])
        self.check_state(state, case["after"])
        for key, seen in case["seen"].items():
            seat, view = int(key), state.view(int(key))
            self.assertEqual(reducer.observe(events, seat), seen)
            self.assertEqual(reducer.advance(before.view(seat), seen), view)
            self.assertEqual(reducer.sample(view, 1).view(seat), view)

    def test_cases(self):
        for game, case in vectors("cases"):
            with self.subTest(case["name"]):
                self.check_case(game, case)

    def test_matches(self):
        for game, match in vectors("matches"):
            if "broken" in match:
                self.rejects(match["broken"]["code"], reducer.resume, match["record"])
                continue
            state = reducer.create(game, match["record"]["rules"])
            for i, action in enumerate(match["record"]["actions"]):
                self.assertEqual(state.position, match["steps"][i]["notation"])
                state = state.apply(action).state
            self.assertEqual((reducer.resume(match["text"]), state.result()), (state, match.get("result")))
            saved = reducer.record(game, match["record"]["rules"], match["record"]["actions"], match["record"]["tags"])
            self.assertEqual(saved, {"record": match["record"], "text": match["text"]})

    def test_loads(self):
        loads = [load for _, load in vectors("loads") if "match" in load]
        self.assertGreater(len(loads), 20)
        for load in loads:
            for record in load["text"], load["record"], base64.urlsafe_b64encode(bytes.fromhex(load["binary"])).decode():
                if load["record"]["tags"].get("termination", {}).get("cause") not in (None, "early"):  # a state cannot express it
                    self.rejects("ended", reducer.resume, record)
                else:
                    self.assertEqual(reducer.resume(record).position, load["match"]["notation"])
                want = reducer.State(load["match"]["notation"]), load["record"]["tags"].get("termination")
                self.assertEqual(reducer.load(record), want)

    def test_value(self):
        new = reducer.create("president")
        state = new.deal(7).state
        self.assertEqual({state}, {new.deal("7").state, pickle.loads(pickle.dumps(state)), reducer.State(state.position)})
        self.assertNotEqual(state, new.deal(8).state)
        self.assertNotEqual(reducer.sample(state.view(0), 1), reducer.sample(state.view(0), 2))
        self.assertEqual(state.deal(8), (state, []))
        self.assertEqual(new.legal(reducer.CHANCE), [])
        self.assertEqual(reducer.resume(reducer.record("president", None, new.deal(7).actions)), state)
        self.assertRaisesRegex(TypeError, "the rules come first", reducer.record, "president", [], {})
        self.assertRaises(dataclasses.FrozenInstanceError, setattr, state, "position", "")
        self.assertNotIn("3c", repr(state))

    def test_rounds(self):
        """One seed gives new cards in each round, whoever plays."""
        deals = {}
        for level in "easy", "random":
            state = reducer.create("president", {"rounds": 3})
            while pending := state.pending():
                if pending == [reducer.CHANCE]:
                    state, events = state.deal(1)
                    deals.setdefault(level, []).append(str(events[0]))
                else:
                    state = state.apply(reducer.choose(state.view(pending[0]), level, 1)).state
        self.assertEqual(deals["easy"], deals["random"])
        self.assertEqual(len(set(deals["easy"])), 3)

    def test_errors(self):
        state, events = reducer.create("president").deal(1)
        self.rejects("no_such_seat", state.view, 4)
        self.rejects("nothing_to_do", reducer.choose, state.view(1), "hard", 1)
        self.assertRaisesRegex(cardverse.Error, "^state: ", reducer.State(state.position[:-9]).pending)
        self.assertRaisesRegex(cardverse.Error, "cannot follow", reducer.advance, state.view(0), reducer.observe(events, 0))
        self.assertRaises(TypeError, state.deal, None)
        record = cardverse.open("core7", ["person", "person"]).record()
        self.rejects("ended", reducer.resume, record.replace("]\n", ']\n[Status "resigned 1"]\n', 1))

    def test_messages(self):
        state = reducer.create("president").deal(1).state
        match = cardverse.open("president", ["person"] * 4)
        for function, *arguments in (reducer.advance, []), (reducer.sample, 1), (reducer.choose, "easy", 1):
            self.assertRaisesRegex(TypeError, "pass response", function, match.view(0), *arguments)
            self.assertRaisesRegex(TypeError, "expected a view, got State", function, state, *arguments)
        for wrong in state.legal(0), 3:
            self.assertRaisesRegex(TypeError, "expected one action", state.apply, wrong)
        self.assertRaisesRegex(TypeError, "state.position", reducer.State, state)
        for function in state.view, state.legal, match.view:
            for seat in -3, 15:
                self.assertRaisesRegex(cardverse.Error, r"from -1 to 3\b", function, seat)
        self.assertRaisesRegex(cardverse.Error, "expected core7 or president", reducer.create, "President")

    def test_error_in_pool(self):
        with multiprocessing.get_context("spawn").Pool(1) as pool:
            result = pool.apply_async(reducer.create("president").apply, [{"type": "pass", "seat": 0}])
            self.rejects("still_dealing", result.get, 120)


if __name__ == "__main__":
    unittest.main()
