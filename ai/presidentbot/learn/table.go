package main

import (
	"math/bits"
	"math/rand/v2"

	"github.com/cardverse/rules/ai/presidentbot/internal/sim"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// style is how a seat plays in training. The held-out opponents must never be among these.
type style uint8

const (
	learner style = iota
	biased        // the baseline, with random preferences
	baseline
	normal
	easy
	styles
)

// table is a round and its players.
type table struct {
	sim.Round
	styles [president.MaxPlayers]style
	biases [president.MaxPlayers]struct{ pass, size, rank int }
}

func oneOf[T any](random *rand.Rand, choices ...T) T { return choices[random.IntN(len(choices))] }

// newTable returns a training table. Two in five have the default rules, and two in five are pure self-play.
func newTable(random *rand.Rand) (t table) {
	rules, exchanged := president.Default(4), 0
	if random.IntN(5) >= 2 {
		rules.Players, rules.Revolution = oneOf(random, 3, 4, 4, 5, 6), random.IntN(8) > 0
		exchanged = oneOf(random, 0, 0, 0, 0, 1, 2, 2)
		if random.IntN(4) > 0 {
			rules.Reenter, rules.Penalty = random.IntN(5) < 2, random.IntN(5) < 2
			rules.Equal = oneOf(random, president.EqualNever, president.EqualNever, president.EqualAnswers, president.EqualSkips)
			rules.Enders = oneOf(random, 0, 0, 0, 0, cards.RanksOf(cards.Eight), cards.RanksOf(cards.Two),
				cards.RanksOf(cards.Eight, cards.Two), cards.RanksOf(cards.Three+cards.Rank(random.IntN(cards.NumRanks))))
			if exchanged == 0 && random.IntN(4) == 0 {
				rules.Opener = president.OpenerThree
			}
		}
	}
	if t.Round = deal(rules, random); exchanged > 0 {
		t.exchange(random, exchanged)
	}
	if random.IntN(5) >= 2 {
		for seat := range t.Players {
			t.styles[seat] = oneOf(random, learner, learner, learner, biased, biased, biased, normal, normal, baseline, easy)
			b := &t.biases[seat]
			b.pass, b.size, b.rank = random.IntN(241)-120, random.IntN(101)-40, random.IntN(31)-15
		}
		t.styles[random.IntN(rules.Players)] = learner
	}
	return t
}

func deal(rules president.Rules, random *rand.Rand) sim.Round {
	state, _ := president.New(rules)
	for _, a := range state.Shuffled(random.IntN) {
		state, _ = state.Next(a)
	}
	return sim.Of(state)
}

// exchange assigns random roles, and lets the president exchange n cards and the vice-president one fewer (P22, P24).
// Returns are chosen one card at a time, which is faster than Hard's way and close enough for training.
func (t *table) exchange(random *rand.Rand, n int) {
	order, last := random.Perm(int(t.Players)), int(t.Players)-1
	for _, seat := range order {
		t.Roles[seat] = president.Neutral
	}
	for i := range min(2, len(order)/2) {
		rich, poor := &t.Hand[order[i]], &t.Hand[order[last-i]]
		t.Roles[order[i]], t.Roles[order[last-i]] = president.President+president.Role(i), president.Ass-president.Role(i)
		for range n - i {
			card := sim.Counts(1) << ((bits.Len64(uint64(*poor)) - 1) &^ 3)
			*poor, *rich = *poor-card, *rich+card
		}
		t.Turn = uint8(order[i])
		sight := t.Sight()
		for range n - i {
			spare, best := sim.Counts(0), -sim.Certain
			for card := sim.Counts(1 << 4); card <= *rich; card <<= 4 {
				if *rich&(15*card) == 0 {
					continue
				}
				if score := sight.Keep(*rich-card, &sim.Baseline); score > best {
					spare, best = card, score
				}
			}
			*poor, *rich = *poor+spare, *rich-spare
		}
	}
	t.Turn = uint8(order[oneOf(random, last, last, last, 0)])
}

// fixedMove returns the move of a seat that does not learn.
func (t *table) fixedMove(moves []sim.Move) (move sim.Move) {
	switch t.styles[t.Turn] {
	case easy:
		return t.Easy()
	case normal:
		return t.Normal()
	case baseline:
		return t.Baseline()
	}
	var scores sim.Scores
	sight, bias, best := t.Sight(), t.biases[t.Turn], -sim.Certain
	sight.Scores(moves, &sim.Baseline, &scores)
	for i, m := range moves {
		score := scores[i] + bias.pass
		if m.N > 0 {
			score = scores[i] + bias.size*int(m.N-1) + bias.rank*(int(m.Rank)-7)
		}
		if score > best {
			move, best = m, score
		}
	}
	return move
}

// evaluate returns the mean points of a policy against three baseline bots, with each deal played from every seat.
func evaluate(p sim.Policy, deals int) float64 {
	random, points := rand.New(rand.NewPCG(0, 0)), 0
	for range deals {
		start := deal(president.Default(4), random)
		for seat := range start.Players {
			r := start
			for !r.Over() {
				if r.Turn == seat {
					r.Do(p.Play(&r))
				} else {
					r.Do(r.Baseline())
				}
			}
			points += int(r.Points[seat])
		}
	}
	return float64(points) / float64(4*deals)
}
