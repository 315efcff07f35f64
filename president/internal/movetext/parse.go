// Package movetext lists the possible meanings of a President move that a player typed. It knows neither the rules nor
// the player's hand.
//
// A text passes through four stages. For the words "4 4s":
//
//  1. The vocabulary (vocabulary.go) gives each spelling all of its meanings: 4 is a rank or a count, and s is a suit or
//     a plural ending.
//  2. Words are split into terms (terms.go), here 4, 4 and s. A term loses the meanings that its neighbors exclude, and
//     the terms together determine how freely the text may be read (style.go).
//  3. Terms become readings (readings.go). Each term is tried in every role that it can have in a group, which is the
//     cards of one rank (group.go). "Rank, rank, suit" is a four and the four of spades; "count, rank, plural" is all
//     four fours. A reading is marked if it needs an unlikely role (doubt.go).
//  4. Package president chooses among the readings (its format_move.go). If both are legal, the text is ambiguous.
//
// The grammar is frozen, because a server reads a retried text again and must get the same action.
// TestParseMove_Checksum in package president pins it.
package movetext

import (
	"slices"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/notation"
)

// Verb is the kind of a move.
type Verb uint8

// The verbs. The zero Verb means none.
const (
	Play Verb = 1 + iota
	Pass
	Return
)

// Move contains everything that a text can mean.
type Move struct {
	Verb     Verb
	Readings []Reading // at least one, the most literal first
	// Unclear is set if the text may be ordinary English, such as "attack", whose letters happen to spell cards. If no
	// reading is legal, it is a better error than "mixed ranks".
	Unclear error
}

// Reading is one interpretation of the cards in a text.
type Reading struct {
	Counts    [cards.NumRanks + 1]uint8 // the number of cards by rank, with or without a suit
	Named     cards.Set                 // the cards whose suit is given
	Preferred cards.Set                 // the suits given by name, which may be meant for all ranks: "5 and 6 of hearts"
	Doubt     *notation.Word            // the last word that is read in an unlikely role, or nil
}

// Parse returns the meanings of one or more words. Words without a verb get the one that is due. The error is a
// *[cards.ParseError].
func Parse(words []notation.Word, due Verb) (Move, error) {
	switch verb := verbOf(words[0]); {
	case verb == Pass:
		return parsePass(words[1:])
	case verb != 0:
		return parseCards(words[1:], verb)
	case isLaughter(words):
		return Move{}, notCardError(&words[0])
	}
	return parseCards(words, due)
}

// isLaughter reports whether the whole text is "ha", which would otherwise be the ace of hearts.
func isLaughter(words []notation.Word) bool { return len(words) == 1 && words[0].Is("ha") }

// parsePass checks that no word follows a pass.
func parsePass(rest []notation.Word) (Move, error) {
	for _, word := range rest {
		if !word.Is(",") {
			return Move{}, word.Fail(cards.CodeTrailing, "follows a pass, which has no cards")
		}
	}
	return Move{Verb: Pass, Readings: []Reading{{}}}, nil
}

// options selects how cards are read.
type options struct {
	exchange  bool // the cards are returned, so their ranks may differ
	twoQueens bool // the word "dd" is two queens, not the queen of diamonds
}

// parseCards reads the words after the verb. The word "dd" can be split into terms in two ways, so a text that contains
// it is read twice.
func parseCards(words []notation.Word, verb Verb) (Move, error) {
	opts := options{exchange: verb == Return}
	readings, unclear := readCards(words, opts)
	if slices.ContainsFunc(words, isDoubleD) {
		opts.twoQueens = true
		more, _ := readCards(words, opts)
		readings = append(readings, more...)
	}
	if len(readings) == 0 {
		return Move{}, unclear
	}
	return Move{Verb: verb, Readings: readings, Unclear: unclear}, nil
}

func isDoubleD(word notation.Word) bool { return word.Is("dd") }

const advice = "write a move as 5c 5d, 5 5, K or pass"

// errUnclear reports terms that do not form groups.
var errUnclear error = &cards.ParseError{Code: cards.CodeUnknown, Msg: "the cards are unclear: " + advice}

func notCardError(word *notation.Word) error {
	return word.Fail(cards.CodeUnknown, "is not a card or a rank: "+advice)
}
