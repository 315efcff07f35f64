package ai

import (
	"errors"

	"github.com/cardverse/rules/cards"
)

// BotError reports that a bot returned an error, panicked, chose an illegal
// action or timed out. Seat is cards.Chance if [Table.Deal] panicked.
type BotError struct {
	Seat cards.Seat
	Err  error
}

// Error returns the seat and the cause.
func (e *BotError) Error() string {
	if e == nil {
		return "<nil>"
	}
	text := "ai: the bot on seat " + e.Seat.String()
	if e.Err != nil {
		text += ": " + e.Err.Error()
	}
	return text
}

// Unwrap returns the underlying error.
func (e *BotError) Unwrap() error {
	if e == nil {
		return nil
	}
	return e.Err
}

var (
	// ErrStalled means that a bot did not return within twice [Table.Limit].
	ErrStalled = errors.New("timed out")
	// ErrPanic is wrapped by the error for a recovered panic.
	ErrPanic = errors.New("panic")
)

// panicError is a panic as an error.
type panicError struct{ text string }

func (e panicError) Error() string { return ErrPanic.Error() + ": " + e.text }

func (e panicError) Unwrap() error { return ErrPanic }

// panicked converts a panic value to an error. It avoids fmt to keep
// WebAssembly builds small.
func panicked(value any) (err error) {
	defer func() {
		if recover() != nil { // its Error or String method panicked
			err = panicError{"no text"}
		}
	}()
	switch value := value.(type) {
	case error:
		return panicError{value.Error()}
	case interface{ String() string }:
		return panicError{value.String()}
	case string:
		return panicError{value}
	}
	return panicError{"no text"}
}
