package table

import (
	"context"
	"errors"
	"slices"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/examples/match"
)

// Table is a match in progress.
type Table struct {
	ctx    context.Context
	cancel context.CancelFunc
	steps  chan Step
	acts   chan match.Action
	err    error // set before steps is closed
}

// Step is an action that has been applied. The action may be secret, so it can be observed only through a [Tape].
type Step struct {
	By     cards.Seat // the acting seat, which is public
	Me     match.Look // the result as the human player sees it, or a spectator if there is none
	action match.Action
}

// Serve continues m in a new goroutine. Levels gives each seat's bot level; at most one may be 0, for a human player.
// Serve calls afterAction on that goroutine after each action. Apart from that, m must not be used until [Table.Stop]
// returns.
func Serve(ctx context.Context, m match.Match, levels []ai.Level, pick func(n int) int, afterAction func()) *Table {
	levels = slices.Clone(levels)
	t := &Table{steps: make(chan Step), acts: make(chan match.Action)}
	t.ctx, t.cancel = context.WithCancel(ctx)
	go func() {
		defer close(t.steps)
		t.err = errGoexit // overwritten below, unless a callback ends the goroutine
		t.err = t.play(m, levels, pick, afterAction)
	}()
	return t
}

var errGoexit = errors.New("table: a callback called runtime.Goexit")

// play applies actions and sends their steps until the match ends or the table is stopped.
func (t *Table) play(m match.Match, levels []ai.Level, pick func(n int) int, afterAction func()) error {
	person := cards.Seat(slices.Index(levels, 0)) // -1, which is cards.Spectator, if all seats are bots
	for m.Pending() != 0 {
		actions, err := t.next(m, levels, pick, person)
		if err != nil {
			return err
		}
		for _, a := range actions {
			if err := m.Apply(a); err != nil {
				return err
			}
			afterAction()
			t.send(Step{By: a.By(), Me: m.Look(person), action: a})
		}
	}
	return nil
}

// send delivers a step, unless the table has been stopped.
func (t *Table) send(s Step) {
	// A select chooses at random among ready cases, so alone it could drop one step of a deal and deliver the next.
	if t.ctx.Err() != nil {
		return
	}
	select {
	case t.steps <- s:
	case <-t.ctx.Done():
	}
}

// next returns the next actions: a deal, a bot's action, or else the human player's action if it is legal.
func (t *Table) next(m match.Match, levels []ai.Level, pick func(n int) int, person cards.Seat) ([]match.Action, error) {
	if err := t.ctx.Err(); err != nil {
		return nil, err
	}
	if deal := m.Deal(pick); deal != nil {
		return deal, nil
	}
	for seat := range m.Pending().All() {
		if levels[seat] != 0 {
			a, err := m.Look(seat).Choose(t.ctx, levels[seat], pick)
			if err != nil {
				return nil, err
			}
			return []match.Action{a}, nil
		}
	}
	select {
	case a := <-t.acts:
		if m.Look(person).Check(a) != nil {
			return nil, nil
		}
		return []match.Action{a}, nil
	case <-t.ctx.Done():
		return nil, t.ctx.Err()
	}
}

// Context returns a context that is canceled when the table is stopped.
func (t *Table) Context() context.Context { return t.ctx }

// Steps returns the channel of steps, which is closed when the match ends or is stopped. It is unbuffered, so the
// receiver sets the pace. No step is skipped, but a stopped table may not deliver the last ones.
func (t *Table) Steps() <-chan Step { return t.steps }

// Acts returns the channel for the human player's actions. The table receives from it when no bot can act, and drops
// illegal actions.
func (t *Table) Acts() chan<- match.Action { return t.acts }

// Stop stops the table and waits for its goroutine. It returns nil if the match was finished, and otherwise the reason
// it was not.
func (t *Table) Stop() error {
	t.cancel()
	for range t.steps {
		continue
	}
	return t.err
}
