package match

// ParseMove returns the legal action for a move as a player types it, such as "5 5" or "red". It calls the ParseMove
// method of the Look's view, and returns its error, game.ErrEnded for a terminated match, or [ErrGame] if the view has
// no such method.
//
// After a move, the same text can mean another action. To retry [Match.Submit], keep the Action and [Look.Made].
func ParseMove(l Look, text string) (Action, error) {
	parser, ok := l.(interface{ parseMove(string) (Action, error) })
	if !ok {
		return nil, ErrGame
	}
	return parser.parseMove(text)
}

func (l *look[S, V, A, E, O]) parseMove(text string) (Action, error) {
	view, ok := any(l.view).(interface{ ParseMove(string) (A, error) })
	if !ok {
		return nil, ErrGame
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
