package president

import (
	"strings"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/notation"
)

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
		word, rest, more = text[:len(word)+1+len(next)], after, found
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
		if len(name) == len(value) && strings.EqualFold(name, value) {
			return packField(o.bits, n), nil
		}
	}
	return 0, parseError(0, cards.CodeUnknown, o.expected())
}
