package house

import (
	"encoding/json"
	"slices"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/game"
	"github.com/cardverse/rules/president"
)

// The optional capabilities that a variant keeps.
var (
	_ game.Finisher[State[Sheet], president.Event] = State[Sheet]{}
	_ game.MoveParser[president.Action]            = View[Sheet]{}
	_ game.RoundCounter                            = View[Sheet]{}
)

// State is the state of a President match with the custom rule R. Engine is a named field because embedding it would
// promote methods that ignore the rule.
type State[R Rule] struct{ Engine president.State }

// Apply applies an action that both the engine and the rule allow. Otherwise it returns the engine's error or a
// *[Refusal].
func (s State[R]) Apply(a president.Action) (State[R], []president.Event, error) {
	if reason := s.View(a.By()).forbids(a); reason != nil {
		return s, nil, &Refusal{a, reason, s.Pending()}
	}
	next, events, err := s.Engine.Apply(a)
	if err != nil {
		return s, nil, err
	}
	next, endEvents := finishIfRuleEnds[R](next)
	return State[R]{next}, append(events, endEvents...), nil
}

// Next is like Apply but returns no events. For a forbidden action, the error is a *[Reason].
func (s State[R]) Next(a president.Action) (State[R], error) {
	if reason := s.View(a.By()).forbids(a); reason != nil {
		return s, reason
	}
	next, err := s.Engine.Next(a)
	if err != nil {
		return s, err
	}
	next, _ = finishIfRuleEnds[R](next)
	return State[R]{next}, nil
}

// finishIfRuleEnds ends the match after a round if the rule's Ends method reports true.
func finishIfRuleEnds[R Rule](s president.State) (president.State, []president.Event) {
	var rule R
	over, endEvents := s.Finish()
	if len(endEvents) > 0 && rule.Ends(s.View(cards.Spectator)) {
		return over, endEvents
	}
	return s, nil
}

// Finish ends the match between rounds, as [president.State.Finish] does. A Host calls it for [cards.EndedEarly].
func (s State[R]) Finish() (State[R], []president.Event) {
	over, events := s.Engine.Finish()
	return State[R]{over}, events
}

// Pending returns the seats that may act.
func (s State[R]) Pending() cards.Seats { return s.Engine.Pending() }

// View returns the information visible to a seat.
func (s State[R]) View(seat cards.Seat) View[R] { return View[R]{s.Engine.View(seat)} }

// View is the part of a [State] that is visible to one seat.
type View[R Rule] struct{ Engine president.View }

// Seat returns the viewer's seat.
func (v View[R]) Seat() cards.Seat { return v.Engine.Seat() }

// Round returns the number of rounds begun, so that one seed deals different cards in each; see [game.RoundCounter].
func (v View[R]) Round() int { return v.Engine.Round() }

// Places returns the places taken in the round. Package match needs them to narrate a restored match.
func (v View[R]) Places() president.Places { return v.Engine.Places() }

// Check returns nil if the action is legal, and otherwise a *[Reason] or the engine's error.
func (v View[R]) Check(a president.Action) error {
	if reason := v.forbids(a); reason != nil {
		return reason
	}
	return v.Engine.Check(a)
}

// forbids returns the rule's reason to reject an action that the engine allows, or nil.
func (v View[R]) forbids(a president.Action) *Reason {
	var rule R
	if v.Engine.Check(a) != nil {
		return nil
	}
	reason := rule.Forbid(v.Engine, a)
	if reason == nil || !slices.Contains(v.AppendLegal(nil), a) {
		return reason
	}
	return nil // the rule forbids every action, so it is ignored
}

// AppendLegal appends the actions that both the engine and the rule allow, in the engine's order.
func (v View[R]) AppendLegal(dst []president.Action) []president.Action {
	var rule R
	all := v.Engine.AppendLegal(nil)
	allowed := slices.DeleteFunc(slices.Clone(all), func(a president.Action) bool { return rule.Forbid(v.Engine, a) != nil })
	if len(allowed) == 0 {
		allowed = all
	}
	return append(dst, allowed...)
}

// AppendDistinct is like AppendLegal, but keeps only the first of any actions that differ only in suits.
func (v View[R]) AppendDistinct(dst []president.Action) []president.Action {
	seen := map[rankCounts]bool{}
	for _, a := range v.AppendLegal(nil) {
		if ranks := ranksOf(a); !seen[ranks] {
			dst = append(dst, a)
			seen[ranks] = true
		}
	}
	return dst
}

// rankCounts is the number of cards of each rank in an action.
type rankCounts [cards.NumRanks]int

func ranksOf(a president.Action) (counts rankCounts) {
	for card := range a.Cards().All() {
		counts[card.Rank()-1]++
	}
	return counts
}

// equivalent returns the first allowed action that differs from a at most in suits, if there is one.
func (v View[R]) equivalent(a president.Action) (president.Action, bool) {
	for _, allowed := range v.AppendLegal(nil) {
		if ranksOf(allowed) == ranksOf(a) {
			return allowed, true
		}
	}
	return president.Action{}, false
}

// ParseMove is like [president.View.ParseMove], but returns a *[Refusal] for a move that the rule forbids.
func (v View[R]) ParseMove(text string) (president.Action, error) {
	a, err := v.Engine.ParseMove(text)
	if reason := v.forbids(a); reason != nil {
		return president.Action{}, &Refusal{a, reason, v.Engine.Pending()}
	}
	return a, err
}

// Sample returns a determinization: a random state consistent with the view.
func (v View[R]) Sample(pick func(n int) int) State[R] { return State[R]{v.Engine.Sample(pick)} }

// MarshalJSON encodes the engine's view, listing only the actions that the rule allows.
func (v View[R]) MarshalJSON() ([]byte, error) { return v.Engine.MarshalLegal(v.AppendDistinct(nil)) }

// UnmarshalJSON reads what MarshalJSON writes.
func (v *View[R]) UnmarshalJSON(data []byte) error {
	var fields map[string]json.RawMessage
	if err := json.Unmarshal(data, &fields); err != nil {
		return err
	}
	delete(fields, "legal") // the engine would reject the shortened list
	data, err := json.Marshal(fields)
	if err != nil {
		return err
	}
	return v.Engine.UnmarshalJSON(data)
}
