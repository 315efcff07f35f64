package split

// This file finds the end of a JSON record.

// valueDueAfter reports whether a JSON value can follow the byte c.
func valueDueAfter(c int) bool { return c == ':' || c == ',' || c == '[' }

// inFirstColumn reports whether a line break directly precedes an offset, which must be positive.
func (s *scanner) inFirstColumn(at int) bool { return s.buf[at-1] == '\n' || s.buf[at-1] == '\r' }

// endOfJSON returns the end of the object at offset 0. A truncated object ends where another record begins.
func (s *scanner) endOfJSON() int {
	depth := 1
	quoted, escaped := false, false
	last := int('{')   // the last byte outside strings and whitespace
	lineStart := false // only whitespace since a line break
	for at := 1; ; at++ {
		if s.overflows(at, false) {
			at = s.overflow(at)
		}
		c := s.peek(at)
		switch {
		case c == eof,
			c == '{' && s.beginsRecord(at),
			c == '{' && lineStart && !valueDueAfter(last) && s.inFirstColumn(at), // not a nested object, so the next record
			c == '[' && lineStart && s.beginsTag(at):
			return at
		case c == '\n', c == '\r':
			quoted, escaped = false, false
			lineStart = true
		case escaped:
			escaped = false
		case quoted:
			quoted, escaped = c != '"', c == '\\'
		case c > ' ':
			last = c
			quoted = c == '"'
			lineStart = false
			switch c {
			case '{':
				depth++
			case '}':
				depth--
				if depth == 0 {
					return at + 1
				}
			}
		}
	}
}

// beginsRecord reports whether the brace at an offset is followed by a top-level field of a record. This cannot occur
// within a valid record: no nested object has such a field, and a string would escape the quotation marks.
func (s *scanner) beginsRecord(at int) bool {
	at = s.skipSpace(at + 1)
	if s.peek(at) != '"' {
		return false
	}
	end := s.skipName(at + 1)
	switch string(s.buf[at+1 : end]) {
	case "v", "game", "revision", "rules", "tags", "start", "actions", "comments":
		return s.peek(end) == '"'
	}
	return false
}

// beginsObject reports whether a brace and a field name are at an offset.
func (s *scanner) beginsObject(at int) bool {
	if s.peek(at) != '{' {
		return false
	}
	at = s.skipSpace(at + 1)
	end := s.skipName(at + 1)
	return s.peek(at) == '"' && s.peek(end) == '"' && s.peek(s.skipSpace(end+1)) == ':'
}

// beginsArray reports whether an array of objects, possibly empty, begins at an offset.
func (s *scanner) beginsArray(at int) bool {
	if s.peek(at) != '[' {
		return false
	}
	at = s.skipSpace(at + 1)
	switch s.peek(at) {
	case '{':
		c := s.peek(s.skipSpace(at + 1))
		return c == '"' || c == '}' || c == eof
	case ']': // unless it is a check box, before text on the same line
		for end := at + maxLookahead; at < end && s.peek(at+1) == ' '; {
			at++
		}
		c := s.peek(at + 1)
		return c < ' ' || c == ',' || c == '[' || c == '{'
	}
	return false
}
