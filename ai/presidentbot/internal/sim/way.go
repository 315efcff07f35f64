package sim

import "github.com/cardverse/rules/president"

// Way is Expert's model of a seat. Hard is approximated by [Fast].
type Way uint8

// The ways to play.
const (
	Easy Way = iota
	Normal
	Hard
	ways
)

// Play returns the move of the seat whose turn it is.
func (w Way) Play(r *Round) Move {
	switch w {
	case Easy:
		return r.Easy()
	case Normal:
		return r.Normal()
	default:
		return Fast.Play(r)
	}
}

// Ways gives how each seat plays.
type Ways [president.MaxPlayers]Way

// AllHard is how seats are taken to play that have shown nothing yet.
var AllHard = Ways{Hard, Hard, Hard, Hard, Hard, Hard}

// Finish plays a round to its end, each seat in its way.
func (w *Ways) Finish(r *Round) {
	for !r.Over() {
		r.Do(w[r.Turn].Play(r))
	}
}
