package train

import (
	"encoding/binary"
	"math/bits"
	"math/rand/v2"
)

// chance is a row's random sources. They are separate, so that the deals do not depend on how the matches are played.
type chance struct {
	deals, bots rand.PCG
	deal, pick  func(n int) int
}

// chances returns the sources of a batch. Those of a row depend only on its number and the seed.
func chances(seed uint64, rows int) []chance {
	var key [32]byte
	binary.LittleEndian.PutUint64(key[:], seed)
	keys, list := rand.NewChaCha8(key), make([]chance, rows)
	for row := range list {
		c, high, low := &list[row], keys.Uint64(), keys.Uint64()
		c.deals.Seed(high, low)
		c.bots.Seed(mix(high), mix(low))
		c.deal = func(n int) int { return below(c.deals.Uint64(), n) }
		c.pick = func(n int) int { return below(c.bots.Uint64(), n) }
	}
	return list
}

// below maps 64 random bits to a number in [0, n).
func below(random uint64, n int) int {
	k, _ := bits.Mul64(random, uint64(n))
	return int(k)
}
