package sim

import (
	_ "embed"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// The baseline file contains one block as in the weights file, except that all its values are int16.
//
//go:embed baseline.bin
var baselineWeights string

// Baseline is a small network that chooses returns in the exchange. It is also a fixed opponent in training and
// measurement, so it must never change. It was trained without house rules, and its scores are thousandths of a point.
var Baseline = &Policy{blocks: []Net{decodeBlock(baselineWeights, 2)}}

// Baseline returns the move that the Baseline network rates highest.
func (r *Round) Baseline() Move { return Baseline.Play(r) }

// Exchange scores the returns that a seat can make in the exchange (P24).
type Exchange struct {
	hand cards.Set
	enc  Encoder
}

// Init sets x to the view of a seat that must return cards.
func (x *Exchange) Init(v president.View) {
	r := beforeFirstPlay(v.Rules(), v.Round())
	r.Turn = uint8(v.Seat()) // an arbitrary leader, which suffices for comparing hands
	r.Hand[r.Turn] = CountsOf(v.Hand())
	x.hand = v.Hand()
	x.enc.init(&r, Baseline.full)
}

// Score returns the Baseline's score of the hand that is left after a return.
func (x *Exchange) Score(returned cards.Set) int {
	return Baseline.scoreAlone(new(x.enc.afterExchange(CountsOf(x.hand&^returned))), passMove())
}
