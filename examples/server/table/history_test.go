package table

import (
	"encoding/json"
	"runtime"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
)

// A table that is packed after each entry stays small, and gives the same bot decisions, views and responses to retries.
func TestRest(t *testing.T) {
	for _, o := range []Options{
		{Game: "core7", Rules: json.RawMessage(`{"cycle":"red-green-blue"}`)},
		{Game: "president", Rules: json.RawMessage(`{"players":4,"rounds":15,"revolution":true,"leader":"last"}`)},
	} {
		log, _ := botMatchLog(t, o)
		unpacked, packed := new(Table), new(Table)
		var before, after runtime.MemStats
		for i, e := range log {
			o := *log[0].Options
			if i == 0 {
				e.Options = &o
			}
			require.NoError(t, unpacked.Add(uint64(i+1), e))
			require.NoError(t, packed.Add(uint64(i+1), e))
			packed.Rest()
			require.Nil(t, packed.Match)
			if i%41 > 0 {
				continue
			}
			packed.Wake()
			if packed.Match == nil {
				continue
			}
			for seat := cards.Spectator; int(seat) < len(packed.Seats); seat++ {
				a, b := unpacked.Match.Look(seat), packed.Match.Look(seat)
				require.Equal(t, a.View(), b.View())
				require.Equal(t, []int{a.Made(), a.Observed()}, []int{b.Made(), b.Observed()})
				round := b.Observations(0)
				require.True(t, slices.Equal(a.Observations(a.Observed()-len(round)), round))
			}
			require.True(t, observableState(t, unpacked) == observableState(t, packed))
		}
		packed.Rest()
		runtime.GC()
		runtime.ReadMemStats(&before)
		packed.Recall(0)
		runtime.GC()
		runtime.ReadMemStats(&after)
		t.Logf("%s: %d entries, %d bytes of actions; unpacked, it uses %d KB more", o.Game, len(log), len(packed.history.actions), int(after.HeapAlloc-before.HeapAlloc)>>10)
		require.True(t, packed.Over())
		require.Less(t, len(packed.history.actions), 2*maxHistoryBytes)
		require.GreaterOrEqual(t, len(packed.Match.Look(0).Observations(0)), min(150, packed.Match.Look(0).Observed()))
	}
}
