package sim

import "github.com/cardverse/rules/president"

// Model is a playing style that Expert assumes for a seat. HardModel approximates Hard by [Fast].
type Model uint8

// The opponent models.
const (
	EasyModel Model = iota
	NormalModel
	HardModel
	numModels
)

// Play returns the acting seat's move.
func (m Model) Play(r *Round) Move {
	switch m {
	case EasyModel:
		return r.Easy()
	case NormalModel:
		return r.Normal()
	default:
		return Fast.Play(r)
	}
}

// Models holds the model of each seat.
type Models [president.MaxPlayers]Model

// AllHard is the default before any move has been observed.
var AllHard = Models{HardModel, HardModel, HardModel, HardModel, HardModel, HardModel}

// Rollout plays until the searching seat has its points. That seat uses Strong, which predicts its later moves better
// than Fast.
func (models *Models) Rollout(r *Round, seat uint8) {
	for r.Active.Has(seat) && !r.Over() {
		if r.Turn == seat {
			r.Do(Strong.Play(r))
		} else {
			r.Do(models[r.Turn].Play(r))
		}
	}
}

// Finish plays a round to its end.
func (models *Models) Finish(r *Round) {
	for !r.Over() {
		r.Do(models[r.Turn].Play(r))
	}
}
