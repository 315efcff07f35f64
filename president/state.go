package president

import (
	"github.com/cardverse/rules/cards"
)

// State is a position in a match of President. It contains all hidden cards, so keep it in trusted code and send
// players a [View]. [New] returns the initial state and [State.Apply] its successors. A State is a value: it can be
// copied, used as a map key and shared between goroutines. The zero State rejects every action.
//
// Two states are == if they have the same rules, round, phase, hands, cards played by each seat in this round, current
// trick, rank order, places in this and the previous round, points and exchange. A State does not record the order of
// returns, how played cards were grouped, or who won earlier rounds.
//
// A State prints only public information and cannot be marshaled as JSON or XML; use [State.Notation] to save it.
// Package fmt and slog's text handler bypass this protection for a State in an unexported struct field, so use an exported
// field or a pointer, or give the struct a String method. Diffs from testify and go-cmp always show hidden cards.
type State struct {
	progress
	board
	locations locations
	exchange  exchange
}

// board and progress are the public part of a match (P27), shared by State and View. Both embed them directly, because
// go/doc omits methods that are promoted through two unexported types.

// board contains the rules, the round number and the results so far.
type board struct {
	points     [MaxPlayers]uint16 // totals of the completed rounds
	places     Places             // the places of this round; kept until the next deal
	previous   Places             // the places of the previous round; empty in the first
	house      house              // 0 under the official rules
	rounds     uint16             // Rules.Rounds
	round      uint16             // the current round; it increases with the first hand dealt
	players    uint8              // Rules.Players
	leader     Leader             // Rules.Leader
	revolution bool               // Rules.Revolution
	dealt      uint8              // the number of hands dealt so far, while dealing
}

// progress is the state of play within a round. The fields active, owes and beats are derived from the rest of the
// state, as is turn except on a lead; they are stored to keep queries fast. The fields are grouped into structs of at
// most four, which the compiler keeps in registers, so value receivers copy nothing.
type progress struct {
	trick
	trickSeats
	turnState
}

// trick contains the set to beat and the ranks that may be played.
type trick struct {
	top   cards.Set // 0 on a lead
	beats cards.Set // the cards of all playable ranks; 0 outside the Playing phase
}

// trickSeats records each seat's status in the current trick.
type trickSeats struct {
	owner   cards.Seat // the seat that played top; 0 on a lead
	active  seatBits   // the seats that still hold cards; 0 outside the Playing phase
	passed  seatBits   // the seats that passed in this trick; with Rules.Reenter, since the last set
	skipped seatBits   // at most one seat, skipped until the next set is played (H3)
}

// turnState contains the phase, the pending seats and the rank order.
type turnState struct {
	phase    Phase
	turn     cards.Seat // the seat to play; 0 outside the Playing phase
	owes     seatBits   // the seats that must still return cards
	reversed bool       // the order is reversed
}

// Phase identifies the kind of action that a match is waiting for. Only the zero State has the zero Phase.
type Phase uint8

const (
	Dealing   Phase = 1 + iota // the chance seat deals the hands of a round (P3)
	Returning                  // president and vice-president choose what to return (P24)
	Playing                    // players play sets of cards or pass (P7 to P12)
	Over                       // the match has ended (P21)
)

// valid reports whether p is one of the phases above, as in every State but the zero one.
func (p Phase) valid() bool { return Dealing <= p && p <= Over }

var phaseName = [...]string{"invalid", "dealing", "returning", "playing", "over"}

// String returns the name of the phase: dealing, returning, playing or over.
func (p Phase) String() string {
	if int(p) >= len(phaseName) {
		return phaseName[0]
	}
	return phaseName[p]
}

// New returns the initial state of a match, in which the chance seat must deal before any player can act; see
// [State.Shuffled]. For invalid rules it returns the [Reason] from [Rules.Validate].
func New(r Rules) (State, error) {
	if err := r.Validate(); err != nil {
		return State{}, err
	}
	s := State{board: boardOf(r)}
	s.phase = Dealing
	return s, nil
}

// boardOf returns an empty board with the given rules.
func boardOf(r Rules) board {
	return board{
		players: uint8(r.Players), rounds: uint16(r.Rounds), leader: r.Leader, revolution: r.Revolution, house: houseOf(r),
	}
}

// isPlayer reports whether a seat is one of the match's players.
func (b *board) isPlayer(seat cards.Seat) bool { return uint8(seat) < b.players }

// Rules returns the rules of the match.
func (b board) Rules() Rules {
	r := Rules{Players: int(b.players), Rounds: int(b.rounds), Revolution: b.revolution, Leader: b.leader}
	if b.house != 0 {
		b.house.unpack(&r)
	}
	return r
}

// Phase returns the current phase.
func (p progress) Phase() Phase { return p.phase }

// Round returns the round number (P21). It starts at 0 and increases with the first Deal of each round.
func (b board) Round() int { return int(b.round) }

// Reversed reports whether the order of ranks is reversed (P13 to P15).
func (p progress) Reversed() bool { return p.reversed }

// Top returns the set to beat and the seat that played it. If there is none, it returns the empty set and cards.Nobody.
func (p progress) Top() (cards.Set, cards.Seat) {
	if p.top == 0 {
		return 0, cards.Nobody
	}
	return p.top, p.owner
}

// Beats returns all cards of the currently playable ranks, regardless of who holds them. This is the whole deck on a
// lead, only the 3 of clubs when it must open the match (H1), and empty outside the Playing phase.
func (p progress) Beats() cards.Set { return p.beats }

// Turn returns the seat that is to play, or cards.Nobody in phases other than Playing.
func (p progress) Turn() cards.Seat {
	if p.phase != Playing {
		return cards.Nobody
	}
	return p.turn
}

// Passed returns the seats that have passed in the trick (P9); with Rules.Reenter, since the last set was played (H2).
func (p progress) Passed() cards.Seats { return cards.Seats(p.passed) }

// Skipped returns the seat that was skipped after a play of equal rank (H3), or cards.Nobody.
func (p progress) Skipped() cards.Seat {
	if p.skipped == 0 {
		return cards.Nobody
	}
	return p.skipped.only()
}

// Places returns the places taken so far in this round or, between rounds, in the round just ended (P18).
func (b board) Places() Places { return b.places }

// Role returns the role that a seat earned in the last completed round (P19). In the first round nobody has
// one.
func (b board) Role(seat cards.Seat) Role {
	return RoleOf(b.completedPlaces().Of(seat), int(b.players))
}

// completedPlaces returns the places of the last completed round. They are empty during the first round.
func (b *board) completedPlaces() Places {
	if b.places.Len() == int(b.players) {
		return b.places
	}
	return b.previous
}

// Points returns the points of a seat over the rounds that have ended (P20).
func (b board) Points(seat cards.Seat) int {
	if !b.isPlayer(seat) {
		return 0
	}
	return int(b.points[seat])
}

// Pending returns the seats that may act: the chance seat during the deal (see [State.Shuffled]), the seats that must
// return cards during the exchange (P24), or the seat whose turn it is. It is empty when the match is over.
func (p progress) Pending() cards.Seats {
	switch p.phase {
	case Dealing: // P3
		return cards.Seats(0).With(cards.Chance)
	case Returning: // P24
		return cards.Seats(p.owes)
	case Playing:
		return cards.Seats(bit(p.turn))
	}
	return 0
}

// Hand returns the cards of a seat. When a round has ended, the seat that did not go out keeps its cards until the next
// deal (P18).
func (s State) Hand(seat cards.Seat) cards.Set {
	if !s.isPlayer(seat) {
		return 0
	}
	return s.locations.hand(seat)
}

// Shown returns the cards that a seat has played in this round or, between rounds, in the round just ended.
func (s State) Shown(seat cards.Seat) cards.Set {
	if !s.isPlayer(seat) {
		return 0
	}
	return s.locations.shown(seat)
}
