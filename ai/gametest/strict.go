package gametest

import (
	"encoding/json"
	"errors"
	"strings"

	"github.com/cardverse/rules/cards"
)

const (
	jsonSpace     = " \t\r\n" // the whitespace that JSON allows between tokens
	byteOrderMark = "\ufeff"
)

// value locates a JSON value: the offsets of its field name (or -1), its start,
// its end and its container's end.
type value struct{ name, start, end, containerEnd int }

// valuesIn lists the next value of a document and all values nested in it.
func valuesIn(dec *json.Decoder, text string, name int) []value {
	next := func() int { // the offset of the next token
		at := int(dec.InputOffset())
		return at + len(text[at:]) - len(strings.TrimLeft(text[at:], jsonSpace+",:"))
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
	before, after := strings.TrimRight(text[:v.name], jsonSpace), strings.TrimLeft(text[v.end:], jsonSpace)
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
		if text := good[v.start:v.end]; isInteger(text) {
			before, after := good[:v.start], good[v.end:]
			r.refusedBetween(t, name, before, text+".5"+after, cards.CodeRange)
			r.rejectedOrSame(t, name, before, text+".0"+after, cards.CodeRange, good)
		}
		if v.name >= 0 {
			r.injectFieldErrors(t, name, good, v)
		}
	}
}

// isInteger reports whether a JSON value is a number without a fraction or an exponent.
func isInteger(text string) bool { return kindOf(text[0]) == '0' && !strings.ContainsAny(text, ".eE") }

// injectFieldErrors inserts an unknown field before the field v, changes the case of its name, and renames it.
func (r Readers) injectFieldErrors(t T, name, good string, v value) {
	t.Helper()
	before := good[:v.name]
	r.refusedBetween(t, name, before, `"?":0,`+good[v.name:], cards.CodeMember)
	quoted := strings.TrimRight(good[v.name:v.start], jsonSpace+":")
	if other, ok := inOtherCase(quoted); ok {
		r.refusedBetween(t, name, before, other+good[v.name+len(quoted):], cards.CodeMember)
	}
	// Renamed to "?name", an optional field is reported as unknown at its name, and a required one as missing after the
	// end of its object.
	renamed, after := `"?`+good[v.name+1:v.containerEnd], good[v.containerEnd:]
	if isOptional := r.Try(t, name, v.removedFrom(good)); isOptional {
		r.refusedBetween(t, name, before, renamed+after, cards.CodeMember)
	} else {
		r.refusedBetween(t, name, before+renamed, after, cards.CodeMissing)
	}
}

// inOtherCase converts a valid JSON string to upper case or, if that changes nothing, to lower case. It reports whether
// the string changed.
func inOtherCase(quoted string) (string, bool) {
	var text string
	_ = json.Unmarshal([]byte(quoted), &text) // decoded first, because escape sequences must keep their case
	other := strings.ToUpper(text)
	if other == text {
		other = strings.ToLower(text)
	}
	quoted, _ = encode(other)
	return quoted, other != text
}

// rejectedOrSame asserts that before+after is either rejected with code at the start of after, or equivalent to other:
// encoded identically, or rejected with the same code.
func (r Readers) rejectedOrSame(t T, name, before, after string, code cards.Code, other string) {
	t.Helper()
	var parseErr, otherParseErr *cards.ParseError
	written, err := r[name](before + after)
	if errors.As(err, &parseErr) && parseErr.Code == code && parseErr.Offset == len(before) {
		return
	}
	want, otherErr := r[name](other)
	sameCode := errors.As(otherErr, &otherParseErr) && parseErr != nil && parseErr.Code == otherParseErr.Code
	if written != want || (err != nil || otherErr != nil) && !sameCode {
		t.Fatalf("%s %s^%s: want %s at the mark or the same as for %s, got %s, %v", name, before, after, code, other, written, err)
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
	if fields, isObject := strings.CutPrefix(strings.TrimLeft(good, byteOrderMark+jsonSpace), "{"); isObject {
		if strings.TrimSpace(fields) != "}" {
			fields = "," + fields
		}
		r.mustAccept(t, name, `{"unknown":{"a":null},"Type":[]`+fields)
	}
}

// injectErrors injects the errors that every parser must reject, and returns all values of the document.
func (r Readers) injectErrors(t T, name, good string) []value {
	t.Helper()
	r.mustAccept(t, name, good)
	text := good
	if rest, ok := strings.CutPrefix(good, byteOrderMark); ok { // encoding/json rejects it; spaces preserve the offsets
		text = strings.Repeat(" ", len(byteOrderMark)) + rest
	}
	if !json.Valid([]byte(text)) {
		t.Fatalf("%s %s was accepted, but is not valid JSON", name, good)
		return nil
	}
	values := valuesIn(json.NewDecoder(strings.NewReader(text)), text, -1)
	root := values[len(values)-1]
	for i := range good {
		switch prefix := good[:i]; {
		case i <= root.start: // a parser may report any code if there is no value at all
			if r.Try(t, name, prefix) {
				t.Fatalf("%s: empty input was accepted: %q", name, prefix)
			}
		case !json.Valid([]byte(text[:i])): // without its final whitespace, a document is still complete
			r.refusedBetween(t, name, prefix, "", cards.CodeEnd)
		}
	}
	r.refusedBetween(t, name, good+" ", "{}", cards.CodeTrailing)
	for _, v := range values {
		before, after := good[:v.start], good[v.end:]
		for _, other := range []string{"null", "true", "0", `""`, "[]", "{}"} {
			switch {
			case kindOf(other[0]) == kindOf(good[v.start]):
			case other == "null" && v.name >= 0:
				r.rejectedOrSame(t, name, before, other+after, cards.CodeType, v.removedFrom(good))
			case other == `""` && v == root: // text notation may be accepted there
				r.Try(t, name, other)
			default:
				r.refusedBetween(t, name, before, other+after, cards.CodeType)
			}
		}
		if good[v.start] == '"' {
			r.refusedBetween(t, name, before+`"`, `\ud800"`+after, cards.CodeSyntax)
		}
		if v.name >= 0 {
			r.refusedBetween(t, name, good[:v.end]+",", good[v.name:], cards.CodeRepeated)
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
