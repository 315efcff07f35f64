// Package permanent marks startup errors that no retry can fix, because the operator has to act.
package permanent

import (
	"errors"
	"fmt"
)

type marked struct{ error }

func (m marked) Unwrap() error { return m.error }

// Errorf is like [fmt.Errorf], but the error is permanent.
func Errorf(format string, args ...any) error { return marked{fmt.Errorf(format, args...)} }

// Is reports whether err is or wraps a permanent error.
func Is(err error) bool {
	_, ok := errors.AsType[marked](err)
	return ok
}
