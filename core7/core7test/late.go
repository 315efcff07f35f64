package core7test

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
)

// The errors of [Late]. For invalid rules it returns the error from Rules.Validate.
var (
	ErrSeats  = errors.New("core7test: a round winner must be seat 0, seat 1, or cards.Nobody for a tie")
	ErrRounds = errors.New("core7test: these hands leave too few cards for the rounds played")
	ErrSizes  = errors.New("core7test: the hand sizes do not fit the winners: a seat spends one card per round and one more per loss")
	ErrEarly  = errors.New("core7test: the match would have ended before this position")
)

// Late builds a late position from the remaining hands and the winners of the decisive rounds so far, oldest first.
//
// The hand sizes determine the number of rounds, since a player plays one card per round and discards one after each
// loss (C7 to C9). Rounds missing from winners were ties and came first; cards.Nobody in winners inserts a tie at that
// position. Ties were gray against gray. Decisive rounds were won by red, against the color that it beats in the cycle,
// and all discards were gray.
//
// If the loser of the last round has one extra card, its discard is still due. Ended matches can be built too: a
// third Round Win (C10), one empty hand (C11), or two, where the last of winners decides by C13, and ties by C15 or
// C16. For C14 build a position with one card each and lock them.
//
// If the position is unreachable, the error is [ErrSeats], [ErrRounds], [ErrSizes] or [ErrEarly].
func Late(r core7.Rules, hands [core7.NumSeats]core7.Hand, winners ...cards.Seat) (core7.State, error) {
	if err := r.Validate(); err != nil {
		return core7.State{}, err
	}
	rounds, err := roundsNotation(r, hands, winners)
	if err != nil {
		return core7.State{}, err
	}
	s, err := core7.ParseState(fmt.Sprintf("core7/1 %v %v/%v -/- %v", r, hands[0], hands[1], rounds))
	if err != nil {
		return core7.State{}, ErrEarly
	}
	return s, nil
}

// roundsNotation returns the notation of a round history that leaves hands of the given sizes.
func roundsNotation(r core7.Rules, hands [core7.NumSeats]core7.Hand, winners []cards.Seat) (string, error) {
	lost := [core7.NumSeats]int{}
	for _, winner := range winners {
		switch winner {
		case 0, 1:
			lost[1-winner]++
		case cards.Nobody:
		default:
			return "", ErrSeats
		}
	}
	// The number of rounds implied by each hand size, assuming a discard after every loss.
	implied := [core7.NumSeats]int{}
	for seat, hand := range hands {
		implied[seat] = core7.HandSize - hand.Len() - lost[seat]
	}
	due := implied[0] != implied[1] // the last discard is still pending
	if due {
		if len(winners) == 0 || winners[len(winners)-1] == cards.Nobody {
			return "", ErrSizes
		}
		implied[1-winners[len(winners)-1]]++
		if implied[0] != implied[1] {
			return "", ErrSizes
		}
	}
	ties := implied[0] - len(winners)
	if ties < 0 {
		return "", ErrRounds
	}
	won := map[cards.Seat]string{0: "RG:X", 1: "GR:X", cards.Nobody: "XX"}
	if r.Cycle == core7.RedBlueGreen {
		won[0], won[1] = "RB:X", "BR:X"
	}
	rounds := slices.Repeat([]string{"XX"}, ties)
	for _, winner := range winners {
		rounds = append(rounds, won[winner])
	}
	text := strings.Join(rounds, ",")
	if due {
		text = strings.TrimSuffix(text, ":X")
	}
	if text == "" {
		text = "-"
	}
	return text, nil
}
