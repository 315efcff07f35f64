package notation

import (
	"errors"
	"strconv"
	"strings"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/internal/plain"
)

func newParseError(offset int, code cards.Code, msg string) error {
	return &cards.ParseError{Offset: offset, Code: code, Msg: msg}
}

// ShiftOffset returns a copy of a *[cards.ParseError] with n added to its
// offset, for parsers that delegate part of their input. It clears the line and
// column; see [Locate]. Other errors are returned unchanged.
func ShiftOffset(err error, n int) error {
	p, ok := errors.AsType[*cards.ParseError](err)
	if !ok {
		return err
	}
	moved := *p
	moved.Offset = p.Offset + n
	moved.Line, moved.Column = 0, 0
	return &moved
}

// Locate returns a copy of a *[cards.ParseError] with the line and column of
// its offset in input. Exported parsers call it last. Other errors are returned
// unchanged.
func Locate(err error, input string) error {
	p, ok := errors.AsType[*cards.ParseError](err)
	if !ok {
		return err
	}
	return p.In(input)
}

// ParseNumber parses a decimal integer in [low, high] with no plus sign or
// leading zeros. The error is a *[cards.ParseError] with [cards.CodeRange].
func ParseNumber(text string, low, high int) (int, error) {
	if len(text) == 1 {
		if n := int(text[0] - '0'); n < 10 && low <= n && n <= high {
			return n, nil
		}
	}
	n, err := strconv.Atoi(text)
	if err != nil || strconv.Itoa(n) != text || n < low || n > high {
		msg := "a whole number from " + strconv.Itoa(low) + " to " + strconv.Itoa(high) + " is expected"
		return 0, newParseError(0, cards.CodeRange, msg)
	}
	return n, nil
}

// Skip returns the offset of the first non-whitespace character at or after at.
// Whitespace includes Unicode spaces, line breaks and the byte order mark.
func Skip(text string, at int) int { return plain.Skip(text, max(at, 0)) }

// ReadFields splits a position into n whitespace-separated fields and returns
// them with their offsets. The first must match version, such as "core7/1". The
// error is a *[cards.ParseError].
func ReadFields(text, version string, n int) (fields []string, offsets []int, err error) {
	return new(fieldBuffer).read(text, version, n) // small enough to inline, so the buffer is on the caller's stack
}

// bufferedFields is the number of fields in a position of President. More fields only cost allocations.
const bufferedFields = 13

// fieldBuffer is the initial storage for the results of ReadFields.
type fieldBuffer struct {
	fields  [bufferedFields]string
	offsets [bufferedFields]int
}

func (b *fieldBuffer) read(text, version string, n int) (fields []string, offsets []int, err error) {
	fields, offsets = b.fields[:0], b.offsets[:0]
	for at := plain.Skip(text, 0); at < len(text); {
		end := plain.Word(text, at)
		switch {
		case len(fields) == 0 && text[at:end] != version && !strings.EqualFold(text[at:end], version):
			return nil, nil, newParseError(at, cards.CodeVersion, versionMismatch(text[at:end], version))
		case len(fields) == n:
			return nil, nil, newParseError(at, cards.CodeTrailing, strconv.Itoa(n)+" fields are expected")
		}
		fields, offsets = append(fields, text[at:end]), append(offsets, at)
		if end < len(text) && text[end] == ' ' { // the usual separator
			end++
		}
		at = plain.Skip(text, end)
	}
	if len(fields) < n {
		return nil, nil, newParseError(len(text), cards.CodeEnd, strconv.Itoa(n)+" fields are expected")
	}
	return fields, offsets, nil
}
