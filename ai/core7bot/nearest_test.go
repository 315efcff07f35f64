package core7bot

import (
	"math/big"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

// nearestFloat agrees with big.Rat.Float64 for fractions of any size.
func TestNearestFloat(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		long := func(name string) *big.Int {
			bytes := rapid.SliceOfN(rapid.Byte(), 0, 24).Draw(t, name)
			return new(big.Int).SetBytes(bytes)
		}
		r := new(big.Rat).SetFrac(long("above"), new(big.Int).Add(long("below"), big.NewInt(1)))
		if rapid.Bool().Draw(t, "loss") {
			r.Neg(r)
		}
		want, _ := r.Float64()
		require.Equal(t, want, nearestFloat(r), "%v", r)
	})
	for _, r := range []*big.Rat{new(big.Rat), big.NewRat(1, 3), big.NewRat(1<<53+1, 1), big.NewRat(1<<54+2, 1<<54), big.NewRat(-1, 1)} {
		want, _ := r.Float64()
		require.Equal(t, want, nearestFloat(r), "%v", r)
	}
}
