package president

import "github.com/cardverse/rules/cards/notation"

// Enumerations are written and read by name, in JSON, logs and flags. A number without a name is an error; an unknown
// name is a *[ParseError].

// MarshalText returns the name, as in last.
func (l Leader) MarshalText() ([]byte, error) { return notation.MarshalName(l, 0, numLeaders-1) }

// UnmarshalText parses the output of MarshalText. The error is a *[ParseError].
func (l *Leader) UnmarshalText(text []byte) error {
	return notation.UnmarshalName(l, text, 0, numLeaders-1)
}

// MarshalText returns the name, as in 3c.
func (o Opener) MarshalText() ([]byte, error) { return notation.MarshalName(o, 0, numOpeners-1) }

// UnmarshalText parses the output of MarshalText. The error is a *[ParseError].
func (o *Opener) UnmarshalText(text []byte) error {
	return notation.UnmarshalName(o, text, 0, numOpeners-1)
}

// MarshalText returns the name, as in skips.
func (e Equal) MarshalText() ([]byte, error) { return notation.MarshalName(e, 0, numEquals-1) }

// UnmarshalText parses the output of MarshalText. The error is a *[ParseError].
func (e *Equal) UnmarshalText(text []byte) error {
	return notation.UnmarshalName(e, text, 0, numEquals-1)
}

// MarshalText returns the name, as in none.
func (e Exchange) MarshalText() ([]byte, error) { return notation.MarshalName(e, 0, numExchanges-1) }

// UnmarshalText parses the output of MarshalText. The error is a *[ParseError].
func (e *Exchange) UnmarshalText(text []byte) error {
	return notation.UnmarshalName(e, text, 0, numExchanges-1)
}

// MarshalText returns the name, as in vice-president; none for the zero Role.
func (r Role) MarshalText() ([]byte, error) { return notation.MarshalName(r, 0, Ass) }

// UnmarshalText parses the output of MarshalText. The error is a *[ParseError].
func (r *Role) UnmarshalText(text []byte) error { return notation.UnmarshalName(r, text, 0, Ass) }

// MarshalText returns the name, as in playing.
func (p Phase) MarshalText() ([]byte, error) { return notation.MarshalName(p, 0, Over) }

// UnmarshalText parses the output of MarshalText. The error is a *[ParseError].
func (p *Phase) UnmarshalText(text []byte) error { return notation.UnmarshalName(p, text, 0, Over) }

// MarshalText returns the name, as in play.
func (k Kind) MarshalText() ([]byte, error) { return notation.MarshalName(k, 0, KindReturn) }

// UnmarshalText parses the output of MarshalText. The error is a *[ParseError].
func (k *Kind) UnmarshalText(text []byte) error {
	return notation.UnmarshalName(k, text, 0, KindReturn)
}

// MarshalText returns the name, as in trick_ended.
func (k EventKind) MarshalText() ([]byte, error) { return notation.MarshalName(k, 0, numEvents-1) }

// UnmarshalText parses the output of MarshalText. The error is a *[ParseError].
func (k *EventKind) UnmarshalText(text []byte) error {
	return notation.UnmarshalName(k, text, 0, numEvents-1)
}

// MarshalText returns the name, as in P7; - for none.
func (c Clause) MarshalText() ([]byte, error) { return notation.MarshalName(c, 0, numClauses-1) }

// UnmarshalText parses the output of MarshalText. The error is a *[ParseError].
func (c *Clause) UnmarshalText(text []byte) error {
	return notation.UnmarshalName(c, text, 0, numClauses-1)
}
