// Package fulltest keeps go test quick. This module's slowest tests take a sample or are skipped, unless the environment
// has CARDVERSE_FULL_TESTS=1, as it does in .ci/run.
//
// Like package rapidtest, it is for tests only and is not part of the API.
package fulltest

import (
	"flag"
	"os"
	"runtime/debug"
	"testing"
)

const variable = "CARDVERSE_FULL_TESTS"

// Enabled reports whether the tests run in full. Call it during a test: the test cache does not see an environment
// variable that is read earlier.
func Enabled() bool { return os.Getenv(variable) == "1" }

// Size returns full if the tests run in full, and otherwise sample.
func Size(sample, full int) int {
	if Enabled() {
		return full
	}
	return sample
}

// Only skips a test unless the tests run in full.
func Only(t *testing.T) {
	t.Helper()
	if !Enabled() {
		t.Skipf("slow: set %s=1 to run it", variable)
	}
}

// Main runs a package's tests with less frequent garbage collection, which pays because they allocate much and keep little.
// Benchmarks keep Go's default, and GOGC takes precedence.
func Main(m *testing.M) {
	flag.Parse()
	if os.Getenv("GOGC") == "" && flag.Lookup("test.bench").Value.String() == "" {
		debug.SetGCPercent(400)
	}
	m.Run()
}
