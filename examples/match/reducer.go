package match

import (
	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/game"
	"github.com/cardverse/rules/cards/notation"
	"github.com/cardverse/rules/cards/wire"
	"github.com/cardverse/rules/examples/narrate"
)

// Package border calls these methods through an interface. Adding them to Look, Game or Match would break other
// implementations.

// Legal returns every legal action, including equivalent ones.
func (l *look[S, V, A, E, O]) Legal() []Action { return toActions(l.view.AppendLegal(nil)) }

// LookOf returns the Look of a view of this game, without a history, or nil for any other view.
func (g *typedGame[S, V, A, E, O]) LookOf(view View) Look {
	v, ok := view.(V)
	if !ok {
		return nil
	}
	return &look[S, V, A, E, O]{game: g, view: v}
}

// SamplePosition returns a random position that is consistent with the view, or "" if the game cannot sample.
//
// With a nil pick, every call returns the same position.
func (l *look[S, V, A, E, O]) SamplePosition(pick func(n int) int) string {
	v, ok := any(l.view).(ai.Hidden[S, A])
	if !ok || l.game.Positions == nil {
		return ""
	}
	return l.game.Positions.Notation(v.Sample(pick))
}

// AdvanceView returns the view after some JSON observations, or nil if the game cannot advance views.
func (l *look[S, V, A, E, O]) AdvanceView(documents []wire.Value) (View, error) {
	v, ok := any(l.view).(game.Advancer[V, O])
	if !ok {
		return nil, nil
	}
	observations := make([]O, len(documents))
	for i, d := range documents {
		var err error
		if observations[i], err = unmarshal[O](d.Raw(), "Observation"); err != nil {
			return nil, notation.ShiftOffset(err, d.Offset())
		}
	}
	return v.Advance(observations...)
}

// UpdateWithView is like Update, but the update always contains the whole view.
func (m *match[S, V, A, E, O]) UpdateWithView(seat cards.Seat, cursor string) (Document, bool) {
	host := m.host()
	update := host.Update(seat, cursor)
	update.View = new(host.View(seat))
	return update, host.UpToDate(seat, cursor)
}

// Advice explains an error of SubmitText to the player. A custom game has only the error's own message.
func (m *match[S, V, A, E, O]) Advice(err *cards.ParseError, lang narrate.Language) string {
	if m.game.advice == nil {
		return err.Msg
	}
	return m.game.advice(lang, err)
}
