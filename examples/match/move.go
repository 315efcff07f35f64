package match

import (
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/game"
)

// ParseMove returns the legal action for a move as a player types it, such as "5 5" or "red". It calls the ParseMove
// method of the Look's view, and returns its error, game.ErrEnded for a terminated match, or [ErrGame] if the view has
// no such method.
//
// After a move, the same text can mean another action. To retry, use [Match.SubmitText].
func ParseMove(l Look, text string) (Action, error) {
	parser, ok := l.(interface{ parseMove(string) (Action, error) })
	if !ok {
		return nil, ErrGame
	}
	return parser.parseMove(text)
}

func (m *match[S, V, A, E, O]) SubmitText(seat cards.Seat, made int, text string) (game.Receipt, error) {
	if _, ok := any(m.current().View(seat)).(game.MoveParser[A]); !ok {
		return game.Receipt{}, missingCapabilityError("View.ParseMove")
	}
	return m.host().SubmitText(seat, made, text)
}

func (l *look[S, V, A, E, O]) parseMove(text string) (Action, error) {
	view, ok := any(l.view).(game.MoveParser[A])
	if !ok {
		return nil, missingCapabilityError("View.ParseMove")
	}
	a, err := view.ParseMove(text)
	if err == nil {
		err = l.Check(a)
	}
	if err != nil {
		return nil, err
	}
	return a, nil
}
