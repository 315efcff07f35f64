package notation

import (
	"errors"
	"strings"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/internal/plain"
)

// Form names a kind of input for error messages, such as "a hand".
type Form string

// The forms that [Read] distinguishes.
const (
	Action   Form = "an action"
	Position Form = "a position"
	Record   Form = "a record"
)

// Read trims whitespace from text, calls parse, and adds the line and column to
// a resulting *[cards.ParseError]. If the failure has a more basic cause, such
// as the wrong encoding or kind of input, Read reports that instead.
func Read[T any](text string, form Form, parse func(string) (T, error)) (T, error) {
	at := plain.Skip(text, 0)
	value, err := parse(plain.TrimEnd(text[at:]))
	if err != nil {
		var none T
		return none, Locate(rootCause(ShiftOffset(err, at), text, form), text)
	}
	return value, nil
}

// rootCause returns the root cause of a parse error, or err if it finds none.
func rootCause(err error, text string, form Form) error {
	switch at, code, msg := plain.EncodingError(text); cards.Code(code) {
	case "":
	case cards.CodeEmpty:
		return newParseError(at, cards.CodeEmpty, string(form)+" is expected, but the input is empty")
	default:
		return newParseError(at, cards.Code(code), msg)
	}
	start := plain.Skip(text, 0)
	switch actual := formOf(text[start:]); actual {
	case "", form:
	case "JSON":
		return newParseError(start, cards.CodeForm, "this is JSON, not "+string(form)+" as text")
	default:
		return newParseError(start, cards.CodeForm, "this is "+string(actual)+", not "+string(form))
	}
	var p *cards.ParseError
	if !errors.As(err, &p) || p.Offset >= len(text) {
		return err
	}
	rest := text[p.Offset:]
	word := p.Offset == start || plain.Skip(text, p.Offset-1) == p.Offset
	tag, _, _ := cutTag(rest, 0)
	switch {
	case word && (strings.IndexByte(commentStarts, rest[0]) >= 0 || strings.HasPrefix(rest, "//")):
		return newParseError(p.Offset, cards.CodeSyntax, "comments are not supported in this form; in a record, write [Comment \"text\"] after an action")
	case form == Record && p.Offset > start && p.Code != cards.CodeVersion && strings.EqualFold(tag.Name, tagGame):
		return newParseError(p.Offset, cards.CodeSecond, "another record begins here")
	}
	return err
}

// commentStarts lists the bytes that begin a comment in other formats. No valid word begins with one.
const commentStarts = "#;%{"

// formOf guesses the form of text from its prefix. It returns "" if unsure.
func formOf(text string) Form {
	if text == "" {
		return ""
	}
	inner := text[plain.Skip(text, 1):]
	word := text[:plain.Word(text, 0)]
	seat, _, hasColon := strings.Cut(word, ":")
	game, version, versioned := strings.Cut(word, "/")
	beginsTag := text[0] == '[' && inner != "" && cards.ValidName(inner[:1]) // a tag's name starts with a letter
	beginsObject := text[0] == '{' && (inner == "" || inner[0] == '"' || inner[0] == '}')
	switch {
	case beginsTag:
		return Record
	case text[0] == '[', beginsObject:
		return "JSON"
	case hasColon && isNumber(seat):
		return Action
	case versioned && isNumber(version) && cards.ValidName(game):
		return Position
	}
	return ""
}

func isNumber(text string) bool { return text != "" && strings.Trim(text, "0123456789") == "" }

// versionMismatch returns the message for a game or version mismatch.
func versionMismatch(have, want string) string {
	game, _, versioned := strings.Cut(have, "/")
	wanted, _, _ := strings.Cut(want, "/")
	switch {
	case !versioned:
		return want + " is expected first"
	case strings.EqualFold(game, wanted):
		return "version " + plain.Quote(have) + " " + unsupported
	}
	return "wrong game " + plain.Quote(game) + ": expected " + wanted
}

const unsupported = "is not supported: a newer version of this program is needed"
