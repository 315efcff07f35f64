// Package rapidtest contains the helpers that this module's property tests share.
//
// It is for tests only and is not part of the API. It is under testdata because package patterns and documentation skip
// that directory, and no internal directory is visible to all packages. Like all non-test code of the module, it does
// not import rapid.
package rapidtest

import (
	"flag"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"testing"
)

// Checks makes rapid check a property n times instead of 100 until the test ends, and returns t. An explicit
// -rapid.checks or RAPID_CHECKS takes precedence. Checks changes a global flag, so parallel tests must not call it.
func Checks(t *testing.T, n int) *testing.T {
	t.Helper()
	_, explicit := os.LookupEnv("RAPID_CHECKS")
	flag.Visit(func(f *flag.Flag) { explicit = explicit || f.Name == "rapid.checks" })
	if !explicit {
		if testing.Short() {
			n = min(5*n, 100) // rapid divides the count by 5
		}
		t.Cleanup(setFlag("rapid.checks", strconv.Itoa(n)))
	}
	return t
}

// setFlag sets a flag without marking it as explicit, and returns a function that restores it.
func setFlag(name, value string) (restore func()) {
	v := flag.Lookup(name).Value
	old := v.String()
	if err := v.Set(value); err != nil {
		panic(err)
	}
	return func() { _ = v.Set(old) }
}

// Fuzz fuzzes a property, given as the result of rapid.MakeFuzz. rapid skips an input that ends before the last draw,
// which is true of most inputs that the fuzzer generates, so each one is extended with fixed pseudorandom bytes.
func Fuzz(f *testing.F, property func(*testing.T, []byte)) { fuzz(f, property, 1<<15) }

// FuzzLong is like [Fuzz], for a property that draws thousands of values.
func FuzzLong(f *testing.F, property func(*testing.T, []byte)) { fuzz(f, property, 1<<18) }

func fuzz(f *testing.F, property func(*testing.T, []byte), size int) {
	padding := make([]byte, size)
	rand.NewChaCha8([32]byte{}).Read(padding)
	f.Add(padding[len(padding)-512:])
	f.Fuzz(func(t *testing.T, input []byte) { property(t, slices.Concat(input, padding)) })
}
