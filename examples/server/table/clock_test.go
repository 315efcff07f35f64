package table

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
)

// A table's clock follows measured durations. In a v1 log it follows wall clocks, but a wrong clock costs no time.
func TestTime(t *testing.T) {
	const start = 1_800_000_000_000
	for name, c := range map[string]struct {
		back Entry // Ben returns during Ann's turn
		want int64 // the elapsed milliseconds of her turn
	}{
		"measured":        {Entry{At: 1, After: 4000}, 4000},
		"wall clock":      {Entry{At: start + 4000}, 4000},
		"years ahead":     {Entry{At: start + 1e12}, 0},
		"years behind":    {Entry{At: 1}, 0},
		"a moment behind": {Entry{At: start - 10}, 0},
	} {
		table := new(Table)
		o := Options{Game: "core7", Rules: json.RawMessage(`{"cycle":"red-green-blue"}`), Limit: 10}
		c.back.Type, c.back.Seat = "back", 1
		for i, e := range []Entry{
			{Type: "open", At: start, Options: &o, Name: "Ann", Key: "a"}, {Type: "sit", At: start, Seat: 1, Name: "Ben", Key: "b"}, {Type: "start", At: start}, c.back,
		} {
			require.NoError(t, table.Add(uint64(i+1), e))
		}
		deadline, timed := table.Limit(0)
		require.True(t, timed)
		require.Equal(t, 10_000-c.want, deadline-table.Time, name)
		_, timed = table.Limit(cards.Seat(1))
		require.True(t, timed)
	}
}
