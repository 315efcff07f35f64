package president

import (
	"strconv"
	"strings"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/notation"
)

// version names the text forms of this package. Each value is written in one text. Parsers read whatever else leaves no
// doubt: see package cards/notation.
const version = "president/1"

// appendSet appends the cards of a set with nothing between them.
func appendSet(dst []byte, set cards.Set) []byte { return set.Append(dst, "") }

// parseSet reads cards in any order.
func parseSet(text string) (cards.Set, error) {
	if text == "" {
		return 0, fault(0, cards.CodeEnd, "expected cards, or - for none")
	}
	return cards.ParseSet(text, "")
}

// String returns the action in notation, as in 2:deal=3c9h, 2:play=5c5d, 1:pass or 0:return=3c4d. Missing parts are
// written as ?.
func (a Action) String() string { return string(a.Append(nil)) }

// Append appends the action in notation to dst.
func (a Action) Append(dst []byte) []byte {
	dst = append(dst, a.seat.String()...)
	dst = append(dst, ':')
	dst = append(dst, a.kind.String()...)
	switch {
	case a.kind == KindPass || a.kind-1 >= KindReturn: // no kind at all has no cards
		return dst
	case !a.cards.Valid():
		return append(dst, "=?"...)
	}
	return appendSet(append(dst, '='), a.cards)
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
	seat, kind, what, err := notation.ReadAction(text, KindDeal, KindReturn)
	at := len(text) - len(what)
	switch {
	case err != nil:
		return Action{}, err
	case kind == KindPass && what == "":
		return Pass(seat), nil
	case kind == KindPass:
		return Action{}, fault(at, cards.CodeTrailing, "a pass has no cards")
	}
	set, err := parseSet(what)
	if err != nil {
		return Action{}, notation.ShiftOffset(err, at)
	}
	return Action{kind, seat, set}, nil
}

// Notation returns the whole position in one line, like FEN for chess, with every hidden card. [ParseState] reads it
// back. For public information only, use [State.String].
//
// The README has an example. A position has thirteen fields separated by spaces.
// Cards and passed seats are written in ascending order without separators,
// - means none, and slashes separate per-seat values.
//
//	version   president/1
//	rules     players x rounds, + with revolution or - without, the leader option, then house rules: see [Rules.String]
//	round     rounds dealt and the phase
//	hands     of each seat
//	shown     what each seat has played in this round, - if no card has been played
//	top       who played the set on the table, and the set; - for an empty table
//	turn      who is to play, - for nobody
//	passed    who has passed in the trick; after an x, who is skipped (H3)
//	order     n normal, r reversed
//	places    the seats that have taken a place in this round, first to last, with a dot for an open place above a taken one (H5)
//	before    those of the previous round
//	points    of each seat
//	exchange  the cards given by the Ass, >, the cards returned (- if pending); after a comma the same for the
//	          vice-ass; - for no exchange
func (s State) Notation() string { return string(s.AppendNotation(nil)) }

// AppendNotation appends the notation of the state to dst. It does not allocate if dst has room: 512 bytes are always
// enough.
func (s State) AppendNotation(dst []byte) []byte {
	dst = s.appendHead(dst)
	for seat := range cards.Seat(s.players) {
		dst = appendSet(slash(dst, seat), s.table.hand(seat))
	}
	dst = s.appendTrick(dst, &s.table)
	if s.exchange == (exchange{}) {
		return append(dst, '-')
	}
	for i, p := range s.pairs() {
		if p.giver != cards.Nobody {
			if i > 0 {
				dst = append(dst, ',')
			}
			dst = appendSet(dst, s.exchange.gift(p))
			dst = appendSet(append(dst, '>'), s.exchange.back(p))
		}
	}
	return dst
}

// String returns what a spectator may see of the state: [View.String] of the spectator's view.
func (s State) String() string { return s.View(cards.Spectator).String() }

// GoString is String, so that %#v does not show what is hidden.
func (s State) GoString() string { return s.String() }

// String returns the view in position notation, with hidden hands replaced by their sizes and only the viewer's own
// exchange.
func (v View) String() string {
	dst := v.appendHead(nil)
	for seat := range cards.Seat(v.players) {
		dst = slash(dst, seat)
		if seat == v.seat {
			dst = appendSet(dst, v.hand)
		} else {
			dst = appendNumber(dst, v.Count(seat))
		}
	}
	dst = v.appendTrick(dst, &v.open)
	if v.gift == 0 {
		return string(append(dst, '-'))
	}
	return string(appendSet(append(appendSet(dst, v.gift), '>'), v.back))
}

// MarshalText returns the text of String. Only the JSON of a view can be read back.
func (v View) MarshalText() ([]byte, error) { return []byte(v.String()), nil }

// UnmarshalText returns an error: see [View.UnmarshalJSON].
func (v *View) UnmarshalText([]byte) error {
	return fault(0, cards.CodeType, "a view can only be parsed from JSON")
}

// slash separates the values of the seats.
func slash(dst []byte, seat cards.Seat) []byte {
	if seat > 0 {
		dst = append(dst, '/')
	}
	return dst
}

// appendHead appends the version, rules and round fields, each followed by a space.
func (b *board) appendHead(dst []byte) []byte {
	dst = b.Rules().append(append(dst, version+" "...))
	dst = appendNumber(append(dst, ' '), int(b.round))
	dst = append(append(dst, ':'), b.phase.String()...)
	return append(dst, ' ')
}

// appendNumber appends n in decimal. Most numbers in a position have one digit, which needs no division or copy.
func appendNumber(dst []byte, n int) []byte {
	if uint(n) < 10 {
		return append(dst, '0'+byte(n))
	}
	return strconv.AppendInt(dst, int64(n), 10)
}

func truth(b bool) int {
	if b {
		return 1
	}
	return 0
}

// appendTrick appends all fields from shown to points, with spaces around.
func (b *board) appendTrick(dst []byte, open *table) []byte {
	dst = append(dst, ' ')
	if open.played == 0 {
		dst = append(dst, '-')
	} else {
		for seat := range cards.Seat(b.players) {
			dst = appendSet(slash(dst, seat), open.shown(seat))
		}
	}
	dst = append(dst, ' ')
	if b.top == 0 {
		dst = append(dst, '-')
	} else {
		dst = append(appendNumber(dst, int(b.owner)), '=')
		dst = appendSet(dst, b.top)
	}
	dst = append(dst, ' ')
	if b.phase == Playing {
		dst = appendNumber(dst, int(b.turn))
	} else {
		dst = append(dst, '-')
	}
	dst = append(dst, ' ')
	if b.passed|b.skipped == 0 {
		dst = append(dst, '-')
	}
	for rest := b.passed; rest != 0; rest &= rest - 1 {
		dst = appendNumber(dst, int(rest.next(-1)))
	}
	if b.skipped != 0 { // H3
		dst = appendNumber(append(dst, 'x'), int(b.Skipped()))
	}
	dst = append(dst, ' ', "nr"[truth(b.reversed)], ' ')
	dst = b.places.append(dst)
	dst = append(dst, ' ')
	dst = b.previous.append(dst)
	dst = append(dst, ' ')
	for seat := range cards.Seat(b.players) {
		dst = appendNumber(slash(dst, seat), int(b.points[seat]))
	}
	return append(dst, ' ')
}

// String returns the seats in the order of their places, as in 203, and - for none. With Rules.Penalty a place can be free
// while a worse one is taken: it is a dot, as in 2..0.
func (p Places) String() string { return string(p.append(nil)) }

// MarshalText returns the text of String.
func (p Places) MarshalText() ([]byte, error) { return p.append(nil), nil }

// UnmarshalText parses the output of MarshalText. The error is a *[ParseError].
func (p *Places) UnmarshalText(text []byte) error {
	anybody := State{board: board{players: MaxPlayers}}
	return notation.UnmarshalText(p, text, anybody.placeList)
}

func (p Places) append(dst []byte) []byte {
	if p.n == 0 {
		return append(dst, '-')
	}
	for place, last := 1, p.last(); place <= last; place++ {
		if seat := p.At(place); seat != cards.Nobody {
			dst = append(dst, '0'+byte(seat))
		} else {
			dst = append(dst, '.')
		}
	}
	return dst
}

// ParseState reads a state in notation. It accepts exactly the states that Validate accepts, and round-trips them:
// ParseState(s.Notation()) == s. The error is a *[ParseError].
func ParseState(text string) (State, error) {
	return notation.Read(text, notation.Position, parseState)
}

// parseState parses the fields in order. It rejects a field that contains more than a State can store, which would be
// lost or contradict the other fields.
func parseState(text string) (State, error) {
	fields, offsets, err := notation.ReadFields(text, version, 13)
	if err != nil {
		return State{}, err
	}
	var s State
	for i := 1; i < len(fields); i++ {
		if err := s.parseField(i, fields[i]); err != nil {
			return State{}, notation.ShiftOffset(err, offsets[i])
		}
	}
	s.derive()
	if err := s.Validate(); err != nil {
		return State{}, fault(0, cards.CodeState, strings.TrimPrefix(err.Error(), "president: "))
	}
	return s, nil
}

// parseField parses field i of a position; field 0 is the version. A table of functions would move s to the heap.
func (s *State) parseField(i int, text string) (err error) {
	switch i {
	case 1:
		err = parseOptions(s, text)
	case 2:
		err = parseRound(s, text)
	case 3:
		err = parseHands(s, text)
	case 4:
		err = parseShown(s, text)
	case 5:
		err = parseTop(s, text)
	case 6:
		err = parseTurn(s, text)
	case 7:
		err = parsePassed(s, text)
	case 8:
		err = parseOrder(s, text)
	case 9:
		s.places, err = s.placeList(text)
	case 10:
		s.previous, err = s.placeList(text)
	case 11:
		err = parsePoints(s, text)
	case 12:
		err = parseExchange(s, text)
	}
	return err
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

// indexEither returns the offset of the first a or b in text, or -1.
func indexEither(text string, a, b byte) int {
	for i := range len(text) {
		if text[i] == a || text[i] == b {
			return i
		}
	}
	return -1
}

// derive fills in what the text does not say because it follows from the rest.
func (s *State) derive() {
	for seat := range cards.Seat(s.players) {
		has := s.table.hand(seat) != 0
		switch {
		case s.phase == Playing && has:
			s.active |= bit(seat)
		case s.phase == Dealing && has && s.places.Len() < int(s.players):
			s.dealt++
		}
	}
	switch s.phase {
	case Playing:
		s.beats = s.answers(s.table.played)
	case Returning:
		for _, p := range s.pairs() {
			if p.giver != cards.Nobody && s.exchange.back(p) == 0 {
				s.owes |= bit(p.taker)
			}
		}
	}
}

func parseOptions(s *State, text string) error {
	r, err := parseRules(text)
	if err != nil {
		return err
	}
	s.board = boardOf(r)
	return nil
}

// String returns the rules in notation, as in 4x3+last: players, rounds, + with revolution or - without, the leader.
// Any house rules in effect follow:
//
//	4x3+last,opener=3c,reenter,equal=skips,enders=82,penalty,exchange=none
func (r Rules) String() string { return string(r.append(nil)) }

func (r Rules) append(dst []byte) []byte {
	dst = appendNumber(dst, r.Players)
	dst = appendNumber(append(dst, 'x'), r.Rounds)
	dst = append(dst, "+-"[truth(!r.Revolution)])
	dst = append(dst, r.Leader.String()...)
	h := houseOf(r)
	if h == 0 {
		return dst
	}
	for i := range options {
		if o := &options[i]; h.has(o.bits) {
			dst = append(append(dst, ','), o.name...)
			if o.valued() {
				dst = append(append(dst, '='), o.value(h)...)
			}
		}
	}
	return dst
}

// AppendText appends the rules in notation to dst. Rules that Validate refuses are an error.
func (r Rules) AppendText(dst []byte) ([]byte, error) {
	return notation.AppendText(dst, r.String(), ParseRules)
}

// MarshalText returns the rules in notation, for flags, map keys, XML and YAML.
func (r Rules) MarshalText() ([]byte, error) { return r.AppendText(nil) }

// UnmarshalText is [ParseRules].
func (r *Rules) UnmarshalText(text []byte) error { return notation.UnmarshalText(r, text, ParseRules) }

// ParseRules reads rules in notation, as in 4x3+last, with house rules in any order. The error is a *[ParseError].
func ParseRules(text string) (Rules, error) { return notation.Read(text, "rules", parseRules) }

func parseRules(text string) (Rules, error) {
	cross := indexEither(text, 'x', 'X')
	if cross < 0 || indexEither(text[cross:], '+', '-') < 0 {
		return Rules{}, fault(0, cards.CodeSyntax, "expected rules such as 4x3+last")
	}
	players, rest := text[:cross], text[cross+1:]
	at := indexEither(rest, '+', '-')
	var r Rules
	var err error
	if r.Players, err = notation.ParseNumber(players, MinPlayers, MaxPlayers); err != nil {
		return Rules{}, err
	}
	if r.Rounds, err = notation.ParseNumber(rest[:at], 1, MaxRounds); err != nil {
		return Rules{}, notation.ShiftOffset(err, len(players)+1)
	}
	r.Revolution = rest[at] == '+'
	leader, house, more := cut(rest[at+1:], ',')
	if r.Leader, err = notation.ReadName(leader, LeaderLast, numLeaders-1); err != nil {
		return Rules{}, notation.ShiftOffset(err, len(players)+1+at+1)
	}
	if more {
		h, err := parseHouse(house)
		if err != nil {
			return Rules{}, notation.ShiftOffset(err, len(text)-len(house))
		}
		h.addTo(&r)
	}
	return r, nil
}

// option is a house rule as text and JSON have it: a name and, unless it is only in force or not, a value.
type option struct {
	name  string
	bits  house
	names []string // of its values; none for ranks, and for a rule without values
}

func (o *option) valued() bool { return o.names != nil || o.bits == houseEnders }

// value returns the value of an option that has one.
func (o *option) value(h house) string {
	n := h.value(o.bits)
	switch {
	case o.bits == houseEnders:
		return cards.Ranks(n).String()
	case n < len(o.names):
		return o.names[n]
	}
	return "unknown"
}

// expected says which values an option has.
func (o *option) expected() string { return "expected one of " + strings.Join(o.names, ", ") }

// parseHouse reads house rules with commas between them.
func parseHouse(text string) (h house, err error) {
	var seen house
	for rest, more := text, true; more; {
		start := len(text) - len(rest)
		var word string
		word, rest, more = cutOption(rest)
		start += notation.Skip(word, 0)
		o, value, err := parseOption(strings.TrimSpace(word))
		if err == nil && seen.has(o.bits) {
			err = fault(0, cards.CodeRepeated, "duplicate house rule")
		}
		if err != nil {
			return 0, notation.ShiftOffset(err, start)
		}
		seen |= o.bits
		h |= value
	}
	return h, nil
}

// cutOption cuts text at the comma after its first house rule. A comma before more ranks, as in enders=8,2, is part of
// the rule.
func cutOption(text string) (word, rest string, more bool) {
	word, rest, more = cut(text, ',')
	name, _, valued := cut(word, '=')
	if !valued || strings.ToLower(strings.TrimSpace(name)) != "enders" {
		return word, rest, more
	}
	for more {
		next, after, found := cut(rest, ',')
		if _, err := cards.ParseRanks(next); err != nil {
			break
		}
		word, rest, more = text[:len(word)+1+len(next)], after, found
	}
	return word, rest, more
}

// parseOption reads a house rule.
func parseOption(text string) (o *option, h house, err error) {
	name, value, valued := cut(text, '=')
	known := ""
	for i := range options {
		o = &options[i]
		if o.valued() == valued && o.name == strings.ToLower(name) {
			h, err = o.parse(value)
			return o, h, notation.ShiftOffset(err, len(text)-len(value))
		}
		known += ", " + o.name
		if o.valued() {
			known += "="
		}
	}
	return nil, 0, fault(0, cards.CodeUnknown, "expected one of "+known[2:])
}

// parse reads the value of an option in any letter case.
func (o *option) parse(value string) (house, error) {
	if !o.valued() {
		return o.bits, nil
	}
	if o.bits == houseEnders {
		ranks, err := cards.ParseRanks(value)
		return house(ranks), err
	}
	for n, name := range o.names {
		if len(name) == len(value) && strings.EqualFold(name, value) {
			return o.bits.with(n), nil
		}
	}
	return 0, fault(0, cards.CodeUnknown, o.expected())
}

func parseRound(s *State, text string) error {
	round, phase, ok := cut(text, ':')
	if !ok {
		return fault(len(text), cards.CodeSyntax, "expected a round and phase such as 2:playing")
	}
	n, err := notation.ParseNumber(round, 0, MaxRounds)
	if err != nil {
		return err
	}
	s.round = uint16(n)
	s.phase, err = notation.ReadName(phase, Dealing, Over)
	return notation.ShiftOffset(err, len(round)+1)
}

// eachSeat reads a value for each seat of the match.
func eachSeat(s *State, text string, parse func(seat cards.Seat, word string) error) error {
	rest, more := text, true
	for seat := range cards.Seat(s.players) {
		at := len(text) - len(rest)
		if !more {
			return fault(len(text), cards.CodeEnd, "expected one value for each seat")
		}
		word, end := rest, strings.IndexByte(rest, '/') // faster than cut on a hand
		if more = end >= 0; more {
			word, rest = rest[:end], rest[end+1:]
		} else {
			rest = ""
		}
		if err := parse(seat, word); err != nil {
			return notation.ShiftOffset(err, at)
		}
	}
	if more {
		return fault(len(text)-len(rest)-1, cards.CodeTrailing, "expected one value for each seat")
	}
	return nil
}

// parseCards reads cards that lie at a seat and nowhere else.
func (s *State) parseCards(seat cards.Seat, word string) (cards.Set, error) {
	set, err := parseSet(word)
	if err != nil {
		return 0, err
	}
	if set&^s.table.undealt() != 0 {
		return 0, fault(0, cards.CodeTwice, "duplicate card")
	}
	s.table.move(set, seat)
	return set, nil
}

func parseHands(s *State, text string) error {
	return eachSeat(s, text, func(seat cards.Seat, word string) error {
		_, err := s.parseCards(seat, word)
		return err
	})
}

func parseShown(s *State, text string) error {
	if text == "-" {
		return nil
	}
	return eachSeat(s, text, func(seat cards.Seat, word string) error {
		set, err := s.parseCards(seat, word)
		s.table.played |= set
		return err
	})
}

// parsePlayer reads the seat of a player.
func (s *State) parsePlayer(text string) (cards.Seat, error) {
	n, err := notation.ParseNumber(text, 0, int(s.players)-1)
	return cards.Seat(n), err
}

func parseTop(s *State, text string) error {
	if text == "-" {
		return nil
	}
	owner, set, ok := cut(text, '=')
	if !ok {
		return fault(len(text), cards.CodeSyntax, "expected a seat and its set such as 1=5c5d")
	}
	var err error
	if s.owner, err = s.parsePlayer(owner); err != nil {
		return err
	}
	if s.top, err = parseSet(set); err != nil {
		return notation.ShiftOffset(err, len(owner)+1)
	}
	if s.top == 0 {
		return fault(len(owner)+1, cards.CodeState, "the set on the table cannot be empty")
	}
	return nil
}

func parseTurn(s *State, text string) (err error) {
	if text != "-" {
		s.turn, err = s.parsePlayer(text)
	}
	if err == nil && (text == "-") == (s.phase == Playing) {
		err = fault(0, cards.CodeState, "the turn must be a seat in the playing phase and - otherwise")
	}
	return err
}

// seatList parses a list of distinct players and returns them as a set and as places in list order. If dots is true, a
// dot leaves a place free.
func (s *State) seatList(text string, dots bool) (seats seatBits, places Places, err error) {
	if text == "-" {
		return 0, Places{}, nil
	}
	if text == "" {
		return 0, Places{}, fault(0, cards.CodeEnd, "expected seats, or - for none")
	}
	for i := range len(text) {
		if dots && text[i] == '.' {
			continue
		}
		seat, err := s.parsePlayer(text[i : i+1])
		if err != nil {
			return 0, Places{}, notation.ShiftOffset(err, i)
		}
		if seats&bit(seat) != 0 {
			return 0, Places{}, fault(i, cards.CodeSeat, "duplicate seat")
		}
		seats, places = seats|bit(seat), places.with(seat, i+1)
	}
	return seats, places, nil
}

func parsePassed(s *State, text string) (err error) {
	if at := indexEither(text, 'x', 'X'); at >= 0 { // H3
		seat, err := s.parsePlayer(text[at+1:])
		if err != nil {
			return notation.ShiftOffset(err, at+1)
		}
		if s.skipped = bit(seat); at == 0 {
			return nil
		}
		text = text[:at]
	}
	s.passed, _, err = s.seatList(text, false)
	return err
}

func parseOrder(s *State, text string) error {
	s.reversed = text == "r" || text == "R"
	if !s.reversed && text != "n" && text != "N" {
		return fault(0, cards.CodeUnknown, "expected the rank order n (normal) or r (reversed)")
	}
	return nil
}

func (s *State) placeList(text string) (Places, error) {
	_, places, err := s.seatList(text, true)
	return places, err
}

func parsePoints(s *State, text string) error {
	return eachSeat(s, text, func(seat cards.Seat, word string) error {
		n, err := notation.ParseNumber(word, 0, MaxRounds*MaxPlayers)
		s.points[seat] = uint16(n)
		return err
	})
}

func parseExchange(s *State, text string) error {
	if text == "-" {
		return nil
	}
	for i, rest := 0, text; ; i++ {
		at := len(text) - len(rest)
		list := s.pairs()
		if i == len(list) || list[i].giver == cards.Nobody {
			return fault(at, cards.CodeState, "no pair of seats makes this exchange")
		}
		word, after, more := cut(rest, ',')
		gift, back, ok := cut(word, '>')
		if !ok {
			return fault(at+len(word), cards.CodeSyntax, "expected an exchange such as 2s2h>3d4c")
		}
		given, err := parseSet(gift)
		if err != nil {
			return notation.ShiftOffset(err, at)
		}
		returned, err := parseSet(back)
		if err != nil {
			return notation.ShiftOffset(err, at+len(gift)+1)
		}
		if given.Len() != list[i].size || returned != 0 && returned.Len() != list[i].size {
			return fault(at, cards.CodeState, "the exchange has the wrong number of cards")
		}
		keep(&s.exchange.gifts, list[i], given)
		keep(&s.exchange.backs, list[i], returned)
		if !more {
			return nil
		}
		rest = after
	}
}

// String returns the observation in a short text for logs, as in 1:played=5c5d, 2:dealt(13), round_ended=2013.
func (o Observation) String() string {
	dst := []byte{}
	if o.Seat != cards.Nobody {
		dst = append(append(dst, o.Seat.String()...), ':')
	}
	dst = append(dst, o.Kind.String()...)
	switch {
	case o.Cards != 0:
		dst = appendSet(append(dst, '='), o.Cards)
	case o.Count != 0:
		dst = append(appendNumber(append(dst, '('), o.Count), ')')
	case o.Places != Places{}:
		dst = o.Places.append(append(dst, '='))
	case o.Number != 0:
		dst = appendNumber(append(dst, '='), o.Number)
	}
	if o.To != cards.Nobody {
		dst = append(append(dst, '>'), o.To.String()...)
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
	return r.Tags.Validate(r.Rules.Players)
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
		return r.Rules.Players, r.Rules.MaxActions(), err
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
