package president_test

import (
	"bytes"
	"math/rand/v2"
	"regexp"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// A free place in the previous round leaves an exchange without a giver or a taker.
func TestViewJSONRejectsFreePreviousPlace(t *testing.T) {
	rules := president.Default(4)
	rules.Rounds = 2
	s, err := president.New(rules)
	require.NoError(t, err)
	for _, a := range presidenttest.Random(rules, rand.New(rand.NewPCG(1, 2)).IntN).Actions {
		if s, _ = s.Next(a); s.Phase() == president.Returning {
			break
		}
	}
	for seat := range cards.Seat(rules.Players) {
		valid, err := s.View(seat).MarshalJSON()
		require.NoError(t, err)
		places := regexp.MustCompile(`"previous":\[(\d),(\d),(\d),(\d)\]`).FindSubmatchIndex(valid)
		for place := 1; place <= rules.Players; place++ {
			at := places[2*place]
			data := bytes.Join([][]byte{valid[:at], valid[at+1:]}, []byte("-1"))
			var invalid *president.ParseError
			require.ErrorAs(t, new(president.View).UnmarshalJSON(data), &invalid, "%s", data)
		}
	}
}
