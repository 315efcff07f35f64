package ai

import (
	"context"
	"math"
)

// Race finds the best of several choices by successive elimination. It scores
// all choices on the same random samples, called worlds (common random
// numbers), in growing batches, and eliminates clearly worse choices after each
// batch. It is independent of any game. A Race is not safe for concurrent use.
type Race struct {
	candidates []candidate
}

// candidate contains the scores of one choice.
type candidate struct {
	points     []int // the score in each sample so far
	sum        int
	eliminated bool
}

// Estimate is the estimated value of a choice.
type Estimate struct {
	// Mean is the average score over the samples, 0 if there are none.
	Mean float64
	// Half is the half-width of the 95% confidence interval of Mean: 1.96 standard errors.
	// It assumes many independent samples, and is too small for correlated ones, such as those of a Markov chain.
	Half float64
	// Worlds is the number of samples in which the choice was scored.
	Worlds int
}

// NewRace returns a race of n choices, numbered from 0; n is capped at 1<<20. A
// nil *Race behaves like one with no choices.
func NewRace(n int) *Race { return &Race{make([]candidate, min(max(n, 0), 1<<20))} }

// GiveUp eliminates a choice, unless it is the only one left.
func (r *Race) GiveUp(choice int) {
	if r == nil {
		return
	}
	remaining := 0
	for i := range r.candidates {
		if !r.candidates[i].eliminated {
			remaining++
		}
	}
	if remaining > 1 && choice >= 0 && choice < len(r.candidates) {
		r.candidates[choice].eliminated = true
	}
}

const (
	firstBatch = 24         // samples; each batch is 50% larger than the previous one
	minSamples = firstBatch // with fewer, the standard error is too uncertain to eliminate a choice
	tieLimit   = 64         // a choice that ties the best one in this many samples is eliminated
)

// Run draws up to worlds more samples, stopping early if one choice remains or
// ctx is canceled. For each sample it calls world, then calls the returned
// function to score each remaining choice in order. If world is nil, Run does
// nothing; if it returns nil, every choice scores 0.
//
// It eliminates no choice before 24 samples, counting those of earlier calls.
func (r *Race) Run(ctx context.Context, worlds int, world func() func(choice int) int) {
	if ctx == nil {
		ctx = context.Background()
	}
	for n, batch := 0, firstBatch; n < worlds && world != nil && r != nil; batch += batch / 2 {
		for range min(batch, worlds-n) {
			if ctx.Err() != nil {
				return
			}
			points := world()
			if points == nil {
				points = func(int) int { return 0 }
			}
			for i := range r.candidates {
				if c := &r.candidates[i]; !c.eliminated {
					c.add(points(i))
				}
			}
			n++
		}
		if !r.eliminate() {
			return
		}
	}
}

func (c *candidate) add(points int) {
	c.points = append(c.points, points)
	c.sum += points
}

// eliminate eliminates the choices that are significantly worse than the best one, and reports whether several remain.
func (r *Race) eliminate() bool {
	best := r.Best()
	remaining := 0
	for i := range r.candidates {
		if c := &r.candidates[i]; !c.eliminated && i != best {
			c.eliminated = len(c.points) >= minSamples && dominates(r.candidates[best].points, c.points)
			if !c.eliminated {
				remaining++
			}
		}
	}
	return remaining > 0
}

// Best returns the remaining choice with the highest mean, the first in a tie,
// or 0 if there are no choices.
func (r *Race) Best() int {
	if r == nil {
		return 0
	}
	best := 0
	for i := range r.candidates {
		if c := &r.candidates[i]; !c.eliminated && (r.candidates[best].eliminated || c.sum > r.candidates[best].sum) {
			best = i
		}
	}
	return best
}

// Estimate returns the estimated value of a choice, or the zero Estimate if choice is out of range.
func (r *Race) Estimate(choice int) Estimate {
	if r == nil || choice < 0 || choice >= len(r.candidates) || len(r.candidates[choice].points) == 0 {
		return Estimate{}
	}
	c := &r.candidates[choice]
	squares := 0.0
	for _, p := range c.points {
		squares += float64(float64(p) * float64(p))
	}
	n := float64(len(c.points))
	mean := float64(c.sum) / n
	variance := max(squares/n-float64(mean*mean), 0)
	return Estimate{mean, float64(1.96 * math.Sqrt(variance/n)), len(c.points)}
}

// dominates reports whether the scores a, whose sum is at least that of b, exceed b by more than three standard errors
// of the paired differences, or equal b in all of at least tieLimit samples. The conversions prevent fused operations,
// which would round differently on some machines.
func dominates(a, b []int) bool {
	sum, squares := 0.0, 0.0
	for i := range a {
		d := float64(a[i]) - float64(b[i])
		sum += d
		squares += float64(d * d)
	}
	if squares == 0 {
		return len(a) >= tieLimit
	}
	// sum/n > 3*sqrt((squares/n - (sum/n)^2) / n)
	n := float64(len(a))
	return float64(sum*sum)*n > 9*(float64(squares*n)-float64(sum*sum))
}
