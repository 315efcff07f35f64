package cards

import (
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/cardverse/rules/cards/internal/plain"
)

// Code classifies a [ParseError]. Codes are stable across releases, so programs
// may compare and translate them.
type Code string

// The codes of all parsers of this module, for text and JSON.
const (
	CodeSyntax   Code = "syntax"           // malformed input
	CodeEnd      Code = "unexpected_end"   // the input ends too early
	CodeTrailing Code = "trailing_data"    // extra data after the value
	CodeType     Code = "wrong_type"       // a JSON value of another type, null included
	CodeMissing  Code = "missing_member"   // a required JSON field or header tag is missing
	CodeMember   Code = "unknown_member"   // an unexpected or wrongly capitalized JSON field
	CodeRepeated Code = "repeated_member"  // a duplicate JSON field or header tag
	CodeUnknown  Code = "unknown_value"    // no such card, color, kind, option
	CodeRange    Code = "out_of_range"     // a number or length outside its bounds
	CodeTwice    Code = "card_twice"       // a duplicate card
	CodeSeat     Code = "seat_twice"       // a duplicate seat
	CodeOrder    Code = "not_canonical"    // valid, but not in canonical form
	CodeVersion  Code = "wrong_version"    // another game, or a version that this module does not read
	CodeState    Code = "impossible_state" // a position that no match can be in
	CodeEmpty    Code = "empty"            // empty or whitespace-only input
	CodeUTF8     Code = "not_utf8"         // invalid UTF-8, such as Latin-1
	CodeUTF16    Code = "utf16"            // UTF-16, which Windows calls Unicode
	CodeSecond   Code = "second_record"    // a second record follows the first
	CodeForm     Code = "another_form"     // the wrong kind of input, such as an action instead of a position
)

// ParseError is the error returned by every text and JSON parser in this
// module. Code is stable; Msg is for people and may change between releases.
type ParseError struct {
	Offset int    // byte offset from the start of the input
	Code   Code   // stable classification
	Msg    string // English description
	Member string // path of the offending JSON field, such as actions[3].seat, if any
	Line   int    // the line of Offset, from 1, and 0 if it is not known: see In
	Column int    // the column of Offset in characters, from 1
}

// Error returns the position, message and code on one line.
func (e *ParseError) Error() string {
	if e == nil {
		return "<nil>"
	}
	position := "offset " + strconv.Itoa(e.Offset)
	if e.Line > 0 {
		position = "line " + strconv.Itoa(e.Line) + ", column " + strconv.Itoa(e.Column)
	}
	if e.Member != "" {
		position += ", " + e.Member
	}
	return position + ": " + e.Msg + " (" + string(e.Code) + ")"
}

// In returns a copy of e with Line and Column computed from Offset in input. It
// recognizes LF, CRLF and CR and ignores a leading byte order mark. Parsers
// already call it. If you parsed part of a file, add that part's offset to
// Offset and call In with the whole file.
func (e ParseError) In(input string) *ParseError {
	before := strings.TrimPrefix(input[:min(max(e.Offset, 0), len(input))], "\ufeff")
	e.Line = 1 + strings.Count(before, "\n") + strings.Count(before, "\r") - strings.Count(before, "\r\n")
	start := strings.LastIndexAny(before, "\r\n") + 1
	e.Column = 1 + utf8.RuneCountInString(before[start:])
	return &e
}

// diagnose is like In, but reports empty or non-UTF-8 input in preference to e.
func (e *ParseError) diagnose(input string) *ParseError {
	if at, code, msg := plain.EncodingError(input); code != "" {
		e = &ParseError{Offset: at, Code: Code(code), Msg: msg}
	}
	return e.In(input)
}
