package border

import (
	"encoding/binary"
	"hash/fnv"
	"io"
	"math/rand/v2"

	"github.com/cardverse/rules/cards"
)

// seed is the ChaCha8 key from which all randomness in a match is derived.
type seed [32]byte

// seedOf spreads a text over a key. Nobody sees the key, so this need not be hard to invert.
func seedOf(text string) (s seed) {
	for i, half := range []string{"a", "b"} {
		hash := fnv.New128a()
		io.WriteString(hash, half+text)
		copy(s[16*i:], hash.Sum(nil))
	}
	return s
}

// seed reads the seed of a match from a request, or gets a new one.
func (b *Border) seed(r *request) (s seed, err error) {
	if r.Has("seed") {
		return seedOf(r.String("seed")), nil
	}
	if b.Entropy == nil {
		return s, ErrEntropy
	}
	if _, err := io.ReadFull(b.Entropy, s[:]); err != nil {
		return s, ErrEntropy
	}
	return s, nil
}

// pick returns the random source for one decision, keyed by seat and observation count, so that it does not depend on
// how many numbers earlier decisions used.
func (s seed) pick(seat cards.Seat, observed int) func(n int) int {
	binary.LittleEndian.PutUint64(s[:], binary.LittleEndian.Uint64(s[:])^uint64(seat))
	binary.LittleEndian.PutUint64(s[8:], binary.LittleEndian.Uint64(s[8:])^uint64(observed))
	return rand.New(rand.NewChaCha8(s)).IntN
}
