package core7_test

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/ai/gametest/testdata/rapidtest"
	"github.com/cardverse/rules/cards"
	cardgame "github.com/cardverse/rules/cards/game"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/core7/core7test"
)

// TestRecords covers Record.Host.
func TestNewHost(t *testing.T) {
	h, err := core7.NewHost(core7.Rules{Cycle: 9})
	require.Nil(t, h)
	require.Equal(t, error(core7.ErrCycle), err)
	h, err = core7.NewHost(core7.Default())
	require.NoError(t, err)
	require.Equal(t, core7.Record{}, core7.RecordOf(h))
}

// requireRestorable checks that a Host survives every form of its record, and that its transcripts replay.
func requireRestorable(t rapid.TB, host *core7.Host) {
	record := core7.RecordOf(host)
	require.NoError(t, record.Validate())
	gametest.RoundTrip(t, record, true)

	loaded, err := record.Host()
	require.NoError(t, err)
	require.Equal(t, record, core7.RecordOf(loaded))
	require.True(t, loaded.State() == host.State() && loaded.Pending() == host.Pending() && loaded.Observed() == host.Observed())
	for seat := cards.Spectator; int(seat) < host.Players(); seat++ {
		require.Equal(t, host.Made(seat), loaded.Made(seat))
		require.Equal(t, host.Observations(seat, 0), loaded.Observations(seat, 0))
		transcript, err := record.For(seat)
		require.NoError(t, err)
		require.Equal(t, host.View(seat), transcript.View)
		document, err := json.Marshal(transcript)
		require.NoError(t, err)
		require.NotContains(t, string(document), "secret")
		var received core7.Transcript
		require.NoError(t, json.Unmarshal(document, &received))
		require.Equal(t, transcript, received)
		for _, err := range received.Replay() {
			require.NoError(t, err)
		}
	}
}

func TestRecordRoundTrip(t *testing.T) { rapid.Check(t, recordRoundTrip) }
func FuzzRecordRoundTrip(f *testing.F) { rapidtest.Fuzz(f, rapid.MakeFuzz(recordRoundTrip)) }

// recordRoundTrip checks that any prefix of a match round-trips with its tags, and that any stretch keeps its start
// position, counters, comments and termination.
func recordRoundTrip(t *rapid.T) {
	record, pick := drawMatch(t), rapidPick(t)
	from := pick(len(record.Actions))
	actions := record.Actions[from:min(from+1+pick(30), len(record.Actions))]
	tagged := core7.Record{Tags: sampleTags, Rules: record.Rules, Actions: slices.Clip(record.Actions[:from+len(actions)])}
	gametest.RoundTrip(t, tagged, true)
	gametest.RoundTrip(t, record.Rules, true)

	earlier, err := core7.Record{Rules: record.Rules, Actions: record.Actions[:from]}.Host()
	require.NoError(t, err)
	var made []int
	for seat := range cards.Seat(core7.NumSeats) {
		made = append(made, earlier.Made(seat))
	}
	host := cardgame.NewHost(earlier.State(), core7.NumSeats)
	host.CountFrom(earlier.Observed(), made)
	_, err = host.Apply(actions...)
	require.NoError(t, err)
	for range pick(4) {
		require.NoError(t, host.SetComment(pick(len(actions)), `secret "] 0:pass `+rapid.String().Draw(t, "comment")))
	}
	requireRestorable(t, host)

	end := cards.Termination{Cause: []cards.Cause{cards.Resigned, cards.TimedOut, cards.Abandoned}[pick(3)], Seat: cards.Seat(pick(core7.NumSeats))}
	if pick(4) == 0 {
		end = cards.Termination{Cause: cards.Canceled}
	}
	if host.Pending() == 0 {
		require.Equal(t, cardgame.ErrEnded, host.Terminate(end))
	} else {
		require.NoError(t, host.Terminate(end))
		require.Equal(t, end, core7.RecordOf(host).Tags.Termination)
	}
	require.Zero(t, host.Pending())
	requireRestorable(t, host)
}

func TestHost_Terminate(t *testing.T) {
	record := core7test.Random(core7.Default(), nil)
	first, second := record.Actions[0], record.Actions[1]
	host, err := core7.Record{Rules: record.Rules, Actions: record.Actions[:1]}.Host()
	require.NoError(t, err)
	for _, invalid := range []cards.Termination{{}, {Cause: "bored"}, {Cause: cards.Resigned, Seat: 2}, {Cause: cards.EndedEarly}} {
		require.Error(t, host.Terminate(invalid))
		require.NotZero(t, host.Pending())
	}
	require.ErrorContains(t, host.Terminate(cards.Termination{Seat: 1}), "needs a cause")
	end := cards.Termination{Cause: cards.Resigned, Seat: 1}
	require.NoError(t, host.Terminate(end))
	require.NoError(t, host.Terminate(end), "a retry")
	require.Equal(t, cardgame.ErrEnded, host.Terminate(cards.Termination{Cause: cards.Resigned}))
	host.SetTags(core7.Tags{Event: "tags do not undo it"})

	damaged := core7.RecordOf(host)
	damaged.Actions = append(damaged.Actions, first)
	transcript, err := damaged.For(0)
	require.Error(t, err)
	require.Zero(t, transcript.Tags.Termination)

	host, err = core7.RecordOf(host).Host()
	require.NoError(t, err)
	_, err = host.Apply(second)
	require.Equal(t, cardgame.ErrEnded, err)
	_, err = host.Submit(second.By(), 0, second)
	require.Equal(t, cardgame.ErrEnded, err)
	receipt, err := host.Submit(first.By(), 0, first)
	require.True(t, err == nil && receipt.Repeated)
}

func TestRecord_CommentOnMissingAction(t *testing.T) {
	record := core7test.Random(core7.Default(), nil)
	record.Actions, record.Comments = record.Actions[:2], cards.Comments{{Action: 1, Text: "kept"}, {Action: 2, Text: "dangling"}}
	host, err := record.Host()
	require.ErrorContains(t, err, "comment on action 2")
	require.Equal(t, record.Comments[:1], host.Comments())
}

// Stored records may use natural names such as Start and Comment for custom tags, which must stay custom.
func TestRecord_CustomTagsStayCustom(t *testing.T) {
	record := core7.Record{Rules: core7.Default()}
	for _, name := range []string{"Start", "Position", "Termination", "Comment", "status"} {
		record.Tags.Extra = append(record.Tags.Extra, cards.Tag{Name: name, Value: "resigned 1"})
	}
	read, err := core7.ParseRecord(record.Notation())
	require.NoError(t, err)
	require.Equal(t, record, read)
}

func TestRecord_TextLimit(t *testing.T) {
	for name, set := range map[string]func(*core7.Record, string){
		"tag": func(r *core7.Record, s string) { r.Tags.Event, r.Tags.Date = s[9:], s[:9] },
		"comment": func(r *core7.Record, s string) {
			r.Comments = cards.Comments{{Action: 0, Text: s[9:]}, {Action: 1, Text: s[:9]}}
		},
	} {
		record := core7test.Random(core7.Default(), nil)
		record.Tags = core7.Tags{Finished: true}
		set(&record, strings.Repeat("~", cards.MaxTextBytes))
		document, err := record.MarshalJSON()
		require.NoError(t, err, name)
		var read core7.Record
		for data, parse := range map[string]func([]byte) error{record.Notation(): read.UnmarshalText, string(document): read.UnmarshalJSON} {
			require.NoError(t, parse([]byte(data)), name)
			require.ErrorContains(t, parse([]byte(strings.Replace(data, "~", "~~", 1))), "too large", name)
		}
		set(&record, strings.Repeat("~", cards.MaxTextBytes+1))
		_, err = record.MarshalText()
		require.ErrorContains(t, err, "too large", name)
	}
}
