package president

import (
	"slices"
	"strings"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/notation"
)

// ParseMove returns the viewer's legal action for a move as a player types it:
//
//	pass, ผ่าน
//	5c 5d, 5♣,5♦, 5c5d        cards, spelled as for [cards.ParseCard]
//	♣5, 5 of clubs            a card with its suit first or apart
//	5 5, kk, 10, ten, a jack  ranks, which select the lowest suits held
//	2 5s, 5 x2, pair of 5s    a rank with a count
//	jacks                     a rank with any count above one
//	play 5 5, return 3 4      the same with a verb; without one, cards are returned in the exchange and played otherwise
//	0:play=5c5d               notation, as for [ParseAction]
//
// If the text has several legal readings that differ in more than unnamed suits, it is rejected as ambiguous, with
// [cards.CodeUnknown] and a message that shows how to write each. For example, 4 4s is a pair or all four, and Q d or dd
// is the queen of diamonds or two queens. It is rejected in the same way if its only legal reading is an unlikely one,
// such as three 4s for four 3, or an ace and a ten for a ten.
//
// Text that has only cards, or only ranks from one alphabet (J Q K or V D R), is read literally: 4 4 is a pair, and 5s is
// the five of spades. The exception is an article before each rank, as in a 6, if the literal reading is illegal. If the
// text has only cards, ranks and the names jack, queen, king and ace, one card for each is never an unlikely reading: in
// an exchange of two cards, a king is an ace and a king.
//
// Case is ignored, except that Dd is always one card, that a capital A is an article only before a name such as king,
// and that a J can be one jack, while a j cannot. See [notation.ResolveMove] for punctuation and emoji.
//
// The error is a *[ParseError] if the text is not a move, and an *[IllegalError], for the reading that is closest to
// legal, if the move is not legal. Show the player its Msg or its Reason, respectively. Both can name the player's cards.
//
// After a move, the same text can mean other cards. To retry, send the same Action again, or use Host.SubmitText.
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
func spellMove(a Action) string {
	text := ""
	for card := range a.cards.All() {
		text += " " + strings.ReplaceAll(card.String(), "D", "Q") // in lower case, Dd would be ambiguous
	}
	return strings.TrimSpace(text)
}

// readMove returns the actions that some words can name, which may be illegal. The first is the closest to legal.
func (v View) readMove(words []notation.Word) ([]Action, error) {
	kind, verb, hasVerb := KindPlay, words[0], true
	switch {
	case verb.Is("pass", "ผ่าน") && len(words) > 1:
		if words[1].Is(",") {
			words = words[1:]
		}
		return nil, words[1].Fail(cards.CodeTrailing, "follows a pass, which has no cards")
	case verb.Is("pass", "ผ่าน"):
		return []Action{Pass(v.seat)}, nil
	case verb.Is("play", "ลง"):
		words = words[1:]
	case verb.Is("return", "give", "คืน"):
		kind, words = KindReturn, words[1:]
	default:
		if hasVerb = false; v.phase == Returning {
			kind = KindReturn
		}
	}
	readings, err := readCards(words, hasVerb, kind == KindReturn, false)
	if slices.ContainsFunc(words, func(w notation.Word) bool { return w.Is("dd") }) {
		pairs, _ := readCards(words, hasVerb, kind == KindReturn, true)
		readings = append(readings, pairs...)
	}
	if len(readings) == 0 {
		return nil, err
	}
	var list []Action
	var legal Action
	var doubt notation.Word
	closest, likely := Reason(0), false // likely is set if a legal reading has no doubt, or if several are legal
	for _, r := range readings {
		word := r.doubt
		a := Action{kind, v.seat, r.selectCards(v.hand)}
		// A reading that differs only in naming more suits satisfies both: 2 2s is a pair that includes the spade.
		for _, other := range readings {
			b := Action{kind, v.seat, other.selectCards(v.hand)}
			if other.counts == r.counts && r.named&^other.named == 0 && other.named&^a.cards != 0 && v.Check(b) == nil {
				a, r = b, other
			}
		}
		list = append(list, a)
		// Reasons are declared in the order in which they are checked.
		if reason, illegal := v.Check(a).(Reason); !illegal {
			likely = likely || word.Text == "" || closest == numReasons && a != legal
			closest, legal, doubt = numReasons, a, word
		} else if reason > closest {
			closest, list[0], list[len(list)-1] = reason, a, list[0]
		}
	}
	// An unlikely reading can make a text ambiguous, but it cannot replace a reading that is illegal.
	if closest == numReasons && !likely && slices.ContainsFunc(list, func(a Action) bool { return a != legal }) {
		return nil, doubt.Fail(cards.CodeUnknown, "has several meanings: if you mean "+spellMove(legal)+", write that")
	}
	if set := list[0].cards; err != nil && ErrReturnSize <= closest && closest < numReasons && set&^laneOf(set) != 0 {
		return nil, err
	}
	return list, nil
}
