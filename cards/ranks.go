package cards

import (
	"iter"
	"math/bits"
	"strings"

	"github.com/cardverse/rules/cards/internal/plain"
)

// Ranks is a set of ranks, made by [RanksOf]. It is comparable, and the zero Ranks is the empty set. Union, intersection
// and difference are the operators |, & and &^.
type Ranks uint16

const allRanks Ranks = (1 << NumRanks) - 1

// RanksOf returns the set of the given ranks. It ignores values that are not ranks.
func RanksOf(list ...Rank) Ranks {
	var s Ranks
	for _, r := range list {
		s |= (1 << (r - 1)) & allRanks
	}
	return s
}

// Valid reports whether every bit of the set represents a rank.
func (s Ranks) Valid() bool { return s&^allRanks == 0 }

// Has reports whether the set contains the rank.
func (s Ranks) Has(r Rank) bool { return s&RanksOf(r) != 0 }

// Len counts the ranks of the set.
func (s Ranks) Len() int { return bits.OnesCount16(uint16(s & allRanks)) }

// All yields the ranks of the set from the lowest to the highest.
func (s Ranks) All() iter.Seq[Rank] {
	return func(yield func(Rank) bool) {
		for r := Three; r <= Two; r++ {
			if s.Has(r) && !yield(r) {
				return
			}
		}
	}
}

// String returns the ranks from 3 to 2 with nothing between them, as in 82. The empty set is "-".
func (s Ranks) String() string {
	if s.Len() == 0 {
		return "-"
	}
	text := ""
	for r := range s.All() {
		text += r.String()
	}
	return text
}

// ParseRanks parses ranks in any order, spelled as for [ParseCard] and
// optionally separated by commas or whitespace; "-" is the empty set.
// Duplicates are rejected. The error is a *[ParseError].
func ParseRanks(text string) (Ranks, error) {
	s, p := parseRanks(text)
	if p != nil {
		return 0, p.diagnose(text)
	}
	return s, nil
}

func parseRanks(text string) (s Ranks, p *ParseError) {
	at := plain.Skip(text, 0)
	if strings.HasPrefix(text[at:], "-") && plain.Skip(text, at+1) == len(text) {
		return 0, nil
	}
	for {
		if at == len(text) {
			return 0, &ParseError{Offset: at, Code: CodeEnd, Msg: "a rank is expected"}
		}
		r, size := cutRank(text[at:])
		switch {
		case size == 0:
			return 0, &ParseError{Offset: at, Code: CodeUnknown, Msg: "not a rank: 3 to 10, J, Q, K, A or 2 is expected"}
		case s.Has(r):
			return 0, &ParseError{Offset: at, Code: CodeTwice, Msg: "duplicate rank"}
		}
		s |= RanksOf(r)
		at = plain.Skip(text, at+size)
		if at == len(text) {
			return s, nil
		}
		if text[at] == ',' {
			at = plain.Skip(text, at+1)
		}
	}
}

// MarshalText returns the text of String. A set with a bit that represents no rank is an error.
func (s Ranks) MarshalText() ([]byte, error) {
	if !s.Valid() {
		return nil, errInvalidRanks()
	}
	return []byte(s.String()), nil
}

// UnmarshalText reads ranks as [ParseRanks] does. On an error, s is unchanged.
func (s *Ranks) UnmarshalText(text []byte) error {
	parsed, err := ParseRanks(string(text))
	if err == nil {
		*s = parsed
	}
	return err
}

// errInvalidRanks returns a new error each time, because callers may modify it.
func errInvalidRanks() error { return &ParseError{Code: CodeUnknown, Msg: "not a set of ranks"} }
