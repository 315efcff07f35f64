package match

import (
	"errors"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/arena"
)

// ErrGame is returned for an action or document of the wrong game, and for an operation that a game does not support.
// In the second case, the message names what the game must supply.
var ErrGame = errors.New("match: wrong or unsupported game")

// gameError wraps ErrGame with a specific message.
type gameError struct{ text string }

func (e *gameError) Error() string { return e.text }
func (e *gameError) Unwrap() error { return ErrGame }

// missingCapabilityError returns the error for an operation that needs an optional function or method.
func missingCapabilityError(name string) error {
	return &gameError{"match: this game does not supply " + name}
}

// causedError is an error from another package, with a message that names its cause in a Definition.
type causedError struct{ cause, err error }

func (e *causedError) Error() string   { return e.cause.Error() }
func (e *causedError) Unwrap() []error { return []error{e.cause, e.err} }

// withCause rewords an error that a missing Deal or Score function caused. The caller must have ruled out a missing
// bot, which also gives ai.ErrSeats.
func (g *typedGame[S, V, A, E, O]) withCause(err error) error {
	switch {
	case g.Deal == nil && errors.Is(err, ai.ErrSeats):
		return &causedError{missingCapabilityError("Definition.Deal"), err}
	case g.Score == nil && errors.Is(err, arena.ErrScore):
		return &causedError{missingCapabilityError("Definition.Score"), err}
	}
	return err
}
