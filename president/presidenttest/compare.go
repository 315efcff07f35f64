package presidenttest

import (
	"errors"
	"fmt"
	"math"
	"sync/atomic"
	"time"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// Engine is one match on the engine under test. Only Apply is required; a [Comparison] checks the other functions if they
// are set. Except for Notation, it calls none of them while the hands of a round are being dealt. A function may reuse
// the slice that it returns.
type Engine struct {
	// Apply applies an action and reports whether it was legal. An illegal action must change nothing. A round starts with
	// one Deal per seat, in seat order; after the last, the engine moves the best cards itself (P22).
	Apply func(president.Action) bool

	Turn     func() cards.Seat                   // the seat to play; called during play
	Legal    func(cards.Seat) []president.Action // in any order; called for the seats that may act
	Distinct func(cards.Seat) []president.Action // like Legal, for an engine that lists only one choice of suits
	Hand     func(cards.Seat) cards.Set          // called during the exchange and play
	Reversed func() bool                         // called during play
	Place    func(cards.Seat) int                // in this round or the one just ended: 1 for the first, 0 for none yet
	Role     func(cards.Seat) president.Role     // from the last completed round; called once there is one
	Points   func(cards.Seat) int
	Over     func() bool          // whether the match is over
	Standing func(cards.Seat) int // by points; called when the match is over
	Notation func() string        // as president.State.Notation

	// Sees returns every card in what a seat is shown: its view, and its messages about the last action or the whole deal.
	// None may be hidden from that seat (P26, P27). It is called during the exchange and play.
	Sees func(cards.Seat) cards.Set
	// Events returns any of the events that the last action or deal caused, in any order. Each needs its Kind and Seat; To,
	// Cards, Number and Places are compared unless they are zero.
	Events func() []president.Observation

	// Strict is for complete ports. Apply then also gets invalid deals, actions during a deal, and seats and cards that do
	// not exist. Legal and Distinct must equal AppendLegal and AppendDistinct, including their order.
	Strict bool
}

// Comparison is a differential test of another engine. In each position of a match it compares what that engine
// reports, and tries illegal actions that are close to legal ones.
//
// All matches run in one process, so it may miss global state that leaks from one match into another. It plays them one
// after another, and so does not test matches that overlap.
type Comparison struct {
	// Start starts a match on the engine under test. It gets the state before the first deal or, while a difference is
	// minimized, a position in any phase, even with only some hands dealt. For one that the engine cannot load, return the
	// zero Engine.
	Start func(president.State) Engine
	// FromBeginning makes Start get only states before the first deal, so that it needs nothing but their Rules.
	// A difference at the end of a round then keeps that whole round.
	FromBeginning bool
	// Rules, if set, replaces generated rules with similar ones that the engine supports. It must return those unchanged.
	Rules func(president.Rules) president.Rules
	// Ignore, if set, selects illegal actions that the engine is known to allow. They are not tried, and may be listed as legal.
	Ignore func(s president.State, a president.Action) bool
	// Probes, if set, lists more illegal actions to try in a position. It must depend only on that position.
	Probes func(president.State) []president.Action

	// Thorough is recommended. It compares the engine again after the illegal actions, which then include those of seats
	// that do not exist. Legal must be empty for a seat that is waiting, and must not repeat an action. Run abandons
	// some matches, extends every eighth case to five rounds, and adds a match of 257, in which the points and the round
	// exceed a byte. Rules may shorten these. Illegal actions are tried in the first five rounds of a match and in the last.
	Thorough bool
	// Timeout, if positive, limits each call of the engine, which then runs on another goroutine. A call that hangs is
	// reported without minimizing, and keeps running.
	Timeout time.Duration
	// Found, if set, gets a difference as soon as it is found, and reports whether to minimize it and search for its cause.
	Found func(*gametest.Difference) bool
}

const (
	// probedRounds is the number of opening rounds in which Thorough tries illegal actions, besides the last. The long
	// match would otherwise take as long as a hundred cases.
	probedRounds = 5
	longRounds   = 257

	notationFields = "version rules round hands shown top turn passed order places before points exchange"
)

// Run checks a number of matches from [Case]. It returns nil or the first *[gametest.Difference], on a minimized record.
// A panic in the engine is a difference too. Any other error means that the Comparison is set up wrongly.
func (c Comparison) Run(cases int, pick func(n int) int) error {
	if cases < 1 {
		return errors.New("presidenttest: Run needs at least one case")
	}
	if pick == nil && cases > 1 {
		return errors.New("presidenttest: without a pick function, all cases would be the same")
	}
	var passed match
	total := cases
	if c.Thorough && cases < math.MaxInt {
		total++ // a long match comes last
	}
	for i := range total {
		var r president.Record
		switch {
		case i == cases:
			r = longCase(c.restrict(president.Default(passed.Players), longRounds), pick)
		case c.Thorough && i%8 == 7:
			r = restrictedCase(func(r president.Rules) president.Rules { return c.restrict(r, probedRounds) }, pick)
		default:
			r = restrictedCase(c.Rules, pick)
		}
		if err := r.Rules.Validate(); err != nil {
			return fmt.Errorf("presidenttest: Comparison.Rules returned invalid rules: %w", err)
		}
		if err := c.check(r, passed); err != nil {
			return err
		}
		passed, _ = matchOf(r)
	}
	return nil
}

// restrict returns rules with a number of rounds, or similar ones that the engine supports.
func (c Comparison) restrict(r president.Rules, rounds int) president.Rules {
	r.Rounds = rounds
	if c.Rules != nil {
		return c.Rules(r)
	}
	return r
}

// Check is like Run for one record, such as that of an earlier difference.
func (c Comparison) Check(r president.Record) error { return c.check(r, match{}) }

// check checks a record on an engine that has passed another match, if that is not zero.
func (c Comparison) check(r president.Record, passed match) error {
	m, err := matchOf(r)
	switch {
	case err != nil:
		return fmt.Errorf("presidenttest: cannot compare an invalid match: %w", err)
	case c.Start == nil:
		return errors.New("presidenttest: Comparison.Start is nil")
	case !c.supports(r.Rules):
		return fmt.Errorf("presidenttest: Comparison.Rules must return supported rules unchanged, but turns %v into %v", r.Rules, c.Rules(r.Rules))
	case c.FromBeginning && hasStartPosition(m):
		return errors.New("presidenttest: the record has a start position, but Comparison.FromBeginning is set")
	}
	return c.differential(passed).Check(m)
}

// differential connects the engine and this game's probes, clauses and minimizer to a Differential, whose Check finds and
// reports a difference.
func (c Comparison) differential(passed match) gametest.Differential[president.State, president.Action] {
	var strict atomic.Bool // of the engine that was started last
	return gametest.Differential[president.State, president.Action]{
		Start: func(start president.State) (func(president.Action) bool, func(president.State, president.Action, president.State) []gametest.Output) {
			e := c.Start(start)
			strict.Store(e.Strict)
			var list outputList // reused, because a Differential reads the outputs before it asks for the next ones
			return e.Apply, func(before president.State, last president.Action, s president.State) []gametest.Output {
				list = list[:0]
				e.addOutputs(&list, before, last, s)
				c.addLegalOutputs(&list, e, s)
				return list
			}
		},
		Probes: func(s president.State) []president.Action { return c.probes(s, strict.Load()) },
		Clause: clauseOf,
		Minimize: func(m match, fails func(match) bool) match {
			return minimize(m, c.FromBeginning, func(m match) bool { return c.supports(m.Start.Rules()) && fails(m) })
		},
		Record: func(m match) string { return recordOf(m).Notation() },
		Layout: layout, Describe: describe, Name: nameOf, Ignore: c.Ignore, Found: c.Found, Thorough: c.Thorough, Timeout: c.Timeout, Passed: passed,
	}
}

// supports reports whether the engine can play under the rules.
func (c Comparison) supports(r president.Rules) bool { return c.Rules == nil || c.Rules(r) == r }

// probes lists the illegal actions to try in a position.
func (c Comparison) probes(s president.State, strict bool) []president.Action {
	isMiddleRound := probedRounds < s.Round() && s.Round() < s.Rules().Rounds
	if c.Thorough && isMiddleRound {
		return nil
	}
	list := probes(s, strict)
	if strict || c.Thorough {
		list = append(list, wrappedSeats(s, strict)...)
	}
	if c.Probes != nil {
		list = append(list, c.Probes(s)...)
	}
	return list
}
