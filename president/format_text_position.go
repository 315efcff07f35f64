package president

import (
	"strings"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/notation"
)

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

// AppendNotation appends the notation of the state to dst. It does not allocate if dst has enough capacity: 512 bytes
// are always enough.
func (s State) AppendNotation(dst []byte) []byte {
	dst = s.appendHead(dst, s.phase)
	for seat := range cards.Seat(s.players) {
		dst = appendSet(appendSlash(dst, seat), s.locations.hand(seat))
	}
	dst = s.appendTrick(dst, s.progress, &s.locations)
	if s.exchange == (exchange{}) {
		return append(dst, '-')
	}
	for i, p := range s.pairs() {
		if p.giver != cards.Nobody {
			if i > 0 {
				dst = append(dst, ',')
			}
			dst = appendSet(dst, s.exchange.gift(p))
			dst = appendSet(append(dst, '>'), s.exchange.returned(p))
		}
	}
	return dst
}

// String returns the view in position notation, with hidden hands replaced by their sizes and only the viewer's own
// exchange.
func (v View) String() string {
	dst := v.appendHead(nil, v.phase)
	for seat := range cards.Seat(v.players) {
		dst = appendSlash(dst, seat)
		if seat == v.seat {
			dst = appendSet(dst, v.hand)
		} else {
			dst = appendNumber(dst, v.Count(seat))
		}
	}
	dst = v.appendTrick(dst, v.progress, &v.open)
	if v.gift == 0 {
		return string(append(dst, '-'))
	}
	return string(appendSet(append(appendSet(dst, v.gift), '>'), v.returned))
}

// MarshalText returns the text of String. Only the JSON of a view can be read back.
func (v View) MarshalText() ([]byte, error) { return []byte(v.String()), nil }

// UnmarshalText returns an error: see [View.UnmarshalJSON].
func (v *View) UnmarshalText([]byte) error {
	return parseError(0, cards.CodeType, "a view can only be parsed from JSON")
}

// appendSlash appends the separator that precedes the value of every seat but the first.
func appendSlash(dst []byte, seat cards.Seat) []byte {
	if seat > 0 {
		dst = append(dst, '/')
	}
	return dst
}

// appendHead appends the version, rules and round fields, each followed by a space.
func (b *board) appendHead(dst []byte, phase Phase) []byte {
	dst = b.Rules().append(append(dst, notationVersion+" "...))
	dst = appendNumber(append(dst, ' '), int(b.round))
	dst = append(append(dst, ':'), phase.String()...)
	return append(dst, ' ')
}

// appendTrick appends the fields from shown to points, with a leading and a trailing space.
func (b *board) appendTrick(dst []byte, p progress, open *locations) []byte {
	dst = append(dst, ' ')
	if open.played == 0 {
		dst = append(dst, '-')
	} else {
		for seat := range cards.Seat(b.players) {
			dst = appendSet(appendSlash(dst, seat), open.shown(seat))
		}
	}
	dst = append(dst, ' ')
	if p.top == 0 {
		dst = append(dst, '-')
	} else {
		dst = append(appendNumber(dst, int(p.owner)), '=')
		dst = appendSet(dst, p.top)
	}
	dst = append(dst, ' ')
	if p.phase == Playing {
		dst = appendNumber(dst, int(p.turn))
	} else {
		dst = append(dst, '-')
	}
	dst = append(dst, ' ')
	if p.passed|p.skipped == 0 {
		dst = append(dst, '-')
	}
	for rest := p.passed; rest != 0; rest &= rest - 1 {
		dst = appendNumber(dst, int(rest.lowest()))
	}
	if p.skipped != 0 { // H3
		dst = appendNumber(append(dst, 'x'), int(p.Skipped()))
	}
	dst = append(dst, ' ', "nr"[boolToInt(p.reversed)], ' ')
	dst = b.places.append(dst)
	dst = append(dst, ' ')
	dst = b.previous.append(dst)
	dst = append(dst, ' ')
	for seat := range cards.Seat(b.players) {
		dst = appendNumber(appendSlash(dst, seat), int(b.points[seat]))
	}
	return append(dst, ' ')
}

// ParseState reads a state in notation. It accepts exactly the states that Validate accepts, and round-trips them:
// ParseState(s.Notation()) == s. The error is a *[ParseError].
func ParseState(text string) (State, error) {
	return notation.Read(text, notation.Position, parseState)
}

// parseState parses the fields in order. It rejects a field with information that a State cannot store, since that
// would be lost or would contradict the other fields.
func parseState(text string) (State, error) {
	fields, offsets, err := notation.ReadFields(text, notationVersion, 13)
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
		return State{}, parseError(0, cards.CodeState, "invalid state: "+violationOf(err))
	}
	return s, nil
}

// parseField parses field i of a position; field 0 is the version. A table of functions would move s to the heap.
func (s *State) parseField(i int, text string) (err error) {
	switch i {
	case 1:
		err = parseRulesField(s, text)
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
		s.places, err = s.parsePlaces(text)
	case 10:
		s.previous, err = s.parsePlaces(text)
	case 11:
		err = parsePoints(s, text)
	case 12:
		err = parseExchange(s, text)
	}
	return err
}

// derive computes the fields that the notation omits: active, dealt, beats and owes.
func (s *State) derive() {
	switch s.phase {
	case Dealing:
		if s.places.Len() < int(s.players) { // otherwise, the cards are left from the previous round
			s.dealt = s.seatsWithCards().count()
		}
	case Playing:
		s.active = s.seatsWithCards()
		s.beats = s.playable(s.locations.played)
	case Returning:
		for _, p := range s.pairs() {
			if p.giver != cards.Nobody && s.exchange.returned(p) == 0 {
				s.owes = s.owes.with(p.taker)
			}
		}
	}
}

func parseRulesField(s *State, text string) error {
	r, err := parseRules(text)
	if err != nil {
		return err
	}
	s.board = boardOf(r)
	return nil
}

func parseRound(s *State, text string) error {
	round, phase, ok := cut(text, ':')
	if !ok {
		return parseError(len(text), cards.CodeSyntax, "expected a round and phase such as 2:playing")
	}
	n, err := notation.ParseNumber(round, 0, MaxRounds)
	if err != nil {
		return err
	}
	s.round = uint16(n)
	s.phase, err = notation.ReadName(phase, Dealing, Over)
	return notation.ShiftOffset(err, len(round)+1)
}

// parsePerSeat splits text at slashes and calls parse with each seat's value.
func parsePerSeat(s *State, text string, parse func(seat cards.Seat, word string) error) error {
	rest, more := text, true
	for seat := range cards.Seat(s.players) {
		at := len(text) - len(rest)
		if !more {
			return parseError(len(text), cards.CodeEnd, "expected one value for each seat")
		}
		word, end := rest, strings.IndexByte(rest, '/') // faster than cut on a hand
		more = end >= 0
		if more {
			word, rest = rest[:end], rest[end+1:]
		} else {
			rest = ""
		}
		if err := parse(seat, word); err != nil {
			return notation.ShiftOffset(err, at)
		}
	}
	if more {
		return parseError(len(text)-len(rest)-1, cards.CodeTrailing, "expected one value for each seat")
	}
	return nil
}

// parseCards parses a set of cards and assigns them to a seat. It rejects a card that is already assigned.
func (s *State) parseCards(seat cards.Seat, word string) (cards.Set, error) {
	set, err := parseSet(word)
	if err != nil {
		return 0, err
	}
	if set&^s.locations.undealt() != 0 {
		return 0, parseError(0, cards.CodeTwice, "duplicate card")
	}
	s.locations.move(set, seat)
	return set, nil
}

func parseHands(s *State, text string) error {
	return parsePerSeat(s, text, func(seat cards.Seat, word string) error {
		_, err := s.parseCards(seat, word)
		return err
	})
}

func parseShown(s *State, text string) error {
	if text == "-" {
		return nil
	}
	return parsePerSeat(s, text, func(seat cards.Seat, word string) error {
		set, err := s.parseCards(seat, word)
		s.locations.played |= set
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
		return parseError(len(text), cards.CodeSyntax, "expected a seat and its set such as 1=5c5d")
	}
	var err error
	if s.owner, err = s.parsePlayer(owner); err != nil {
		return err
	}
	if s.top, err = parseSet(set); err != nil {
		return notation.ShiftOffset(err, len(owner)+1)
	}
	if s.top == 0 {
		return parseError(len(owner)+1, cards.CodeState, "the set on the table cannot be empty")
	}
	return nil
}

func parseTurn(s *State, text string) (err error) {
	if text != "-" {
		s.turn, err = s.parsePlayer(text)
	}
	if err == nil && (text == "-") == (s.phase == Playing) {
		err = parseError(0, cards.CodeState, "the turn must be a seat in the playing phase and - otherwise")
	}
	return err
}

// parseSeats parses a list of distinct players and returns them as a set and as places in list order. If dots is true, a
// dot leaves a place free.
func (s *State) parseSeats(text string, dots bool) (seats seatBits, places Places, err error) {
	if text == "-" {
		return 0, Places{}, nil
	}
	if text == "" {
		return 0, Places{}, parseError(0, cards.CodeEnd, "expected seats, or - for none")
	}
	for i := range len(text) {
		if dots && text[i] == '.' {
			continue
		}
		seat, err := s.parsePlayer(text[i : i+1])
		if err != nil {
			return 0, Places{}, notation.ShiftOffset(err, i)
		}
		if seats.has(seat) {
			return 0, Places{}, parseError(i, cards.CodeSeat, "duplicate seat")
		}
		seats, places = seats.with(seat), places.with(seat, i+1)
	}
	return seats, places, nil
}

func parsePassed(s *State, text string) (err error) {
	if at := indexEither(text, 'x', 'X'); at >= 0 { // H3
		seat, err := s.parsePlayer(text[at+1:])
		if err != nil {
			return notation.ShiftOffset(err, at+1)
		}
		s.skipped = bit(seat)
		if at == 0 {
			return nil
		}
		text = text[:at]
	}
	s.passed, _, err = s.parseSeats(text, false)
	return err
}

func parseOrder(s *State, text string) error {
	s.reversed = text == "r" || text == "R"
	if !s.reversed && text != "n" && text != "N" {
		return parseError(0, cards.CodeUnknown, "expected the rank order n (normal) or r (reversed)")
	}
	return nil
}

func (s *State) parsePlaces(text string) (Places, error) {
	_, places, err := s.parseSeats(text, true)
	if err == nil && len(text) > MaxPlayers {
		return Places{}, parseError(MaxPlayers, cards.CodeRange, "more than six places")
	}
	return places, err
}

func parsePoints(s *State, text string) error {
	return parsePerSeat(s, text, func(seat cards.Seat, word string) error {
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
			return parseError(at, cards.CodeState, "no pair of seats makes this exchange")
		}
		word, after, more := cut(rest, ',')
		gift, returnedText, ok := cut(word, '>')
		if !ok {
			return parseError(at+len(word), cards.CodeSyntax, "expected an exchange such as 2s2h>3d4c")
		}
		given, err := parseSet(gift)
		if err != nil {
			return notation.ShiftOffset(err, at)
		}
		returned, err := parseSet(returnedText)
		if err != nil {
			return notation.ShiftOffset(err, at+len(gift)+1)
		}
		if given.Len() != list[i].size || returned != 0 && returned.Len() != list[i].size {
			return parseError(at, cards.CodeState, "the exchange has the wrong number of cards")
		}
		storeCards(&s.exchange.gifts, list[i], given)
		storeCards(&s.exchange.returns, list[i], returned)
		if !more {
			return nil
		}
		rest = after
	}
}
