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
			e := entry(t, one)
			before, frozen := shown(t, one), one.Frozen
			err := one.Add(seq, e)
			if err != nil || frozen != nil {
				require.True(t, before == shown(t, one), "%+v: %v", e, err)
			}
			if frozen == nil && !e.Late {
				require.Equal(t, err, one.Frozen)
			} else {
				require.Equal(t, frozen, one.Frozen)
			}
			require.Equal(t, err, two.Add(seq, e))
			require.True(t, shown(t, one) == shown(t, two))
		}
	})
}

// entry draws an entry that may follow.
func entry(t *rapid.T, on *Table) Entry {
	e := Entry{
		Seat: rapid.IntRange(0, 4).Draw(t, "seat"), Key: rapid.SampledFrom([]string{"a", "b"}).Draw(t, "key"),
		After: int64(rapid.IntRange(0, 3000).Draw(t, "after")), Stream: rapid.Bool().Draw(t, "stream"),
		Late: on.Seats != nil && rapid.IntRange(0, 19).Draw(t, "late") > 0,
	}
	pick := func(n int) int { return rapid.IntRange(0, n-1).Draw(t, "pick") }
	if on.Seats == nil {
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
	if on.Match == nil || on.Over() || e.Type != "act" {
		return e
	}
	for seat := range on.Match.Pending().All() {
		actions := on.Match.Deal(pick)
		if seat != cards.Chance {
			action, err := on.Match.Look(seat).Choose(context.Background(), ai.Random, pick)
			require.NoError(t, err)
			actions = []match.Action{action}
		}
		done, err := EntryOf(actions...)
		require.NoError(t, err)
		e.Type = done.Type
		e.Seat = done.Seat
		e.Actions = done.Actions
		e.Salt = "salt"
	}
	if rapid.IntRange(0, 9).Draw(t, "wrong") == 9 { // only the last action is invalid
		e.Actions = append(e.Actions, rapid.SampledFrom([]json.RawMessage{e.Actions[0], []byte("{}"), nil}).Draw(t, "last"))
	}
	if whole := e; rapid.Bool().Draw(t, "complete") && on.Complete(&whole) == nil {
		return whole
	}
	return e
}

// shown returns a table's observable state.
func shown(t require.TestingT, of *Table) string {
	all := []any{of.Options, of.Seats, of.Number, of.At, of.Time, of.Moved, of.Deals, of.Entries}
	of.Recall(0)
	if of.Match != nil {
		of.Match.SetTags(cards.Tags{Players: of.Names()})
		all = append(all, of.Match.Record())
		for seat := range of.Seats {
			look := of.Match.Look(cards.Seat(seat))
			all = append(all, look.View(), look.Observed(), look.Made())
		}
	}
	text, err := json.Marshal(all)
	require.NoError(t, err)
	return string(text)
}
