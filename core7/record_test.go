package core7_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/core7/core7test"
)

// allTiesRecord returns a match of maximum length: seven rounds that are all ties.
func allTiesRecord() core7.Record {
	record := core7.Record{Rules: core7.Default()}
	for seat := range cards.Seat(core7.NumSeats) {
		record.Actions = append(record.Actions, core7.Choose(seat, core7.HandOf(1, 1, 1, 1, 1, 1, 1)))
	}
	for range core7.HandSize {
		record.Actions = append(record.Actions, core7.Lock(0, core7.Red), core7.Lock(1, core7.Red))
	}
	return record
}

func TestMaxActions(t *testing.T) {
	record := allTiesRecord()
	end, err := record.State()
	require.NoError(t, err)
	require.Equal(t, core7.Over, end.Phase())
	require.Len(t, record.Actions, record.Rules.MaxActions())
}

// A Step prints only public information, with every verb.
func TestStepFormat(t *testing.T) {
	record := allTiesRecord()
	record.Actions = record.Actions[:3]
	var last core7.Step
	for last = range record.Replay() {
	}
	for _, format := range []string{"%v", "%+v", "%#v", "%s", "%d", "%x"} {
		require.Equal(t, "2 [0:locked] core7/1 RGB 7/7 */- -", fmt.Sprintf(format, last))
		require.Equal(t, "2 [0:locked] core7/1 RGB 7/7 */- -", fmt.Sprintf(format, &last))
	}
}

// A record is invalid if the number of player names does not match the number of players.
func TestRecordValidate_Tags(t *testing.T) {
	var parseErr *core7.ParseError
	require.ErrorAs(t, core7.Record{Tags: core7.Tags{Players: make([]string, 3)}}.Validate(), &parseErr)
}

func TestRecordFor_DamagedRecordIsNotFinished(t *testing.T) {
	record := core7test.Random(core7.Default(), nil)
	require.True(t, record.Tags.Finished)
	record.Actions[len(record.Actions)-1] = record.Actions[0]
	transcript, err := record.For(0)
	require.Error(t, err)
	require.False(t, transcript.Tags.Finished)
}
