package wire_test

import (
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/cardverse/rules/cards/wire"
)

// Any text round-trips, a truncated document is an error, and a damaged one causes no panic.
func TestBSON(t *testing.T) {
	form := wire.Form[string]{Text: func(s *string, text []byte) error { *s = string(text); return nil }}
	rapid.Check(t, func(t *rapid.T) {
		text, got := rapid.String().Draw(t, "text"), "before"
		doc, err := wire.MarshalBSON([]byte(text), nil)
		require.NoError(t, err)
		require.NoError(t, form.UnmarshalBSON(&got, doc))
		require.Equal(t, text, got)

		at := rapid.IntRange(0, len(doc)-1).Draw(t, "at")
		require.Equal(t, at > 0, form.UnmarshalBSON(&got, doc[:at]) != nil, "a truncated document is an error; no data is a null")
		doc[at] = rapid.Byte().Draw(t, "damage")
		for kind := range byte(0x15) {
			doc[4], got = kind, "before"
			if form.UnmarshalBSON(&got, doc) != nil {
				require.Equal(t, "before", got)
			}
		}
	})
}
