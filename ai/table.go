package ai

import (
	"context"
	"errors"
	"math"
	"time"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/game"
)

// Table runs the bots and deals of a match kept in a [game.Host]. Its methods
// do not modify it, so it is safe for concurrent use on different Hosts if its
// bots and functions are.
//
// A Table recovers the panics of its bots and Deal, including those with which
// the property-testing library rapid steers. A pick function that draws from
// rapid therefore turns every failure into "panic: no text". Draw a seed
// instead, and pass rand.New(rand.NewPCG(seed, 0)).IntN.
type Table[S game.State[S, V, A, E], V game.View[A], A game.Action, E game.Event[O], O any] struct {
	// Bots contains a bot for each seat. A nil entry is a seat, such as a human's,
	// whose actions the caller submits to the Host.
	Bots []Bot[V, O, A]
	// Deal returns the next actions of the chance seat when cards.Chance is
	// pending. It may be nil for a game without random events.
	Deal func(S) []A
	// Fallback chooses the action when a bot fails. If it is nil, the failure is
	// returned.
	Fallback Bot[V, O, A]
	// Limit is the timeout for one decision; 0 means none, so a bot that never
	// returns holds up the match. The bot's context expires after Limit, and it
	// fails with [ErrStalled] after 2*Limit. With a Limit, the bot runs on its own
	// goroutine, where runtime.Goexit, as in t.Fatal, counts as a panic.
	//
	// Under GOOS=js, no timer fires during a search, so neither Limit nor a deadline
	// stops a bot. In WebAssembly, use presidentbot's Budget.Time or a fixed amount
	// of work.
	Limit time.Duration
	// Watch, if set, is called after each action.
	Watch func(Move[S, A, E])
	// Failed, if set, is called when one of Bots fails, even if Fallback succeeds.
	// Once the caller's context has ended, only [ErrPanic] and [ErrStalled] count.
	Failed func(*BotError)
}

var (
	// ErrSeats means that a pending seat has no bot, or that the chance seat is
	// pending and Deal is nil or returns no actions.
	ErrSeats = errors.New("ai: no bot or deal for the pending seat; set Table.Bots or Table.Deal, or use Table.Step if a person plays it")
	// ErrMatch is returned by a Table that is given a nil Host.
	ErrMatch = errors.New("ai: the match is nil")
)

// Play plays a match to its end. It stops early with:
//   - a *[BotError] if Deal panics, or a bot fails and Fallback is nil or also
//     fails
//   - [ErrSeats] if no pending seat has a bot, or a needed Deal is missing
//   - the game's error if Deal returns an illegal action
//   - ctx.Err() if ctx is canceled
//   - [ErrMatch] if match is nil
//
// After an error the match remains valid and can be resumed.
func (t *Table[S, V, A, E, O]) Play(ctx context.Context, match *game.Host[S, V, A, E, O]) error {
	for {
		switch moved, err := t.Step(ctx, match); {
		case err != nil:
			return err
		case !moved && match.Pending() != 0:
			return ErrSeats
		case !moved:
			return nil
		}
	}
}

// Step deals if the chance seat is pending, and otherwise moves for the lowest
// pending seat that has a bot. It reports whether it completed a deal or a
// move. False with a nil error means that the match is over, terminated or
// waiting for seats without a bot. The errors are as for [Table.Play]. If Deal
// returns an illegal action, the actions before it remain applied, although
// Step reports false.
//
// Simultaneous moves are applied one at a time but stay hidden until the rules
// reveal them.
//
// If ctx is canceled while a bot thinks, Step applies nothing and returns
// [context.Canceled]. If its deadline passes, the move that the bot then returns
// is still played, so a deadline can serve as thinking time. In both cases Step
// waits for a bot that ignores its context, for up to twice Limit if that is set.
func (t *Table[S, V, A, E, O]) Step(ctx context.Context, match *game.Host[S, V, A, E, O]) (bool, error) {
	if match == nil {
		return false, ErrMatch
	}
	if t == nil {
		t = new(Table[S, V, A, E, O])
	}
	if ctx == nil {
		ctx = context.Background()
	}
	pending := match.Pending()
	if pending == 0 {
		return false, nil
	}
	if err := ctx.Err(); err != nil {
		return false, err
	}
	if pending.Has(cards.Chance) {
		err := t.deal(match)
		return err == nil, err
	}
	for seat := range pending.All() {
		if int(seat) < len(t.Bots) && t.Bots[seat] != nil {
			err := t.move(ctx, match, seat)
			return err == nil, err
		}
	}
	return false, nil
}

// move applies the action of a seat's bot.
func (t *Table[S, V, A, E, O]) move(ctx context.Context, match *game.Host[S, V, A, E, O], seat cards.Seat) error {
	a, err := t.choose(ctx, match.View(seat), match.Observations(seat, 0))
	switch {
	case ctx.Err() == context.Canceled: // an interrupted search returns its best move so far, without an error
		return context.Canceled
	case err != nil:
		return err
	}
	return t.apply(match, seat, a)
}

// deal applies the chance seat's actions.
func (t *Table[S, V, A, E, O]) deal(match *game.Host[S, V, A, E, O]) error {
	list, err := t.callDeal(match.State())
	if err != nil {
		return err
	}
	for _, a := range list {
		if err := t.apply(match, cards.Chance, a); err != nil {
			return err
		}
	}
	return nil
}

// callDeal calls Deal and recovers from a panic.
func (t *Table[S, V, A, E, O]) callDeal(state S) (list []A, err error) {
	defer func() {
		if p := recover(); p != nil {
			err = &BotError{cards.Chance, panicked(p)}
		}
	}()
	if t.Deal != nil {
		list = t.Deal(state)
	}
	if len(list) == 0 {
		return nil, ErrSeats
	}
	return list, nil
}

// apply applies an action and calls Watch.
func (t *Table[S, V, A, E, O]) apply(match *game.Host[S, V, A, E, O], by cards.Seat, a A) error {
	before := match.State()
	events, err := match.Apply(a)
	if err == nil && t.Watch != nil {
		t.Watch(Move[S, A, E]{before, by, a, events, match.State()})
	}
	return err
}

// choose asks the bot of a view's seat, then the fallback.
func (t *Table[S, V, A, E, O]) choose(ctx context.Context, view V, past []O) (A, error) {
	a, err := t.ask(ctx, t.Bots[view.Seat()], view, past)
	if err == nil {
		return a, nil
	}
	failure, end := &BotError{view.Seat(), err}, ctx.Err()
	wasInterrupted := end != nil && !errors.Is(err, ErrPanic) && !errors.Is(err, ErrStalled)
	if t.Failed != nil && !wasInterrupted {
		t.Failed(failure)
	}
	if end != nil {
		return a, end
	}
	if t.Fallback == nil {
		return a, failure
	}
	if a, err = t.ask(ctx, t.Fallback, view, past); err != nil {
		return a, &BotError{view.Seat(), err}
	}
	return a, nil
}

// ask calls a bot. With a timeout it uses a goroutine, which leaks if the bot
// never returns.
func (t *Table[S, V, A, E, O]) ask(ctx context.Context, bot Bot[V, O, A], view V, past []O) (A, error) {
	if t.Limit <= 0 {
		return callBot(ctx, bot, view, past)
	}
	type reply struct {
		action A
		err    error
	}
	limited, cancel := context.WithTimeout(ctx, t.Limit)
	defer cancel()
	replies := make(chan reply, 1)
	go func() {
		returned := false
		defer func() {
			if !returned {
				replies <- reply{err: panicked("the bot called runtime.Goexit, as t.Fatal does")}
			}
		}()
		a, err := callBot(limited, bot, view, past)
		returned = true
		replies <- reply{a, err}
	}()
	timeout := time.NewTimer(2 * min(t.Limit, math.MaxInt64/2))
	defer timeout.Stop()
	select {
	case r := <-replies:
		return r.action, r.err
	case <-timeout.C:
		var none A
		return none, ErrStalled
	}
}

// callBot calls a bot, turns a panic into an error, and checks the action.
func callBot[V game.View[A], O, A any](ctx context.Context, bot Bot[V, O, A], view V, past []O) (a A, err error) {
	defer func() {
		if p := recover(); p != nil {
			err = panicked(p)
		}
	}()
	if a, err = bot.Choose(ctx, view, past); err != nil {
		return a, err
	}
	return a, view.Check(a)
}
