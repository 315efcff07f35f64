"""The README's examples, after a reader has changed their rules, position or seed."""

import contextlib
import functools
import io
import pathlib
import re
import unittest
from unittest import mock

import cardverse
from cardverse import reducer

README = (pathlib.Path(__file__).resolve().parents[1] / "README.md").read_text(encoding="utf-8")
RULES = {"players": 3, "rounds": 2}, {"players": 5}, {"players": 6, "opener": "3c"}


def find_example(marker: str) -> str:
    """Return the source of the example that contains marker."""
    (source,) = (block for block in re.findall(r"(?s)```python\n(.*?)```", README) if marker in block)
    return str(source)


def run(marker, initial):
    """Run the example that contains marker from another initial state, and return its variables."""
    source, count = re.subn(r"reducer\.create\(.*?\)", "initial", find_example(marker))
    assert count == 1
    variables = {"initial": initial}
    with contextlib.redirect_stdout(io.StringIO()):
        exec(source, variables)  # noqa: S102 (the source is our own README)
    return variables


class Readme(unittest.TestCase):
    def test_first_action(self):
        for rules in RULES:
            with self.subTest(rules):
                example = run("reducer.observe", reducer.create("president", rules))
                self.assertEqual(example["events"][0]["public"]["type"], "played")

    def test_search_under_other_rules(self):
        for rules in RULES:
            with self.subTest(rules):
                example = run("def rollout", reducer.create("president", rules))
                self.assertIsNone(reducer.check(example["view"], example["best"]))

    def test_search_can_pass(self):
        state = reducer.create("president").deal(1).state
        while len(legal := state.legal(state.pending()[0])) > 1:
            state = state.apply(legal[0]).state
        self.assertEqual(run("def rollout", state)["best"]["type"], "pass")

    def test_rollout_scores_every_round(self):
        rollout = run("def rollout", reducer.create("president"))["rollout"]
        start = reducer.create("president", {"rounds": 3})
        scores = {tuple(rollout(start, seat, seed) for seat in range(4)) for seed in "abc"}
        self.assertEqual({sum(points) for points in scores}, {3 * (4 + 3 + 2 + 1)})
        self.assertGreater(len(scores), 1)

    def test_list_of_moves_has_the_whole_match(self) -> None:
        """The list is complete before the undo, whether the person or a bot makes the last move."""
        source, count = re.subn(r"(?s)undone = .*", "whole = match.sentences(0)", find_example("log = []"))
        self.assertEqual(count, 1)
        for seed in range(50):
            with self.subTest(seed), mock.patch("cardverse.open", functools.partial(cardverse.open, seed=seed)):
                variables: dict[str, list[str]] = {}
                exec(source, variables)  # noqa: S102 (the source is our own README)
                self.assertEqual(variables["log"], variables["whole"])
                self.assertRegex(variables["log"][-1], "wins the match|tie for first place")

    def test_list_of_moves_with_start_counters(self) -> None:
        """The list has no repeated or undone lines if the observations do not begin at 0."""
        seats = ["person", "easy", "easy"]
        with cardverse.open("president", seats, seed=1) as match:
            record = cardverse.ask(type="record", match=match.number)["record"]
        record["start"] = reducer.create("president", {"players": 3}).deal(1).state.position
        record["tags"] = {"prior": {"observed": 40, "made": [3, 3, 3]}}
        resumed = cardverse.resume(record, seats, seed=1)
        with mock.patch("cardverse.open", return_value=resumed), contextlib.redirect_stdout(io.StringIO()) as output:
            exec(find_example("log = []"), {})  # noqa: S102 (the source is our own README)
        self.assertEqual(output.getvalue(), "True\n")


if __name__ == "__main__":
    unittest.main()
