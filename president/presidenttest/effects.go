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

// effectTexts describes each effect in vectors and reports.
var effectTexts = map[effects]effectText{
	leads:           {"a lead", president.P7},
	passes:          {"a pass", president.P8},
	playsPair:       {"a pair", president.P7},
	playsTriple:     {"three of a kind", president.P7},
	playsFour:       {"four of a kind without revolution", president.P16},
	reverses:        {"a revolution", president.P13},
	inRevolution:    {"the reversed order", president.P13},
	opens:           {"the opening set", president.H1},
	passHolds:       {"a pass in effect", president.P9},
	clearsPasses:    {"lifted passes", president.H2},
	duringSkip:      {"a skip in effect", president.H3},
	equals:          {"an equal set", president.H3},
	equalSkips:      {"an equal set that skips", president.H3},
	nextPassed:      {"a next seat that passed", president.P9},
	nextOut:         {"a next seat that is out", president.P17},
	playsEnder:      {"a trick-ending rank", president.H4},
	goesOut:         {"going out", president.P17},
	outOnHighest:    {"out on the highest rank", president.H5},
	outOnLowest:     {"out on the lowest rank", president.H5},
	outOnEnder:      {"out on a trick-ending rank", president.H5},
	afterPenalty:    {"an earlier penalty", president.H5},
	endsTrick:       {"the end of the trick", president.P10},
	winnerOut:       {"a winner that is out", president.P11},
	leaderSatOut:    {"a leader that passed or was skipped", president.P11},
	endsRound:       {"the end of the round", president.P18},
	endsMatch:       {"the end of the match", president.P21},
	tiedStandings:   {"tied standings", president.P21},
	lastLeads:       {"the last place leads", president.P5},
	presidentLeads:  {"the President leads", president.P5},
	seat0Leads:      {"seat 0 leads", president.P5},
	laterOpener:     {"the 3 of clubs in a later round", president.H1},
	exchangesTwo:    {"an exchange of two", president.P22},
	exchangesOne:    {"an exchange of one", president.H6},
	exchangesNone:   {"no exchange", president.H6},
	threePlayers:    {"three players", president.P22},
	tiedGift:        {"a tie among the best cards", president.P23},
	returnsGift:     {"a returned gift", president.P24},
	viceReturnsLast: {"the Vice-President returns last", president.P24},
}

type effectText struct {
	name   string
	clause president.Clause
}

// firstText returns the description of the first effect in e.
func (e effects) firstText() effectText { return effectTexts[1<<e.first()] }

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
	e := positionEffects(r, before, a.Seat())
	if a.Kind() == president.KindPass {
		e |= passes | passHolds.when(before.Passed() != 0)
	} else {
		e |= playEffects(r, before, a.Cards())
		e |= goingOutEffects(r, before, a)
	}
	switch {
	case after.Phase() == president.Dealing:
		e |= endsRound
	case after.Phase() == president.Over:
		e |= endsMatch | tiedStandings.when(hasTie(after))
	case isLead(after):
		e |= endsTrick.when(e&playsEnder == 0)
		e |= nextLeaderEffects(before, a, after.Turn())
	}
	return e
}

// positionEffects returns the circumstances in which a seat plays or passes.
func positionEffects(r *president.Rules, s *president.State, seat cards.Seat) effects {
	passed, places := s.Passed(), s.Places()
	return leads.when(isLead(s)) |
		inRevolution.when(s.Reversed()) |
		duringSkip.when(s.Skipped() != cards.Nobody) |
		nextOut.when(places.Of(seatAfter(seat, r.Players)) != 0) |
		nextPassed.when(passed != 0 && passed.Has(nextWithCards(s, r.Players, seat))) |
		afterPenalty.when(hasPenalty(places, r.Players))
}

// playEffects returns the effects of a set on the trick.
func playEffects(r *president.Rules, s *president.State, set cards.Set) effects {
	top, _ := s.Top()
	rank, size := set.Lowest().Rank(), set.Len()
	equalsTop := top.OfRank(rank) != 0
	hasPasses := s.Passed() != 0
	return playsPair.when(size == 2) |
		playsTriple.when(size == 3) |
		playsFour.when(size == 4 && !r.Revolution) |
		reverses.when(size == 4 && r.Revolution) |
		opens.when(mustOpenWithThree(s)) |
		passHolds.when(hasPasses && !r.Reenter) |
		clearsPasses.when(hasPasses && r.Reenter) |
		equals.when(equalsTop && r.Equal == president.EqualAnswers) |
		equalSkips.when(equalsTop && r.Equal == president.EqualSkips) |
		playsEnder.when(r.Enders.Has(rank))
}

// goingOutEffects returns the effects of a play on its seat's place.
func goingOutEffects(r *president.Rules, s *president.State, a president.Action) effects {
	if a.Cards() != s.Hand(a.Seat()) {
		return 0
	}
	if !r.Penalty {
		return goesOut
	}
	highest, lowest := cards.Two, cards.Three
	if s.Reversed() {
		highest, lowest = lowest, highest
	}
	rank := a.Cards().Lowest().Rank()
	return goesOut | outOnHighest.when(rank == highest) | outOnLowest.when(rank == lowest) | outOnEnder.when(r.Enders.Has(rank))
}

// nextLeaderEffects returns the effects that selected the leader after an action that ended the trick.
func nextLeaderEffects(before *president.State, a president.Action, leader cards.Seat) effects {
	winner := a.Seat()
	if a.Kind() == president.KindPass {
		_, winner = before.Top()
	}
	if leader == winner {
		return 0
	}
	return winnerOut | leaderSatOut.when(before.Passed().Has(leader) || leader == before.Skipped())
}

// setupEffects returns the effects of a deal or a return. Only the last of each has any, and only in later rounds.
func setupEffects(r *president.Rules, before *president.State, a president.Action, after *president.State) effects {
	endsPhase := after.Phase() != before.Phase()
	if after.Round() < 2 || !endsPhase {
		return 0
	}
	e := exchangesTwo.when(r.Exchange == president.ExchangeTwo) |
		exchangesOne.when(r.Exchange == president.ExchangeOne) |
		exchangesNone.when(r.Exchange == president.ExchangeNone) |
		threePlayers.when(r.Players == 3)
	if after.Phase() == president.Returning {
		return e | tiedGift.when(hasTiedGift(after))
	}
	if a.Kind() == president.KindReturn {
		e |= returnsGift.when(a.Cards()&before.View(a.Seat()).Got() != 0)
		e |= viceReturnsLast.when(before.Role(a.Seat()) == president.VicePresident)
	}
	return e | firstLeaderEffects(r, after)
}

// firstLeaderEffects returns the effects that selected the first leader of a later round.
func firstLeaderEffects(r *president.Rules, s *president.State) effects {
	return lastLeads.when(r.Leader == president.LeaderLast) |
		presidentLeads.when(r.Leader == president.LeaderPresident) |
		seat0Leads.when(r.Leader == president.LeaderSeat0) |
		laterOpener.when(r.Opener == president.OpenerThree && !s.Hand(s.Turn()).Has(threeOfClubs))
}

// hasTiedGift reports whether, before the returns, a giver has kept a card of a rank that it gave.
func hasTiedGift(s *president.State) bool {
	for taker := range s.Pending().All() {
		view := s.View(taker)
		if s.Hand(view.Partner()).OfRank(view.Got().Lowest().Rank()) != 0 {
			return true
		}
	}
	return false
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

// has reports whether the effects with the indexes i and j have coincided.
func (p *pairs) has(i, j int) bool { return p[i]&(1<<j) != 0 }

// merge adds all pairs of other.
func (p *pairs) merge(other *pairs) {
	for i, row := range other {
		p[i] |= row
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
		for rest := row; rest != 0 && rest.first() <= i; rest &= rest - 1 {
			if !yield(i, rest.first()) {
				return
			}
		}
	}
}
