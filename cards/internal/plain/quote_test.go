package plain_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards/internal/plain"
)

func TestQuote(t *testing.T) {
	for _, c := range []struct{ text, want string }{
		{"", `""`},
		{"x\x1b[2J\xff", `"x\x1b[2J\xff"`},
		{"abcdefghijklmnopqrstuvwx", `"abcdefghijklmnopqrstuvwx"`},
		{"abcdefghijklmnopqrstuvwxy", `"abcdefghijklmnopqrstuvwx"...`},
		{strings.Repeat("\x03", 17), `"\x03\x03\x03\x03\x03\x03"...`},
		{"aกขคงจฉชซ", `"aกขคงจฉช"...`},
	} {
		require.Equal(t, c.want, plain.Quote(c.text))
	}
}
