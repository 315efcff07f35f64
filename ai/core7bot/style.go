package core7bot

import (
	"github.com/cardverse/rules/ai/core7bot/exploit"
	"github.com/cardverse/rules/core7"
)

// style contains the parameters that distinguish Normal, Hard and Expert.
type style struct {
	// rainbow starts with three grays, one card of each color and one more colored card.
	rainbow bool
	// randomColors maps a number of randomly colored cards to the weight of each ordered
	// coloring. Three cards have 27 colorings and four have 81.
	randomColors map[int]int64
	// savesGray keeps a gray for the next-to-last round until a round has a winner.
	savesGray bool
	// delaysColors opens with gray half the time, then plays gray with probability 2/3
	// until a round has a winner.
	delaysColors bool
	// delaysGrays locks gray when two Round Wins ahead or sure to win, and otherwise not until a round has tied.
	delaysGrays bool
	// underFewerGrays, if not nil, replaces the style under Rules.FewerGrays.
	underFewerGrays *style
}

var (
	normal = style{rainbow: true}
	hard   = style{randomColors: map[int]int64{3: 3, 4: 1}, savesGray: true, underFewerGrays: &twoGrays}
	expert = style{randomColors: map[int]int64{3: 1}, savesGray: true, delaysColors: true, underFewerGrays: &twoGrays}

	// twoGrays is unexploitable under Rules.FewerGrays, where the draws that hard and expert rely on become losses.
	twoGrays = style{randomColors: map[int]int64{5: 1}, savesGray: true, delaysGrays: true}
)

// policy returns the style as a policy. Its moves depend on the rules, the seat's hand, both hand sizes and the Round
// Wins, which also determine whether a round has tied.
func (p style) policy() exploit.Policy { return exploit.Policy{Moves: p.moves, Recall: noRecall} }

// moves returns the weighted actions for a view.
func (p style) moves(v core7.View) []exploit.Share {
	if v.Rules().FewerGrays && p.underFewerGrays != nil {
		return p.underFewerGrays.moves(v)
	}
	list := uniform(v)
	if len(list) < 2 {
		return list
	}
	hand := v.Hand()
	held := [2]int{gray: hand.Count(core7.Gray), colored: hand.Len() - hand.Count(core7.Gray)}
	playable := p.playable(v, held)
	kept := list[:0]
	for _, share := range list {
		switch c := share.Action.Color(); {
		case v.Phase() == core7.Choosing:
			share.Weight = p.handWeight(share.Action.Hand())
		case c == core7.Gray:
			// The weights of the colors add up to playable[colored]*held[colored]. Gray needs the same factor, so that
			// the odds are playable[gray] to playable[colored].
			share.Weight = int64(playable[gray] * held[colored])
		default: // each colored card is equally likely
			share.Weight = int64(playable[colored] * hand.Count(c))
		}
		if share.Weight > 0 {
			kept = append(kept, share)
		}
	}
	return kept
}

// handWeight returns the weight of a starting hand.
func (p style) handWeight(hand core7.Hand) int64 {
	if p.rainbow {
		if hand.Count(core7.Gray) == 3 && hand.Has(core7.Red) && hand.Has(core7.Green) && hand.Has(core7.Blue) {
			return 1
		}
		return 0
	}
	n, ways := orderings(hand)
	return p.randomColors[n] * ways
}

// orderings returns the number of colored cards in a hand, and the number of their distinct orders: the multinomial
// coefficient n! / (red! green! blue!).
func orderings(hand core7.Hand) (n int, ways int64) {
	ways = 1
	for c := core7.Red; c <= core7.Blue; c++ {
		for k := range hand.Count(c) {
			n++
			ways = ways * int64(n) / int64(k+1)
		}
	}
	return n, ways
}

// Cards are classified as gray or colored.
const (
	gray = iota
	colored
)

// playable returns how many gray and colored cards may be played now, each with equal probability. Discards are gray,
// unless that gives up a sure win. Otherwise one colored card is kept for the last round, where it beats gray (C14), and
// the leading player keeps a gray to tie the round before, so that the opponent runs out of cards (C11).
func (p style) playable(v core7.View, held [2]int) [2]int {
	own, other := v.Seat(), 1-v.Seat()
	decided := v.Wins(0)+v.Wins(1) > 0
	switch {
	case held[gray] == 0 || held[colored] == 0:
		return held
	case v.Phase() == core7.Discarding && mustDiscardColor(held, v.Count(other)):
		return [2]int{colored: 1}
	case v.Phase() == core7.Discarding:
		return [2]int{gray: 1}
	case p.delaysGrays && (v.Wins(own)-v.Wins(other) == 2 || winsByTies(held, v.Count(other))):
		return [2]int{gray: 1}
	case p.delaysGrays && v.NumRounds() == v.Wins(own)+v.Wins(other): // no round has tied
		return [2]int{colored: 1}
	}
	n := held
	n[colored]--
	if v.Count(own) > v.Count(other) || p.savesGray && !decided {
		n[gray]--
	}
	if n == [2]int{} {
		return [2]int{gray: 1}
	}
	isDelaying := p.delaysColors && !decided && n[gray] > 0 && n[colored] > 0
	if !isDelaying {
		return n
	}
	// These are fixed odds rather than numbers of cards.
	if v.Hand().Len() == core7.HandSize {
		return [2]int{gray: 1, colored: 1}
	}
	return [2]int{gray: 2, colored: 1}
}

// winsByTies reports whether a hand is sure to win, because it can tie each of the opponent's cards with a gray and
// have a card left (C11).
func winsByTies(held [2]int, opponentCards int) bool {
	return held[gray] >= opponentCards && held[gray]+held[colored] > opponentCards
}

// mustDiscardColor reports whether a hand wins by ties after discarding a colored card, but not after discarding a gray.
func mustDiscardColor(held [2]int, opponentCards int) bool {
	withoutColor, withoutGray := held, held
	withoutColor[colored]--
	withoutGray[gray]--
	return winsByTies(withoutColor, opponentCards) && !winsByTies(withoutGray, opponentCards)
}
