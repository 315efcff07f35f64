package core7test

import (
	"errors"
	"fmt"
	"slices"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
)

// Engine is one match on the engine under test. Only Apply is required; a [Comparison] checks the other functions if they
// are set. Except for Legal and Notation, it calls none of them before both hands are chosen.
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

	// Strict is for complete ports. Apply then also gets seats and colors that do not exist, and Legal must equal
	// AppendLegal, including its order.
	Strict bool
}

// Comparison is a differential test of another engine. In each position of a match it compares what that engine
// reports, and tries illegal actions that are close to legal ones.
type Comparison struct {
	// Start starts a match on the engine under test. It gets the state before hands are chosen or, while a difference is
	// minimized, a position in any phase. For one that the engine cannot load, return the zero Engine.
	Start func(core7.State) Engine
	// FromBeginning makes Start get only states before hands are chosen, so that it needs nothing but their Rules.
	FromBeginning bool
	// Rules, if set, replaces generated rules with ones that the engine supports. It must return those unchanged.
	Rules func(core7.Rules) core7.Rules
	// Ignore, if set, selects illegal actions that are not to be tried, because the engine is known to allow them.
	Ignore func(s core7.State, a core7.Action) bool
}

// Run checks a number of matches from [Case]. It returns nil or the first *[gametest.Difference], on a minimized record.
// A panic in the engine is a difference too. Any other error means that the Comparison is set up wrongly.
func (c Comparison) Run(cases int, pick func(n int) int) error {
	if cases < 1 {
		return errors.New("core7test: Run needs at least one case")
	}
	if pick == nil && cases > 1 {
		return errors.New("core7test: without a pick function, all cases would be the same")
	}
	for range cases {
		r := restrictedCase(c.Rules, pick)
		if err := r.Rules.Validate(); err != nil {
			return fmt.Errorf("core7test: Comparison.Rules returned invalid rules: %w", err)
		}
		if err := c.Check(r); err != nil {
			return err
		}
	}
	return nil
}

// Check is like Run for one record, such as that of an earlier difference.
func (c Comparison) Check(r core7.Record) error {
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
	var e Engine // the engine that was started last
	return gametest.Differential[core7.State, core7.Action]{
		Start: func(start core7.State) (func(core7.Action) bool, func(core7.State, core7.Action, core7.State) []gametest.Output) {
			e = c.Start(start)
			return e.Apply, e.outputs
		},
		Probes: func(s core7.State) []core7.Action {
			return slices.DeleteFunc(probes(s, e.Strict), func(a core7.Action) bool { return c.Ignore != nil && c.Ignore(s, a) })
		},
		Clause: clauseOf,
		Minimize: func(m match, fails func(match) bool) match {
			return minimize(m, c.FromBeginning, func(m match) bool {
				rules := m.Start.Rules()
				return (c.Rules == nil || c.Rules(rules) == rules) && fails(m)
			})
		},
		Record: func(m match) string { return recordOf(m).Notation() },
	}.Check(m)
}

// outputs lists what the engine reports in the state s, causes before their consequences.
func (e Engine) outputs(_ core7.State, last core7.Action, s core7.State) (list []gametest.Output) {
	add := func(field string, arg, got, want any, clause core7.Clause) {
		o := gametest.Output{Field: field, Arg: arg, Got: got, Want: want}
		if clause != 0 {
			o.Clause = clause.String()
		}
		list = append(list, o)
	}
	if result, over := s.Result(); s.Phase() != core7.Choosing {
		step := core7.C4
		if s.Phase() == core7.Discarding || last.Kind() == core7.KindDiscard {
			step = core7.C8
		}
		if over {
			step = result.By
		}
		for seat := range cards.Seat(core7.NumSeats) {
			if e.Wins != nil {
				add("Wins", seat, e.Wins(seat), s.Wins(seat), core7.C5)
			}
			if e.Hand != nil {
				add("Hand", seat, e.Hand(seat), s.Hand(seat), step)
			}
		}
		if e.Over != nil {
			add("Over", nil, e.Over(), over, step)
		}
		if e.Pending != nil {
			add("Pending", nil, e.Pending(), s.Pending(), step)
		}
		if e.Winner != nil && over {
			add("Winner", nil, e.Winner(), result.Winner, step)
		}
		if e.Result != nil && over {
			add("Result", nil, e.Result(), result, step)
		}
	}
	if e.Notation != nil {
		add("Notation", nil, e.Notation(), s.Notation(), 0)
	}
	for seat := range s.Pending().All() {
		if e.Legal != nil {
			got, want := e.Legal(seat), s.AppendLegal(nil, seat)
			if add("Legal", seat, got, want, 0); e.Strict && !slices.Equal(got, want) {
				add("Legal", seat, fmt.Sprint(got), fmt.Sprint(want), 0)
			}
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
