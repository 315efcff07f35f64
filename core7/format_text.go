package core7

// This file implements the text of actions, observations, enumerations, rules and records. Positions are in
// format_text_position.go.

import (
	"strings"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/notation"
)

// notationVersion identifies the text formats of this package. Each value has one canonical text, but parsers accept
// any unambiguous spelling; see package cards/notation.
const notationVersion = "core7/1"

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
		return Hand{}, parseError(0, cards.CodeEnd, "expected a hand")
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
			return Hand{}, parseError(i, cards.CodeUnknown, "unknown color letter: expected R, G, B or X (gray)")
		case ^h.n&(maxCount*oneOf[c&7]) == 0: // the count is maxCount
			return Hand{}, parseError(i, cards.CodeRange, "too many cards of a color")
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
	if err := a.checkEncodable(); err != nil {
		return dst, err
	}
	return a.Append(dst), nil
}

// checkEncodable returns a *ParseError if the encoded action could not be decoded again.
func (a Action) checkEncodable() error {
	if a.wellFormed() {
		return nil
	}
	if a.IsZero() {
		return parseError(0, cards.CodeUnknown, "cannot marshal the zero Action")
	}
	_, err := ParseAction(a.String())
	return err
}

// wellFormed reports whether all parts of the action are in range, in which case it can be read back.
func (a Action) wellFormed() bool {
	return 0 <= a.seat && a.seat <= cards.MaxSeat &&
		(a.kind == KindChoose || (a.kind == KindLock || a.kind == KindDiscard) && a.color.Valid())
}

// MarshalText returns the action in notation, for flags, XML, YAML and map keys (but not in encoding/json/v2).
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
	seat, kind, arg, err := notation.ReadAction(text, KindChoose, KindDiscard)
	if err != nil {
		return Action{}, err
	}
	a := Action{kind: kind, seat: seat}
	if kind == KindChoose {
		a.hand, err = parseHand(arg)
	} else {
		a.color, err = parseLetter(arg)
	}
	if err != nil {
		return Action{}, notation.ShiftOffset(err, len(text)-len(arg))
	}
	return a, nil
}

// parseLetter reads a color from its letter.
func parseLetter(text string) (Color, error) {
	if text == "" {
		return 0, parseError(0, cards.CodeEnd, "expected a color letter")
	}
	c, size := cutColor(text)
	if c == 0 {
		return 0, parseError(0, cards.CodeUnknown, "unknown color letter: expected R, G, B or X (gray)")
	}
	if rest := notation.Skip(text, size); rest < len(text) {
		return 0, parseError(rest, cards.CodeTrailing, "expected a single color")
	}
	return c, nil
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

// Enumerations are written and read by name, in JSON, logs and flags. A number without a name is an error; an unknown
// name is a *[ParseError].

// MarshalText returns the name, as in red; none for the zero Color.
func (c Color) MarshalText() ([]byte, error) { return notation.MarshalName(c, 0, Gray) }

// UnmarshalText parses the output of MarshalText. The error is a *[ParseError].
func (c *Color) UnmarshalText(text []byte) error { return notation.UnmarshalName(c, text, 0, Gray) }

// MarshalText returns the name, as in red-green-blue.
func (c Cycle) MarshalText() ([]byte, error) { return notation.MarshalName(c, 0, numCycles-1) }

// UnmarshalText parses the output of MarshalText. The error is a *[ParseError].
func (c *Cycle) UnmarshalText(text []byte) error {
	return notation.UnmarshalName(c, text, 0, numCycles-1)
}

// MarshalText returns the name, as in choosing.
func (p Phase) MarshalText() ([]byte, error) { return notation.MarshalName(p, 0, Over) }

// UnmarshalText parses the output of MarshalText. The error is a *[ParseError].
func (p *Phase) UnmarshalText(text []byte) error { return notation.UnmarshalName(p, text, 0, Over) }

// MarshalText returns the name, as in lock.
func (k Kind) MarshalText() ([]byte, error) { return notation.MarshalName(k, 0, KindDiscard) }

// UnmarshalText parses the output of MarshalText. The error is a *[ParseError].
func (k *Kind) UnmarshalText(text []byte) error {
	return notation.UnmarshalName(k, text, 0, KindDiscard)
}

// MarshalText returns the name, as in revealed.
func (k EventKind) MarshalText() ([]byte, error) { return notation.MarshalName(k, 0, Ended) }

// UnmarshalText parses the output of MarshalText. The error is a *[ParseError].
func (k *EventKind) UnmarshalText(text []byte) error {
	return notation.UnmarshalName(k, text, 0, Ended)
}

// MarshalText returns the name, as in C7; - for none.
func (c Clause) MarshalText() ([]byte, error) { return notation.MarshalName(c, 0, C19) }

// UnmarshalText parses the output of MarshalText. The error is a *[ParseError].
func (c *Clause) UnmarshalText(text []byte) error { return notation.UnmarshalName(c, text, 0, C19) }

// fewerGraysName is the name of Rules.FewerGrays in text and JSON.
const fewerGraysName = "fewergrays"

// String returns the rules in notation: the cycle as RGB or RBG, in which each color beats the next. FewerGrays follows if
// it is set, as in RGB,fewergrays.
func (r Rules) String() string {
	if r == (Rules{Cycle: r.Cycle}) { // the usual case needs no allocation
		return r.Cycle.notation()
	}
	return string(r.append(nil))
}

func (r Rules) append(dst []byte) []byte {
	dst = append(dst, r.Cycle.notation()...)
	if r.FewerGrays {
		dst = append(dst, ","+fewerGraysName...)
	}
	return dst
}

func (c Cycle) notation() string {
	if c >= numCycles {
		return "?"
	}
	return cycleText[c]
}

// AppendText appends the rules in notation to dst. Rules that Validate refuses are an error.
func (r Rules) AppendText(dst []byte) ([]byte, error) {
	return notation.AppendText(dst, r.String(), ParseRules)
}

// MarshalText returns the rules in notation, for flags, XML, YAML and map keys (but not in encoding/json/v2).
func (r Rules) MarshalText() ([]byte, error) { return r.AppendText(nil) }

// UnmarshalText is [ParseRules].
func (r *Rules) UnmarshalText(text []byte) error { return notation.UnmarshalText(r, text, ParseRules) }

// ParseRules reads rules in notation, as in RGB, RBG or RGB,fewergrays. The error is a *[ParseError].
func ParseRules(text string) (Rules, error) { return notation.Read(text, "rules", parseRules) }

func parseRules(text string) (r Rules, err error) {
	word, rest, more := cut(text, ',')
	if more {
		word = strings.TrimSpace(word)
	}
	if r.Cycle, err = parseCycleNotation(word); err != nil {
		return Rules{}, err
	}
	for more {
		start := notation.Skip(text, len(text)-len(rest))
		word, rest, more = cut(text[start:], ',')
		if err := r.setOption(strings.TrimSpace(word)); err != nil {
			return Rules{}, notation.ShiftOffset(err, start)
		}
	}
	return r, nil
}

func parseCycleNotation(text string) (Cycle, error) {
	for c := range numCycles {
		if text == cycleText[c] || strings.EqualFold(text, cycleText[c]) {
			return c, nil
		}
	}
	return 0, parseError(0, cards.CodeUnknown, "expected one of RGB, RBG")
}

// setOption turns on the option with the given name, in any letter case.
func (r *Rules) setOption(name string) error {
	switch {
	case strings.ToLower(name) != fewerGraysName:
		return parseError(0, cards.CodeUnknown, "expected the option "+fewerGraysName)
	case r.FewerGrays:
		return parseError(0, cards.CodeRepeated, "duplicate option")
	}
	r.FewerGrays = true
	return nil
}

// Notation returns the record as text: lines of tags, an empty line, then a line for each action. It holds every hidden
// card, so it is for trusted code only. [ParseRecord] reads it back, unless MarshalText returns an error.
func (r Record) Notation() string { return string(r.AppendNotation(nil)) }

// AppendNotation appends the notation of the record to dst.
func (r Record) AppendNotation(dst []byte) []byte {
	start := ""
	if r.Start != (State{}) {
		start = r.Start.Notation()
	}
	return notation.AppendRecord(dst, notationVersion, r.Rules.Revision(), r.Rules.String(), start, r.Tags, r.Actions, r.Comments)
}

// AppendText is like AppendNotation but returns an error if the result could not be parsed back.
func (r Record) AppendText(dst []byte) ([]byte, error) {
	if err := r.checkEncodable(); err != nil {
		return dst, err
	}
	return r.AppendNotation(dst), nil
}

// checkEncodable returns an error if the encoded record could not be decoded again.
func (r Record) checkEncodable() error {
	if _, err := r.start(); err != nil {
		return err
	}
	if limit := r.Rules.MaxActions(); len(r.Actions) > limit {
		return notation.TooMany(0, limit)
	}
	for _, a := range r.Actions {
		if err := a.checkEncodable(); err != nil {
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
// see [Record.Replay]. The error is a *[ParseError].
func ParseRecord(text string) (Record, error) {
	return notation.Read(text, notation.Record, parseRecord)
}

func parseRecord(text string) (r Record, err error) {
	rules := func(text string) (seats, maxActions int, revision string, err error) {
		r.Rules, err = parseRules(text)
		return NumSeats, r.Rules.MaxActions(), r.Rules.Revision(), err
	}
	r.Tags, r.Actions, r.Comments, err = notation.ReadRecordWithRevision(text, notationVersion, revisions, rules, r.parseStart, parseAction)
	return r, err
}

// parseStart sets the start position of a record whose rules are known.
func (r *Record) parseStart(text string) (err error) {
	if r.Start, err = ParseState(text); err == nil {
		_, err = r.start()
	}
	return err
}
