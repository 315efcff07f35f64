package sim

import (
	"math/bits"
	"math/rand/v2"

	"github.com/cardverse/rules/president"
)

// Plan is the searching seat's rollout policy. It starts as Fast and adapts during a search: where two moves score
// alike, it sometimes rolls out both, and then prefers the more successful one. It uses only what the seat would know.
type Plan struct {
	gains  map[choice]int // how many points more the second move has brought, in all trials
	random *rand.Rand
	// Complete plays on after the seat has gone out, so that all seats have their points.
	Complete bool
}

// choice is a decision between the two moves that Hard likes best.
type choice struct {
	hand          Counts
	top           Move
	first, second Move
}

const (
	// near is how much less than the first the second move may be worth to be tried.
	near = 6 * Logit
	// enough is how many points less the second move brings before it is given up.
	enough = 6
	// trust is how many trials Hard's opinion counts for.
	trust = 10
)

// NewPlan returns a plan that is to play like Hard.
func NewPlan(random *rand.Rand) *Plan { return &Plan{gains: map[choice]int{}, random: random} }

// Points plays on, the seat by the plan and each other one in its way, and returns the points. It tries both
// moves of one decision: of the first in half of all cases, of the second in a quarter, and so on.
func (p *Plan) Points(r *Round, seat uint8, others *Ways) [president.MaxPlayers]uint8 {
	return p.play(*r, seat, others, bits.TrailingZeros64(p.random.Uint64()))
}

// play does that, with so many decisions to come before the one to try both moves of; none if it is negative.
func (p *Plan) play(r Round, seat uint8, others *Ways, before int) [president.MaxPlayers]uint8 {
	for (p.Complete || r.Active>>seat&1 != 0) && !r.Over() {
		if r.Turn != seat {
			r.Do(others[r.Turn].Play(&r))
			continue
		}
		c, less := r.choice()
		if gain := p.gains[c]; less <= near && gain > -enough {
			better := 1000*gain > trust*less
			if before == 0 {
				one, other := r, r
				one.Do(c.first)
				other.Do(c.second)
				first, second := p.play(one, seat, others, -1), p.play(other, seat, others, -1)
				p.gains[c] += int(second[seat]) - int(first[seat])
				if better {
					return second
				}
				return first
			}
			before--
			if better {
				c.first = c.second
			}
		}
		r.Do(c.first)
	}
	return r.Points
}

// choice returns the choice of the seat whose turn it is, and how much less the second move is worth.
func (r *Round) choice() (c choice, less int) {
	var list Moves
	n := r.List(&list)
	c = choice{hand: r.Hand[r.Turn], top: r.Top, first: list[0]}
	if n == 1 {
		return c, Certain
	}
	var scores [len(list)]int
	Fast.Score(r, list[:n], &scores)
	most, next := scores[0], -Certain
	for i := 1; i < n; i++ {
		switch {
		case scores[i] > most:
			c.first, c.second, most, next = list[i], c.first, scores[i], most
		case scores[i] > next:
			c.second, next = list[i], scores[i]
		}
	}
	if most > Certain/2 {
		return c, Certain
	}
	return c, most - next
}
