package core7

import (
	"strconv"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/notation"
)

// ParseMove returns the viewer's legal action for a move as a player types it, in any letter case:
//
//	red, r                  a color to lock or discard; gray is also grey and X
//	RRGGBBX, 4 red 3 gray   a hand to choose, as letters or names, each with an optional count
//	lock red, discard red   the same with a verb: choose, lock or discard; play, or no verb, is the action that is due
//	0:lock=R                notation, as for [ParseAction]
//
// The error is a *[ParseError] if the text is not a move, and an *[IllegalError] if the move is not legal. Show the
// player its Msg or its Reason, respectively.
//
// After a move, the same text can mean another action. To retry, send the same Action again, or use Host.SubmitText.
func (v View) ParseMove(text string) (Action, error) {
	a, err := notation.ReadMove(text, ParseAction, v.readMove)
	if err != nil {
		return Action{}, err
	}
	if reason, illegal := v.Check(a).(Reason); illegal {
		return Action{}, &IllegalError{a, reason, v.Pending()}
	}
	return a, nil
}

// readMove returns the action that some words name, which may be illegal.
func (v View) readMove(words []notation.Word) (Action, error) {
	first := words[0]
	kind, _ := notation.ReadName(first.Text, KindChoose, KindDiscard) // 0 if the move has no verb
	if kind != 0 || first.Is("play") {
		words = words[1:]
	}
	hand, err := readColors(words)
	switch {
	case err != nil:
		return Action{}, err
	case kind != 0:
	case hand.Len() == HandSize || v.phase == Choosing && !v.Chosen(v.seat):
		kind = KindChoose
	case v.phase == Discarding:
		kind = KindDiscard
	default:
		kind = KindLock
	}
	if kind == KindChoose {
		return Choose(v.seat, hand), nil
	}
	for color := Red; color <= Gray; color++ {
		if hand == HandOf(color) {
			return Action{kind: kind, seat: v.seat, color: color}, nil
		}
	}
	return Action{}, parseError(first.Offset, cards.CodeRange, "a "+kind.String()+" takes one card: red, green, blue or gray")
}

// readColors returns the cards that some words name. A number repeats the word after it.
func readColors(words []notation.Word) (Hand, error) {
	var hand Hand
	for i := 0; i < len(words); i++ {
		count, err := strconv.ParseUint(words[i].Text, 10, 8)
		if err == nil && i+1 < len(words) {
			i++
		} else {
			count = 1
		}
		colors := colorsOf(words[i])
		if colors == nil {
			return Hand{}, words[i].Fail(cards.CodeUnknown, "is not a color: write red, green, blue or gray (R, G, B or X), with any count first, as in 4 red")
		}
		for range count {
			for _, color := range colors {
				hand = hand.With(color)
			}
		}
	}
	return hand, nil
}

// colorsOf returns the color that a word names or the colors of its letters, or nil.
func colorsOf(word notation.Word) (colors []Color) {
	for color := Red; color <= Gray; color++ {
		if word.Is(color.String(), color.String()+"s") || color == Gray && word.Is("grey", "greys") {
			return []Color{color}
		}
	}
	for _, letter := range []byte(word.Text) {
		if colorOf[letter] == 0 {
			return nil
		}
		colors = append(colors, colorOf[letter])
	}
	return colors
}
