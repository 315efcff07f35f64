package presidenttest

import (
	"math/rand/v2"
	"slices"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// Case generates rules and a finished match for a property test. Most cases combine several house rules, and play is
// steered toward the actions on which two rules take effect at once, such as going out on a revolution or a skip next to
// a seat that has passed. A run of 100 cases contains each such pair with a probability of at least 95%.
//
// Case calls pick four times, so a testing library has few draws to print. Shrink a failing case with [Minimize].
//
// With a nil pick, every call returns the same match.
func Case(pick func(n int) int) president.Record { return restrictedCase(nil, pick) }

// restrictedCase generates a case whose rules have been passed through restrict, if that is not nil.
func restrictedCase(restrict func(president.Rules) president.Rules, pick func(n int) int) president.Record {
	var seed uint64
	for range 4 {
		seed = seed<<8 | uint64(cards.Pick(pick, 256))
	}
	random := rand.New(rand.NewPCG(seed, 0)).IntN
	rules := caseRules(random)
	if restrict != nil {
		rules = restrict(rules)
	}
	g, err := newGame(rules, random)
	if err != nil {
		return president.Record{Rules: rules}
	}
	var covered pairs
	for g.inProgress() {
		g.playRarestRound(&covered)
	}
	return g.record()
}

// longCase generates a match of many rounds. The first are random. To save time, the others are dealt and played in sets.
func longCase(rules president.Rules, pick func(n int) int) president.Record {
	const randomRounds = 20
	g, err := newGame(rules, rand.New(rand.NewPCG(uint64(cards.Pick(pick, 256)), 0)).IntN)
	if err != nil {
		return president.Record{Rules: rules}
	}
	var brief strategies
	for seat := range brief {
		brief[seat] = []preference{preferWholeRank, preferPass}
	}
	for g.inProgress() {
		if g.state.Round() < randomRounds {
			g.playRound(g.state.Shuffled(g.pick), strategies{}, nil)
		} else {
			g.playRound(g.dealSets(4), brief, nil)
		}
	}
	return g.record()
}

// caseRules generates rules. A house rule replaces an official clause, so one case in eight has no house rules.
func caseRules(pick func(n int) int) president.Rules {
	r := president.Rules{
		Players:    president.MinPlayers + pick(president.MaxPlayers-president.MinPlayers+1),
		Rounds:     oneOf(pick, 1, 2, 2, 2, 3, 3),
		Revolution: pick(3) > 0,
		Leader:     president.Leader(pick(3)),
	}
	if pick(8) == 0 {
		return r
	}
	const (
		never, answers, skips = president.EqualNever, president.EqualAnswers, president.EqualSkips
		two, one, none        = president.ExchangeTwo, president.ExchangeOne, president.ExchangeNone
	)
	r.Opener = oneOf(pick, president.OpenerSeat0, president.OpenerThree, president.OpenerThree)
	r.Reenter = pick(5) < 3
	r.Penalty = pick(5) > 0
	r.Equal = oneOf(pick, never, answers, answers, skips, skips, skips, skips)
	r.Enders = oneOf(pick, 0, 0, threes, threes, twos, eights, eights, eightsAndTwos, eightsAndTwos, fivesTensKings)
	r.Exchange = oneOf(pick, two, two, two, one, one, none, none)
	return r
}

// candidates is the number of times that each round is played, of which one is kept.
const candidates = 48

// rarePairs lists the pairs that get extra weight, because they are much rarer than once among the candidates.
var rarePairs = [...]effects{
	duringSkip | endsRound, duringSkip | tiedStandings, duringSkip | outOnLowest, endsTrick | clearsPasses,
	playsFour | opens, playsFour | endsTrick, playsFour | tiedStandings, leaderSatOut | outOnLowest,
}

// playRarestRound plays the next round many times, and keeps the one with the rarest pairs of effects that the match
// has not covered yet. The rarity of a pair is estimated from those same rounds.
func (g *game) playRarestRound(covered *pairs) {
	var rounds [candidates]candidateRound
	var counts pairCounts
	for k := range rounds {
		round := &rounds[k]
		round.game = game{rules: g.rules, state: g.state, pick: g.pick, actions: make([]president.Action, 0, 128)}
		round.playSteered(&round.seen)
		counts.add(&round.seen)
	}
	best := counts.rarest(rounds[:], covered)
	covered.merge(&best.seen)
	g.state = best.state
	g.actions = append(g.actions, best.actions...)
	g.broken = best.broken
}

// candidateRound is one way to play the next round. Its game has only that round's actions.
type candidateRound struct {
	game
	seen pairs
}

// pairCounts contains the number of candidates in which each pair of effects occurs.
type pairCounts [numEffects][numEffects]int

func (c *pairCounts) add(seen *pairs) {
	for i, j := range seen.all {
		c[i][j]++
	}
}

// rarest returns the first of the rounds whose uncovered pairs have the highest total rarity.
func (c *pairCounts) rarest(rounds []candidateRound, covered *pairs) *candidateRound {
	best, bestScore := &rounds[0], 0
	for k := range rounds {
		score := 0
		for i, j := range rounds[k].seen.all {
			if !covered.has(i, j) {
				score += c.rarity(i, j)
			}
		}
		if score > bestScore {
			best, bestScore = &rounds[k], score
		}
	}
	return best
}

// rarity returns the value of a pair that has occurred, which falls with the square of its count.
func (c *pairCounts) rarity(i, j int) int {
	const valueOfUnique, rareFactor = 1 << 20, 16
	value := valueOfUnique / (c[i][j] * c[i][j])
	if slices.Contains(rarePairs[:], (1<<i)|(1<<j)) {
		return rareFactor * value
	}
	return value
}
