//go:build !wasm

package core7

import (
	"fmt"
	"log/slog"
)

// LogValue makes log/slog print only public information, as fmt does. It is not called for a Record inside another value;
// see [Record]. To log a whole record, log its Notation. The method is omitted on WebAssembly, where it would make small
// programs a fifth larger.
func (r Record) LogValue() slog.Value { return slog.StringValue(fmt.Sprint(r)) }

// LogValue makes log/slog print s.String() instead of the error of MarshalText. It is omitted on WebAssembly.
func (s State) LogValue() slog.Value { return slog.StringValue(s.String()) }

// LogValue makes log/slog print e.String() instead of the error of MarshalText. It is omitted on WebAssembly.
func (e Event) LogValue() slog.Value { return slog.StringValue(e.String()) }
