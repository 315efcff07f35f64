package notation

import (
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/internal/plain"
)

// AppendHead appends a record header to dst: one line each for the game and
// notation version, the rules revision and the options, then the tags and an
// empty line.
func AppendHead(dst []byte, game, revision, rules string, tags cards.Tags) []byte {
	return appendHead(dst, game, revision, rules, "", tags)
}

func appendHead(dst []byte, game, revision, rules, start string, tags cards.Tags) []byte {
	dst = AppendTag(dst, cards.Tag{Name: tagGame, Value: game})
	dst = AppendTag(dst, cards.Tag{Name: tagRevision, Value: revision})
	dst = AppendTag(dst, cards.Tag{Name: tagRules, Value: rules})
	if start != "" {
		dst = AppendTag(dst, cards.Tag{Name: tagStart, Value: start})
	}
	return append(appendTags(dst, tags), '\n')
}

// ReadHead parses the record header at the start of text, as [ReadRecord] does,
// and returns its tags and the remaining text. It passes the Rules tag to
// parse, which returns the number of seats. The error is a *[cards.ParseError]
// with an offset relative to text.
//
// Deprecated: ReadHead rejects start positions. Use [ReadRecord].
func ReadHead(
	text, game string, revisions []string, parse func(rules string) (seats int, err error),
) (tags cards.Tags, rest string, err error) {
	return readHead(text, game, revisions, func(rules string) (seats int, _ string, err error) {
		if parse != nil {
			seats, err = parse(rules)
		}
		return seats, anyRevision, err
	}, nil)
}

// anyRevision is the revision of rules that are valid under every supported revision.
const anyRevision = ""

// readHead is ReadHead with a parser for the start position. Without one, that tag is an error.
func readHead(
	text, game string, revisions []string,
	parseRules func(string) (seats int, revision string, err error), parseStart func(string) error,
) (tags cards.Tags, rest string, err error) {
	h, err := cutHead(text)
	named := h.take(tagGame, anyValue)
	revision := h.take(tagRevision, anyValue)
	rules := h.take(tagRules, anyValue)
	switch { // report an unknown version first, because its tag syntax may differ
	case named != nil && !strings.EqualFold(named.Value, game):
		err = newParseError(named.at, cards.CodeVersion, versionMismatch(named.Value, game))
	case revision != nil && !slices.Contains(revisions, revision.Value):
		err = newParseError(revision.at, cards.CodeVersion, "revision "+plain.Quote(revision.Value)+" of the rules "+unsupported)
	case err != nil:
	case named == nil && strings.Contains(text[h.end:], "["+tagGame+" "):
		err = newParseError(h.end, cards.CodeMissing, "unexpected text before the tag "+tagGame+": remove any title or Markdown fence")
	case named == nil && len(h.tags) == 0 && strings.Contains(text, `"game":`):
		err = newParseError(h.end, cards.CodeMissing, "unexpected text before a JSON record: remove any title or Markdown fence")
	case named == nil:
		err = newParseError(h.end, cards.CodeMissing, "the tag "+tagGame+" is missing from the record header")
	case revision == nil:
		err = newParseError(h.end, cards.CodeMissing, "the tag "+tagRevision+" is missing")
	case rules == nil:
		err = newParseError(h.end, cards.CodeMissing, "the tag "+tagRules+" is missing")
	}
	if err != nil {
		return cards.Tags{}, "", err
	}
	seats, want, err := parseRules(rules.Value)
	if err != nil {
		return cards.Tags{}, "", rules.shift(text, err)
	}
	if want != anyRevision && revision.Value != want {
		return cards.Tags{}, "", newParseError(revision.at, cards.CodeVersion, plain.RevisionMismatch(revision.Value, want))
	}
	if parseStart != nil {
		if start := h.take(tagStart, nonEmpty); start != nil {
			if err := parseStart(start.Value); err != nil {
				return cards.Tags{}, "", start.shift(text, err)
			}
		}
	}
	if tags, err = h.remainingTags(seats); err != nil {
		return cards.Tags{}, "", err
	}
	return tags, text[nextLine(text, h.end):], nil
}

// GameOf returns the game named by a record or position, such as "core7", or ""
// if there is none. It does not validate the rest of the text.
func GameOf(text string) string {
	version := ""
	h, _ := cutHead(text)
	if named := h.take(tagGame, anyValue); named != nil {
		version = named.Value
	} else if at := plain.Skip(text, 0); formOf(text[at:]) == Position {
		version = text[at:plain.Word(text, at)]
	}
	name, _, _ := strings.Cut(version, "/")
	return strings.ToLower(name)
}

// head contains a record's header tags in input order.
type head struct {
	tags []locatedTag
	end  int // the offset after the tags, and after the line break that follows them, if any
}

// cutHead parses the leading tags. On error it returns those parsed so far.
func cutHead(text string) (h head, err error) {
	h.tags = make([]locatedTag, 0, 8)
	budget := cards.MaxTextBytes + 4096 // with an allowance for the standard tags; Tags.Validate applies the exact limit
	for at := plain.Skip(text, 0); err == nil && at < len(text) && text[at] == '['; at = plain.Skip(text, h.end) {
		var t locatedTag
		if t, at, err = cutTag(text, at); err == nil {
			h.tags, h.end = append(h.tags, t), at
			budget -= max(len(t.Name), 1) + len(t.Value)
			if budget < 0 {
				err = newParseError(t.at, cards.CodeRange, tooLarge)
			}
		}
	}
	h.end = nextLine(text, h.end)
	return h, err
}

// take consumes and returns the named tag, or nil. Without an exact match, it falls back to a unique case-insensitive
// match for whose value accepts returns true.
func (h *head) take(name string, accepts func(value string) bool) (found *locatedTag) {
	similar := 0
	for i := range h.tags {
		t := &h.tags[i]
		switch {
		case t.taken || len(t.Name) != len(name) || !strings.EqualFold(t.Name, name):
		case t.Name == name && t.Value == "" && !accepts(""): // treat an empty tag as absent
			t.taken = true
		case found != nil && found.Name == name: // keep the first exact match; remainingTags reports the duplicate
		case t.Name == name:
			found, similar = t, 1
		case accepts(t.Value):
			found = t
			similar++
		}
	}
	if similar != 1 {
		return nil
	}
	found.taken = true
	return found
}

func anyValue(string) bool         { return true }
func nonEmpty(value string) bool   { return value != "" }
func isFinished(value string) bool { return strings.EqualFold(value, tagFinished) }

// remainingTags parses the tags that remain after Game, Revision, Rules and Start-Position are taken.
func (h *head) remainingTags(seats int) (tags cards.Tags, err error) {
	tags.Players = h.players(seats)
	if date := h.take(tagDate, nonEmpty); date != nil {
		tags.Date = date.Value
	}
	if event := h.take(tagEvent, nonEmpty); event != nil {
		tags.Event = event.Value
	}
	// In another letter case, any value but "finished" is a custom tag. Stored records rely on this.
	if status := h.take(tagStatus, isFinished); status != nil {
		if err := readStatus(&tags, status.Value, seats); err != nil {
			return tags, ShiftOffset(err, status.at)
		}
	}
	if counters := h.take(tagCounters, nonEmpty); counters != nil {
		if tags.Prior, err = readCounters(counters.Value, seats); err != nil {
			return tags, ShiftOffset(err, counters.at)
		}
	}
	var seen map[string]bool // the names of extra tags
	for _, t := range h.tags {
		switch {
		case !utf8.ValidString(t.Value):
			return tags, newParseError(t.at, cards.CodeSyntax, "a tag is not valid UTF-8")
		case t.taken:
		case !cards.ValidName(t.Name):
			return tags, h.invalidTagError(t)
		case seen[t.Name]:
			return tags, newParseError(t.at, cards.CodeRepeated, "duplicate tag")
		default:
			if seen == nil {
				seen = map[string]bool{}
			}
			tags.Extra = append(tags.Extra, t.Tag)
			seen[t.Name] = true
		}
	}
	return tags, tags.Validate(seats)
}

// players consumes and returns the players' names if every seat has one. Otherwise it consumes nothing.
func (h *head) players(seats int) (names []string) {
	var list []*locatedTag
	for seat := range seats {
		t := h.take(tagSeat+strconv.Itoa(seat), anyValue)
		if t == nil { // release the others, to be reported or kept as custom tags
			for _, t := range list {
				t.taken = false
			}
			return nil
		}
		list, names = append(list, t), append(names, t.Value)
	}
	return names
}

// invalidTagError returns the error for an unconsumed tag whose name is not valid for a custom tag.
func (h *head) invalidTagError(t locatedTag) error {
	seat, player := strings.CutPrefix(t.Name, tagSeat)
	_, err := cards.ParseSeat(seat)
	switch {
	case slices.ContainsFunc(h.tags, func(other locatedTag) bool { return other.taken && other.Name == t.Name }):
		return newParseError(t.at, cards.CodeRepeated, "duplicate tag")
	case player && err == nil:
		return newParseError(t.at, cards.CodeRange, "expected one player name per seat, or none")
	case player:
		return newParseError(t.at, cards.CodeUnknown, "player tags must be named "+tagSeat+"0, "+tagSeat+"1 and so on")
	}
	return newParseError(t.at, cards.CodeUnknown, "a tag name must be a letter followed by up to 63 letters, digits or underscores")
}
