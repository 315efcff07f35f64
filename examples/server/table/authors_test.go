package table

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// exportWith plays the same CORE7 match twice and exports the second, in which before[i] is inserted before action i.
// Ann has seat 0. The entries of lobby precede the first match.
func exportWith(t *testing.T, before map[int]Entry, lobby ...Entry) string {
	log, _ := botMatchLog(t, Options{Game: "core7", Rules: json.RawMessage(`{"cycle":"red-green-blue"}`)})
	log = append(log, Entry{Type: "start"})
	for i, e := range log[2 : len(log)-1] { // the first match's actions, without the open and start entries
		if extra, ok := before[i]; ok {
			log = append(log, extra)
		}
		log = append(log, e)
	}
	log = slices.Insert(log, 1, lobby...)
	played, n := replayLog(t, log, nil)
	require.Len(t, log, n)
	text, err := played.Export("id")
	require.NoError(t, err)
	return string(text)
}

func TestExport_Seats(t *testing.T) {
	const (
		ann  = `{"person":true,"joined":0,"away":false,"counts":"result","botActions":[]}`
		bot  = `{"person":false,"joined":0,"away":false,"counts":"nothing","botActions":[1,3,5,8,11,13]}`
		wins = " wins the match with three Round Wins. "
	)
	joe := Entry{Type: "sit", Seat: 1, Name: "Joe", Key: "j"}
	for name, c := range map[string]struct {
		before        map[int]Entry
		seats, result string
	}{
		"stays": {nil, ann + "," + bot, "Ben" + wins + "Ann made every action of the seat. Ben is a bot."},
		"returns": {
			map[int]Entry{1: {Type: "away"}, 4: {Type: "back"}},
			`{"person":true,"joined":0,"away":false,"counts":"result","botActions":[2]},` + bot,
			"Ben" + wins + "Ann made 7 of the seat's 8 actions, and a bot made the rest. Ben is a bot.",
		},
		"leaves after the seat's last action": {
			map[int]Entry{13: {Type: "away"}},
			`{"person":true,"joined":0,"away":true,"counts":"result","botActions":[]},` + bot,
			"Ben" + wins + "Ann made every action of the seat. Ben is a bot.",
		},
		"leaves after the seat's last action, but was away earlier": {
			map[int]Entry{1: {Type: "away"}, 4: {Type: "back"}, 13: {Type: "away"}},
			`{"person":true,"joined":0,"away":true,"counts":"loss","botActions":[2]},` + bot,
			"Ben" + wins + "Ann made 7 of the seat's 8 actions, and a bot made the rest; Ann left, which counts as a loss. Ben is a bot.",
		},
		"joins late": {
			map[int]Entry{4: joe},
			ann + `,{"person":true,"joined":4,"away":false,"counts":"result","botActions":[1,3]}`,
			"Joe (with a bot)" + wins + "Ann made every action of the seat. " +
				"Joe made 4 of the seat's 6 actions, and a bot made the rest; Joe joined after action 4 of the match.",
		},
		"acts once and leaves": {
			map[int]Entry{0: joe, 2: {Type: "away", Seat: 1}},
			ann + `,{"person":true,"joined":0,"away":true,"counts":"loss","botActions":[3,5,8,11,13]}`,
			"Joe's bot" + wins + "Ann made every action of the seat. " +
				"Joe made 1 of the seat's 6 actions, and a bot made the rest; Joe left, which counts as a loss.",
		},
	} {
		t.Run(name, func(t *testing.T) {
			text := exportWith(t, c.before)
			earlier, seats, _ := strings.Cut(text, `,"seats":`)
			_, result, err := Verify([]byte(text))
			require.NoError(t, err)
			require.Equal(t, "["+c.seats+"]}", seats)
			require.Equal(t, c.result, result)

			// Without the seats, the export equals that of an earlier release, byte for byte.
			var x Export
			require.NoError(t, json.Unmarshal([]byte(text), &x))
			released, err := json.Marshal(x)
			require.NoError(t, err)
			require.Equal(t, earlier+"}", string(released))
			_, result, err = Verify(released)
			require.NoError(t, err)
			require.NotContains(t, result, "bot")
		})
	}
}

// A guest who reclaims a free seat is published like a newcomer. A later return does not change "joined".
func TestExport_ReclaimedFreeSeat(t *testing.T) {
	sit := Entry{Type: "sit", Seat: 1, Name: "Joe", Key: "j"}
	away, back := Entry{Type: "away", Seat: 1}, Entry{Type: "back", Seat: 1}
	text := exportWith(t, map[int]Entry{4: back, 6: away, 9: back}, sit, away)
	require.Contains(t, text, `"joined":4`)
	require.Equal(t, exportWith(t, map[int]Entry{4: sit, 6: away, 9: back}), text)
	_, _, err := Verify([]byte(text))
	require.NoError(t, err)
	_, _, err = Verify([]byte(strings.Replace(text, `"joined":4`, `"joined":0`, 1)))
	require.NoError(t, err, "as v1.10 published it")
}

// A stored name keeps the separators that the API rejects in a new one.
func TestExport_KeepsStoredName(t *testing.T) {
	text := exportWith(t, nil, Entry{Type: "sit", Seat: 1, Name: "J\u2028o\u2029e", Key: "j"})
	require.Contains(t, text, `"J\u2028o\u2029e"`)
	_, _, err := Verify([]byte(text))
	require.NoError(t, err)
}

func TestVerify_InvalidSeats(t *testing.T) {
	text := exportWith(t, map[int]Entry{1: {Type: "away"}})
	for _, c := range [][3]string{
		{`"botActions":[2,`, `"botActions":[1,2,`, "seats[0].botActions"}, // action 1 belongs to the other seat
		{`"botActions":[2,`, `"botActions":[2,2,`, "seats[0].botActions"},
		{`"botActions":[2,`, `"botActions":[999,`, "seats[0].botActions"},
		{`"botActions":[1,`, `"botActions":[`, "seats[1].botActions"}, // seat 1 is a bot, so all its actions must be listed
		{`"joined":0`, `"joined":1`, "seats[0].botActions"},
		{`"counts":"loss"`, `"counts":"win"`, "seats[0].counts"},
		{`"seats":[`, `"seats":[],"other":[`, "expected 2 seats"},
		{`]}]}`, `]},` + strings.Repeat(`{},`, 300) + `{}]}`, "seats[2]"},
	} {
		require.Contains(t, text, c[0])
		_, _, err := Verify([]byte(strings.Replace(text, c[0], c[1], 1)))
		require.ErrorContains(t, err, c[2], c[1])
	}
}
