package main

import (
	"github.com/cardverse/rules/ai/presidentbot/internal/sim"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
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

// The dimensions of the critic's extra features.
const (
	maxOpponents = president.MaxPlayers - 1
	groupSizes   = 4                           // 1 to 4 cards of a rank
	groupKinds   = cards.NumRanks * groupSizes // the pairs of a rank and a size
	groupCounts  = cards.NumRanks + 1          // 0 to 13 ranks in a hand
)

// The critic's extra features. Each block has a part for each opponent who holds cards, in turn order.
const (
	handAt      = sim.Width
	groupsAt    = handAt + maxOpponents*groupKinds
	styleAt     = groupsAt + maxOpponents*groupCounts
	replyAt     = styleAt + maxOpponents*int(styles)
	criticWidth = replyAt + maxOpponents*2*sim.NumReplies
)

// handFeature describes a rank in an opponent's hand, and its number of cards.
func handFeature(opponent int, rank, n uint8) int32 {
	return int32(handAt + groupKinds*opponent + groupSizes*int(rank-1) + int(n) - 1)
}

// groupsFeature describes the number of ranks in an opponent's hand.
func groupsFeature(opponent, groups int) int32 {
	return int32(groupsAt + groupCounts*opponent + groups)
}

// styleFeature describes how an opponent plays.
func styleFeature(opponent int, s style) int32 { return int32(styleAt + int(styles)*opponent + int(s)) }

// replyFeature describes whether an opponent has passed, and its best reply to the set to beat after the move.
func replyFeature(opponent int, passed bool, reply sim.Reply) int32 {
	row := 2 * opponent
	if passed {
		row++
	}
	return int32(replyAt + row*sim.NumReplies + int(reply))
}

// prepare lists the acting seat's options. If the move is forced, there is only one.
func (d *decision) prepare(t *table, moves []sim.Move) {
	var encoder sim.Encoder
	encoder.Init(&t.Round)
	d.seat = t.Turn
	d.par = t.par()
	d.n = 0
	d.output = outputRows(encoder.Kind)
	d.position.terms = d.position.terms[:0]
	d.position.add(encoder.Features(), 1)
	t.addHands(&d.position, false, 1)

	forced, forcedScore := sim.Move{}, -sim.Certain
	for _, m := range moves {
		switch certain := t.encodeOption(&d.options[d.n], &encoder, m); {
		case certain == 0:
			d.moves[d.n] = m
			d.n++
		case certain > forcedScore:
			forced, forcedScore = m, certain
		}
	}
	// The best override is played if it is positive (going out, or a sure win). A negative one (a penalty) is played only
	// if every move has one.
	if forcedScore > 0 || d.n == 0 {
		d.moves[0], d.n = forced, 1
	}
}

// par returns the mean points of the places still free.
func (t *table) par() float32 {
	free := int(t.Players) * int(t.Players+1) / 2
	for _, points := range t.Points {
		free -= int(points)
	}
	return float32(free) / float32(t.Active.Len())
}

// encodeOption sets o to the difference that a move makes to the inputs. If a rule overrides the network for that move,
// it returns the rule's score instead of 0, and o is incomplete.
func (t *table) encodeOption(o *inputs, encoder *sim.Encoder, m sim.Move) (certain int) {
	var change sim.Change
	o.terms = o.terms[:0]
	flips := encoder.Flips(m)
	if flips {
		flipped := encoder.Flipped()
		m = m.Flip()
		flipped.Change(m, &change)
		o.add(encoder.Features(), -1)
		o.add(flipped.Features(), 1)
	} else {
		encoder.Change(m, &change)
	}
	if change.Override != 0 {
		return change.Override
	}
	o.add(change.Removed(), -1)
	o.add(change.Added(), 1)
	if flips {
		t.addHands(o, false, -1)
		t.addHands(o, true, 1)
	}
	top := m
	if m.IsPass() {
		top = t.Top
	}
	t.addReplies(o, flips, top)
	return 0
}

// opponents calls f for each other seat that holds cards, in turn order.
func (t *table) opponents(flipped bool, f func(i int, seat uint8, hand sim.Counts)) {
	i := 0
	for seat := (t.Turn + 1) % t.Players; seat != t.Turn; seat = (seat + 1) % t.Players {
		if !t.Active.Has(seat) {
			continue
		}
		hand := t.Hand[seat]
		if flipped {
			hand = hand.Flip()
		}
		f(i, seat, hand)
		i++
	}
}

func (t *table) addHands(in *inputs, flipped bool, value float32) {
	t.opponents(flipped, func(i int, seat uint8, hand sim.Counts) {
		groups := 0
		for rank, n := range hand.Groups() {
			in.terms = append(in.terms, term{handFeature(i, rank, n), value})
			groups++
		}
		in.terms = append(in.terms, term{groupsFeature(i, groups), value}, term{styleFeature(i, t.styles[seat]), value})
	})
}

func (t *table) addReplies(in *inputs, flipped bool, top sim.Move) {
	t.opponents(flipped, func(i int, seat uint8, hand sim.Counts) {
		in.terms = append(in.terms, term{replyFeature(i, t.Passed.Has(seat), t.Reply(hand, top)), 1})
	})
}
