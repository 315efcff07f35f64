package table

import (
	"context"
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/examples/match"
)

// Any log yields the same table on every node. An invalid entry changes nothing, and freezes the table unless it is late.
func TestAdd(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		one, two := new(Table), new(Table)
		for seq := range uint64(rapid.IntRange(0, 150).Draw(t, "entries")) {
			e := drawEntry(t, one)
			before, frozen := observableState(t, one), one.Frozen
			err := one.Add(seq, e)
			if err != nil || frozen != nil {
				require.True(t, before == observableState(t, one), "%+v: %v", e, err)
			}
			if frozen == nil && !e.Late {
				require.Equal(t, err, one.Frozen)
			} else {
				require.Equal(t, frozen, one.Frozen)
			}
			require.Equal(t, err, two.Add(seq, e))
			require.True(t, observableState(t, one) == observableState(t, two))
		}
	})
}

// drawEntry draws a table's next entry, which may be invalid.
func drawEntry(t *rapid.T, table *Table) Entry {
	e := Entry{
		Seat: rapid.IntRange(0, 4).Draw(t, "seat"), Key: rapid.SampledFrom([]string{"a", "b"}).Draw(t, "key"),
		After: int64(rapid.IntRange(0, 3000).Draw(t, "after")), Stream: rapid.Bool().Draw(t, "stream"),
		Late: table.Seats != nil && rapid.IntRange(0, 19).Draw(t, "late") > 0,
	}
	pick := func(n int) int { return rapid.IntRange(0, n-1).Draw(t, "pick") }
	if table.Seats == nil {
		e.Type, e.Options = "open", &Options{Game: "core7", Rules: json.RawMessage(`{"cycle":"red-green-blue"}`), Limit: 1}
		if rapid.Bool().Draw(t, "president") {
			e.Options = &Options{Game: "president", Rules: json.RawMessage(`{"players":3,"rounds":2,"revolution":true,"leader":"last"}`)}
		}
		return e
	}
	e.Type = rapid.SampledFrom([]string{"act", "act", "act", "act", "start", "open", "sit", "away", "back", ""}).Draw(t, "type")
	if e.Type == "back" && e.Stream {
		e.Key = ""
	}
	if table.Match == nil || table.Over() || e.Type != "act" {
		return e
	}
	for seat := range table.Match.Pending().All() {
		actions := table.Match.Deal(pick)
		if seat != cards.Chance {
			action, err := table.Match.Look(seat).Choose(context.Background(), ai.Random, pick)
			require.NoError(t, err)
			actions = []match.Action{action}
		}
		legal, err := EntryOf(actions...)
		require.NoError(t, err)
		e.Type = legal.Type
		e.Seat = legal.Seat
		e.Actions = legal.Actions
		e.Salt = "salt"
	}
	if rapid.IntRange(0, 9).Draw(t, "wrong") == 9 { // only the last action is invalid
		e.Actions = append(e.Actions, rapid.SampledFrom([]json.RawMessage{e.Actions[0], []byte("{}"), nil}).Draw(t, "last"))
	}
	if completed := e; rapid.Bool().Draw(t, "complete") && table.Complete(&completed) == nil {
		return completed
	}
	return e
}

// observableState returns a table's observable state.
func observableState(t require.TestingT, table *Table) string {
	all := []any{table.Options, table.Seats, table.Number, table.At, table.Time, table.Moved, table.Deals, table.Entries}
	table.Recall(0)
	if table.Match != nil {
		table.Match.SetTags(cards.Tags{Players: table.Names()})
		all = append(all, table.Match.Record())
		for seat := range table.Seats {
			look := table.Match.Look(cards.Seat(seat))
			all = append(all, look.View(), look.Observed(), look.Made())
		}
	}
	text, err := json.Marshal(all)
	require.NoError(t, err)
	return string(text)
}
