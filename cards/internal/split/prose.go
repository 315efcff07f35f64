package split

// This file finds the end of prose: a title or other text between records.

import (
	"bytes"
	"strings"
	"unicode/utf8"
)

// beginsRule reports whether a line that starts with c may be a rule, a fence or a heading. Unlike other prose, these
// cannot be the rest of a wrapped line, so they need no empty line before them.
func beginsRule(c int) bool { return strings.IndexByte("-=`~#*_", byte(c)) >= 0 }

// prose locates text that may lie between records. The zero value is text at offset 0, with no record before it.
type prose struct {
	from     int
	firstTag string // the name of the preceding record's first tag
	adjacent bool   // no empty line separates the text from that record
}

// endOfProse returns the offset of the next record or the end, if no action and no other well-formed tag comes first.
// Otherwise the text is part of a record, and it returns 0.
func (s *scanner) endOfProse(p prose) int {
	if s.start.Offset+p.from < s.searched { // searching each byte once keeps the time linear
		return 0
	}
	at, isEnd := s.skipProse(p)
	if isEnd {
		return at
	}
	s.searched = s.start.Offset + at
	if p.from > 0 && at > s.limit+maxLookahead {
		return at // too long to be part of the record, which ends here; endOfText then reads it in blocks
	}
	return 0
}

// skipProse returns the offset of the first text that cannot be prose, or one beyond the size limit. isEnd reports
// whether a record begins or the input ends there.
func (s *scanner) skipProse(p prose) (at int, isEnd bool) {
	word, firstOnLine := p.from, true // the offset of the current word, and its place
	for at = p.from; at <= s.limit+maxLookahead; at++ {
		c := s.peek(at)
		switch {
		case c == eof, s.beginsJSON(at, c):
			return at, true
		case c == ':' && s.isAction(s.buf[word:at], at+1, firstOnLine):
			return at, false
		case c == '[':
			if name, quote := s.tagName(at); s.endOfTag(name, quote) > 0 {
				return at, s.tagEndsProse(p, name, at)
			}
		}
		if n := s.space(at); n > 0 {
			isIndentation := firstOnLine && word == at
			firstOnLine = c == '\n' || c == '\r' || isIndentation
			word = at + n
		}
	}
	return at, false
}

// beginsJSON reports whether the byte c at an offset begins a JSON record or an array of them.
func (s *scanner) beginsJSON(at, c int) bool {
	if c == '[' {
		at = s.skipSpace(at + 1)
		c = s.peek(at)
	}
	return c == '{' && s.beginsRecord(at)
}

// tagEndsProse reports whether the well-formed tag at an offset begins a record, rather than continuing the one before p.
func (s *scanner) tagEndsProse(p prose, name string, at int) bool {
	switch {
	case at == p.from, name == p.firstTag:
		return true
	case p.adjacent && isComment(name): // a comment directly after a rule still belongs to the last action
		return false
	}
	return s.beginsHeader(at)
}

// beginsHeader reports whether the tags at an offset include Game, before any empty line.
func (s *scanner) beginsHeader(at int) bool {
	for at <= s.limit+maxLookahead && s.peek(at) == '[' {
		name, quote := s.tagName(at)
		if strings.EqualFold(name, required[0]) {
			return true
		}
		end, breaks := s.endOfTag(name, quote), 0
		if end == 0 {
			break
		}
		for at = s.skipSpace(end); end < at; end++ {
			if s.endsLine(end) {
				breaks++
			}
		}
		if breaks > 1 {
			break
		}
	}
	return false
}

// isAction reports whether a word, a colon and the text at an offset form an action, even a damaged one. Titles contain
// colons too, as in "Game 2: rematch" and "12:30pm", and only the game knows its kinds of action, so this goes by form.
// A title such as "2:rematch" therefore counts as a damaged action of the preceding record.
func (s *scanner) isAction(seat []byte, at int, lineStart bool) bool {
	isNumber := 0 < len(seat) && len(seat) <= 3 && len(bytes.Trim(seat, "0123456789")) == 0
	if !isNumber && (len(seat) > utf8.UTFMax || utf8.RuneCount(seat) != 1) { // O for 0, or a full-width digit
		return false
	}
	start := s.skipSpace(at)
	end := s.skipName(start)
	if !isLetter(s.peek(start)) || start > at && !lineStart {
		return false
	}
	kind, next := string(s.buf[start:end]), s.skipSpace(end)
	underlined := next > end && s.peek(next+1) == '='
	hasArgument := s.peek(next) == '=' && !underlined
	if hasArgument || strings.EqualFold(kind, "pass") {
		return true
	}
	// An action that lost its argument, such as "0:lo", starts a line and is not capitalized like a title.
	inOneCase := kind == strings.ToLower(kind) || kind == strings.ToUpper(kind)
	return isNumber && lineStart && start == at && inOneCase
}

// isCutAction reports whether a record was truncated within the seat of its first action, which is at an offset.
func (s *scanner) isCutAction(at int, r *textRecord) bool {
	if r.body || s.peek(at) != '0' {
		return false
	}
	if s.peek(at+1) == ':' {
		at++
	}
	return s.peek(s.skipSpace(at+1)) == '['
}
