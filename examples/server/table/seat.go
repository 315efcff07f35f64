package table

import (
	"crypto/subtle"
	"slices"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/cards"
)

// Seat describes the occupant of a seat. The zero value is a bot.
type Seat struct {
	Name string `json:"name"`
	Key  string `json:"key"` // the token's hash; "" if the seat was never taken
	Away bool   `json:"away"`

	// v1 snapshots lack the following fields.

	// Free means that the player left before the first match, so anyone may take the seat.
	Free bool `json:"free,omitempty"`
	// Stream means that the player has opened an event stream, and leaves by closing it.
	Stream bool `json:"stream,omitempty"`

	Turn  int64 `json:"turn,omitempty"`  // when the current turn began, on the table's clock
	Taken int64 `json:"taken,omitempty"` // when a bot took over
	Late  bool  `json:"late,omitempty"`  // the turn timed out, so a bot decides

	Acted int  `json:"acted,omitempty"` // how many actions of this match are the person's own
	Exit  Exit `json:"exit,omitempty"`  // how the player left this match
}

// Exit is how a player left a match. It is empty while the player is present.
type Exit string

// The ways to leave.
const (
	Left    Exit = "left" // the player left or disconnected
	TimeOut Exit = "time" // the player's turn timed out

	// withdrawn replaces Left for a player who leaves without acting, but too late to void the match.
	withdrawn Exit = "withdrawn"
)

// Person reports whether the seat belongs to a player.
func (s Seat) Person() bool { return s.Key != "" && !s.Free }

// Person returns a token's seat, even if it is free, or [cards.Spectator]. It compares in constant time.
func (t *Table) Person(token string) cards.Seat {
	found, key := cards.Spectator, []byte(Key(token))
	for seat, s := range t.Seats {
		if subtle.ConstantTimeCompare([]byte(s.Key), key) == 1 {
			found = cards.Seat(seat)
		}
	}
	return found
}

// Level returns the level of the bot that makes the next decision of a seat, 0 if a person does.
func (t *Table) Level(seat cards.Seat) ai.Level {
	if s := t.Seats[seat]; s.Person() && !s.Away && !s.Late {
		return 0
	}
	level, err := ai.ParseLevel(t.Options.Level)
	if err != nil {
		return ai.Normal
	}
	return level
}

// sit seats a player. v1 cannot free a seat, so taking a vacated one is logged as "back".
func (t *Table) sit(e Entry, now int64) error {
	seat := &t.Seats[e.Seat]
	if seat.Key != "" && (e.Type == "sit" || !seat.Away) {
		return ErrTaken
	}
	*seat = Seat{Name: e.Name, Key: e.Key, Turn: now}
	if t.Match != nil {
		t.authors.join(e.Seat)
	}
	return nil
}

// leave lets a bot play for a person.
func (t *Table) leave(e Entry, now int64) error {
	seat := &t.Seats[e.Seat]
	if seat.Key == "" {
		return ErrNoSeat
	}
	if seat.Away {
		return nil
	}
	seat.Away, seat.Free = true, t.Match == nil
	if !seat.Late { // otherwise a bot has already taken over
		seat.Taken = now
	}
	if t.Match != nil && !t.Over() {
		seat.Late = t.isPastDeadline(cards.Seat(e.Seat), now)
		switch {
		case seat.Late:
			seat.Exit = TimeOut
		case seat.Acted == 0 && !t.voidable(cards.Seat(e.Seat)):
			seat.Exit = withdrawn
		default:
			seat.Exit = Left
		}
	}
	return nil
}

// voidable reports whether a seat's player voids the match by leaving. That is so only before the seat's first action
// and before anyone has lost by leaving, so that nobody can erase a result by taking a bot's seat and leaving it.
func (t *Table) voidable(seat cards.Seat) bool {
	return t.Match.Look(seat).Made() == 0 && !slices.ContainsFunc(t.Seats, func(s Seat) bool { return s.Exit != "" && s.Acted > 0 })
}

// reclaim returns a seat to its player. A turn that has timed out stays with the bot.
func (t *Table) reclaim(e Entry, now int64) error {
	seat := &t.Seats[e.Seat]
	if seat.Key == "" {
		return ErrNoSeat
	}
	seat.Stream = e.Stream
	if !seat.Away {
		return nil
	}
	if seat.Free && t.Match != nil { // the seat was a bot's until now
		t.authors.join(e.Seat)
	}
	seat.Away, seat.Free = false, false
	if t.Match != nil && !t.Over() {
		seat.Exit = ""
		seat.Late = seat.Late || t.isPastDeadline(cards.Seat(e.Seat), now)
	}
	return nil
}

// Count is how a match counts in a player's statistics.
type Count string

// The values of Count.
const (
	AsResult  Count = "result"  // by its result
	AsLoss    Count = "loss"    // the player left
	AsNothing Count = "nothing" // a bot played from the start
)

// Counts returns how the match so far counts for a seat's player. A loss by leaving becomes [AsResult] when the match
// ends, if the player made all of the seat's actions.
func (t *Table) Counts(seat cards.Seat) Count {
	if s := t.Seats[seat]; t.Match == nil || !s.Person() || s.Acted == 0 {
		return AsNothing
	}
	for _, s := range t.Seats {
		if s.Exit == Left && s.Acted == 0 { // an opponent left before playing
			return AsNothing
		}
	}
	if t.Seats[seat].Exit != "" && !t.playedToEnd(seat) {
		return AsLoss
	}
	return AsResult
}

// playedToEnd reports whether the match is over and a seat's player made all of the seat's actions.
func (t *Table) playedToEnd(seat cards.Seat) bool {
	return t.Over() && t.Seats[seat].Acted == t.Match.Look(seat).Made()
}
