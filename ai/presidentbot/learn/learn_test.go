package main

import (
	"encoding/binary"
	"fmt"
	"hash/fnv"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/gametest/testdata/fulltest"
	"github.com/cardverse/rules/ai/presidentbot/internal/sim"
)

// A seed determines the weights, with any compiler and either set of kernels. The checksum is taken before quantization,
// which would hide a difference in rounding until much later in training.
func TestReproducible(t *testing.T) {
	checksum := func(trained *trainer) string {
		hash := fnv.New64a()
		for _, l := range trained.layers() {
			require.NoError(t, binary.Write(hash, binary.LittleEndian, l.weights))
		}
		return fmt.Sprintf("%x", hash.Sum(nil))
	}
	first := train(1, 200, io.Discard)
	require.Equal(t, "5820bc129dfc16cd", checksum(first), "Training changed. If intended, update the checksum and train the weights again.")
	require.NotEqual(t, first.encode(), train(2, 200, io.Discard).encode())
	defer func(k kernels) { kernel = k }(kernel)
	kernel = portable
	require.Equal(t, checksum(first), checksum(train(1, 200, io.Discard)))
	shipped, err := os.ReadFile("../internal/sim/weights.bin")
	require.NoError(t, err)
	require.Len(t, shipped, len(first.encode()))
}

// Training improves both policies, and their quantized forms, which see one hand, agree with them.
func TestTrain(t *testing.T) {
	fulltest.Only(t)
	if testing.Short() {
		t.Skip("trains for some seconds")
	}
	trained := train(1, 5000, io.Discard)
	strong, fast := sim.Decode(string(trained.encode()))
	untrainedStrong, untrainedFast := sim.Decode(string(newTrainer(1).encode()))
	require.Greater(t, evaluate(strong, 300), evaluate(untrainedStrong, 300)+0.2)
	require.Greater(t, evaluate(fast, 300), evaluate(untrainedFast, 300)+0.2)

	random, d, s := rand.New(rand.NewPCG(2, 2)), new(decision), new(scratch)
	for range 200 {
		for table := newTable(random); !table.Over(); table.Do(d.moves[random.IntN(d.n)]) {
			var list sim.Moves
			if d.prepare(&table, list[:table.List(&list)]); d.n == 1 {
				continue
			}
			blind := table.Round
			clear(blind.Hand[:])
			blind.Hand[blind.Turn] = table.Hand[blind.Turn]
			for network, policy := range map[*actor]*sim.Policy{trained.actor: strong, trained.student: fast} {
				var scores sim.Scores
				policy.Score(&blind, d.moves[:d.n], &scores)
				network.forward(d, &d.actor, s)
				for i := range d.n {
					require.InDelta(t, d.actor.logit[i], float64(scores[i])/sim.Logit, 0.35)
				}
			}
		}
	}
}

// The output is checked before the training, and the check changes nothing, in case the training is interrupted.
func TestOutputIsCheckedFirst(t *testing.T) {
	dir := t.TempDir()
	for _, out := range []string{filepath.Join(dir, "missing", "weights.bin"), dir} {
		require.ErrorContains(t, run(1, 1, 100_000_000, out), out) // this training would outlast the test's timeout
	}
	out := filepath.Join(dir, "weights.bin")
	require.NoError(t, checkWritable(out))
	require.NoFileExists(t, out)
	require.NoError(t, os.WriteFile(out, []byte("old"), 0o644))
	require.NoError(t, checkWritable(out))
	kept, err := os.ReadFile(out)
	require.NoError(t, err)
	require.Equal(t, "old", string(kept))
	require.NoError(t, checkWritable(os.DevNull))
}

func BenchmarkStep(b *testing.B) {
	t := newTrainer(1)
	for b.Loop() {
		t.step(0)
	}
	b.ReportMetric(float64(t.decisions)/b.Elapsed().Seconds(), "decisions/s")
}
