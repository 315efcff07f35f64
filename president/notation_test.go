package president_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/president"
)

func TestParseRules_EndersWithCommas(t *testing.T) {
	for text, want := range map[string]string{
		"enders=8,2":                   "enders=82",
		"penalty, Enders=2, 10,R":      "enders=10R2,penalty",
		"enders=8,r,reenter,opener=3c": "opener=3c,reenter,enders=8R",
	} {
		rules, err := president.ParseRules("4x1+last," + text)
		require.NoError(t, err, text)
		require.Equal(t, "4x1+last,"+want, rules.String())
	}
	for _, text := range []string{"enders=8,8", "enders=8,", "enders=8,,2", "enders=-,2", "enders=8,-", "enders=8,penalty,2"} {
		_, err := president.ParseRules("4x1+last," + text)
		require.Error(t, err, text)
	}
}
