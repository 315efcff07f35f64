package main

import (
	"context"
	"math/rand/v2"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/presidentbot"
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
	saver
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

// between returns a random number from low to high, inclusive.
func between(random *rand.Rand, low, high int) int { return low + random.IntN(high-low+1) }

// newTable returns a training table. Half have the default rules, and two in five are pure self-play.
func newTable(random *rand.Rand) (t table) {
	rules := president.Default(oneOf(random, 4, 4, 4, 6))
	if random.IntN(2) == 0 {
		rules.Players, rules.Revolution = oneOf(random, 3, 4, 4, 5, 6), random.IntN(8) > 0
		if random.IntN(7) < 3 {
			rules.Rounds = 2
			rules.Exchange = oneOf(random, president.ExchangeTwo, president.ExchangeTwo, president.ExchangeOne)
			rules.Leader = oneOf(random, president.LeaderLast, president.LeaderLast, president.LeaderLast, president.LeaderPresident)
		}
		if random.IntN(4) > 0 {
			rules.Reenter, rules.Penalty = random.IntN(5) < 2, random.IntN(5) < 2
			rules.Equal = oneOf(random, president.EqualNever, president.EqualNever, president.EqualAnswers, president.EqualSkips)
			rules.Enders = oneOf(random, 0, 0, 0, 0, cards.RanksOf(cards.Eight), cards.RanksOf(cards.Two),
				cards.RanksOf(cards.Eight, cards.Two), cards.RanksOf(cards.Three+cards.Rank(random.IntN(cards.NumRanks))))
			if random.IntN(4) == 0 {
				rules.Opener = president.OpenerThree
			}
		}
	}
	t.Round = deal(rules, random)
	if random.IntN(5) >= 2 {
		for seat := range t.Players {
			t.styles[seat] = oneOf(random, learner, learner, learner, biased, biased, biased, saver, saver, baseline, easy)
			// The biases are added to the baseline's scores, which are thousandths of a point.
			b := &t.biases[seat]
			b.pass = between(random, -120, 120) // for a pass
			b.size = between(random, -40, 60)   // for each card after the first
			b.rank = between(random, -15, 15)   // for each rank above the middle one, number 7
		}
		t.styles[random.IntN(rules.Players)] = learner
	}
	return t
}

// deal returns the last round of a match, before its first play. An earlier round only assigns the roles, so its seats
// play their first legal set. Hard chooses the returns, for which it does not use the networks in training.
func deal(rules president.Rules, random *rand.Rand) sim.Round {
	state, _ := president.New(rules)
	hard, _ := presidentbot.New(ai.Hard, nil)
	var actions []president.Action
	for state.Round() < rules.Rounds || state.Phase() != president.Playing {
		switch seat := state.Pending().First(); {
		case seat == cards.Chance:
			actions = state.Shuffled(random.IntN)
		case state.Phase() == president.Returning:
			a, _ := hard.Choose(context.Background(), state.View(seat), nil)
			actions = append(actions[:0], a)
		default:
			actions = state.AppendDistinct(actions[:0], seat)[:1]
		}
		for _, a := range actions {
			state, _ = state.Next(a)
		}
	}
	return sim.FromState(state)
}

// fixedMove returns the move of a seat that does not learn.
func (t *table) fixedMove(moves []sim.Move) (move sim.Move) {
	switch t.styles[t.Turn] {
	case easy:
		return t.Easy()
	case saver:
		return t.Saver()
	case baseline:
		return t.Baseline()
	}
	var scores sim.Scores
	sim.Baseline.Score(&t.Round, moves, &scores)
	bias, best := t.biases[t.Turn], -sim.Certain
	for i, m := range moves {
		score := scores[i] + bias.pass
		if !m.IsPass() {
			score = scores[i] + bias.size*int(m.N-1) + bias.rank*(int(m.Rank)-7)
		}
		if score > best {
			move, best = m, score
		}
	}
	return move
}

// evaluate returns the mean points of a policy against three baseline bots, with each deal played from every seat.
func evaluate(p *sim.Policy, deals int) float64 {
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
