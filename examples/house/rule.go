// Package house wraps President with a custom rule that [president.Rules] does not offer. A [Rule] can forbid legal
// actions, end a match early and change the scoring. [Game] turns it into a [match.Game] with bots, records and JSON
// encoding. The README lists the limits of a wrapper and explains how to add a rule to the engine itself.
package house

import (
	"encoding/json"

	"github.com/cardverse/rules/ai/arena"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/examples/match"
	"github.com/cardverse/rules/president"
)

// Rule is a custom rule. Its methods are called on the type's zero value, at any time and in any order, so it must be
// stateless. Embed [Sheet] for the default methods.
type Rule interface {
	// Forbid returns the reason to reject an action that the engine allows, or nil to accept it. It receives the acting
	// seat's view. If it forbids every legal action, it is ignored for that decision, so that the match can continue.
	Forbid(v president.View, a president.Action) *Reason
	// Ends reports whether the match should end after the round just finished. It receives the spectator's view.
	Ends(v president.View) bool
	// Score returns the points and the place of each seat when the match is over.
	Score(v president.View) []arena.Score
}

// Sheet is the [Rule] that leaves the official rules unchanged. Embed it and override the methods you need.
type Sheet struct{}

// Forbid returns nil.
func (Sheet) Forbid(president.View, president.Action) *Reason { return nil }

// Ends returns false.
func (Sheet) Ends(president.View) bool { return false }

// Score returns the points and places of the engine (P20, P21).
func (Sheet) Score(v president.View) []arena.Score { return match.PresidentDefinition().Score(v) }

// Reason is an error that explains why a [Rule] forbids an action.
type Reason struct {
	Code     string // stable identifier for programs, such as last_two
	Clause   string // optional clause number in your rules
	Sentence string // text for players; may change
}

// Error returns the sentence.
func (r *Reason) Error() string {
	if r == nil {
		return "<nil>"
	}
	return r.Sentence
}

// Refusal is the error for an action that a [Rule] forbids. Like a [president.IllegalError], it may name cards in the
// player's hand, so send it only to that player.
type Refusal struct {
	Action  president.Action
	Reason  *Reason
	Pending cards.Seats // the seats that may act
}

// Error returns the sentence of the reason and the action.
func (r *Refusal) Error() string {
	if r == nil {
		return "<nil>"
	}
	return r.Reason.Error() + " (" + r.Action.String() + ")"
}

// Unwrap returns the reason.
func (r *Refusal) Unwrap() error {
	if r == nil || r.Reason == nil {
		return nil
	}
	return r.Reason
}

// MarshalJSON encodes the refusal with the same fields as a [president.IllegalError].
func (r *Refusal) MarshalJSON() ([]byte, error) {
	if r == nil || r.Reason == nil {
		return []byte("null"), nil
	}
	return json.Marshal(struct {
		V       int              `json:"v"`
		Type    string           `json:"type"`
		Action  president.Action `json:"action"`
		Reason  string           `json:"reason"`
		Clause  string           `json:"clause,omitempty"`
		Message string           `json:"message"`
		Pending cards.Seats      `json:"pending"`
	}{
		V:       1,
		Type:    "refused",
		Action:  r.Action,
		Reason:  r.Reason.Code,
		Clause:  r.Reason.Clause,
		Message: r.Reason.Sentence,
		Pending: r.Pending,
	})
}
