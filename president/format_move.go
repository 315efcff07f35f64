package president

import (
	"slices"
	"strings"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/notation"
	"github.com/cardverse/rules/president/internal/movetext"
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
// Letter case rarely matters. See [notation.ResolveMove] for punctuation and emoji.
//
// A text can have several meanings: "4 4s" is a four and the four of spades, or all four fours. If more than one is
// legal, the text is refused with [cards.CodeUnknown] and a message that shows what to write. So is a text with several
// meanings of which only an unlikely one is legal.
//
// A text that looks like a list of cards is read as one, even if the player meant English. "Ks" is the king of spades,
// not several kings, and in an exchange of two cards "give a king" gives an ace and a king. Show the player the action,
// so that such a misunderstanding is noticed.
//
// The error is a *[ParseError] if the text is not a move, and an *[IllegalError] if the move is not legal. Show the
// player its Msg or its Reason, respectively. Both can name the player's cards.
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
	return strings.ReplaceAll(a.cards.String(), "D", "Q") // in lower case, Dd would be ambiguous
}

var kindOfVerb = [...]Kind{movetext.Play: KindPlay, movetext.Pass: KindPass, movetext.Return: KindReturn}

// candidate is the action for one reading of a text.
type candidate struct {
	action Action
	reason Reason         // 0 if the action is legal
	doubt  *notation.Word // the word that makes the reading unlikely, or nil
}

// readMove chooses among the readings of some words. It returns the legal actions that they can mean, of which
// ResolveMove accepts only one. If there are none, it returns the action that is closest to legal.
func (v View) readMove(words []notation.Word) ([]Action, error) {
	due := movetext.Play
	if v.phase == Returning {
		due = movetext.Return
	}
	move, err := movetext.Parse(words, due)
	if err != nil {
		return nil, err
	}
	legal, illegal := v.candidates(move)
	if len(legal) == 0 {
		closest := closestToLegal(illegal)
		if move.Unclear != nil && closest.isRefusedForMixedCards() {
			return nil, move.Unclear
		}
		return []Action{closest.action}, nil
	}
	if len(illegal) > 0 && isOneUnlikelyAction(legal) {
		c := legal[len(legal)-1]
		return nil, c.doubt.Fail(cards.CodeUnknown, "has several meanings: if you mean "+spellMove(c.action)+", write that")
	}
	actions := make([]Action, len(legal))
	for i, c := range legal {
		actions[i] = c.action
	}
	return actions, nil
}

// candidates returns a candidate for each reading of a move.
func (v View) candidates(move movetext.Move) (legal, illegal []candidate) {
	for _, reading := range move.Readings {
		c := candidate{action: v.mostSpecificAction(move, reading), doubt: reading.Doubt}
		c.reason, _ = v.Check(c.action).(Reason)
		if c.reason == 0 {
			legal = append(legal, c)
		} else {
			illegal = append(illegal, c)
		}
	}
	return legal, illegal
}

// mostSpecificAction returns the action for a reading. If another reading has the same ranks, names more suits and is
// legal, it returns that one's action, which satisfies both. "2 2s" is any pair of 2s or a pair with the spade, so it is
// played with the spade.
func (v View) mostSpecificAction(move movetext.Move, reading movetext.Reading) Action {
	action := v.actionFor(move.Verb, reading)
	for _, other := range move.Readings {
		satisfiesReading := other.Counts == reading.Counts && reading.Named&^other.Named == 0
		needsOtherSuits := other.Named&^action.cards != 0
		if !satisfiesReading || !needsOtherSuits {
			continue
		}
		if specific := v.actionFor(move.Verb, other); v.Check(specific) == nil {
			action, reading = specific, other
		}
	}
	return action
}

// actionFor selects the cards of a reading: the named ones, then held cards of the preferred suits, then the lowest
// held. Cards that are not held make up any shortfall, so that Check finds the first reason that applies.
func (v View) actionFor(verb movetext.Verb, reading movetext.Reading) Action {
	set := reading.Named
	for rank := cards.Three; rank <= cards.Two; rank++ {
		if reading.Counts[rank] == 0 {
			continue
		}
		for _, source := range [...]cards.Set{v.hand & reading.Preferred, v.hand, cards.Deck} {
			missing := int(reading.Counts[rank]) - set.OfRank(rank).Len()
			set |= lowest(source.OfRank(rank)&^set, missing)
		}
	}
	return Action{kindOfVerb[verb], v.seat, set}
}

// closestToLegal returns the first of the candidates that pass the most checks. Reasons are declared in the order in
// which they are checked, so "2 king" without a king is refused as not held, rather than as a 2 mixed with a king.
func closestToLegal(illegal []candidate) candidate {
	closest := illegal[0]
	for _, c := range illegal[1:] {
		if c.reason > closest.reason {
			closest = c
		}
	}
	return closest
}

// isRefusedForMixedCards reports whether the candidate has several ranks, as the letters of "attack" do, and is refused
// for its cards rather than for the turn or the phase.
func (c candidate) isRefusedForMixedCards() bool {
	set := c.action.cards
	refusedForCards := c.reason >= ErrReturnSize // the turn and the phase are checked earlier
	severalRanks := set&^laneOf(set) != 0
	return refusedForCards && severalRanks
}

// isOneUnlikelyAction reports whether the legal candidates are all the same action, and all unlikely. A player who
// types "four 3" without holding four 3s hardly wants to play three 4s.
func isOneUnlikelyAction(legal []candidate) bool {
	return !slices.ContainsFunc(legal, func(c candidate) bool { return c.doubt == nil || c.action != legal[0].action })
}
