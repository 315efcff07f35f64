package main

import (
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/president"
)

func TestSeedTextRoundTrips(t *testing.T) {
	for _, text := range []string{
		"0", "1", "999", "4294967296", "9223372036854775807", "9223372036854775808", "18446744073709551615",
		"-1", "-4294967296", "-9223372036854775808",
	} {
		s, err := parseSeed(text)
		require.NoError(t, err, text)
		require.Equal(t, text, s.String())
	}
	for _, text := range []string{
		"", " 1", "1 ", "0x10", "1.5", "1_000", "seven", "18446744073709551616", "-9223372036854775809", "99999999999999999999999",
	} {
		_, err := parseSeed(text)
		require.Error(t, err, "%q", text)
	}
}

// Different seeds give different random numbers, even if they agree in their low 8, 16, 32 or 63 bits.
func TestSeedsAreNotTruncated(t *testing.T) {
	seeds := []string{
		"9223372036854775807", "18446744073709551615", "-1", "-9223372036854775808",
		"256000", "65536000", "4294967296", "4294967297", "4611686018427387904", "9223372036854775808", "9223372036854775809",
	}
	for n := range 1000 {
		seeds = append(seeds, strconv.Itoa(n))
	}
	seen := map[uint64]string{}
	for _, text := range seeds {
		s, err := parseSeed(text)
		require.NoError(t, err)
		list := []uint64{s.source().Uint64()} // for the deals
		for seat := range president.MaxPlayers {
			list = append(list, s.botSource(seat).Uint64())
		}
		for _, n := range list {
			require.Empty(t, seen[n], text)
			seen[n] = text
		}
	}
}
