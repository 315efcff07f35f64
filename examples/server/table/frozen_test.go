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

// botMatchLog returns the log of a table on which bots have played a match, and the state of the table after each entry.
func botMatchLog(t *testing.T, o Options) (log []Entry, states []string) {
	random := rand.New(rand.NewPCG(1, 2))
	played := new(Table)
	add := func(e Entry) {
		require.NoError(t, played.Complete(&e))
		require.NoError(t, played.Add(uint64(len(log)+1), e))
		log, states = append(log, e), append(states, observableState(t, played))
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
	return log, states
}

// replayLog applies a log to a new table, and returns the number of entries applied. The others must change nothing.
func replayLog(t *testing.T, log []Entry, states []string) (replayed *Table, n int) {
	replayed = new(Table)
	for i, e := range log {
		if e.Options != nil { // a copy, as if parsed
			options := *e.Options
			e.Options = &options
		}
		frozen := replayed.Frozen
		err := replayed.Add(uint64(i+1), e)
		require.Equal(t, uint64(i+1), replayed.Seq)
		if frozen != nil {
			require.Equal(t, frozen, replayed.Frozen)
			require.NoError(t, err, "the error must be reported only once")
		} else {
			require.Equal(t, err, replayed.Frozen)
			if err == nil {
				n = i + 1
			}
		}
		if states != nil {
			require.True(t, states[n-1] == observableState(t, replayed), "after entry %d", i)
		}
	}
	return replayed, n
}

// changedRuleGame imitates a version of a game with a different rule.
type changedRuleGame struct {
	match.Game
	old, new string
}

func (c changedRuleGame) New(players int, rules []byte) (match.Match, error) {
	return c.Game.New(players, bytes.Replace(rules, []byte(c.old), []byte(c.new), 1))
}

// A version with a changed rule stops at the first entry that reveals it. The original version resumes the same log.
func TestFrozen(t *testing.T) {
	for _, c := range []struct{ game, rules, old, new string }{
		{"core7", `{"cycle":"red-green-blue"}`, "red-green-blue", "red-blue-green"},
		{"president", `{"players":4,"rounds":2,"revolution":true,"leader":"last"}`, `"last"`, `"president"`},
		{"president", `{"players":4,"rounds":2,"revolution":true,"leader":"last"}`, "true", "false"},
	} {
		log, states := botMatchLog(t, Options{Game: c.game, Rules: json.RawMessage(c.rules)})
		v1Log := slices.Clone(log) // as v1 wrote it
		for i := range v1Log {
			v1Log[i].Revision, v1Log[i].Outcome = "", ""
		}
		originalGames := Games
		Games = nil
		for _, g := range originalGames {
			Games = append(Games, changedRuleGame{g, c.old, c.new})
		}
		replayed, n := replayLog(t, log, nil)
		require.ErrorIs(t, replayed.Frozen, ErrOutcome, c.new)
		require.Equal(t, 2, n, "%s: the first checksum must reveal the change", c.new)
		replayed, n = replayLog(t, v1Log, nil)
		require.Error(t, replayed.Frozen, c.new)
		require.Less(t, n, len(log))
		t.Logf("%s: without checksums, the table freezes at entry %d of %d: %v", c.new, n, len(log), replayed.Frozen)

		Games = originalGames
		for _, log := range [][]Entry{log, v1Log} {
			_, n = replayLog(t, log, states)
			require.Equal(t, len(log), n)
		}
	}
}

// An unknown entry freezes the table.
func TestFrozen_Versions(t *testing.T) {
	log, states := botMatchLog(t, Options{Game: "core7", Rules: json.RawMessage(`{"cycle":"red-green-blue"}`)})
	for name, c := range map[string]struct {
		at  int
		e   Entry
		err error
	}{
		"unknown revision": {1, Entry{Type: "start", Revision: "9.0.0"}, ErrRules},
		"unknown type":     {5, Entry{Type: "resign"}, ErrEntry},
		"malformed entry":  {5, Read([]byte(`{"type":"act","seat":"first"}`), false), ErrEntry},
		"wrong checksum":   {2, Entry{Type: "act", Actions: log[2].Actions, Outcome: "00000000"}, ErrOutcome},
	} {
		edited := slices.Clone(log)
		edited[c.at] = c.e
		replayed, n := replayLog(t, edited, states)
		require.Equal(t, c.at, n, name)
		require.ErrorIs(t, replayed.Frozen, c.err, name)
		edited[c.at].Late = true // a late entry may be invalid
		replayed = new(Table)
		for i, e := range edited[:c.at+1] {
			_ = replayed.Add(uint64(i+1), e)
		}
		require.NoError(t, replayed.Frozen, name)
	}
	// The opener of a table for an unknown game keeps the seat.
	replayed, _ := replayLog(t, []Entry{{Type: "open", Options: &Options{Game: "chess"}, Name: "Ann", Key: Key("token")}}, nil)
	require.ErrorIs(t, replayed.Frozen, ErrGame)
	require.EqualValues(t, 0, replayed.Person("token"))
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
