package archive

// This file finds the end of prose: a title or other text between records.

import (
	"bytes"
	"strings"
	"unicode/utf8"
)

// beginsRule reports whether a line that starts with c may be a rule, a fence or a heading. Unlike other prose, these
// cannot be the rest of a wrapped line, so they need no empty line before them.
func beginsRule(c int) bool { return strings.IndexByte("-=`~#*_", byte(c)) >= 0 }

// endOfProse returns the offset of the next record or the end, if no action and no other well-formed tag comes first.
// Otherwise it returns 0. The preceding record began with firstTag.
func (s *scanner) endOfProse(from int, firstTag string, afterEmptyLine bool) int {
	if s.start.offset+from < s.searched { // searching each byte once keeps the time linear
		return 0
	}
	at, lineStart, word := from, true, from
	for ; at <= s.limit+maxLookahead; at++ {
		c := s.peek(at)
		if c == eof || c == '{' && s.beginsRecord(at) || c == '[' && s.peek(s.skipSpace(at+1)) == '{' && s.beginsRecord(s.skipSpace(at+1)) {
			return at
		}
		if c == ':' && s.isAction(s.buf[word:at], at+1, lineStart) {
			break
		}
		if c == '[' {
			if name, quote := s.tagName(at); s.endOfTag(name, quote) > 0 {
				// A comment directly after a rule still belongs to the last action.
				if at == from || name == firstTag || (afterEmptyLine || !strings.EqualFold(name, "Comment")) && s.beginsHeader(at) {
					return at
				}
				break
			}
		}
		if n := s.space(at); n > 0 {
			lineStart, word = c == '\n' || c == '\r' || lineStart && word == at, at+n
		}
	}
	if s.searched = s.start.offset + at; from > 0 && at > s.limit+maxLookahead {
		return at // too long to be part of the record, which ends here; endOfText then reads it in blocks
	}
	return 0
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
	return s.peek(next) == '=' && !underlined || strings.EqualFold(kind, "pass") ||
		isNumber && lineStart && start == at && (kind == strings.ToLower(kind) || kind == strings.ToUpper(kind))
}

// isCutAction reports whether a record was truncated within the seat of its first action, which is at an offset.
func (s *scanner) isCutAction(at int, r textRecord) bool {
	if r.body || s.peek(at) != '0' {
		return false
	}
	if s.peek(at+1) == ':' {
		at++
	}
	return s.peek(s.skipSpace(at+1)) == '['
}
