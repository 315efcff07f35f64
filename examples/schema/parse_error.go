package main

import (
	"encoding/json"
	"errors"
	"regexp"
	"strings"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/president"
)

// source is an encoded document and its parser.
type source struct {
	text  string
	parse func(text string) error
}

// jsonSource returns the source of a JSON document.
func jsonSource(document json.Marshaler, parser json.Unmarshaler) source {
	text, _ := document.MarshalJSON() // empty on error, which later fails to parse
	return source{string(text), func(text string) error { return parser.UnmarshalJSON([]byte(text)) }}
}

// notationSource returns the source of text notation.
func notationSource[T any](text string, parse func(text string) (T, error)) source {
	return source{text, func(text string) error {
		_, err := parse(text)
		return err
	}}
}

// core7ParseError corrupts a document of the match and returns the parse error, if any.
func core7ParseError(r core7.Record, state core7.State, a core7.Action, pick func(n int) int) (json.Marshaler, bool) {
	r.Actions = []core7.Action{a}
	return pickParseError(pick,
		jsonSource(a, new(core7.Action)), jsonSource(r.Rules, new(core7.Rules)), jsonSource(r, new(core7.Record)),
		notationSource(a.String(), core7.ParseAction), notationSource(state.Notation(), core7.ParseState),
		notationSource(r.Notation(), core7.ParseRecord), notationSource(core7.Record{Rules: r.Rules}.Notation(), core7.ParseRecord))
}

// presidentParseError is core7ParseError for President.
func presidentParseError(
	r president.Record, state president.State, a president.Action, pick func(n int) int,
) (json.Marshaler, bool) {
	r.Actions = []president.Action{a}
	return pickParseError(pick,
		jsonSource(a, new(president.Action)), jsonSource(r.Rules, new(president.Rules)), jsonSource(r, new(president.Record)),
		notationSource(a.String(), president.ParseAction), notationSource(state.Notation(), president.ParseState),
		notationSource(r.Notation(), president.ParseRecord),
		notationSource(president.Record{Rules: r.Rules}.Notation(), president.ParseRecord))
}

func pickParseError(pick func(n int) int, list ...source) (json.Marshaler, bool) {
	switch pick(8) {
	case 0: // an error without a position, for tags that were not parsed
		list = []source{{parse: func(string) error { return cards.Tags{Players: []string{"Anna"}}.Validate(2) }}}
	case 1: // a parser that accepts only the canonical form
		list = []source{{parse: func(string) error { _, err := cards.ParseSorted("4c3c", ""); return err }}}
	}
	s := list[pick(len(list))]
	if pick(8) == 0 { // a document of the wrong kind
		s.text = list[pick(len(list))].text
	}
	var parseErr *cards.ParseError
	return parseErr, errors.As(s.parse(corrupt(s.text, pick)), &parseErr)
}

// tokenPattern matches a token: a number or a word, quoted or not.
var tokenPattern = regexp.MustCompile(`"[a-z]*"|[0-9]+|[a-z]+`)

// corrupt applies one random mutation to a text. The result may still be valid.
func corrupt(text string, pick func(n int) int) string {
	at := pick(len(text) + 1)
	switch pick(7) {
	case 6: // UTF-16, as written on Windows
		return "\xff\xfe" + strings.Join(strings.Split(text, ""), "\x00") + "\x00"
	case 0: // truncated
		return text[:at]
	case 1: // too long
		return text + text[at:]
	case 5: // a duplicated byte
		return text[:at] + text[max(at-1, 0):]
	case 2: // a replaced word
		if words := tokenPattern.FindAllStringIndex(text, -1); len(words) > 0 {
			word := words[pick(len(words))]
			return text[:word[0]] + []string{`null`, `"x"`, `[]`, `0`, `2`}[pick(5)] + text[word[1]:]
		}
		return text
	default: // a part omitted, moved or duplicated
		parts := strings.SplitAfter(text, []string{",", " ", "\n"}[pick(3)])
		from, to := pick(len(parts)), pick(len(parts))
		part := parts[from]
		if pick(2) == 0 {
			parts[from] = ""
		}
		if pick(2) == 0 {
			parts[to] += part
		}
		return strings.Join(parts, "")
	}
}
