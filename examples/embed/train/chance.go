package train

import (
	"encoding/binary"
	"math/bits"
	"math/rand/v2"
)

// chance is a row's random source for deals and bots.
type chance struct {
	source rand.PCG
	pick   func(n int) int
}

// chances returns the random numbers of some rows. Those of a row depend on its number and the seed alone.
func chances(seed uint64, rows int) []chance {
	var key [32]byte
	binary.LittleEndian.PutUint64(key[:], seed)
	keys, list := rand.NewChaCha8(key), make([]chance, rows)
	for row := range list {
		c := &list[row]
		c.source.Seed(keys.Uint64(), keys.Uint64())
		c.pick = func(n int) int { // as fair as 64 bits can be
			k, _ := bits.Mul64(c.source.Uint64(), uint64(n))
			return int(k)
		}
	}
	return list
}
