//go:build !goexperiment.jsonv2

package wire

import (
	"bytes"
	"encoding/json"
	"errors"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
)

// requireSameAsDecoder asserts that a fault has the code and the place that the decoder of encoding/json gives it. With
// another decoder behind that package they would differ; ours stay.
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
