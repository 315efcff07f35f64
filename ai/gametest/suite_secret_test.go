package gametest_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/examples/goofspiel"
)

// exposeEvents is a hook that reveals the bid of seat 0.
func exposeEvents(r *transition) {
	for i := range r.events {
		r.events[i].exposed = true
	}
}

// exposeReusedEvents returns a hook like exposeEvents whose events overwrite those of the previous call.
func exposeReusedEvents() func(*transition) {
	reuse := reusedBuffer[hookedEvent]()
	return func(r *transition) {
		exposeEvents(r)
		r.events = reuse(r.events)
	}
}

func testAlikeBugs(t *testing.T) {
	correct := new(gameHooks)
	compare := func(a, b hookedMatch) func(gametest.T) {
		return func(t gametest.T) { newHookedSuite().Alike(t, 1, a, b) }
	}
	alike := func(h gameHooks) func(gametest.T) { return compare(h.match(1), h.match(2)) }
	reuse := reusedBuffer[action]()
	checkVerdicts(t, []verdictCase{
		{"a hidden bid", "", alike(gameHooks{})},
		{"a hidden bid, without Tries", "", func(t gametest.T) { hookedSuite{}.Alike(t, 1, correct.match(1), correct.match(2)) }},
		{"a visible bid", "seat 1 observes", compare(correct.match(1, 1), correct.match(1, 2))},
		{"different lengths", "must have equal length", compare(correct.match(1), correct.match())},
		{"an illegal action", "an action is refused", compare(correct.match(1), correct.match(9))},
		{"a leak in the view", "the views are {", alike(gameHooks{viewer: func(seat *cards.Seat) { *seat = 0 }})},
		{"a leak in the view's text", "written differently", alike(gameHooks{viewText: func(v hookedView, text *string) { *text = fmt.Sprint(v.secrets()) }})},
		{"a leak in the legal actions", "legal actions differ", alike(gameHooks{legal: func(v hookedView, list *[]action) { *list = v.secrets() }})},
		{"a leak in reused legal actions", "legal actions differ", alike(gameHooks{legal: func(v hookedView, list *[]action) { *list = reuse(v.secrets()) }})},
		{"a leak in the error of Apply", "illegal after", alike(gameHooks{apply: func(r *transition) {
			if r.err != nil {
				r.err = fmt.Errorf("illegal after %v", r.state.history)
			}
		}})},
		{"a leak in the error of Check", "Check returns illegal after", alike(gameHooks{check: func(v hookedView, err *error) {
			*err = fmt.Errorf("illegal after %v", v.secrets())
		}})},
		{"a leak in an event", "seat 1 observes", alike(gameHooks{apply: exposeEvents})},
		{"a leak in a reused event", "seat 1 observes", alike(gameHooks{apply: exposeReusedEvents()})},
		{"a leak in AppendApply", "the updates of seat 1 differ", alike(gameHooks{appendApply: exposeEvents})},
		{"a leak in the transcript", "the transcripts of seat 1 differ", func(t gametest.T) {
			g := newHookedSuite()
			g.Told = func(m hookedMatch, _ cards.Seat) any { return m.Actions }
			g.Alike(t, 1, correct.match(1), correct.match(2))
		}},
	})
}

func testDiscreetBugs(t *testing.T) {
	correct := new(gameHooks)
	compare := func(a, b hookedMatch) func(gametest.T) {
		return func(t gametest.T) { hookedSuite{}.Discreet(t, a, b) }
	}
	discreet := func(h gameHooks) func(gametest.T) { return compare(h.match(1), h.match(2)) }
	extraEvent := func(card int) gameHooks {
		return gameHooks{apply: func(r *transition) {
			if r.action == goofspiel.Bid(0, card) {
				r.events = slices.Repeat(r.events, 2)
			}
		}}
	}
	withPoints := func(n int) stateWith[int] {
		return stateWith[int]{Points: map[int]int{0: n, 1: 5, 2: 6, 3: 7, 4: 8, 5: 9}}
	}
	checkVerdicts(t, []verdictCase{
		{"a state with a slice", "", discreet(gameHooks{})},
		{"a state with an exported map", "", discreetAt(withPoints(1), withPoints(1))},
		{"a leak in an exported map", "gob encodes", discreetAt(withPoints(1), withPoints(2))},
		{"a state with a slice in an interface", "", discreetWith[any](1, []int{2})},
		{"a state with an empty array of functions", "", discreetWith([0]func(){}, [0]func(){})},
		{"a state that is a pointer", "", func(t gametest.T) {
			type match = gametest.Match[*pointerState, action]
			var g gametest.Game[*pointerState, view, action, goofspiel.Event, observation]
			g.Discreet(t, match{Start: new(pointerState)}, match{Start: new(pointerState)})
		}},
		{"different lengths", "must have equal length", compare(correct.match(1), correct.match())},
		{"an illegal action", "action 0 is refused", compare(correct.match(9), correct.match(1))},
		{"a printed secret", "a Format method", discreet(gameHooks{stateText: func(s hookedState, text *string) { *text = fmt.Sprint(s.history) }})},
		{"a state that marshals", "json.Marshal must fail", discreet(gameHooks{stateJSON: func(_ hookedState, err *error) { *err = nil }})},
		{"a leak in the JSON error", "leak: gametest_test.hookedState prints", discreet(gameHooks{stateJSON: func(s hookedState, err *error) {
			*err = fmt.Errorf("cannot marshal %v", s.history)
		}})},
		{"a leak in an event", "leak: gametest_test.hookedEvent prints", discreet(gameHooks{apply: exposeEvents})},
		{"a leak in a reused event", "leak: gametest_test.hookedEvent prints", discreet(gameHooks{apply: exposeReusedEvents()})},
		{"more events in the first match", "produce 2 and 1 events", discreet(extraEvent(1))},
		{"more events in the second match", "produce 1 and 2 events", discreet(extraEvent(2))},
	})
}

// discreetWith returns a call of Discreet for two states that differ only in a hidden field.
func discreetWith[X any](a, b X) func(gametest.T) {
	return discreetAt(stateWith[X]{hidden: a}, stateWith[X]{hidden: b})
}

// discreetAt returns a call of Discreet for two states.
func discreetAt[X any](a, b stateWith[X]) func(gametest.T) {
	type match = gametest.Match[stateWith[X], action]
	var g gametest.Game[stateWith[X], view, action, goofspiel.Event, observation]
	return func(t gametest.T) { g.Discreet(t, match{Start: a}, match{Start: b}) }
}

// stateWith is a game without legal actions that has a hidden field of type X, and a map that gob encodes.
type stateWith[X any] struct {
	state
	hidden X
	Points map[int]int
}

func (s stateWith[X]) Apply(action) (stateWith[X], []goofspiel.Event, error) {
	return s, nil, goofspiel.ErrBid
}
func (s stateWith[X]) Next(action) (stateWith[X], error) { return s, goofspiel.ErrBid }

// pointerState is a game without legal actions whose State type is a pointer.
type pointerState struct{ state }

func (s *pointerState) Apply(action) (*pointerState, []goofspiel.Event, error) {
	return s, nil, goofspiel.ErrBid
}
func (s *pointerState) Next(action) (*pointerState, error) { return s, goofspiel.ErrBid }
