package split

// This file finds the end of a text record.

import (
	"cmp"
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

// endOfText returns the end of the text record at offset 0. Text has no end marker, so a record ends where something else
// begins.
func (s *scanner) endOfText() int {
	var r textRecord
	for at := 0; ; {
		if s.overflows(at, r.cut > 0) {
			at, r.cut = s.overflow(at), 0
		}
		if n := s.space(at); n > 0 {
			if s.endsLine(at) {
				r.addLineBreak(s.buf[:at])
			}
			at += n
			continue
		}
		switch c := s.peek(at); {
		case s.endsAnyText(at, c), r.breaks > 0 && s.lineBeginsNextEntry(at, &r):
			return at
		case c == '[' && (at == 0 || r.breaks > 0 || s.beginsTag(at)):
			next, ended := s.scanTag(at, &r)
			if ended {
				return next
			}
			at = next
		default:
			r.addBodyText()
			at++
		}
		r.breaks = 0
	}
}

// endsAnyText reports whether the byte c at an offset ends a record even within a line: it ends the file or the
// enclosing array, or begins a JSON record.
func (s *scanner) endsAnyText(at, c int) bool {
	switch c {
	case ctrlZ:
		return s.isEndMark(at)
	case ']':
		return s.inArray && s.peek(s.skipSpace(at+1)) == eof
	case '{':
		return s.beginsRecord(at)
	}
	return c == eof
}

// lineBeginsNextEntry reports whether the line at an offset is not part of r. For a tag, scanTag has further criteria.
func (s *scanner) lineBeginsNextEntry(at int, r *textRecord) bool {
	if s.beginsArray(at) || s.beginsProse(at, r) {
		return true
	}
	switch s.peek(at) {
	case '{':
		return r.first == "" // r is only a stray line among JSON records
	case 'G':
		return r.complete() && s.beginsTag(at-1) // a Game tag that lost its bracket
	}
	return false
}

// beginsProse reports whether the line at an offset begins a title or other text after r. That takes an empty line
// before it, except for a rule such as ----- or a Markdown fence.
func (s *scanner) beginsProse(at int, r *textRecord) bool {
	if r.afterEmptyLine() {
		return !s.isCutAction(at, r) && s.endOfProse(prose{from: at, firstTag: r.first}) > at
	}
	return r.complete() && beginsRule(s.peek(at)) && s.endOfProse(prose{from: at, firstTag: r.first, adjacent: true}) > at
}

// scanTag reads what may be a tag at an offset. It returns the offset at which to continue or, if the tag belongs to the
// next record, the end of r.
func (s *scanner) scanTag(at int, r *textRecord) (next int, ended bool) {
	name, quote := s.tagName(at)
	end := s.endOfTag(name, quote)
	wellFormed := end > 0

	if r.mayBeginNextHeader(name) {
		r.cut = at
	}
	if at == 0 {
		r.first = name
	}
	if r.isHeaderTagAfterActions(name, wellFormed) || r.repeatsRequiredTag(name) {
		return cmp.Or(r.cut, at), true
	}
	r.addTag(name)
	switch {
	case wellFormed:
		return end, false
	case !r.body && r.afterEmptyLine() && r.complete():
		return at, true // do not blame a record without actions for the damaged one after it
	}
	r.broken = !r.body
	r.addBodyText()
	return at + 1, false
}

// mayBeginNextHeader reports whether a tag begins the next record, should a required tag of that record follow. An
// optional tag does so only after an empty line, or if both headers start with it.
func (r *textRecord) mayBeginNextHeader(name string) bool {
	return r.afterEmptyLine() || !r.body && r.cut == 0 && name == r.first
}

// isHeaderTagAfterActions reports whether a tag after the actions shows that the next header has begun. An ordinary
// optional tag does not: unless a header follows, it stays with the actions, as an error. Otherwise a misplaced resignation
// or a misspelled comment would silently move to the next match.
func (r *textRecord) isHeaderTagAfterActions(name string, wellFormed bool) bool {
	if !r.body || isComment(name) {
		return false
	}
	return requiredIndex(name) >= 0 || name == r.first || !wellFormed || !r.complete()
}

// repeatsRequiredTag reports whether a tag is a second Game, Revision or Rules, which ends a record without actions.
// Within one header, another spelling, such as GAME, is a custom tag.
func (r *textRecord) repeatsRequiredTag(name string) bool {
	i := requiredIndex(name)
	return i >= 0 && (r.seen[i] == name || r.cut > 0 && r.complete())
}

// addTag records a tag of r. A required one shows that the tags before it belong to r as well.
func (r *textRecord) addTag(name string) {
	if i := requiredIndex(name); i >= 0 && r.seen[i] == "" {
		r.seen[i] = name
		r.cut = 0
	}
}

// addBodyText records text that is not a tag. It ends the header, and the tags before it belong to r.
func (r *textRecord) addBodyText() {
	r.body = true
	r.cut = 0
}

// addLineBreak records the end of a line, given the text before it.
func (r *textRecord) addLineBreak(before []byte) {
	if r.broken && endsInBracket(before) {
		r.body = false // the tag is mistyped rather than truncated, so its header continues
	}
	r.broken = false
	r.breaks++
}

// endsInBracket reports whether a line ends in "]" and at most one more byte, such as a carriage return.
func endsInBracket(line []byte) bool { return slices.Contains(line[max(len(line)-2, 0):], ']') }

func (r *textRecord) afterEmptyLine() bool { return r.breaks > 1 }

// complete reports whether r has all required tags.
func (r *textRecord) complete() bool { return !slices.Contains(r.seen[:], "") }

// requiredIndex returns the index of a tag in required, or -1.
func requiredIndex(name string) int {
	return slices.IndexFunc(required[:], func(tag string) bool { return strings.EqualFold(name, tag) })
}

func isComment(name string) bool { return strings.EqualFold(name, "Comment") }

func isLetter(c int) bool { return 'a' <= c|0x20 && c|0x20 <= 'z' }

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
	markLen := s.quotation(quote)
	if name == "" || markLen == 0 {
		return 0
	}
	typographic := markLen > len(`"`)
	for at := quote + markLen; at-quote <= maxTagBytes+markLen; at++ {
		switch c := s.peek(at); {
		case c == eof, c == '[' && typographic && s.beginsTag(at):
			return 0
		case c == '\\' && s.peek(at+1) != '[': // a bracket is not skipped, because it may open another tag
			at++
		case c == '\n', c == '\r': // a value may be wrapped
			next := s.skipSpace(at)
			if s.peek(next) == '[' {
				return 0
			}
			at = next - 1
		case s.quotation(at) == markLen:
			if next := s.skipSpace(at + markLen); s.peek(next) == ']' {
				return next + 1
			}
			if !typographic {
				return 0
			}
		}
	}
	return 0
}
