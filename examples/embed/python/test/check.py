"""Compares reducer.check with Go's View.Check: python check.py FILE, where package internal/checktest wrote FILE."""

import json
import pathlib
import sys
import unittest

import cardverse
from cardverse import reducer


class Check(unittest.TestCase):
    def test_agrees_with_go(self):
        for case in json.loads(pathlib.Path(sys.argv[1]).read_bytes()):
            for attempt in case["attempts"]:
                want = attempt["refusal"] | {"sentence": attempt["sentence"]} if "refusal" in attempt else None
                self.assertEqual(reducer.check(case["view"], attempt["action"]), want, case["view"])

    def test_arguments(self):
        view, action = reducer.create("president").deal(7).state.view(0), {"type": "pass", "seat": 0}
        self.assertEqual(reducer.check(view, action, "th")["sentence"], "ผู้เปิดตาผ่านไม่ได้")
        self.assertRaisesRegex(cardverse.Error, "action.seat", reducer.check, view, action | {"seat": "0"})
        self.assertRaisesRegex(TypeError, "view", reducer.check, {"view": view}, action)
        self.assertRaisesRegex(TypeError, "action", reducer.check, view, [action])


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
