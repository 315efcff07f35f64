package president_test

import (
	"encoding/json"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/ai/gametest/testdata/rapidtest"
	"github.com/cardverse/rules/cards"
	cardgame "github.com/cardverse/rules/cards/game"
	"github.com/cardverse/rules/president"
)

// TestRecords covers Record.Host.
func TestNewHost(t *testing.T) {
	h, err := president.NewHost(president.Rules{Players: 9})
	require.Nil(t, h)
	require.Equal(t, error(president.ErrPlayers), err)
	h, err = president.NewHost(president.Default(3))
	require.NoError(t, err)
	require.Equal(t, president.Record{Rules: president.Default(3)}, president.RecordOf(h))
}

// requireRestorable checks that a Host survives every form of its record, and that its transcripts replay.
func requireRestorable(t rapid.TB, host *president.Host) {
	record := president.RecordOf(host)
	require.NoError(t, record.Validate())
	gametest.RoundTrip(t, record, true)

	loaded, err := record.Host()
	require.NoError(t, err)
	require.Equal(t, record, president.RecordOf(loaded))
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
		var received president.Transcript
		require.NoError(t, json.Unmarshal(document, &received))
		require.Equal(t, transcript, received)
		for _, err := range received.Replay() {
			require.NoError(t, err)
		}
	}
}

func TestRecordRoundTrip(t *testing.T) { rapid.Check(t, recordRoundTrip) }
func FuzzRecordRoundTrip(f *testing.F) { rapidtest.FuzzLong(f, rapid.MakeFuzz(recordRoundTrip)) }

// recordRoundTrip checks that any prefix of a match round-trips with its tags, and that any stretch keeps its start
// position, counters, comments and termination.
func recordRoundTrip(t *rapid.T) {
	record, pick := drawMatch(t), rapidPick(t)
	from := pick(len(record.Actions))
	actions := record.Actions[from:min(from+1+pick(30), len(record.Actions))]
	tagged := president.Record{Tags: sampleTags, Rules: record.Rules, Actions: slices.Clip(record.Actions[:from+len(actions)])}
	tagged.Tags.Players = slices.Repeat(sampleTags.Players[:1], record.Rules.Players)
	gametest.RoundTrip(t, tagged, true)
	gametest.RoundTrip(t, record.Rules, true)

	earlier, err := president.Record{Rules: record.Rules, Actions: record.Actions[:from]}.Host()
	require.NoError(t, err)
	var made []int
	for seat := range cards.Seat(record.Rules.Players) {
		made = append(made, earlier.Made(seat))
	}
	host := cardgame.NewHost(earlier.State(), record.Rules.Players)
	host.CountFrom(earlier.Observed(), made)
	_, err = host.Apply(actions...)
	require.NoError(t, err)
	for range pick(4) {
		require.NoError(t, host.SetComment(pick(len(actions)), `secret "] 0:pass `+rapid.String().Draw(t, "comment")))
	}
	requireRestorable(t, host)

	end := cards.Termination{Cause: []cards.Cause{cards.Resigned, cards.TimedOut, cards.Abandoned}[pick(3)], Seat: cards.Seat(pick(record.Rules.Players))}
	if pick(4) == 0 {
		end = cards.Termination{Cause: cards.Canceled}
	}
	if host.Pending() == 0 {
		require.Equal(t, cardgame.ErrEnded, host.Terminate(end))
	} else {
		require.NoError(t, host.Terminate(end))
		require.Equal(t, end, president.RecordOf(host).Tags.Termination)
	}
	require.Zero(t, host.Pending())
	requireRestorable(t, host)
}

// An early end is possible only between rounds, and gives the regular result (P21).
func TestRecord_EndedEarly(t *testing.T) {
	record := completeRecord(t)
	record.Rules.Rounds++
	host, err := president.NewHost(record.Rules)
	require.NoError(t, err)
	early := cards.Termination{Cause: cards.EndedEarly}
	for i := 0; host.State().Places().Len() < host.Players(); i++ {
		require.ErrorContains(t, host.Terminate(early), "cannot end early")
		_, err = host.Apply(record.Actions[i])
		require.NoError(t, err)
	}
	want, _ := host.State().Finish()
	require.NoError(t, host.Terminate(early))
	requireState(t, want, host.State())
	require.Equal(t, president.Ended, host.Observations(0, host.Observed()-1)[0].Kind)
	require.Contains(t, president.RecordOf(host).Notation(), `[Status "early"]`)
	requireRestorable(t, host)
}
