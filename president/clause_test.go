package president_test

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// Each test is named after the clause that it checks; README.md has the index. Positions and actions are written in
// notation (see president.ParseState), so that a test can be compared directly with the rules. For example, 4x1+last is
// a match of 4 seats and 1 round with revolution, in which the last place leads the next round, and 3c10hVs is a set of
// cards. The helpers that build positions are in helpers_test.go.

// ---- P1

func TestP1_ThreeToSixPlayers(t *testing.T) {
	for _, n := range []int{math.MinInt, -4, -1, 0, 1, 2, 3, 4, 5, 6, 7, 8, 100, 256 + 4, math.MaxInt} {
		s, err := president.New(president.Default(n))
		if n < 3 || n > 6 {
			require.Equal(t, error(president.ErrPlayers), err, "%d players", n)
			require.Equal(t, president.State{}, s)
			continue
		}
		require.NoError(t, err, "%d players", n)
		require.Equal(t, n, s.Rules().Players)
		require.Equal(t, newState(t, fmt.Sprintf("%dx1+last", n)), s)
	}
	require.Equal(t, []int{3, 6}, []int{president.MinPlayers, president.MaxPlayers})
}

func TestP1_SeatsFrom0(t *testing.T) {
	for n := 3; n <= 6; n++ {
		dealing := newState(t, fmt.Sprintf("%dx1+last", n))
		playing := afterDeal(t, dealing, perSeat(n, "*"))
		for number := -128; number <= 127; number++ {
			seat := cards.Seat(number)
			plays := number >= 0 && number < n
			require.Equal(t, plays, dealing.Check(president.Deal(seat, 0)) != president.ErrSeat, "seat %d of %d", number, n)
			require.Equal(t, plays, playing.Check(president.Pass(seat)) != president.ErrSeat, "seat %d of %d", number, n)
			require.Equal(t, plays, playing.Hand(seat) != 0)
		}
	}
}

// ---- P2

// A card that is not in the deck, such as a joker, cannot be dealt, played or returned.
func TestP2_NoOtherCards(t *testing.T) {
	require.Equal(t, 52, cards.Deck.Len())
	dealing := newState(t, "4x1+last")
	playing := afterDeal(t, dealing, "*/*/*/*")
	returning := afterDeal(t, afterRounds(t, "4x2+last", "0123"), "*/*/*/*")
	for n := range 64 {
		if other := cards.Set(1) << n; !other.Valid() {
			require.Equal(t, error(president.ErrNotCards), dealing.Check(president.Deal(0, other)), "bit %d", n)
			require.Equal(t, error(president.ErrNotCards), playing.Check(president.Play(0, other)), "bit %d", n)
			require.Equal(t, error(president.ErrNotCards), returning.Check(president.Return(0, other)), "bit %d", n)
		}
	}
}

// The highest suit of a rank does not beat the lowest, and any suit of the next rank beats both. AppendDistinct
// therefore lists only the lowest suits, for leads, follows and returns.
func TestP2_SuitsNeverMatter(t *testing.T) {
	for _, hands := range []string{"9cRc/9s10cRd/3c", "9sRc/9c10cRd/3c"} {
		s := afterActions(t, endgame(t, "3x1+last "+hands+" 0"), "0:play="+hands[:2])
		require.Equal(t, []string{"1:play=10c", "1:play=Rd", "1:pass"}, legalStrings(s, 1))
	}

	s := endgame(t, "3x1+last 4d4h4s9s/5d5h5s6c6s7s/3c 0")
	require.Equal(t, "[0:play=4d 0:play=9s 0:play=4d4h 0:play=4d4h4s]", fmt.Sprint(s.AppendDistinct(nil, 0)))
	for lead, want := range map[string]string{
		"4h": "[1:play=5d 1:play=6c 1:play=7s 1:pass]", "4d4s": "[1:play=5d5h 1:play=6c6s 1:pass]",
		"4d4h4s": "[1:play=5d5h5s 1:pass]", "9s": "[1:pass]",
	} {
		require.Equal(t, want, fmt.Sprint(afterActions(t, s, "0:play="+lead).AppendDistinct(nil, 1)), "on %v", lead)
	}
	s = afterDeal(t, afterRounds(t, "4x2+last", "2013"), suitPerSeat)
	require.Len(t, s.AppendDistinct(nil, 0), 13, "one return per rank; 2d is equivalent to 2c")
	require.Len(t, s.AppendDistinct(nil, 2), 13*12/2+2, "any two of thirteen ranks of hearts, or two aces, or two 2s")
}

// ---- P3

func TestP3_HandSizes(t *testing.T) {
	for n, want := range map[int][]int{
		3: {18, 17, 17}, 4: {13, 13, 13, 13}, 5: {11, 11, 10, 10, 10}, 6: {9, 9, 9, 9, 8, 8},
	} {
		s := newState(t, fmt.Sprintf("%dx1+last", n))
		require.Equal(t, want, handSizes(s.Rules()))
		for seat, a := range s.Shuffled(func(n int) int { return n / 2 }) {
			require.Equal(t, cards.Seat(seat), a.Seat(), "hands are dealt in seat order")
			require.Equal(t, want[seat], a.Cards().Len())
			s = afterActions(t, s, a.String())
		}
		require.Equal(t, president.Playing, s.Phase())
	}
}

// Only the chance seat may act during the deal.
func TestP3_NobodyPlaysBeforeTheDeal(t *testing.T) {
	s := newState(t, "4x1+last")
	for range 4 {
		require.Equal(t, cards.SeatsOf(cards.Chance), s.Pending())
		for _, text := range []string{"0:play=3c", "0:pass", "0:return=3c"} {
			requireRejected(t, s, text, president.ErrDealing)
		}
		s = afterActions(t, s, s.Shuffled(nil)[0].String())
	}
	require.Equal(t, cards.SeatsOf(0), s.Pending())
}

// A deal is rejected if it has the wrong size, repeats a card, goes to the wrong seat or is not due, both in the first
// round and in a later one.
func TestP3_EveryWrongDeal(t *testing.T) {
	for n := 3; n <= 6; n++ {
		for _, s := range []president.State{
			newState(t, fmt.Sprintf("%dx2+last", n)), afterRounds(t, fmt.Sprintf("%dx2+last", n), "012345"[:n]),
		} {
			var before cards.Set // the cards dealt so far
			for _, good := range s.Shuffled(func(n int) int { return n / 3 }) {
				seat, hand := good.Seat(), good.Cards()
				less := hand.Without(hand.Lowest())
				for _, bad := range []cards.Set{0, less, hand.With((cards.Deck &^ hand).Lowest()), cards.Deck} {
					require.Equal(t, error(president.ErrDealSize), s.Check(president.Deal(seat, bad)), "%v", bad)
				}
				for other := range cards.Seat(n) {
					if other != seat {
						require.Equal(t, error(president.ErrDealOrder), s.Check(president.Deal(other, hand)))
					}
				}
				for c := range before.All() {
					require.Equal(t, error(president.ErrDealt), s.Check(president.Deal(seat, less.With(c))), "%v", c)
				}
				s, before = afterActions(t, s, good.String()), before|hand
			}
			require.Equal(t, cards.Deck, before)
			require.Equal(t, error(president.ErrNoDeal), s.Check(president.Deal(0, s.Hand(0))))
		}
	}
}

// ---- P4

func TestP4_Seat0LeadsTheFirstRound(t *testing.T) {
	for n := 3; n <= 6; n++ {
		for _, leader := range []string{"last", "president", "seat0"} {
			hands := strings.Split(perSeat(n, "*"), "/")
			hands[n-1] = "3c*" // holding the 3 of clubs does not give the lead
			s, events := applyDeal(t, newState(t, fmt.Sprintf("%dx3+%v", n, leader)), strings.Join(hands, "/"))
			requireLead(t, s, 0)
			require.Equal(t, "0:began=1", events[n].String())
		}
	}
}

// The 3 of clubs is not special: seat 0 may lead any rank, whether or not it holds that card.
func TestP4_AnyRankMayLead(t *testing.T) {
	for _, hands := range []string{wholeSuit("c") + "/*/*/*", wholeSuit("s") + "/3c*/*/*"} {
		s := afterDeal(t, newState(t, "4x1+last"), hands)
		require.Len(t, legalStrings(s, 0), 13)
		require.Contains(t, legalStrings(afterActions(t, s, legalStrings(s, 0)[8]), 1), "1:pass", "the follower need not play the 3 of clubs")
	}
}

// ---- P5

// leaderCases lists finishing orders and the seat that leads the next round under each option. Seat 0 is never first or
// last, so the three options select different seats.
var leaderCases = []struct {
	places         string
	leaderByOption map[string]cards.Seat
}{
	{"102", map[string]cards.Seat{"last": 2, "president": 1, "seat0": 0}},
	{"2013", map[string]cards.Seat{"last": 3, "president": 2, "seat0": 0}},
	{"30142", map[string]cards.Seat{"last": 2, "president": 3, "seat0": 0}},
	{"430512", map[string]cards.Seat{"last": 2, "president": 4, "seat0": 0}},
}

func testLeader(t *testing.T, option string) {
	for _, l := range leaderCases {
		n := len(l.places)
		s := afterDeal(t, afterRounds(t, fmt.Sprintf("%dx3+%v", n, option), "012345"[:n], l.places), perSeat(n, "*"))
		s, events := applyReturns(t, s) // after the exchange
		requireLead(t, s, l.leaderByOption[option])
		require.Equal(t, fmt.Sprintf("%v:began=3", l.leaderByOption[option]), events[len(events)-1].String())
	}
}

func TestP5_TheLastPlaceLeads(t *testing.T) {
	require.Equal(t, president.LeaderLast, president.Default(4).Leader, "the default")
	testLeader(t, "last")
}

func TestP5_OptionThePresidentLeads(t *testing.T) { testLeader(t, "president") }

func TestP5_OptionSeat0Leads(t *testing.T) { testLeader(t, "seat0") }

// ---- P6

// ranks lists the ranks from 3 to 2.
var ranks = strings.Split("3 4 5 6 7 8 9 10 V D R A 2", " ")

// requireOrder asserts that each rank in order is beaten by exactly the ranks after it. Seat 0 must have the lead and
// the clubs of these ranks, and seat 1 the diamonds.
func requireOrder(t *testing.T, s president.State, order []string) {
	t.Helper()
	for low, rank := range order {
		want := []string{"1:pass"}
		for _, higher := range order[low+1:] {
			want = append(want, "1:play="+higher+"d")
		}
		require.ElementsMatch(t, want, legalStrings(afterActions(t, s, "0:play="+rank+"c"), 1), "on %v", rank)
	}
}

func TestP6_NormalOrder(t *testing.T) {
	requireOrder(t, endgame(t, "3x1+last "+wholeSuit("c")+"/"+wholeSuit("d")+"/"+wholeSuit("h")+" 0"), ranks)
}

func TestP6_EveryRoundStartsInNormalOrder(t *testing.T) {
	s := newState(t, "3x3+seat0")
	for round := 1; round <= 3; round++ {
		s = afterDeal(t, s, "3c3d3h3sAcAdAhAs2c*/2d*/2h2s*") // the exchange of round 2 moves 2h and 2s
		s = afterReturns(t, s)
		require.Equal(t, round, s.Round())
		require.False(t, s.Reversed())
		if round < 3 {
			s = afterReversedRound(t, s)
		}
	}
}

// afterReversedRound plays out a round so that it ends in the reversed order. The leader plays its largest set until
// that causes a revolution, and from then on its lowest card in the normal order. All followers pass.
func afterReversedRound(t testing.TB, s president.State) president.State {
	t.Helper()
	reversed := false
	for round := s.Round(); s.Phase() == president.Playing && s.Round() == round; {
		reversed = s.Reversed()
		choices := s.AppendDistinct(nil, s.Turn())
		a := choices[len(choices)-1]
		if top, _ := s.Top(); top != 0 {
			a = president.Pass(s.Turn())
		} else if reversed {
			a = choices[0]
		}
		s = afterActions(t, s, a.String())
	}
	require.True(t, reversed, "the last trick was played in the reversed order")
	return s
}

// ---- P7

// The leader may play any one to four of its cards of a single rank.
func TestP7_TheLeaderPlaysASetOfOneRank(t *testing.T) {
	s := endgame(t, "3x1+last 3c3d3h3s5c5dRh/4c/4d 0")
	require.Equal(t, []string{
		"0:play=3c", "0:play=3d", "0:play=3h", "0:play=3s", "0:play=5c", "0:play=5d", "0:play=Rh",
		"0:play=3c3d", "0:play=3c3h", "0:play=3d3h", "0:play=3c3s", "0:play=3d3s", "0:play=3h3s", "0:play=5c5d",
		"0:play=3c3d3h", "0:play=3c3d3s", "0:play=3c3h3s", "0:play=3d3h3s",
		"0:play=3c3d3h3s",
	}, legalStrings(s, 0))
	requireRejected(t, s, "0:play=3c5c", president.ErrMixed)
	requireRejected(t, s, "0:play=3c3d3h3s5c", president.ErrMixed)
	requireRejected(t, s, "0:play=-", president.ErrNoCards)
	requireRejected(t, s, "0:play=5c5h", president.ErrNotHeld)
}

// The leader cannot pass, in the first trick or in a later one.
func TestP7_TheLeaderCannotPass(t *testing.T) {
	s := afterDeal(t, newState(t, "3x1+last"), "*/*/*")
	requireRejected(t, s, "0:pass", president.ErrLeadPass)
	s = afterActions(t, endgame(t, "3x1+last 9c4c/3c4d/3d4h 0"), "0:play=9c 1:pass 2:pass")
	requireLead(t, s, 0)
	requireRejected(t, s, "0:pass", president.ErrLeadPass)
	require.Equal(t, []string{"0:play=4c"}, legalStrings(s, 0))
}

// ---- P8

// A follower plays the same number of cards, of one rank, strictly higher.
func TestP8_SameSizeAndHigherRank(t *testing.T) {
	position := endgame(t, "3x1+last 7c7d7h9c9dAcAd/8c8d9h9s10c10d10hRc2c2d2h2s/3c 0")
	for lead, want := range map[string]string{
		"9c":     "10c 10d 10h Rc 2c 2d 2h 2s pass",
		"9c9d":   "10c10d 10c10h 10d10h 2c2d 2c2h 2d2h 2c2s 2d2s 2h2s pass",
		"7c7d7h": "10c10d10h 2c2d2h 2c2d2s 2c2h2s 2d2h2s pass",
		"Ac":     "2c 2d 2h 2s pass",
	} {
		list := strings.Join(legalStrings(afterActions(t, position, "0:play="+lead), 1), " ")
		require.Equal(t, want, strings.NewReplacer("1:play=", "", "1:", "").Replace(list), "on %v", lead)
	}
	s := afterActions(t, position, "0:play=9c9d")
	for set, reason := range map[string]president.Reason{
		"10c": president.ErrCount, "10c10d10h": president.ErrCount, "2c2d2h2s": president.ErrCount,
		"9h9s": president.ErrEqual, "8c8d": president.ErrTooLow, "10cRc": president.ErrMixed,
	} {
		requireRejected(t, s, "1:play="+set, reason)
	}
}

// A set of equal rank does not beat the last set, in either rank order and at any size.
func TestP8_EqualNeverBeats(t *testing.T) {
	for _, order := range []string{"", "r"} {
		for _, lead := range []string{"9c", "9c9d"} {
			s := afterActions(t, endgame(t, "3x1+last 9c9d3c/9h9s/5c 0 "+order), "0:play="+lead)
			require.Equal(t, []string{"1:pass"}, legalStrings(s, 1))
			requireRejected(t, s, "1:play="+[]string{"9h", "9h9s"}[len(lead)/2-1], president.ErrEqual)
		}
	}
}

// A follower may always pass, even if it could play.
func TestP8_AFollowerMayPass(t *testing.T) {
	s := afterActions(t, endgame(t, "3x1+last 9cRc/10c2c/3c3d 0"), "0:play=9c")
	require.Equal(t, []string{"1:play=10c", "1:play=2c", "1:pass"}, legalStrings(s, 1))
	s = afterActions(t, s, "1:pass")
	require.Equal(t, cards.SeatsOf(1), s.Passed())
	require.Equal(t, parseSet(t, "10c2c"), s.Hand(1))
	require.Equal(t, []string{"2:pass"}, legalStrings(s, 2), "a forced pass is still an action")
}

// The turn advances in seat order and wraps around to seat 0. No seat may act out of turn.
func TestP8_TurnOrder(t *testing.T) {
	for n := 3; n <= 6; n++ {
		hands := strings.Split("3c9c/4c9d/5c9h/6c9s/7c10c/8c10d", "/")[:n]
		s := endgame(t, fmt.Sprintf("%dx1+last %v %d", n, strings.Join(hands, "/"), n-1))
		s = afterActions(t, s, fmt.Sprintf("%d:play=%v", n-1, hands[n-1][:2]))
		for seat := range cards.Seat(n - 1) {
			requireTurn(t, s, seat)
			for other := seat + 1; int(other) < n; other++ {
				requireRejected(t, s, fmt.Sprintf("%v:pass", other), president.ErrTurn)
			}
			s = afterActions(t, s, fmt.Sprintf("%v:pass", seat))
		}
		requireLead(t, s, cards.Seat(n-1))
	}
}

// ---- P9

func TestP9_APassIsFinal(t *testing.T) {
	s := endgame(t, "4x1+last 5c7c9cVc/3cAcRc/6d8d10d4c/3d4d2d 0")
	s = afterActions(t, s, "0:play=5c 1:pass 2:play=6d 3:pass")
	requireTurn(t, s, 0)
	require.Equal(t, cards.SeatsOf(1, 3), s.Passed())
	for _, text := range []string{"1:play=Ac", "1:pass", "3:play=2d", "3:pass"} {
		requireRejected(t, s, text, president.ErrPassed)
	}
	require.Empty(t, legalStrings(s, 1))

	s = afterActions(t, s, "0:play=7c")
	requireTurn(t, s, 2) // seat 1 has passed
	s = afterActions(t, s, "2:play=8d")
	requireTurn(t, s, 0) // seat 3 has passed
	s = afterActions(t, s, "0:play=9c 2:play=10d")
	require.Equal(t, cards.SeatsOf(1, 3), s.Passed(), "later plays must not clear passes")
}

func TestP9_APassEndsWithTheTrick(t *testing.T) {
	s := endgame(t, "4x1+last 5c7c9c/3cAcRc/6d8d10d/3d4d2d 0")
	s = afterActions(t, s, "0:play=5c 1:pass 2:pass 3:pass")
	requireLead(t, s, 0)
	s = afterActions(t, s, "0:play=7c")
	requireTurn(t, s, 1)
	s = afterActions(t, s, "1:play=Rc 2:pass 3:play=2d")
	require.Equal(t, cards.SeatsOf(2), s.Passed())
}

// ---- P10

// A trick usually ends on a pass: as soon as every other seat with cards has passed, and not before.
func TestP10_TheTrickEndsOnAPass(t *testing.T) {
	s := afterActions(t, endgame(t, "5x1+last 3c9c/4c9d/-/6c9s/7c10c 3 2"), "3:play=6c 4:pass 0:pass")
	requireTurn(t, s, 1)
	s, events := applyActions(t, s, "1:pass")
	requireLead(t, s, 3)
	require.Equal(t, []string{"1:passed", "3:trick_ended>3"}, observationStrings(events, cards.Spectator))
}

// A trick can also end on a play: the only opponent left in the trick goes out and is then beaten, so no seat is
// eligible to follow.
func TestP10_TheTrickEndsOnAPlay(t *testing.T) {
	s := afterActions(t, endgame(t, "4x1+last 4c8hRs/3cRc/3dDc/6h 0"), "0:play=4c 1:pass 2:pass 3:play=6h")
	requireTurn(t, s, 0)
	s, events := applyActions(t, s, "0:play=8h")
	requireLead(t, s, 0)
	require.Equal(t, []string{"0:played=8h", "0:trick_ended>0"}, observationStrings(events, cards.Spectator))
}

// The winner leads the next trick with a set of any rank and size.
func TestP10_TheWinnerLeadsFreely(t *testing.T) {
	s := endgame(t, "3x1+last 9c9d/3c3dVcAs/8h 0")
	s = afterActions(t, s, "0:play=9c 1:play=As 2:pass 0:pass")
	requireLead(t, s, 1)
	require.Equal(t, []string{"1:play=3c", "1:play=3d", "1:play=Vc", "1:play=3c3d"}, legalStrings(s, 1))
	for a := range s.Legal(1) {
		requireTurn(t, afterActions(t, s, a.String()), 2)
	}
}

func TestP10_AllPassesAreCleared(t *testing.T) {
	for _, text := range []string{"0:play=4c 1:pass 2:pass 3:pass", "0:play=4c 1:pass 2:pass 3:play=6h 0:play=8h"} {
		s := afterActions(t, endgame(t, "4x1+last 4c8hRs9c/3cRc/3dDc/6h 0"), text)
		require.Zero(t, s.Passed())
		s = afterActions(t, s, "0:play=9c")
		requireTurn(t, s, 1)
		require.Contains(t, legalStrings(s, 1), "1:play=Rc")
	}
}

// ---- P11

// If the winner has no cards left, the lead goes to the seat after the winner, not to the seat after the last one to
// pass.
func TestP11_TheSeatAfterTheWinnerLeads(t *testing.T) {
	for _, c := range []struct {
		position, trick string
		leads           cards.Seat
	}{
		{"4x1+last 9c/3cRc/3dDc/3h4h 0", "0:play=9c 1:pass 2:pass 3:pass", 1},
		{"4x1+last 4c9d/3c4d/Rc/3h4h 0", "0:play=4c 1:pass 2:play=Rc 3:pass 0:pass", 3}, // and not seat 1
		{"4x1+last 4c8h/3cRc/3dDc/6h 0", "0:play=4c 1:pass 2:pass 3:play=6h 0:pass", 0}, // wraps around
		{"6x1+last 4c9d/3c4d/3d5d/Rc/-/- 0 45", "0:play=4c 1:pass 2:pass 3:play=Rc 0:pass", 0},
		// The winner goes out by beating the set of a seat that is also out, which ends the trick.
		{"5x1+last 4c8h/3cRc/3d4d/6h/3h4s 0", "0:play=4c 1:pass 2:pass 3:play=6h 4:pass 0:play=8h", 1},
		{"5x1+last 4cRd/3cRc/5d8h/3d4d/6h 0", "0:play=4c 1:pass 2:play=5d 3:pass 4:play=6h 0:pass 2:play=8h", 3},
	} {
		s, events := applyActions(t, endgame(t, c.position), c.trick)
		requireLead(t, s, c.leads)
		last := events[len(events)-1]
		require.Equal(t, []any{president.TrickEnded, c.leads}, []any{last.Kind(), last.To()}, c.trick)
		require.Zero(t, s.Hand(last.Seat()), "the winner is out")
	}
}

// The seat after the winner leads even if it passed in the previous trick.
func TestP11_ASeatThatPassedCanLead(t *testing.T) {
	s := endgame(t, "4x1+last 4c8h/3cRc/3dDc/6h 0")
	s, events := applyActions(t, s, "0:play=4c 1:pass 2:pass 3:play=6h 0:play=8h")
	requireLead(t, s, 1)
	require.Equal(t, []string{"0:played=8h", "0:went_out=2", "0:trick_ended>1"}, observationStrings(events[len(events)-3:], 2))
	require.Equal(t, []string{"1:play=3c", "1:play=Rc"}, legalStrings(s, 1))
}

// ---- P12

// A trick never ends automatically: each follower must pass in turn, even on a set that cannot be beaten.
func TestP12_NoAutomaticEnd(t *testing.T) {
	for _, c := range []struct{ position, lead string }{
		{"4x1+last 2c4c/3cRc/3dDc/3h4h 0", "2c"},                 // the highest rank
		{"4x1+last 3c4c/2cRc/2dDc/2h4h 0 r", "3c"},               // in the reversed order, too
		{"4x1+last 2c2d2h4c/3cRc/3dDc/3h4h 0", "2c2d2h"},         // more cards than the others hold
		{"4x1+last AcAd4c/2cRcRd/3d4dDc/3h4h5h 0", "AcAd"},       // nobody has two 2s
		{"4x1-last 2c2d2h2s4c/3c3d3h3s/4dDc/4h5h 0", "2c2d2h2s"}, // a set of four, without revolution
		{"4x1+last 2c2d2h2s4c/4d5d5h5s/Dc3d/3h4h 0", "2c2d2h2s"}, // a revolution, but nobody has four
		{"4x1+last 9c4c/3c4d/3d4h/3h4s 0", "9c"},                 // nobody has a higher card
		{"4x1+last 9c/3c4d/3d4h/3h4s 0", "9c"},                   // and its owner has gone out
	} {
		s := afterActions(t, endgame(t, c.position), "0:play="+c.lead)
		for seat := cards.Seat(1); seat < 4; seat++ {
			requireTurn(t, s, seat)
			require.Equal(t, []string{fmt.Sprintf("%v:pass", seat)}, legalStrings(s, seat), c.position)
			s = afterActions(t, s, fmt.Sprintf("%v:pass", seat))
		}
		top, _ := s.Top()
		require.Zero(t, top, c.position)
	}
}

// ---- P13

func TestP13_ReversedOrder(t *testing.T) {
	s := endgame(t, "3x1+last 3d3h3s"+wholeSuit("c")+"/"+strings.TrimPrefix(wholeSuit("d"), "3d")+"/5h 0")
	requireOrder(t, afterActions(t, s, "0:play=3c3d3h3s 1:pass 2:pass"), strings.Split("2 A R D V 10 9 8 7 6 5 4", " "))
}

// After a set of four is led, the very next follow is compared in the new order.
func TestP13_ALeadReversesImmediately(t *testing.T) {
	s := endgame(t, "3x1+last 7c7d7h7s5cRc/6c6d6h6s8c8d8h8sAc/9c9d9h9sDc 0")
	s, events := applyActions(t, s, "0:play=7c7d7h7s")
	require.True(t, s.Reversed())
	requireTurn(t, s, 1) // the revolution does not end the trick
	require.Equal(t, []string{"0:played=7c7d7h7s", "0:revolution"}, observationStrings(events, cards.Spectator))
	require.True(t, events[1].Reversed())
	require.True(t, events[1].For(2).Reversed)
	requireRejected(t, s, "1:play=8c8d8h8s", president.ErrTooLow)
	require.Equal(t, []string{"1:play=6c6d6h6s", "1:pass"}, legalStrings(s, 1))
}

// A set of four that follows also reverses the order immediately.
func TestP13_AFollowReversesImmediately(t *testing.T) {
	s := endgame(t, "3x1+last 4c4d4h4s7c/6c6d6h6s9c/3c3d3h3s8c8d8h8s 0 r")
	s = afterActions(t, s, "0:play=4c4d4h4s")
	require.False(t, s.Reversed(), "a set of four restores the normal order")
	s, events := applyActions(t, s, "1:play=6c6d6h6s")
	require.True(t, s.Reversed())
	requireTurn(t, s, 2)
	require.Equal(t, []string{"1:played=6c6d6h6s", "1:revolution"}, observationStrings(events, 0))
	requireRejected(t, s, "2:play=8c8d8h8s", president.ErrTooLow)
	require.Equal(t, []string{"2:play=3c3d3h3s", "2:pass"}, legalStrings(s, 2))
}

// requireFour applies plays to an endgame position; the last play must be a set of four. It asserts the resulting
// order, and the events that follow that play's Played event.
func requireFour(t *testing.T, position, plays string, reversed bool, want string) {
	t.Helper()
	i := strings.LastIndex(plays, " ") + 1
	s, events := applyActions(t, afterActions(t, endgame(t, position), plays[:i]), plays[i:])
	require.Equal(t, strings.Fields(want), observationStrings(events, cards.Spectator)[1:], plays)
	require.Equal(t, reversed, s.Reversed(), plays)
}

// A set of four also reverses the order when it is the seat's last cards, when it ends the trick (P10) or the round
// (P18), and when the order is already reversed (P14).
func TestP13_CombinedWithOtherEffects(t *testing.T) {
	const lead, four = "3x1+last 7c7d7h7s/6c8c/6d9c 0", "4x1+last 8c8d8h8s9c9d9h9sDc/3cRc/3dRd/6c6d6h6s 0"
	requireFour(t, lead, "0:play=7c7d7h7s", true, "0:revolution 0:went_out=1")
	requireFour(t, four, "0:play=9c9d9h9s 1:pass 2:pass 3:play=6c6d6h6s 0:play=8c8d8h8s", true,
		"0:revolution 0:trick_ended>0")
	requireFour(t, strings.Replace(four, "Dc", "", 1), "0:play=9c9d9h9s 1:pass 2:pass 3:play=6c6d6h6s 0:play=8c8d8h8s", true,
		"0:revolution 0:went_out=2 0:trick_ended>1")
	requireFour(t, "3x1+last -/6c6d6h6s/4c4d4h4sRc 2 0 r", "2:play=4c4d4h4s 1:play=6c6d6h6s", false,
		"1:revolution 1:went_out=2 round_ended=012 ended")
	requireFour(t, "3x1+last 7c7d7h7sRc/6c6d6h6s/8c 0", "0:play=7c7d7h7s 1:play=6c6d6h6s", false,
		"1:revolution 1:went_out=1")
}

// ---- P14

// Each further set of four in the same trick reverses the order again.
func TestP14_AFollowReversesAgain(t *testing.T) {
	s := endgame(t, "3x1+last 5cRc7c7d7h7s/6c6d6h6s8c8d8h8sAc/9c9d9h9sDc 0")
	s = afterActions(t, s, "0:play=7c7d7h7s 1:play=6c6d6h6s")
	require.False(t, s.Reversed())
	require.Equal(t, []string{"2:play=9c9d9h9s", "2:pass"}, legalStrings(s, 2), "compared in the normal order")
	require.True(t, afterActions(t, s, "2:play=9c9d9h9s").Reversed())
}

// A set of four that leads a later trick reverses the order again.
func TestP14_ALeadReversesAgain(t *testing.T) {
	s := endgame(t, "3x1+last 7c7d7h7s8c8d8h8s5c/6c9c/6d9d 0")
	s = afterActions(t, s, "0:play=7c7d7h7s 1:pass 2:pass")
	requireLead(t, s, 0)
	require.True(t, s.Reversed())
	s = afterActions(t, s, "0:play=8c8d8h8s")
	require.False(t, s.Reversed())
	s = afterActions(t, s, "1:pass 2:pass 0:play=5c")
	require.Equal(t, []string{"1:play=6c", "1:play=9c", "1:pass"}, legalStrings(s, 1))
}

// ---- P15

func TestP15_TheOrderStaysAcrossTricks(t *testing.T) {
	s := endgame(t, "3x1+last 7c7d7h7sRc9c9d/6c10cRd/6dVdAd 0")
	s = afterActions(t, s, "0:play=7c7d7h7s 1:pass 2:pass")
	require.True(t, s.Reversed())
	s = afterActions(t, s, "0:play=Rc 1:play=10c 2:pass 0:play=9c")
	require.True(t, s.Reversed())
	require.Equal(t, []string{"1:play=6c", "1:pass"}, legalStrings(s, 1))
	s = afterActions(t, s, "1:play=6c 0:pass 1:play=Rd")
	require.True(t, s.Reversed(), "the order outlasts a seat going out and a new leader")
	require.Equal(t, []string{"2:play=6d", "2:play=Vd", "2:pass"}, legalStrings(s, 2))
}

// The order is reset as soon as the round ends, even if a set of four ends it.
func TestP15_NormalAgainWhenTheRoundEnds(t *testing.T) {
	s := afterActions(t, endgame(t, "3x2+last 7c7d7h7s/6c/6d9c 0"), "0:play=7c7d7h7s 1:pass 2:pass")
	require.True(t, s.Reversed())
	requireRoundEnd(t, afterActions(t, s, "1:play=6c"), "012")

	s, events := applyActions(t, endgame(t, "3x2+last -/7c7d7h7s/6d9c 1 0"), "1:play=7c7d7h7s")
	requireRoundEnd(t, s, "012")
	require.Equal(t, []string{"1:played=7c7d7h7s", "1:revolution", "1:went_out=2", "round_ended=012"}, observationStrings(events, 0))
}

// ---- P16

func TestP16_WithoutRevolution(t *testing.T) {
	require.True(t, president.Default(3).Revolution, "revolution is on by default")
	const position = "3x1-last 7c7d7h7s5cRc/6c6d6h6s8c8d8h8s/9c9d9h9sDc 0"
	s := afterActions(t, endgame(t, position), "0:play=7c7d7h7s")
	requireRejected(t, s, "1:play=6c6d6h6s", president.ErrTooLow)
	requireFour(t, position, "0:play=7c7d7h7s", false, "")
	requireFour(t, position, "0:play=7c7d7h7s 1:play=8c8d8h8s 2:play=9c9d9h9s", false, "")
	requireFour(t, "3x1-last 7c7d7h7s/6c/6dRd 0", "0:play=7c7d7h7s", false, "0:went_out=1")
}

// With revolution on or off, the official rules have no equal-rank plays, jokers or runs.
func TestP16_NoTiesJokersRuns(t *testing.T) {
	for _, rules := range []string{"3x1+last", "3x1-last"} {
		s := endgame(t, rules+" 3c4c5c6c4d5d6d/8c9c10c3d/9d10dVd 0")
		for _, mixed := range []string{"3c4c5c", "3c4c5c6c", "4c4d5c5d", "4c4d5c5d6c6d"} {
			requireRejected(t, s, "0:play="+mixed, president.ErrMixed)
		}
		requireRejected(t, afterActions(t, s, "0:play=3c"), "1:play=3d", president.ErrEqual)
		require.Equal(t, error(president.ErrNotCards), s.Check(president.Play(0, 1<<60|parseSet(t, "3c"))))
	}
}

// ---- P17

// A seat that plays its last card takes the best free place.
func TestP17_TakesTheBestFreePlace(t *testing.T) {
	s := endgame(t, "5x1+last 3c/4c/5c/6c9c/3d7c 0")
	for i, text := range []string{"0:play=3c", "1:play=4c", "2:play=5c"} {
		seat := cards.Seat(i)
		require.Zero(t, s.Places().Of(seat))
		var events []president.Event
		s, events = applyActions(t, s, text)
		require.Equal(t, i+1, s.Places().Of(seat))
		require.Equal(t, seat, s.Places().At(i+1))
		require.Equal(t, i+1, s.Places().Len())
		require.Equal(t, fmt.Sprintf("%v:went_out=%d", seat, i+1), events[1].String())
		require.Equal(t, i+1, events[1].For(4).Number)
	}
	s = afterActions(t, s, "3:play=9c 4:pass 3:play=6c")
	requireRoundEnd(t, s, "01234")
}

// A seat that has gone out gets no further turn in the round.
func TestP17_ASeatThatIsOutHasNoTurn(t *testing.T) {
	s := afterActions(t, endgame(t, "4x1+last 3c9c/4c/5dRc/6dRd 0"), "0:play=3c 1:play=4c")
	requireTurn(t, s, 2)
	for _, text := range []string{"1:pass", "1:play=4c"} {
		requireRejected(t, s, text, president.ErrOut)
	}
	require.Empty(t, legalStrings(s, 1))
	s = afterActions(t, s, "2:pass 3:pass")
	requireTurn(t, s, 0)
	s = afterActions(t, s, "0:pass 2:play=5d 3:play=6d")
	requireTurn(t, afterActions(t, s, "0:pass"), 2) // seat 1 gets no turn in the next trick either
}

// The last set of a seat that went out can still be beaten.
func TestP17_TheLastSetMayBeBeaten(t *testing.T) {
	s := afterActions(t, endgame(t, "4x1+last 9c/3cRc/3dAc/4d2c 0"), "0:play=9c")
	top, owner := s.Top()
	require.Equal(t, parseSet(t, "9c"), top)
	require.EqualValues(t, 0, owner)
	s = afterActions(t, s, "1:play=Rc 2:play=Ac 3:pass 1:pass")
	requireLead(t, s, 2)
}

// ---- P18

// The round ends as soon as all seats but one are out, even in the middle of a trick.
func TestP18_TheRoundEndsAtOnce(t *testing.T) {
	for n := 3; n <= 6; n++ {
		hands := strings.Split("3c/4c/5c/6c/7c/8c", "/")[:n]
		hands[n-1] += "9c"
		s := endgame(t, fmt.Sprintf("%dx1+last %v 0", n, strings.Join(hands, "/")))
		for seat := range n - 1 {
			require.Equal(t, president.Playing, s.Phase())
			s = afterActions(t, s, fmt.Sprintf("%d:play=%v", seat, hands[seat]))
		}
		requireRoundEnd(t, s, "012345"[:n])
		require.Equal(t, n, s.Places().Of(cards.Seat(n-1)), "the remaining seat takes the last place")
		require.Equal(t, parseSet(t, hands[n-1]), s.Hand(cards.Seat(n-1)), "the remaining seat keeps its cards")
	}
}

// The interrupted trick produces no TrickEnded event, and its passes are cleared.
func TestP18_NoTrickEndAndNoPasses(t *testing.T) {
	s := afterActions(t, endgame(t, "4x2+last 4cDc/-/RcVc/3s4s 0 1"), "0:play=4c 2:play=Vc 3:pass 0:play=Dc")
	require.Equal(t, cards.SeatsOf(3), s.Passed())
	s, events := applyActions(t, s, "2:play=Rc")
	require.Equal(t, []string{"2:played=Rc", "2:went_out=3", "round_ended=1023"}, observationStrings(events, cards.Spectator))
	requireRoundEnd(t, s, "1023")
	require.Zero(t, s.Passed())
	top, owner := s.Top()
	require.Zero(t, top)
	require.Equal(t, cards.Nobody, owner)
}

// Hands, places and roles stay readable until the next deal.
func TestP18_ReadableUntilTheNextDeal(t *testing.T) {
	s := afterActions(t, endgame(t, "4x2+last 4c/-/Rc/3s4s 0 1"), "0:play=4c 2:play=Rc")
	requireRoundEnd(t, s, "1023")
	require.Equal(t, president.Ass, s.Role(3))
	require.Equal(t, 13, s.Shown(2).Len())
	require.Equal(t, parseSet(t, "3s4s"), s.Hand(3))

	s = afterActions(t, s, s.Shuffled(nil)[0].String())
	require.Equal(t, "-", s.Places().String())
	require.Zero(t, s.Hand(3)|s.Shown(2))
	require.Equal(t, president.Ass, s.Role(3), "roles last until the next round ends")
}

// ---- P19

func TestP19_PlacesGiveRoles(t *testing.T) {
	for places, want := range map[string]string{
		"102":    "president vice-president ass", // with three players, the middle seat is Vice-President
		"2013":   "president vice-president vice-ass ass",
		"30142":  "president vice-president neutral vice-ass ass",
		"430512": "president vice-president neutral neutral vice-ass ass",
	} {
		s := afterRounds(t, fmt.Sprintf("%dx1+last", len(places)), places)
		result, _ := s.Result()
		for i, role := range strings.Fields(want) {
			seat := cards.Seat(places[i] - '0')
			require.Equal(t, role, s.Role(seat).String(), "place %d of %v", i+1, places)
			require.Equal(t, role, result.Role(seat).String(), "place %d of %v", i+1, places)
		}
	}
	require.Zero(t, endgame(t, "4x1+last 3c/4c/-/5c 0 2").Role(2), "in the first round nobody has a role")
}

// ---- P20

func TestP20_PointsOfAPlace(t *testing.T) {
	s := afterActions(t, endgame(t, "4x1+last 4c/-/Rc/3s4s 0 1"), "0:play=4c")
	require.Equal(t, []int{0, 0, 0, 0}, pointsBySeat(s), "no points are awarded before the round ends")
	s = afterActions(t, s, "2:play=Rc")
	requireRoundEnd(t, s, "1023")
	require.Equal(t, []int{3, 4, 2, 1}, pointsBySeat(s))
	require.Equal(t, []int{6, 1, 0, 0}, []int{
		president.PointsOf(1, 6), president.PointsOf(6, 6), president.PointsOf(0, 6), president.PointsOf(7, 6),
	})
}

// pointsBySeat returns each seat's points.
func pointsBySeat(s president.State) (list []int) {
	for seat := range cards.Seat(s.Rules().Players) {
		list = append(list, s.Points(seat))
	}
	return list
}

// afterPassiveRound makes any pending returns, then plays out a round in which every leader plays its lowest card and
// every follower passes.
func afterPassiveRound(t testing.TB, s president.State) president.State {
	t.Helper()
	var buf [200]president.Action
	s = afterReturns(t, s)
	for s.Phase() == president.Playing {
		a := president.Pass(s.Turn())
		if s.Check(a) != nil {
			a = s.AppendDistinct(buf[:0], s.Turn())[0]
		}
		s, _ = s.Next(a)
	}
	return s
}

func TestP20_PointsAddUp(t *testing.T) {
	for n := 3; n <= 6; n++ {
		s := newState(t, fmt.Sprintf("%dx3+last", n))
		want := make([]int, n)
		for round := 1; round <= 3; round++ {
			s = afterDeal(t, s, perSeat(n, "*"))
			require.Equal(t, want, pointsBySeat(s), "points must not change during a round")
			s = afterPassiveRound(t, s)
			for seat := range want {
				want[seat] += n + 1 - s.Places().Of(cards.Seat(seat))
			}
			require.Equal(t, want, pointsBySeat(s))
		}
	}
}

// Points do not overflow in the longest match. Seat 0 leads every round and all followers pass, so the seats always
// finish in seat order.
func TestP20_OverAThousandRounds(t *testing.T) {
	s, err := president.New(president.Rules{Players: 6, Rounds: president.MaxRounds, Leader: president.LeaderSeat0})
	require.NoError(t, err)
	for round := 1; round <= president.MaxRounds; round++ {
		for _, a := range s.Shuffled(nil) {
			s, _ = s.Next(a)
		}
		s = afterPassiveRound(t, s)
		require.Equal(t, []int{6 * round, 5 * round, 4 * round, 3 * round, 2 * round, round}, pointsBySeat(s))
	}
	require.Equal(t, president.Over, s.Phase())
	requireState(t, s, parseState(t, s.Notation()))
}

// ---- P21

func TestP21_AfterTheConfiguredRounds(t *testing.T) {
	require.Equal(t, 1, president.Default(5).Rounds, "the default")
	for rounds := 1; rounds <= 4; rounds++ {
		s := newState(t, fmt.Sprintf("3x%d+last", rounds))
		for round := 1; round <= rounds; round++ {
			require.Equal(t, president.Dealing, s.Phase())
			require.Equal(t, round-1, s.Round(), "the round number counts the rounds dealt")
			s = afterActions(t, s, s.Shuffled(nil)[0].String())
			require.Equal(t, round, s.Round(), "the round number increases with the first hand dealt")
			for _, a := range s.Shuffled(nil) {
				s = afterActions(t, s, a.String())
			}
			s = afterPassiveRound(t, s)
		}
		require.Equal(t, president.Over, s.Phase())
		require.Zero(t, s.Pending())
		require.Empty(t, s.Shuffled(nil))
	}
}

// The result contains the places and roles of the last round and the points of all rounds.
func TestP21_Result(t *testing.T) {
	s := buildState(t, "4x2+last", "2:playing", "4c/-/Rc/3s4s", "0 - n 1", "0123")
	require.Equal(t, 2, s.Round())
	s, events := applyActions(t, s, "0:play=4c 2:play=Rc")
	result, over := s.Result()
	require.True(t, over)
	require.Equal(t, president.Result{
		By: president.P21, Players: 4, Places: s.Places(), Points: [president.MaxPlayers]int{4 + 3, 3 + 4, 2 + 2, 1 + 1},
	}, result)
	require.Equal(t, "1023", result.Places.String())
	require.Equal(t, []president.Role{president.VicePresident, president.President, president.ViceAss, president.Ass},
		[]president.Role{result.Role(0), result.Role(1), result.Role(2), result.Role(3)})
	last := events[len(events)-1]
	require.Equal(t, president.Ended, last.Kind())
	require.Equal(t, result, last.Result())
	for _, viewer := range []cards.Seat{0, 3, cards.Spectator} {
		require.Equal(t, result, last.For(viewer).Result)
		seen, over := s.View(viewer).Result()
		require.True(t, over)
		require.Equal(t, result, seen)
	}
}

// standingsBySeat returns each seat's standing.
func standingsBySeat(r president.Result) (list []int) {
	for seat := range cards.Seat(r.Players) {
		list = append(list, r.Standing(seat))
	}
	return list
}

// Seats with equal points share a standing; nothing breaks the tie, not even the last round.
func TestP21_SharedStandings(t *testing.T) {
	for _, c := range []struct {
		rules  string
		rounds []string
		want   []int
	}{
		{"4x2+last", []string{"0123", "0213"}, []int{1, 2, 2, 4}},
		{"4x2+last", []string{"0123", "3210"}, []int{1, 1, 1, 1}},
		{"3x2+last", []string{"012", "102"}, []int{1, 1, 3}},
		{"4x2+last", []string{"0123", "0132"}, []int{1, 2, 3, 3}},
		{"4x1+last", []string{"2013"}, []int{2, 3, 1, 4}},
		{"6x2+last", []string{"012345", "102354"}, []int{1, 1, 3, 4, 5, 5}},
	} {
		result, over := afterRounds(t, c.rules, c.rounds...).Result()
		require.True(t, over)
		require.Equal(t, c.want, standingsBySeat(result), "after %v, with points %v", c.rounds, result.Points)
		for _, other := range []cards.Seat{-128, -1, cards.Seat(len(c.want)), 6, 127} {
			require.Zero(t, result.Standing(other))
		}
	}
}

func TestP21_NumberOfRounds(t *testing.T) {
	for _, n := range []int{math.MinInt, -1, 0, 1, 2, 999, 1000, 1001, 1 << 16, 1<<16 + 1, 100000, math.MaxInt} {
		r := president.Default(4)
		r.Rounds = n
		s, err := president.New(r)
		if n < 1 || n > 1000 {
			require.Equal(t, error(president.ErrRounds), err, "%d rounds", n)
			continue
		}
		require.NoError(t, err, "%d rounds", n)
		require.Equal(t, n, s.Rules().Rounds)
	}
}

// ---- P22

// After the deal, the last place automatically gives its two best cards to the president. With four or more players,
// the vice-ass also gives its best card to the vice-president.
func TestP22_TheBestCardsAreGiven(t *testing.T) {
	s, events := applyDeal(t, afterRounds(t, "4x2+last", "2013"), suitPerSeat)
	require.Equal(t, president.Returning, s.Phase())
	require.Equal(t, parseSet(t, wholeSuit("h")+"As2s"), s.Hand(2))
	require.Equal(t, parseSet(t, wholeSuit("s"))&^parseSet(t, "As2s"), s.Hand(3))
	require.Equal(t, parseSet(t, wholeSuit("c")+"2d"), s.Hand(0))
	require.Equal(t, parseSet(t, wholeSuit("d"))&^parseSet(t, "2d"), s.Hand(1))
	require.Equal(t, []string{"3:gave(2)>2", "1:gave(1)>0"}, observationStrings(events[4:], cards.Spectator))
	require.Equal(t, parseSet(t, "As2s"), events[4].Cards())
	require.Equal(t, parseSet(t, "2d"), events[5].Cards())
}

// With three players there is only one pair, and the middle seat does not exchange.
func TestP22_WithThreePlayers(t *testing.T) {
	s, events := applyDeal(t, afterRounds(t, "3x2+last", "102"),
		"3c3d3h3s4c4d4h4s5c5d5h5s6c6d6h6s7c2c/*/10d10h10sVcVdVhVsDcDdDhDsRcRdRhRsAdAh")
	require.Equal(t, []string{"2:gave(2)>1"}, observationStrings(events[3:], cards.Spectator))
	require.Equal(t, parseSet(t, "AdAh"), events[3].Cards())
	require.Equal(t, 18, s.Hand(0).Len())
	require.True(t, s.Hand(0).Has(cards.CardOf(cards.Two, cards.Clubs)))
	require.Equal(t, 19, s.Hand(1).Len())
	require.Equal(t, 15, s.Hand(2).Len())
	require.Equal(t, cards.SeatsOf(1), s.Pending())
}

// The exchange uses the roles of the previous round only. The first round has no exchange.
func TestP22_RolesComeFromThePreviousRound(t *testing.T) {
	_, events := applyDeal(t, afterRounds(t, "4x3+last", "0123", "2013"), suitPerSeat)
	require.Equal(t, []string{"3:gave(2)>2", "1:gave(1)>0"}, observationStrings(events[4:], cards.Spectator))
	_, events = applyDeal(t, afterRounds(t, "4x3+last", "2013", "0123"), suitPerSeat)
	require.Equal(t, []string{"3:gave(2)>0", "2:gave(1)>1"}, observationStrings(events[4:], cards.Spectator))

	s, events := applyDeal(t, newState(t, "4x3+last"), suitPerSeat)
	require.Equal(t, "0:began=1", events[4].String())
	require.Equal(t, president.Playing, s.Phase())
	require.Equal(t, parseSet(t, wholeSuit("s")), s.Hand(3))
}

// ---- P23

// giftsFrom deals the given hands to the vice-ass (seat 1) and the ass (seat 3) of a four-player round, and returns the
// cards that each gives.
func giftsFrom(t testing.TB, hand1, hand3 string) (viceAssGift, assGift string) {
	t.Helper()
	_, events := applyDeal(t, afterRounds(t, "4x2+last", "2013"), "*/"+hand1+"/*/"+hand3)
	return formatSet(events[5].Cards()), formatSet(events[4].Cards())
}

// The best cards are chosen in the normal order: 2s, then aces, then kings, and 3s last.
func TestP23_BestByNormalOrder(t *testing.T) {
	viceAssGift, assGift := giftsFrom(t, "3d4d5d6d7d8d9d10dVdDdRd3h4h", "3c4c5c6c7c8c9c10cVcDcRcAc2c")
	require.Equal(t, "Rd", viceAssGift)
	require.Equal(t, "Ac2c", assGift)

	// This holds even after a round that ended in the reversed order.
	s := afterReversedRound(t, afterDeal(t, newState(t, "3x2+seat0"), "3c3d3h3sAcAdAhAs2c*/*/*"))
	ass := s.Places().At(3)
	hands := strings.Split(perSeat(3, "2d2h2sAdAhAs*"), "/")
	hands[ass], hands[s.Places().At(2)] = "3c3d2cAc*", "*"
	_, events := applyDeal(t, s, strings.Join(hands, "/"))
	require.Equal(t, "Ac2c", formatSet(events[3].Cards()))
}

// Between equal ranks the suit decides: spades, hearts, diamonds, clubs, best first.
func TestP23_TiesBySuit(t *testing.T) {
	const low = "3c3d3h3s4c4d4h4s5c"
	for _, c := range []struct{ hand1, one, hand3, two string }{
		{"5d5h5s6c6d6h6s7c7dRcRdRhRs", "Rs", low + "AcAdAhAs", "AhAs"},
		{"5d5h5s6c6d6h6s7c7d7hRcRdRh", "Rh", low + "AcAdAs2h", "As2h"},
		{"5d5h5s6c6d6h6s7c7d7h7sRcRd", "Rd", low + "2cAdVcVd", "Ad2c"},
		{"5d5h5s6c6d6h6s7c7d7h7s8cRc", "Rc", low + "Vd2c2h2d", "2d2h"},
	} {
		for range 2 {
			one, two := giftsFrom(t, c.hand1, c.hand3)
			require.Equal(t, []string{c.one, c.two}, []string{one, two})
		}
	}
}

// ---- P24

// The president returns any two cards to the last place, and the vice-president any one card to the vice-ass. They may
// return the cards just received.
func TestP24_AnyCardsAreReturned(t *testing.T) {
	s := afterDeal(t, afterRounds(t, "4x2+last", "2013"), suitPerSeat)
	require.Len(t, legalStrings(s, 2), 15*14/2)
	require.Len(t, legalStrings(s, 0), 14)
	next := afterActions(t, s, "2:return=As2s 0:return=Rc")
	require.Equal(t, parseSet(t, wholeSuit("h")), next.Hand(2))
	require.Equal(t, parseSet(t, wholeSuit("s")), next.Hand(3))
	require.Equal(t, parseSet(t, wholeSuit("d")+"Rc")&^parseSet(t, "2d"), next.Hand(1))
	for text, reason := range map[string]president.Reason{
		"2:return=3h": president.ErrReturnSize, "0:return=3c4c": president.ErrReturnSize,
		"2:return=3c3h": president.ErrNotHeld, "0:return=3d": president.ErrNotHeld,
		"1:return=3d": president.ErrNotReturner, "3:return=3s4s": president.ErrNotReturner,
	} {
		requireRejected(t, s, text, reason)
	}
}

// The two returns may come in either order, with the same result, and neither affects the other's choices.
func TestP24_InEitherOrder(t *testing.T) {
	s := afterDeal(t, afterRounds(t, "4x2+last", "2013"), suitPerSeat)
	require.Equal(t, cards.SeatsOf(0, 2), s.Pending())
	one, other := afterActions(t, s, "2:return=3h4h"), afterActions(t, s, "0:return=Rc")
	require.Equal(t, cards.SeatsOf(0), one.Pending())
	require.Equal(t, cards.SeatsOf(2), other.Pending())
	require.Equal(t, legalStrings(s, 0), legalStrings(one, 0))
	require.Equal(t, legalStrings(s, 2), legalStrings(other, 2))
	requireRejected(t, one, "2:return=5h6h", president.ErrReturned)

	one, events := applyActions(t, one, "0:return=Rc")
	require.Equal(t, []string{"0:returned(1)>1", "3:began=2"}, observationStrings(events, cards.Spectator))
	require.True(t, one == afterActions(t, other, "2:return=3h4h"))
	requireLead(t, one, 3)
}

// No seat may play until both returns are made, not even one that has made its own.
func TestP24_PlayWaitsForAllReturns(t *testing.T) {
	s := afterDeal(t, afterRounds(t, "4x2+last", "2013"), suitPerSeat)
	for _, text := range []string{"", "2:return=3h4h", "0:return=Rc"} {
		now := afterActions(t, s, text)
		for seat, letter := range []string{"c", "d", "h", "s"} {
			requireRejected(t, now, fmt.Sprintf("%d:play=6%v", seat, letter), president.ErrReturning)
			requireRejected(t, now, fmt.Sprintf("%d:pass", seat), president.ErrReturning)
		}
	}
	requireRejected(t, afterActions(t, s, "2:return=3h4h 0:return=Rc"), "2:return=5h6h", president.ErrNoReturn)
}

// ---- P25

func TestP25_AsManyCardsAsDealt(t *testing.T) {
	for _, l := range leaderCases {
		n := len(l.places)
		s := afterReturns(t, afterDeal(t, afterRounds(t, fmt.Sprintf("%dx2+last", n), l.places), perSeat(n, "*")))
		for seat := range cards.Seat(n) {
			require.Equal(t, s.Rules().HandSize(seat), s.Hand(seat).Len(), "seat %v of %d", seat, n)
		}
	}
}

// ---- P26

// The giver and the receiver see the exchanged cards; all others see only their number.
func TestP26_Observations(t *testing.T) {
	s, events := applyDeal(t, afterRounds(t, "4x3+last", "2013"), suitPerSeat)
	_, more := applyActions(t, s, bothReturns)
	events = append(events[4:], more[:2]...)
	public := []string{"3:gave(2)>2", "1:gave(1)>0", "2:returned(2)>3", "0:returned(1)>1"}
	first := []string{"3:gave=As2s>2", "1:gave(1)>0", "2:returned=3h4h>3", "0:returned(1)>1"}
	second := []string{"3:gave(2)>2", "1:gave=2d>0", "2:returned(2)>3", "0:returned=2d>1"}
	for viewer, want := range map[cards.Seat][]string{
		0: second, 1: second, 2: first, 3: first, 4: public, cards.Spectator: public, cards.Chance: public, -128: public,
	} {
		require.Equal(t, want, observationStrings(events, viewer), "seat %v", viewer)
	}
}

// exchangeInfo is the information that a View exposes about the exchange.
type exchangeInfo struct {
	partner                        cards.Seat
	gave, got                      string
	known0, known1, known2, known3 string
	text                           string // the last field of View.String
}

func exchangeInfoOf(v president.View) exchangeInfo {
	fields := strings.Fields(v.String())
	return exchangeInfo{
		v.Partner(), formatSet(v.Gave()), formatSet(v.Got()),
		formatSet(v.Known(0)), formatSet(v.Known(1)), formatSet(v.Known(2)), formatSet(v.Known(3)), fields[len(fields)-1],
	}
}

// A View exposes only the exchange between the viewer and its partner. A card leaves Known when it is played, but stays
// in Gave and Got.
func TestP26_Views(t *testing.T) {
	s := afterDeal(t, afterRounds(t, "4x3+last", "2013"), suitPerSeat)
	hand := func(seat cards.Seat) string { return formatSet(s.Hand(seat)) }
	nothing := exchangeInfo{cards.Nobody, "-", "-", "-", "-", "-", "-", "-"}

	// While returns are due.
	require.Equal(t, exchangeInfo{1, "-", "2d", hand(0), "-", "-", "-", "2d>-"}, exchangeInfoOf(s.View(0)))
	require.Equal(t, exchangeInfo{0, "2d", "-", "2d", hand(1), "-", "-", "2d>-"}, exchangeInfoOf(s.View(1)))
	require.Equal(t, exchangeInfo{3, "-", "As2s", "-", "-", hand(2), "-", "As2s>-"}, exchangeInfoOf(s.View(2)))
	require.Equal(t, exchangeInfo{2, "As2s", "-", "-", "-", "As2s", hand(3), "As2s>-"}, exchangeInfoOf(s.View(3)))
	require.Equal(t, nothing, exchangeInfoOf(s.View(cards.Spectator)))

	// Seat 2 has returned its cards, which the other pair does not see.
	s = afterActions(t, s, "2:return=3h4h")
	require.Equal(t, exchangeInfo{1, "-", "2d", hand(0), "-", "-", "-", "2d>-"}, exchangeInfoOf(s.View(0)))
	require.Equal(t, exchangeInfo{3, "3h4h", "As2s", "-", "-", hand(2), "3h4h", "As2s>3h4h"}, exchangeInfoOf(s.View(2)))

	// Both seats have returned cards. Seat 0 returned the card that it received.
	s = afterActions(t, s, "0:return=2d")
	require.Equal(t, exchangeInfo{1, "2d", "2d", hand(0), "2d", "-", "-", "2d>2d"}, exchangeInfoOf(s.View(0)))
	require.Equal(t, exchangeInfo{0, "2d", "2d", "-", hand(1), "-", "-", "2d>2d"}, exchangeInfoOf(s.View(1)))
	require.Equal(t, exchangeInfo{3, "3h4h", "As2s", "-", "-", hand(2), "3h4h", "As2s>3h4h"}, exchangeInfoOf(s.View(2)))
	require.Equal(t, exchangeInfo{2, "As2s", "3h4h", "-", "-", "As2s", hand(3), "As2s>3h4h"}, exchangeInfoOf(s.View(3)))
	require.Equal(t, nothing, exchangeInfoOf(s.View(cards.Spectator)))

	// When an exchanged card is played, other seats do not learn that it was exchanged.
	s = afterActions(t, s, "3:play=3h 0:pass")
	require.Equal(t, exchangeInfo{3, "3h4h", "As2s", "-", "-", hand(2), "4h", "As2s>3h4h"}, exchangeInfoOf(s.View(2)))
	require.Equal(t, exchangeInfo{1, "2d", "2d", hand(0), "2d", "-", "-", "2d>2d"}, exchangeInfoOf(s.View(0)))
	s = afterActions(t, s, "1:play=2d")
	require.Equal(t, exchangeInfo{1, "2d", "2d", hand(0), "-", "-", "-", "2d>2d"}, exchangeInfoOf(s.View(0)))
	s = afterActions(t, s, "2:pass 3:pass 1:play=3d 2:play=2s")
	require.Equal(t, exchangeInfo{2, "As2s", "3h4h", "-", "-", "As", hand(3), "As2s>3h4h"}, exchangeInfoOf(s.View(3)))
	require.Equal(t, nothing, exchangeInfoOf(s.View(cards.Spectator)))
}

// The exchange stays private after the round or the match ends. The next deal clears it from the views.
func TestP26_AfterTheEndAndInLaterRounds(t *testing.T) {
	for _, rules := range []string{"4x2+last", "4x3+last"} {
		s := afterPassiveRound(t, afterActions(t, afterDeal(t, afterRounds(t, rules, "2013"), suitPerSeat), bothReturns))
		for viewer, want := range map[cards.Seat][2]string{
			0: {"2d", "2d"}, 1: {"2d", "2d"}, 2: {"3h4h", "As2s"}, 3: {"As2s", "3h4h"}, cards.Spectator: {"-", "-"},
		} {
			v := s.View(viewer)
			require.Equal(t, want, [2]string{formatSet(v.Gave()), formatSet(v.Got())}, "seat %v", viewer)
		}
		if s.Phase() == president.Dealing {
			s = afterActions(t, s, s.Shuffled(nil)[0].String())
			for viewer := range cards.Seat(4) {
				v := s.View(viewer)
				require.Zero(t, v.Gave()|v.Got()|v.Known((viewer+1)%4)|v.Known((viewer+3)%4))
				require.Equal(t, cards.Nobody, v.Partner())
			}
		}
	}
}

// ---- P27

// requireViews asserts each viewer's View.String and View.Unseen.
func requireViews(t *testing.T, s president.State, want map[cards.Seat][2]string) {
	t.Helper()
	for viewer, want := range want {
		v := s.View(viewer)
		require.Equal(t, want, [2]string{v.String(), formatSet(v.Unseen())}, "seat %v", viewer)
	}
}

// Seat 1 has passed, and it is seat 0's turn. Seat 3 is out and sees no more than a spectator.
func TestP27_InATrick(t *testing.T) {
	s := afterActions(t, endgame(t, "4x3+last 4c9cRc/3cDc/3dVc3h/- 0 3"), "0:play=4c 1:pass 2:play=Vc")
	tail := fmt.Sprintf(" %v/%v/%v/%v 2=Vc 0 1 n 3 - 0/0/0/0 -",
		formatSet(s.Shown(0)), formatSet(s.Shown(1)), formatSet(s.Shown(2)), formatSet(s.Shown(3)))
	requireViews(t, s, map[cards.Seat][2]string{
		cards.Spectator: {"president/1 4x3+last 1:playing 2/2/2/0" + tail, "3c3d3h9cDcRc"},
		0:               {"president/1 4x3+last 1:playing 9cRc/2/2/0" + tail, "3c3d3hDc"},
		1:               {"president/1 4x3+last 1:playing 2/3cDc/2/0" + tail, "3d3h9cRc"},
		3:               {"president/1 4x3+last 1:playing 2/2/2/-" + tail, "3c3d3h9cDcRc"},
	})
	require.Equal(t, []int{2, 2, 2, 0}, []int{s.View(1).Count(0), s.View(1).Count(1), s.View(1).Count(2), s.View(1).Count(3)})
}

// Seat 2 has yet to return cards. Apart from their own hands and exchanges (P26), all seats see the same.
func TestP27_WhileCardsAreReturned(t *testing.T) {
	s := afterActions(t, afterDeal(t, afterRounds(t, "4x3-president", "2013"), suitPerSeat), "0:return=2c")
	const head, tail = "president/1 4x3-president 2:returning ", " - - - - n - 2013 3/2/4/1 "
	hand0, hand3 := strings.TrimSuffix(wholeSuit("c"), "2c")+"2d", strings.TrimSuffix(wholeSuit("s"), "As2s")
	requireViews(t, s, map[cards.Seat][2]string{
		cards.Spectator: {head + "13/13/15/11" + tail + "-", formatSet(cards.Deck)},
		0:               {head + formatSet(parseSet(t, hand0)) + "/13/15/11" + tail + "2d>2c", formatSet(cards.Deck &^ parseSet(t, hand0+"2c"))},
		2:               {head + "13/13/" + formatSet(s.Hand(2)) + "/11" + tail + "As2s>-", formatSet(cards.Deck &^ s.Hand(2))},
		3:               {head + "13/13/15/" + hand3 + tail + "As2s>-", formatSet(cards.Deck &^ parseSet(t, wholeSuit("s")))},
	})
}

// After the match, other viewers see only the size of the last hand, although they can deduce its cards from Unseen.
func TestP27_AfterTheEnd(t *testing.T) {
	s := afterActions(t, endgame(t, "3x1+last 7c7d7h7s/6c/6d9c 0"), "0:play=7c7d7h7s 1:pass 2:pass 1:play=6c")
	tail := fmt.Sprintf(" %v/%v/%v - - - n 012 - 3/2/1 -", formatSet(s.Shown(0)), formatSet(s.Shown(1)), formatSet(s.Shown(2)))
	requireViews(t, s, map[cards.Seat][2]string{
		cards.Spectator: {"president/1 3x1+last 1:over 0/0/2" + tail, "6d9c"},
		1:               {"president/1 3x1+last 1:over 0/-/2" + tail, "6d9c"},
		2:               {"president/1 3x1+last 1:over 0/0/6d9c" + tail, "-"},
	})
}

// A seat that is not a player gets the spectator's views and observations.
func TestP27_UnknownSeatsAreSpectators(t *testing.T) {
	record := completeRecord(t)
	public, err := record.For(cards.Spectator)
	require.NoError(t, err)
	for n := -128; n <= 127; n++ {
		transcript, err := record.For(cards.Seat(n))
		require.NoError(t, err)
		require.Equal(t, n < 0 || n > 3, slices.Equal(public.Observations, transcript.Observations), "seat %d", n)
		require.Equal(t, n < 0 || n > 3, public.View == transcript.View, "seat %d", n)
	}
}

// In a round without an exchange, every seat observes all events in full, except for the hands dealt to others.
func TestP27_Observations(t *testing.T) {
	_, events := applyDeal(t, newState(t, "4x1+last"), suitPerSeat)
	require.Equal(t, []string{"0:dealt(13)", "1:dealt(13)", "2:dealt=" + wholeSuit("h"), "3:dealt(13)", "0:began=1"}, observationStrings(events, 2))
	require.Equal(t, "2:dealt(13)", events[2].For(cards.Spectator).String())

	s := endgame(t, "3x1+last 7c7d7h7sRc/5c6c/6d8c9c 0")
	_, events = applyActions(t, s, "0:play=7c7d7h7s 1:pass 2:pass 0:play=Rc 1:play=6c 2:pass 1:play=5c")
	for viewer := cards.Seat(-3); viewer < 4; viewer++ {
		require.Equal(t, "0:played=7c7d7h7s 0:revolution 1:passed 2:passed 0:trick_ended>0 0:played=Rc 0:went_out=1 "+
			"1:played=6c 2:passed 1:trick_ended>1 1:played=5c 1:went_out=2 round_ended=012 ended",
			strings.Join(observationStrings(events, viewer), " "))
	}
}

// ---- P28

// Bots are outside this package and get only a View. Its legal actions are enough to play a match to the end.
func TestP28_AViewIsEnoughToPlay(t *testing.T) {
	s := newState(t, "5x3+president")
	for i := 0; s.Phase() != president.Over; i++ {
		seat := s.Pending().First()
		if seat == cards.Chance {
			s = afterActions(t, s, s.Shuffled(nil)[0].String())
			continue
		}
		offered := s.View(seat).AppendLegal(nil)
		s = afterActions(t, s, offered[i%len(offered)].String())
	}
}
