package cards

import (
	"errors"
	"strconv"

	"github.com/cardverse/rules/cards/internal/jsontext"
)

// MarshalJSON returns the text of the card as a JSON string. An invalid card is an error.
func (c Card) MarshalJSON() ([]byte, error) {
	if !c.Valid() {
		return nil, &ParseError{Code: CodeUnknown, Msg: "not a card"}
	}
	return append(c.Append([]byte{'"'}), '"'), nil
}

// UnmarshalJSON decodes a card from a JSON string in the canonical form that
// [Card.String] returns. On error, including null, c is unchanged.
func (c *Card) UnmarshalJSON(data []byte) error { return unmarshal(c, data, readCard) }

func readCard(value []byte) (Card, error) {
	if jsontext.Kind(value) != '"' {
		return 0, &ParseError{Code: CodeType, Msg: "a card must be a string"}
	}
	text, _ := jsontext.Text(value)
	c, err := ParseCard(text)
	var p *ParseError
	switch {
	case errors.As(err, &p): // Report the start of the string, because escapes shift the offsets within it.
		return 0, &ParseError{Code: p.Code, Msg: p.Msg}
	case c.String() != text:
		return 0, &ParseError{Code: CodeUnknown, Msg: "the card must be spelled " + c.String()}
	}
	return c, nil
}

// unmarshal decodes a JSON value into v with read, whose error offsets are relative to the start of the value. On error
// it leaves v unchanged and returns a *ParseError with an offset relative to data.
func unmarshal[T any](v *T, data []byte, read func(value []byte) (T, error)) error {
	s := jsontext.Scanner{Data: data, At: jsontext.BOMLen(data)}
	start, end := s.ScanValue()
	s.Space()
	if s.Bad || s.At < len(data) {
		at, code, msg := s.ErrorDetails()
		if code == "" {
			at = s.At
			code = string(CodeTrailing)
			msg = "data after the end of the document"
		}
		return locate(&ParseError{Offset: at, Code: Code(code), Msg: msg}, 0, data)
	}
	value, err := read(data[start:end:end])
	if err != nil {
		return locate(err, start, data)
	}
	*v = value
	return nil
}

// locate converts an error relative to start into one relative to all of data.
func locate(err error, start int, data []byte) error {
	p := shiftError(err, start)
	p.Member = jsontext.Path(data, p.Offset, "")
	return p.In(string(data))
}

// shiftError converts err to a *ParseError and adds n to its offset.
func shiftError(err error, n int) *ParseError {
	var p *ParseError
	if !errors.As(err, &p) {
		return &ParseError{Offset: n, Code: CodeSyntax, Msg: err.Error()}
	}
	return &ParseError{Offset: p.Offset + n, Code: p.Code, Msg: p.Msg}
}

// MarshalJSON returns the cards of the set as a JSON array of strings in ascending order, [] for the empty set.
func (s Set) MarshalJSON() ([]byte, error) {
	if s.Len() == 0 {
		return []byte("[]"), nil
	}
	return append(s.Append([]byte(`["`), `","`), `"]`...), nil
}

// UnmarshalJSON reads a set from a JSON array of strings, in any order, or from a string that [Set.UnmarshalText]
// accepts (the form used for map keys). A card that appears twice is an error. On error, including null, s is
// unchanged. An invalid card is reported at the offset of its string in data.
func (s *Set) UnmarshalJSON(data []byte) error { return unmarshal(s, data, readSet) }

func readSet(value []byte) (set Set, err error) {
	if jsontext.Kind(value) == '"' {
		text, _ := jsontext.Text(value)
		var p *ParseError
		if errors.As(set.UnmarshalText([]byte(text)), &p) {
			return 0, &ParseError{Code: p.Code, Msg: p.Msg}
		}
		return set, nil
	}
	err = eachItem(value, "a set of cards must be an array of strings", func(item []byte) error {
		c, err := readCard(item)
		if err == nil && set.Has(c) {
			err = &ParseError{Code: CodeTwice, Msg: "duplicate card"}
		}
		set = set.With(c)
		return err
	})
	return set, err
}

// eachItem calls read for each element of a JSON array, and adds the element's offset to any error. If list is not an
// array, the error has the message expected.
func eachItem(list []byte, expected string, read func(item []byte) error) error {
	if jsontext.Kind(list) != '[' {
		return &ParseError{Code: CodeType, Msg: expected}
	}
	s := jsontext.Scanner{Data: list}
	for start, end, ok := s.Item(); ok; start, end, ok = s.Item() {
		if err := read(list[start:end:end]); err != nil {
			return shiftError(err, start)
		}
	}
	return nil
}

// MarshalJSON returns the seats as a JSON array of numbers in ascending order, -2 for [Chance] last, [] for the empty
// set.
func (s Seats) MarshalJSON() ([]byte, error) {
	list := []byte{'['}
	for seat := range s.All() {
		if len(list) > 1 {
			list = append(list, ',')
		}
		list = strconv.AppendInt(list, int64(seat), 10)
	}
	return append(list, ']'), nil
}

// UnmarshalJSON reads seats from a JSON array of numbers, in any order. A seat that appears twice, or that a set cannot
// hold, is an error. On error, including null, s is unchanged.
func (s *Seats) UnmarshalJSON(data []byte) error { return unmarshal(s, data, readSeats) }

func readSeats(value []byte) (seats Seats, err error) {
	err = eachItem(value, "a set of seats must be an array of numbers", func(item []byte) error {
		if jsontext.Kind(item) != '0' {
			return &ParseError{Code: CodeType, Msg: "a seat must be a number"}
		}
		n, whole := jsontext.Int(item)
		if !whole {
			n = int(Chance) - 1 // a fraction or an overflow gets the error of any number out of range
		}
		seat, err := parseSeat(strconv.Itoa(n), Chance)
		switch {
		case err != nil:
			return err
		case seat == Spectator:
			return &ParseError{Code: CodeRange, Msg: "a spectator has no seat"}
		case seats.Has(seat):
			return &ParseError{Code: CodeSeat, Msg: "duplicate seat"}
		}
		seats = seats.With(seat)
		return nil
	})
	return seats, err
}

// MarshalJSON returns the ranks as a JSON array of strings from the lowest to the highest, [] for the empty set. A set
// with a bit that represents no rank is an error.
func (s Ranks) MarshalJSON() ([]byte, error) {
	if !s.Valid() {
		return nil, errInvalidRanks()
	}
	list := []byte{'['}
	for r := range s.All() {
		if len(list) > 1 {
			list = append(list, ',')
		}
		list = strconv.AppendQuote(list, r.String())
	}
	return append(list, ']'), nil
}

// UnmarshalJSON reads ranks from a JSON array of strings, in any order, or from a string that [ParseRanks] reads. A rank
// that appears twice is an error. On error, including null, s is unchanged.
func (s *Ranks) UnmarshalJSON(data []byte) error { return unmarshal(s, data, readRanks) }

func readRanks(value []byte) (ranks Ranks, err error) {
	if jsontext.Kind(value) == '"' {
		text, _ := jsontext.Text(value)
		ranks, p := parseRanks(text)
		if p != nil {
			return 0, &ParseError{Code: p.Code, Msg: p.Msg}
		}
		return ranks, nil
	}
	err = eachItem(value, "a set of ranks must be an array of strings", func(item []byte) error {
		if jsontext.Kind(item) != '"' {
			return &ParseError{Code: CodeType, Msg: "a rank must be a string"}
		}
		text, _ := jsontext.Text(item)
		var r Rank
		if err := r.UnmarshalText([]byte(text)); err != nil {
			return err
		}
		if ranks.Has(r) {
			return &ParseError{Code: CodeTwice, Msg: "duplicate rank"}
		}
		ranks |= RanksOf(r)
		return nil
	})
	return ranks, err
}

// MarshalText returns the text of the rank, as in 10. An invalid rank is an error.
func (r Rank) MarshalText() ([]byte, error) {
	if !r.Valid() {
		return nil, &ParseError{Code: CodeUnknown, Msg: "cannot marshal an out-of-range value"}
	}
	return []byte(r.String()), nil
}

// UnmarshalText reads what MarshalText returns. The error is a *[ParseError].
func (r *Rank) UnmarshalText(text []byte) error {
	for rank := Three; rank <= Two; rank++ {
		if rank.String() == string(text) {
			*r = rank
			return nil
		}
	}
	return &ParseError{Code: CodeUnknown, Msg: "one of 3, 4, 5, 6, 7, 8, 9, 10, V, D, R, A, 2 is expected"}
}

// MarshalText returns the letter of the suit. An invalid suit is an error.
func (s Suit) MarshalText() ([]byte, error) {
	if !s.Valid() {
		return nil, &ParseError{Code: CodeUnknown, Msg: "cannot marshal an out-of-range value"}
	}
	return []byte(s.String()), nil
}

// UnmarshalText reads what MarshalText returns. The error is a *[ParseError].
func (s *Suit) UnmarshalText(text []byte) error {
	for suit := Clubs; suit <= Spades; suit++ {
		if suit.String() == string(text) {
			*s = suit
			return nil
		}
	}
	return &ParseError{Code: CodeUnknown, Msg: "one of c, d, h, s is expected"}
}

// MarshalJSON encodes the error for a client. The fields "member", "line" and
// "column" are omitted if unknown:
//
//	{"v":1,"type":"unreadable","code":"wrong_type","offset":12,"message":"...","member":"seat","line":1,"column":13}
func (e ParseError) MarshalJSON() ([]byte, error) {
	text := jsontext.AppendText([]byte(`{"v":1,"type":"unreadable","code":`), string(e.Code))
	text = strconv.AppendInt(append(text, `,"offset":`...), int64(e.Offset), 10)
	text = jsontext.AppendText(append(text, `,"message":`...), e.Msg)
	if e.Member != "" {
		text = jsontext.AppendText(append(text, `,"member":`...), e.Member)
	}
	if e.Line != 0 {
		text = strconv.AppendInt(append(text, `,"line":`...), int64(e.Line), 10)
	}
	if e.Column != 0 {
		text = strconv.AppendInt(append(text, `,"column":`...), int64(e.Column), 10)
	}
	return append(text, '}'), nil
}

// UnmarshalJSON reads what MarshalJSON writes. Unknown fields are skipped. On an error, e is unchanged.
func (e *ParseError) UnmarshalJSON(data []byte) error { return unmarshal(e, data, readParseError) }

func readParseError(value []byte) (e ParseError, err error) {
	fields, valid := jsontext.Members(value), true
	text := func(name string) string {
		valid = valid && jsontext.Kind(fields[name]) == '"'
		decoded, _ := jsontext.Text(fields[name])
		return decoded
	}
	number := func(name string) int {
		n, whole := jsontext.Int(fields[name])
		valid = valid && jsontext.Kind(fields[name]) == '0' && whole && n >= 0
		return n
	}
	has := func(name string) bool { kind := jsontext.Kind(fields[name]); return kind != 0 && kind != 'n' }
	e = ParseError{Offset: number("offset"), Code: Code(text("code")), Msg: text("message")}
	if has("member") {
		e.Member = text("member")
	}
	if has("line") {
		e.Line = number("line")
	}
	if has("column") {
		e.Column = number("column")
	}
	if number("v") != 1 || text("type") != "unreadable" || !valid {
		return ParseError{}, &ParseError{Code: CodeType, Msg: "not a JSON-encoded parse error"}
	}
	return e, nil
}
