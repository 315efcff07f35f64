package sim

import "github.com/cardverse/rules/president"

// Way is Expert's model of a seat. Hard is approximated by [Fast].
type Way uint8

// The opponent models.
const (
	Easy Way = iota
	Normal
	Hard
	ways
)

// Play returns the acting seat's move.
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

// Ways has the model of each seat.
type Ways [president.MaxPlayers]Way

// AllHard is the default before any move has been observed.
var AllHard = Ways{Hard, Hard, Hard, Hard, Hard, Hard}

// Rollout plays until the searching seat has its points. That seat uses Strong, which predicts its later moves better
// than Fast.
func (w *Ways) Rollout(r *Round, seat uint8) {
	for r.Active>>seat&1 != 0 && !r.Over() {
		if r.Turn == seat {
			r.Do(Strong.Play(r))
		} else {
			r.Do(w[r.Turn].Play(r))
		}
	}
}

// Finish plays a round to its end.
func (w *Ways) Finish(r *Round) {
	for !r.Over() {
		r.Do(w[r.Turn].Play(r))
	}
}
