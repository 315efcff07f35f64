package presidenttest

import (
	"math/bits"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// effects is the set of rules that take effect on one action, and of the circumstances that could alter them. Ports
// tend to have bugs where two of them coincide.
type effects uint64

const (
	// A play or a pass.
	leads         effects = 1 << iota // P7
	passes                            // P8
	playsPair                         // P7
	playsTriple                       // P7
	playsFour                         // P16: with revolution off
	reverses                          // P13, P14
	inRevolution                      // P13: the order was reversed before the action
	opens                             // H1: the first set of the match
	passHolds                         // P9: an earlier pass remains in effect
	clearsPasses                      // H2
	duringSkip                        // H3: a seat is skipped
	equals                            // H3: with EqualAnswers
	equalSkips                        // H3: with EqualSkips
	nextPassed                        // the next seat with cards had passed
	nextOut                           // the next seat is out
	playsEnder                        // H4
	goesOut                           // P17
	outOnHighest                      // H5
	outOnLowest                       // H5: the rank that is the highest in the other order
	outOnEnder                        // H5
	afterPenalty                      // H5: a seat has already been penalized
	endsTrick                         // P10: nobody is left to follow
	winnerOut                         // P11
	leaderSatOut                      // P11: the next leader had passed or was skipped
	endsRound                         // P18, before another round
	endsMatch                         // P21
	tiedStandings                     // P21

	// In a later round, the last deal or the last return.
	lastLeads       // P5
	presidentLeads  // P5
	seat0Leads      // P5
	laterOpener     // H1: a seat other than the leader holds the 3 of clubs
	exchangesTwo    // P22
	exchangesOne    // H6
	exchangesNone   // H6
	threePlayers    // P22
	tiedGift        // P23: suits decide which cards are given
	returnsGift     // P24
	viceReturnsLast // P24: the President has returned first

	numEffects = iota
)

var effectName = [numEffects]string{
	"a lead", "a pass", "a pair", "three of a kind", "four of a kind without revolution", "a revolution", "the reversed order",
	"the opening set", "a pass in effect", "lifted passes", "a skip in effect", "an equal set", "an equal set that skips",
	"a next seat that passed", "a next seat that is out", "a trick-ending rank", "going out", "out on the highest rank",
	"out on the lowest rank", "out on a trick-ending rank", "an earlier penalty", "the end of the trick", "a winner that is out",
	"a leader that passed or was skipped", "the end of the round", "the end of the match", "tied standings",
	"the last place leads", "the President leads", "seat 0 leads", "the 3 of clubs in a later round", "an exchange of two",
	"an exchange of one", "no exchange", "three players", "a tie among the best cards", "a returned gift", "the Vice-President returns last",
}

// effectClause is the clause of each effect.
var effectClause = [numEffects]president.Clause{
	president.P7, president.P8, president.P7, president.P7, president.P16, president.P13, president.P13,
	president.H1, president.P9, president.H2, president.H3, president.H3, president.H3,
	president.P9, president.P17, president.H4, president.P17, president.H5,
	president.H5, president.H5, president.H5, president.P10, president.P11,
	president.P11, president.P18, president.P21, president.P21,
	president.P5, president.P5, president.P5, president.H1, president.P22,
	president.H6, president.H6, president.P22, president.P23, president.P24, president.P24,
}

// when returns e if the condition holds, and otherwise no effects.
func (e effects) when(condition bool) effects {
	if condition {
		return e
	}
	return 0
}

// first returns the index of the first effect in e.
func (e effects) first() int { return bits.TrailingZeros64(uint64(e)) }

// effectsOf returns the effects of a legal action under the rules r, given the states before and after it.
func effectsOf(r *president.Rules, before *president.State, a president.Action, after *president.State) effects {
	if a.Kind() == president.KindDeal || a.Kind() == president.KindReturn {
		return setupEffects(r, before, a, after)
	}
	seat, set := a.Seat(), a.Cards()
	top, winner := before.Top()
	passed, places := before.Passed(), before.Places()
	next := (seat + 1) % cards.Seat(r.Players)
	e := leads.when(top == 0) | passes.when(set == 0) | inRevolution.when(before.Reversed()) |
		duringSkip.when(before.Skipped() != cards.Nobody) | passHolds.when(passed != 0 && (set == 0 || !r.Reenter)) |
		nextOut.when(places.Of(next) != 0) | nextPassed.when(passed != 0 && passed.Has(nextWithCards(before, r.Players, seat))) |
		afterPenalty.when(places.At(r.Players) != cards.Nobody)
	if set != 0 {
		winner = seat
		rank, size := set.Lowest().Rank(), set.Len()
		equal, ender := top.OfRank(rank) != 0, r.Enders.Has(rank)
		e |= playsPair.when(size == 2) | playsTriple.when(size == 3) | playsFour.when(size == 4 && !r.Revolution) |
			reverses.when(size == 4 && r.Revolution) | opens.when(before.Beats().Len() == 1) | clearsPasses.when(passed != 0 && r.Reenter) |
			equals.when(equal && r.Equal == president.EqualAnswers) | equalSkips.when(equal && r.Equal == president.EqualSkips) |
			playsEnder.when(ender)
		if set == before.Hand(seat) {
			highest, lowest := cards.Two, cards.Three
			if before.Reversed() {
				highest, lowest = lowest, highest
			}
			e |= goesOut | (outOnHighest.when(rank == highest) | outOnLowest.when(rank == lowest) | outOnEnder.when(ender)).when(r.Penalty)
		}
	}
	switch now, _ := after.Top(); {
	case after.Phase() == president.Dealing:
		e |= endsRound
	case after.Phase() == president.Over:
		e |= endsMatch | tiedStandings.when(hasTie(after))
	case now == 0:
		leader := after.Turn()
		e |= endsTrick.when(e&playsEnder == 0) | winnerOut.when(leader != winner) |
			leaderSatOut.when(leader != winner && (passed.Has(leader) || leader == before.Skipped()))
	}
	return e
}

// setupEffects returns the effects of a deal or a return.
func setupEffects(r *president.Rules, before *president.State, a president.Action, after *president.State) effects {
	if after.Round() < 2 || after.Phase() == president.Dealing || a.Kind() == president.KindReturn && after.Phase() != president.Playing {
		return 0
	}
	e := exchangesTwo<<r.Exchange | threePlayers.when(r.Players == 3)
	if after.Phase() == president.Returning {
		for taker := range after.Pending().All() {
			view := after.View(taker)
			e |= tiedGift.when(after.Hand(view.Partner()).OfRank(view.Got().Lowest().Rank()) != 0)
		}
		return e
	}
	if a.Kind() == president.KindReturn {
		e |= returnsGift.when(a.Cards()&before.View(a.Seat()).Got() != 0) | viceReturnsLast.when(before.Role(a.Seat()) == president.VicePresident)
	}
	return e | lastLeads.when(r.Leader == president.LeaderLast) | presidentLeads.when(r.Leader == president.LeaderPresident) |
		seat0Leads.when(r.Leader == president.LeaderSeat0) |
		laterOpener.when(r.Opener == president.OpenerThree && !after.Hand(after.Turn()).Has(threeOfClubs))
}

// hasTie reports whether two seats have equal points.
func hasTie(s *president.State) bool {
	for seat := range cards.Seat(s.Rules().Players) {
		for other := range seat {
			if s.Points(seat) == s.Points(other) {
				return true
			}
		}
	}
	return false
}

// pairs records which effects have coincided: row i contains every effect that has occurred together with effect i.
type pairs [numEffects]effects

func (p *pairs) add(e effects) {
	for rest := e; rest != 0; rest &= rest - 1 {
		p[rest.first()] |= e
	}
}

// countMissing returns the number of pairs in e that p does not contain, counting each in both orders.
func (p *pairs) countMissing(e effects) (n int) {
	for rest := e; rest != 0; rest &= rest - 1 {
		n += bits.OnesCount64(uint64(e &^ p[rest.first()]))
	}
	return n
}

// all yields the indexes of each pair once, including each effect with itself.
func (p *pairs) all(yield func(i, j int) bool) {
	for i, row := range p {
		for row &= effects(1)<<(i+1) - 1; row != 0; row &= row - 1 {
			if !yield(i, row.first()) {
				return
			}
		}
	}
}
