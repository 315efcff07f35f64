package president

import "github.com/cardverse/rules/cards"

// EventKind is the kind of an [Event] and of an [Observation]. The zero EventKind means none.
type EventKind uint8

const (
	Dealt      EventKind = 1 + iota // a seat has been dealt its hand (P3)
	Gave                            // a seat gave its best cards in the exchange (P22)
	Returned                        // a seat returned cards in the exchange (P24)
	Began                           // the first trick of a round begins (P4, P5)
	Played                          // a seat has played a set of cards (P7, P8)
	Passed                          // a seat has passed (P8)
	Revolution                      // a set of four has reversed the order (P13, P14)
	WentOut                         // a seat has played its last card (P17)
	TrickEnded                      // nobody is eligible to follow the last set (P10), or its rank ends the trick (H4)
	RoundEnded                      // all seats but one are out (P18)
	Ended                           // the match is over (P21)
	Skipped                         // a seat is skipped after a play of equal rank (H3)

	numEvents
)

var eventName = [numEvents]string{"none", "dealt", "gave", "returned", "began", "played", "passed", "revolution", "went_out",
	"trick_ended", "round_ended", "ended", "skipped"}

// String returns the name of the kind, as in trick_ended.
func (k EventKind) String() string {
	if k >= numEvents {
		return eventName[0]
	}
	return eventName[k]
}

// Event describes one effect of an action. It includes hidden cards, so keep it in trusted code and send players
// [Event.For]. An Event prints only public information and cannot be marshaled as JSON or XML. As with [State], fmt
// and slog's text handler bypass this protection in an unexported struct field.
//
// To store or publish events, use e.For(e.Seat()), which omits nothing. See the example EventStore.
type Event struct {
	kind     EventKind
	seat     cards.Seat
	to       cards.Seat
	reversed bool
	number   uint16
	players  uint16
	cards    cards.Set
	places   Places
	points   [MaxPlayers]uint16
}

// Kind returns the kind of the event.
func (e Event) Kind() EventKind { return e.kind }

// Seat returns the seat that the event is about: the receiver for Dealt, the leader for Began, the winner for
// TrickEnded, the skipped seat for Skipped, and cards.Nobody for RoundEnded and Ended. For other kinds it returns the
// seat that gave, returned, played or passed.
func (e Event) Seat() cards.Seat { return e.seat }

// To returns the receiver for Gave and Returned, the next leader for TrickEnded, and cards.Nobody for other kinds.
func (e Event) To() cards.Seat { return e.to }

// Cards returns the cards dealt, given, returned or played, or the set whose rank ended the trick (H4), if any.
func (e Event) Cards() cards.Set { return e.cards }

// Number returns the number of the round that began or ended, or the place of the seat that went out, or 0.
func (e Event) Number() int { return int(e.number) }

// Reversed reports whether the order is reversed after a revolution.
func (e Event) Reversed() bool { return e.reversed }

// Places returns the places of the completed round for RoundEnded and Ended events, or the zero Places otherwise.
func (e Event) Places() Places { return e.places }

// Result returns the result of an Ended event, or the zero Result for other kinds.
func (e Event) Result() Result {
	if e.kind != Ended {
		return Result{}
	}
	return resultOf(int(e.players), e.places, e.points)
}

// Observation is an [Event] redacted for one seat. Fields that do not apply to its Kind are zero, or cards.Nobody for
// its seat fields. It is comparable.
type Observation struct {
	Kind     EventKind
	Seat     cards.Seat // the seat that the event is about; see Event.Seat
	To       cards.Seat // Gave, Returned: the receiver; TrickEnded: the next leader
	Cards    cards.Set  // see Event.Cards; empty for a deal or exchange in which the observer took no part
	Count    int        // the number of cards, even if Cards is redacted
	Number   int        // Began, RoundEnded: the number of the round, from 1; WentOut: the place
	Reversed bool       // Revolution: the order is now reversed
	Places   Places     // RoundEnded
	Result   Result     // Ended: the result; otherwise zero
}

// For redacts the event for a seat (P26, P27), removing cards dealt to or exchanged between other seats. An unknown
// seat is treated as a spectator.
//
// This is the only place where events are redacted: any field that it does not copy stays hidden.
func (e Event) For(seat cards.Seat) (o Observation) {
	o.Kind = e.kind
	o.Seat = e.seat
	o.To = e.to
	own := seat >= 0 && seat == e.seat
	switch e.kind {
	case Dealt:
		o.Count = e.cards.Len()
		if own { // P27
			o.Cards = e.cards
		}
	case Gave, Returned:
		o.Count = e.cards.Len()
		if own || seat >= 0 && seat == e.to { // P26
			o.Cards = e.cards
		}
	case Played, TrickEnded:
		o.Cards, o.Count = e.cards, e.cards.Len()
	case Began, WentOut:
		o.Number = int(e.number)
	case Revolution:
		o.Reversed = e.reversed
	case RoundEnded:
		o.Number, o.Places = int(e.number), e.places
	case Ended:
		o.Result = e.Result()
	}
	return o
}

// endedEvent returns the Ended event of a match that is over.
func (s *State) endedEvent() Event {
	return Event{
		kind: Ended, seat: cards.Nobody, to: cards.Nobody, players: uint16(s.players), places: s.places, points: s.points,
	}
}

// Public reports whether every seat observes the event as a spectator does (P26, P27), so one observation can be broadcast.
func (e Event) Public() bool { return e.kind != Dealt && e.kind != Gave && e.kind != Returned }

// maxEvents is the maximum number of events per action. The last play of a match can produce Played, Revolution,
// WentOut, RoundEnded and Ended.
const maxEvents = 5

// appendEvents appends the events of the action a, which led from s to next.
func (s *State) appendEvents(list []Event, a Action, effects actionEffects, next *State) []Event {
	switch a.kind {
	case KindDeal:
		list = append(list, Event{kind: Dealt, seat: a.seat, to: cards.Nobody, cards: a.cards})
		if next.phase == Returning {
			for _, p := range next.pairs() {
				if p.giver != cards.Nobody {
					list = append(list, Event{kind: Gave, seat: p.giver, to: p.taker, cards: next.exchange.gift(p)})
				}
			}
		}
	case KindReturn:
		list = append(list, Event{kind: Returned, seat: a.seat, to: s.partner(a.seat), cards: a.cards})
	case KindPass:
		list = append(list, Event{kind: Passed, seat: a.seat, to: cards.Nobody})
	case KindPlay:
		list = append(list, Event{kind: Played, seat: a.seat, to: cards.Nobody, cards: a.cards})
		if effects.revolution {
			list = append(list, Event{kind: Revolution, seat: a.seat, to: cards.Nobody, reversed: !s.reversed})
		}
		if place := next.places.Of(a.seat); place != 0 {
			list = append(list, Event{kind: WentOut, seat: a.seat, to: cards.Nobody, number: uint16(place)})
		}
	}
	if effects.skipped != 0 {
		list = append(list, Event{kind: Skipped, seat: effects.skipped.only(), to: cards.Nobody})
	}
	switch {
	case effects.trickEnded:
		list = append(list, Event{kind: TrickEnded, seat: effects.winner, to: next.turn})
		if s.house != 0 && s.endsTrick(a.cards) { // H4
			list[len(list)-1].cards = a.cards
		}
	case s.phase == Playing && next.phase != Playing:
		list = append(list, Event{
			kind: RoundEnded, seat: cards.Nobody, to: cards.Nobody, number: next.round, places: next.places,
		})
		if next.phase == Over {
			list = append(list, next.endedEvent())
		}
	case s.phase != Playing && next.phase == Playing:
		list = append(list, Event{kind: Began, seat: next.turn, to: cards.Nobody, number: next.round})
	}
	return list
}
