package core7_test

import (
	"flag"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

// checkSlow runs an expensive property n times by default, instead of rapid's 100. An explicit -rapid.checks or
// RAPID_CHECKS takes precedence. It changes a global flag, so parallel tests must not call it.
func checkSlow(t *testing.T, n int, property func(*rapid.T)) {
	t.Helper()
	checks := flag.Lookup("rapid.checks")
	_, explicit := os.LookupEnv("RAPID_CHECKS")
	flag.Visit(func(f *flag.Flag) { explicit = explicit || f == checks })
	if !explicit {
		if testing.Short() {
			n = min(5*n, 100) // rapid divides the count by 5
		}
		// Unlike flag.Set, Value.Set does not mark the flag as explicit.
		defer checks.Value.Set(checks.Value.String())
		require.NoError(t, checks.Value.Set(strconv.Itoa(n)))
	}
	rapid.Check(t, property)
}

// fuzzProperty fuzzes a property. rapid skips an input that ends before the last draw, which is true of most inputs
// that the fuzzer generates, so each one is extended with fixed pseudorandom bytes.
func fuzzProperty(f *testing.F, property func(*rapid.T)) {
	padding := make([]byte, 1<<15)
	rand.NewChaCha8([32]byte{}).Read(padding)
	f.Add(padding[len(padding)-512:])
	run := rapid.MakeFuzz(property)
	f.Fuzz(func(t *testing.T, input []byte) { run(t, slices.Concat(input, padding)) })
}
