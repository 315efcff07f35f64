package main

import "fmt"

// failure is an error that keeps an engine's response from being compared, such as a crash or stray output.
//
// The functions of a kit's Engine return no errors, so they panic with a *failure. The Comparison recovers it, and
// returns it in Difference.Panic.
type failure struct {
	kind    failureKind
	message string
	inApply bool // the request was to apply an action
}

type failureKind int

const (
	badResponse        failureKind = iota // the response is malformed or wrong
	incompleteAdapter                     // no request of this type has had a complete response: a mistake in the setup
	notStarted                            // the process could not be started
	killed                                // the command stopped waiting, and killed the process
	ended                                 // the process ended while the command waited for a response
	endedAfterResponse                    // the process ended during a pause, with no request to respond to
)

func failf(kind failureKind, format string, args ...any) *failure {
	return &failure{kind: kind, message: fmt.Sprintf(format, args...)}
}

func (f *failure) Error() string { return f.message }

// is reports whether there is a failure, and it is of the given kind.
func (f *failure) is(kind failureKind) bool { return f != nil && f.kind == kind }
