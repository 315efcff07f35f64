"""Text rendering for the environments."""

from __future__ import annotations

from typing import Any

from .reducer import State
from .train import Arrays, Matches

_OMITTED = {"v", "game", "rules", "legal", "shown", "previous"}


def _words(value: Any) -> str:
    if isinstance(value, dict):
        return "(" + ", ".join(f"{name} {_words(item)}" for name, item in value.items()) + ")"
    return " ".join(map(_words, value)) if isinstance(value, list) else str(value)


def render(mode: str | None, matches: Matches, ended: Arrays | None, row: int, seat: int) -> str | None:
    """Show a seat's view or, if ended is given, the rewards in it. The mode "human" prints the text."""
    if ended is not None:
        text = "match over\nrewards: " + " ".join(f"{reward:g}" for reward in ended.rewards[row])
    else:
        view = State(matches.position(row)).view(seat)
        shown = {name: value for name, value in view.items() if name not in _OMITTED and value != [] and value is not False}
        text = "\n".join(f"{name}: {_words(value)}" for name, value in shown.items())
    if mode == "human":
        print(text, end="\n\n")
    return text if mode == "ansi" else None
