package gametest

import (
	"fmt"
	"reflect"
	"slices"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/game"
)

// T reports failures. *testing.T, *testing.F and *rapid.T implement it.
type T interface {
	Helper()
	Fatalf(format string, args ...any)
}

// Match is a starting state and a sequence of legal actions. It may be
// unfinished.
type Match[S, A any] struct {
	Start   S
	Players int // seats are numbered from 0; if it is not set, a [Game] infers it
	Actions []A
}

// Model is a simple reference implementation of a game, for differential
// testing.
type Model[A any] interface {
	// Apply applies an action and reports whether it was legal. An illegal action changes nothing.
	Apply(A) bool
	// Legal lists the legal actions of a seat, in the order of the View.
	Legal(cards.Seat) []A
	// Notation writes the position as [Game.Notation] does.
	Notation() string
}

// Game describes a game to the suite. Set Notation; the other fields are optional.
type Game[S game.State[S, V, A, E], V game.View[A], A game.Action, E game.Event[O], O any] struct {
	// Notation writes a position as text. Different positions have different texts. [Game.Play] calls it after every
	// attempted action, so it should be cheap. It should list the contents of any map in sorted order.
	Notation func(S) string
	// Parse parses the output of Notation.
	Parse func(string) (S, error)
	// Model returns a reference model positioned at start.
	Model func(start S) Model[A]
	// Tries lists actions to try in a position, most of them illegal: wrong seats, kinds and cards.
	Tries func(S) []A
	// Told returns a seat's transcript, as a server would send it on joining, as a
	// value that can be marshaled to JSON.
	Told func(Match[S, A], cards.Seat) any
}

// Viewers lists the viewpoints of a match: the players and the spectator.
func (m Match[S, A]) Viewers() []cards.Seat {
	var list []cards.Seat
	for seat := range cards.Seat(min(max(m.Players, 0), int(cards.MaxSeat)+1)) {
		list = append(list, seat)
	}
	return append(list, cards.Spectator)
}

// withPlayers returns m with Players set. The players are the seats that have a view of their own, and any that become pending.
func (Game[S, V, A, E, O]) withPlayers(m Match[S, A]) Match[S, A] {
	if m.Players > 0 {
		return m
	}
	s := m.Start
	pending := s.Pending()
	for _, a := range m.Actions {
		s, _ = s.Next(a)
		pending |= s.Pending()
	}
	for seat := range cards.MaxSeat + 1 {
		if pending.Has(seat) || m.Start.View(seat).Seat() == seat {
			m.Players = int(seat) + 1
		}
	}
	return m
}

// nonPlayers are seat numbers that no player can have.
var nonPlayers = [...]cards.Seat{cards.Chance, cards.Nobody, cards.MaxSeat + 1, 127, -128}

// Play replays a match and asserts at every position that:
//   - Apply and Next agree, and do not modify their receiver
//   - exactly the pending seats have legal actions, each listed once
//   - every listed action is accepted and produces an event
//   - any other player action from Tries is rejected, with no events or state
//     change
//   - each View agrees with the State and rejects other seats' actions
//   - Model, if set, has the same position and legal actions
//   - the notation round-trips through Parse, if set
//
// The checks of the model's position, of Parse and of changes in place need a Notation. If it lists maps in
// random order, a change in place that only reorders the text may go undetected. If the bytes themselves vary
// from call to call, and not only their order, every change in place goes undetected.
func (g Game[S, V, A, E, O]) Play(t T, m Match[S, A]) {
	t.Helper()
	start := g.notation(m.Start)
	m = g.withPlayers(m)
	// withPlayers may replay the match. The later checks would then miss an idempotent change, such as sorting a hand.
	if g.modified(m.Start, start) {
		t.Fatalf("at %s: replaying the match modified the state in place, to %s", start, g.notation(m.Start))
		return
	}
	var model Model[A]
	if g.Model != nil {
		model = g.Model(m.Start)
	}
	s := m.Start
	for i := 0; ; i++ {
		text := g.notation(s)
		if problem := g.position(s, text, m.Players, model); problem != "" {
			t.Fatalf("after %d actions, at %s: %s", i, text, problem)
			return
		}
		if i == len(m.Actions) {
			return
		}
		next, problem := g.advance(s, text, m.Actions[i], model)
		if problem != "" {
			t.Fatalf("at %s: %s", text, problem)
			return
		}
		s = next
	}
}

// advance applies an action of the match to s, whose notation is text, and to the model. It also describes the first
// problem, if any. It repeats some checks of try, which never sees the actions of the chance seat.
func (g Game[S, V, A, E, O]) advance(s S, text string, a A, model Model[A]) (next S, problem string) {
	next, _, err := s.Apply(a)
	if g.modified(s, text) {
		return s, fmt.Sprintf("%v: Apply modified the state in place, to %s", a, g.notation(s))
	}
	fromNext, nextErr := s.Next(a)
	switch {
	case g.modified(s, text):
		return s, fmt.Sprintf("%v: Next modified the state in place, to %s", a, g.notation(s))
	case err != nil || model != nil && !model.Apply(a):
		return s, fmt.Sprintf("%v is refused by the State or the model (State error: %v)", a, err)
	case nextErr != nil || !reflect.DeepEqual(next, fromNext):
		return s, fmt.Sprintf("Apply and Next disagree on %v (Next error: %v)", a, nextErr)
	}
	return next, ""
}

// position describes the first invariant that s violates, or returns "". The notation of s is text.
func (g Game[S, V, A, E, O]) position(s S, text string, players int, model Model[A]) string {
	if g.Notation != nil && model != nil && model.Notation() != text {
		return "the model is at " + model.Notation()
	}
	if g.Notation != nil && g.Parse != nil {
		if read, err := g.Parse(text); err != nil || !reflect.DeepEqual(read, s) {
			return fmt.Sprintf("notation does not round-trip: got %s, error %v", g.Notation(read), err)
		}
	}
	for seat := range s.Pending().All() {
		if seat != cards.Chance && int(seat) >= players {
			return fmt.Sprintf("seat %v is pending, but the match has %d players", seat, players)
		}
	}
	legal := map[A]bool{}
	for seat := range cards.Seat(players) {
		view := s.View(seat)
		list := view.AppendLegal(nil)
		switch {
		case view.Seat() != seat:
			return fmt.Sprintf("View(%v).Seat() = %v", seat, view.Seat())
		case s.Pending().Has(seat) != (len(list) > 0):
			return fmt.Sprintf("seat %v has %d legal actions; pending: %v", seat, len(list), s.Pending())
		case model != nil && !equalActions(model.Legal(seat), list):
			return fmt.Sprintf("seat %v has legal actions %v, but the model has %v", seat, list, model.Legal(seat))
		}
		for _, a := range list {
			if legal[a] || a.By() != seat {
				return fmt.Sprintf("%v is listed twice, or not an action of seat %v", a, seat)
			}
			legal[a] = true
			if problem := g.try(s, text, a, players, true); problem != "" {
				return problem
			}
		}
	}
	for _, seat := range nonPlayers {
		if view := s.View(seat); view.Seat() != cards.Spectator || len(view.AppendLegal(nil)) > 0 {
			return fmt.Sprintf("View(%d) must be the spectator's view", seat)
		}
	}
	if g.Tries != nil {
		for _, a := range g.Tries(s) {
			if a.By() == cards.Chance {
				continue // too many to be listed
			}
			if problem := g.try(s, text, a, players, legal[a]); problem != "" {
				return problem
			}
		}
	}
	if g.modified(s, text) {
		return "a method modified the state in place, to " + g.notation(s)
	}
	return ""
}

// equalActions reports whether two lists contain equal actions, which may be pointers. A nil list equals an empty one.
func equalActions[A any](a, b []A) bool {
	return slices.EqualFunc(a, b, func(x, y A) bool { return reflect.DeepEqual(x, y) })
}

// try checks the results of attempting an action. It describes the first problem, or returns "".
func (g Game[S, V, A, E, O]) try(s S, text string, a A, players int, legal bool) string {
	next, events, err := s.Apply(a)
	if g.modified(s, text) { // checked at once, because a second call could undo a swap
		return fmt.Sprintf("a method modified the state in place, to %s; the last call was Apply(%v)", g.notation(s), a)
	}
	fromNext, nextErr := s.Next(a)
	switch {
	case (err == nil) != legal || (nextErr == nil) != legal:
		return fmt.Sprintf("%v: listed as legal: %v, but Apply returned %v and Next returned %v", a, legal, err, nextErr)
	case !reflect.DeepEqual(next, fromNext):
		return fmt.Sprintf("%v: Apply and Next lead to different states", a)
	case !legal && (len(events) > 0 || !reflect.DeepEqual(next, s)):
		return fmt.Sprintf("%v is refused but changes the state or produces events", a)
	case legal && len(events) == 0:
		return fmt.Sprintf("%v is legal but produces no event", a)
	}
	for seat := cards.Spectator; seat < cards.Seat(players); seat++ {
		if ok := s.View(seat).Check(a) == nil; ok != (legal && a.By() == seat) {
			return fmt.Sprintf("%v: View(%v).Check returned %v, which disagrees with the State", a, seat, s.View(seat).Check(a))
		}
	}
	return ""
}
