package core7

import (
	"slices"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/notation"
	"github.com/cardverse/rules/core7/internal/movetext"
)

// ParseMove returns the viewer's legal action for a move as a player types it:
//
//	red, r, 🔴, สีแดง        a color to lock or discard; gray is also grey, silver and X
//	RRGGBBX, 4 red 3 gray   a hand to choose, as letters or names, each with an optional count
//	red x4, gray three      the same with the counts last
//	lock red, discard red   the same with a verb: choose, lock or discard; play, or no verb, is the action that is due
//	0:lock=R                notation, as for [ParseAction]
//
// Letter case does not matter. See [notation.ResolveMove] for punctuation and emoji.
//
// A text can have several meanings: in "red 2 green 2 blue 2 gray", each count may belong to the color before it or
// after it. If more than one is legal, the text is refused with [cards.CodeUnknown] and a message that shows what to write.
//
// The letter x is both gray and a multiplication sign. It usually multiplies where it can, so "red x6" is six red cards.
// If every count is a separate number before its color, both meanings are tried: "7 x red" is seven red cards, and
// "6 x red" is six gray ones and a red one. A text that puts counts on both sides can also be misread. Show the player
// the action, so that such a misunderstanding is noticed.
//
// The error is a *[ParseError] if the text is not a move, and an *[IllegalError] if the move is not legal. Show the
// player its Msg or its Reason, respectively.
//
// After a move, the same text can mean another action. To retry, send the same Action again, or use Host.SubmitText.
func (v View) ParseMove(text string) (Action, error) {
	a, err := notation.ResolveMove(text, ParseAction, v.readMove, v.Check, spellMove)
	if err != nil {
		return Action{}, err
	}
	if reason, illegal := v.Check(a).(Reason); illegal {
		return Action{}, &IllegalError{a, reason, v.Pending()}
	}
	return a, nil
}

// spellMove returns a text that has no other reading than the action.
func spellMove(a Action) string { return a.hand.With(a.color).String() }

// readMove returns the actions that some words can mean, the closest to legal first. ResolveMove accepts the text if
// exactly one is legal.
func (v View) readMove(words []notation.Word) (actions []Action, err error) {
	move, err := movetext.Parse(words)
	if err != nil {
		return nil, err
	}
	var kind Kind
	for _, reading := range move.Readings {
		hand := handFor(reading)
		kind = v.kindFor(move.Verb, hand)
		switch {
		case kind == KindChoose && hand.Len() == HandSize:
			actions = slices.Insert(actions, 0, Choose(v.seat, hand))
		case kind == KindChoose:
			actions = append(actions, Choose(v.seat, hand))
		case hand.Len() == 1:
			for color := range hand.All() {
				actions = append(actions, Action{kind: kind, seat: v.seat, color: color})
			}
		}
	}
	if len(actions) == 0 {
		return nil, parseError(words[0].Offset, cards.CodeRange, "a "+kind.String()+" takes one card: red, green, blue or gray")
	}
	return actions, nil
}

// handFor returns the cards of a reading.
func handFor(reading movetext.Counts) (hand Hand) {
	for i, count := range reading {
		for range count {
			hand = hand.With(Red + Color(i))
		}
	}
	return hand
}

var kindOfVerb = [...]Kind{movetext.Choose: KindChoose, movetext.Lock: KindLock, movetext.Discard: KindDiscard}

// kindFor returns the kind of action that a verb and some cards mean. Without a specific verb, that is the kind that is
// due, except that seven cards are always a choice: a second "7 red" is refused as already chosen.
func (v View) kindFor(verb movetext.Verb, hand Hand) Kind {
	switch {
	case verb != movetext.Play:
		return kindOfVerb[verb]
	case hand.Len() == HandSize, v.phase == Choosing && !v.Chosen(v.seat):
		return KindChoose
	case v.phase == Discarding:
		return KindDiscard
	}
	return KindLock
}
