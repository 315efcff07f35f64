package core7test

import (
	"errors"
	"fmt"
	"slices"
	"sync/atomic"
	"time"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
)

// Engine is one match on the engine under test. Only Apply is required; a [Comparison] checks the other functions if they
// are set. Except for Legal and Notation, it calls none of them before both hands are chosen. A function may reuse
// the slice that it returns.
type Engine struct {
	// Apply applies an action and reports whether it was legal. An illegal action must change nothing.
	Apply func(core7.Action) bool

	Pending  func() cards.Seats              // the seats that may act
	Legal    func(cards.Seat) []core7.Action // in any order; called for the seats that may act
	Hand     func(cards.Seat) core7.Hand     // including a locked card
	Wins     func(cards.Seat) int
	Over     func() bool
	Winner   func() cards.Seat   // cards.Nobody for a draw; called when the match is over
	Result   func() core7.Result // called when the match is over
	Notation func() string       // as core7.State.Notation

	// Sees returns the cards that a seat is shown of its opponent's hand, including a locked one: in its view, and in its
	// messages about the last action. There must be none (C18). It is not called once the match is over.
	Sees func(cards.Seat) core7.Hand
	// Events returns any of the events that the last action or both choices caused, in any order. Each needs its Kind and Seat;
	// Color, Number, Round and Result are compared unless they are zero.
	Events func() []core7.Observation

	// Strict is for complete ports. Apply then also gets seats and colors that do not exist, and Legal must equal
	// AppendLegal, including its order.
	Strict bool
}

// Comparison is a differential test of another engine. In each position of a match it compares what that engine
// reports, and tries illegal actions that are close to legal ones.
//
// All matches run in one process, so it may miss global state that leaks from one match into another. It plays them one
// after another, and so does not test matches that overlap.
type Comparison struct {
	// Start starts a match on the engine under test. It gets the state before hands are chosen or, while a difference is
	// minimized, a position in any phase. For one that the engine cannot load, return the zero Engine.
	Start func(core7.State) Engine
	// FromBeginning makes Start get only states before hands are chosen, so that it needs nothing but their Rules.
	// A difference at the end of the match then keeps that whole match.
	FromBeginning bool
	// Rules, if set, replaces generated rules with ones that the engine supports. It must return those unchanged.
	// Generated rules never have FewerGrays; to test that option, set it here.
	Rules func(core7.Rules) core7.Rules
	// Ignore, if set, selects illegal actions that the engine is known to allow. They are not tried, and may be listed as legal.
	Ignore func(s core7.State, a core7.Action) bool
	// Probes, if set, lists more illegal actions to try in a position. It must depend only on that position.
	Probes func(core7.State) []core7.Action

	// Thorough is recommended. It compares the engine again after the illegal actions, which then include those of seats
	// that do not exist. Legal must be empty for a seat that is waiting, and must not repeat an action. Run abandons some
	// matches.
	Thorough bool
	// Timeout, if positive, limits each call of the engine, which then runs on another goroutine. A call that hangs is
	// reported without minimizing, and keeps running.
	Timeout time.Duration
	// Found, if set, gets a difference as soon as it is found, and reports whether to minimize it and search for its cause.
	Found func(*gametest.Difference) bool
}

const notationFields = "version cycle hands locks rounds"

// Run checks a number of matches from [Case]. It returns nil or the first *[gametest.Difference], on a minimized record.
// A panic in the engine is a difference too. Any other error means that the Comparison is set up wrongly.
func (c Comparison) Run(cases int, pick func(n int) int) error {
	if cases < 1 {
		return errors.New("core7test: Run needs at least one case")
	}
	if pick == nil && cases > 1 {
		return errors.New("core7test: without a pick function, all cases would be the same")
	}
	var passed match
	for range cases {
		r := restrictedCase(c.Rules, pick)
		if err := r.Rules.Validate(); err != nil {
			return fmt.Errorf("core7test: Comparison.Rules returned invalid rules: %w", err)
		}
		if err := c.check(r, passed); err != nil {
			return err
		}
		passed, _ = matchOf(r)
	}
	return nil
}

// Check is like Run for one record, such as that of an earlier difference.
func (c Comparison) Check(r core7.Record) error { return c.check(r, match{}) }

// check checks a record on an engine that has passed another match, if that is not zero.
func (c Comparison) check(r core7.Record, passed match) error {
	m, err := matchOf(r)
	switch {
	case err != nil:
		return fmt.Errorf("core7test: cannot compare an invalid match: %w", err)
	case c.Start == nil:
		return errors.New("core7test: Comparison.Start is nil")
	case c.Rules != nil && c.Rules(r.Rules) != r.Rules:
		return fmt.Errorf("core7test: Comparison.Rules must return supported rules unchanged, but turns %v into %v", r.Rules, c.Rules(r.Rules))
	case c.FromBeginning && !recordOf(m).Start.IsZero():
		return errors.New("core7test: the record has a start position, but Comparison.FromBeginning is set")
	}
	return c.differential(passed).Check(m)
}

// differential connects the engine and this game's probes, clauses and minimizer to a Differential, whose Check finds and
// reports a difference.
func (c Comparison) differential(passed match) gametest.Differential[core7.State, core7.Action] {
	var strict atomic.Bool // of the engine that was started last
	return gametest.Differential[core7.State, core7.Action]{
		Start: func(start core7.State) (func(core7.Action) bool, func(core7.State, core7.Action, core7.State) []gametest.Output) {
			e := c.Start(start)
			strict.Store(e.Strict)
			return e.Apply, func(before core7.State, last core7.Action, s core7.State) []gametest.Output {
				return append(e.outputs(before, last, s), c.legalOutputs(e, s)...)
			}
		},
		Probes: func(s core7.State) []core7.Action {
			list := probes(s, strict.Load())
			if strict.Load() || c.Thorough {
				list = append(list, wrappedSeats(s)...)
			}
			if c.Probes != nil {
				list = append(list, c.Probes(s)...)
			}
			return list
		},
		Clause: clauseOf,
		Minimize: func(m match, fails func(match) bool) match {
			return minimize(m, c.FromBeginning, func(m match) bool {
				rules := m.Start.Rules()
				return (c.Rules == nil || c.Rules(rules) == rules) && fails(m)
			})
		},
		Record: func(m match) string { return recordOf(m).Notation() },
		Layout: layout, Describe: describe, Ignore: c.Ignore, Found: c.Found, Thorough: c.Thorough, Timeout: c.Timeout, Passed: passed,
	}
}

// outputs lists what the engine reports in the state s, causes before their consequences.
func (e Engine) outputs(before core7.State, last core7.Action, s core7.State) (list []gametest.Output) {
	if s.Phase() != core7.Choosing {
		clause := stepClause(last, s)
		list = append(e.seatOutputs(s, clause), e.matchOutputs(s, clause)...)
		if e.Events != nil && before != s {
			list = append(list, e.eventsOutput(before, last))
		}
	}
	if e.Notation != nil {
		list = append(list, gametest.Output{Field: "Notation", Got: e.Notation(), Want: s.Notation(), Parts: notationFields})
	}
	return list
}

// outputList collects the values that an engine reports, with the right ones.
type outputList []gametest.Output

func (l *outputList) add(field string, arg, got, want any, clause core7.Clause) {
	o := gametest.Output{Field: field, Arg: arg, Got: got, Want: want}
	if clause != 0 {
		o.Clause = clause.String()
	}
	*l = append(*l, o)
}

// stepClause returns the clause that led to the state s.
func stepClause(last core7.Action, s core7.State) core7.Clause {
	if result, over := s.Result(); over {
		return result.By
	}
	if s.Phase() == core7.Discarding || last.Kind() == core7.KindDiscard {
		return core7.C8
	}
	return core7.C4
}

// seatOutputs lists each seat's Round Wins and cards.
func (e Engine) seatOutputs(s core7.State, clause core7.Clause) (list outputList) {
	for seat := range cards.Seat(core7.NumSeats) {
		if e.Wins != nil {
			list.add("Wins", seat, e.Wins(seat), s.Wins(seat), core7.C5)
		}
		if e.Sees != nil && s.Phase() != core7.Over {
			list.add("Sees", seat, e.Sees(seat), core7.Hand{}, core7.C18)
		}
		if e.Hand != nil {
			list.add("Hand", seat, e.Hand(seat), s.Hand(seat), clause)
		}
	}
	return list
}

// matchOutputs lists the seats to act and the result.
func (e Engine) matchOutputs(s core7.State, clause core7.Clause) (list outputList) {
	result, over := s.Result()
	if e.Over != nil {
		list.add("Over", nil, e.Over(), over, clause)
	}
	if e.Pending != nil {
		list.add("Pending", nil, e.Pending(), s.Pending(), clause)
	}
	if e.Winner != nil && over {
		list.add("Winner", nil, e.Winner(), result.Winner, clause)
	}
	if e.Result != nil && over {
		list.add("Result", nil, e.Result(), result, clause)
	}
	return list
}

// eventsOutput compares the events that the engine announces with those of the last action.
func (e Engine) eventsOutput(before core7.State, last core7.Action) gametest.Output {
	_, events, _ := before.Apply(last)
	// The announcements may cover both choices, and the events only the second.
	announced := slices.DeleteFunc(slices.Clone(e.Events()), func(o core7.Observation) bool {
		return o.Kind == core7.Chosen && last.Kind() == core7.KindChoose && o.Seat != last.Seat()
	})
	return gametest.EventsOutput(announced, events, announces)
}

// legalOutputs lists the legal actions that the engine reports in the state s.
func (c Comparison) legalOutputs(e Engine, s core7.State) (list []gametest.Output) {
	for seat := range cards.Seat(core7.NumSeats) {
		if e.Legal != nil && (s.Pending().Has(seat) || c.Thorough) {
			got := slices.Clone(e.Legal(seat)) // the engine may reuse its slice in the next call
			list = append(list, gametest.Output{Field: "Legal", Arg: seat, Got: got, Want: s.AppendLegal(nil, seat), Ordered: e.Strict, Unique: c.Thorough})
		}
	}
	return list
}

// announces reports whether an observation, of which only the kind and seat are required, describes an event.
func announces(o core7.Observation, e core7.Event) bool {
	number, round := e.Round()
	return o.Kind == e.Kind() && (o.Seat == e.Seat() || e.Seat() == cards.Nobody) && (o.Color == 0 || o.Color == e.Color()) &&
		(o.Number == 0 || o.Number == number) && (o.Round == core7.Round{} || o.Round == round) && (o.Result == core7.Result{} || o.Result == e.Result())
}

// wrappedSeats lists legal actions under seat numbers that equal the right one modulo the number of seats.
func wrappedSeats(s core7.State) (list []core7.Action) {
	for pending := range s.Pending().All() {
		a := s.AppendLegal(nil, pending)[0]
		for _, seat := range []cards.Seat{pending + core7.NumSeats, pending - core7.NumSeats} {
			list = append(list, [...]core7.Action{
				core7.KindChoose: core7.Choose(seat, a.Hand()), core7.KindLock: core7.Lock(seat, a.Color()), core7.KindDiscard: core7.Discard(seat, a.Color()),
			}[a.Kind()])
		}
	}
	return list
}

// probes lists the illegal locks and discards, and some illegal choices. Strict adds seats and colors that do not exist.
func probes(s core7.State, strict bool) (list []core7.Action) {
	six := core7.HandOf(core7.Red, core7.Red, core7.Green, core7.Blue, core7.Gray, core7.Gray)
	for seat := range cards.Seat(core7.NumSeats) {
		list = append(list, core7.Choose(seat, six), core7.Choose(seat, six.With(core7.Blue)))
		for _, color := range colors {
			list = append(list, core7.Lock(seat, color), core7.Discard(seat, color))
		}
		if strict {
			list = append(list, core7.Lock(seat, 0), core7.Discard(seat, core7.Gray+1), core7.Lock(seat+core7.NumSeats, core7.Red))
		}
	}
	if strict {
		list = append(list, core7.Action{}, core7.Choose(cards.Spectator, six.With(core7.Blue)))
	}
	return slices.DeleteFunc(list, func(a core7.Action) bool { return s.Check(a) == nil })
}

// clauseOf returns the clause that forbids or allows an action.
func clauseOf(s core7.State, a core7.Action) string {
	reason, illegal := errors.AsType[core7.Reason](s.Check(a))
	result, _ := s.Result()
	switch {
	case reason == core7.ErrOver:
		return result.By.String()
	case illegal && reason.Clause() == 0:
		return ""
	case illegal:
		return reason.Clause().String()
	}
	return [...]core7.Clause{core7.KindChoose: core7.C3, core7.KindLock: core7.C4, core7.KindDiscard: core7.C8}[a.Kind()].String()
}
