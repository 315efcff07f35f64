package notation

import (
	"errors"
	"strconv"
	"strings"
	"unicode/utf16"
	"unicode/utf8"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/internal/plain"
)

// The names of the standard tags.
const (
	tagGame     = "Game"
	tagRevision = "Revision"
	tagRules    = "Rules"
	tagSeat     = "Seat"
	tagDate     = "Date"
	tagEvent    = "Event"
	tagStatus   = "Status"

	// Custom tag names cannot contain a hyphen, so these do not collide with any in older records.
	tagStart    = "Start-Position"
	tagCounters = "Start-Counters"

	tagComment = "Comment" // follows an action

	tagFinished = "finished"
)

// appendTags appends a line for each tag: the players, the nonempty standard tags, then the custom tags with valid
// names.
func appendTags(dst []byte, t cards.Tags) []byte {
	for seat, name := range t.Players {
		dst = AppendTag(dst, cards.Tag{Name: tagSeat + strconv.Itoa(seat), Value: name})
	}
	if t.Date != "" {
		dst = AppendTag(dst, cards.Tag{Name: tagDate, Value: t.Date})
	}
	if t.Event != "" {
		dst = AppendTag(dst, cards.Tag{Name: tagEvent, Value: t.Event})
	}
	if t.Finished {
		dst = AppendTag(dst, cards.Tag{Name: tagStatus, Value: tagFinished})
	}
	if t.Termination.Cause != "" {
		dst = AppendTag(dst, cards.Tag{Name: tagStatus, Value: t.Termination.String()})
	}
	if len(t.Prior.Made) > 0 {
		dst = AppendTag(dst, cards.Tag{Name: tagCounters, Value: formatCounters(t.Prior)})
	}
	for _, tag := range t.Extra {
		if cards.ValidName(tag.Name) { // an invalid name could be parsed as another tag
			dst = AppendTag(dst, tag)
		}
	}
	return dst
}

// AppendTag appends the line [Name "value"] to dst. The value uses Go string
// syntax with a fixed set of escapes, independent of the Go version: quotation
// marks, backslashes, ASCII control characters and invalid UTF-8.
func AppendTag(dst []byte, t cards.Tag) []byte {
	dst = append(dst, '[')
	dst = append(dst, t.Name...)
	dst = append(dst, ' ')
	dst = appendQuoted(dst, t.Value)
	return append(dst, "]\n"...)
}

func appendQuoted(dst []byte, text string) []byte {
	const hex = "0123456789abcdef"
	dst = append(dst, '"')
	for i := 0; i < len(text); {
		r, size := utf8.DecodeRuneInString(text[i:])
		switch c := text[i]; {
		case c == '"' || c == '\\':
			dst = append(dst, '\\', c)
		case c == '\n':
			dst = append(dst, "\\n"...)
		case c < ' ' || c == 0x7f || r == utf8.RuneError && size == 1:
			dst = append(dst, '\\', 'x', hex[c>>4], hex[c&15])
		default:
			dst = append(dst, text[i:i+size]...)
		}
		i += size
	}
	return append(dst, '"')
}

// CutTag parses the tag at the start of text, in any form that [ReadRecord] accepts. It returns the text after the tag,
// starting on the next line if only whitespace follows on the same one. The error is a *[cards.ParseError].
func CutTag(text string) (tag cards.Tag, rest string, err error) {
	t, end, err := cutTag(text, plain.Skip(text, 0))
	if err != nil {
		return cards.Tag{}, text, Locate(err, text)
	}
	return t.Tag, text[nextLine(text, end):], nil
}

// locatedTag is a tag with its offsets in the input.
type locatedTag struct {
	cards.Tag
	at    int  // the offset of the opening bracket
	value int  // the offset after the opening quotation mark
	taken bool // consumed by head.take
}

// shift converts the offset of an error in the tag's value to an offset in text. If the value contains escapes or
// wrapped lines, the error is reported at its start.
func (t *locatedTag) shift(text string, err error) error {
	var p *cards.ParseError
	if errors.As(err, &p) && !strings.HasPrefix(text[t.value:], t.Value) {
		return newParseError(t.value, p.Code, p.Msg)
	}
	return ShiftOffset(err, t.value)
}

// cutTag parses the tag at an offset and returns the offset after it.
func cutTag(text string, at int) (t locatedTag, end int, err error) {
	if at == len(text) {
		return t, 0, newParseError(at, cards.CodeEnd, "a tag is expected")
	}
	name := plain.Skip(text, at+1)
	for end = name; end < len(text) && text[end] > ' ' && text[end] < utf8.RuneSelf && text[end] != '"' && text[end] != ']'; {
		end++
	}
	mark := plain.Skip(text, end)
	if text[at] != '[' || quotation(text, mark) == 0 {
		return t, 0, newParseError(at, cards.CodeSyntax, tagForm)
	}
	t = locatedTag{Tag: cards.Tag{Name: text[name:end]}, at: at, value: mark + quotation(text, mark)}
	t.Value, end, err = cutValue(text, mark)
	return t, end, err
}

const tooLarge = "the tags or comments are too large (limit 1 MiB each)"

const tagForm = "a tag is written as [Name \"value\"], with \\\" for a quotation mark in the value"

// quotation returns the length of the plain or typographic quotation mark at an offset, or 0 if there is none.
func quotation(text string, at int) int {
	if at < len(text) && text[at] == '"' {
		return 1
	}
	for _, mark := range [...]string{"“", "”", "„", "‟"} {
		if strings.HasPrefix(text[at:], mark) {
			return len(mark)
		}
	}
	return 0
}

// cutValue parses a tag's value, whose opening quotation mark is at first. It returns the offset after the tag, which
// ends with a quotation mark of the same kind (plain or typographic) and a bracket.
func cutValue(text string, first int) (value string, end int, err error) {
	markLen := quotation(text, first)
	typographic := markLen > len(`"`)
	at := first + markLen
	var decoded []byte // the value up to the offset done
	for done := at; at < len(text); {
		size := 1
		switch c := text[at]; {
		case len(decoded)+at-done > cards.MaxTextBytes:
			return "", 0, newParseError(first, cards.CodeRange, tooLarge)
		case c == '\\':
			var char string
			char, size = unescape(text[at:])
			if size == 0 {
				return "", 0, newParseError(at, cards.CodeSyntax, "invalid escape; write a backslash as \\\\")
			}
			decoded = append(append(decoded, text[done:at]...), char...)
			done = at + size
		case c == '\n' || c == '\r':
			next := unwrap(text, at)
			if next == at {
				return "", 0, newParseError(first, cards.CodeSyntax, tagForm)
			}
			decoded = append(append(decoded, plain.TrimEnd(text[done:at])...), ' ')
			done, size = next, next-at
		case c == '"' || c == "“"[0]:
			if quotation(text, at) != markLen {
				break
			}
			size = markLen
			switch next := plain.Skip(text, at+size); {
			case next == len(text):
				return "", 0, newParseError(next, cards.CodeEnd, "missing ] at the end of the tag")
			case text[next] == ']' && decoded == nil:
				return text[done:at], next + 1, nil
			case text[next] == ']':
				return string(append(decoded, text[done:at]...)), next + 1, nil
			case !typographic || text[next] == '[':
				return "", 0, newParseError(at, cards.CodeSyntax, tagForm)
			}
		}
		at += size
	}
	return "", 0, newParseError(len(text), cards.CodeEnd, "missing closing quotation mark in the tag")
}

// unwrap returns the offset at which a line-wrapped tag value continues. It
// returns at if the value is unterminated: the next line is empty or a tag.
func unwrap(text string, at int) int {
	line, next := nextLine(text, at), plain.Skip(text, at)
	if next == len(text) || text[next] == '[' || nextLine(text, line) != line {
		return at
	}
	return next
}

// nextLine returns the offset after the next line break, or at if
// non-whitespace comes first.
func nextLine(text string, at int) int {
	line := strings.IndexAny(text[at:plain.Skip(text, at)], "\r\n")
	if line < 0 {
		return at
	}
	at += line
	if strings.HasPrefix(text[at:], "\r\n") {
		at++
	}
	return at + 1
}

// unescape decodes the Go or JSON escape at the start of text, including \/ and
// surrogate pairs. size is 0 if the escape is invalid.
func unescape(text string) (char string, size int) {
	if strings.HasPrefix(text, `\/`) {
		return "/", 2
	}
	if mark := quotation(text, 1); mark > 1 {
		return `"`, 1 + mark
	}
	r, multibyte, rest, err := strconv.UnquoteChar(text, '"')
	switch {
	case err == nil && !multibyte:
		return string([]byte{byte(r)}), len(text) - len(rest)
	case err == nil:
		return string(r), len(text) - len(rest)
	case len(text) >= 12 && text[:2] == `\u` && text[6:8] == `\u`:
		high, _ := strconv.ParseUint(text[2:6], 16, 16)
		low, _ := strconv.ParseUint(text[8:12], 16, 16)
		r = utf16.DecodeRune(rune(high), rune(low))
		if r != utf8.RuneError {
			return string(r), 12
		}
	}
	return "", 0
}
