"""Times a playout step in two builds of the package, alternately: python bench.py CURRENT BASELINE.

A process can load only one Go library, so each build runs in a process of its own.
"""

import os
import random
import statistics
import subprocess
import sys
import time

GAMES = ("president", "core7")


def serve():
    from cardverse import reducer

    starts = {game: [reducer.create(game).deal(seed).state for seed in range(32)] for game in GAMES}
    pick = random.Random(1).random
    for game in sys.stdin:
        steps, begin = 0, time.process_time()
        while time.process_time() - begin < 0.05:
            state = starts[game.strip()][steps % 32]
            while pending := state.pending():
                legal = state.legal(pending[0])
                state = state.apply(legal[int(pick() * len(legal))]).state
                steps += 1
        print((time.process_time() - begin) / steps * 1e6, flush=True)


def main(builds):
    pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "text": True}
    workers = [subprocess.Popen([sys.executable, __file__], env={**os.environ, "PYTHONPATH": build}, **pipes) for build in builds]

    def measure(worker, game):
        print(game, file=worker.stdin, flush=True)
        return float(worker.stdout.readline())

    print(f"\n| Python {sys.version.split()[0]} | µs | other, µs | ratio |\n| --- | --: | --: | --: |")
    for game in GAMES:
        rounds = [[measure(worker, game) for worker in workers] for _ in range(25)][10:]
        new, old = (statistics.median(times) for times in zip(*rounds, strict=True))
        print(f"| playout step, {game} | {new:.1f} | {old:.1f} | {statistics.median(a / b for a, b in rounds):.3f} |")
    for worker in workers:
        worker.communicate()


if __name__ == "__main__":
    main(sys.argv[1:]) if sys.argv[1:] else serve()
