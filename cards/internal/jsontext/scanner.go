package jsontext

import (
	"iter"
	"unicode/utf8"
)

// MaxDepth is the nesting limit for arrays and objects, as in encoding/json.
const MaxDepth = 10000

// Scanner is a single-pass JSON (RFC 8259) scanner. It does not use
// encoding/json, so that error offsets are the same in every Go version: the
// first byte that cannot continue a valid document, or the end of input.
type Scanner struct {
	Data   []byte
	At     int
	Bad    bool   // the byte at At is an error
	Name   []byte // the last field name, as a JSON string
	NameAt int    // its offset
	open   []byte // the closing bracket of each array and object that is open
}

// Value returns data without surrounding whitespace, or nil if data is not
// exactly one JSON value.
func Value(data []byte) []byte {
	s := Scanner{Data: data}
	start, end := s.Whole()
	if s.Space(); s.Bad || s.At < len(data) {
		return nil
	}
	return data[start:end:end]
}

// Kind returns a byte that identifies the type of a value: {, [, ", n for null, t for booleans and '0' for numbers. It
// returns 0 for empty input.
func Kind(value []byte) byte {
	if len(value) == 0 {
		return 0
	}
	switch c := value[0]; c {
	case 't', 'f':
		return 't'
	case '{', '[', '"', 'n':
		return c
	}
	return '0'
}

// Members returns the fields of a JSON object. Among duplicate names, the last one wins.
func Members(data []byte) map[string][]byte {
	s := Scanner{Data: Value(data)}
	if Kind(s.Data) != '{' {
		return nil
	}
	members := map[string][]byte{}
	for due := s.Value(); due; due = s.Next() {
		name, _ := Text(s.Name)
		start, end := s.Whole()
		members[name] = s.Data[start:end:end]
		s.Space()
	}
	return members
}

// Items yields the offset and value of each element of a well-formed array.
func Items(list []byte) iter.Seq2[int, []byte] {
	return func(yield func(int, []byte) bool) {
		s := Scanner{Data: list}
		for s.Space(); s.At < len(list); s.Space() {
			s.At++ // a bracket or a comma
			start, end := s.Whole()
			if s.Bad || !yield(start, list[start:end:end]) { // Bad marks the end of the array
				return
			}
		}
	}
}

// Whole scans a complete value and returns its start and end offsets.
func (s *Scanner) Whole() (start, end int) {
	s.Space()
	start, depth := s.At, len(s.open)
	for due := true; !s.Bad && (due || len(s.open) > depth); {
		s.Space()
		if due {
			due = s.Value()
		} else {
			due = s.Next()
		}
	}
	return start, s.At
}

// Peek returns the next byte, or 0 at the end of input. A zero byte is never valid JSON.
func (s *Scanner) Peek() byte {
	if s.At >= len(s.Data) {
		return 0
	}
	return s.Data[s.At]
}

// take consumes the next byte if it is c.
func (s *Scanner) take(c byte) bool {
	taken := !s.Bad && s.Peek() == c
	if taken {
		s.At++
	}
	return taken
}

// want consumes c or records an error.
func (s *Scanner) want(c byte) { s.Bad = !s.take(c) }

// Space skips whitespace.
func (s *Scanner) Space() {
	for !s.Bad {
		switch s.Peek() {
		case ' ', '\t', '\r', '\n':
			s.At++
		default:
			return
		}
	}
}

// Value scans a value. For a non-empty array or object, it only opens it and reports that another value is due.
func (s *Scanner) Value() (due bool) {
	switch c := s.Peek(); c {
	case '{', '[':
		if s.Bad = len(s.open) == MaxDepth; s.Bad {
			return false
		}
		s.At++
		s.Space()
		if end := c + 2; !s.take(end) { // in ASCII, the closing bracket is 2 after the opening one
			s.open = append(s.open, end)
			s.name()
			return true
		}
	case '"':
		s.text()
	case 't':
		s.word("true")
	case 'f':
		s.word("false")
	case 'n':
		s.word("null")
	default:
		s.number()
	}
	return false
}

// Next scans the closing bracket or comma that follows a value, and reports whether another value is due.
func (s *Scanner) Next() (due bool) {
	last := len(s.open) - 1
	if s.take(s.open[last]) {
		s.open = s.open[:last]
		return false
	}
	s.want(',')
	s.Space()
	s.name()
	return true
}

// name scans a field name if the innermost container is an object.
func (s *Scanner) name() {
	if s.Bad || s.open[len(s.open)-1] != '}' {
		return
	}
	s.NameAt = s.At
	s.text()
	s.Name = s.Data[s.NameAt:s.At]
	s.Space()
	s.want(':')
}

func (s *Scanner) word(text string) {
	for i := range len(text) {
		s.want(text[i])
	}
}

func (s *Scanner) text() {
	for s.want('"'); !s.Bad && !s.take('"'); {
		switch c := s.Peek(); {
		case c < ' ':
			s.Bad = true
		case c == '\\':
			s.At++
			s.escaped()
		case c < utf8.RuneSelf:
			s.At++
		default:
			r, size := utf8.DecodeRune(s.Data[s.At:])
			if s.Bad = r == utf8.RuneError && size == 1; !s.Bad {
				s.At += size
			}
		}
	}
}

// escaped scans an escape sequence after its backslash.
func (s *Scanner) escaped() {
	switch s.Peek() {
	case '"', '\\', '/', 'b', 'f', 'n', 'r', 't':
		s.At++
	case 'u':
		s.At++
		for range 4 {
			c := s.Peek()
			if hex := '0' <= c && c <= '9' || 'a' <= c|0x20 && c|0x20 <= 'f'; !hex {
				s.Bad = true
				return
			}
			s.At++
		}
	default:
		s.Bad = true
	}
}

func (s *Scanner) number() {
	s.take('-')
	if !s.take('0') {
		s.digits()
	}
	if s.take('.') {
		s.digits()
	}
	if s.take('e') || s.take('E') {
		if !s.take('+') {
			s.take('-')
		}
		s.digits()
	}
}

// digits scans one or more digits.
func (s *Scanner) digits() {
	first := s.At
	for c := s.Peek(); '0' <= c && c <= '9'; c = s.Peek() {
		s.At++
	}
	s.Bad = s.At == first
}
