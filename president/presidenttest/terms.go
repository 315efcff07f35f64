package presidenttest

// This file names the conditions and seats that the generators share. They ask the engine, so the Model must not use them.

import (
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// isLead reports whether there is no set to beat.
func isLead(s *president.State) bool {
	top, _ := s.Top()
	return top == 0
}

// mustOpenWithThree reports whether the next set must contain the 3 of clubs, which is then the only card that Beats lists (H1).
func mustOpenWithThree(s *president.State) bool { return s.Beats().Len() == 1 }

// hasPenalty reports whether a seat has been penalized in a round in progress: nothing else takes the last place (H5).
func hasPenalty(places president.Places, players int) bool { return places.At(players) != cards.Nobody }

// hasHouseRules reports whether r differs from the official rules and their options.
func hasHouseRules(r president.Rules) bool {
	return r != president.Rules{Players: r.Players, Rounds: r.Rounds, Revolution: r.Revolution, Leader: r.Leader}
}

func isPlayOrPass(a president.Action) bool {
	return a.Kind() == president.KindPlay || a.Kind() == president.KindPass
}

// withSeat returns the same action for another seat.
func withSeat(a president.Action, seat cards.Seat) president.Action {
	switch a.Kind() {
	case president.KindDeal:
		return president.Deal(seat, a.Cards())
	case president.KindReturn:
		return president.Return(seat, a.Cards())
	case president.KindPlay:
		return president.Play(seat, a.Cards())
	}
	return president.Pass(seat)
}

func seatAfter(seat cards.Seat, players int) cards.Seat { return (seat + 1) % cards.Seat(players) }

func seatBefore(seat cards.Seat, players int) cards.Seat {
	n := cards.Seat(players)
	return (seat + n - 1) % n
}

// nextWithCards returns the next seat that holds cards.
func nextWithCards(s *president.State, players int, seat cards.Seat) cards.Seat {
	for range players {
		seat = seatAfter(seat, players)
		if s.Hand(seat) != 0 {
			return seat
		}
	}
	return cards.Nobody
}
