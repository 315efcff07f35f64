package core7test_test

import (
	"hash/crc32"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/ai/gametest/testdata/fulltest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/core7/core7test"
)

// faultyEngine returns an engine with a fault in the positions that active selects.
func faultyEngine(s core7.State, fault string, active func(core7.State) bool) core7test.Engine {
	has := func(name string) bool { return name == fault && s.Pending() != 0 && active(s) }
	return core7test.Engine{
		Strict: fault == "duplicate" || fault == "order",
		Apply: func(a core7.Action) bool {
			next, err := s.Next(a)
			accepted := err == nil && !has("rejects") || has("accepts")
			if err != nil && has("changed") { // by each rejected action, so that one can hide another
				next, _ = s.Next(s.AppendLegal(nil, s.Pending().First())[0])
			}
			s = next
			return accepted
		},
		Wins: func(seat cards.Seat) int { return s.Wins(seat) },
		Legal: func(seat cards.Seat) []core7.Action {
			legal := s.AppendLegal(nil, seat)
			switch {
			case has("duplicate"):
				return append(legal, legal[0])
			case has("order"):
				slices.Reverse(legal)
			}
			return legal
		},
	}
}

// For each fault in random places, the record fails again, and has the bytes that it had in v1.3.
func TestReleased_DifferenceRecord(t *testing.T) {
	for fault, want := range map[string]uint32{
		"accepts": 0x7a0883e9, "rejects": 0x5b132a84, "changed": 0x2b7d491e, "duplicate": 0xb5aaaf27, "order": 0xc74304e4,
	} {
		t.Run(fault, func(t *testing.T) {
			if fault != "accepts" {
				fulltest.Only(t)
			}
			pick, records := rand.New(rand.NewPCG(1, 2)).IntN, crc32.NewIEEE()
			for range 200 {
				seat, size := cards.Seat(pick(2)), 3+pick(5)
				c := core7test.Comparison{FromBeginning: pick(2) == 0, Start: func(s core7.State) core7test.Engine {
					return faultyEngine(s, fault, func(s core7.State) bool { return s.Hand(seat).Len() == size })
				}}
				var diff *gametest.Difference
				require.ErrorAs(t, c.Run(100, pick), &diff)
				r, err := core7.ParseRecord(diff.Record)
				require.NoError(t, err)
				require.ErrorAs(t, c.Check(r), new(*gametest.Difference), "%v", diff)
				records.Write([]byte(diff.Record))
			}
			require.Equal(t, want, records.Sum32())
		})
	}
}
