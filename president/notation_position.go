package president

import "github.com/cardverse/rules/cards"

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
		dst = appendSet(appendSlash(dst, seat), s.table.hand(seat))
	}
	dst = s.appendTrick(dst, s.progress, &s.table)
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
func (b *board) appendTrick(dst []byte, p progress, open *table) []byte {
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
		dst = appendNumber(dst, int(rest.next(-1)))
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
