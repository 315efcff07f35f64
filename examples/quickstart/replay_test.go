package main

import (
	"encoding"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/examples/match"
)

func playedMatch(t *testing.T, g match.Game, players int, rules string) match.Match {
	m, err := g.New(players, []byte(rules))
	require.NoError(t, err)
	pick := rand.New(rand.NewPCG(1, 2)).IntN
	bots := match.Bots{Levels: slices.Repeat([]ai.Level{ai.Random}, players), Pick: func(cards.Seat) func(int) int { return pick }}
	for m.Pending() != 0 {
		_, err := m.Step(t.Context(), bots)
		require.NoError(t, err)
	}
	return m
}

func binaryFile(t *testing.T, m match.Match) string {
	data, err := m.Record().(encoding.BinaryMarshaler).MarshalBinary()
	require.NoError(t, err)
	path := filepath.Join(t.TempDir(), "r.bin")
	require.NoError(t, os.WriteFile(path, data, 0o600))
	return path
}

func TestReplayFromEveryPosition(t *testing.T) {
	early := 0
	for g, rules := range map[match.Game]string{match.Core7(): "{}", match.President(): `{"rounds":2}`} {
		whole := playedMatch(t, g, 3, rules)
		actions := whole.Actions()
		for first := 1; first <= len(actions); first++ {
			for _, next := range [][]match.Action{nil, actions[first:min(first+1, len(actions))]} {
				m, err := g.Restore(whole.At(first).Position(), 9)
				require.NoError(t, err)
				require.NoError(t, m.Apply(next...))
				end := `(?s)saved position.*(total points|C1[0-6])` // the result
				if m.Terminate(cards.Termination{Cause: cards.EndedEarly}) == nil {
					end = `(?s)The match ends early\..*P21`
					early++
				} else if m.Terminate(cards.Termination{Cause: cards.Resigned, Seat: 1}) == nil {
					end = `Player 1 resigns\.`
				}
				if len(next) > 0 {
					require.NoError(t, m.SetComment(0, "a\x1b\nsecret %d"))
					require.Contains(t, mustRun(t, "-replay", binaryFile(t, m), "-comments"), "Comment: a secret %d\n")
				}
				out := mustRun(t, "-replay", binaryFile(t, m))
				head, _, found := strings.Cut(out, "starts from a saved position")
				require.True(t, found)
				require.NotContains(t, head, "┌")
				require.Regexp(t, end, out)
				require.NotContains(t, out, "a secret")
				require.NotContains(t, out, "not over")
			}
		}
	}
	require.Equal(t, 2, early)
}

// heapProbe is a writer that samples the live heap.
type heapProbe struct{ writes, peak int }

func (p *heapProbe) Write(data []byte) (int, error) {
	p.writes++
	if p.writes%16 == 0 {
		p.peak = max(p.peak, liveHeap())
	}
	return len(data), nil
}

func liveHeap() int {
	var stats runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&stats)
	return int(stats.HeapAlloc)
}

// A replay must not keep a Host of the whole match, which takes over 1,000 bytes per action.
func TestReplayMemory(t *testing.T) {
	m := playedMatch(t, match.President(), 6, `{"rounds":100}`)
	path, actions := binaryFile(t, m), len(m.Actions())
	var probe heapProbe
	before := liveHeap()
	require.Equal(t, exitOK, run([]string{"-replay", path}, &probe, io.Discard))
	runtime.KeepAlive(m) // freeing it would hide the growth
	require.NotZero(t, probe.peak)
	require.Less(t, (probe.peak-before)/actions, 300, "bytes per action")
}
