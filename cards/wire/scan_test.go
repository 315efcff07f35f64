package wire_test

import (
	"bytes"
	"encoding/json"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/cardverse/rules/ai/gametest/testdata/rapidtest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/internal/jsontext"
)

// isOneValue reports whether the scanner finds exactly one JSON value in data.
func isOneValue(data []byte) bool {
	s := jsontext.Scanner{Data: data}
	s.ScanValue()
	s.Space()
	return !s.Bad && s.At == len(data)
}

// requireScan asserts that the scanner accepts the same documents as encoding/json, and that an error has the right code
// and offset.
func requireScan(t require.TestingT, data []byte) {
	s := jsontext.Scanner{Data: data, At: jsontext.BOMLen(data)}
	start, end := s.ScanValue()
	var p *cards.ParseError
	if at, code, msg := s.ErrorDetails(); code != "" {
		p = &cards.ParseError{Offset: at, Code: cards.Code(code), Msg: msg}
	}
	s.Space()
	if rest, ok := bytes.CutPrefix(data, []byte("\ufeff")); ok {
		data = append([]byte("   "), rest...) // encoding/json rejects a byte order mark; spaces keep the offsets
	}
	whole := p == nil && s.At == len(data)
	if whole != (json.Valid(data) && utf8.Valid(data)) || whole != isOneValue(data) {
		require.Fail(t, "encoding/json differs", "%q: %v", s.Data, p)
	}
	if p == nil {
		if !json.Valid(data[start:end]) {
			require.Fail(t, "not a value", "%q", data[start:end])
		}
		return
	}
	var correct bool
	switch {
	case looksLikeUTF16(data):
		correct = p.Code == cards.CodeUTF16 && p.Offset == 0
	case len(bytes.TrimLeft(data, " \t\r\n")) == 0:
		correct = p.Code == cards.CodeEmpty && p.Offset == len(data)
	case p.Code == cards.CodeEnd:
		correct = p.Offset == len(data)
	default:
		correct = p.Offset < len(data) && utf8.Valid(data[:p.Offset]) && (p.Code == cards.CodeSyntax || p.Code == cards.CodeUTF8)
	}
	if !correct {
		require.Fail(t, "wrong code or offset", "%q: %v", s.Data, p)
	}
	if utf8.Valid(data) && p.Code != cards.CodeUTF16 { // UTF-16 is reported at the first byte; the decoder may stop at the second
		requireSameAsDecoder(t, data, p)
	}
}

// looksLikeUTF16 reports whether data starts with a UTF-16 byte order mark or has a zero in its first two bytes.
func looksLikeUTF16(data []byte) bool {
	front := string(data[:min(2, len(data))])
	return front == "\xff\xfe" || front == "\xfe\xff" || strings.Contains(front, "\x00")
}

// fragments are the building blocks of valid and almost valid documents.
var fragments = []string{
	"{", "}", "[", "]", ",", ":", `"`, `\`, "u", "0", "1", "-", "+", ".", "e", " ", "t", "true", "\x00", "ก",
	"\ufeff", "\xff", "\xfe", // the byte order marks of UTF-8 and, in pairs, of UTF-16
}

// TestScanShort tries every concatenation of up to four fragments.
func TestScanShort(t *testing.T) {
	texts := []string{""}
	for range 4 {
		var longer []string
		for _, text := range texts {
			for _, fragment := range fragments {
				requireScan(t, []byte(text+fragment))
				longer = append(longer, text+fragment)
			}
		}
		texts = longer
	}
}

// TestScanMutated inserts fragments into valid documents, deletes bytes and truncates them.
func TestScanMutated(t *testing.T) { rapid.Check(t, checkScanMutated) }

func FuzzScanChanged(f *testing.F) { rapidtest.FuzzLong(f, rapid.MakeFuzz(checkScanMutated)) }

func checkScanMutated(t *rapid.T) {
	text := drawValue(t, rapid.IntRange(0, 4).Draw(t, "depth"))
	requireScan(t, []byte(text))
	for range rapid.IntRange(1, 3).Draw(t, "changes") {
		at := rapid.IntRange(0, len(text)).Draw(t, "at")
		to := min(len(text), at+rapid.IntRange(0, 2).Draw(t, "left out"))
		text = text[:at] + rapid.SampledFrom(append(fragments, "")).Draw(t, "put in") + text[to:]
		requireScan(t, []byte(text))
	}
	requireScan(t, []byte(text[:rapid.IntRange(0, len(text)).Draw(t, "cut")]))
}

// drawValue draws a JSON value nested at most depth levels, with random whitespace.
func drawValue(t *rapid.T, depth int) string {
	space := rapid.SampledFrom([]string{"", "", " ", "\t\r\n"})
	around := func(text string) string { return space.Draw(t, "before") + text + space.Draw(t, "behind") }
	list := func(n int, item func() string) string {
		var items []string
		for range n {
			items = append(items, item())
		}
		return around(strings.Join(items, ","))
	}
	text := rapid.SampledFrom([]string{`""`, `"x"`, `"\u0e01\\\""`, `"\/\b\f\n\r\t"`, `"ก"`})
	kind := rapid.IntRange(0, 3).Draw(t, "kind")
	switch n := rapid.IntRange(0, 3).Draw(t, "length"); {
	case depth > 0 && kind == 0:
		return around("[" + list(n, func() string { return drawValue(t, depth-1) }) + "]")
	case depth > 0 && kind == 1:
		return around("{" + list(n, func() string { return around(text.Draw(t, "name")) + ":" + drawValue(t, depth-1) }) + "}")
	case kind == 2:
		return around(text.Draw(t, "text"))
	}
	return around(rapid.SampledFrom([]string{
		"0", "-0", "10", "-1.50", "0e0", "1E+2", "3e-1", "true", "false", "null",
	}).Draw(t, "word"))
}

func FuzzScan(f *testing.F) {
	for _, fragment := range fragments {
		f.Add([]byte(`{"a":[` + fragment + `1],"b":"` + fragment + `"}`))
	}
	f.Fuzz(func(t *testing.T, data []byte) { requireScan(t, data) })
}

// The scanner has the same nesting limit as encoding/json.
func TestScanDeep(t *testing.T) {
	for _, of := range []struct{ open, middle, end string }{{"[", "", "]"}, {`{"":`, "0", "}"}, {"[", "0", "]"}} {
		for _, depth := range []int{jsontext.MaxDepth, jsontext.MaxDepth + 1, 100 * jsontext.MaxDepth} {
			data := []byte(strings.Repeat(of.open, depth) + of.middle + strings.Repeat(of.end, depth))
			requireScan(t, data)
			require.Equal(t, depth == jsontext.MaxDepth, isOneValue(data))
		}
	}
}
