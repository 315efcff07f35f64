package main

import (
	"math/bits"

	"github.com/cardverse/rules/ai/presidentbot/internal/sim"
)

// maxOptions is the most moves in a decision: one for each card of the largest hand.
const maxOptions = 18

// decision is one choice of a learner, kept until the end of the round.
type decision struct {
	seat      uint8
	par       float32 // the mean points of the places still free
	output    [2]term
	position  inputs
	options   [maxOptions]inputs // differences from position
	moves     [maxOptions]sim.Move
	n, chosen int

	actor     activations
	critic    criticActivations
	criticOut vector
	value     [maxOptions]float32
}

// The critic's extra features. Each block has a part for each opponent who holds cards, in turn order.
const (
	handAt      = sim.Width               // a rank in the hand, and its count
	groupsAt    = handAt + 5*52           // the number of ranks in the hand
	styleAt     = groupsAt + 5*14         // how the opponent plays
	replyAt     = styleAt + 5*int(styles) // whether it has passed, and its best reply to the set to beat after the move
	criticWidth = replyAt + 5*2*4
)

// prepare lists the acting seat's options. If the move is forced, there is only one.
func (d *decision) prepare(t *table, moves []sim.Move) {
	r := &t.Round
	var encoder sim.Encoder
	encoder.InitForPolicy(r)
	d.seat, d.n, d.output, d.position.terms = r.Turn, 0, outputRows(encoder.Table), d.position.terms[:0]
	d.position.add(encoder.Features(), 1)
	t.addHands(&d.position, false, 1)
	free := int(r.Players) * int(r.Players+1) / 2
	for _, points := range r.Points {
		free -= int(points)
	}
	d.par = float32(free) / float32(bits.OnesCount8(r.Active))

	forced, forcedScore := sim.Move{}, -sim.Certain
	for _, m := range moves {
		var change sim.Change
		o, top, flips := &d.options[d.n], m, encoder.Flips(m) && r.Size[r.Turn] > 4
		if o.terms = o.terms[:0]; flips {
			flipped := encoder.Flipped()
			top.Rank = 14 - m.Rank
			flipped.Change(top, &change)
			o.add(encoder.Features(), -1)
			o.add(flipped.Features(), 1)
		} else if encoder.Change(m, &change); m.N == 0 {
			top = r.Top
		}
		if change.Certain != 0 {
			if change.Certain > forcedScore {
				forced, forcedScore = m, change.Certain
			}
			continue
		}
		o.add(change.Removed(), -1)
		o.add(change.Added(), 1)
		if flips {
			t.addHands(o, false, -1)
			t.addHands(o, true, 1)
		}
		t.addReplies(o, flips, top)
		d.moves[d.n] = m
		d.n++
	}
	if forcedScore > 0 || d.n == 0 {
		d.moves[0], d.n = forced, 1
	}
}

// opponents calls f for each other seat that holds cards, in turn order.
func (t *table) opponents(flipped bool, f func(i int, seat uint8, hand sim.Counts)) {
	for i, seat := 0, t.Turn+1; ; seat++ {
		if seat == t.Players {
			seat = 0
		}
		if hand := t.Hand[seat]; seat == t.Turn {
			return
		} else if hand != 0 {
			if flipped {
				hand = hand.Flip()
			}
			f(i, seat, hand)
			i++
		}
	}
}

func (t *table) addHands(in *inputs, flipped bool, value float32) {
	t.opponents(flipped, func(i int, seat uint8, hand sim.Counts) {
		groups := 0
		for ; hand != 0; groups++ {
			rank := bits.TrailingZeros64(uint64(hand)) / 4
			in.terms = append(in.terms, term{int32(handAt + 52*i + 4*(rank-1) + int(hand.Of(uint8(rank))) - 1), value})
			hand &^= 15 << (4 * rank)
		}
		in.terms = append(in.terms, term{int32(groupsAt + 14*i + groups), value}, term{int32(styleAt + int(styles)*i + int(t.styles[seat])), value})
	})
}

func (t *table) addReplies(in *inputs, flipped bool, top sim.Move) {
	t.opponents(flipped, func(i int, seat uint8, hand sim.Counts) {
		in.terms = append(in.terms, term{int32(replyAt + 8*i + 4*int(t.Passed>>seat&1) + t.Reply(hand, top)), 1})
	})
}
