package main

import (
	"math/rand/v2"

	"github.com/cardverse/rules/ai/presidentbot/internal/sim"
)

// layer is a matrix of weights with its optimizer state. Each worker has its own gradient, for gradient ascent.
type layer struct {
	weights, mean, square []vector
	gradient              [workers][]vector
	rate, decay           float64
}

// weightDecay is AdamW's decay of the weights in each step, as a multiple of the learning rate.
const weightDecay = 0.015

// newLayer returns a layer of which only the first units columns are in use.
func newLayer(random *rand.Rand, rows, units int, spread, rate float64) *layer {
	matrix := func() []vector { return make([]vector, rows) }
	l := &layer{
		weights: matrix(), mean: matrix(), square: matrix(),
		gradient: [workers][]vector{matrix(), matrix()},
		rate:     rate, decay: weightDecay,
	}
	for i := range rows * units {
		l.weights[i/units][i%units] = float32(spread * random.NormFloat64())
	}
	return l
}

// update takes one AdamW step for a worker's share of the rows.
func (l *layer) update(worker int, schedule float64) {
	rate, rows := l.rate*schedule, len(l.weights)
	for i := worker * rows / workers; i < (worker+1)*rows/workers; i++ {
		kernel.adam(&l.weights[i], &l.mean[i], &l.square[i], &l.gradient[0][i], &l.gradient[1][i], float32(rate), float32(1-float64(rate*l.decay)))
	}
}

// inputs are the features of a position or of a move. The first public terms are what the acting seat may know.
type inputs struct {
	terms  []term
	public int
}

func (in *inputs) add(features []sim.Feature, value float32) {
	for _, f := range features {
		in.terms = append(in.terms, term{int32(f), value})
	}
	in.public = len(in.terms)
}

// outputRows selects the output weights: those for the kind of position, plus shared ones, which learn faster.
func outputRows(kind int) [2]term { return [2]term{{int32(kind), 1}, {sim.Kinds, 1}} }
