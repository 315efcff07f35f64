package notation

import (
	"errors"
	"strings"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/internal/plain"
)

// Word is one word of a move that a player typed.
type Word struct {
	Text   string // with full-width characters as ASCII, and without emoji modifiers
	Offset int    // the byte offset of the word in the move
}

// Is reports whether the word is one of the given ones, ignoring case.
func (w Word) Is(words ...string) bool {
	for _, word := range words {
		if strings.EqualFold(w.Text, word) {
			return true
		}
	}
	return false
}

// Fail returns a *[cards.ParseError] at the word, whose message is the quoted word followed by msg.
func (w Word) Fail(code cards.Code, msg string) error {
	return newParseError(w.Offset, code, plain.Quote(w.Text)+" "+msg)
}

// maxMoveBytes is far more than any move needs. It bounds the work that a chat message can cause.
const maxMoveBytes = 1024

const moveTooLong = "the text is too long for a move"

// ReadMove parses a move that a player typed. It passes an action in notation, which has a colon after its seat, to
// action. It splits any other text at whitespace, commas and equals signs, and passes the words, of which there is at
// least one, to move. It adds the line and column to a resulting *[cards.ParseError].
//
// If words can be read in more than one way, use [ResolveMove].
func ReadMove[A any](text string, action func(string) (A, error), move func([]Word) (A, error)) (A, error) {
	var none A
	if action == nil || move == nil {
		return none, errors.New("notation: ReadMove needs both parsers")
	}
	if len(text) > maxMoveBytes {
		return none, Locate(newParseError(0, cards.CodeRange, moveTooLong), text)
	}
	if formOf(text[plain.Skip(text, 0):]) == Action {
		return action(text)
	}
	words := splitMove(text)
	if len(words) == 0 {
		return none, Locate(newParseError(0, cards.CodeEmpty, "a move is expected, but the input is empty"), text)
	}
	a, err := move(words)
	if err != nil {
		return none, Locate(err, text)
	}
	return a, nil
}

func splitMove(text string) (words []Word) {
	inWord := false
	for at := 0; at < len(text); {
		r, size := plain.Char(text[at:])
		separator := r == ',' || r == '、' || r == '=' || plain.Skip(text, at) > at
		if !separator {
			if !inWord {
				words = append(words, Word{Offset: at})
			}
			words[len(words)-1].Text += string(r)
		}
		inWord, at = !separator, at+size
	}
	return words
}
