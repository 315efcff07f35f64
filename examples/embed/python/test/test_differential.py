"""The reducer, which has a fast path and caches, against the JSON API."""

import concurrent.futures
import copy
import json
import pathlib
import pickle
import random
import unittest

import cardverse
from cardverse import reducer

ROOT = pathlib.Path(__file__).resolve().parents[4]
SEATS = [-3, -2, -1, 0, 1, 3, 5, 6, 8, 256, 2**32, 0.0, 0.5, "0", True, False]


def ruin(value):
    """Empty every container in a value, so that a cache that shares one gives a wrong result later."""
    if isinstance(value, (dict, list)):
        for child in value.values() if isinstance(value, dict) else value:
            ruin(child)
        value.clear()


def odd(rng, action):
    """Return an action with one odd change, which may or may not be valid."""
    key = rng.choice(list(action))
    field, rest = action[key], {name: value for name, value in action.items() if name != key}
    fields = [field, None, [], "", "é", True, str(field).upper(), [field]]
    if isinstance(field, list):
        fields += [field[::-1], tuple(field), field[1:], field * 2]
    return rng.choice([rest, action | {"unknown": 1}, action | {"seat": rng.choice(SEATS)}, rest | {key: rng.choice(fields)}])


class Differential(unittest.TestCase):
    def same(self, call, kind, state, select, **fields):
        """Check that a call gives what the request gives, down to the order of keys and the error, and return that."""
        response = cardverse.ask(type=kind, game=state.game, state=state.position, **fields)
        self.outcomes.add((kind, response["type"]))
        if response["type"] in ("refused", "unreadable", "failed"):
            with self.assertRaises(cardverse.Error, msg=fields) as raised:
                call()
            self.assertEqual(raised.exception.answer, response)
            return None
        got = call()
        self.assertEqual(json.dumps(got), json.dumps(select(response)), (state.position, fields))
        ruin(got)
        return select(response)

    def apply(self, state, action):
        def call():
            after, events = state.apply(action)
            return [after.position, events]

        return self.same(call, "apply", state, lambda r: [r["state"], r["events"]], action=action)

    def legal(self, state, seat, distinct=False):
        fields = {"seat": seat, "distinct": distinct}
        return self.same(lambda: state.legal(**fields), "actions", state, lambda r: r["actions"], **fields)

    def probe(self, rng, state, action, earlier):
        seat = rng.choice(SEATS)
        self.same(lambda: state.view(seat), "look", state, lambda r: r["view"], seat=seat)
        self.legal(state, seat, rng.choice([False, True, 1]))
        self.apply(state, odd(rng, action))
        self.apply(state, rng.choice(earlier)[1])
        self.apply(rng.choice(earlier)[0], action)
        self.apply(reducer.State(state.position + rng.choice([" ", "x", "é", "\0", " " * 40_000])), action)
        self.apply(rng.choice([copy.copy, copy.deepcopy, lambda s: pickle.loads(pickle.dumps(s))])(state), action)

    def play(self, game, case):
        rng, earlier = random.Random(case["name"]), []
        for state in reducer.create(game, case["rules"]), reducer.State(case["before"]["notation"]):
            for step in range(60):
                pending = self.same(state.pending, "status", state, lambda r: r["pending"])
                if not pending:
                    break
                if pending == [reducer.CHANCE]:
                    state = state.deal(step).state
                    continue
                action = rng.choice(self.legal(state, rng.choice(pending)))
                earlier.append((state, action))
                self.apply(state, action)
                if rng.randrange(3) == 0:
                    self.probe(rng, state, action, earlier)
                state = state.apply(action).state

    def test_pairs(self):
        """Plays on from the vectors that pair the house rules, in threads that share the caches."""
        for game in cardverse.GAMES:
            self.outcomes = set()
            cases = json.loads((ROOT / game / "testdata/conformance/pairs.json").read_text(encoding="utf-8"))["cases"]
            with concurrent.futures.ThreadPoolExecutor(4) as pool:
                list(pool.map(self.play, [game] * len(cases), cases))
            want = {("apply", "applied"), ("apply", "refused"), ("apply", "unreadable"), ("look", "look")}
            self.assertLessEqual(want | {("actions", "unreadable")}, self.outcomes)


if __name__ == "__main__":
    unittest.main()
