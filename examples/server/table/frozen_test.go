package table

import (
	"bytes"
	"context"
	"encoding/json"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/examples/match"
)

// logged returns the log of a table on which bots have played a match, and what the table was after each entry.
func logged(t *testing.T, o Options) (log []Entry, was []string) {
	random := rand.New(rand.NewPCG(1, 2))
	played := new(Table)
	add := func(e Entry) {
		require.NoError(t, played.Complete(&e))
		require.NoError(t, played.Add(uint64(len(log)+1), e))
		log, was = append(log, e), append(was, shown(t, played))
	}
	add(Entry{Type: "open", Options: &o, Name: "Ann", Key: "a"})
	add(Entry{Type: "start"})
	for !played.Over() {
		seat := played.Match.Pending().First()
		actions := played.Match.Deal(random.IntN)
		if seat != cards.Chance {
			action, err := played.Match.Look(seat).Choose(context.Background(), ai.Normal, random.IntN)
			require.NoError(t, err)
			actions = []match.Action{action}
		}
		e, err := EntryOf(actions...)
		require.NoError(t, err)
		e.Salt = "salt"
		add(e)
	}
	return log, was
}

// fold applies a log to a new table, and returns the number of entries applied. The others must change nothing.
func fold(t *testing.T, log []Entry, was []string) (folded *Table, n int) {
	folded = new(Table)
	for i, e := range log {
		if e.Options != nil { // a copy, as if parsed
			options := *e.Options
			e.Options = &options
		}
		frozen := folded.Frozen
		err := folded.Add(uint64(i+1), e)
		require.Equal(t, uint64(i+1), folded.Seq)
		if frozen != nil {
			require.Equal(t, frozen, folded.Frozen)
			require.NoError(t, err, "said twice")
		} else if require.Equal(t, err, folded.Frozen); err == nil {
			n = i + 1
		}
		if was != nil {
			require.True(t, was[n-1] == shown(t, folded), "after entry %d", i)
		}
	}
	return folded, n
}

// changed is a game of which a version has changed a rule.
type changed struct {
	match.Game
	old, new string
}

func (c changed) New(players int, rules []byte) (match.Match, error) {
	return c.Game.New(players, bytes.Replace(rules, []byte(c.old), []byte(c.new), 1))
}

// A version with a changed rule stops at the first entry that reveals it. The original version resumes the same log.
func TestFrozen(t *testing.T) {
	for _, c := range []struct{ game, rules, old, new string }{
		{"core7", `{"cycle":"red-green-blue"}`, "red-green-blue", "red-blue-green"},
		{"president", `{"players":4,"rounds":2,"revolution":true,"leader":"last"}`, `"last"`, `"president"`},
		{"president", `{"players":4,"rounds":2,"revolution":true,"leader":"last"}`, "true", "false"},
	} {
		log, was := logged(t, Options{Game: c.game, Rules: json.RawMessage(c.rules)})
		first := slices.Clone(log) // as v1 wrote it
		for i := range first {
			first[i].Revision, first[i].Outcome = "", ""
		}
		right := Games
		Games = nil
		for _, g := range right {
			Games = append(Games, changed{g, c.old, c.new})
		}
		folded, n := fold(t, log, nil)
		require.ErrorIs(t, folded.Frozen, ErrOutcome, c.new)
		require.Equal(t, 2, n, "%s: the first action shows it", c.new)
		folded, n = fold(t, first, nil)
		require.Error(t, folded.Frozen, c.new)
		require.Less(t, n, len(log))
		t.Logf("%s: without an outcome, entry %d of %d does not follow: %v", c.new, n, len(log), folded.Frozen)

		Games = right
		for _, log := range [][]Entry{log, first} {
			_, n = fold(t, log, was)
			require.Equal(t, len(log), n)
		}
	}
}

// An unknown entry freezes the table.
func TestFrozen_Versions(t *testing.T) {
	log, was := logged(t, Options{Game: "core7", Rules: json.RawMessage(`{"cycle":"red-green-blue"}`)})
	for what, c := range map[string]struct {
		at  int
		e   Entry
		err error
	}{
		"a revision":      {1, Entry{Type: "start", Revision: "9.0.0"}, ErrRules},
		"a type":          {5, Entry{Type: "resign"}, ErrEntry},
		"not to be read":  {5, Read([]byte(`{"type":"act","seat":"first"}`), false), ErrEntry},
		"another outcome": {2, Entry{Type: "act", Actions: log[2].Actions, Outcome: "00000000"}, ErrOutcome},
	} {
		other := slices.Clone(log)
		other[c.at] = c.e
		folded, n := fold(t, other, was)
		require.Equal(t, c.at, n, what)
		require.ErrorIs(t, folded.Frozen, c.err, what)
		other[c.at].Late = true // a late entry may be invalid
		folded = new(Table)
		for i, e := range other[:c.at+1] {
			_ = folded.Add(uint64(i+1), e)
		}
		require.NoError(t, folded.Frozen, what)
	}
	// The opener of a table for an unknown game keeps the seat.
	folded, _ := fold(t, []Entry{{Type: "open", Options: &Options{Game: "chess"}, Name: "Ann", Key: Key("token")}}, nil)
	require.ErrorIs(t, folded.Frozen, ErrGame)
	require.EqualValues(t, 0, folded.Person("token"))
}

// A log has actions and rules as the engine writes them, so that older versions can read them.
func TestComplete(t *testing.T) {
	o := Options{Game: "core7", Rules: json.RawMessage(` { "cycle" : "red-green-blue" } `)}
	table := new(Table)
	require.NoError(t, table.Add(1, Entry{Type: "open", Options: &o}))
	require.Equal(t, `{"cycle":"red-green-blue"}`, string(o.Rules))
	e := Entry{Type: "start"}
	require.NoError(t, table.Complete(&e))
	require.NoError(t, table.Add(2, e))
	e = Entry{Type: "act", Actions: []json.RawMessage{[]byte(`{"hand":["gray","red","red","red","red","red","red"],"seat":0,"type":"choose"}`)}}
	require.NoError(t, table.Complete(&e))
	require.Equal(t, `{"type":"choose","seat":0,"hand":["red","red","red","red","red","red","gray"]}`, string(e.Actions[0]))
	require.Error(t, table.Complete(&Entry{Type: "act", Actions: []json.RawMessage{[]byte(`{"type":"lock","seat":0,"color":"red"}`)}}))
}
