package president_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// longMatch returns a match of maximum length. Each seat in turn leads its cards one at a time while all others pass.
// When it has one card left, the next seat takes the lead. Finally the seats play their remaining cards.
func longMatch(t *testing.T, players, rounds int) president.Record {
	record := president.Record{Rules: president.Rules{Players: players, Rounds: rounds, Leader: president.LeaderSeat0}}
	s, err := president.New(record.Rules)
	require.NoError(t, err)
	for s.Phase() != president.Over {
		seat := s.Pending().First()
		var a president.Action
		switch top, owner := s.Top(); {
		case s.Phase() == president.Dealing: // the lowest cards to seat 0
			var hand cards.Set
			deck := cards.Deck
			for seat = 0; s.Hand(seat) != 0; seat++ {
				deck &^= s.Hand(seat)
			}
			for range record.Rules.HandSize(seat) {
				hand, deck = hand.With(deck.Lowest()), deck.Without(deck.Lowest())
			}
			a = president.Deal(seat, hand)
		case s.Phase() == president.Returning: // return the cards received
			a = president.Return(seat, s.View(seat).Got())
		case top == 0:
			a = president.Play(seat, cards.SetOf(s.Hand(seat).Lowest()))
		case seat == owner+1 && s.Hand(owner).Len() == 1 && s.Hand(seat).Len() > 1:
			a = president.Play(seat, cards.SetOf(s.Hand(seat).Highest()))
		default:
			a = president.Pass(seat)
		}
		s, err = s.Next(a)
		require.NoError(t, err)
		record.Actions = append(record.Actions, a)
	}
	return record
}

// TestMaxActions checks that a match of MaxActions actions exists and, for three and four players, that a search over
// card counts finds no longer round.
func TestMaxActions(t *testing.T) {
	for players := president.MinPlayers; players <= president.MaxPlayers; players++ {
		for rounds := 1; rounds <= 3; rounds++ {
			record := longMatch(t, players, rounds)
			require.Len(t, record.Actions, record.Rules.MaxActions(), "%d players, %d rounds", players, rounds)
		}
		if players <= 4 {
			one := president.Default(players)
			require.Equal(t, one.MaxActions(), players+longestRound(one), "%d players", players)
		}
	}
	require.Zero(t, president.Rules{}.MaxActions())
}

// longestRound returns the largest number of plays and passes in a round in which any set may follow any other, and a
// seat that has passed may play again: no real round is longer.
func longestRound(r president.Rules) int {
	type node struct {
		left    [president.MaxPlayers]int8
		owner   int8 // the seat that played last
		answers bool // there was a play before it in the trick
	}
	known := map[node]int{}
	var after func(m node) int
	play := func(m node, seat int8, follows bool) (most int) {
		m.owner, m.answers = seat, follows
		for range min(4, m.left[seat]) {
			m.left[seat]--
			most = max(most, 1+after(m))
		}
		return most
	}
	after = func(m node) int {
		if most, ok := known[m]; ok {
			return most
		}
		holders, next := 0, m.owner
		for seat := int8(r.Players) - 1; seat >= 0; seat-- {
			if m.left[seat] > 0 {
				holders++
			}
		}
		if holders == 1 { // the round is over; the last place may have passed before
			if m.answers {
				return 1
			}
			return 0
		}
		passes := holders
		if m.left[m.owner] > 0 {
			passes--
		}
		for m.left[next] == 0 {
			next = (next + 1) % int8(r.Players)
		}
		most := passes + play(m, next, false)
		for seat := range int8(r.Players) {
			if seat != m.owner {
				most = max(most, play(m, seat, true))
			}
		}
		known[m] = most
		return most
	}
	var start node
	for seat := range r.Players {
		start.left[seat] = int8(r.HandSize(cards.Seat(seat)))
	}
	return play(start, 0, false)
}

// A Step prints only public information, with every verb.
func TestStepFormat(t *testing.T) {
	record := longMatch(t, 3, 1)
	record.Actions = record.Actions[:1]
	var last president.Step
	for last = range record.Replay() {
	}
	for _, format := range []string{"%v", "%+v", "%#v", "%s", "%d", "%x"} {
		const want = "0 [0:dealt(18)] president/1 3x1-seat0 1:dealing 18/0/0 - - - - n - - 0/0/0 -"
		require.Equal(t, want, fmt.Sprintf(format, last))
		require.Equal(t, want, fmt.Sprintf(format, &last))
	}
}

// A record is invalid if the number of player names does not match the number of players.
func TestRecordValidate_Tags(t *testing.T) {
	var parseErr *president.ParseError
	require.ErrorAs(t, president.Record{Rules: president.Default(3), Tags: president.Tags{Players: make([]string, 4)}}.Validate(), &parseErr)
}

func TestRecordFor_DamagedRecordIsNotFinished(t *testing.T) {
	record := presidenttest.Random(president.Default(4), nil)
	require.True(t, record.Tags.Finished)
	record.Actions[len(record.Actions)-1] = record.Actions[0]
	transcript, err := record.For(0)
	require.Error(t, err)
	require.False(t, transcript.Tags.Finished)
}
