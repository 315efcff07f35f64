package president_test

import (
	"testing"
	"unsafe"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// sink receives results, so that the compiler cannot eliminate a measured call.
var sink struct {
	state   president.State
	view    president.View
	actions []president.Action
	events  []president.Event
	text    []byte
	err     error
	seats   cards.Seats
	set     cards.Set
	result  president.Result
}

// Frequently called methods do not allocate, in any phase or for any seat. Apply allocates once, for its events or its
// error, and so does View.MarshalJSON.
func TestAlloc_NothingOnTheHotPath(t *testing.T) {
	m := newPhaseFixtures(t)
	states := map[string]president.State{
		"zero": {}, "start": m.start, "dealing": m.dealing, "returning": m.returning, "one returned": m.returned0,
		"returning of three": m.three, "leading": m.leading, "in a trick": m.trick, "reversed": m.reversed, "over": m.over,
		"last deal": afterActions(t, m.dealing, "2:deal="+wholeSuit("h")), "between rounds": afterRounds(t, "4x2+last", "2013"),
		"last deal of a later round": afterActions(t, afterRounds(t, "4x2+last", "2013"),
			"0:deal="+wholeSuit("c")+" 1:deal="+wholeSuit("d")+" 2:deal="+wholeSuit("h")),
		"after an exchange": afterActions(t, m.returned0, "2:return=3h4h"),
		"first lead":        afterDeal(t, newState(t, "6x1+last"), "*/*/*/*/*/*"),
		"a round ends":      afterActions(t, endgame(t, "3x2+last 4c/5c/6c 0"), "0:play=4c"),
		"a match ends":      afterActions(t, endgame(t, "3x1+last 4c4d4h4s/5c/6c 0"), "0:play=4c4d4h4s 1:pass 2:pass"),
		"a revolution":      endgame(t, "4x1+last 4c4d4h4s7c/5c5d5h5s/6c/7d 0"),
		"a trick ends":      afterActions(t, endgame(t, "4x1+last 4c8h/3cRc/3dDc/6h 0"), "0:play=4c 1:pass 2:pass 3:play=6h"),
	}
	actionBuf, textBuf := make([]president.Action, 0, 200), make([]byte, 0, 512)
	n := 0
	pick := func(size int) int { n++; return n % size }

	for name, s := range states {
		allocs := func(limit float64, what string, f func()) {
			t.Helper()
			require.LessOrEqual(t, testing.AllocsPerRun(5, f), limit, "%v, %v", what, name)
		}
		allocs(0, "Pending", func() { sink.seats = s.Pending() })
		allocs(0, "Result", func() { sink.result, _ = s.Result() })
		allocs(0, "AppendNotation", func() { sink.text = s.AppendNotation(textBuf) })
		next := president.Deal(0, 0)
		if list := s.Shuffled(pick); len(list) > 0 {
			next = list[0]
		}
		for _, seat := range []cards.Seat{0, 1, 2, 3, cards.Spectator, 99} {
			v := s.View(seat)
			allocs(0, "View", func() { sink.view = s.View(seat) })
			allocs(0, "AppendLegal", func() { sink.actions = s.AppendLegal(actionBuf, seat) })
			allocs(0, "AppendDistinct", func() { sink.actions = s.AppendDistinct(actionBuf, seat) })
			allocs(0, "View.AppendLegal", func() { sink.actions = v.AppendLegal(actionBuf) })
			allocs(0, "View.AppendDistinct", func() { sink.actions = v.AppendDistinct(actionBuf) })
			allocs(0, "View.Pending", func() { sink.seats = v.Pending() })
			allocs(0, "View.Result", func() { sink.result, _ = v.Result() })
			allocs(0, "View.Unseen and Known", func() { sink.set = v.Unseen() | v.Known(2) | v.Gave() | v.Got() })
			allocs(1, "View.MarshalJSON", func() { sink.text, sink.err = v.MarshalJSON() })
			allocs(0, "Sample", func() {
				// Each run takes the same samples, because AllocsPerRun rounds its average down.
				n = 0
				for range 20 {
					sink.state = v.Sample(pick)
				}
			})

			// Try a sample of the legal actions, and actions that are illegal in some phase.
			tries := []president.Action{
				next, {}, president.Pass(seat), president.Play(seat, 0), president.Play(seat, 1<<63),
				president.Play(seat, parseSet(t, "3c")), president.Play(seat, parseSet(t, "3c4c")), president.Play(seat, s.Hand(seat)),
				president.Play(seat, parseSet(t, "9d9h")), president.Play(seat, parseSet(t, "4c4d4h4s")), president.Return(seat, 0),
				president.Return(seat, parseSet(t, "3c")), president.Return(seat, parseSet(t, "3c4c")),
				president.Return(seat, parseSet(t, "AcAd")), president.Deal(seat, 0), president.Deal(seat, parseSet(t, wholeSuit("h"))),
				president.Deal(seat, cards.Deck),
			}
			all := s.AppendLegal(nil, seat)
			for i := 0; i < len(all); i += 1 + len(all)/10 {
				tries = append(tries, all[i], all[len(all)-1-i])
			}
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

// The capacities that AppendNotation and AppendLegal document are enough for the longest notation and the longest list.
func TestAlloc_DocumentedCapacities(t *testing.T) {
	// Bound the length by adding the longest value of each variable field to a six-player position that lists all
	// cards.
	s := buildState(t, "6x1-president", "1:playing", "3s/5s/6s/7s/8s/9s", "0 - n -")
	longest := len(s.Notation())
	for _, text := range []string{
		"1000", "1000", "2h2s>3c3d,2d>3h", "5=10c10d10h10s", "012345", "01234", "6000/6000/6000/6000/6000/6000",
		",opener=3c,reenter,equal=answers,enders=345678910VDRA2,penalty,exchange=none",
	} {
		longest += len(text)
	}
	require.LessOrEqual(t, longest, 512)

	limit := 0
	for _, hands := range []string{
		"3c3d3h3s4c4d4h4s5c5d5h5s6c6d6h6s7c7d/*/*", wholeSuit("c") + "3d4d5d6d7d/*/*", wholeSuit("c") + "3d3h3s4d4h/*/*",
	} {
		s := afterDeal(t, newState(t, "3x1+last"), hands)
		limit = max(limit, len(s.AppendLegal(nil, 0)))
		s = afterDeal(t, afterRounds(t, "3x2+last", "012"), hands)
		limit = max(limit, len(s.AppendLegal(nil, 0)))
	}
	require.Equal(t, 20*19/2, limit, "a president of three chooses two of twenty cards")
}

func TestAlloc_Sizes(t *testing.T) {
	require.LessOrEqual(t, unsafe.Sizeof(president.State{}), uintptr(96), "a few bytes less on 32-bit machines")
	require.LessOrEqual(t, unsafe.Sizeof(president.Action{}), uintptr(16))
}
