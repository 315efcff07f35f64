package command

import (
	"fmt"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/game"
	"github.com/cardverse/rules/examples/match"
	"github.com/cardverse/rules/examples/server/table"
)

// Viewpoint returns the seat whose cards a token may read, or [cards.Spectator]. A free seat is shown to everyone as a
// bot's, so its token must reclaim it first.
func Viewpoint(t *table.Table, token string) cards.Seat {
	if seat := t.Person(token); seat >= 0 && t.Seats[seat].Person() {
		return seat
	}
	return cards.Spectator
}

// checkPresent reports whether a token's player controls the seat. If not, d rejects the token or reclaims the seat first.
func checkPresent(t *table.Table, token string) (d Decision, ok bool) {
	d = Return{Token: token}.decide(t)
	d.More = d.Entry != nil
	return d, !d.More && d.Err == nil
}

// Start starts the next match, with bots on the empty seats.
type Start struct{ Token string }

func (c Start) decide(t *table.Table) Decision {
	if d, ok := checkPresent(t, c.Token); !ok {
		return d
	}
	if t.Match != nil && !t.Over() {
		return Decision{Err: table.ErrStarted}
	}
	return Decision{Entry: &table.Entry{Type: "start", Seat: int(t.Person(c.Token))}}
}

// Act applies a player's action. Match and the per-seat sequence number Made make it idempotent.
type Act struct {
	Token       string
	Match, Made int
	Action      []byte
}

func (c Act) decide(t *table.Table) Decision {
	if d, ok := checkPresent(t, c.Token); !ok {
		return d
	}
	switch {
	case t.Match == nil:
		return Decision{Err: table.ErrWaiting}
	case c.Match < 1 || c.Match > t.Number:
		return Decision{Err: game.ErrStale}
	case c.Match < t.Number:
		return Decision{Err: ErrHistory}
	}
	return c.Check(t)
}

// Check decides the action against t, whose current match is c.Match.
func (c Act) Check(t *table.Table) Decision {
	seat := Viewpoint(t, c.Token)
	if seat < 0 { // the player joined, or reclaimed a free seat, after this match
		return Decision{Err: game.ErrStale}
	}
	if 0 <= c.Made && c.Made < t.Match.Look(seat).Made() { // a used sequence number: the action may have been resent
		t.Recall(0)
		oldestRetained := t.Match.At(0).Look(seat).Made() // where the history in memory starts
		if c.Made < oldestRetained {
			return Decision{Err: ErrHistory}
		}
	}
	var r Response
	a, err := t.Match.Game().Action(c.Action)
	if err == nil {
		r.Receipt, err = t.Match.Check(seat, c.Made, a)
	}
	if err == nil && !r.Repeated && t.Seats[seat].Late { // the turn timed out, so the decision is the bot's
		err = game.ErrStale
	}
	if err != nil {
		return Decision{Err: fmt.Errorf("%w: %w", table.ErrRefused, err)}
	}
	r.Observed = observedAfter(t.Match.At(r.Action), a)
	if r.Repeated {
		return Decision{Response: r}
	}
	e, err := table.EntryOf(a)
	if err != nil {
		return Decision{Err: err}
	}
	return Decision{Entry: &e, Response: r}
}

func observedAfter(m match.Match, legal match.Action) int {
	_ = m.Apply(legal)
	return m.Look(cards.Spectator).Observed()
}

// graceMillis is how long after its deadline an action is still accepted. Players are not shown it.
const graceMillis = 1000

// Task is a deal (Seat is cards.Chance), a bot's action or a turn timeout.
type Task struct {
	Seat    cards.Seat
	Timeout bool
	At      int64 // when it is due, on the table's clock
}

// Next returns the earliest task, or false if the table waits only for requests.
func Next(t *table.Table) (first Task, ok bool) {
	t.Wake()
	if t.Match == nil || t.Frozen != nil {
		return first, false
	}
	for seat := range t.Match.Pending().All() {
		task, pause := Task{Seat: seat}, int64(t.Options.Pause)
		if seat == cards.Chance {
			task.At = t.Moved
			if t.Match.Look(cards.Spectator).Observed() > 0 { // give players time to read the result of the round
				task.At += 6 * pause
			}
		} else if s := t.Seats[seat]; t.Level(seat) != 0 {
			task.At = max(s.Turn, s.Taken) + pause
		} else if deadline, timed := t.Limit(seat); timed {
			task.Timeout, task.At = true, deadline+graceMillis
		} else {
			continue
		}
		if !ok || task.At < first.At {
			first, ok = task, true
		}
	}
	return first, ok
}
