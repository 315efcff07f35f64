package core7test

import (
	"math/bits"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
)

// effects is the set of rules that take effect on one reveal or discard, and of the circumstances that could alter them.
// Ports tend to have bugs where two of them coincide, especially where two end conditions apply at once.
type effects uint32

const (
	reversedCycle  effects = 1 << iota // C2
	seat1First                         // C4: seat 1 locked first
	seat0Wins                          // C5: seat 0 wins the round
	seat1Wins                          // C5
	sameColor                          // C5
	oneGray                            // C5, C14
	bothGray                           // C5, C15
	discards                           // C8
	thirdWin                           // C10
	winnerEmpty                        // C11: the winner of the round has no cards left
	loserEmpty                         // C8, C11
	oneEmpty                           // C11
	bothEmpty                          // C12
	loserWonLatest                     // C15: the loser of the match won the latest earlier round that was not a tie
	loserWonFirst                      // C15: the loser of the match won the first such round
	onlyTiesBefore                     // C16: the match ends, and all earlier rounds were ties

	// These occur only under FewerGrays.
	graysDecide    // C15: the seat with fewer grays wins
	equalGrays     // C16: the match is still a draw
	graysOverruled // C14, C15: the seat with fewer grays loses after a final tie

	numEffects = iota
)

var effectName = [numEffects]string{
	"the other cycle", "seat 1 locks first", "seat 0 wins the round", "seat 1 wins the round", "a tie of one color", "one gray card",
	"two gray cards", "a discard", "a third Round Win", "the round's winner has no cards", "the round's loser has no cards",
	"one empty hand", "two empty hands", "the match's loser won the latest earlier round", "the match's loser won the first round",
	"only ties before", "fewer grays win", "equally many grays", "the match's loser chose fewer grays",
}

// when returns e if the condition holds, and otherwise no effects.
func (e effects) when(condition bool) effects {
	if condition {
		return e
	}
	return 0
}

// effectsOf returns the effects of a legal action, given the states before and after it.
func effectsOf(before core7.State, a core7.Action, after core7.State) effects {
	if after.NumRounds() == before.NumRounds() && a.Kind() != core7.KindDiscard {
		return 0
	}
	first, latest := cards.Nobody, cards.Nobody
	round := core7.Round{Winner: cards.Nobody}
	// The loop lags one round behind, so that round ends as the last round, and first and latest are winners of earlier ones.
	for next := range after.Rounds() {
		if round.Winner != cards.Nobody {
			latest = round.Winner
			if first == cards.Nobody {
				first = latest
			}
		}
		round = next
	}
	empty := [...]bool{after.Hand(0).Len() == 0, after.Hand(1).Len() == 0}
	gray := [...]bool{round.Played[0] == core7.Gray, round.Played[1] == core7.Gray}
	e := reversedCycle.when(after.Rules().Cycle == core7.RedBlueGreen) | seat1First.when(a.Kind() == core7.KindLock && a.Seat() == 0) |
		sameColor.when(round.Played[0] == round.Played[1] && !gray[0]) | oneGray.when(gray[0] != gray[1]) | bothGray.when(gray[0] && gray[1]) |
		discards.when(a.Kind() == core7.KindDiscard) | oneEmpty.when(empty[0] != empty[1]) | bothEmpty.when(empty[0] && empty[1])
	if w := round.Winner; w != cards.Nobody {
		e |= seat0Wins<<w | thirdWin.when(after.Wins(w) == 3) | winnerEmpty.when(empty[w]) | loserEmpty.when(empty[1-w])
	}
	if result, over := after.Result(); over {
		if latest == cards.Nobody {
			e |= onlyTiesBefore
		} else {
			e |= loserWonLatest.when(latest != result.Winner) | loserWonFirst.when(first != result.Winner)
		}
		e |= fewerGraysEffect(after, result)
	}
	return e
}

// fewerGraysEffect returns the part that Rules.FewerGrays had in the result of a match.
func fewerGraysEffect(end core7.State, result core7.Result) effects {
	switch {
	case !end.Rules().FewerGrays || result.By < core7.C14:
		return 0
	case result.Draw():
		return equalGrays
	case result.By == core7.C15 && end.Wins(result.Winner) == 0:
		return graysDecide
	case result.Winner == 0:
		return graysOverruled.when(extraGrays(end) > 0)
	}
	return graysOverruled.when(extraGrays(end) < 0)
}

// names lists the names of the effects.
func (e effects) names() (list []string) {
	for ; e != 0; e &= e - 1 {
		list = append(list, effectName[bits.TrailingZeros32(uint32(e))])
	}
	return list
}
