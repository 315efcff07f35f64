package game

// A game may implement any of these interfaces. "Adding a game" in examples/README.md lists what each enables.

// Appender is a [State] that can apply an action without allocating. A [Host] uses AppendApply instead of Apply.
type Appender[S, A, E any] interface {
	// AppendApply is Apply, but appends the events to dst.
	AppendApply(dst []E, a A) (S, []E, error)
}

// Finisher is a [State] whose match can end early; see cards.EndedEarly.
type Finisher[S, E any] interface {
	// Finish returns the state after an early end and its events, or the same state if the match cannot end now.
	Finish() (S, []E)
}

// PublicEvent is an [Event] that can report that it hides nothing. If the State is an [Appender], a [Host] then calls For
// once and copies the observation to every seat, which saves time but no memory.
type PublicEvent interface {
	// Public reports whether For returns the same for every seat.
	Public() bool
}

// MoveParser is a [View] that accepts typed moves; see [Host.SubmitText].
type MoveParser[A any] interface {
	// ParseMove returns the legal action that the viewer typed, or an error to show to that player: a *cards.ParseError
	// if the text is not a move.
	ParseMove(text string) (A, error)
}

// Advancer is a [View] that a [Client] can keep current from observations alone.
type Advancer[V, O any] interface {
	// Advance returns the view after the observations, or an error if they cannot follow it.
	Advance(observations ...O) (V, error)
}

// RoundCounter is a [View] of a game with several deals. A caller that has one seed and no history, such as the JSON
// API, needs it to deal other cards each time.
type RoundCounter interface {
	// Round returns a number that differs at each deal of a match, such as the number of earlier deals.
	Round() int
}
