package presidenttest

import (
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// Rules generates valid rules with one to three rounds. Half of the results have house rules (H1 to H6), split evenly
// between a single rule and an arbitrary combination.
//
// With a nil pick, every call returns the same rules.
func Rules(pick func(n int) int) president.Rules {
	r := president.Rules{
		Players: president.MinPlayers + cards.Pick(pick, president.MaxPlayers-president.MinPlayers+1),
		Rounds:  1 + cards.Pick(pick, 3), Revolution: cards.Pick(pick, 2) == 0, Leader: president.Leader(cards.Pick(pick, 3)),
	}
	house := []func(){
		func() { r.Opener = president.OpenerThree },
		func() { r.Reenter = true },
		func() { r.Equal = president.EqualAnswers + president.Equal(cards.Pick(pick, 2)) },
		func() { r.Enders = enders[cards.Pick(pick, len(enders))] },
		func() { r.Penalty = true },
		func() { r.Exchange = president.ExchangeOne + president.Exchange(cards.Pick(pick, 2)) },
	}
	if isOfficial := cards.Pick(pick, 2) == 0; isOfficial {
		return r
	}
	if hasSingleRule := cards.Pick(pick, 2) == 0; hasSingleRule {
		enable := oneOf(pick, house...)
		enable()
		return r
	}
	for _, enable := range house {
		if cards.Pick(pick, 2) == 1 {
			enable()
		}
	}
	return r
}

// Sets of trick-ending ranks.
var (
	threes         = cards.RanksOf(cards.Three)
	twos           = cards.RanksOf(cards.Two)
	eights         = cards.RanksOf(cards.Eight)
	eightsAndTwos  = cards.RanksOf(cards.Eight, cards.Two)
	fivesTensKings = cards.RanksOf(cards.Five, cards.Ten, cards.King)
	allRanks       = cards.Ranks((1 << cards.NumRanks) - 1)
)

// enders lists common choices of trick-ending ranks, and some unusual ones.
var enders = [...]cards.Ranks{threes, twos, eights, eightsAndTwos, fivesTensKings, allRanks}
