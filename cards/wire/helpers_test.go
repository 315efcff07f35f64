package wire_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
)

// asParseError asserts that err is a *cards.ParseError with a message, and returns it.
func asParseError(t testing.TB, err error) *cards.ParseError {
	t.Helper()
	var p *cards.ParseError
	require.ErrorAs(t, err, &p)
	require.NotEmpty(t, p.Msg)
	return p
}
