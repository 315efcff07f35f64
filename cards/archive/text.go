package archive

// This file finds the end of a text record.

import (
	"slices"
	"strings"

	"github.com/cardverse/rules/cards"
)

// maxTagBytes is the size of the longest valid tag value with every byte in the longest escape.
const maxTagBytes = len(`\U00000000`) * cards.MaxTextBytes

// required lists the tags that every record has exactly once.
var required = [...]string{"Game", "Revision", "Rules"}

// textRecord is the scanner's state within a text record.
type textRecord struct {
	first  string                // the name of the first tag
	seen   [len(required)]string // the required tags so far, as they were spelled
	body   bool                  // the header has ended
	broken bool                  // the current line has a malformed header tag
	breaks int                   // line breaks since the last other text
	cut    int                   // the offset of a tag that may turn out to begin the next record, or 0
}

// endOfText returns the end of the text record at offset 0.
func (s *scanner) endOfText() int {
	var r textRecord
	for at := 0; ; {
		if s.overflows(at, r.cut > 0) {
			at, r.cut = s.overflow(at), 0
		}
		if n := s.space(at); n > 0 {
			if s.endsLine(at) {
				if r.broken && (s.buf[at-1] == ']' || at > 1 && s.buf[at-2] == ']') {
					r.body = false // the tag is mistyped rather than truncated, so its header continues
				}
				r.breaks, r.broken = r.breaks+1, false
			}
			at += n
			continue
		}
		switch c := s.peek(at); {
		case c == eof, c == '{' && s.beginsRecord(at), r.breaks > 0 && s.beginsArray(at), s.isEndMark(at),
			r.breaks > 1 && !s.isCutAction(at, r) && s.endOfProse(at, r.first, true) > at,
			r.breaks == 1 && r.complete() && beginsRule(c) && s.endOfProse(at, r.first, false) > at,
			c == '{' && r.breaks > 0 && r.first == "",                     // after a stray line among JSON records
			c == 'G' && r.breaks > 0 && r.complete() && s.beginsTag(at-1), // a Game tag that lost its bracket
			c == ']' && s.inArray && s.peek(s.skipSpace(at+1)) == eof:
			return at
		case c == '[' && (at == 0 || r.breaks > 0 || s.beginsTag(at)):
			name, quote := s.tagName(at)
			end := s.endOfTag(name, quote)
			if next := r.boundary(name, at, end > 0); next > 0 {
				return next
			}
			if end > 0 {
				at = end
				break
			}
			if !r.body && r.breaks > 1 && r.complete() {
				return at // do not blame a record without actions for the damaged one after it
			}
			at, r.broken, r.body, r.cut = at+1, !r.body, true, 0
		default:
			at, r.body, r.cut = at+1, true, 0
		}
		r.breaks = 0
	}
}

func isLetter(c int) bool { return 'a' <= c|0x20 && c|0x20 <= 'z' }

// boundary records a tag. It returns the offset of the next record if the tag reveals where that begins, and otherwise
// 0.
func (r *textRecord) boundary(name string, at int, wellFormed bool) int {
	if r.breaks > 1 || !r.body && r.cut == 0 && name == r.first {
		r.cut = at
	}
	if at == 0 {
		r.first = name
	}
	// An optional tag after the actions stays with them, as an error, unless a header follows. Otherwise a misplaced
	// resignation or a misspelled comment would silently move to the next match.
	isRequired := slices.ContainsFunc(required[:], func(tag string) bool { return strings.EqualFold(name, tag) })
	next := r.body && !strings.EqualFold(name, "Comment") && (isRequired || name == r.first || !wellFormed || !r.complete())
	for i, tag := range required {
		switch {
		case !strings.EqualFold(name, tag):
		case r.seen[i] == "":
			if r.seen[i] = name; !r.body {
				r.cut = 0
			}
		case r.seen[i] == name, r.cut > 0 && r.complete(): // within one header, another spelling is a custom tag
			next = true
		}
	}
	switch {
	case !next:
		return 0
	case r.cut > 0:
		return r.cut
	}
	return at
}

func (r *textRecord) complete() bool { return !slices.Contains(r.seen[:], "") }

// tagName returns the name after the bracket at an offset, and the offset at which a quotation mark should follow.
func (s *scanner) tagName(at int) (name string, quote int) {
	at = s.skipSpace(at + 1)
	end := s.skipName(at)
	return string(s.buf[at:end]), s.skipSpace(end)
}

func (s *scanner) beginsTag(at int) bool {
	name, quote := s.tagName(at)
	return name != "" && s.quotation(quote) > 0
}

// quotation returns the length of the plain or typographic quotation mark at an offset, or 0.
func (s *scanner) quotation(at int) int {
	switch s.peek(at) {
	case '"':
		return 1
	case int("“"[0]):
		switch s.char(at) {
		case "“", "”", "„", "‟":
			return len("“")
		}
	}
	return 0
}

// endOfTag returns the end of the tag whose value is quoted at an offset, or 0 if it is malformed. It never looks past
// the opening of another tag with the same kind of quotation mark, which keeps the total time linear.
func (s *scanner) endOfTag(name string, quote int) int {
	kind := s.quotation(quote)
	if name == "" || kind == 0 {
		return 0
	}
	for at := quote + kind; at-quote <= maxTagBytes+kind; at++ {
		switch c := s.peek(at); {
		case c == eof, c == '[' && kind > 1 && s.beginsTag(at):
			return 0
		case c == '\\' && s.peek(at+1) != '[':
			at++
		case c == '\n', c == '\r': // a value may be wrapped
			next := s.skipSpace(at)
			if s.peek(next) == '[' {
				return 0
			}
			at = next - 1
		case s.quotation(at) == kind:
			if next := s.skipSpace(at + kind); s.peek(next) == ']' {
				return next + 1
			}
			if kind == 1 {
				return 0
			}
		}
	}
	return 0
}
