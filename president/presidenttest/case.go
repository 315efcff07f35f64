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
		Players: president.MinPlayers + pick(president.MaxPlayers-president.MinPlayers+1), Rounds: [...]int{1, 2, 2, 2, 3, 3}[pick(6)],
		Revolution: pick(3) > 0, Leader: president.Leader(pick(3)),
	}
	if pick(8) == 0 {
		return r
	}
	r.Opener, r.Reenter, r.Penalty = president.Opener(min(pick(3), 1)), pick(5) < 3, pick(5) > 0
	r.Equal = president.Equal(min((pick(7)+1)/2, 2))
	r.Enders = [...]cards.Ranks{0, 0, enders[0], enders[0], enders[1], enders[2], enders[2], enders[3], enders[3], enders[4]}[pick(10)]
	r.Exchange = president.Exchange(max(pick(7)-1, 0) / 2)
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
	var rounds [candidates]struct {
		game
		pairs
	}
	var count [numEffects][numEffects]int
	for k := range rounds {
		round := &rounds[k]
		round.game = game{rules: g.rules, state: g.state, pick: g.pick, actions: make([]president.Action, 0, 128)}
		round.playSteered(&round.pairs)
		for i, j := range round.all {
			count[i][j]++
		}
	}
	best, bestScore := &rounds[0], 0
	for k := range rounds {
		score := 0
		for i, j := range rounds[k].all {
			if covered[i]&(1<<j) != 0 {
				continue
			}
			value := 1 << 20 / (count[i][j] * count[i][j])
			if slices.Contains(rarePairs[:], 1<<i|1<<j) {
				value *= 16
			}
			score += value
		}
		if score > bestScore {
			best, bestScore = &rounds[k], score
		}
	}
	for i, row := range best.pairs {
		covered[i] |= row
	}
	g.state, g.actions, g.broken = best.state, append(g.actions, best.actions...), best.broken
}

// playSteered deals and plays a round, and adds its effects to seen. Most rare effects come with a seat's last set, so
// each seat is dealt one to keep until the end.
func (g *game) playSteered(seen *pairs) {
	apply := func(a president.Action) {
		before := g.state
		g.apply(a)
		if !g.broken {
			seen.add(effectsOf(&g.rules, &before, a, &g.state))
		}
	}
	plan := steering{passWeight: 1 << g.pick(5), chain: g.pick(4) < int(g.rules.Equal)}
	plan.last = g.lastSets(plan.chain)
	for _, a := range g.dealAround(plan.last) {
		apply(a)
	}
	for legal := make([]president.Action, 0, 64); g.inProgress() && g.state.Phase() != president.Dealing; {
		seat := pickSeat(g.state.Pending(), g.pick)
		if g.pick(8) == 0 { // any suits
			legal = g.state.AppendLegal(legal[:0], seat)
		} else {
			legal = g.state.AppendDistinct(legal[:0], seat)
		}
		apply(plan.choose(&g.state, legal, g.pick))
	}
}

// steering is the plan for one round.
type steering struct {
	last       hands // the set that each seat keeps for its last play
	chain      bool  // the seats wait to go out one after another, on equal single cards
	passWeight int
}

// choose picks one of a seat's legal actions, by weight.
func (p *steering) choose(s *president.State, legal []president.Action, pick func(n int) int) (chosen president.Action) {
	if len(legal) == 0 {
		return chosen
	}
	seat := legal[0].Seat()
	hand, got := s.Hand(seat), cards.Set(0)
	top, _ := s.Top()
	if s.Phase() == president.Returning {
		got = s.View(seat).Got()
	}
	total := 0
	for _, a := range legal {
		set, weight := a.Cards(), 4
		rank := set.Lowest().Rank()
		switch {
		case set == 0:
			weight = p.passWeight
		case s.Beats().Len() == 1 && set.Len() == 4: // H1
			weight = 64
		case set&p.last[seat] != 0 && set != hand:
			weight = 0
		case top.OfRank(rank) != 0 || set == hand && s.Skipped() != cards.Nobody:
			weight = 64
		case set == hand && p.chain:
			weight = 1
		case set == hand || set&got != 0:
			weight = 32
		case set == hand.OfRank(rank):
			weight = 8
		}
		total += weight
		if total == 0 || weight > 0 && (total == weight || pick(total) < weight) {
			chosen = a
		}
	}
	return chosen
}

// lastSets picks the set that each seat keeps for its last play. It prefers the ranks that the rules treat specially, and
// the size and rank of the previous seat's set, so that one last set can follow another.
func (g *game) lastSets(chain bool) (h hands) {
	special := []cards.Rank{cards.Three, cards.Two, cards.Three}
	for rank := range g.rules.Enders.All() {
		special = append(special, rank)
	}
	rank, size := cards.Three, 1
	first := g.pick(g.rules.Players)
	for i := range g.rules.Players {
		switch k := g.pick(4); {
		case chain && i > 0 && k > 0 && h.undealt().OfRank(rank) != 0:
		case k < 2:
			rank = special[g.pick(len(special))]
		case k == 2 || i == 0:
			rank = ranks[g.pick(len(ranks))]
		}
		if !chain && (i == 0 || g.pick(2) == 0) {
			size = [...]int{1, 1, 2, 2, 3, 4, 4, 4}[g.pick(8)]
		}
		h[(first+i)%g.rules.Players] = g.pickCards(h.undealt().OfRank(rank), size)
	}
	return h
}

// pickCards picks n cards of a set, or all if it has fewer.
func (g *game) pickCards(set cards.Set, n int) cards.Set {
	for set.Len() > n {
		rest := set
		for range g.pick(set.Len()) {
			rest = rest.Without(rest.Lowest())
		}
		set = set.Without(rest.Lowest())
	}
	return set
}

// dealAround completes the partial hands h, and deals a random share of the remaining cards as sets of one rank.
func (g *game) dealAround(h hands) []president.Action {
	share := g.pick(4)
	for _, rank := range ranks {
		seat := cards.Seat(g.pick(g.rules.Players))
		set := g.pickCards(h.undealt().OfRank(rank), 2+g.pick(3))
		if g.pick(4) < share && h[seat].OfRank(rank) == 0 && (h[seat]|set).Len() <= g.rules.HandSize(seat) {
			h[seat] |= set
		}
	}
	return g.dealRest(h)
}
