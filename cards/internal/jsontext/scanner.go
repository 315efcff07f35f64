package jsontext

import "unicode/utf8"

// MaxDepth is the nesting limit for arrays and objects, as in encoding/json.
const MaxDepth = 10000

// Scanner is a single-pass JSON (RFC 8259) scanner. It does not use
// encoding/json, so that error offsets are the same in every Go version: the
// first byte that cannot continue a valid document, or the end of input.
type Scanner struct {
	Data    []byte
	At      int
	Bad     bool // the byte at At is an error
	NameAt  int  // the offset of the last field name
	nameEnd int

	// The closing brackets of the open arrays and objects form a stack, which allocates only for deep nesting.
	depth   int
	shallow [8]byte
	deep    []byte
}

// Name returns the last field name, as a JSON string.
func (s *Scanner) Name() []byte { return s.Data[s.NameAt:s.nameEnd] }

// push opens an array or object with the given closing bracket.
func (s *Scanner) push(closing byte) {
	if s.depth < len(s.shallow) {
		s.shallow[s.depth] = closing
	} else {
		s.deep = append(s.deep[:s.depth-len(s.shallow)], closing)
	}
	s.depth++
}

// closing returns the closing bracket of the innermost open array or object, or 0 if there is none.
func (s *Scanner) closing() byte {
	switch {
	case s.depth == 0:
		return 0
	case s.depth <= len(s.shallow):
		return s.shallow[s.depth-1]
	}
	return s.deep[s.depth-1-len(s.shallow)]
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

// Members returns the fields of a JSON object, or nil for another value. Among duplicate names, the last one wins.
// The value must be well-formed, without surrounding whitespace.
func Members(data []byte) map[string][]byte {
	s := Scanner{Data: data}
	if Kind(s.Data) != '{' {
		return nil
	}
	fields := map[string][]byte{}
	for due := s.Value(); due; due = s.Next() {
		name, _ := Text(s.Name())
		start, end := s.ScanValue()
		fields[name] = s.Data[start:end:end]
		s.Space()
	}
	return fields
}

// Item scans the next element of the well-formed array in s.Data and returns its offsets. The scanner must be before
// the opening bracket or after an element. At the end of the array, ok is false.
func (s *Scanner) Item() (start, end int, ok bool) {
	start = s.At
	if start < len(s.Data) && s.Data[start] <= ' ' {
		start = skipSpace(s.Data, start)
	}
	start++ // skips a bracket or a comma
	if start >= len(s.Data) {
		return 0, 0, false
	}
	if s.Data[start] == '"' {
		s.At, s.Bad = skipStrings(s.Data, start, false)
		return start, s.At, !s.Bad
	}
	s.At = start
	start, end = s.ScanValue()
	return start, end, !s.Bad
}

// ScanValue scans a complete value and returns its start and end offsets.
func (s *Scanner) ScanValue() (start, end int) {
	s.Space()
	start = s.At
	s.scan(true, true)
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

// Space skips whitespace.
func (s *Scanner) Space() {
	if s.At < len(s.Data) && s.Data[s.At] <= ' ' && !s.Bad {
		s.At = skipSpace(s.Data, s.At)
	}
}

// skipSpace returns the offset of the first byte at or after at that is not whitespace.
func skipSpace(data []byte, at int) int {
	for at < len(data) && (data[at] == ' ' || data[at] == '\t' || data[at] == '\r' || data[at] == '\n') {
		at++
	}
	return at
}

// Value scans a value. For a non-empty array or object, it only opens it and reports that another value is due.
func (s *Scanner) Value() (due bool) { return s.scan(true, false) }

// Next scans the closing bracket or comma that follows a value, and reports whether another value is due.
func (s *Scanner) Next() (due bool) { return s.scan(false, false) }

// scan takes one step, as Value does if due is true and as Next does otherwise. If whole is true, it continues until
// the value is complete. Most of the time spent on decoding is in this loop, so it keeps its state in local variables
// and avoids calls, which WebAssembly builds do not inline.
func (s *Scanner) scan(due, whole bool) bool {
	data := s.Data
	at := s.At
	bad := s.Bad
	depth := s.depth
	closing := s.closing()
	for !bad {
		if at >= len(data) {
			bad = true
			break
		}
		switch c := data[at]; {
		case c <= ' ':
			start := at
			at = skipSpace(data, at)
			bad = at == start
			continue
		case !due && c == ',':
			at, due = at+1, true
		case !due && c == closing:
			s.depth--
			at, closing = at+1, s.closing()
		case !due:
			bad = true
		case c == '"':
			at, bad = skipStrings(data, at, whole && closing == ']' && s.depth > depth)
			due = false
		case c == '{' || c == '[':
			if s.depth == MaxDepth {
				bad = true
				break
			}
			at++
			if at < len(data) && data[at] <= ' ' {
				at = skipSpace(data, at)
			}
			if end := c + 2; at < len(data) && data[at] == end { // in ASCII, the closing bracket is 2 after the opening one
				at, due = at+1, false
			} else {
				s.push(end)
				closing = end
			}
		case c-'0' < 10 && at+1 < len(data) && (data[at+1] == ',' || data[at+1] == ']' || data[at+1] == '}'):
			at, due = at+1, false // most numbers have one digit
		default:
			s.At = at
			s.literal(c)
			at = s.At
			bad = s.Bad
			due = false
		}
		if due && closing == '}' && !bad {
			at, bad = s.name(at)
		}
		if !whole || !due && s.depth == depth {
			break
		}
	}
	s.At, s.Bad = at, bad
	return due
}

// name scans a field name and its colon. It returns the offset after them, or that of an error.
func (s *Scanner) name(at int) (end int, bad bool) {
	data := s.Data
	if at < len(data) && data[at] <= ' ' {
		at = skipSpace(data, at)
	}
	if at == len(data) || data[at] != '"' {
		return at, true
	}
	end, bad = skipStrings(data, at, false)
	if bad {
		return end, true
	}
	s.NameAt, s.nameEnd = at, end
	if end < len(data) && data[end] <= ' ' {
		end = skipSpace(data, end)
	}
	if end == len(data) || data[end] != ':' {
		return end, true
	}
	return end + 1, false
}

// literal scans true, false, null or a number, depending on the first byte c.
func (s *Scanner) literal(c byte) {
	switch c {
	case 't':
		s.word("true")
	case 'f':
		s.word("false")
	case 'n':
		s.word("null")
	default:
		s.number()
	}
}

func (s *Scanner) word(text string) {
	for i := range len(text) {
		if s.At == len(s.Data) || s.Data[s.At] != text[i] {
			s.Bad = true
			return
		}
		s.At++
	}
}

// skipStrings scans the string whose opening quotation mark is data[at] and, if list is true, any strings that follow
// it separated only by commas. It returns the offset after the last string, or that of an error.
func skipStrings(data []byte, at int, list bool) (end int, bad bool) {
	for at++; uint(at) < uint(len(data)); {
		switch c := data[at]; {
		// Lower bytes wrap around, so one comparison selects ASCII from '#' up. That excludes the quotation mark and
		// control characters, and leaves the space and '!' to the default case.
		case c-'#' < utf8.RuneSelf-'#' && c != '\\':
			at++
		case c == '"':
			if !list || at+2 >= len(data) || data[at+1] != ',' || data[at+2] != '"' {
				return at + 1, false
			}
			at += len(`","`)
		case c < ' ':
			return at, true
		case c == '\\':
			s := Scanner{Data: data, At: at + 1}
			s.escaped()
			if s.Bad {
				return s.At, true
			}
			at = s.At
		default:
			r, size := utf8.DecodeRune(data[at:])
			if r == utf8.RuneError && size == 1 {
				return at, true
			}
			at += size
		}
	}
	return at, true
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
