package ai

import (
	"errors"
	"runtime"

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

// Stack returns the stack trace of a panic, or "" if the failure is of another kind. It is for the server's log, not for
// players: the arguments in it can reveal hidden cards.
func (e *BotError) Stack() string {
	if p, ok := e.Unwrap().(*panicError); ok {
		return p.stack
	}
	return ""
}

var (
	// ErrStalled means that a bot did not return within twice [Table.Limit].
	ErrStalled = errors.New("timed out")
	// ErrPanic is wrapped by the error for a recovered panic, and for a call of
	// [runtime.Goexit] on a goroutine that a Table or an Arena started.
	ErrPanic = errors.New("panic")
)

// panicError is a panic as an error.
type panicError struct{ text, stack string }

func (e *panicError) Error() string { return ErrPanic.Error() + ": " + e.text }

func (e *panicError) Unwrap() error { return ErrPanic }

// maxStackBytes is enough for the 100 frames to which the runtime limits a trace.
const maxStackBytes = 64 << 10

// panicked converts a panic value to an error. The deferred function that recovers must call it, while the stack still
// contains the origin of the panic. It avoids fmt and runtime/debug to keep WebAssembly builds small.
func panicked(value any) error {
	stack := make([]byte, maxStackBytes)
	n := runtime.Stack(stack, false)
	return &panicError{text: panicText(value), stack: string(stack[:n])}
}

// panicText returns the text of a panic value.
func panicText(value any) (text string) {
	const none = "no text"
	defer func() {
		if recover() != nil { // its Error or String method panicked
			text = none
		}
	}()
	switch value := value.(type) {
	case error:
		return value.Error()
	case interface{ String() string }:
		return value.String()
	case string:
		return value
	}
	return none
}
