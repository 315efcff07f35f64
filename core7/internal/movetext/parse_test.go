package movetext_test

import (
	"errors"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/notation"
	"github.com/cardverse/rules/core7/internal/movetext"
)

// Each row shows the effect of the function that it names. Readings are separated by "|", and X is gray.
func TestHeuristics(t *testing.T) {
	for _, c := range []struct{ function, text, want string }{
		{"firstToken", "สีแดง2ใบ", "RR"},
		{"firstToken", "256 red", "unknown_value"},
		{"isNotation", "rgb", "RGB"},
		{"isNotation", "grab", "unknown_value"},
		{"isFiller", "the red card", "R"},
		{"shortcodeName", ":large_blue_circle:", "B"},
		{"lookupShortcode", ":white_circle:", "X"},
		{"lookupShortcode", "white", "unknown_value"},
		{"lookupShortcode", ":x:", "unknown_value"},

		{"isSmiley", ":x", "unknown_value"},
		{"continuesLetters", "2 rg", "RRGG"},
		{"illustratesColor", "🔴 red", "R"},
		{"illustratesColor", "🔴, red", "RR"},
		{"isLabeledCount", "x: 2 red", "RXX | RRX"},

		{"signVariants", "red x2 5x blue", "RRBBBBB"},
		{"isPlausible", "red x2", "RR"},
		{"hasNothingToMultiply", "red, 6x", "RXXXXXX"},
		{"countBelongsToOtherSide", "x 6r", "RRRRRRX"},
		{"hasLoneXAmongLetters", "r g 5x", "RGXXXXX"},
		{"hasLoneXAmongLetters", "2 r 4 x g b", "RRGBXXXX"},

		{"readCards", "red x6", "RRRRRR"},
		{"isPlainText", "6 x red", "RXXXXXX | RRRRRR"},
		{"isPlainWord", "six x red", "RRRRRR"},
		{"isPlainWord", "6 x silver", "XXXXXX"},
		{"appendPairings", "red 2 green 2 blue 2 gray", "RGGBBXX | RRGGBBX"},
		{"stylesThatMayTrail", "3 red green 2 blue gray", "RRRGBBX"},
		{"followsColor", "red 2green", "RGG"},
		{"followsColor", "red 2, green", "RRG | RGG"},
		{"pairCounts", "2 3 red", "unknown_value"},
		{"cutGroup", "rrr 2 g", "RRRGG"},
		{"plus", "200 red 200 red", "RRRRRRRRRRRRRRR"},
	} {
		assert.Equal(t, c.want, describe(t, c.text), "%s: %q", c.function, c.text)
	}
}

func TestTooManyTerms(t *testing.T) {
	longest := strings.Repeat("0 red ", 23) + "2 blue"
	require.Equal(t, "BB", describe(t, longest))
	require.Equal(t, "out_of_range", describe(t, longest+" red"))
}

// describe returns the readings of a text, or the code of its error.
func describe(t *testing.T, text string) string {
	var words []notation.Word
	for word := range strings.FieldsSeq(strings.ReplaceAll(text, ",", " ,")) {
		words = append(words, notation.Word{Text: word})
	}
	move, err := movetext.Parse(words)
	if invalid, ok := errors.AsType[*cards.ParseError](err); ok {
		return string(invalid.Code)
	}
	require.NoError(t, err)
	var list []string
	for _, reading := range move.Readings {
		list = append(list, formatReading(reading))
	}
	return strings.Join(list, " | ")
}

// formatReading returns the cards of a reading in notation.
func formatReading(reading movetext.Counts) (text string) {
	for color, letter := range "RGBX" {
		text += strings.Repeat(string(letter), int(reading[color]))
	}
	return text
}
