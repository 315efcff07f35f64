package main

import (
	"encoding/binary"
	"errors"
	"math/rand/v2"
	"slices"
	"strconv"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/examples/match"
)

// seed is an integer from -2^63 to 2^64-1, stored as 128-bit two's complement so that -1 and 2^64-1 are different
// seeds.
type seed struct{ high, low uint64 }

// randomSeed returns an unpredictable seed.
func randomSeed() seed { return seed{low: rand.Uint64()} }

// parseSeed reads a seed in decimal.
func parseSeed(text string) (seed, error) {
	if n, err := strconv.ParseUint(text, 10, 64); err == nil {
		return seed{low: n}, nil
	}
	n, err := strconv.ParseInt(text, 10, 64)
	if err != nil {
		return seed{}, errors.New("want an integer from -2^63 to 2^64-1")
	}
	return seed{high: uint64(n >> 63), low: uint64(n)}, nil
}

// String returns the seed in decimal.
func (s seed) String() string {
	if s.high != 0 {
		return strconv.FormatInt(int64(s.low), 10)
	}
	return strconv.FormatUint(s.low, 10)
}

// source returns the seed's random generator, which is the same on every machine.
func (s seed) source() *rand.Rand { return rand.New(rand.NewPCG(s.high, s.low)) }

// botSource returns the random generator of a seat's bot. It is also derived from the seed, but reveals nothing about
// the generators of the dealer (source) or of other seats.
func (s seed) botSource(seat int) *rand.Rand {
	var key [32]byte
	binary.LittleEndian.PutUint64(key[0:], s.high)
	binary.LittleEndian.PutUint64(key[8:], s.low)
	binary.LittleEndian.PutUint64(key[16:], uint64(seat))
	return rand.New(rand.NewChaCha8(key))
}

// bots returns bots of the given levels, or random players if there are none. With levels, the deals depend only on
// the seed. Random players share the dealer's generator, so their choices affect later deals.
func (s seed) bots(levels []ai.Level, players int) match.Bots {
	source := s.source().IntN
	if len(levels) == 0 {
		return match.Bots{Levels: slices.Repeat([]ai.Level{ai.Random}, players), Pick: func(cards.Seat) func(int) int { return source }}
	}
	picks := map[cards.Seat]func(int) int{cards.Chance: source}
	for seat := range levels {
		picks[cards.Seat(seat)] = s.botSource(seat).IntN
	}
	return match.Bots{Levels: levels, Pick: func(by cards.Seat) func(int) int { return picks[by] }}
}
