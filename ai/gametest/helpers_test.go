package gametest_test

import "fmt"

// recordingT is a gametest.T that records the first failure and does not stop the test.
type recordingT struct{ failure string }

func (v *recordingT) Helper() {}

func (v *recordingT) Fatalf(format string, args ...any) {
	if v.failure == "" {
		v.failure = fmt.Sprintf(format, args...)
	}
}
