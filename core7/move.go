package core7

import (
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/notation"
)

// ParseMove returns the viewer's legal action for a move as a player types it, in any letter case:
//
//	red, r, 🔴, สีแดง        a color to lock or discard; gray is also grey and X
//	RRGGBBX, 4 red 3 gray   a hand to choose, as letters or names, each with an optional count
//	red x4, gray three      the same with the counts last
//	lock red, discard red   the same with a verb: choose, lock or discard; play, or no verb, is the action that is due
//	0:lock=R                notation, as for [ParseAction]
//
// If the text has several legal readings, as red 2 green 2 blue 2 gray does, it is rejected as ambiguous, with
// [cards.CodeUnknown] and a message that shows how to write each. See [notation.ResolveMove] for punctuation and emoji.
//
// An x next to a count is a multiplication sign if it can be one: red x6 and R 6X are six red cards, which is not a
// hand. It is gray in 3r 4x, where it has nothing to multiply, and in 2r 3x g b, where other letters have counts without
// it. It can also be gray if the text has only English colors and letters, with separate numbers before them: 6 x red.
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

// readMove returns the actions that some words can name, which may be illegal. The first is the closest to legal.
func (v View) readMove(words []notation.Word) (list []Action, err error) {
	first := words[0]
	verb, _ := notation.ReadName(first.Text, KindChoose, KindDiscard) // 0 if the move has no verb
	if verb != 0 || first.Is("play") {
		words = words[1:]
	}
	readings, err := readCards(words)
	if err != nil {
		return nil, err
	}
	for _, hand := range readings {
		kind := verb
		switch {
		case kind != 0:
		case hand.Len() == HandSize || v.phase == Choosing && !v.Chosen(v.seat):
			kind = KindChoose
		case v.phase == Discarding:
			kind = KindDiscard
		default:
			kind = KindLock
		}
		if kind == KindChoose {
			list = append(list, Choose(v.seat, hand))
		} else if hand.Len() == 1 {
			for color := range hand.All() {
				list = append(list, Action{kind: kind, seat: v.seat, color: color})
			}
		} else {
			err = parseError(first.Offset, cards.CodeRange, "a "+kind.String()+" takes one card: red, green, blue or gray")
		}
	}
	if len(list) == 0 {
		return nil, err
	}
	return list, nil
}
