package cards_test

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
)

// Ranks and suits round-trip by name, as values and as map keys. Other names are rejected.
func TestNamesInJSON(t *testing.T) {
	for v := range 256 {
		rank, suit := cards.Rank(v), cards.Suit(v)
		requireName(t, &rank, rank.String(), rank.Valid())
		requireName(t, &suit, suit.String(), suit.Valid())
	}
	suitByRank := map[cards.Rank]cards.Suit{cards.Ten: cards.Hearts, cards.Two: cards.Clubs}
	data, err := json.Marshal(suitByRank)
	require.NoError(t, err)
	require.Equal(t, `{"10":"h","2":"c"}`, string(data))
	var read map[cards.Rank]cards.Suit
	require.NoError(t, json.Unmarshal(data, &read))
	require.Equal(t, suitByRank, read)

	rank := cards.Ace
	for _, text := range []string{"", "?", "1", "11", " 3", "3 ", "a", "J", "3c"} {
		p := asParseError(t, rank.UnmarshalText([]byte(text)))
		require.Equal(t, cards.CodeUnknown, p.Code, "%q", text)
		require.Equal(t, cards.Ace, rank)
	}
	require.Equal(t, "one of 3, 4, 5, 6, 7, 8, 9, 10, V, D, R, A, 2 is expected", asParseError(t, rank.UnmarshalText(nil)).Msg)
	suit := cards.Spades
	for _, text := range []string{"", "?", "C", "cd", "clubs"} {
		p := asParseError(t, suit.UnmarshalText([]byte(text)))
		require.Equal(t, "one of c, d, h, s is expected", p.Msg, "%q", text)
		require.Equal(t, cards.Spades, suit)
	}
}

// requireName asserts that a value round-trips through JSON as name or, if named is false, cannot be marshaled.
func requireName[T comparable](t *testing.T, value *T, name string, named bool) {
	t.Helper()
	data, err := json.Marshal(value)
	if !named {
		require.Error(t, err)
		return
	}
	require.NoError(t, err)
	require.Equal(t, `"`+name+`"`, string(data))
	original := *value
	var zero T
	*value = zero
	require.NoError(t, json.Unmarshal(data, value))
	require.Equal(t, original, *value)
}

// A set of seats is encoded as an array of numbers, as in the games' documents.
func TestSeatsJSON(t *testing.T) {
	for v := range 1 << 16 {
		seats := cards.Seats(v)
		data, err := seats.MarshalJSON()
		require.NoError(t, err)
		var again cards.Seats
		if err := again.UnmarshalJSON(data); err != nil || again != seats {
			require.Fail(t, "round trip failed", "%s: %v, %v", data, again, err)
		}
	}
	for text, seats := range map[string]cards.Seats{
		`[]`:              0,
		`[0,2,-2]`:        cards.SeatsOf(0, 2, cards.Chance),
		" [ -2 ,\n14,0 ]": cards.SeatsOf(0, cards.MaxSeat, cards.Chance),
		`[1.0,-0,20e-1]`:  cards.SeatsOf(0, 1, 2),
	} {
		var read struct{ Seats cards.Seats }
		require.NoError(t, json.Unmarshal([]byte(`{"Seats":`+text+`}`), &read))
		require.Equal(t, seats, read.Seats)
	}
	data, err := json.Marshal(cards.SeatsOf(cards.Chance, 2, 0))
	require.NoError(t, err)
	require.Equal(t, `[0,2,-2]`, string(data))
	for _, c := range []struct {
		data   string
		offset int
		code   cards.Code
	}{
		{`null`, 0, cards.CodeType},
		{`5`, 0, cards.CodeType},
		{`"0"`, 0, cards.CodeType},
		{`{}`, 0, cards.CodeType},
		{`[0`, 2, cards.CodeEnd},
		{`[0]]`, 3, cards.CodeTrailing},
		{``, 0, cards.CodeEmpty},
		{`[null]`, 1, cards.CodeType},
		{`[0, "1"]`, 4, cards.CodeType},
		{`[[0]]`, 1, cards.CodeType},
		{`[0, 15]`, 4, cards.CodeRange},
		{`[-1]`, 1, cards.CodeRange},
		{`[-3]`, 1, cards.CodeRange},
		{`[1.5]`, 1, cards.CodeRange},
		{`[1e999999999]`, 1, cards.CodeRange},
		{`[0,1,0]`, 5, cards.CodeSeat},
		{`[-2,-2]`, 4, cards.CodeSeat},
	} {
		original := cards.SeatsOf(7)
		p := asParseError(t, original.UnmarshalJSON([]byte(c.data)))
		require.Equal(t, c.code, p.Code, "%s", c.data)
		require.Equal(t, c.offset, p.Offset, "%s", c.data)
		require.Equal(t, cards.SeatsOf(7), original, "%s", c.data)
	}
}
