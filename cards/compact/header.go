package compact

import (
	"errors"
	"slices"
	"strconv"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/internal/plain"
)

const (
	marker  = 0xf8
	version = 1
)

// GameOf returns the game that a binary record names, such as "core7", or "" if data is not in the binary form. It does
// not validate the rest of the record.
func GameOf(data []byte) (game string) {
	if len(data) > 0 && data[0] == marker {
		s := stream{data: data, reading: true, at: 1}
		s.string(&game)
	}
	if !cards.ValidName(game) {
		return ""
	}
	return game
}

// Header is everything in a record but its actions.
type Header struct {
	Rules    string // in the game's notation
	Start    string // the start position in the game's notation, or "" for a new match
	Tags     cards.Tags
	Comments cards.Comments
}

// open verifies the checksum and returns a stream over the bytes between it and the marker.
func open(data []byte) *stream {
	end := max(len(data)-4, 0)
	s := &stream{data: data[:end], reading: true}
	if len(data) == 0 || data[0] != marker {
		s.fail(cards.CodeForm, "this is not a binary record")
	}
	s.at = end
	if end == 0 || checksum(s.data) != [4]byte(data[end:]) {
		s.fail(cards.CodeSyntax, "the binary record is truncated or corrupt: wrong checksum")
	}
	s.at = 1
	return s
}

// identity reads or writes the game, the format version and the rules revision, which must be a supported one.
func (s *stream) identity(game string, revision *string, supported []string) {
	const unsupported = " is not supported: a newer version of this program is needed"
	named := game
	s.string(&named)
	if named != game {
		s.fail(cards.CodeVersion, "wrong game "+plain.Quote(named)+": expected "+game)
	}
	if n := s.number(version, maxNumber); n != version {
		s.fail(cards.CodeVersion, "version "+strconv.Itoa(n)+" of the binary form"+unsupported)
	}
	s.string(revision)
	if !slices.Contains(supported, *revision) {
		s.fail(cards.CodeVersion, "revision "+plain.Quote(*revision)+" of the rules"+unsupported)
	}
}

// header reads or writes the rules and the optional sections.
func (s *stream) header(h *Header, illegal *[]string) {
	t := &h.Tags
	sections := [...]struct {
		present bool
		fields  func()
	}{
		{t.Finished, func() { t.Finished = true }},
		{len(t.Players) > 0, func() { list(s, &t.Players, s.string) }},
		{t.Date != "" || t.Event != "", func() { s.string(&t.Date); s.string(&t.Event) }},
		{len(t.Extra) > 0, func() {
			list(s, &t.Extra, func(tag *cards.Tag) { s.string(&tag.Name); s.string(&tag.Value) })
		}},
		{t.Termination.Cause != "", func() {
			s.string((*string)(&t.Termination.Cause))
			t.Termination.Seat = cards.Seat(s.number(int(t.Termination.Seat), 127))
		}},
		{len(t.Prior.Made) > 0, func() { s.int(&t.Prior.Observed); list(s, &t.Prior.Made, s.int) }},
		{h.Start != "", func() { s.string(&h.Start) }},
		{len(h.Comments) > 0, func() {
			list(s, (*[]cards.Comment)(&h.Comments), func(c *cards.Comment) { s.int(&c.Action); s.string(&c.Text) })
		}},
		{len(*illegal) > 0, func() { list(s, illegal, s.string) }},
	}
	present := 0
	for i, section := range sections {
		if section.present {
			present |= 1 << i
		}
	}
	s.string(&h.Rules)
	present = s.number(present, (1<<len(sections))-1)
	for i, section := range sections {
		if (present>>i)&1 != 0 {
			section.fields()
		}
	}
}

// check fails with err, if any, and reports whether reading can continue. It drops a position within embedded text,
// which would not locate anything in the binary record.
func (s *stream) check(err error) bool {
	if p, ok := errors.AsType[*cards.ParseError](err); ok {
		s.fail(p.Code, p.Msg)
	} else if err != nil {
		s.fail(cards.CodeState, err.Error())
	}
	return s.err == nil
}
