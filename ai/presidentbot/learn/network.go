package main

import (
	"encoding/binary"
	"math"
	"math/rand/v2"
	"slices"

	"github.com/cardverse/rules/ai/presidentbot/internal/sim"
)

// actor is a sim.Policy in floating point.
type actor struct {
	in, out *layer
	units   int
	used    vector // positive for these units
}

func newActor(random *rand.Rand, units int) *actor {
	a := &actor{in: newLayer(random, sim.Width, units, 0.1, 0.005), out: newLayer(random, sim.Kinds+1, units, 0.05, 0.005), units: units}
	for i := range units {
		a.used[i] = 1
	}
	return a
}

// activations are the results of an actor's forward pass, by option.
type activations struct {
	out           vector
	hidden        [maxOptions]vector
	logit, chance [maxOptions]float32
}

// relu sets the negative elements of v to zero, by gating v with itself.
func relu(v *vector) { kernel.gate(v, v, v, 1) }

// forward computes the probability of each option from the public inputs.
func (a *actor) forward(d *decision, x *activations, s *scratch) {
	kernel.gather(&x.out, &s.zero, a.out.weights, d.output[:])
	kernel.gate(&x.out, &a.used, &x.out, 1)
	kernel.gather(&s.sum, &s.zero, a.in.weights, d.position.terms[:d.position.public])
	for i := range d.n {
		h, o := &x.hidden[i], &d.options[i]
		kernel.gather(h, &s.sum, a.in.weights, o.terms[:o.public])
		relu(h)
		x.logit[i] = kernel.dot(h, &x.out)
	}
	top, total := slices.Max(x.logit[:d.n]), float32(0)
	for i := range d.n {
		x.chance[i] = float32(math.Exp(float64(max(x.logit[i]-top, -20))))
		total += x.chance[i]
	}
	for i := range d.n {
		x.chance[i] /= total
	}
}

// backward accumulates the gradient, given the slope of the objective by each option's logit.
func (a *actor) backward(worker int, d *decision, x *activations, slopes []term, s *scratch) {
	kernel.gather(&s.sum, &s.zero, x.hidden[:], slopes)
	kernel.scatter(a.out.gradient[worker], d.output[:], &s.sum)
	for _, slope := range slopes {
		o := &d.options[slope.row]
		kernel.gate(&s.byOption[slope.row], &x.hidden[slope.row], &x.out, 1)
		kernel.gate(&s.sum, &a.used, &s.byOption[slope.row], slope.value)
		kernel.scatter(a.in.gradient[worker], o.terms[:o.public], &s.sum)
	}
	kernel.gather(&s.sum, &s.zero, s.byOption[:], slopes)
	kernel.scatter(a.in.gradient[worker], d.position.terms[:d.position.public], &s.sum)
}

// quantizationLevels is the largest first-layer weight. Fewer levels than an int8 allows compress better.
const quantizationLevels = 23

// appendTo appends the quantized weights in the format of sim.Decode. Each unit has its own scale, which moves into
// its output weights.
func (a *actor) appendTo(data []byte) []byte {
	for first := 0; first < a.units; first += sim.Hidden {
		var scale [sim.Hidden]float64
		for _, row := range a.in.weights {
			for j := range scale {
				scale[j] = max(scale[j], math.Abs(float64(row[first+j]))/quantizationLevels)
			}
		}
		for _, row := range a.in.weights {
			for j := range scale {
				data = append(data, byte(int8(math.Round(float64(row[first+j])/scale[j]))))
			}
		}
		for _, row := range a.out.weights[:sim.Kinds] {
			for j := range scale {
				w := math.Round(float64(row[first+j]+a.out.weights[sim.Kinds][first+j]) * scale[j] * sim.OutputScale)
				data = binary.LittleEndian.AppendUint16(data, uint16(int16(max(math.MinInt16, min(w, math.MaxInt16)))))
			}
		}
	}
	return data
}

// critic estimates the points of each option from all hands. It has hidden layers of 128 and 64 units.
type critic struct {
	in          [2]*layer
	middle, out *layer
}

const criticUnits = 2 * len(vector{})

func newCritic(random *rand.Rand) *critic {
	dense := func(rows int, spread, rate float64) *layer {
		return newLayer(random, rows, len(vector{}), spread, rate)
	}
	return &critic{
		[2]*layer{dense(criticWidth, 0.05, 0.003), dense(criticWidth, 0.05, 0.003)},
		dense(criticUnits+1, 0.1, 0.001), dense(sim.Kinds+1, 0.03, 0.001),
	}
}

// criticActivations are the results of the critic's forward pass for one option.
type criticActivations struct {
	active [criticUnits + 1]term // the bias, then the first layer's positive units
	n      int
	second vector
}

// forward sets the value of each option, and keeps the activations of the chosen one.
func (c *critic) forward(d *decision, s *scratch) {
	kernel.gather(&d.criticOut, &s.zero, c.out.weights, d.output[:])
	for half, l := range c.in {
		kernel.gather(&s.first[half], &s.zero, l.weights, d.position.terms)
	}
	for i := range d.n {
		x := &s.critic
		if i == d.chosen {
			x = &d.critic
		}
		x.active[0] = term{int32(criticUnits), 1}
		n := 1
		for half, l := range c.in {
			kernel.gather(&s.sum, &s.first[half], l.weights, d.options[i].terms)
			for j, value := range &s.sum {
				x.active[n] = term{int32(half*len(s.sum) + j), value}
				// Add 1 if the sign bit is clear, which keeps the term unless it is negative. A branch would be unpredictable.
				n += int(^math.Float32bits(value) >> 31)
			}
		}
		kernel.gather(&x.second, &s.zero, c.middle.weights, x.active[:n])
		relu(&x.second)
		x.n, d.value[i] = n, d.par+kernel.dot(&x.second, &d.criticOut)
	}
}

// backward accumulates the gradient that moves the value of the chosen option by residual.
func (c *critic) backward(worker int, d *decision, residual float32, s *scratch) {
	x := &d.critic
	kernel.gate(&s.sum, &x.second, &x.second, residual)
	kernel.scatter(c.out.gradient[worker], d.output[:], &s.sum)
	kernel.gate(&s.sum, &x.second, &d.criticOut, residual)
	kernel.scatter(c.middle.gradient[worker], x.active[:x.n], &s.sum)
	s.first = [2]vector{}
	for _, unit := range x.active[1:x.n] {
		s.first[unit.row/64][unit.row%64] = kernel.dot(&s.sum, &c.middle.weights[unit.row])
	}
	for half, l := range c.in {
		kernel.scatter(l.gradient[worker], d.position.terms, &s.first[half])
		kernel.scatter(l.gradient[worker], d.options[d.chosen].terms, &s.first[half])
	}
}

// scratch is a worker's temporary space.
type scratch struct {
	zero, sum vector
	first     [2]vector
	byOption  [maxOptions]vector
	student   activations
	critic    criticActivations
	slopes    [maxOptions]term
}
