package core7_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/core7"
)

func TestParseAction_FullWidthColors(t *testing.T) {
	for text, want := range map[string]string{"0:lock=ｒ": "0:lock=R", "1:choose=ＲＲｇGＢＸｘ": "1:choose=RRGGBXX"} {
		action, err := core7.ParseAction(text)
		require.NoError(t, err, text)
		require.Equal(t, want, action.String())
	}
	for _, text := range []string{"0:lock=Ａ", "0:lock=ＲＲ", "0:lock=\u0152"} {
		_, err := core7.ParseAction(text)
		require.Error(t, err, text)
	}
}
