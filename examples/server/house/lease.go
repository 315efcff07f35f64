package house

import (
	"errors"
	"sync"
	"time"

	"github.com/cardverse/rules/examples/server/journal"
	"github.com/cardverse/rules/examples/server/table"
)

// This file is about which server does what happens at a table by itself: the one that has appended its newest entry, as long as
// that server lives. So an entry is a lease, and whoever takes a table over appends one. A server that was stopped meanwhile cannot
// act on an old lease: its append comes too late, and it reads the table anew. Nobody else needs to know the table.
//
// Servers tell each other every few seconds that they live. Nothing depends on that but how long a table waits: when two of them
// take the same table, the log decides.

const (
	// lease is how long others leave a table to a server after it was heard.
	lease = 10 * time.Second
	// greeting is how long a server that has started waits for others to be heard.
	greeting = 1500 * time.Millisecond
	// overdue is how late something may be at a table before another server does it, though its own one lives.
	overdue = 3 * lease
)

// servers are those that live, as far as this one has heard.
type servers struct {
	own   string
	lease time.Duration
	begun time.Time

	mutex   sync.Mutex
	until   map[string]time.Time // when the lease of each ends
	greeted bool                 // there was time to hear of all
	looked  time.Time            // see died
}

// heard notes that a server lives, and reports whether it is new.
func (s *servers) heard(name string) bool {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	_, known := s.until[name]
	s.until[name] = time.Now().Add(s.lease)
	return !known
}

// bye notes that a server has stopped.
func (s *servers) bye(name string) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	if _, known := s.until[name]; known {
		s.until[name] = time.Time{}
	}
}

// live reports whether another server lives.
func (s *servers) live(name string) bool {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	return time.Now().Before(s.until[name])
}

// left returns how long the tables of a server are still left to it.
func (s *servers) left(name string) time.Duration {
	if name == s.own {
		return 0
	}
	s.mutex.Lock()
	defer s.mutex.Unlock()
	until, known := s.until[name]
	if !known {
		until = s.begun.Add(min(greeting, s.lease))
	}
	return max(0, time.Until(until))
}

// died forgets servers whose lease has ended, and reports whether there are tables to take over. It is called every second: who was
// late could not hear the others either.
func (s *servers) died() bool {
	if time.Since(s.looked) > asleep {
		s.forgive()
	}
	s.mutex.Lock()
	defer s.mutex.Unlock()
	s.looked = time.Now()
	died := !s.greeted && time.Since(s.begun) > greeting
	s.greeted = s.greeted || died
	for name, until := range s.until {
		if time.Now().After(until) {
			delete(s.until, name)
			died = true
		}
	}
	return died
}

// forgive gives all servers another lease: this one could not hear them.
func (s *servers) forgive() {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	for name := range s.until {
		s.until[name] = time.Now().Add(s.lease)
	}
}

// hold makes sure that this server may do what has been due at a table since a time. Else there is another plan.
func (h *House) hold(r *room, since int64) error {
	if err := h.awake(r); err != nil {
		return err
	}
	if h.servers.left(r.table.Holder) > 0 && r.now()-since < overdue.Milliseconds() {
		h.plan(r)
		return errHeld
	}
	return nil
}

var errHeld = errors.New("table is leased to another server")

// inherit takes over a table whose server has died. Where somebody is there, it appends an entry that says only that: the one before
// may be asleep, and take those for lost whom it no longer hears. Elsewhere, what happens next is as good.
func (h *House) inherit(r *room) {
	if r.gone || r.mine || h.servers.left(r.table.Holder) > 0 {
		return
	}
	h.plan(r)
	if r.table.Frozen != nil || !h.attended(r) {
		return
	}
	for seat, s := range r.table.Seats {
		if s.Person() && !s.Away {
			// Who is there is there again: servers of the first release know that, too.
			if err := h.append(h.ctx, r, table.Entry{Type: "back", Seat: seat, Stream: s.Stream}); err != nil && !errors.Is(err, journal.ErrMoved) {
				h.warn("table failover failed", r, err)
				time.AfterFunc(time.Second, h.call)
			}
			return
		}
	}
}

// call lets tend look for tables to take over.
func (h *House) call() {
	select {
	case h.called <- struct{}{}:
	default: // it will soon
	}
}

// tend looks after the tables that nobody asks for, until the house closes.
func (h *House) tend() {
	h.tell() // and those who live answer at once
	h.survey()
	minutes := time.NewTicker(time.Minute)
	defer minutes.Stop()
	for last := time.Now(); ; {
		select {
		case <-h.ctx.Done():
			return
		case <-h.called:
			for _, r := range h.all() {
				go func() { // one may wait for its part of the log
					r.lock()
					defer r.unlock()
					h.inherit(r)
				}()
			}
			h.survey()
		case <-minutes.C:
			if h.sweep(); time.Since(last) >= tidying {
				last = time.Now()
				h.survey()
			}
		}
	}
}
