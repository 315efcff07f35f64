package house

import (
	"errors"
	"time"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/examples/server/table"
)

// This file is about time: what is due at a table by itself, how much time people have left, and what a server may do that was
// asleep.

const (
	// late is how late an action may come. It is shown to nobody.
	late = 1000 // milliseconds
	// moment is what a person has left at least when a server takes up a table: nobody could act while there was none.
	moment = 3000
	// asleep is how long a server does nothing only if it was stopped, or its machine was.
	asleep = 3 * time.Second
)

// due is what happens next at a table by itself.
type due struct {
	what int // deals, thinks or waits
	seat cards.Seat
	at   int64 // by the time of the table
}

// What a match waits for.
const (
	deals  = iota // chance
	thinks        // a bot
	waits         // a person, until a bot plays
)

// next returns what is due first, and false if nothing happens until a person acts.
func next(t *table.Table) (first due, ok bool) {
	for seat := range t.Match.Pending().All() {
		d, pause := due{seat: seat}, int64(t.Options.Pause)
		if seat == cards.Chance {
			d.at = t.Moved
			if t.Match.Look(cards.Spectator).Observed() > 0 { // people look at how the round has ended
				d.at += 6 * pause
			}
		} else if s := t.Seats[seat]; t.Level(seat) != 0 {
			d.what, d.at = thinks, max(s.Turn, s.Taken)+pause
		} else if at, hurry := t.Limit(seat); hurry {
			d.what, d.at = waits, at+late
		} else {
			continue
		}
		if !ok || d.at < first.at {
			first, ok = d, true
		}
	}
	return first, ok
}

// now returns the time of a table.
func (r *room) now() int64 { return r.table.Time + r.before + time.Since(r.since).Milliseconds() }

// left returns how many seconds a person has left for a decision, at least 1, and 0 if it does not have to hurry.
func (r *room) left(seat cards.Seat) int {
	at, hurry := r.table.Limit(seat)
	if !hurry || r.table.Frozen != nil || r.table.Level(seat) != 0 {
		return 0
	}
	return int(max(1, (at-r.now()+999)/1000))
}

// ago returns how many milliseconds ago an entry was appended that has a time, as far as the clocks of two machines agree.
func (h *House) ago(at int64) int64 { return table.Between(at, h.clocks.wall().UnixMilli()) }

// resume tells how long ago the newest entry was appended, which this server has read late.
func (r *room) resume(ago int64) {
	r.before = ago
	if r.table.Match == nil {
		return
	}
	for seat := range r.table.Seats {
		if at, hurry := r.table.Limit(cards.Seat(seat)); hurry && r.table.Level(cards.Seat(seat)) == 0 {
			r.before = max(0, min(r.before, at-moment-r.table.Time))
		}
	}
}

// clocks are those of this machine. One of them stands still while the machine is suspended, none while the program is stopped.
type clocks struct {
	mutex  gate
	steady func() time.Time // goes on as timers do
	wall   func() time.Time // tells what time it is
	last   time.Time        // when somebody looked
	shown  time.Time        // what the one on the wall showed then
	sleeps int
}

// gate is a lock for one. Tests can stop a server there: unlike a sync.Mutex, it lets their time go on.
type gate chan struct{}

func (g gate) Lock()   { g <- struct{}{} }
func (g gate) Unlock() { <-g }

// look returns how often this server has been asleep, and whether it has just woken.
func (c *clocks) look() (sleeps int, woken bool) {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	now, shown := c.steady(), c.wall()
	if !c.last.IsZero() {
		passed := now.Sub(c.last)
		woken = passed > asleep || (shown.Sub(c.shown)-passed).Abs() > asleep
	}
	if c.last, c.shown = now, shown; woken {
		c.sleeps++
	}
	return c.sleeps, woken
}

// slept returns how often this server has been asleep. What it knew of people before does not count.
func (h *House) slept() int {
	sleeps, woken := h.clocks.look()
	if woken {
		h.log.Warn("server was suspended; reloading each table before resuming it")
		h.presence.forgive()
		h.servers.forgive()
	}
	return sleeps
}

// awake makes sure that this server knows a table where it wants to do something by itself. One that was asleep does not: others
// have gone on without it. It reads the table first, and then leaves it to them for a moment.
func (h *House) awake(r *room) error {
	sleeps := h.slept()
	if r.sleeps == sleeps {
		return nil
	}
	before := r.table.Seq
	if _, err := h.read(h.ctx, r, ""); err != nil {
		return err
	}
	if r.sleeps = sleeps; r.table.Seq == before {
		r.resume(r.now() - r.table.Time)
		r.since, r.mine = time.Now(), false
		h.plan(r)
	}
	return errWoken
}

var errWoken = errors.New("server was suspended")
