package game

import (
	"errors"

	"github.com/cardverse/rules/cards"
)

var errNoMoves = errors.New("game: this game does not supply View.ParseMove")

// SubmitText is [Host.Submit] for a move as a player types it, such as "5 5" or "red"; see ParseMove of the game's
// View. It is safe to retry with the same made.
//
// The same text can mean other cards once the move is made, so a retry that is parsed against the current view fails.
// SubmitText parses it against the view that the seat had when it made that move. The errors are those of Submit and
// ParseMove.
func (h *Host[S, V, A, E, O]) SubmitText(seat cards.Seat, made int, text string) (Receipt, error) {
	m := h.match()
	if !m.isPlayer(seat) {
		return Receipt{}, ErrSeat
	}
	index, err := m.findMove(seat, made)
	if err != nil {
		return Receipt{}, err
	}
	view, ok := any(m.stateAfter(index).View(seat)).(MoveParser[A])
	if !ok {
		return Receipt{}, errNoMoves
	}
	a, err := view.ParseMove(text)
	switch {
	case err == nil:
		return h.Submit(seat, made, a)
	case index < len(m.actions):
		return Receipt{}, ErrStale
	}
	return Receipt{}, err
}
