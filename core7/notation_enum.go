package core7

import "github.com/cardverse/rules/cards/notation"

// Enumerations are written and read by name, in JSON, logs and flags. A number without a name is an error; an unknown
// name is a *[ParseError].

// MarshalText returns the name, as in red; none for the zero Color.
func (c Color) MarshalText() ([]byte, error) { return notation.MarshalName(c, 0, Gray) }

// UnmarshalText parses the output of MarshalText. The error is a *[ParseError].
func (c *Color) UnmarshalText(text []byte) error { return notation.UnmarshalName(c, text, 0, Gray) }

// MarshalText returns the name, as in red-green-blue.
func (c Cycle) MarshalText() ([]byte, error) { return notation.MarshalName(c, 0, numCycles-1) }

// UnmarshalText parses the output of MarshalText. The error is a *[ParseError].
func (c *Cycle) UnmarshalText(text []byte) error {
	return notation.UnmarshalName(c, text, 0, numCycles-1)
}

// MarshalText returns the name, as in choosing.
func (p Phase) MarshalText() ([]byte, error) { return notation.MarshalName(p, 0, Over) }

// UnmarshalText parses the output of MarshalText. The error is a *[ParseError].
func (p *Phase) UnmarshalText(text []byte) error { return notation.UnmarshalName(p, text, 0, Over) }

// MarshalText returns the name, as in lock.
func (k Kind) MarshalText() ([]byte, error) { return notation.MarshalName(k, 0, KindDiscard) }

// UnmarshalText parses the output of MarshalText. The error is a *[ParseError].
func (k *Kind) UnmarshalText(text []byte) error {
	return notation.UnmarshalName(k, text, 0, KindDiscard)
}

// MarshalText returns the name, as in revealed.
func (k EventKind) MarshalText() ([]byte, error) { return notation.MarshalName(k, 0, Ended) }

// UnmarshalText parses the output of MarshalText. The error is a *[ParseError].
func (k *EventKind) UnmarshalText(text []byte) error {
	return notation.UnmarshalName(k, text, 0, Ended)
}

// MarshalText returns the name, as in C7; - for none.
func (c Clause) MarshalText() ([]byte, error) { return notation.MarshalName(c, 0, C19) }

// UnmarshalText parses the output of MarshalText. The error is a *[ParseError].
func (c *Clause) UnmarshalText(text []byte) error { return notation.UnmarshalName(c, text, 0, C19) }
