package main

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"hash/crc32"
	"maps"
	"math"
	"slices"
	"strconv"

	"github.com/cardverse/rules/cards"
)

// anyValue stands for all options that the kits generate, or for all values of an option.
const anyValue = `"any"`

// laterOption is an option that the game's kit never generates. Adapters were released before it existed, so "rules":"any"
// does not include it.
type laterOption struct {
	name   string
	values []string // as optionsOf writes them, the default first
}

// support is the set of rules that an engine supports.
type support[R interface{ Validate() error }] struct {
	defaults R
	later    []laterOption
	values   map[string][]string // by option; nil allows any value
	anyOther bool                // an option that values lacks may have any value, instead of only its default
}

// parseSupport parses the field rules of the engine's response to about.
func parseSupport[R interface{ Validate() error }](text json.RawMessage, defaults R, later []laterOption) (s support[R], err error) {
	s = support[R]{defaults: defaults, later: later, values: map[string][]string{}, anyOther: string(text) == anyValue}
	var declared map[string]json.RawMessage
	if text != nil && !s.anyOther && json.Unmarshal(text, &declared) != nil {
		return s, fmt.Errorf("the engine's rules are %.80q: want %s or an object", text, anyValue)
	}
	for name, text := range declared {
		if s.values[name], err = supportedValues(defaults, name, text); err != nil {
			return s, err
		}
	}
	for _, option := range later {
		switch list, named := s.values[option.name]; {
		case !named:
			s.values[option.name] = option.values[:1]
		case list == nil:
			s.values[option.name] = option.values
		}
	}
	return s, nil
}

// restrict returns r if the engine supports it, and otherwise similar rules that it supports.
func (s support[R]) restrict(r R) R {
	wanted, options := optionsOf(r), optionsOf(s.defaults)
	if s.anyOther {
		options = maps.Clone(wanted)
	}
	for name, list := range s.values {
		options[name] = wanted[name]
		if list != nil && !slices.Contains(list, wanted[name]) {
			options[name] = substitute(wanted[name], list)
		}
	}
	r, _ = rulesOf[R](options) // a Comparison reports invalid rules
	return r
}

// check returns an error if the engine does not support the rules of a record.
func (s support[R]) check(r R) error {
	if nearest := s.restrict(r); !maps.Equal(optionsOf(r), optionsOf(nearest)) {
		return fmt.Errorf("the record has the rules %v, but the nearest that the engine supports are %v: name the option in its response to about", r, nearest)
	}
	return nil
}

// split divides the set into parts in which each later option has a single value. Restricting generated rules to such a
// part sets that value.
func (s support[R]) split() (parts []support[R]) {
	if len(s.later) == 0 {
		return []support[R]{s}
	}
	name := s.later[0].name
	for _, value := range s.values[name] {
		part := s
		part.later, part.values = s.later[1:], maps.Clone(s.values)
		part.values[name] = []string{value}
		parts = append(parts, part.split()...)
	}
	return parts
}

// supportedValues checks the engine's declaration of an option. It returns the values as optionsOf writes them, or nil if
// the engine supports all.
func supportedValues[R interface{ Validate() error }](defaults R, name string, text json.RawMessage) (values []string, err error) {
	if string(text) == anyValue {
		_, err := withOption(defaults, name, "0") // an arbitrary value, to check the name
		if invalid, ok := errors.AsType[*cards.ParseError](err); ok && invalid.Code == cards.CodeMember {
			return nil, fmt.Errorf("the engine's rules.%s has %s: %w", name, text, err)
		}
		return nil, nil
	}
	var list []json.RawMessage
	if json.Unmarshal(text, &list) != nil || len(list) == 0 {
		return nil, fmt.Errorf("the engine's rules.%s is %.80q: want %s or a list of values", name, text, anyValue)
	}
	for _, value := range list {
		rules, err := withOption(defaults, name, string(value))
		if err != nil {
			return nil, fmt.Errorf("the engine's rules.%s has %s: %w", name, text, err)
		}
		values = append(values, optionsOf(rules)[name])
	}
	return values, nil
}

// withOption returns rules with one option set to a JSON value.
func withOption[R interface{ Validate() error }](rules R, name, value string) (R, error) {
	options := optionsOf(rules)
	options[name] = value
	return rulesOf[R](options)
}

// substitute returns the supported value to use for another. A number is rounded up if possible, so that a long match
// stays long.
func substitute(wanted string, supported []string) string {
	n, err := strconv.Atoi(wanted)
	if err != nil { // not a number: choose arbitrarily, but the same way each time
		return supported[crc32.ChecksumIEEE([]byte(wanted))%uint32(len(supported))]
	}
	distance := func(value string) uint {
		m, _ := strconv.Atoi(value)
		if m < n {
			return math.MaxUint - uint(m) // smaller values rank after all others, the largest of them first
		}
		return uint(m - n)
	}
	return slices.MinFunc(supported, func(a, b string) int { return cmp.Compare(distance(a), distance(b)) })
}

// optionsOf returns the JSON of each option. A house rule that is off has none.
func optionsOf(rules any) map[string]string {
	var raw map[string]json.RawMessage
	text, _ := json.Marshal(rules)
	_ = json.Unmarshal(text, &raw)
	options := map[string]string{}
	for name, value := range raw {
		options[name] = string(value)
	}
	return options
}

// rulesOf is the inverse of optionsOf. It returns an error if the rules are invalid.
func rulesOf[R interface{ Validate() error }](options map[string]string) (rules R, err error) {
	raw := map[string]json.RawMessage{}
	for name, value := range options {
		if value != "" {
			raw[name] = json.RawMessage(value)
		}
	}
	text, _ := json.Marshal(raw)
	if err := json.Unmarshal(text, &rules); err != nil {
		return rules, err
	}
	return rules, rules.Validate()
}
