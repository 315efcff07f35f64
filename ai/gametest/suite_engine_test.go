package gametest_test

import (
	"fmt"
	"slices"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/examples/goofspiel"
)

// gameHooks plants bugs in Goofspiel. Each hook edits the correct result of a method, so the zero value is a correct game.
type gameHooks struct {
	apply       func(*transition) // also affects Next and AppendApply
	next        func(*transition)
	appendApply func(*transition)
	pending     func(*cards.Seats)
	stateText   func(hookedState, *string)
	stateJSON   func(hookedState, *error)
	viewer      func(*cards.Seat)
	legal       func(hookedView, *[]action)
	check       func(hookedView, *error)
	viewText    func(hookedView, *string)
}

// transition is an attempted action and its result.
type transition struct {
	action action
	state  hookedState
	events []hookedEvent
	err    error
}

type (
	hookedSuite = gametest.Game[hookedState, hookedView, action, hookedEvent, observation]
	hookedMatch = gametest.Match[hookedState, action]
)

// match returns a match in which the seats take turns to bid the given cards.
func (h *gameHooks) match(bids ...int) hookedMatch {
	m := hookedMatch{Start: hookedState{game: goofspiel.New(), hooks: h}, Players: 2}
	for i, card := range bids {
		m.Actions = append(m.Actions, goofspiel.Bid(cards.Seat(i%2), card))
	}
	return m
}

// newHookedSuite returns a suite that tries an illegal action in every position.
func newHookedSuite() hookedSuite {
	return hookedSuite{
		Notation: func(s hookedState) string { return fmt.Sprint(positionText(s.game), s.history) },
		Tries:    func(hookedState) []action { return []action{illegalBid} },
	}
}

var (
	illegalBid = goofspiel.Bid(1, 9)
	chanceBid  = goofspiel.Bid(cards.Chance, 0) // always legal, and has no effect
)

// hookedState contains a slice, so it is not comparable.
type hookedState struct {
	game    state
	history []action // includes hidden bids
	hooks   *gameHooks
}

// attempt applies an action, then runs the apply hook and the given one.
func (s hookedState) attempt(a action, hook func(*transition)) transition {
	next, events, err := s.game.Apply(a)
	r := transition{action: a, state: s, err: err}
	switch {
	case a == chanceBid:
		r.err = nil
	case err == nil:
		r.state = hookedState{next, append(slices.Clip(s.history), a), s.hooks}
		r.events = []hookedEvent{{Event: events[0]}}
	}
	runHook(s.hooks.apply, &r)
	runHook(hook, &r)
	return r
}

func (s hookedState) Apply(a action) (hookedState, []hookedEvent, error) {
	r := s.attempt(a, nil)
	return r.state, r.events, r.err
}

func (s hookedState) AppendApply(dst []hookedEvent, a action) (hookedState, []hookedEvent, error) {
	r := s.attempt(a, s.hooks.appendApply)
	return r.state, append(dst, r.events...), r.err
}

func (s hookedState) Next(a action) (hookedState, error) {
	r := s.attempt(a, s.hooks.next)
	return r.state, r.err
}

func (s hookedState) Pending() cards.Seats {
	pending := s.game.Pending()
	runHook(s.hooks.pending, &pending)
	return pending
}

func (s hookedState) View(seat cards.Seat) hookedView {
	runHook(s.hooks.viewer, &seat)
	return hookedView{s.game.View(seat), s.history[:0:len(s.history)], s.hooks}
}

func (s hookedState) Format(f fmt.State, _ rune) {
	fmt.Fprint(f, edited(s.hooks.stateText, s, s.View(cards.Spectator).String()))
}

func (s hookedState) MarshalJSON() ([]byte, error) {
	return []byte("{}"), edited(s.hooks.stateJSON, s, errPlanted)
}

type hookedView struct {
	view
	empty []action // its capacity holds the history, where reflect.DeepEqual does not look
	hooks *gameHooks
}

// secrets returns the history, for hooks that leak it.
func (v hookedView) secrets() []action { return v.empty[:cap(v.empty)] }

func (v hookedView) AppendLegal(dst []action) []action {
	return edited(v.hooks.legal, v, v.view.AppendLegal(dst))
}

func (v hookedView) Check(a action) error { return edited(v.hooks.check, v, v.view.Check(a)) }
func (v hookedView) String() string       { return edited(v.hooks.viewText, v, fmt.Sprint(v.view)) }

type hookedEvent struct {
	goofspiel.Event
	exposed bool // every seat observes the bid of seat 0
}

func (e hookedEvent) For(seat cards.Seat) observation {
	if e.exposed {
		seat = 0
	}
	return e.Event.For(seat)
}

func (e hookedEvent) Format(f fmt.State, _ rune) { fmt.Fprint(f, e.For(cards.Spectator)) }

// runHook calls hook unless it is nil.
func runHook[X any](hook func(*X), x *X) {
	if hook != nil {
		hook(x)
	}
}

// edited returns the result of a method after hook, which may be nil, has edited it.
func edited[R, X any](hook func(R, *X), receiver R, result X) X {
	if hook != nil {
		hook(receiver, &result)
	}
	return result
}

// reusedBuffer returns a function that copies each list into the same memory.
func reusedBuffer[X any]() func([]X) []X {
	buffer := make([]X, 0, 16)
	return func(list []X) []X { return append(buffer, list...) }
}

// engineModel is a Model that follows the engine, except that it rejects one action.
type engineModel struct {
	state   hookedState
	rejects action
}

func (m *engineModel) Apply(a action) bool {
	next, err := m.state.Next(a)
	m.state = next
	return err == nil && a != m.rejects
}

func (m *engineModel) Legal(seat cards.Seat) []action {
	return m.state.game.View(seat).AppendLegal(nil)
}
func (m *engineModel) Notation() string { return newHookedSuite().Notation(m.state) }

// suiteWithModel returns a suite whose model rejects the given action.
func suiteWithModel(rejects action) hookedSuite {
	g := newHookedSuite()
	g.Model = func(start hookedState) gametest.Model[action] { return &engineModel{start, rejects} }
	return g
}
