package core7

import (
	"strconv"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/notation"
)

// Notation returns the whole position in one line, like FEN for chess, with every hidden card. [ParseState] reads it
// back. For public information only, use [State.String].
//
//	core7/1 RGB RRGBX/GGBX R/- RG:B,XX
//
// It has five fields separated by spaces; everything else follows from them:
//
//	version   core7/1
//	rules     as [Rules.String] writes them
//	hands     of seat 0 and seat 1, locked cards included, as [Hand.String] writes them; - for an empty one
//	locks     the colors that seat 0 and seat 1 have locked, - for none
//	rounds    oldest first: what seat 0 and seat 1 played, after a colon what the loser discarded; - for no rounds
func (s State) Notation() string { return string(s.AppendNotation(nil)) }

// AppendNotation appends the notation of the state to dst. It does not allocate if dst has enough capacity: 64 bytes are
// always enough.
func (s State) AppendNotation(dst []byte) []byte {
	dst = s.appendHead(dst)
	dst = s.holding.hand(0).Append(dst)
	dst = s.holding.hand(1).Append(append(dst, '/'))
	dst = appendLock(append(dst, ' '), s.holding.lock(0))
	dst = appendLock(append(dst, '/'), s.holding.lock(1))
	return s.appendRounds(append(dst, ' '))
}

// String returns the view in position notation, with a hidden hand replaced by its size and a hidden lock by *.
func (v View) String() string {
	dst := v.appendHead(nil)
	for seat := range cards.Seat(NumSeats) {
		switch {
		case seat == v.seat:
			dst = v.hand.Append(dst)
		case v.sizes[seat] == 0:
			dst = append(dst, '-')
		default:
			dst = strconv.AppendUint(dst, uint64(v.sizes[seat]), 10)
		}
		dst = append(dst, "/ "[seat])
	}
	for seat := range cards.Seat(NumSeats) {
		switch {
		case seat == v.seat:
			dst = appendLock(dst, v.lock)
		case v.Locked(seat):
			dst = append(dst, '*')
		default:
			dst = append(dst, '-')
		}
		dst = append(dst, "/ "[seat])
	}
	return string(v.appendRounds(dst))
}

// MarshalText returns the text of String. Only the JSON of a view can be read back.
func (v View) MarshalText() ([]byte, error) { return []byte(v.String()), nil }

// UnmarshalText returns an error: see [View.UnmarshalJSON].
func (v *View) UnmarshalText([]byte) error {
	return parseError(0, cards.CodeType, "a view can only be parsed from JSON")
}

func (b board) appendHead(dst []byte) []byte {
	dst = append(dst, notationVersion+" "...)
	if b.phase == 0 { // keep the zero State from parsing as the start of a match
		return append(dst, "? "...)
	}
	return append(b.Rules().append(dst), ' ')
}

func appendLock(dst []byte, c Color) []byte {
	if c == 0 {
		return append(dst, '-')
	}
	return append(dst, c.Letter())
}

func (b board) appendRounds(dst []byte) []byte {
	if b.pile == 0 {
		return append(dst, '-')
	}
	for i := range b.pile.count() {
		if i > 0 {
			dst = append(dst, ',')
		}
		played, discarded := b.pile.round(i)
		dst = append(dst, played[0].Letter(), played[1].Letter())
		if discarded != 0 {
			dst = append(dst, ':', discarded.Letter())
		}
	}
	return dst
}

// ParseState reads a state in notation. It accepts exactly the positions that a match can reach, and round-trips them:
// ParseState(s.Notation()) == s. The error is a *[ParseError].
func ParseState(text string) (State, error) {
	return notation.Read(text, notation.Position, parseState)
}

// The fields of a position after the version.
const (
	rulesField = 1 + iota
	handsField
	locksField
	roundsField
	numFields
)

func parseState(text string) (State, error) {
	fields, offsets, err := notation.ReadFields(text, notationVersion, numFields)
	if err != nil {
		return State{}, err
	}
	rules, err := parseRules(fields[rulesField])
	if err != nil {
		return State{}, notation.ShiftOffset(err, offsets[rulesField])
	}
	hand0, hand1, err := parsePair(fields[handsField], parseHand)
	if err != nil {
		return State{}, notation.ShiftOffset(err, offsets[handsField])
	}
	lock0, lock1, err := parsePair(fields[locksField], parseLock)
	if err != nil {
		return State{}, notation.ShiftOffset(err, offsets[locksField])
	}
	rounds, err := parsePile(fields[roundsField])
	if err != nil {
		return State{}, notation.ShiftOffset(err, offsets[roundsField])
	}
	s, field, err := stateOf(rules, holding(0).withHand(0, hand0).withHand(1, hand1).withLock(0, lock0).withLock(1, lock1), rounds)
	if err != nil {
		return State{}, notation.ShiftOffset(err, offsets[field])
	}
	return s, nil
}

// stateOf returns the state with the parsed fields. If there is none, it returns the offending field and an error with
// an offset in that field.
func stateOf(r Rules, h holding, p pile) (s State, field int, err error) {
	if h.hand(0).Len() > HandSize || h.hand(1).Len() > HandSize {
		return s, handsField, parseError(0, cards.CodeState, "a hand has more than seven cards")
	}
	s, round, reason := rebuild(r.pack(), h, p)
	switch {
	case reason != 0 && round < 0:
		return s, handsField, parseError(0, cards.CodeState, "each hand and its cards in the pile must add up to seven")
	case reason != 0 && round == p.count():
		return s, locksField, parseError(0, cards.CodeState, "impossible lock: "+reason.message())
	case reason != 0:
		offset := 0
		if round > 0 {
			earlierRounds := board{pile: p.before(round)}.appendRounds(nil)
			offset = len(earlierRounds) + len(",")
		}
		return s, roundsField, parseError(offset, cards.CodeState, "impossible round: "+reason.message())
	case s.holding != h:
		return s, locksField, parseError(0, cards.CodeState, "two locked cards would have been revealed")
	}
	return s, 0, nil
}

// parsePair parses one value for each seat.
func parsePair[T any](text string, parse func(string) (T, error)) (first, second T, err error) {
	before, after, ok := cut(text, '/')
	if !ok {
		return first, second, parseError(len(text), cards.CodeSyntax, "expected two values separated by a slash")
	}
	if first, err = parse(before); err != nil {
		return first, second, err
	}
	if second, err = parse(after); err != nil {
		err = notation.ShiftOffset(err, len(before)+1)
	}
	return first, second, err
}

func parseLock(text string) (Color, error) {
	if text == "-" {
		return 0, nil
	}
	return parseLetter(text)
}

// parsePile parses the rounds of the pile, such as RG:B,XX.
func parsePile(text string) (pile, error) {
	var p pile
	if text == "-" {
		return p, nil
	}
	rest, more := text, true
	for n := 0; more; n++ {
		at := len(text) - len(rest)
		var word string
		word, rest, more = cut(rest, ',')
		if n == HandSize {
			return 0, parseError(at, cards.CodeRange, "a match has at most seven rounds")
		}
		first, second := colorAt(word, 0), colorAt(word, 1)
		discarded := colorAt(word, 3)
		switch {
		case first == 0:
			return 0, letterError(word, at, 0)
		case second == 0:
			return 0, letterError(word, at, 1)
		case len(word) == 2:
		case word[2] != ':':
			return 0, parseError(at+2, cards.CodeSyntax, "expected a colon before the discard")
		case discarded == 0:
			return 0, letterError(word, at, 3)
		case len(word) > 4:
			return 0, parseError(at+4, cards.CodeSyntax, "expected a comma between rounds")
		}
		p |= roundOf(first, second, discarded) << roundShift(n)
	}
	return p, nil
}

// colorAt returns the color of the letter word[i], or 0 if there is none.
func colorAt(word string, i int) Color {
	if i >= len(word) {
		return 0
	}
	return colorOf[word[i]]
}

// letterError returns the error for a missing or unknown letter word[i], where word starts at offset at.
func letterError(word string, at, i int) error {
	if i >= len(word) {
		return parseError(at+len(word), cards.CodeEnd, "expected a color letter")
	}
	return parseError(at+i, cards.CodeUnknown, "unknown color letter: expected R, G, B or X (gray)")
}
