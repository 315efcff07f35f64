//go:build !goexperiment.jsonv2

package wire_test

import (
	"bytes"
	"encoding/json"
	"errors"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
)

// requireSameAsDecoder asserts that p has the same offset and kind (syntax error or truncation) as the error of
// encoding/json's Decoder. It does nothing under the jsonv2 experiment, whose errors differ.
func requireSameAsDecoder(t require.TestingT, data []byte, p *cards.ParseError) {
	var raw json.RawMessage
	err := json.NewDecoder(bytes.NewReader(data)).Decode(&raw)
	syntax, at := false, len(data)
	if s := (*json.SyntaxError)(nil); errors.As(err, &s) {
		syntax, at = true, int(s.Offset)-1
	}
	if err == nil || syntax != (p.Code == cards.CodeSyntax) || p.Offset != at {
		require.Fail(t, "the decoder differs", "%q: %v, %v at %d", data, p, err, at)
	}
}
