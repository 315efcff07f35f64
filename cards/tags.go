package cards

import (
	"slices"
	"strings"
	"unicode/utf8"
)

// Tag is a name-value pair in a record header.
type Tag struct{ Name, Value string }

// Tags is a match's metadata. It has no effect on play. Every seat can read it,
// so it must not contain secrets. Copies share their slices; use [Tags.Clone]
// before modifying one concurrently.
type Tags struct {
	Players  []string // names by seat: none, or one for each seat
	Date     string   // free text; YYYY-MM-DD is recommended
	Event    string   // the tournament or occasion
	Finished bool     // the match was played to its end
	Extra    []Tag    // custom tags in order, with unique names; see ValidName
}

// reserved lists the standard tag names.
var reserved = []string{"Game", "Revision", "Rules", "Date", "Event", "Status"}

// ValidName reports whether name is allowed in [Tags.Extra]: an ASCII letter
// followed by letters, digits or underscores, at most 64 bytes in all. Game,
// Revision, Rules, Date, Event, Status and names starting with Seat are
// reserved.
//
// Avoid names that differ from these only in case: the text parser treats
// "date" as Date if the record has no Date tag.
func ValidName(name string) bool {
	if name == "" || len(name) > 64 || slices.Contains(reserved, name) || strings.HasPrefix(name, "Seat") {
		return false
	}
	for i := range len(name) {
		c := name[i]
		letter := 'a' <= c|0x20 && c|0x20 <= 'z'
		if !letter && (i == 0 || (c < '0' || c > '9') && c != '_') {
			return false
		}
	}
	return true
}

// Clone returns a copy of the tags that shares no memory with them.
func (t Tags) Clone() Tags {
	t.Players = slices.Clone(t.Players)
	t.Extra = slices.Clone(t.Extra)
	return t
}

// Validate checks the tags of a match with the given number of seats: one name for each seat or none, all text
// valid UTF-8, extra names valid and unique. The error is a *[ParseError] without a meaningful offset.
func (t Tags) Validate(seats int) error {
	if n := len(t.Players); n != 0 && n != seats {
		return &ParseError{Code: CodeRange, Msg: "expected one player name per seat, or none"}
	}
	for _, text := range append([]string{t.Date, t.Event}, t.Players...) {
		if !utf8.ValidString(text) {
			return &ParseError{Code: CodeSyntax, Msg: "a tag is not valid UTF-8"}
		}
	}
	seen := make(map[string]bool, len(t.Extra))
	for _, tag := range t.Extra {
		switch {
		case !ValidName(tag.Name):
			return &ParseError{Code: CodeUnknown, Msg: "a tag name must be a letter followed by up to 63 letters, digits or underscores, and must not be reserved"}
		case !utf8.ValidString(tag.Value):
			return &ParseError{Code: CodeSyntax, Msg: "a tag is not valid UTF-8"}
		case seen[tag.Name]:
			return &ParseError{Code: CodeRepeated, Msg: "duplicate tag"}
		}
		seen[tag.Name] = true
	}
	return nil
}
