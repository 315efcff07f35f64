package jsontext_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards/internal/jsontext"
)

// In the table, ^ marks the offset. A + after it means that the field x is missing there.
func TestPath(t *testing.T) {
	for marked, want := range map[string]string{
		`^{}`: "", `{}^`: "", `{}^+`: "x", `{ }^+`: "x", `{^}`: "", `^`: "", `^7`: "", `{}^{}`: "", `{"a":1}^+`: "x", `{"a":1} ^x`: "",
		`{^"a":1}`: "a", `{"a":^1}`: "a", `{"a": ^ 1}`: "a", `{"a":"xy^\ud800"}`: "a", `{"a":1^}`: "", `{"a":1 ^"b":2}`: "",
		`{"a":1,^"b":2}`: "b", `{"a":1,"b":^2}`: "b", `{"a":1,^}`: "", `{"a":1,"b"^}`: "", `{"a":1,"b":^}`: "b", `{"a":tr^x}`: "a",
		`[^1]`: "[0]", `[1,^2]`: "[1]", `[1,^`: "[1]", `[1^`: "", `[[],[1,^[]]]`: "[1][1]", `[{},{"a":[0,{"b":^1}]}]`: "[1].a[1].b",
		`{"a":{}^+}`: "a.x", `{"a":{"b":1}^+}`: "a.x", `{"a":[{},{}^+]}`: "a[1].x", `{"a":{"b":{}}^+}`: "a.x", `{"a":{"b":{}^+}}`: "a.b.x",
		`{"a":{"b":1},^"a":2}`: "a", `{"a":{},"c":{"d":1},"e":^1}`: "e", "\ufeff{\"a\":^1}": "a",
		`{"a b":{"":^1}}`: `"a b".""`, `{"\u001b[2J":^1}`: `"\x1b[2J"`, `{"\u0e01":^1}`: `"ก"`, `{"a.b":^1}`: `"a.b"`,
		`{"` + strings.Repeat("a", 100) + `":^1}`: `"` + strings.Repeat("a", 64) + `"`,
	} {
		before, after, _ := strings.Cut(marked, "^")
		after, missing := strings.CutPrefix(after, "+")
		name := ""
		if missing {
			name = "x"
		}
		require.Equal(t, want, jsontext.Path([]byte(before+after), len(before), name), "%s", marked)
	}
	deep := strings.Repeat(`[`, jsontext.MaxDepth)
	require.Less(t, len(jsontext.Path([]byte(deep+"x"), len(deep), "")), 300)
}

// Path returns a result of bounded length for any input and offset, even if the input is malformed.
func TestPathOfMalformedInput(t *testing.T) {
	fragments := []string{"{", "}", "[", "]", ",", ":", `"a"`, `"`, `\`, "1", "x", " ", "\xff", `"a":`}
	for n := range 14 * 14 * 14 * 14 * 14 {
		text := ""
		for k := n; k > 0; k /= 14 {
			text += fragments[k%14]
		}
		for at := -1; at <= len(text)+1; at++ {
			if path := jsontext.Path([]byte(text), at, "x"); len(path) > 4*len(text)+4 {
				require.Fail(t, "path too long", "%q at %d: %s", text, at, path)
			}
		}
	}
}
