package plain_test

import (
	"strings"
	"testing"
	"unicode"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards/internal/plain"
)

// Skip skips exactly the characters of unicode.IsSpace and three zero-width ones.
func TestWhitespace(t *testing.T) {
	for r := rune(0); r <= unicode.MaxRune; r++ {
		if r == 0xd800 {
			r = 0xe000 // skip the surrogates
		}
		text, want := "a"+string(r)+"b", 1
		if unicode.IsSpace(r) || strings.ContainsRune("\u200b\u2060\ufeff", r) {
			want += len(string(r))
		}
		if plain.Skip(text, 1) != want {
			t.Fatalf("%q", text)
		}
	}
}

func TestWords(t *testing.T) {
	for _, c := range []struct {
		text      string
		at, start int // start and end delimit the first word at or after at
		end       int
	}{
		{"", 0, 0, 0}, {"ab", 0, 0, 2}, {"ab", 1, 1, 2}, {"ab ", 2, 3, 3}, {" \r\n\u00a0ab\u3000c", 0, 5, 7}, {"สม ช", 0, 0, 6}, {"a\xffb\x80", 1, 1, 4},
	} {
		start := plain.Skip(c.text, c.at)
		require.Equal(t, []int{c.start, c.end}, []int{start, plain.Word(c.text, start)}, "%q", c.text)
	}
	for text, want := range map[string]string{
		"": "", " ": "", "a": "a", "a b": "a b", "\ufeff a\u00a0b\r\n\n": "a\u00a0b", "\xff ": "\xff", " \x80": "\x80",
	} {
		trimmed, at := plain.Trim(text)
		require.Equal(t, want, trimmed)
		require.True(t, strings.HasPrefix(text[at:], trimmed))
	}
}

// EncodingError reports empty and wrongly encoded input with the right code and offset.
func TestEncodingError(t *testing.T) {
	for _, c := range []struct {
		input string
		at    int
		code  string
	}{
		{"a", 0, ""}, {"a\x00", 0, ""}, {"a\x00bc", 0, ""}, {"\x00\x00\x00\x00", 0, ""}, {"\ufffd", 0, ""},
		{"", 0, "empty"}, {"\ufeff\n", 4, "empty"},
		{"a\x00b\x00", 0, "utf16"}, {"\x00a\x00b", 0, "utf16"}, {"\xff\xfea", 0, "utf16"}, {"\xfe\xff", 0, "utf16"},
		{"Zo\xeb", 2, "not_utf8"}, {"ë\xe0\xb8", 2, "not_utf8"}, {"\xed\xa0\x80", 0, "not_utf8"},
	} {
		at, code, msg := plain.EncodingError(c.input)
		require.Equal(t, c.code, code, "%q", c.input)
		require.Equal(t, c.at, at, "%q", c.input)
		require.Equal(t, code == "", msg == "", "%q", c.input)
	}
}
