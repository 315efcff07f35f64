package core7

import (
	"strconv"
	"strings"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/notation"
)

// version names the text forms of this package. Each value is written in one text. Parsers read whatever else leaves no
// doubt: see package cards/notation.
const version = "core7/1"

// String returns the hand in notation: a letter for each card, red, green, blue and gray ones in this order, as in
// RRGBX, and - for an empty hand.
func (h Hand) String() string { return string(h.Append(nil)) }

// Append appends the hand in notation to dst.
func (h Hand) Append(dst []byte) []byte {
	if h == (Hand{}) {
		return append(dst, '-')
	}
	for c, counts := Red, h.n; counts != 0; c, counts = c+1, counts>>4 {
		for range counts & maxCount {
			dst = append(dst, colorLetter[c])
		}
	}
	return dst
}

// AppendText implements encoding.TextAppender. It never fails.
func (h Hand) AppendText(dst []byte) ([]byte, error) { return h.Append(dst), nil }

// MarshalText returns the hand in notation.
func (h Hand) MarshalText() ([]byte, error) { return h.AppendText(nil) }

// UnmarshalText is [ParseHand].
func (h *Hand) UnmarshalText(text []byte) error { return notation.UnmarshalText(h, text, ParseHand) }

// ParseHand reads a hand in notation: a letter for each card, in any order and letter case, or - for an empty hand. It
// accepts sizes other than seven, although they cannot be chosen. The error is a *[ParseError].
func ParseHand(text string) (Hand, error) { return notation.Read(text, "a hand", parseHand) }

func parseHand(text string) (Hand, error) {
	if text == "-" {
		return Hand{}, nil
	}
	if text == "" {
		return Hand{}, fault(0, cards.CodeEnd, "expected a hand")
	}
	var h Hand
	for i := 0; i < len(text); {
		c, size := colorOf[text[i]], 1
		if c == 0 {
			if next := notation.Skip(text, i); i > 0 && next > i {
				i = next
				continue
			}
			c, size = cutColor(text[i:])
		}
		switch {
		case c == 0:
			return Hand{}, fault(i, cards.CodeUnknown, "unknown color letter: expected R, G, B or X (gray)")
		case ^h.n&(maxCount*oneOf[c&7]) == 0: // the count is maxCount
			return Hand{}, fault(i, cards.CodeRange, "too many cards of a color")
		}
		h.n += oneOf[c&7]
		i += size
	}
	return h, nil
}

// String returns the action in notation, as in 0:choose=RRRGGBX, 0:lock=R or 1:discard=X. Missing parts are written as
// ?.
func (a Action) String() string { return string(a.Append(nil)) }

// Append appends the action in notation to dst.
func (a Action) Append(dst []byte) []byte {
	dst = append(dst, a.seat.String()...)
	dst = append(dst, ':')
	dst = append(dst, a.kind.String()...)
	switch a.kind {
	case KindChoose:
		return a.hand.Append(append(dst, '='))
	case KindLock, KindDiscard:
		return append(dst, '=', a.color.Letter())
	}
	return dst
}

// AppendText is like Append but returns an error if the result could not be parsed back.
func (a Action) AppendText(dst []byte) ([]byte, error) {
	return notation.AppendText(dst, a.String(), ParseAction)
}

// MarshalText returns the action in notation, for flags, map keys, XML and YAML.
func (a Action) MarshalText() ([]byte, error) { return a.AppendText(nil) }

// UnmarshalText is [ParseAction].
func (a *Action) UnmarshalText(text []byte) error {
	return notation.UnmarshalText(a, text, ParseAction)
}

// ParseAction reads an action in notation. It does not check whether the action is legal. The error is a *[ParseError].
func ParseAction(text string) (Action, error) {
	return notation.Read(text, notation.Action, parseAction)
}

func parseAction(text string) (Action, error) {
	seat, kind, what, err := notation.ReadAction(text, KindChoose, KindDiscard)
	if err != nil {
		return Action{}, err
	}
	a := Action{kind: kind, seat: seat}
	if kind == KindChoose {
		a.hand, err = parseHand(what)
	} else {
		a.color, err = parseLetter(what)
	}
	if err != nil {
		return Action{}, notation.ShiftOffset(err, len(text)-len(what))
	}
	return a, nil
}

// parseLetter reads a color from its letter.
func parseLetter(text string) (Color, error) {
	if text == "" {
		return 0, fault(0, cards.CodeEnd, "expected a color letter")
	}
	c, size := cutColor(text)
	if c == 0 {
		return 0, fault(0, cards.CodeUnknown, "unknown color letter: expected R, G, B or X (gray)")
	}
	if rest := notation.Skip(text, size); rest < len(text) {
		return 0, fault(rest, cards.CodeTrailing, "expected a single color")
	}
	return c, nil
}

// Notation returns the whole position in one line, like FEN for chess, with every hidden card. [ParseState] reads it
// back. For public information only, use [State.String].
//
//	core7/1 RGB RRGBX/GGBX R/- RG:B,XX
//
// It has five fields separated by spaces; everything else follows from them:
//
//	version   core7/1
//	cycle     RGB or RBG, each color beats the next
//	hands     of seat 0 and seat 1, locked cards included, as [Hand.String] writes them; - for an empty one
//	locks     the colors that seat 0 and seat 1 have locked, - for none
//	rounds    oldest first: what seat 0 and seat 1 played, after a colon what the loser discarded; - for no rounds
func (s State) Notation() string { return string(s.AppendNotation(nil)) }

// AppendNotation appends the notation of the state to dst. It does not allocate if dst has room: 64 bytes are
// always enough.
func (s State) AppendNotation(dst []byte) []byte {
	dst = s.appendHead(dst)
	dst = s.holding.hand(0).Append(dst)
	dst = s.holding.hand(1).Append(append(dst, '/'))
	dst = appendLock(append(dst, ' '), s.holding.lock(0))
	dst = appendLock(append(dst, '/'), s.holding.lock(1))
	return s.appendRounds(append(dst, ' '))
}

// String returns what a spectator may see of the state: [View.String] of the spectator's view.
func (s State) String() string { return s.View(cards.Spectator).String() }

// GoString is String, so that %#v does not show what is hidden.
func (s State) GoString() string { return s.String() }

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
	return fault(0, cards.CodeType, "a view can only be parsed from JSON")
}

func (b board) appendHead(dst []byte) []byte {
	dst = append(dst, version+" "...)
	if b.phase == 0 { // the zero State is not to be read as the start of a match
		return append(dst, "? "...)
	}
	return append(append(dst, b.rules.String()...), ' ')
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
	fields, offsets, err := notation.ReadFields(text, version, numFields)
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

// cut is strings.Cut for a one-byte separator. It is faster on the short fields of a position.
func cut(text string, sep byte) (before, after string, found bool) {
	for i := range len(text) {
		if text[i] == sep {
			return text[:i], text[i+1:], true
		}
	}
	return text, "", false
}

// stateOf returns the state with the parsed fields. If there is none, it returns the offending field and an error with
// an offset in that field.
func stateOf(r Rules, h holding, p pile) (s State, field int, err error) {
	if h.hand(0).Len() > HandSize || h.hand(1).Len() > HandSize {
		return s, handsField, fault(0, cards.CodeState, "a hand has more than seven cards")
	}
	s, at, why := rebuild(r, h, p)
	switch {
	case why != 0 && at < 0:
		return s, handsField, fault(0, cards.CodeState, "each hand and its cards in the pile must add up to seven")
	case why != 0 && at == p.count():
		return s, locksField, fault(0, cards.CodeState, "impossible lock: "+why.sentence())
	case why != 0:
		before := board{pile: p & (1<<(at*roundBits) - 1)}.appendRounds(nil)
		if at > 0 {
			at = len(before) + len(",")
		}
		return s, roundsField, fault(at, cards.CodeState, "impossible round: "+why.sentence())
	case s.holding != h:
		return s, locksField, fault(0, cards.CodeState, "two locked cards would have been revealed")
	}
	return s, 0, nil
}

// String returns the rules in notation: the cycle as RGB or RBG, each color beats the next.
func (r Rules) String() string {
	if r.Cycle >= numCycles {
		return "?"
	}
	return cycleText[r.Cycle]
}

// AppendText appends the rules in notation to dst. Rules that Validate refuses are an error.
func (r Rules) AppendText(dst []byte) ([]byte, error) {
	return notation.AppendText(dst, r.String(), ParseRules)
}

// MarshalText returns the rules in notation, for flags, map keys, XML and YAML.
func (r Rules) MarshalText() ([]byte, error) { return r.AppendText(nil) }

// UnmarshalText is [ParseRules].
func (r *Rules) UnmarshalText(text []byte) error { return notation.UnmarshalText(r, text, ParseRules) }

// ParseRules reads rules in notation: RGB or RBG. The error is a *[ParseError].
func ParseRules(text string) (Rules, error) { return notation.Read(text, "rules", parseRules) }

func parseRules(text string) (Rules, error) {
	for c := range numCycles {
		if text == cycleText[c] || strings.EqualFold(text, cycleText[c]) {
			return Rules{c}, nil
		}
	}
	return Rules{}, fault(0, cards.CodeUnknown, "expected one of RGB, RBG")
}

// parsePair parses one value for each seat.
func parsePair[T any](text string, parse func(string) (T, error)) (first, second T, err error) {
	before, after, ok := cut(text, '/')
	if !ok {
		return first, second, fault(len(text), cards.CodeSyntax, "expected two values separated by a slash")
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
	for n, rest, more := 0, text, true; more; n++ {
		at := len(text) - len(rest)
		var word string
		word, rest, more = cut(rest, ',')
		if n == HandSize {
			return 0, fault(at, cards.CodeRange, "a match has at most seven rounds")
		}
		first, second, discarded := colorAt(word, 0), colorAt(word, 1), colorAt(word, 3)
		switch {
		case first == 0:
			return 0, letterError(word, at, 0)
		case second == 0:
			return 0, letterError(word, at, 1)
		case len(word) == 2:
		case word[2] != ':':
			return 0, fault(at+2, cards.CodeSyntax, "expected a colon before the discard")
		case discarded == 0:
			return 0, letterError(word, at, 3)
		case len(word) > 4:
			return 0, fault(at+4, cards.CodeSyntax, "expected a comma between rounds")
		}
		p |= roundOf(first, second, discarded) << (n * roundBits)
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
		return fault(at+len(word), cards.CodeEnd, "expected a color letter")
	}
	return fault(at+i, cards.CodeUnknown, "unknown color letter: expected R, G, B or X (gray)")
}

// String returns the observation in a short text for logs, as in 0:locked, 0:locked=R, revealed=RG, ended=C10.
func (o Observation) String() string {
	dst := []byte{}
	if o.Seat != cards.Nobody {
		dst = append(append(dst, o.Seat.String()...), ':')
	}
	dst = append(dst, o.Kind.String()...)
	switch {
	case o.Hand != Hand{}:
		dst = o.Hand.Append(append(dst, '='))
	case o.Color != 0:
		dst = append(dst, '=', o.Color.Letter())
	case o.Kind == Revealed:
		dst = append(dst, '=', o.Round.Played[0].Letter(), o.Round.Played[1].Letter())
	case o.Kind == Ended:
		dst = append(append(dst, '='), o.Result.By.String()...)
	}
	return string(dst)
}

// String returns what a spectator may see of the event.
func (e Event) String() string { return e.For(cards.Spectator).String() }

// GoString is String, so that %#v does not show what is hidden.
func (e Event) GoString() string { return e.String() }

// Notation returns the record as text: lines of tags, an empty line, then a line for each action. It holds every hidden
// card, so it is for trusted code only. [ParseRecord] reads it back, unless MarshalText returns an error.
func (r Record) Notation() string { return string(r.AppendNotation(nil)) }

// AppendNotation appends the notation of the record to dst.
func (r Record) AppendNotation(dst []byte) []byte {
	start := ""
	if r.Start != (State{}) {
		start = r.Start.Notation()
	}
	return notation.AppendRecord(dst, version, Revision, r.Rules.String(), start, r.Tags, r.Actions, r.Comments)
}

// AppendText is like AppendNotation but returns an error if the result could not be parsed back.
func (r Record) AppendText(dst []byte) ([]byte, error) {
	if err := r.writable(); err != nil {
		return dst, err
	}
	return r.AppendNotation(dst), nil
}

// writable reports why the record could not be read back from its text or its JSON.
func (r Record) writable() error {
	if _, err := r.start(); err != nil {
		return err
	}
	if most := r.Rules.MaxActions(); len(r.Actions) > most {
		return notation.TooMany(0, most)
	}
	for _, a := range r.Actions {
		if _, err := a.AppendText(nil); err != nil {
			return err
		}
	}
	if err := r.Comments.Validate(len(r.Actions)); err != nil {
		return err
	}
	return r.Tags.Validate(NumSeats)
}

// MarshalText returns the record in notation, for XML, YAML and database text columns.
func (r Record) MarshalText() ([]byte, error) { return r.AppendText(nil) }

// UnmarshalText is [ParseRecord].
func (r *Record) UnmarshalText(text []byte) error {
	return notation.UnmarshalText(r, text, ParseRecord)
}

// ParseRecord reads a record in notation: its tags in any order, then its actions separated by whitespace. It stops at
// the first error and rejects more than [Rules.MaxActions] actions. It does not check whether the actions are legal:
// see
// [Record.Replay]. The error is a *[ParseError].
func ParseRecord(text string) (Record, error) {
	return notation.Read(text, notation.Record, parseRecord)
}

func parseRecord(text string) (r Record, err error) {
	rules := func(text string) (seats, maxActions int, err error) {
		r.Rules, err = parseRules(text)
		return NumSeats, r.Rules.MaxActions(), err
	}
	r.Tags, r.Actions, r.Comments, err = notation.ReadRecord(text, version, revisions, rules, r.parseStart, parseAction)
	return r, err
}

// parseStart sets the start position of a record whose rules are known.
func (r *Record) parseStart(text string) (err error) {
	if r.Start, err = ParseState(text); err == nil {
		_, err = r.start()
	}
	return err
}
