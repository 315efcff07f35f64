package ai_test

import (
	"context"
	"errors"
	"fmt"
	"log"
	"slices"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/arena"
	"github.com/cardverse/rules/cards"
)

// offer is a one-player game. Each of six rounds reveals a card from 1 to 10, and the player may keep at most two of
// them. Nothing is hidden, so the state is also the view.
type offer struct {
	rounds, card, kept, points int
	viewer                     cards.Seat // 0, except in the view of a spectator
}

// move reveals a card, keeps it (1) or declines it (0). It is also the event type.
type move struct {
	by cards.Seat
	n  int
}

var keep, decline = move{0, 1}, move{0, 0}

func (m move) By() cards.Seat      { return m.by }
func (m move) For(cards.Seat) move { return m }

func (s offer) Pending() cards.Seats {
	switch {
	case s.card > 0:
		return cards.SeatsOf(0)
	case s.rounds < 6 && s.kept < 2:
		return cards.SeatsOf(cards.Chance)
	}
	return 0
}

var errIllegal = errors.New("illegal move")

func (s offer) Next(m move) (offer, error) {
	switch {
	case !s.Pending().Has(m.by):
		return s, errIllegal
	case m.by == cards.Chance && m.n >= 1 && m.n <= 10:
		s.rounds++
		s.card = m.n
	case m == keep:
		s.kept++
		s.points += s.card
		s.card = 0
	case m == decline:
		s.card = 0
	default:
		return s, errIllegal
	}
	return s, nil
}

func (s offer) Apply(m move) (offer, []move, error) {
	next, err := s.Next(m)
	if err != nil {
		return s, nil, err
	}
	return next, []move{m}, nil
}

func (s offer) View(seat cards.Seat) offer {
	if seat != 0 {
		s.viewer = cards.Spectator
	}
	return s
}

func (s offer) Seat() cards.Seat { return s.viewer }

func (s offer) AppendLegal(list []move) []move {
	if !s.Pending().Has(s.viewer) {
		return list
	}
	return append(list, keep, decline)
}

func (s offer) Check(m move) error {
	if !slices.Contains(s.AppendLegal(nil), m) {
		return errIllegal
	}
	return nil
}

func (s offer) Sample(func(int) int) offer {
	s.viewer = 0
	return s
}

// turn returns the chance seat's action, which reveals a card.
func (s offer) turn(pick func(n int) int) []move {
	return []move{{cards.Chance, 1 + cards.Pick(pick, 10)}}
}

// newLookaheadSearch returns a search that simulates future cards. Without Deal it would always keep the first two.
func newLookaheadSearch(pick func(n int) int) ai.Bot[offer, move, move] {
	return ai.Search[offer, offer, move, move, move]{
		Pick: pick, Worlds: 50, Deal: offer.turn,
		Play:  func(offer) move { return move{0, cards.Pick(pick, 2)} },
		Value: func(s offer, _ cards.Seat) int { return s.points },
	}
}

// With Deal set, rollouts continue through future deals. Two random cards
// average 11 points; the search scores more by waiting for high ones.
func ExampleSearch_deal() {
	matches := arena.Arena[offer, offer, move, move, move]{
		Deal: offer.turn, Deals: 500,
		Score: func(s offer) []arena.Score { return []arena.Score{{Points: s.points}} },
		Seats: []arena.Entrant[offer, move, move]{{Name: "patient", New: newLookaheadSearch}},
	}
	report, err := matches.Run(context.Background())
	if err != nil {
		log.Fatal(err)
	}
	mean, _ := report.Mean(0)
	fmt.Printf("%.1f points\n", mean)
	// Output: 14.7 points
}
