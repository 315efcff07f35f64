// Learn trains the networks of President's bots by actor-critic self-play. This command reproduces the shipped weights:
//
//	GOEXPERIMENT=simd go run ./ai/presidentbot/learn -passes 7 -out ai/presidentbot/internal/sim/weights.bin
//
// The actor becomes Hard, and sees only its own hand. The critic sees all hands, values every move and is discarded. A
// small student imitates the actor, for Expert's rollouts. Tables have all seat counts and random house rules.
//
// Training uses two cores. The same flags produce the same weights on one processor architecture; GOEXPERIMENT=simd
// only makes it faster on amd64.
package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"io/fs"
	"math"
	"os"
	"path/filepath"
	"time"

	"github.com/cardverse/rules/ai/presidentbot/internal/sim"
)

func main() {
	seed := flag.Uint64("seed", 1, "random seed")
	passes := flag.Int("passes", 4, "number of training passes")
	rounds := flag.Int("rounds", 40_000, "rounds to simulate in the first pass; doubles with each pass")
	out := flag.String("out", "", "write the weights to `file` (default standard output)")
	flag.Parse()
	if err := run(*seed, *passes, *rounds, *out); err != nil {
		fmt.Fprintln(os.Stderr, "learn:", err)
		os.Exit(1)
	}
}

func run(seed uint64, passes, rounds int, out string) error {
	if passes < 1 || rounds < 1 || rounds > math.MaxInt>>passes {
		return errors.New("-passes and -rounds must be positive, and their total must fit in an int")
	}
	if out != "" {
		if err := checkWritable(out); err != nil {
			return err
		}
	}
	// The passes are trained as one run, whose length is rounds + 2*rounds + 4*rounds + ..., with a term for each pass.
	totalRounds := (rounds << passes) - rounds
	weights := train(seed, totalRounds, os.Stderr).encode()
	if out != "" {
		return os.WriteFile(out, weights, 0o644)
	}
	_, err := os.Stdout.Write(weights)
	return err
}

// checkWritable returns an error if a file cannot be written. It leaves the file as it is, or absent.
func checkWritable(path string) error {
	info, err := os.Stat(path)
	exists := err == nil
	if exists && info.Mode()&fs.ModeNamedPipe != 0 {
		return nil // closing a pipe would end its reader's input
	}
	file, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE, 0o644)
	if err != nil {
		return err
	}
	if err := file.Close(); err != nil || exists {
		return err
	}
	created, err := filepath.EvalSymlinks(path) // a link to the new file must stay
	if err != nil {
		return err
	}
	return os.Remove(created)
}

// train trains for a number of rounds, and reports its progress.
func train(seed uint64, rounds int, progress io.Writer) *trainer {
	const reports = 20
	t, start := newTrainer(seed), time.Now()
	batches := (rounds-1)/(workers*roundsPerBatch) + 1
	for batch := 1; batch <= batches; batch++ {
		t.step(float64(batch-1) / float64(batches))
		if batch%(batches/reports+1) == 0 || batch == batches {
			strong, fast := sim.Decode(string(t.encode()))
			deals := min(batches, 3000)
			fmt.Fprintf(progress, "%3d%% %v: %d decisions; points against the baseline (par 2.5): %.3f, student %.3f\n",
				100*batch/batches, time.Since(start).Round(time.Second), t.decisions, evaluate(strong, deals), evaluate(fast, deals))
		}
	}
	return t
}
