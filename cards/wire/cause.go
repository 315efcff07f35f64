package wire

import (
	"errors"
	"strings"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/internal/jsontext"
)

// Locate returns a copy of a *[cards.ParseError] with the line, column and
// field path of its offset in document. Other errors are returned unchanged.
// For a nested document, first adjust the offset with notation.ShiftOffset,
// then pass the outer document.
func Locate(err error, document []byte) error {
	var p *cards.ParseError
	if !errors.As(err, &p) {
		return err
	}
	located, missing := *p, ""
	switch p.Code {
	case cards.CodeSyntax, cards.CodeEnd, cards.CodeTrailing:
	default: // the name of a missing field is only in the error
		missing = p.Member[strings.LastIndexByte(p.Member, '.')+1:]
	}
	located.Member = jsontext.Path(document, p.Offset, missing)
	return located.In(string(document[:min(max(p.Offset, 0), len(document))]))
}

// rootCause returns a more helpful error than err if data is a different kind of
// document from the named [Form].
func rootCause(err error, data []byte, name string) error {
	var p *cards.ParseError
	if !errors.As(err, &p) {
		return err
	}
	s := jsontext.Scanner{Data: data, At: jsontext.BOMLen(data)}
	s.Space()
	o := Document(data)
	switch form, text := o.form(), notationOf(string(data[s.At:])); {
	case p.Code == cards.CodeTrailing && form == "a record" && (Value{raw: data[p.Offset:]}).Object().form() == form:
		return parseError(p.Offset, cards.CodeSecond, "another record begins after the first")
	case o.err != nil && text != "":
		return parseError(s.At, cards.CodeForm, text+" in notation, not in JSON")
	case o.err == nil && name != "" && form != "" && form != name:
		return parseError(s.At, cards.CodeForm, "this is "+form+", not "+name)
	}
	return err
}

// form guesses the document's [Form] name from its fields, or returns "".
func (o *Object) form() string {
	switch {
	case o.Has("type") && o.Has("seat") && !o.Has("v"):
		return "an action"
	case o.Has("actions"):
		return "a record"
	case o.Has("observations"):
		return "a transcript"
	case o.Has("phase"):
		return "a view"
	case o.Has("reason"):
		return "a refusal"
	case o.Has("by"):
		return "a result"
	}
	return ""
}

// notationOf guesses the [Form] name of text notation, or returns "".
func notationOf(text string) string {
	word, rest, _ := strings.Cut(text, " ")
	seat, _, hasColon := strings.Cut(word, ":")
	game, _, versioned := strings.Cut(word, "/")
	switch {
	case strings.HasPrefix(word, "[") && strings.HasPrefix(rest, `"`):
		return "a record"
	case hasColon && seat != "" && strings.Trim(seat, "0123456789") == "":
		return "an action"
	case versioned && isGameName(game):
		return "a position"
	}
	return ""
}

// isGameName reports whether a word could be a game's name: lowercase letters and digits, starting with a letter. That
// excludes fractions and dates. The word "a" is excluded only so that input such as a/1 keeps its released error code.
func isGameName(word string) bool {
	const letters, digits = "abcdefghijklmnopqrstuvwxyz", "0123456789"
	if word == "" || word == "a" {
		return false
	}
	return strings.Contains(letters, word[:1]) && strings.Trim(word, letters+digits) == ""
}
