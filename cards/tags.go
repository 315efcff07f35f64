package cards

import (
	"cmp"
	"slices"
	"strings"
	"unicode/utf8"
)

// Tag is a name-value pair in a record header.
type Tag struct{ Name, Value string }

// Tags is a match's metadata. Replacing a record's Tags also replaces its
// Termination and Prior, so edit individual fields. Every seat can read Tags,
// so it must not contain secrets. Copies share their slices; use [Tags.Clone]
// before modifying one concurrently.
type Tags struct {
	Players  []string // names by seat: none, or one for each seat
	Date     string   // free text; YYYY-MM-DD is recommended
	Event    string   // the tournament or occasion
	Finished bool     // the match was played to its end
	Extra    []Tag    // custom tags in order, with unique names; see ValidName

	// Termination is set, instead of Finished, if Host.Terminate stopped the match.
	Termination Termination `json:",omitzero"`
	// Prior counts what happened before the record's start position, so that
	// clients keep their sequence numbers when a restored match is reloaded.
	// Host.Undo also raises it.
	Prior Counters `json:",omitzero"`
}

// Counters are the sequence numbers of a match at some point: the values of
// Host.Observed and Host.Made.
type Counters struct {
	Observed int
	Made     []int // one for each seat; none in the zero Counters
}

// maxCounter leaves room to keep counting in a 32-bit int.
const maxCounter = 1 << 30

func (c Counters) validate(seats int) error {
	invalid := func(n int) bool { return n < 0 || n > maxCounter }
	if (c.Observed != 0 || len(c.Made) > 0) && (len(c.Made) != seats || invalid(c.Observed) || slices.ContainsFunc(c.Made, invalid)) {
		return &ParseError{Code: CodeRange, Msg: "expected a count of observations and one of actions per seat, each from 0 to 2^30"}
	}
	return nil
}

// MaxTextBytes limits the total size of a record's tags (values and custom
// names) and, separately, of its comments.
const MaxTextBytes = 1 << 20

func tooLarge(what string) error {
	return &ParseError{Code: CodeRange, Msg: "the " + what + " are too large (limit 1 MiB)"}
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

// Warnings describes the custom tags that look like a misspelled Status, Start-Position or Start-Counters tag, such as
// [status "resigned 1"]. They have no effect, so a program that loads hand-edited records should show the warnings.
func (t Tags) Warnings() (warnings []string) {
	for _, tag := range t.Extra {
		for _, standard := range [...]string{"Status", "Start-Position", "Start-Counters"} {
			if strings.EqualFold(strings.ReplaceAll(tag.Name, "_", ""), strings.ReplaceAll(standard, "-", "")) {
				warnings = append(warnings, "the tag "+tag.Name+" is a custom tag and has no effect; the standard tag is spelled "+standard)
			}
		}
	}
	return warnings
}

// Clone returns a copy of the tags that shares no memory with them.
func (t Tags) Clone() Tags {
	t.Players = slices.Clone(t.Players)
	t.Extra = slices.Clone(t.Extra)
	t.Prior.Made = slices.Clone(t.Prior.Made)
	return t
}

func (t Tags) size() int {
	size := len(t.Date) + len(t.Event)
	for _, name := range t.Players {
		size += len(name)
	}
	for _, tag := range t.Extra {
		size += len(tag.Name) + len(tag.Value)
	}
	return size
}

// Validate checks the tags of a match with the given number of seats. Each
// field must be as documented, and the text must be valid UTF-8 and at most
// [MaxTextBytes]. The error is a *[ParseError] without a meaningful offset.
func (t Tags) Validate(seats int) error {
	if n := len(t.Players); n != 0 && n != seats {
		return &ParseError{Code: CodeRange, Msg: "expected one player name per seat, or none"}
	}
	if t.size() > MaxTextBytes {
		return tooLarge("tags")
	}
	if t.Finished && t.Termination.Cause != "" {
		return &ParseError{Code: CodeState, Msg: "a match cannot be both finished and terminated"}
	}
	if err := cmp.Or(t.Termination.validate(seats), t.Prior.validate(seats)); err != nil {
		return err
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
