package rapidtest

import (
	"flag"
	"math/rand/v2"
	"strconv"
	"testing"
)

// maxCached bounds the memory of a long run, such as one with a large -rapid.checks.
const maxCached = 10_000

// Cache lets several properties check the same generated values. It is not safe for parallel tests.
type Cache[T any] struct {
	seed   uint64
	tests  map[string]bool // the tests that have used seed
	values map[cacheKey]T
}

type cacheKey struct {
	generator string
	seed      uint64
}

// ShareSeed makes rapid use the same random seed in t as in the other tests of the cache, unless a seed is set explicitly.
// A test that runs again, as with -count, starts a new seed.
func (c *Cache[T]) ShareSeed(t *testing.T) {
	if c.tests == nil || c.tests[t.Name()] {
		*c = Cache[T]{seed: rand.Uint64(), tests: map[string]bool{}, values: map[cacheKey]T{}}
	}
	c.tests[t.Name()] = true
	if flag.Lookup("rapid.seed").Value.String() == "0" {
		t.Cleanup(setFlag("rapid.seed", strconv.FormatUint(c.seed, 10)))
	}
}

// Get returns the value that the named generator produces from a seed. The caller must have called ShareSeed, and must not
// modify the value.
func (c *Cache[T]) Get(name string, seed uint64, generate func(pick func(n int) int) (T, error)) (T, error) {
	key := cacheKey{name, seed}
	if value, ok := c.values[key]; ok {
		return value, nil
	}
	value, err := generate(rand.New(rand.NewPCG(seed, 0)).IntN)
	if err == nil && len(c.values) < maxCached {
		c.values[key] = value
	}
	return value, err
}
