package gametest

import (
	"encoding/json"
	"errors"
	"strings"

	"github.com/cardverse/rules/cards"
)

// value locates a JSON value: the offsets of its field name (or -1), its start,
// its end and its container's end.
type value struct{ name, start, end, containerEnd int }

// valuesIn lists the next value of a document and all values nested in it.
func valuesIn(dec *json.Decoder, text string, name int) []value {
	next := func() int { // the offset of the next token
		at := int(dec.InputOffset())
		return at + len(text[at:]) - len(strings.TrimLeft(text[at:], " ,:\n"))
	}
	own := value{name: name, start: next()}
	token, _ := dec.Token()
	var inner []value
	if token == json.Delim('{') || token == json.Delim('[') {
		for dec.More() {
			name := -1
			if token == json.Delim('{') {
				name = next()
				_, _ = dec.Token()
			}
			inner = append(inner, valuesIn(dec, text, name)...)
		}
		_, _ = dec.Token()
	}
	own.end = int(dec.InputOffset())
	for i := range inner {
		if inner[i].containerEnd == 0 {
			inner[i].containerEnd = own.end
		}
	}
	return append(inner, own)
}

// removedFrom returns the document without the field v.
func (v value) removedFrom(text string) string {
	before, after := strings.TrimRight(text[:v.name], " \n"), strings.TrimLeft(text[v.end:], " \n")
	if rest, ok := strings.CutPrefix(after, ","); ok {
		return before + rest
	}
	return strings.TrimSuffix(before, ",") + after
}

// Strict tests a parser of client input. It injects errors throughout a valid
// document and asserts each error's code and offset. It covers the errors of
// [Readers.Sent], fractions, and unknown, missing or wrongly capitalized
// fields. The parser may accept or reject 1.0 for 1 and null for an omitted
// field.
func (r Readers) Strict(t T, name, good string) {
	t.Helper()
	for _, v := range r.injectErrors(t, name, good) {
		if kindOf(good[v.start]) == '0' {
			before, after := good[:v.start]+"^"+good[v.start:v.end], good[v.end:]
			r.Refused(t, name, before+".5"+after, cards.CodeRange)
			r.rejectedOrSame(t, name, before+".0"+after, cards.CodeRange, good)
		}
		if v.name >= 0 {
			before := good[:v.name]
			field := good[v.name:]
			rest := good[v.start:]
			r.Refused(t, name, before+`^"?":0,`+field, cards.CodeMember)
			r.Refused(t, name, before+"^"+strings.ToUpper(good[v.name:v.start])+rest, cards.CodeMember)
			if other := `"?` + field[1:]; r.Try(t, name, v.removedFrom(good)) {
				r.Refused(t, name, before+"^"+other, cards.CodeMember)
			} else {
				r.Refused(t, name, before+other[:v.containerEnd-v.name+1]+"^"+good[v.containerEnd:], cards.CodeMissing)
			}
		}
	}
}

// rejectedOrSame asserts that an input, marked as for [Readers.Refused], is either rejected at the mark with code or
// equivalent to other: encoded identically, or rejected with the same code.
func (r Readers) rejectedOrSame(t T, name, marked string, code cards.Code, other string) {
	t.Helper()
	before, after, _ := strings.Cut(marked, "^")
	var parseErr, otherParseErr *cards.ParseError
	written, err := r[name](before + after)
	if errors.As(err, &parseErr) && parseErr.Code == code && parseErr.Offset == len(before) {
		return
	}
	want, otherErr := r[name](other)
	sameCode := errors.As(otherErr, &otherParseErr) && parseErr != nil && parseErr.Code == otherParseErr.Code
	if written != want || (err != nil || otherErr != nil) && !sameCode {
		t.Fatalf("%s %s: want %s at the mark or the same as for %s, got %s, %v", name, marked, code, other, written, err)
	}
}

// Sent tests a parser of engine output. It injects truncation, trailing data,
// wrong types, unpaired surrogates, duplicate fields and the given flaws into a
// valid document, and asserts each error's code and offset. Unknown fields must
// be accepted; null for an omitted field may be.
func (r Readers) Sent(t T, name, good string, flaws Flaws) {
	t.Helper()
	r.injectErrors(t, name, good)
	r.Flaws(t, name, good, flaws)
	r.Flaws(t, name, `{"unknown":{"a":null},"Type":[],`+good[1:], nil)
}

// injectErrors injects the errors that every parser must reject, and returns all values of the document.
func (r Readers) injectErrors(t T, name, good string) []value {
	t.Helper()
	r.Flaws(t, name, good, nil)
	if r.Try(t, name, "") {
		t.Fatalf("%s: empty input was accepted", name)
	}
	for i := range good {
		if i > 0 {
			r.Refused(t, name, good[:i]+"^", cards.CodeEnd)
		}
	}
	r.Refused(t, name, good+" ^{}", cards.CodeTrailing)
	values := valuesIn(json.NewDecoder(strings.NewReader(good)), good, -1)
	for _, v := range values {
		before, after := good[:v.start], good[v.end:]
		for _, other := range []string{"null", "true", "0", `""`, "[]", "{}"} {
			switch marked := before + "^" + other + after; {
			case kindOf(other[0]) == kindOf(good[v.start]):
			case other == "null" && v.name >= 0:
				r.rejectedOrSame(t, name, marked, cards.CodeType, v.removedFrom(good))
			case other == `""` && after == "": // text notation may be accepted there
				r.Try(t, name, other)
			default:
				r.Refused(t, name, marked, cards.CodeType)
			}
		}
		if good[v.start] == '"' {
			r.Refused(t, name, before+`"^\ud800"`+after, cards.CodeSyntax)
		}
		if v.name >= 0 {
			r.Refused(t, name, good[:v.end]+",^"+good[v.name:], cards.CodeRepeated)
		}
	}
	return values
}

// kindOf returns a letter for the type of a JSON value, from its first byte.
func kindOf(first byte) byte {
	switch {
	case first == 'f':
		return 't'
	case first == '-' || '0' <= first && first <= '9':
		return '0'
	}
	return first
}
