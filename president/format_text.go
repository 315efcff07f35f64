package president

// This file implements the text of actions, observations, enumerations, rules and records. Positions are in
// format_text_position.go.

import (
	"strconv"
	"strings"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/notation"
)

// notationVersion identifies the text formats of this package. Each value has one canonical text, but parsers accept
// any unambiguous spelling; see package cards/notation.
const notationVersion = "president/1"

// appendSet appends the cards of a set without separators.
func appendSet(dst []byte, set cards.Set) []byte { return set.Append(dst, "") }

// parseSet reads cards in any order.
func parseSet(text string) (cards.Set, error) {
	if text == "" {
		return 0, parseError(0, cards.CodeEnd, "expected cards, or - for none")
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
	case a.kind == KindPass || !a.kind.valid(): // a pass and an invalid kind have no cards
		return dst
	case !a.cards.Valid():
		return append(dst, "=?"...)
	}
	return appendSet(append(dst, '='), a.cards)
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
	return 0 <= a.seat && a.seat <= cards.MaxSeat && a.kind.valid() && a.cards.Valid()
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
	seat, kind, arg, err := notation.ReadAction(text, KindDeal, KindReturn)
	at := len(text) - len(arg)
	switch {
	case err != nil:
		return Action{}, err
	case kind == KindPass && arg == "":
		return Pass(seat), nil
	case kind == KindPass:
		return Action{}, parseError(at, cards.CodeTrailing, "a pass has no cards")
	}
	set, err := parseSet(arg)
	if err != nil {
		return Action{}, notation.ShiftOffset(err, at)
	}
	return Action{kind, seat, set}, nil
}

// appendNumber appends n in decimal. Most numbers in a position have one digit, which needs no division or copy.
func appendNumber(dst []byte, n int) []byte {
	if uint(n) < 10 {
		return append(dst, '0'+byte(n))
	}
	return strconv.AppendInt(dst, int64(n), 10)
}

func boolToInt(b bool) int {
	if b {
		return 1
	}
	return 0
}

// String returns the seats in the order of their places, as in 203, and - for none. With Rules.Penalty a place can be free
// while a worse one is taken: it is a dot, as in 2..0.
func (p Places) String() string { return string(p.append(nil)) }

// MarshalText returns the text of String.
func (p Places) MarshalText() ([]byte, error) { return p.append(nil), nil }

// UnmarshalText parses the output of MarshalText. The error is a *[ParseError].
func (p *Places) UnmarshalText(text []byte) error {
	fullTable := State{board: board{players: MaxPlayers}}
	return notation.UnmarshalText(p, text, fullTable.parsePlaces)
}

func (p Places) append(dst []byte) []byte {
	if p.n == 0 {
		return append(dst, '-')
	}
	for place, last := 1, p.worst(); place <= last; place++ {
		if seat := p.At(place); seat != cards.Nobody {
			dst = append(dst, '0'+byte(seat))
		} else {
			dst = append(dst, '.')
		}
	}
	return dst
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

// Enumerations are written and read by name, in JSON, logs and flags. A number without a name is an error; an unknown
// name is a *[ParseError].

// MarshalText returns the name, as in last.
func (l Leader) MarshalText() ([]byte, error) { return notation.MarshalName(l, 0, numLeaders-1) }

// UnmarshalText parses the output of MarshalText. The error is a *[ParseError].
func (l *Leader) UnmarshalText(text []byte) error {
	return notation.UnmarshalName(l, text, 0, numLeaders-1)
}

// MarshalText returns the name, as in 3c.
func (o Opener) MarshalText() ([]byte, error) { return notation.MarshalName(o, 0, numOpeners-1) }

// UnmarshalText parses the output of MarshalText. The error is a *[ParseError].
func (o *Opener) UnmarshalText(text []byte) error {
	return notation.UnmarshalName(o, text, 0, numOpeners-1)
}

// MarshalText returns the name, as in skips.
func (e Equal) MarshalText() ([]byte, error) { return notation.MarshalName(e, 0, numEquals-1) }

// UnmarshalText parses the output of MarshalText. The error is a *[ParseError].
func (e *Equal) UnmarshalText(text []byte) error {
	return notation.UnmarshalName(e, text, 0, numEquals-1)
}

// MarshalText returns the name, as in none.
func (e Exchange) MarshalText() ([]byte, error) { return notation.MarshalName(e, 0, numExchanges-1) }

// UnmarshalText parses the output of MarshalText. The error is a *[ParseError].
func (e *Exchange) UnmarshalText(text []byte) error {
	return notation.UnmarshalName(e, text, 0, numExchanges-1)
}

// MarshalText returns the name, as in vice-president; none for the zero Role.
func (r Role) MarshalText() ([]byte, error) { return notation.MarshalName(r, 0, Ass) }

// UnmarshalText parses the output of MarshalText. The error is a *[ParseError].
func (r *Role) UnmarshalText(text []byte) error { return notation.UnmarshalName(r, text, 0, Ass) }

// MarshalText returns the name, as in playing.
func (p Phase) MarshalText() ([]byte, error) { return notation.MarshalName(p, 0, Over) }

// UnmarshalText parses the output of MarshalText. The error is a *[ParseError].
func (p *Phase) UnmarshalText(text []byte) error { return notation.UnmarshalName(p, text, 0, Over) }

// MarshalText returns the name, as in play.
func (k Kind) MarshalText() ([]byte, error) { return notation.MarshalName(k, 0, KindReturn) }

// UnmarshalText parses the output of MarshalText. The error is a *[ParseError].
func (k *Kind) UnmarshalText(text []byte) error {
	return notation.UnmarshalName(k, text, 0, KindReturn)
}

// MarshalText returns the name, as in trick_ended.
func (k EventKind) MarshalText() ([]byte, error) { return notation.MarshalName(k, 0, numEvents-1) }

// UnmarshalText parses the output of MarshalText. The error is a *[ParseError].
func (k *EventKind) UnmarshalText(text []byte) error {
	return notation.UnmarshalName(k, text, 0, numEvents-1)
}

// MarshalText returns the name, as in P7; - for none.
func (c Clause) MarshalText() ([]byte, error) { return notation.MarshalName(c, 0, numClauses-1) }

// UnmarshalText parses the output of MarshalText. The error is a *[ParseError].
func (c *Clause) UnmarshalText(text []byte) error {
	return notation.UnmarshalName(c, text, 0, numClauses-1)
}

// String returns the rules in notation, as in 4x3+last: players, rounds, + with revolution or - without, the leader.
// Any house rules in effect follow:
//
//	4x3+last,opener=3c,reenter,equal=skips,enders=82,penalty,exchange=none
func (r Rules) String() string { return string(r.append(nil)) }

func (r Rules) append(dst []byte) []byte {
	dst = appendNumber(dst, r.Players)
	dst = appendNumber(append(dst, 'x'), r.Rounds)
	dst = append(dst, "+-"[boolToInt(!r.Revolution)])
	dst = append(dst, r.Leader.String()...)
	h := houseOf(r)
	if h == 0 {
		return dst
	}
	for i := range options {
		if o := &options[i]; h.has(o.bits) {
			dst = append(append(dst, ','), o.name...)
			if o.hasValue() {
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

// MarshalText returns the rules in notation, for flags, XML, YAML and map keys (but not in encoding/json/v2).
func (r Rules) MarshalText() ([]byte, error) { return r.AppendText(nil) }

// UnmarshalText is [ParseRules].
func (r *Rules) UnmarshalText(text []byte) error { return notation.UnmarshalText(r, text, ParseRules) }

// ParseRules reads rules in notation, as in 4x3+last, with house rules in any order. The error is a *[ParseError].
func ParseRules(text string) (Rules, error) { return notation.Read(text, "rules", parseRules) }

func parseRules(text string) (Rules, error) {
	cross := indexEither(text, 'x', 'X')
	if cross < 0 || indexEither(text[cross:], '+', '-') < 0 {
		return Rules{}, parseError(0, cards.CodeSyntax, "expected rules such as 4x3+last")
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
		h.unpack(&r)
	}
	return r, nil
}

// option describes how a house rule is written in text and JSON: as a name and, unless the rule is boolean, a value.
type option struct {
	name  string
	bits  house
	names []string // the names of its values; nil for enders and for a boolean rule
}

func (o *option) hasValue() bool { return o.names != nil || o.bits == houseEnders }

// value returns the text of the option's value in h. The option must not be boolean.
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

// expected returns the error message that lists the option's valid values.
func (o *option) expected() string { return "expected one of " + strings.Join(o.names, ", ") }

// parseHouse parses a comma-separated list of house rules.
func parseHouse(text string) (h house, err error) {
	var seen house
	for rest, more := text, true; more; {
		start := len(text) - len(rest)
		var word string
		word, rest, more = cutOption(rest)
		start += notation.Skip(word, 0)
		o, value, err := parseOption(strings.TrimSpace(word))
		if err == nil && seen.has(o.bits) {
			err = parseError(0, cards.CodeRepeated, "duplicate house rule")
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
	name, _, hasValue := cut(word, '=')
	if !hasValue || strings.ToLower(strings.TrimSpace(name)) != "enders" {
		return word, rest, more
	}
	for more {
		next, after, found := cut(rest, ',')
		if _, err := cards.ParseRanks(next); err != nil {
			break
		}
		word = text[:len(word)+1+len(next)]
		rest = after
		more = found
	}
	return word, rest, more
}

// parseOption reads a house rule.
func parseOption(text string) (o *option, h house, err error) {
	name, value, hasValue := cut(text, '=')
	known := ""
	for i := range options {
		o = &options[i]
		if o.hasValue() == hasValue && o.name == strings.ToLower(name) {
			h, err = o.parse(value)
			return o, h, notation.ShiftOffset(err, len(text)-len(value))
		}
		known += ", " + o.name
		if o.hasValue() {
			known += "="
		}
	}
	return nil, 0, parseError(0, cards.CodeUnknown, "expected one of "+known[2:])
}

// parse reads the value of an option in any letter case.
func (o *option) parse(value string) (house, error) {
	if !o.hasValue() {
		return o.bits, nil
	}
	if o.bits == houseEnders {
		ranks, err := cards.ParseRanks(value)
		return house(ranks), err
	}
	for n, name := range o.names {
		// Equal lengths exclude the Kelvin sign and the long s, which EqualFold matches with k and s.
		if len(name) == len(value) && strings.EqualFold(name, value) {
			return packField(o.bits, n), nil
		}
	}
	return 0, parseError(0, cards.CodeUnknown, o.expected())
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
// see [Record.Replay]. The error is a *[ParseError].
func ParseRecord(text string) (Record, error) {
	return notation.Read(text, notation.Record, parseRecord)
}

func parseRecord(text string) (r Record, err error) {
	rules := func(text string) (seats, maxActions int, revision string, err error) {
		r.Rules, err = parseRules(text)
		return r.Rules.Players, r.Rules.MaxActions(), r.Rules.Revision(), err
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
