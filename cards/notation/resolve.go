package notation

import (
	"cmp"
	"errors"
	"slices"
	"strconv"
	"strings"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/internal/plain"
)

// ResolveMove is like [ReadMove] for chat messages, whose words can have several readings. The function readings
// returns the action for each, and check returns nil for a legal one. ResolveMove returns the only legal action or, if
// none is legal, the first. Several legal actions are an error with [cards.CodeUnknown], whose message lists them as
// spell writes them. A question, such as "pass?", is an error too.
//
// The words, of which there is at least one, exclude invisible characters, punctuation around the whole text, and
// courtesies such as "I" and "please". An emoji shortcode, such as :spades:, is a word of its own. Words that are
// separated by a comma, a line break, "and", "&" or "+" have the word "," between them.
func ResolveMove[A comparable](
	text string, action func(string) (A, error), readings func([]Word) ([]A, error), check func(A) error, spell func(A) string,
) (a A, err error) {
	if action == nil || readings == nil || check == nil || spell == nil {
		return a, errors.New("notation: ResolveMove needs all four functions")
	}
	if len(text) > maxMoveBytes {
		return a, Locate(newParseError(0, cards.CodeRange, moveTooLong), text)
	}
	start, end := trimChat(text)
	if move := text[start:end]; formOf(move) == Action && shortcode(move[strings.IndexByte(move, ':'):]) == "" {
		a, err = action(move)
		return a, Locate(ShiftOffset(err, start), text)
	}
	if at := strings.IndexAny(text, "?？"); at >= 0 {
		return a, Locate(newParseError(at, cards.CodeUnknown, "this is a question: write a move without a question mark"), text)
	}
	words := splitChat(text[:end], start)
	if len(words) == 0 {
		return a, Locate(newParseError(0, cards.CodeEmpty, "a move is expected, but the input has none"), text)
	}
	list, err := readings(words)
	if err != nil || len(list) == 0 {
		return a, Locate(cmp.Or(err, words[0].Fail(cards.CodeUnknown, "does not begin a move")), text)
	}
	a = list[0]
	var spellings []string
	for i, reading := range list {
		if check(reading) == nil && slices.Index(list, reading) == i {
			a, spellings = reading, append(spellings, strconv.Quote(spell(reading)))
		}
	}
	if len(spellings) > 1 {
		var none A
		return none, Locate(newParseError(start, cards.CodeUnknown, "the move is ambiguous: write "+strings.Join(spellings, " or ")), text)
	}
	return a, nil
}

// isInvisible reports whether r is a formatting character, which chat clients add to evade duplicate filters or to set
// the direction of text.
func isInvisible(r rune) bool {
	return r == 0xad || r == 0x34f || r == 0x61c || 0x17b4 <= r && r <= 0x17b5 || 0x180b <= r && r <= 0x180f ||
		0x200c <= r && r <= 0x200f || 0x202a <= r && r <= 0x202e || 0x2061 <= r && r <= 0x206f ||
		0xfe00 <= r && r <= 0xfe0f || 0xe0000 <= r && r <= 0xe0fff
}

// isBlank reports whether the character at an offset is whitespace, a control character, or a filler that looks like a
// space.
func isBlank(text string, at int) bool {
	r, _ := plain.Char(text[at:])
	return plain.Skip(text, at) > at || r < ' ' || strings.ContainsRune("\x7f\u115f\u1160\u2800\u3164\uffa0", r)
}

// trimChat returns the bounds of text without the punctuation and Markdown around it. Within the text, the same marks
// can be a range, a count or a smiley, so they are left for the game to reject.
func trimChat(text string) (start, end int) {
	const marks = ".!…。\"'“”‘’()[]`_"
	for at := 0; at < len(text); {
		r, size := plain.Char(text[at:])
		if !isBlank(text, at) && !isInvisible(r) && !strings.ContainsRune(marks, r) {
			if end == 0 {
				start = at
			}
			end = at + size
		}
		at += size
	}
	if end-start > 2 && text[start] == '*' && text[end-1] == '*' { // an unpaired one multiplies
		from, to := trimChat(text[start+1 : end-1])
		return start + 1 + from, start + 1 + to
	}
	return start, end
}

// shortcode returns the emoji shortcode at the start of text, or "".
func shortcode(text string) string {
	if rest, ok := strings.CutPrefix(text, ":"); ok {
		if name, _, ok := strings.Cut(rest, ":"); ok && cards.ValidName(name) {
			return text[:len(name)+2]
		}
	}
	return ""
}

// splitChat returns the words of text from an offset on, as [ResolveMove] describes them.
func splitChat(text string, at int) (words []Word) {
	var word Word
	comma := false
	flush := func() {
		for _, particle := range [...]string{"ครับ", "ค่ะ"} { // Thai has no space before "please"
			word.Text = strings.TrimSuffix(word.Text, particle)
		}
		if word.Is("and", "และ") {
			comma = true
		} else if !word.Is("", "i", "please", "pls") {
			if comma && len(words) > 0 {
				words = append(words, Word{",", word.Offset})
			}
			words, comma = append(words, word), false
		}
		word = Word{}
	}
	for size := 0; at < len(text); at += size {
		var r rune
		r, size = plain.Char(text[at:])
		switch code := shortcode(text[at:]); {
		case code != "":
			flush()
			word, size = Word{code, at}, len(code)
			flush()
		case strings.ContainsRune(",、&+\n\r", r):
			flush()
			comma = true
		case r == '=', isBlank(text, at):
			flush()
		case isInvisible(r):
		case word.Text == "":
			word = Word{string(r), at}
		default:
			word.Text += string(r)
		}
	}
	flush()
	return words
}
