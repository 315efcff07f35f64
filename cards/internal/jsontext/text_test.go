package jsontext_test

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/cardverse/rules/ai/gametest/testdata/rapidtest"
	"github.com/cardverse/rules/cards/internal/jsontext"
)

// Strings are encoded and decoded as by encoding/json.
func TestText(t *testing.T) {
	require.Equal(t, `"\ufffd`+"\ufffd\"", string(jsontext.AppendText(nil, "\xff\ufffd")))
	rapid.Check(t, checkText)
}

func FuzzText(f *testing.F) { rapidtest.Fuzz(f, rapid.MakeFuzz(checkText)) }

func checkText(t *rapid.T) {
	fragment := rapid.OneOf(rapid.String(), rapid.SampledFrom([]string{
		"\x00", "\x1f", "\x7f", "\b\f\n\r\t", "<&>", `"\/`, "\u2027\u2028\u2029", "\ufffd", "\xff", "\xe0\xb8", "\xed\xa0\x80", "🂡",
	}))
	text := ""
	for _, s := range rapid.SliceOfN(fragment, 0, 5).Draw(t, "text") {
		text += s
	}
	want, err := json.Marshal(text)
	require.NoError(t, err)
	escape := strings.NewReplacer("\ufffd", `\ufffd`) // encoding/json/v2 does not escape it
	require.Equal(t, escape.Replace(string(want)), escape.Replace(string(jsontext.AppendText(nil, text))))

	raw := `"`
	for _, s := range rapid.SliceOfN(rapid.SampledFrom([]string{
		`\ud83c`, `\uDCA1`, `\udfff`, `\u0e01`, `\ufffd`, `\u0000`, `\\`, `\"`, `\/`, `\b`, `\f`, `\n`, `\r`, `\t`, "u", "dca1", "ก",
	}), 0, 8).Draw(t, "raw") {
		raw += s
	}
	raw += `"`
	var decoded string
	require.NoError(t, json.Unmarshal([]byte(raw), &decoded))
	got, _ := jsontext.Text([]byte(raw))
	require.Equal(t, decoded, got, "%s", raw)
}
