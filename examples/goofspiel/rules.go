// Package goofspiel is a minimal game without records, intended as a template for your own. The file rules.go implements
// the interfaces of package cards/game, which is enough for a Host, the generic bots and the arena. The other files add
// safe printing, JSON and narration. See "Adding a game" in examples/README.md.
//
// Two players each hold the cards 1 to 4. In round n, both secretly bid a card. The higher bid wins n points, a tie
// scores nothing, and both cards are discarded.
package goofspiel

import (
	"errors"

	"github.com/cardverse/rules/cards"
)

const (
	seats  = 2
	rounds = 4
)

// State is the full state of a match, including hidden bids.
type State struct {
	hands  [seats]hand
	bids   [seats]int // in this round; 0 for none yet
	points [seats]int
}

// hand holds a seat's remaining cards. A bid stays in it until both bids are revealed.
type hand [rounds]bool

func (h hand) has(card int) bool { return card >= 1 && card <= len(h) && h[card-1] }

func (h hand) size() (n int) {
	for _, left := range h {
		if left {
			n++
		}
	}
	return n
}

// New returns the initial state.
func New() State {
	return State{hands: [seats]hand{{true, true, true, true}, {true, true, true, true}}}
}

// Points returns the points of a seat, 0 for an unknown one.
func (s State) Points(seat cards.Seat) int {
	if seat < 0 || seat >= seats {
		return 0
	}
	return s.points[seat]
}

// round counts from 1; it is 5 when the match is over.
func (s State) round() int { return rounds + 1 - s.hands[0].size() }

// Action is a bid.
type Action struct {
	seat cards.Seat
	card int
}

// Bid returns the action in which seat bids a card, 1 to 4.
func Bid(seat cards.Seat, card int) Action { return Action{seat, card} }

// By returns the bidding seat.
func (a Action) By() cards.Seat { return a.seat }

// ErrBid is the error for every illegal action.
var ErrBid = errors.New("goofspiel: illegal bid: bid once per round, with a card still in hand")

// Pending returns the seats that have yet to bid in this round.
func (s State) Pending() (pending cards.Seats) {
	for seat, bid := range s.bids {
		if bid == 0 && s.round() <= rounds {
			pending = pending.With(cards.Seat(seat))
		}
	}
	return pending
}

// Next returns the state after a bid. The error is [ErrBid].
func (s State) Next(a Action) (State, error) {
	if !s.Pending().Has(a.seat) || !s.hands[a.seat].has(a.card) {
		return s, ErrBid
	}
	s.bids[a.seat] = a.card
	if s.bids[0] == 0 || s.bids[1] == 0 {
		return s, nil
	}
	switch round := s.round(); {
	case s.bids[0] > s.bids[1]:
		s.points[0] += round
	case s.bids[0] < s.bids[1]:
		s.points[1] += round
	}
	s.hands[0][s.bids[0]-1], s.hands[1][s.bids[1]-1] = false, false
	s.bids = [seats]int{}
	return s, nil
}

// Apply is like Next but also returns the resulting events.
func (s State) Apply(a Action) (State, []Event, error) {
	next, err := s.Next(a)
	if err != nil {
		return s, nil, err
	}
	bids := s.bids
	bids[a.seat] = a.card
	return next, []Event{{a.seat, bids}}, nil
}

// Event records a bid. The card is hidden from other seats until both players have bid.
type Event struct {
	seat cards.Seat
	bids [seats]int
}

// Observation is a bid as one seat saw it.
type Observation struct {
	Seat cards.Seat `json:"seat"` // the bidder
	Bids [seats]int `json:"bids"` // this round's bids, by seat; 0 if hidden or not yet made
}

// For returns what a seat sees of the bid.
func (e Event) For(seat cards.Seat) Observation {
	if e.bids[0] != 0 && e.bids[1] != 0 {
		return Observation{e.seat, e.bids}
	}
	return Observation{e.seat, redactedFor(e.bids, seat)}
}

// redactedFor hides every bid except the given seat's.
func redactedFor(bids [seats]int, seat cards.Seat) (own [seats]int) {
	if seat == 0 || seat == 1 {
		own[seat] = bids[seat]
	}
	return own
}

// View is the information visible to one seat. It shows whether the opponent has bid, but not which card.
type View struct {
	seat    cards.Seat
	visible State // with the viewer's bid only
	pending cards.Seats
}

// View returns the information visible to a seat.
func (s State) View(seat cards.Seat) View {
	if seat != 0 && seat != 1 {
		seat = cards.Spectator
	}
	v := View{seat, s, s.Pending()}
	v.visible.bids = redactedFor(s.bids, seat)
	return v
}

// Seat returns the viewer's seat.
func (v View) Seat() cards.Seat { return v.seat }

// Check returns [ErrBid] if the action is illegal for the viewer.
func (v View) Check(a Action) error {
	if a.seat != v.seat {
		return ErrBid
	}
	_, err := v.visible.Next(a)
	return err
}

// AppendLegal appends the bids that the seat can make, the lowest first.
func (v View) AppendLegal(dst []Action) []Action {
	for card := 1; card <= rounds; card++ {
		if a := Bid(v.seat, card); v.Check(a) == nil {
			dst = append(dst, a)
		}
	}
	return dst
}

// Sample returns a determinization: a random state consistent with the view.
func (v View) Sample(pick func(n int) int) State {
	s := v.visible
	for seat := range s.bids {
		if s.bids[seat] != 0 || v.pending.Has(cards.Seat(seat)) || s.round() > rounds {
			continue
		}
		var left []int
		for card := range rounds + 1 {
			if s.hands[seat].has(card) {
				left = append(left, card)
			}
		}
		s.bids[seat] = left[cards.Pick(pick, len(left))]
	}
	return s
}
