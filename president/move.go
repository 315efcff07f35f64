package president

import (
	"strings"
	"unicode/utf8"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/notation"
)

// ParseMove returns the viewer's legal action for a move as a player types it:
//
//	pass
//	5c 5d, 5♣,5♦, 5c5d  cards, spelled as for [cards.ParseCard]
//	5 5, kk, 10, jack   ranks, which select the lowest suits held
//	play 5 5, return 3 4  the same with a verb; without one, cards are returned in the exchange and played otherwise
//	0:play=5c5d         notation, as for [ParseAction]
//
// Case is ignored, with one exception: D is both the queen and diamonds, so Dd is the queen of diamonds, while dd and
// DD are that card or two queens, whichever is legal. If both are, the text is rejected as ambiguous.
//
// The error is a *[ParseError] if the text is not a move, and an *[IllegalError] if the move is not legal. Show the
// player its Msg or its Reason, respectively.
//
// After a move, the same text can mean other cards. To retry, send the same Action again, or use Host.SubmitText.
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
	kind, verb := KindPlay, words[0]
	switch {
	case verb.Is("pass") && len(words) > 1:
		return Action{}, words[1].Fail(cards.CodeTrailing, "follows a pass, which has no cards")
	case verb.Is("pass"):
		return Pass(v.seat), nil
	case verb.Is("play"):
		words = words[1:]
	case verb.Is("return", "give"):
		kind, words = KindReturn, words[1:]
	case v.phase == Returning:
		kind = KindReturn
	}
	set, err := v.selectCards(words, false)
	a := Action{kind, v.seat, set}
	for _, word := range words {
		if !word.Is("dd") || word.Text == "Dd" {
			continue
		}
		set, pairErr := v.selectCards(words, true)
		switch pair := (Action{kind, v.seat, set}); {
		case pairErr != nil || v.Check(pair) != nil:
			return a, err
		case err == nil && v.Check(a) == nil:
			return Action{}, word.Fail(cards.CodeUnknown, "is ambiguous: write Qd for the queen of diamonds or QQ for two queens")
		default:
			return pair, nil
		}
	}
	return a, err
}

// selectCards returns the cards that some words name. If twoQueens is set, the word dd is two ranks, not one card.
func (v View) selectCards(words []notation.Word, twoQueens bool) (cards.Set, error) {
	var named cards.Set
	var counts [cards.NumRanks + 1]int // by rank, with or without a suit
	for _, word := range words {
		rest := word.Text
		if word.Is("jack", "queen", "king", "ace") { // otherwise jack would be J, Ac and K
			rest = rest[:1]
		}
		if strings.Trim(rest, "dD") == "" && (len(rest) != 2 || twoQueens && rest != "Dd") {
			rest = strings.Repeat("Q", len(rest))
		}
		for rest != "" {
			var rank cards.Rank
			var card cards.Card
			switch rank, card, rest = cutTypedCard(rest); {
			case rank == 0:
				return 0, word.Fail(cards.CodeUnknown, "is not a card or a rank: write a move as 5c 5d, 5 5, K or pass")
			case named.Has(card):
				return 0, word.Fail(cards.CodeTwice, "repeats a card")
			case counts[rank] == cards.NumSuits:
				return 0, word.Fail(cards.CodeRange, "makes five cards of one rank")
			}
			named = named.With(card)
			counts[rank]++
		}
	}
	for rank := cards.Three; rank <= cards.Two; rank++ {
		// Cards that are not held make up any shortfall, so that Check finds the first reason that applies.
		for _, source := range [...]cards.Set{v.hand, cards.Deck} {
			named |= lowest(source.OfRank(rank)&^named, counts[rank]-named.OfRank(rank).Len())
		}
	}
	return named, nil
}

// cutTypedCard reads the rank at the start of text and, if a suit follows, the card. Each is 0 if there is none.
func cutTypedCard(text string) (rank cards.Rank, card cards.Card, rest string) {
	_, size := utf8.DecodeRuneInString(text)
	if strings.HasPrefix(text, "10") {
		size = len("10")
	}
	_, suitSize := utf8.DecodeRuneInString(text[size:])
	if card, err := cards.ParseCard(text[:size+suitSize]); err == nil {
		return card.Rank(), card, text[size+suitSize:]
	}
	club, _ := cards.ParseCard(text[:size] + cards.Clubs.String()) // 0 on error
	return club.Rank(), 0, text[size:]
}
