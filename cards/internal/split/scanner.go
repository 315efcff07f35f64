package split

import (
	"bytes"
	"unicode/utf8"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/notation"
)

const (
	eof           = -1
	ctrlZ         = 0x1a
	blockSize     = 32 << 10
	maxEmptyReads = 100
	maxLookahead  = 1024 // for whitespace or a name, so that hostile input cannot make the buffer grow
)

// scanner finds the boundaries of records. Its offsets are relative to buf.
type scanner struct {
	read      func([]byte) (int, error)
	errStuck  error // for a reader that keeps returning nothing
	err       error // from read
	exhausted bool  // a byte was needed after err

	buf     []byte // the current record and any lookahead
	start   Entry  // the position of buf in the archive
	afterCR bool   // a carriage return precedes buf

	limit     int
	oversized bool // part of the current record was discarded
	inArray   bool
	afterJSON bool // no empty line follows the last entry, which is JSON
	searched  int  // the archive offset before which endOfProse finds nothing
}

// next returns the next entry. At the end of the input, it returns neither data nor an error.
func (s *scanner) next() (Entry, error) {
	s.skipSeparators()
	entry, end := s.start, 0
	s.oversized = false
	switch c := s.peek(0); {
	case s.inArray && (c == eof || s.beginsArray(0)):
		s.inArray = false
		return entry, entry.Locate(cards.ParseError{Code: cards.CodeEnd, Msg: "missing ] at the end of the array of records"})
	case c == eof:
		return entry, nil
	case !s.inArray && !s.afterJSON && !s.beginsObject(0):
		end = s.endOfProse(prose{})
	}
	s.afterJSON = end == 0 && s.peek(0) == '{'
	if s.afterJSON {
		end = s.endOfJSON()
	} else if end == 0 {
		end = s.endOfText()
	}
	data := s.buf[:end]
	s.discard(end)
	if s.oversized || end > s.limit {
		return entry, entry.Locate(cards.ParseError{Code: cards.CodeRange, Msg: "the record is too large (limit 64 MiB)"})
	}
	entry.Data = bytes.Clone(data)
	return entry, nil
}

func (s *scanner) skipSeparators() {
	for line := s.start.Line; ; {
		s.afterJSON = s.afterJSON && s.start.Line < line+2
		switch c, n := s.peek(0), s.space(0); {
		case n > 0:
			s.discard(n)
		case c == ',', s.isEndMark(0):
			s.discard(1)
		case s.inArray && c == ']', !s.inArray && s.beginsArray(0):
			s.inArray = !s.inArray
			s.discard(1)
		default:
			return
		}
	}
}

// isEndMark reports whether a Ctrl-Z at an offset ends a file, as in DOS. Another file may have been appended.
func (s *scanner) isEndMark(at int) bool {
	if s.peek(at) != ctrlZ {
		return false
	}
	c := s.peek(s.skipSpace(at + 1))
	return c == eof || c == ctrlZ || c == '[' || c == '{'
}

// peek returns the byte at an offset, or eof.
func (s *scanner) peek(at int) int {
	if at < len(s.buf) {
		return int(s.buf[at])
	}
	return s.fill(at)
}

func (s *scanner) fill(at int) int {
	for empty := 0; at >= len(s.buf); {
		if s.err != nil {
			s.exhausted = true
			return eof
		}
		if len(s.buf) == cap(s.buf) {
			s.buf = append(make([]byte, 0, s.capacity()), s.buf...)
		}
		n, err := s.read(s.buf[len(s.buf):cap(s.buf)])
		s.err = err
		if n > 0 {
			s.buf = s.buf[:len(s.buf)+n]
			continue
		}
		empty++
		if err == nil && empty >= maxEmptyReads {
			s.err = s.errStuck
		}
	}
	return int(s.buf[at])
}

// capacity returns the size of the next buffer. A large one grows in few steps and stops at the limit, because the
// discarded buffers add to the peak memory.
func (s *scanner) capacity() int {
	small := s.limit / 64
	switch n := len(s.buf); {
	case n <= small:
		return n + n/2 + blockSize
	case n < s.limit:
		return min(4*n, s.limit) + blockSize
	default:
		return n + small + blockSize
	}
}

// discard drops n bytes, counting lines and columns as [cards.ParseError.In] does.
func (s *scanner) discard(n int) {
	if s.start.Offset == 0 && bytes.HasPrefix(s.buf[:n], []byte("\ufeff")) {
		s.start.Indent--
	}
	for _, c := range s.buf[:n] {
		switch {
		case c == '\r', c == '\n' && !s.afterCR:
			s.start.Line, s.start.Indent = s.start.Line+1, 0
		case c != '\n' && utf8.RuneStart(c):
			s.start.Indent++
		}
		s.afterCR = c == '\r'
	}
	s.buf, s.start.Offset = s.buf[n:], s.start.Offset+n
}

// overflows reports whether to drop the input before an offset. Once a record is known to be oversized, it is dropped
// block by block, except while the scanned part may include the beginning of the next record.
func (s *scanner) overflows(at int, undecided bool) bool {
	return at > s.limit || s.oversized && !undecided && at > blockSize
}

// overflow drops the scanned part of an oversized record and returns the new offset. One byte is kept, because
// offset 0 is never a boundary.
func (s *scanner) overflow(at int) int {
	s.discard(at - 1)
	s.oversized = true
	return 1
}

// char returns the character at an offset, or "" at the end.
func (s *scanner) char(at int) string {
	end := at
	for s.peek(end) != eof {
		end++
		if utf8.FullRune(s.buf[at:end]) {
			_, size := utf8.DecodeRune(s.buf[at:end])
			return string(s.buf[at : at+size])
		}
	}
	return ""
}

// space returns the length of the whitespace character at an offset, or 0.
func (s *scanner) space(at int) int {
	switch c := s.peek(at); {
	case c == ' ', '\t' <= c && c <= '\r':
		return 1
	case c < utf8.RuneSelf:
		return 0
	}
	return notation.Skip(s.char(at), 0)
}

func (s *scanner) skipSpace(at int) int {
	for end := at + maxLookahead; at < end && s.space(at) > 0; {
		at += s.space(at)
	}
	return at
}

// skipName returns the end of the tag or field name at an offset.
func (s *scanner) skipName(at int) int {
	for end := at + maxLookahead; at < end; at++ {
		if c := s.peek(at); !isLetter(c) && (c < '0' || c > '9') && c != '_' && c != '-' {
			break
		}
	}
	return at
}

// endsLine reports whether the last byte of a line break is at an offset.
func (s *scanner) endsLine(at int) bool {
	c := s.peek(at)
	return c == '\n' || c == '\r' && s.peek(at+1) != '\n'
}
