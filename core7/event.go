package core7

import "github.com/cardverse/rules/cards"

// EventKind is the kind of an [Event] and of an [Observation]. The zero EventKind means none.
type EventKind uint8

const (
	Chosen    EventKind = 1 + iota // a seat has chosen its hand (C3)
	Locked                         // a seat has locked a card (C4)
	Revealed                       // both cards of a round are turned face up (C4 to C9)
	Discarded                      // the loser of a round has discarded (C8)
	Ended                          // the match is over (C10 to C16)
)

var eventName = [...]string{"none", "chosen", "locked", "revealed", "discarded", "ended"}

// String returns the name of the kind, as in revealed.
func (k EventKind) String() string {
	if int(k) >= len(eventName) {
		return eventName[0]
	}
	return eventName[k]
}

// Event describes one effect of an action. It includes hidden cards, so keep it in trusted code and send players
// [Event.For]. An Event prints only public information and cannot be marshaled as JSON or XML. As with [State], fmt
// and slog's text handler bypass this protection in an unexported struct field.
//
// To store or publish events, use e.For(e.Seat()), which omits nothing. See the example EventStore of package president.
type Event struct {
	kind   EventKind
	seat   cards.Seat
	color  Color
	hand   Hand
	number uint8
	round  Round
	result packedResult
}

// packedResult is a Result in three bytes. It keeps Events small, since allocating them is much of Apply's time.
type packedResult struct {
	winner cards.Seat
	by     Clause
	wins   wins
}

func (r packedResult) unpack() Result {
	return Result{Winner: r.winner, By: r.by, Wins: [NumSeats]int{r.wins.of(0), r.wins.of(1)}}
}

// Kind returns the kind of the event.
func (e Event) Kind() EventKind { return e.kind }

// Seat returns the seat that chose, locked or discarded, or cards.Nobody.
func (e Event) Seat() cards.Seat { return e.seat }

// Color returns the color that was locked or discarded, or 0.
func (e Event) Color() Color { return e.color }

// Hand returns the hand that was chosen, or an empty one.
func (e Event) Hand() Hand { return e.hand }

// Round returns the round that was revealed and its 1-based number. For other kinds of event, the number is 0 and the
// round is empty.
func (e Event) Round() (number int, r Round) { return int(e.number), e.round }

// Result returns the result of an Ended event, or the zero Result for other kinds.
func (e Event) Result() Result { return e.result.unpack() }

// Observation is an [Event] redacted for one seat. Fields that do not apply to its Kind are zero, or cards.Nobody for
// its seat fields. It is comparable.
type Observation struct {
	Kind   EventKind
	Seat   cards.Seat // Chosen, Locked, Discarded: who
	Hand   Hand       // Chosen: the hand, for its owner only
	Color  Color      // Locked: the card, for its owner only; Discarded: the card
	Number int        // Revealed: the number of the round, from 1
	Round  Round      // Revealed: the cards and the winner; ignore it for other kinds
	Result Result     // Ended: the result; otherwise zero
}

// For redacts the event for a seat (C18), removing the opponent's hand and lock. An unknown seat is treated as a
// spectator.
//
// This is the only place where events are redacted: any field that it does not copy stays hidden.
func (e Event) For(seat cards.Seat) (o Observation) {
	o.Kind, o.Seat = e.kind, e.seat
	switch own := isPlayer(seat) && seat == e.seat; e.kind {
	case Chosen:
		if own {
			o.Hand = e.hand
		}
	case Locked:
		if own {
			o.Color = e.color
		}
	case Revealed:
		o.Number, o.Round = int(e.number), e.round
	case Discarded:
		o.Color = e.color
	case Ended:
		o.Result = e.result.unpack()
	}
	return o
}

// Public reports whether every seat observes the event as a spectator does (C18), so one observation can be broadcast.
func (e Event) Public() bool { return e.kind != Chosen && e.kind != Locked }

// maxEvents is the maximum number of events per action. The last lock of a match produces Locked, Revealed and Ended.
const maxEvents = 3

// numEvents returns the number of events that appendEvents appends for an action that led from s to next.
func (s State) numEvents(next State) int {
	n := 1 + next.pile.count() - s.pile.count()
	if next.phase == Over {
		n++
	}
	return n
}

// appendEvents appends the events of the action a, which led from s to next.
func (s State) appendEvents(list []Event, a Action, next State) []Event {
	switch a.kind {
	case KindChoose:
		list = append(list, Event{kind: Chosen, seat: a.seat, hand: a.hand})
	case KindLock:
		list = append(list, Event{kind: Locked, seat: a.seat, color: a.color})
	case KindDiscard:
		list = append(list, Event{kind: Discarded, seat: a.seat, color: a.color})
	}
	if n := next.pile.count(); n > s.pile.count() {
		list = append(list, Event{kind: Revealed, seat: cards.Nobody, number: uint8(n), round: next.round(n - 1)})
	}
	if next.phase == Over {
		result, _ := next.Result()
		list = append(list, Event{kind: Ended, seat: cards.Nobody, result: packedResult{result.Winner, result.By, next.wins}})
	}
	return list
}
