package core7_test

import (
	"testing"
	"unsafe"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
)

// sink receives results, so that the compiler cannot eliminate a measured call.
var sink struct {
	state   core7.State
	view    core7.View
	actions []core7.Action
	events  []core7.Event
	text    []byte
	err     error
	seats   cards.Seats
	result  core7.Result
}

// Frequently called methods do not allocate, in any phase or for any seat. Apply allocates once, for its events or its
// error, and so does View.MarshalJSON.
func TestAlloc_NothingOnTheHotPath(t *testing.T) {
	states := map[string]core7.State{
		"zero": {}, "choosing": newState(t), "one chosen": parseState(t, oneChosen), "locking": parseState(t, allChosen),
		"one locked": parseState(t, oneLocked), "discarding": parseState(t, discardDue), "over": parseState(t, matchIsOver),
		"fewer grays":    parseState(t, "core7/1 RGB,fewergrays R/R R/- XR,XR,XR,XR,XR,XR"),
		"reversed cycle": parseState(t, "core7/1 RBG RRGGBX/RRGBBX -/- BG"),
		"last cards":     parseState(t, "core7/1 RGB R/R -/R RG:X,GR:X,XX,XX,XX"),
		"tiebreak":       parseState(t, "core7/1 RGB -/- -/- RG:X,GR:X,XX,XX,XX,RR"),
	}
	actionBuf, textBuf := make([]core7.Action, 0, 120), make([]byte, 0, 64)
	n := 0
	pick := func(size int) int { n++; return n % size }

	for name, s := range states {
		allocs := func(limit float64, what string, f func()) {
			t.Helper()
			require.LessOrEqual(t, testing.AllocsPerRun(20, f), limit, "%v, %v", what, name)
		}
		allocs(0, "Pending", func() { sink.seats = s.Pending() })
		allocs(0, "Result", func() { sink.result, _ = s.Result() })
		allocs(0, "AppendNotation", func() { sink.text = s.AppendNotation(textBuf) })
		for _, seat := range []cards.Seat{0, 1, cards.Spectator, 99} {
			v := s.View(seat)
			allocs(0, "View", func() { sink.view = s.View(seat) })
			allocs(0, "AppendLegal", func() { sink.actions = s.AppendLegal(actionBuf, seat) })
			allocs(0, "View.AppendLegal", func() { sink.actions = v.AppendLegal(actionBuf) })
			allocs(0, "View.Pending", func() { sink.seats = v.Pending() })
			allocs(0, "View.Result", func() { sink.result, _ = v.Result() })
			allocs(1, "View.MarshalJSON", func() { sink.text, sink.err = v.MarshalJSON() })
			allocs(0, "Sample", func() {
				// Each run takes the same samples, because AllocsPerRun rounds its average down.
				n = 0
				for range 20 {
					sink.state = v.Sample(pick)
				}
			})

			// Try all legal actions, and actions that are illegal for various reasons.
			tries := append(s.AppendLegal(nil, seat), core7.Action{},
				core7.Choose(seat, parseHand(t, "RRRRRRR")), core7.Choose(seat, parseHand(t, "RR")),
				core7.Lock(seat, core7.Red), core7.Lock(seat, core7.Gray), core7.Lock(seat, 0), core7.Lock(seat, 200),
				core7.Discard(seat, core7.Red), core7.Discard(seat, 200))
			for _, a := range tries {
				what := a.String()
				allocs(0, "Check of "+what, func() { sink.err = s.Check(a) })
				allocs(0, "View.Check of "+what, func() { sink.err = v.Check(a) })
				allocs(0, "Next of "+what, func() { sink.state, sink.err = s.Next(a) })
				allocs(1, "Apply of "+what, func() { sink.state, sink.events, sink.err = s.Apply(a) })
			}
		}
	}
}

// Every position of the sample matches fits into the capacity that AppendNotation documents.
func TestAlloc_NotationCapacity(t *testing.T) {
	longest := 0
	for _, m := range wholeMatches {
		for _, s := range statesOf(t, m.record(t)) {
			longest = max(longest, len(s.Notation()))
		}
	}
	require.LessOrEqual(t, longest, 64)
}

func TestAlloc_Sizes(t *testing.T) {
	require.LessOrEqual(t, unsafe.Sizeof(core7.State{}), uintptr(24))
	require.LessOrEqual(t, unsafe.Sizeof(core7.Action{}), uintptr(16))
}
