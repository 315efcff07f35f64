// Package rapidtest contains the helpers that this module's property tests share.
//
// It is for tests only and is not part of the API. It is under testdata because package patterns and documentation skip
// that directory, and no internal directory is visible to all packages. Like all non-test code of the module, it does
// not import rapid.
package rapidtest

import (
	"flag"
	"fmt"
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

// Shrink calls check, which must be rapid.Check, with a seed and a property that does not hold. It returns the
// property's message for the smallest counterexample.
func Shrink[TB, P any](seed uint64, check func(TB, P), property P) string {
	defer setFlag("rapid.seed", fmt.Sprint(seed))()
	defer setFlag("rapid.nofailfile", "true")()
	defer setFlag("rapid.shrinktime", "10m")() // so that a slow machine does not stop early
	r := new(recorder)
	check(any(r).(TB), property)
	return r.last
}

// recorder is a test that records its failure and its last log message.
type recorder struct {
	tb
	last   string
	failed bool
}

// tb contains the other methods of rapid.TB. Embedding testing.TB would add optional ones, which rapid calls.
type tb interface {
	Skipf(format string, args ...any)
	Skip(args ...any)
	SkipNow()
	Error(args ...any)
	Fatalf(format string, args ...any)
	Fatal(args ...any)
	Fail()
}

func (r *recorder) Helper()                         {}
func (r *recorder) Name() string                    { return "property" }
func (r *recorder) Logf(format string, args ...any) { r.last = fmt.Sprintf(format, args...) }
func (r *recorder) Log(args ...any)                 { r.last = fmt.Sprint(args...) }
func (r *recorder) Errorf(string, ...any)           { r.failed = true }
func (r *recorder) FailNow()                        {}
func (r *recorder) Failed() bool                    { return r.failed }
