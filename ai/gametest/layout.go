package gametest

import (
	"bytes"
	"encoding/json"
	"regexp"
	"strconv"
	"strings"
)

// encode marshals a value as JSON, without HTML escaping.
func encode(x any) (string, error) {
	var out bytes.Buffer
	enc := json.NewEncoder(&out)
	enc.SetEscapeHTML(false)
	err := enc.Encode(x)
	return strings.TrimRight(out.String(), "\n"), err
}

// compact is like encode, but fails the test on error.
func compact(t T, x any) json.RawMessage {
	t.Helper()
	text, err := encode(x)
	if err != nil {
		t.Fatalf("%v: %v", x, err)
	}
	return json.RawMessage(text)
}

// compactWithoutNull is like compact for a document sent to a seat, which must not contain null: empty lists are [] and
// absent fields are omitted.
func compactWithoutNull(t T, x any) json.RawMessage {
	t.Helper()
	raw := compact(t, x)
	if null.Match(raw) && null.Match(jsonString.ReplaceAll(raw, nil)) {
		t.Fatalf("there is a null in %s", raw)
	}
	return raw
}

var (
	null       = regexp.MustCompile(`[:,\[]null[,\]}]`)
	jsonString = regexp.MustCompile(`"(?:[^"\\]|\\.)*"`) // its text may look like a null
)

// decodeStrict decodes JSON and rejects unknown fields.
func decodeStrict(t T, data []byte, into any) {
	t.Helper()
	dec := json.NewDecoder(bytes.NewReader(data))
	dec.DisallowUnknownFields()
	if err := dec.Decode(into); err != nil {
		t.Fatalf("%s: %v", data, err)
	}
}

// layout formats JSON for readable diffs. Down to depth, an object or array that is too long for one line gets a line
// per element.
func layout(raw []byte, depth int) string { return string(appendLayout(nil, raw, 0, depth)) + "\n" }

const layoutWidth = 112

func appendLayout(dst, raw []byte, at, depth int) []byte {
	if at == depth || 2*at+len(raw) <= layoutWidth || raw[0] != '[' && raw[0] != '{' {
		return append(dst, raw...)
	}
	dec := json.NewDecoder(bytes.NewReader(raw))
	dec.Token()
	indent := "\n" + strings.Repeat("  ", at+1)
	dst = append(dst, raw[0])
	for first := true; dec.More(); first = false {
		if !first {
			dst = append(dst, ',')
		}
		dst = append(dst, indent...)
		if raw[0] == '{' {
			key, _ := dec.Token()
			dst = append(strconv.AppendQuote(dst, key.(string)), ':', ' ')
		}
		var value json.RawMessage
		dec.Decode(&value)
		dst = appendLayout(dst, value, at+1, depth)
	}
	dst = append(dst, indent[:len(indent)-2]...)
	return append(dst, raw[0]+2) // in ASCII, the closing bracket is 2 after the opening one
}
