package train

import (
	"encoding/binary"
	"math/bits"
	"math/rand/v2"
)

// randomSources contains a row's generators. They are separate, so that the deals do not depend on how the matches are
// played.
type randomSources struct {
	deals, bots rand.PCG
	deal, pick  func(n int) int // draw from deals and bots, respectively
}

// newRandomSources returns the sources of a batch. Those of a row depend only on its number and the seed.
func newRandomSources(seed uint64, rows int) []randomSources {
	var key [32]byte
	binary.LittleEndian.PutUint64(key[:], seed)
	keys, list := rand.NewChaCha8(key), make([]randomSources, rows)
	for row := range list {
		sources := &list[row]
		high, low := keys.Uint64(), keys.Uint64()
		sources.deals.Seed(high, low)
		sources.bots.Seed(mix(high), mix(low))
		sources.deal = func(n int) int { return uniformBelow(sources.deals.Uint64(), n) }
		sources.pick = func(n int) int { return uniformBelow(sources.bots.Uint64(), n) }
	}
	return list
}

// uniformBelow maps 64 random bits to a number in [0, n).
func uniformBelow(random uint64, n int) int {
	k, _ := bits.Mul64(random, uint64(n))
	return int(k)
}
