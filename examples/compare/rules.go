package main

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"hash/crc32"
	"math"
	"slices"
	"strconv"

	"github.com/cardverse/rules/cards"
)

// anyValue stands for all rules, or for all values of an option.
const anyValue = `"any"`

// restriction returns the function that replaces rules with those that the engine supports. The engine lists the values
// of each option, and supports only the default of any other.
func restriction[R interface{ Validate() error }](supported json.RawMessage, defaults R) (func(R) R, error) {
	if string(supported) == anyValue {
		return nil, nil
	}
	var declared map[string]json.RawMessage
	if supported != nil && json.Unmarshal(supported, &declared) != nil {
		return nil, fmt.Errorf("the engine's rules are %.80q: want %s or an object", supported, anyValue)
	}
	values := map[string][]string{} // by option; nil allows any value
	for name, text := range declared {
		list, err := supportedValues(defaults, name, text)
		if err != nil {
			return nil, err
		}
		values[name] = list
	}
	return func(r R) R {
		wanted, options := optionsOf(r), optionsOf(defaults)
		for name, list := range values {
			options[name] = wanted[name]
			if list != nil && !slices.Contains(list, wanted[name]) {
				options[name] = substitute(wanted[name], list)
			}
		}
		r, _ = rulesOf[R](options) // a Comparison reports invalid rules
		return r
	}, nil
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
			return math.MaxUint - uint(m)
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
