package main

import (
	"math"
	"math/rand/v2"
	"slices"
	"sync"

	"github.com/cardverse/rules/ai/presidentbot/internal/sim"
	"github.com/cardverse/rules/president"
)

const (
	workers        = 2  // fixed, so that the weights do not depend on the machine
	roundsPerBatch = 48 // per worker

	lambda       = 0.5 // the trace decay of the expected-SARSA returns
	residualGain = 0.2 // how much the actor follows sampled returns rather than the critic
	// The entropy bonus, in points, falls from the first to the last.
	firstTemperature, lastTemperature = 0.04, 0.01
)

type trainer struct {
	actor, student *actor
	critic         *critic
	workers        [workers]*worker
	steps          int
	decisions      int64
}

type worker struct {
	scratch scratch
	trainer *trainer
	index   int
	random  *rand.Rand
	pool    []*decision
	count   int64 // decisions so far
}

func newTrainer(seed uint64) *trainer {
	random := rand.New(rand.NewPCG(seed, 1))
	t := &trainer{actor: newActor(random, sim.StrongBlocks*sim.Hidden), student: newActor(random, sim.Hidden), critic: newCritic(random)}
	for i := range t.workers {
		t.workers[i] = &worker{trainer: t, index: i, random: rand.New(rand.NewPCG(random.Uint64(), random.Uint64()))}
	}
	return t
}

// encode returns the weights file.
func (t *trainer) encode() []byte { return t.student.appendTo(t.actor.appendTo(nil)) }

func (t *trainer) layers() []*layer {
	return []*layer{t.actor.in, t.actor.out, t.student.in, t.student.out, t.critic.in[0], t.critic.in[1], t.critic.middle, t.critic.out}
}

func (t *trainer) parallel(f func(*worker)) {
	var all sync.WaitGroup
	for _, w := range t.workers {
		all.Go(func() { f(w) })
	}
	all.Wait()
}

// step plays one batch and updates all networks. Progress runs from 0 to 1.
func (t *trainer) step(progress float64) {
	t.parallel(func(w *worker) {
		for range roundsPerBatch {
			w.playRound(float32(firstTemperature + float64(progress*(lastTemperature-firstTemperature))))
		}
	})
	t.steps, t.decisions = t.steps+1, t.workers[0].count+t.workers[1].count
	schedule := (1 - progress) * math.Sqrt(1-math.Pow(1-squareRate, float64(t.steps))) // includes Adam's bias correction
	t.parallel(func(w *worker) {
		for _, l := range t.layers() {
			l.update(w.index, schedule)
		}
	})
}

// playRound plays a round, then accumulates the gradients of its decisions, last first.
func (w *worker) playRound(temperature float32) {
	t, used := newTable(w.random), 0
	for list := new(sim.Moves); !t.Over(); {
		moves := list[:t.List(list)]
		switch {
		case len(moves) == 1:
			t.Do(moves[0])
		case t.styles[t.Turn] != learner:
			t.Do(t.fixedMove(moves))
		default:
			if used == len(w.pool) {
				w.pool = append(w.pool, new(decision))
			}
			d := w.pool[used]
			d.chosen = 0
			d.prepare(&t, moves)
			if d.n > 1 {
				w.decide(d)
				used++
			}
			t.Do(d.moves[d.chosen])
		}
	}
	var returns [president.MaxPlayers]float32
	for seat, points := range t.Points {
		returns[seat] = float32(points)
	}
	for _, d := range slices.Backward(w.pool[:used]) {
		returns[d.seat] = w.learn(d, returns[d.seat], temperature)
	}
	w.count += int64(used)
}

// decide samples a move from the actor, values all options, and lets the student imitate the actor.
func (w *worker) decide(d *decision) {
	t, s := w.trainer, &w.scratch
	t.actor.forward(d, &d.actor, s)
	for u := w.random.Float32(); d.chosen < d.n-1 && u >= d.actor.chance[d.chosen]; d.chosen++ {
		u -= d.actor.chance[d.chosen]
	}
	t.critic.forward(d, s)
	if w.random.IntN(4) == 0 { // imitation needs fewer samples
		t.student.forward(d, &s.student, s)
		for i := range d.n {
			s.slopes[i] = term{int32(i), d.actor.chance[i] - s.student.chance[i]}
		}
		t.student.backward(w.index, d, &s.student, s.slopes[:d.n], s)
	}
}

// learn accumulates the gradients for a decision whose return is target, and returns the target of the seat's previous
// decision. The actor ascends Σ π (Q − temperature·log π) over all options. The conversions forbid fused multiply-add.
func (w *worker) learn(d *decision, target, temperature float32) float32 {
	t := w.trainer
	s := &w.scratch
	residual := target - d.value[d.chosen]
	t.critic.backward(w.index, d, residual, s)
	var expected, meanLogit float32
	for i, p := range d.actor.chance[:d.n] {
		expected, meanLogit = expected+float32(p*d.value[i]), meanLogit+float32(p*d.actor.logit[i])
	}
	// The two terms with residualGain, in the loop and after it, form a second, sampled policy gradient:
	// residualGain*residual times 1-p for the chosen option, and times -p for the others.
	for i, p := range d.actor.chance[:d.n] {
		advantage := d.value[i] - expected - float32(temperature*(d.actor.logit[i]-meanLogit))
		s.slopes[i] = term{int32(i), p * (advantage - float32(residualGain*residual))}
	}
	s.slopes[d.chosen].value += float32(residualGain * residual)
	t.actor.backward(w.index, d, &d.actor, s.slopes[:d.n], s)
	return expected + float32(lambda*residual)
}
