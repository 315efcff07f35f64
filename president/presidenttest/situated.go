package presidenttest

// This file generates a match that contains a Situation.

import (
	"errors"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// The errors of [Situated].
var (
	ErrSituation  = errors.New("presidenttest: unknown situation")
	ErrRevolution = errors.New("presidenttest: the situation requires Rules.Revolution")
	ErrOneRound   = errors.New("presidenttest: the situation requires an exchange; set Rules.Rounds to 2 or more")
	ErrHouse      = errors.New("presidenttest: could not produce the situation under these house rules")
)

// Situated generates a legal match in which the situation occurs at least once. It returns [ErrSituation] for an
// unknown situation, [ErrRevolution] or [ErrOneRound] if the rules exclude it, or the error from r.Validate. Otherwise
// it always succeeds under the official rules; with house rules (H1 to H6) it may return [ErrHouse].
//
// It picks a round and retries it with biased play (see [Match]) until the situation occurs, falling back to a
// constructed deal and forced play. The other rounds also use biased play. A call takes less than a millisecond.
//
// With a nil pick, every call returns the same match.
func Situated(r president.Rules, situation Situation, pick func(n int) int) (president.Record, error) {
	g, err := playToward(r, situation, pick)
	if err == nil && situation == ReversedExchange && !g.contains(endsReversedBeforeExchange) {
		err = ErrHouse
	}
	if err != nil {
		return president.Record{Rules: r}, err
	}
	return g.record(), nil
}

// playToward is like Situated, except that a last round that ends reversed counts as a ReversedExchange. The seeded
// output of Match depends on that.
func playToward(r president.Rules, situation Situation, pick func(n int) int) (*game, error) {
	g, err := newGame(r, pick)
	if err == nil {
		err = situation.checkPossible(r)
	}
	if err != nil {
		return nil, err
	}
	round := g.pickRound(situation)
	for g.inProgress() {
		if g.state.Round()+1 == round {
			g.playSituation(situation)
		} else {
			g.playRound(g.biasedDeal(), g.pickStrategies(), nil)
		}
	}
	// House rules can defeat a plan. The situations within the exchange need no plan, and occurs cannot detect them.
	canFail := hasHouseRules(r) && !situation.isWithinExchange()
	if canFail && !g.contains(situation.occurs) {
		return nil, ErrHouse
	}
	return g, nil
}

// endsReversedBeforeExchange detects the end of a round in the reversed order, unless it is the last round.
func endsReversedBeforeExchange(before, after president.State, a president.Action) bool {
	return ReversedExchange.occurs(before, after, a) && after.Phase() != president.Over
}

// checkPossible returns an error if the situation is unknown or the rules exclude it.
func (sit Situation) checkPossible(r president.Rules) error {
	switch {
	case sit == 0 || sit >= numSituations:
		return ErrSituation
	case sit.needsRevolution() && !r.Revolution:
		return ErrRevolution
	case sit.needsExchange() && r.Rounds < 2:
		return ErrOneRound
	case sit.needsExchange() && r.Exchange != president.ExchangeTwo: // H6
		return ErrHouse
	}
	return nil
}

// pickRound picks the round in which the situation is to occur.
func (g *game) pickRound(situation Situation) int {
	switch {
	case situation == ReversedExchange: // the exchange needs a following round
		return g.pickBetween(1, g.rules.Rounds-1)
	case situation.isWithinExchange():
		return g.pickBetween(2, g.rules.Rounds)
	}
	return g.pickBetween(1, g.rules.Rounds)
}

// contains reports whether detect matches any action so far.
func (g *game) contains(detect detector) bool {
	state, _ := president.New(g.rules)
	for _, a := range g.actions {
		next, _ := state.Next(a)
		if detect(state, next, a) {
			return true
		}
		state = next
	}
	return false
}

// maxTries is the number of attempts at a round before falling back to a plan.
const maxTries = 8

// playSituation plays a round in which the situation occurs, unless house rules prevent that.
func (g *game) playSituation(situation Situation) {
	switch situation {
	case TiesAmongBest:
		g.playRound(g.dealTies(), g.pickStrategies(), nil)
	case GiftsComeBack:
		bySeat := g.pickStrategies()
		bySeat[g.state.Places().At(1)] = []preference{preferReturningGift}
		g.playRound(g.biasedDeal(), bySeat, nil)
	default:
		if !g.tryBiasedRounds(situation) {
			g.playPlan(situation)
		}
	}
}

// tryBiasedRounds plays the next round until the situation occurs in it. After maxTries it reports false, and leaves the
// round unplayed.
func (g *game) tryBiasedRounds(situation Situation) bool {
	detect := g.pickDetector(situation)
	start := *g
	for range maxTries {
		deal, bySeat := g.biasToward(situation)
		if g.playRound(deal, bySeat, detect) {
			return true
		}
		*g = start
	}
	return false
}

// pickDetector returns a detector of the situation. For going out on a set, half of them accept only a set that follows
// another, which would otherwise be rare.
func (g *game) pickDetector(situation Situation) detector {
	mustFollow := cards.Pick(g.pick, 2) == 1
	if !mustFollow || !situation.isOutOnSet() {
		return situation.occurs
	}
	return func(before, after president.State, a president.Action) bool {
		return situation.occurs(before, after, a) && !isLead(&before)
	}
}

// biasToward picks a deal and strategies that make the situation likely.
func (g *game) biasToward(situation Situation) ([]president.Action, strategies) {
	deal, bySeat := g.biasedDeal(), g.pickStrategies() // even if they are replaced, the seeded output depends on these picks
	switch {
	case situation.startsWithFour():
		deal = g.dealSets(4)
	case situation.isOutOnSet():
		deal = g.dealSets(2)
		for seat := range bySeat {
			bySeat[seat] = oneOf(g.pick, wholeRankStrategies[:]...)
		}
	}
	return deal, bySeat
}

// wholeRankStrategies are strategies that tend to go out on a set.
var wholeRankStrategies = [...][]preference{
	{preferWholeRank},
	{preferWholeRank, preferPlay},
	{preferWholeRank, preferSingles},
	{preferWholeRank, preferSingles, preferPlay},
}
