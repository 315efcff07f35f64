package gametest

import (
	"bytes"
	"encoding"
	"encoding/json"
	"reflect"
	"strings"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/notation"
)

// RoundTrip asserts that x round-trips through both text and JSON. If fit is
// false, it asserts instead that both encodings fail.
func RoundTrip[X encoding.TextAppender, P interface {
	*X
	encoding.TextUnmarshaler
	json.Unmarshaler
}](t T, x X, fit bool) {
	t.Helper()
	const prefix = "> "
	text, err := x.AppendText([]byte(prefix))
	data, jsonErr := json.Marshal(x)
	if !fit {
		if err == nil || jsonErr == nil || string(text) != prefix {
			t.Fatalf("invalid value %v must not be encoded, got text %s and JSON %s", x, text, data)
		}
		return
	}
	text, kept := bytes.CutPrefix(text, []byte(prefix))
	if err == nil && !kept {
		t.Fatalf("AppendText must keep the %q that it appends to, got %q", prefix, text)
		return
	}
	var fromText, fromJSON X
	if err != nil || jsonErr != nil || P(&fromText).UnmarshalText(text) != nil || P(&fromJSON).UnmarshalJSON(data) != nil ||
		!reflect.DeepEqual(x, fromText) || !reflect.DeepEqual(x, fromJSON) {
		t.Fatalf("%v does not round-trip: text %s (error %v) parses as %v; JSON %s (error %v) parses as %v", x, text, err, fromText, data, jsonErr, fromJSON)
	}
}

// Names asserts that the enumeration values 0 to last round-trip by name,
// including as JSON map keys, and that other values and names are rejected.
func Names[N notation.Named, P interface {
	*N
	encoding.TextUnmarshaler
}](t T, last N) {
	t.Helper()
	isName := map[string]bool{}
	for n := range 256 {
		named := map[N]N{N(n): N(n)}
		data, err := json.Marshal(named)
		if N(n) > last {
			if err == nil {
				t.Fatalf("%T %d is written as %s", last, n, data)
			}
			continue
		}
		name := N(n).String()
		isName[name] = name != ""                              // an empty name is a gap in the table of names
		want, _ := json.Marshal(map[string]string{name: name}) // strings can always be encoded
		var read map[N]N
		if err != nil || !bytes.Equal(data, want) || json.Unmarshal(data, &read) != nil || !reflect.DeepEqual(named, read) {
			t.Fatalf("%T %d is written as %s, %v, and read as %v", last, n, data, err, read)
		}
	}
	for _, text := range []string{"", "unknown", "1", strings.ToUpper(last.String()) + " ", " " + last.String()} {
		if isName[text] {
			continue
		}
		target := last
		parseErr, ok := P(&target).UnmarshalText([]byte(text)).(*cards.ParseError)
		if !ok || parseErr.Code != cards.CodeUnknown || target != last {
			t.Fatalf("%T %q is read as %v, %v", last, text, target, parseErr)
		}
	}
}
