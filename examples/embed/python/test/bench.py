"""Times a playout step in each game: python bench.py."""

import random
import statistics
import sys
import time

from cardverse import reducer


def measure(starts, pick):
    steps, begin = 0, time.process_time()
    while time.process_time() - begin < 0.05:
        state = starts[steps % 32]
        while pending := state.pending():
            legal = state.legal(pending[0])
            state = state.apply(legal[int(pick() * len(legal))]).state
            steps += 1
    return (time.process_time() - begin) / steps * 1e6


if __name__ == "__main__":
    print(f"\n| Python {sys.version.split()[0]} | µs |\n| --- | --: |")
    pick = random.Random(1).random
    for game in ("president", "core7"):
        starts = [reducer.create(game).deal(seed).state for seed in range(32)]
        print(f"| playout step, {game} | {statistics.median([measure(starts, pick) for _ in range(25)][10:]):.1f} |")
