package jsontext_test

import (
	"math"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/cardverse/rules/cards/internal/jsontext"
)

// Int accepts integers in any spelling and rejects other numbers. FuzzObject in package wire compares it with math/big.
func TestInt(t *testing.T) {
	largest, smallest := strconv.Itoa(math.MaxInt), strconv.Itoa(math.MinInt) // platform-dependent
	last := len(largest) - 1
	for raw, want := range map[string]int{
		"1": 1, "-7": -7, "1.0": 1, "1e0": 1, "10e-1": 1, "-0": 0, "-0.0e5": 0, "0e999999999999999999999": 0, "0.00": 0, "1.50e1": 15,
		"-1.2E+2": -120, "100000e-5": 1, largest + ".0": math.MaxInt, largest[:last] + "." + largest[last:] + "e1": math.MaxInt, smallest + ".0": math.MinInt,
		"1" + strings.Repeat("0", 5000) + "e-5000": 1, "0." + strings.Repeat("0", 5000) + "1e5001": 1,
	} {
		n, ok := jsontext.Int([]byte(raw))
		require.True(t, ok, raw)
		require.Equal(t, want, n, raw)
	}
	for _, raw := range []string{
		"1.5", "0.1", "-0.01", "1e-1", "15e-1", "1e19", "1e999999999", "-1e999999999999999999999", "1e-999999999999999999999",
		"9223372036854775808", "9223372036854775808.0", "922337203685477580.8e1", "1.0000000000000000000000001",
	} {
		_, ok := jsontext.Int([]byte(raw))
		require.False(t, ok, raw)
	}
	rapid.Check(t, func(t *rapid.T) {
		want, zeros := rapid.Int().Draw(t, "number"), rapid.IntRange(0, 40).Draw(t, "zeros")
		n, ok := jsontext.Int([]byte(strconv.Itoa(want) + strings.Repeat("0", zeros) + "e-" + strconv.Itoa(zeros)))
		require.True(t, ok)
		require.Equal(t, want, n)
	})
}
