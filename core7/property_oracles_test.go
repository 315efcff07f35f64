package core7_test

import (
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
)

// This file contains the test oracles of property_test.go: it restates rules independently of the engine.

// firstClauseThatApplies derives the result from the cards alone. It returns the zero Result if no clause applies.
func firstClauseThatApplies(s core7.State) core7.Result {
	if s.NumRounds() == 0 {
		return core7.Result{}
	}
	var wins, grays [2]int
	var final core7.Round
	latestWinner := cards.Nobody // of the newest round that was no tie
	for final = range s.Rounds() {
		if winner := winnerByColor(s.Rules(), final.Played); winner != cards.Nobody {
			wins[winner]++
			latestWinner = winner
		}
		for seat, color := range final.Played {
			if color == core7.Gray {
				grays[seat]++
			}
		}
	}
	finalWinner := winnerByColor(s.Rules(), final.Played)
	hasCards := [2]bool{s.Hand(0).Len() > 0, s.Hand(1).Len() > 0}
	discardDue := finalWinner != cards.Nobody && hasCards[1-finalWinner] && final.Discarded == 0 // C8

	threeWins := onlySeat(wins[0] == 3, wins[1] == 3)
	onlyHolder := onlySeat(hasCards[0], hasCards[1])
	notGray := onlySeat(final.Played[0] != core7.Gray, final.Played[1] != core7.Gray)
	fewerGrays := onlySeat(grays[0] < grays[1], grays[1] < grays[0])
	switch {
	case threeWins != cards.Nobody:
		return core7.Result{By: core7.C10, Winner: threeWins, Wins: wins}
	case discardDue, hasCards[0] && hasCards[1]:
		return core7.Result{}
	case onlyHolder != cards.Nobody:
		return core7.Result{By: core7.C11, Winner: onlyHolder, Wins: wins}
	case finalWinner != cards.Nobody: // from here on, both hands are empty (C12)
		return core7.Result{By: core7.C13, Winner: finalWinner, Wins: wins}
	case notGray != cards.Nobody:
		return core7.Result{By: core7.C14, Winner: notGray, Wins: wins}
	case latestWinner != cards.Nobody:
		return core7.Result{By: core7.C15, Winner: latestWinner, Wins: wins}
	case s.Rules().FewerGrays && fewerGrays != cards.Nobody: // after seven ties, every chosen card has been played
		return core7.Result{By: core7.C15, Winner: fewerGrays, Wins: wins}
	}
	return core7.Result{By: core7.C16, Winner: cards.Nobody, Wins: wins}
}

// winnerByColor returns the seat whose color beats the other (C2, C5), or cards.Nobody.
func winnerByColor(rules core7.Rules, played [2]core7.Color) cards.Seat {
	beats := [core7.Gray + 1]core7.Color{core7.Red: core7.Green, core7.Green: core7.Blue, core7.Blue: core7.Red}
	if rules.Cycle == core7.RedBlueGreen {
		beats = [core7.Gray + 1]core7.Color{core7.Red: core7.Blue, core7.Blue: core7.Green, core7.Green: core7.Red}
	}
	return onlySeat(beats[played[0]] == played[1], beats[played[1]] == played[0])
}

// onlySeat returns the seat whose condition holds, or cards.Nobody if both or neither do.
func onlySeat(seat0, seat1 bool) cards.Seat {
	switch {
	case seat0 == seat1:
		return cards.Nobody
	case seat0:
		return 0
	}
	return 1
}
