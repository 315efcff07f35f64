package house

import (
	crand "crypto/rand"
	"errors"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/examples/server/table"
)

// plan sets the timer for what happens next at a table by itself.
func (h *House) plan(r *room) {
	r.timer.Stop()
	r.busy, r.soon = false, false
	r.bots.Store(false)
	t := r.table
	if t.Match == nil || t.Over() || t.Frozen != nil || h.ctx.Err() != nil {
		return
	}
	d, ok := next(t)
	if !ok {
		return
	}
	wait := time.Duration(max(0, d.at-r.now())) * time.Millisecond
	if !r.mine {
		wait = max(wait, h.servers.left(t.Holder)) + h.grace + rand.N(h.grace+1)
	}
	if r.mine && d.what != waits && deserted(t) {
		wait = max(wait, h.alone.Reserve().Delay())
	}
	r.busy, r.soon = true, wait < 100*time.Millisecond
	r.bots.Store(!slices.ContainsFunc(t.Seats, func(s table.Seat) bool { return s.Key != "" }))
	seq, expert := t.Seq, d.what == thinks && t.Level(d.seat) == ai.Expert
	r.timer = time.AfterFunc(wait, func() {
		if !expert { // who waits for room to think, and not for the log
			turn := h.turn(r.id)
			turn <- struct{}{}
			defer func() { <-turn }()
		}
		h.step(r, seq)
	})
}

// most is how many tables of a part of the log do something by themselves at the same time. The others rest until it is their turn,
// so a server that has too much to do needs no more memory.
const most = 32

// turn returns the queue of the tables that lie in the same part of the log as one. Each has its own, as one can stand still.
func (h *House) turn(id string) chan struct{} {
	h.mutex.Lock()
	defer h.mutex.Unlock()
	part := streamOf(id)
	if h.turns[part] == nil {
		h.turns[part] = make(chan struct{}, most)
	}
	return h.turns[part]
}

// step does what is due at a table, unless something has happened there since.
func (h *House) step(r *room, seq uint64) {
	r.lock()
	defer r.unlock()
	if r.gone || r.table.Seq != seq || h.ctx.Err() != nil {
		return
	}
	d, ok := next(r.table)
	err := h.hold(r, d.at)
	if errors.Is(err, errWoken) || errors.Is(err, errHeld) {
		return // and there is another plan
	}
	if ok && err == nil {
		switch d.what {
		case deals:
			err = h.deal(r)
		case thinks:
			err = h.bot(r, d.seat)
		case waits:
			h.log.Info("turn timed out", "table", r.id, "seat", d.seat)
			err = h.append(h.ctx, r, table.Entry{Type: "away", Seat: int(d.seat)})
		}
	}
	switch {
	case err == nil || r.gone || h.ctx.Err() != nil:
	case r.table.Seq != seq:
		h.plan(r)
	default:
		h.warn("cannot advance table", r, err)
		r.timer = time.AfterFunc(time.Second, func() { h.step(r, seq) }) // the log may be back then
	}
}

// deal deals a round, and commits the server to it.
func (h *House) deal(r *room) error {
	var seed [32]byte
	_, _ = crand.Read(seed[:])
	e, err := table.EntryOf(r.table.Match.Deal(rand.New(rand.NewChaCha8(seed)).IntN)...)
	if err != nil {
		return err
	}
	e.Salt = NewToken()
	return h.append(h.ctx, r, e)
}

// bot lets a bot act. Expert takes long, so the table is open to others while it thinks. Whatever they do, it is heard: only the
// match and the person of the seat can make the decision another one.
func (h *House) bot(r *room, seat cards.Seat) error {
	level, number, look := r.table.Level(seat), r.table.Number, r.table.Match.Look(seat)
	if level == ai.Expert {
		if r.thinks {
			return nil
		}
		r.thinks = true
		r.unlock()
		h.think <- struct{}{}
	}
	action, err := look.Choose(h.ctx, level, rand.IntN)
	if level == ai.Expert {
		<-h.think
		r.lock()
		r.thinks = false
	}
	t := r.table
	if err != nil || r.gone {
		return err
	}
	if t.Number != number || !t.Match.Pending().Has(seat) || t.Level(seat) == 0 || t.Match.Look(seat).Made() != look.Made() {
		h.plan(r) // nobody else has while it was thinking
		return nil
	}
	e, err := table.EntryOf(action)
	if err != nil {
		return err
	}
	return h.append(h.ctx, r, e)
}
