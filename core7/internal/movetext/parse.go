// Package movetext lists the possible meanings of a CORE7 move that a player typed. It knows neither the rules nor the
// player's hand.
//
// A text passes through four stages. For the words "red 2 green 2 blue 2 gray":
//
//  1. The vocabulary (vocabulary.go) gives each spelling its meaning: a color, a count or a multiplication sign. The
//     letter x is both gray and a sign.
//  2. Words are split into terms (terms.go), which record how far apart they are written. Here there are seven.
//  3. Terms become readings, which count the cards of each color. Multiplication signs are merged into their counts
//     (times.go), and then each count is paired with the color before or after it (readings.go). Here that gives RRGGBBX
//     and RGGBBXX.
//  4. Package core7 chooses among the readings (its format_move.go). Both are legal hands, so the text is ambiguous.
//
// The grammar is frozen, because a server reads a retried text again and must get the same action.
// TestParseMove_Checksum in package core7 pins it.
package movetext

import (
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/notation"
)

// Verb is the kind of a move.
type Verb uint8

// The verbs.
const (
	Play Verb = iota // the action that is due; also for a text without a verb
	Choose
	Lock
	Discard
)

// Move contains everything that a text can mean.
type Move struct {
	Verb     Verb
	Readings []Counts // at least one, without duplicates
}

// Counts contains the numbers of red, green, blue and gray cards, in that order.
type Counts [4]uint8

// maxCount is where the number of cards of a color saturates. It is far more than a hand has.
const maxCount = 15

// plus returns c with n copies of some cards added.
func (c Counts) plus(n uint8, added Counts) Counts {
	for color := range c {
		c[color] = uint8(min(int(c[color])+int(n)*int(added[color]), maxCount))
	}
	return c
}

// total returns the number of cards.
func (c Counts) total() int { return int(c[0] + c[1] + c[2] + c[3]) }

// Parse returns the meanings of one or more words. The error is a *[cards.ParseError].
func Parse(words []notation.Word) (Move, error) {
	verb, hasVerb := verbOf(words[0])
	if hasVerb {
		words = words[1:]
	}
	terms, err := splitTerms(words)
	if err != nil {
		return Move{}, err
	}
	readings := readCards(terms)
	if len(readings) == 0 {
		return Move{}, &cards.ParseError{Offset: words[0].Offset, Code: cards.CodeUnknown, Msg: "the cards are unclear: " + advice}
	}
	return Move{Verb: verb, Readings: readings}, nil
}

const advice = "write red, green, blue or gray (R, G, B or X), with any count first, as in 4 red"
