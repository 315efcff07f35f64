//go:build !wasm

package game

import (
	"fmt"
	"log/slog"
)

// LogValue makes log/slog print the spectator's view instead of the error of MarshalText. It is omitted on WebAssembly
// to keep programs small.
func (h Host[S, V, A, E, O]) LogValue() slog.Value { return slog.StringValue(fmt.Sprint(h)) }
