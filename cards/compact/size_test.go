package compact_test

import (
	"encoding/base64"
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/core7/core7test"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

func TestSize(t *testing.T) {
	const n = 200
	pick := rand.New(rand.NewPCG(1, 2)).IntN
	size := func(r record) int {
		data, err := r.MarshalBinary()
		require.NoError(t, err)
		return len(data)
	}
	core7Size, roundSize, linkLength := 0, 0, 0
	for range n {
		core7Size += size(core7test.Random(core7.Default(), pick))
		roundSize += size(presidenttest.Random(president.Default(4), pick))
		r := presidenttest.Random(president.Rules{Players: 6, Rounds: 10, Revolution: true}, pick)
		r.Tags.Players = []string{"Amelia", "Benjamin", "Charlotte", "Daniel", "Eleanor", "Frederick"}
		linkLength = max(linkLength, base64.RawURLEncoding.EncodedLen(size(r)))
	}
	long := roundTrip(t, presidenttest.Random(president.Rules{Players: 6, Rounds: president.MaxRounds}, pick))
	t.Logf("CORE7: %.1f bytes; four-seat round: %.1f bytes; longest link: %d characters; 1,000 rounds: %d bytes",
		float64(core7Size)/n, float64(roundSize)/n, linkLength, len(long))
	require.LessOrEqual(t, roundSize, 48*n)
	require.LessOrEqual(t, linkLength, 700)
}
