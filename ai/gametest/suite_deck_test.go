package gametest_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/cards"
)

// In the deck game, the chance seat deals the top card and the only player draws the others. Its actions are pointers,
// and copies of a state share the deck.
type (
	deckState struct {
		deck    []byte
		taken   int
		bug     *deckBug // in Apply, and therefore in Next
		nextBug *deckBug // in Next alone
	}
	deckView   struct{ seat, turn cards.Seat }
	deckAction struct{ Seat cards.Seat }
	deckModel  struct{ deckState }
	deckMatch  = gametest.Match[deckState, *deckAction]
	deckSuite  = gametest.Game[deckState, deckView, *deckAction, snapEvent, string]
)

// deckBug modifies the deck in place whenever a seat attempts an action.
type deckBug struct {
	seat   cards.Seat
	modify func(deck []byte)
}

func (s deckState) Pending() cards.Seats {
	if s.taken == 0 {
		return cards.SeatsOf(cards.Chance)
	}
	return cards.SeatsOf(0)
}

func (s deckState) Apply(a *deckAction) (deckState, []snapEvent, error) {
	if s.bug != nil && s.bug.seat == a.Seat {
		s.bug.modify(s.deck)
	}
	if !s.Pending().Has(a.Seat) {
		return s, nil, errPlanted
	}
	s.taken++
	return s, []snapEvent{{}}, nil
}

func (s deckState) Next(a *deckAction) (deckState, error) {
	if s.nextBug != nil && s.nextBug.seat == a.Seat {
		s.nextBug.modify(s.deck)
	}
	next, _, err := s.Apply(a)
	return next, err
}

func (s deckState) View(seat cards.Seat) deckView {
	if seat != 0 {
		seat = cards.Spectator
	}
	return deckView{seat, s.Pending().First()}
}

func (s deckState) Notation() string    { return fmt.Sprintf("%s %d", s.deck, s.taken) }
func (a *deckAction) By() cards.Seat    { return a.Seat }
func (v deckView) Seat() cards.Seat     { return v.seat }
func (v deckView) Pending() cards.Seats { return cards.SeatsOf(v.turn) }

func (v deckView) Check(a *deckAction) error {
	if a.Seat != v.seat || a.Seat != v.turn {
		return errPlanted
	}
	return nil
}

func (v deckView) AppendLegal(dst []*deckAction) []*deckAction {
	if v.seat != v.turn {
		return dst
	}
	return append(dst, &deckAction{v.seat})
}

func (m *deckModel) Apply(a *deckAction) bool {
	next, err := m.Next(a)
	m.deckState = next
	return err == nil
}

// Legal returns an empty list where the view returns nil.
func (m *deckModel) Legal(seat cards.Seat) []*deckAction {
	return m.View(seat).AppendLegal([]*deckAction{})
}

// notationWithMaps returns a Notation that also lists the keys of several maps, in iteration order.
func notationWithMaps(count, keys int) func(deckState) string {
	set := map[int]bool{}
	for key := range keys {
		set[key] = true
	}
	return func(s deckState) string {
		var text strings.Builder
		for range count {
			for key := range set {
				fmt.Fprint(&text, key, " ")
			}
		}
		return text.String() + s.Notation()
	}
}

func testDeckBugs(t *testing.T) {
	start := func(bug *deckBug) deckState { return deckState{deck: []byte("abcde"), bug: bug} }
	deal, draw, illegal := &deckAction{cards.Chance}, &deckAction{0}, &deckAction{1}
	playFrom := func(g deckSuite, s deckState) func(gametest.T) {
		g.Tries = func(deckState) []*deckAction { return []*deckAction{illegal} }
		return func(t gametest.T) {
			g.Play(t, deckMatch{Start: s, Players: 1, Actions: []*deckAction{deal, draw}})
		}
	}
	play := func(g deckSuite, bug *deckBug) func(gametest.T) { return playFrom(g, start(bug)) }
	playWithBugInNext := func(g deckSuite, bug *deckBug) func(gametest.T) {
		s := start(nil)
		s.nextBug = bug
		return playFrom(g, s)
	}
	playInRandomOrder := func(count, keys int) func(gametest.T) {
		return func(t gametest.T) {
			for range 100 {
				play(deckSuite{Notation: notationWithMaps(count, keys)}, nil)(t)
			}
		}
	}
	rotate := func(deck []byte) { copy(deck, slices.Concat(deck[1:], deck[:1])) }
	reverse := slices.Reverse[[]byte] // a second call restores the deck
	erase := func(deck []byte) { clear(deck) }
	newModel := func(s deckState) gametest.Model[*deckAction] { return &deckModel{s} }
	plain := deckSuite{Notation: deckState.Notation}
	modeled := deckSuite{Notation: deckState.Notation, Model: newModel}
	conformance := gametest.Conformance[deckState, deckView, *deckAction, snapEvent, string]{
		Game:   modeled,
		Start:  func(json.RawMessage) (deckState, int, error, error) { return start(nil), 1, nil, nil },
		Action: func(json.RawMessage) (*deckAction, error) { return deal, nil },
		Result: func(deckState) any { return nil },
		Record: func(json.RawMessage) (string, func(int, cards.Seat) any) {
			return "", func(actions int, _ cards.Seat) any { return actions }
		},
	}

	const inPlace = "modified the state in place"
	checkVerdicts(t, []verdictCase{
		{"pointer actions and a model", "", play(modeled, nil)},
		{"vectors with pointer actions", "", func(t gametest.T) {
			conformance.Matches(t, []gametest.Recorded{{Name: "deal", Record: json.RawMessage(`{"actions":["deal"]}`)}})
		}},
		{"no notation", "", play(deckSuite{}, nil)},
		{"a model but no notation", "", play(deckSuite{Model: newModel}, nil)},
		{"a failure without a notation", "is refused by the State", func(t gametest.T) {
			deckSuite{}.Play(t, deckMatch{Start: start(nil), Actions: []*deckAction{draw}})
		}},
		{"a draw rotates the deck", inPlace, play(plain, &deckBug{draw.Seat, rotate})},
		{"a deal rotates the deck", inPlace, play(plain, &deckBug{deal.Seat, rotate})},
		{"a deal reverses the deck", inPlace, play(plain, &deckBug{deal.Seat, reverse})},
		{"a rejected action reverses the deck", inPlace, play(plain, &deckBug{illegal.Seat, reverse})},
		{"Next alone rotates the deck in a deal", "Next " + inPlace, playWithBugInNext(plain, &deckBug{deal.Seat, rotate})},
		{"Next alone rotates the deck in a position's last try", "after 0 actions, at abcde 0: a method " + inPlace,
			playWithBugInNext(plain, &deckBug{illegal.Seat, rotate})},
		{"a map whose order usually repeats", "", playInRandomOrder(1, 2)},
		{"maps with a rare order", "", playInRandomOrder(3, 2)},
		{"maps whose order never repeats", "", playInRandomOrder(8, 13)},
		{"bytes that depend on the order", "", func(t gametest.T) {
			hand := map[string]bool{"S2": true, "S3": true, "H4": true}
			withRuns := func(s deckState) string {
				text := strings.Join(slices.Collect(maps.Keys(hand)), "")
				return strings.Replace(text, "S2S3", "S23", 1) + s.Notation()
			}
			for range 100 {
				play(deckSuite{Notation: withRuns}, nil)(t)
			}
		}},
		{"a small map and a rotated deck", inPlace, play(deckSuite{Notation: notationWithMaps(1, 2)}, &deckBug{draw.Seat, rotate})},
		{"large maps and an erased deck", inPlace, play(deckSuite{Notation: notationWithMaps(8, 13)}, &deckBug{draw.Seat, erase})},
		{"an erased deck, without Players", inPlace, func(t gametest.T) {
			plain.Play(t, deckMatch{Start: start(&deckBug{deal.Seat, erase}), Actions: []*deckAction{deal}})
		}},
	})
}
