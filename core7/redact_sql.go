//go:build !wasm

package core7

// Without these methods, pgx would store the result of String, which omits the hidden cards. They are omitted on
// WebAssembly to keep programs small.

import "database/sql/driver"

// Value returns an error, so that a State is rejected as a query argument. Store a [Record] or [State.Notation].
func (s State) Value() (driver.Value, error) { return nil, errHiddenCards }

// Value returns an error, so that an Event is rejected as a query argument.
func (e Event) Value() (driver.Value, error) { return nil, errHiddenCards }
