// Package seed derives the randomness of a match from a string.
package seed

import (
	"encoding/binary"
	"math/rand/v2"

	"github.com/cardverse/rules/cards"
)

// Key is the ChaCha8 key from which all randomness in a match is derived.
type Key [32]byte

// Of derives a key from text: the 128-bit FNV-1a hashes of "a" and of "b", each followed by the text. The key is never
// exposed, so the hash need not be hard to invert. Package hash/fnv is several times slower in WebAssembly.
func Of(text string) (k Key) {
	for half := range 2 {
		high, low := uint64(0x6c62272e07bb0142), uint64(0x62b821756295c58d) // the offset basis
		c := 'a' + byte(half)
		for i := 0; ; i++ {
			low ^= uint64(c)
			// Multiply the 128-bit hash by the prime, 1<<88 + 0x13b. The carry is the high word of low*0x13b, computed
			// from 32-bit halves, and low<<24 is the term for 1<<88.
			carry := (low>>32*0x13b + low&0xffffffff*0x13b>>32) >> 32
			high, low = high*0x13b+low<<24+carry, low*0x13b
			if i == len(text) {
				break
			}
			c = text[i]
		}
		binary.BigEndian.PutUint64(k[16*half:], high)
		binary.BigEndian.PutUint64(k[16*half+8:], low)
	}
	return k
}

// ForSample returns the random source for a determinization.
func ForSample(text string) func(n int) int { return Of(text).Pick(cards.Spectator, 0) }

// ForChoice returns the random source of a bot. It depends on the JSON of the view, so that one seed serves a whole match.
func ForChoice(text string, view []byte, seat cards.Seat) func(n int) int {
	return Of(text+string(view)).Pick(seat, 0)
}

// Pick returns the random source for one decision, keyed by seat and observation count, so that it does not depend on
// how many numbers earlier decisions used.
func (k Key) Pick(seat cards.Seat, observed int) func(n int) int {
	binary.LittleEndian.PutUint64(k[:], binary.LittleEndian.Uint64(k[:])^uint64(seat))
	binary.LittleEndian.PutUint64(k[8:], binary.LittleEndian.Uint64(k[8:])^uint64(observed))
	return rand.New(rand.NewChaCha8(k)).IntN
}
