package core7

import (
	"strings"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/notation"
)

// String returns the rules in notation: the cycle as RGB or RBG, each color beats the next.
func (r Rules) String() string {
	if r.Cycle >= numCycles {
		return "?"
	}
	return cycleText[r.Cycle]
}

// AppendText appends the rules in notation to dst. Rules that Validate refuses are an error.
func (r Rules) AppendText(dst []byte) ([]byte, error) {
	return notation.AppendText(dst, r.String(), ParseRules)
}

// MarshalText returns the rules in notation, for flags, XML, YAML and map keys (but not in encoding/json/v2).
func (r Rules) MarshalText() ([]byte, error) { return r.AppendText(nil) }

// UnmarshalText is [ParseRules].
func (r *Rules) UnmarshalText(text []byte) error { return notation.UnmarshalText(r, text, ParseRules) }

// ParseRules reads rules in notation: RGB or RBG. The error is a *[ParseError].
func ParseRules(text string) (Rules, error) { return notation.Read(text, "rules", parseRules) }

func parseRules(text string) (Rules, error) {
	for c := range numCycles {
		if text == cycleText[c] || strings.EqualFold(text, cycleText[c]) {
			return Rules{c}, nil
		}
	}
	return Rules{}, parseError(0, cards.CodeUnknown, "expected one of RGB, RBG")
}
