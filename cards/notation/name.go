package notation

import (
	"strings"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/internal/plain"
)

// Named is an enumeration whose values have names.
type Named interface {
	~uint8
	String() string
}

// ParseName returns the value in [first, last] whose name is exactly text, as
// JSON requires. The error is a *[cards.ParseError] with [cards.CodeUnknown].
func ParseName[T Named](text string, first, last T) (T, error) {
	for n := int(first); n <= int(last); n++ {
		if T(n).String() == text {
			return T(n), nil
		}
	}
	names := first.String()
	for n := int(first) + 1; n <= int(last); n++ {
		names += ", " + T(n).String()
	}
	return 0, newParseError(0, cards.CodeUnknown, "unknown value "+plain.Quote(text)+": expected one of "+names)
}

// ReadName is like [ParseName] but ignores case.
func ReadName[T Named](text string, first, last T) (T, error) {
	for n := int(first); n <= int(last); n++ {
		if name := T(n).String(); name == text || len(name) == len(text) && strings.EqualFold(name, text) {
			return T(n), nil
		}
	}
	return ParseName(text, first, last) // for its error
}

// MarshalName returns the name of a value from first to last as text. Any other value is an error.
func MarshalName[T Named](v, first, last T) ([]byte, error) {
	if v < first || v > last {
		return nil, newParseError(0, cards.CodeUnknown, "cannot marshal an out-of-range value")
	}
	return []byte(v.String()), nil
}

// UnmarshalName is ParseName into v. On an error, v is unchanged.
func UnmarshalName[T Named](v *T, text []byte, first, last T) error {
	return UnmarshalText(v, text, func(name string) (T, error) { return ParseName(name, first, last) })
}
