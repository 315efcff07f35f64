package president_test

import (
	"maps"
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/cardverse/rules/ai/gametest/testdata/rapidtest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// reasonApplies is an oracle, written from the reasons' messages and independent of the engine's checks. Each predicate
// reports whether its reason applies, given that no earlier one does.
var reasonApplies = [...]func(s president.State, a president.Action) bool{
	president.ErrInvalid: func(s president.State, _ president.Action) bool { return s == president.State{} },
	president.ErrOver:    func(s president.State, _ president.Action) bool { return s.Phase() == president.Over },
	president.ErrSeat: func(s president.State, a president.Action) bool {
		return a.Seat() < 0 || int(a.Seat()) >= s.Rules().Players
	},
	president.ErrKind: func(_ president.State, a president.Action) bool {
		return !isDeal(a) && !isPlay(a) && !isPass(a) && !isReturn(a)
	},
	president.ErrDealing: func(s president.State, a president.Action) bool {
		return !isDeal(a) && s.Phase() == president.Dealing
	},
	president.ErrReturning: func(s president.State, a president.Action) bool {
		return (isPlay(a) || isPass(a)) && s.Phase() == president.Returning
	},
	president.ErrNoDeal: func(s president.State, a president.Action) bool {
		return isDeal(a) && s.Phase() != president.Dealing
	},
	president.ErrNoReturn: func(s president.State, a president.Action) bool {
		return isReturn(a) && s.Phase() != president.Returning
	},
	president.ErrReturned: func(s president.State, a president.Action) bool {
		return isReturn(a) && returnSize(s, a.Seat()) > 0 && !s.Pending().Has(a.Seat())
	},
	president.ErrNotReturner: func(s president.State, a president.Action) bool {
		return isReturn(a) && returnSize(s, a.Seat()) == 0
	},
	president.ErrDealOrder: func(s president.State, a president.Action) bool {
		return isDeal(a) && a.Seat() != s.Shuffled(nil)[0].Seat()
	},
	president.ErrOut: func(s president.State, a president.Action) bool {
		return (isPlay(a) || isPass(a)) && s.Hand(a.Seat()) == 0
	},
	president.ErrPassed: func(s president.State, a president.Action) bool {
		return (isPlay(a) || isPass(a)) && s.Passed().Has(a.Seat()) && !s.Rules().Reenter
	},
	president.ErrTurn: func(s president.State, a president.Action) bool {
		return (isPlay(a) || isPass(a)) && s.Turn() != a.Seat()
	},
	president.ErrNotCards: func(_ president.State, a president.Action) bool {
		return a.Cards()&^cards.Deck != 0 || isPass(a) && a.Cards() != 0
	},
	president.ErrNoCards:  func(_ president.State, a president.Action) bool { return isPlay(a) && a.Cards() == 0 },
	president.ErrLeadPass: func(s president.State, a president.Action) bool { return isPass(a) && topOf(s) == 0 },
	president.ErrDealSize: func(s president.State, a president.Action) bool {
		return isDeal(a) && a.Cards().Len() != dealtSize(a.Seat(), s.Rules().Players)
	},
	president.ErrReturnSize: func(s president.State, a president.Action) bool {
		return isReturn(a) && a.Cards().Len() != returnSize(s, a.Seat()) && s.Rules().Exchange != president.ExchangeOne
	},
	president.ErrMixed: func(_ president.State, a president.Action) bool {
		return isPlay(a) && a.Cards().Lowest().Rank() != a.Cards().Highest().Rank()
	},
	president.ErrCount: func(s president.State, a president.Action) bool {
		return isPlay(a) && topOf(s) != 0 && a.Cards().Len() != topOf(s).Len()
	},
	president.ErrDealt: func(s president.State, a president.Action) bool { return isDeal(a) && a.Cards()&^undealtCards(s) != 0 },
	president.ErrNotHeld: func(s president.State, a president.Action) bool {
		return !isDeal(a) && a.Cards()&^s.Hand(a.Seat()) != 0
	},
	president.ErrEqual: func(s president.State, a president.Action) bool {
		return isPlay(a) && hasTopRank(s, a) && s.Rules().Equal == president.EqualNever
	},
	president.ErrTooLow: func(s president.State, a president.Action) bool {
		return isPlay(a) && topOf(s) != 0 && !hasTopRank(s, a) &&
			a.Cards().Lowest().Rank() < topOf(s).Lowest().Rank() != s.Reversed()
	},
	president.ErrOpening: func(s president.State, a president.Action) bool {
		return isPlay(a) && s.Rules().Opener == president.OpenerThree && s.Round() == 1 && nothingPlayed(s) &&
			!a.Cards().Has(cards.CardOf(cards.Three, cards.Clubs))
	},
	president.ErrReturnOne: func(s president.State, a president.Action) bool {
		return isReturn(a) && a.Cards().Len() != 1 && s.Rules().Exchange == president.ExchangeOne
	},
}

func topOf(s president.State) cards.Set {
	top, _ := s.Top()
	return top
}

// nothingPlayed reports whether no card has been played in this round.
func nothingPlayed(s president.State) bool {
	shown := cards.Set(0)
	for seat := range cards.Seat(s.Rules().Players) {
		shown |= s.Shown(seat)
	}
	return shown == 0
}

func hasTopRank(s president.State, a president.Action) bool {
	return topOf(s) != 0 && a.Cards().Lowest().Rank() == topOf(s).Lowest().Rank()
}

// returnSize returns the number of cards that a seat must return in the exchange (P22, P24).
func returnSize(s president.State, seat cards.Seat) int {
	switch {
	case s.Role(seat) == president.President && s.Rules().Exchange == president.ExchangeTwo:
		return 2
	case s.Role(seat) == president.President:
		return 1 // H6
	case s.Role(seat) == president.VicePresident && s.Rules().Players > 3 && s.Rules().Exchange == president.ExchangeTwo:
		return 1
	}
	return 0
}

// expectedReason returns the first declared reason that applies to an action, or 0 if the action is legal.
func expectedReason(s president.State, a president.Action) president.Reason {
	for reason, applies := range &reasonApplies {
		if applies != nil && applies(s, a) {
			return president.Reason(reason)
		}
	}
	return 0
}

// requireLegality asserts that the engine accepts exactly the legal actions among a seat's candidates. Every method
// must reject the others for the expected reason and leave the state unchanged. It returns the set of reasons
// encountered.
func requireLegality(t require.TestingT, s president.State, seat cards.Seat) map[president.Reason]bool {
	legal, reached := map[president.Action]bool{}, map[president.Reason]bool{}
	for a := range s.Legal(seat) {
		legal[a] = true
	}
	view, other := s.View(seat), s.View((seat+1)&3)
	for _, a := range candidateActions(s, seat) {
		want := expectedReason(s, a)
		reached[want] = true
		next, events, err := s.Apply(a)
		same, reason := s.Next(a)
		illegal, rejected := err.(*president.IllegalError)
		switch {
		case same != next || reason != s.Check(a):
			require.Fail(t, "Check, Next and Apply disagree", "%v at %v", a, s.Notation())
		case want == 0 && (reason != nil || err != nil || next == s || len(events) == 0 || !isDeal(a) && !legal[a]):
			require.Fail(t, "a legal action is rejected, is not listed or has no effect", "%v at %v: %v", a, s.Notation(), err)
		case want != 0 && (reason != want || !rejected || legal[a] ||
			*illegal != president.IllegalError{Action: a, Reason: want, Pending: s.Pending()}):
			require.Fail(t, "wrong reason for an illegal action", "%v at %v: %v, not %v", a, s.Notation(), err, want)
		case want != 0 && (next != s || events != nil):
			require.Fail(t, "an illegal action changes the state or produces events", "%v at %v", a, s.Notation())
		}
		if a.By() != seat || view.Seat() != seat || seat < 0 {
			reason = president.ErrNotYours
		}
		if view.Check(a) != reason || other.Check(a) != president.ErrNotYours {
			require.Fail(t, "View.Check disagrees", "%v at %v: %v, not %v", a, s.Notation(), view.Check(a), reason)
		}
	}
	return reached
}

func TestLegalityMatchesOracle(t *testing.T) { rapid.Check(t, legalityMatchesOracle) }
func FuzzLegalityMatchesOracle(f *testing.F) {
	rapidtest.FuzzLong(f, rapid.MakeFuzz(legalityMatchesOracle))
}

// legalityMatchesOracle checks, at a random state, that the engine accepts an action exactly when expectedReason returns
// 0. It also checks that presidenttest.Model accepts the same deals; TestSuite compares the other kinds of action.
func legalityMatchesOracle(t *rapid.T) {
	record := drawMatch(t)
	states := statesOf(t, record)
	n := pickStateIndex(states, rapidPick(t))
	model, err := presidenttest.NewModel(record.Rules)
	require.NoError(t, err)
	for _, a := range record.Actions[:n] {
		require.True(t, model.Apply(a))
	}
	for _, seat := range append(viewersOf(record.Rules), nonPlayerSeats...) {
		requireLegality(t, states[n], seat)
		for _, a := range candidateActions(states[n], seat) {
			if isDeal(a) && model.Clone().Apply(a) != (states[n].Check(a) == nil) {
				require.Fail(t, "the model and the engine disagree on a deal", "%v at %v", a, states[n].Notation())
			}
		}
	}
}

// The legal list and Check agree in every phase, and the fixtures trigger every reason.
func TestReject_EveryReason(t *testing.T) {
	reached := map[president.Reason]bool{}
	for _, s := range append(newPhaseFixtures(t).all(), president.State{}, afterRounds(t, "4x2+last", "2013"),
		afterDeal(t, newState(t, "4x1+last,opener=3c"), "*/*/3c3h*/*"), afterDeal(t, afterRounds(t, "4x2+last,exchange=one", "2013"), suitPerSeat)) {
		for seat := cards.Spectator; seat <= president.MaxPlayers; seat++ {
			maps.Copy(reached, requireLegality(t, s, seat))
		}
	}
	covered := 0
	for i, applies := range reasonApplies {
		if reason := president.Reason(i); applies != nil {
			require.True(t, reached[reason], "no position triggers %v", reason.Code())
			covered++
		}
	}
	require.Equal(t, len(president.Reasons())-8, covered, "the oracle must cover all reasons except ErrNotYours and those for invalid rules")
}

func TestIllegalErrorMessage(t *testing.T) {
	m := newPhaseFixtures(t)
	_, _, err := m.trick.Apply(parseAction(t, "0:play=9d9h"))
	require.EqualError(t, err, "president: this match does not allow following with an equal rank (0:play=9d9h), P8; to act: 0")
	_, _, err = m.returning.Apply(parseAction(t, "3:play=3s"))
	require.EqualError(t, err, "president: the card exchange must be completed first (3:play=3s), P24; to act: 0 2")
	_, _, err = m.start.Apply(parseAction(t, "1:pass"))
	require.EqualError(t, err, "president: the chance seat must deal all hands first (1:pass), P3; to act: chance")
	_, _, err = m.over.Apply(president.Action{})
	require.EqualError(t, err, "president: the match is over (0:none), P21; to act: -")
	_, _, err = president.State{}.Apply(president.Play(9, 1<<63))
	require.EqualError(t, err, "president: the state is uninitialized; start a match with New (9:play=?); to act: -")
}

// A seat that is not a player has no cards, points or role.
func TestReject_EverySeatNumber(t *testing.T) {
	m := newPhaseFixtures(t)
	for _, s := range m.all() {
		for n := -128; n <= 127; n++ {
			seat := cards.Seat(n)
			if n >= 0 && n < s.Rules().Players {
				continue
			}
			require.Empty(t, slices.Collect(s.Legal(seat)))
			require.Empty(t, s.AppendLegal(nil, seat))
			require.Empty(t, s.AppendDistinct(nil, seat))
			require.Zero(t, s.Hand(seat)|s.Shown(seat))
			require.Zero(t, s.Points(seat))
			require.Zero(t, s.Role(seat))
			require.Zero(t, s.Places().Of(seat))
			require.Equal(t, seat == cards.Chance && s.Phase() == president.Dealing, s.Pending().Has(seat))
			require.False(t, s.Passed().Has(seat))
			v := s.View(0)
			require.Zero(t, v.Shown(seat)|v.Known(seat))
			require.Zero(t, v.Count(seat))
			require.Zero(t, v.Points(seat))
			require.Zero(t, v.Role(seat))
			result, _ := s.Result()
			require.Zero(t, result.Standing(seat))
			require.Zero(t, result.Role(seat))
		}
	}
}

// The zero State is invalid, and the accessors of zero values return empty results.
func TestReject_ZeroValues(t *testing.T) {
	var s president.State
	require.Equal(t, error(president.ErrInvalid), s.Validate())
	require.Equal(t, "invalid", s.Phase().String())
	require.Equal(t, president.Rules{}, s.Rules())
	require.Zero(t, s.Pending())
	require.Zero(t, s.Round())
	require.Equal(t, cards.Nobody, s.Turn())
	require.Empty(t, s.Shuffled(nil))
	require.Empty(t, s.Shuffled(func(n int) int { return n }))
	_, over := s.Result()
	require.False(t, over)
	for n := -128; n <= 127; n++ {
		require.Empty(t, slices.Collect(s.Legal(cards.Seat(n))))
		require.Zero(t, s.Hand(cards.Seat(n)))
		require.Equal(t, cards.Spectator, s.View(cards.Seat(n)).Seat())
	}
	_, err := president.ParseState(s.Notation())
	require.Error(t, err)

	var v president.View
	require.Zero(t, v.Pending())
	require.Equal(t, cards.Nobody, v.Turn())
	require.Empty(t, slices.Collect(v.Legal()))
	require.Equal(t, s, v.Sample(nil))
	require.Equal(t, cards.Nobody, v.Partner())
	_, over = v.Result()
	require.False(t, over)

	var p president.Places
	require.Zero(t, p.Len())
	require.Equal(t, "-", p.String())
	var r president.Result
	require.Zero(t, r.Role(0))
	require.Zero(t, r.Standing(0))
}

// Out-of-range numbers and unknown seats yield zero results, and out-of-range picks still yield a legal deal.
func TestReject_OutOfRangeArguments(t *testing.T) {
	places := afterRounds(t, "4x1+last", "2013").Places()
	numbers := []int{math.MinInt, -1 << 16, -1, 0, 5, 6, 7, 15, 16, 256, 1 << 16, math.MaxInt}
	for _, n := range numbers {
		require.Equal(t, cards.Nobody, places.At(n), "place %d", n)
		require.Equal(t, cards.Nobody, president.Places{}.At(n))
		require.Zero(t, president.RoleOf(n, 4))
		require.Zero(t, president.PointsOf(n, 4))
		require.Zero(t, president.RoleOf(1, -n*n))
		require.Zero(t, president.PointsOf(2, min(n, 1)))
		require.Zero(t, president.Rules{Players: n}.HandSize(0))
	}
	for n := -128; n <= 127; n++ {
		seat := cards.Seat(n)
		if n < 0 || n > 3 {
			require.Zero(t, places.Of(seat), "seat %d", n)
			require.Zero(t, president.Default(4).HandSize(seat), "seat %d", n)
		}
		require.Zero(t, president.Places{}.Of(seat))
	}

	picks := []func(int) int{
		nil, func(int) int { return 0 }, func(int) int { return -1 }, func(n int) int { return n },
		func(int) int { return math.MaxInt }, func(int) int { return math.MinInt }, func(n int) int { return n / 2 },
	}
	for _, pick := range picks {
		for n := 3; n <= 6; n++ {
			s := newState(t, president.Default(n).String())
			for _, a := range s.Shuffled(pick) {
				s = afterActions(t, s, a.String())
			}
			require.Equal(t, president.Playing, s.Phase())
		}
	}
}

func TestPlaces_AtMostSix(t *testing.T) {
	for free := range 40 {
		var p president.Places
		err := p.UnmarshalText([]byte(strings.Repeat(".", free) + "0"))
		if free < president.MaxPlayers {
			require.NoError(t, err)
			require.Equal(t, free+1, p.Of(0))
			continue
		}
		var invalid *cards.ParseError
		require.ErrorAs(t, err, &invalid, "%d free places", free)
		require.Equal(t, cards.CodeRange, invalid.Code)
		require.Equal(t, president.MaxPlayers, invalid.Offset)
	}
}
