package narrate_test

import (
	"math/rand/v2"
	"slices"
	"testing"

	"pgregory.net/rapid"
)

// fuzzProperty fuzzes a property. rapid skips an input that ends before the last draw, which is true of most inputs
// that the fuzzer generates, so each one is extended with fixed pseudorandom bytes.
func fuzzProperty(f *testing.F, property func(*rapid.T)) {
	padding := make([]byte, 1<<18)
	rand.NewChaCha8([32]byte{}).Read(padding)
	f.Add(padding[len(padding)-512:])
	run := rapid.MakeFuzz(property)
	f.Fuzz(func(t *testing.T, input []byte) { run(t, slices.Concat(input, padding)) })
}
