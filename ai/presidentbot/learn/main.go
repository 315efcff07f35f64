// Learn trains the neural network of President's Hard bot by reinforcement
// learning and writes the weights as Go source:
//
//	go run ./ai/presidentbot/learn -out ai/presidentbot/internal/sim/weights.go
//
// At sampled decisions in simulated rounds, it rolls out each move using the
// true hands. The network is fitted to the score differences between the moves
// of one decision, which cancels the luck of the deal. Each pass uses the
// previous weights and twice as many rounds. The same seed produces the same
// weights.
package main

import (
	"flag"
	"fmt"
	"os"
)

func main() {
	seed := flag.Uint64("seed", 1, "random seed")
	passes := flag.Int("passes", 4, "number of training passes")
	rounds := flag.Int("rounds", 40_000, "rounds to simulate in the first pass; doubles with each pass")
	out := flag.String("out", "", "write the weights as Go source to `file` (default standard output)")
	flag.Parse()
	if err := run(*seed, *passes, *rounds, *out); err != nil {
		fmt.Fprintln(os.Stderr, "learn:", err)
		os.Exit(1)
	}
}

func run(seed uint64, passes, rounds int, out string) error {
	l := newLesson(seed)
	for pass := range passes {
		l.samples, l.points = l.samples[:0], l.points[:0]
		for range rounds << pass {
			if err := l.play(); err != nil {
				return err
			}
		}
		told := l.train()
		fmt.Fprintf(os.Stderr, "pass %d: %d decisions, %.2f%% of the differences explained\n", pass+1, len(l.samples), 100*told)
		l.weights = l.brain.net()
	}
	text, err := source(l.weights)
	if err != nil {
		return err
	}
	if out == "" {
		_, err = os.Stdout.Write(text)
		return err
	}
	return os.WriteFile(out, text, 0o644)
}
