package presidenttest

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"sync/atomic"
	"time"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// Engine is one match on the engine under test. Only Apply is required; a [Comparison] checks the other functions if they
// are set. Except for Notation, it calls none of them while the hands of a round are being dealt.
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
	case c.Rules != nil && c.Rules(r.Rules) != r.Rules:
		return fmt.Errorf("presidenttest: Comparison.Rules must return supported rules unchanged, but turns %v into %v", r.Rules, c.Rules(r.Rules))
	case c.FromBeginning && m.Start.Round() > 0:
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
		Probes: func(s president.State) []president.Action {
			if c.Thorough && probedRounds < s.Round() && s.Round() < s.Rules().Rounds {
				return nil
			}
			list := probes(s, strict.Load())
			if strict.Load() || c.Thorough {
				list = append(list, wrappedSeats(s, strict.Load())...)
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
		Layout: layout, Describe: describe, Name: nameOf, Ignore: c.Ignore, Found: c.Found, Thorough: c.Thorough, Timeout: c.Timeout, Passed: passed,
	}
}

// addOutputs adds what the engine reports in the state s, causes before their consequences.
func (e Engine) addOutputs(list *outputList, before president.State, last president.Action, s president.State) {
	if s.Phase() != president.Dealing || roundEnded(s) {
		var caused effects
		if before != s {
			caused = effectsOf(new(s.Rules()), &before, last, &s)
		}
		e.addRoundOutputs(list, caused, last, s)
		e.addTurnOutputs(list, caused, last, s)
		e.addScoreOutputs(list, s)
		if e.Events != nil && before != s {
			*list = append(*list, e.eventsOutput(before, last))
		}
	}
	if e.Notation != nil {
		*list = append(*list, gametest.Output{Field: "Notation", Got: e.Notation(), Want: s.Notation(), Parts: notationFields})
	}
}

// roundEnded reports whether every seat has a place, which holds until the next deal begins.
func roundEnded(s president.State) bool { return s.Places().Len() == s.Rules().Players }

// outputList collects the values that an engine reports, with the right ones.
type outputList []gametest.Output

func (l *outputList) add(field string, arg, got, want any, clause president.Clause) {
	o := gametest.Output{Field: field, Arg: arg, Got: got, Want: want}
	if clause != 0 {
		o.Clause = clause.String()
	}
	*l = append(*l, o)
}

// addRoundOutputs adds the order of ranks, and each seat's cards and place.
func (e Engine) addRoundOutputs(list *outputList, caused effects, last president.Action, s president.State) {
	if e.Reversed != nil && s.Phase() == president.Playing {
		list.add("Reversed", nil, e.Reversed(), s.Reversed(), caused.clause(reverses|playsFour, president.P15))
	}
	for seat := range cards.Seat(s.Rules().Players) {
		if e.Hand != nil && !roundEnded(s) {
			list.add("Hand", seat, e.Hand(seat), s.Hand(seat), handClause(caused, last))
		}
		if e.Sees != nil && !roundEnded(s) {
			if seen := e.Sees(seat) & hiddenFrom(seat, s); seen != 0 {
				list.add("Sees", seat, "a set with "+seen.String(), "no hidden card", president.P27)
			}
		}
		if e.Place != nil {
			list.add("Place", seat, e.Place(seat), s.Places().Of(seat), caused.clause(outOnHighest|outOnLowest|outOnEnder|afterPenalty|endsRound, president.P17))
		}
	}
}

// addTurnOutputs adds whether the match is over, and the seat to play.
func (e Engine) addTurnOutputs(list *outputList, caused effects, last president.Action, s president.State) {
	if e.Over != nil {
		list.add("Over", nil, e.Over(), s.Phase() == president.Over, president.P21)
	}
	if e.Turn != nil && s.Phase() == president.Playing {
		list.add("Turn", nil, e.Turn(), s.Turn(), turnClause(caused, last, &s))
	}
}

// addScoreOutputs adds each seat's role, points and standing.
func (e Engine) addScoreOutputs(list *outputList, s president.State) {
	result, over := s.Result()
	for seat := range cards.Seat(s.Rules().Players) {
		if e.Role != nil && s.Role(seat) != 0 {
			list.add("Role", seat, e.Role(seat), s.Role(seat), president.P19)
		}
		if e.Points != nil {
			list.add("Points", seat, e.Points(seat), s.Points(seat), president.P20)
		}
		if e.Standing != nil && over {
			list.add("Standing", seat, e.Standing(seat), result.Standing(seat), president.P21)
		}
	}
}

// eventsOutput compares the events that the engine announces with those of the last action.
func (e Engine) eventsOutput(before president.State, last president.Action) gametest.Output {
	_, events, _ := before.Apply(last)
	// The announcements cover a whole deal, and the events only its last action.
	announced := slices.DeleteFunc(slices.Clone(e.Events()), func(o president.Observation) bool { return o.Kind == president.Dealt })
	return gametest.EventsOutput(announced, events, announces)
}

// addLegalOutputs adds the legal actions that the engine reports in the state s.
func (c Comparison) addLegalOutputs(list *outputList, e Engine, s president.State) {
	add := func(field string, seat cards.Seat, got, want []president.Action) {
		*list = append(*list, gametest.Output{Field: field, Arg: seat, Got: got, Want: want, Ordered: e.Strict, Unique: c.Thorough})
	}
	if s.Phase() == president.Dealing && !roundEnded(s) {
		return
	}
	for seat := range cards.Seat(s.Rules().Players) {
		if !s.Pending().Has(seat) && !c.Thorough {
			continue
		}
		if e.Legal != nil {
			add("Legal", seat, e.Legal(seat), s.AppendLegal(nil, seat))
		}
		if e.Distinct != nil {
			add("Distinct", seat, e.normalizedDistinct(&s, seat), s.AppendDistinct(nil, seat))
		}
	}
}

// normalizedDistinct returns the engine's Distinct list with the suits that AppendDistinct chooses, unless the engine is
// Strict. Actions that differ only in suits merge into one, but an exact repetition stays, so that it is reported.
func (e Engine) normalizedDistinct(s *president.State, seat cards.Seat) (list []president.Action) {
	listed := e.Distinct(seat)
	if e.Strict {
		return slices.Clone(listed) // the engine may reuse its slice for the next seat
	}
	for i, a := range listed {
		normalized, repeated := withLowestSuits(s, a), slices.Contains(listed[:i], a)
		if repeated || !slices.Contains(list, normalized) {
			list = append(list, normalized)
		}
	}
	return list
}

// hiddenFrom returns the cards in other hands that a seat has not seen.
func hiddenFrom(seat cards.Seat, s president.State) (hidden cards.Set) {
	v := s.View(seat)
	for other := range cards.Seat(s.Rules().Players) {
		hidden |= s.Hand(other) &^ v.Known(other)
	}
	return hidden &^ v.Gave() &^ v.Got()
}

// announces reports whether an observation, of which only the kind and seat are required, describes an event.
func announces(o president.Observation, e president.Event) bool {
	return o.Kind == e.Kind() && (o.Seat == e.Seat() || e.Seat() == cards.Nobody) && (o.To <= 0 || o.To == e.To()) &&
		(o.Cards == 0 || o.Cards == e.Cards()) && (o.Number == 0 || o.Number == e.Number()) && (o.Places.Len() == 0 || o.Places == e.Places())
}

// withLowestSuits returns the action of AppendDistinct that is equivalent to a legal one.
func withLowestSuits(s *president.State, a president.Action) president.Action {
	var set cards.Set
	for _, rank := range ranks {
		set |= lowest(s.Hand(a.Seat()).OfRank(rank), a.Cards().OfRank(rank).Len())
	}
	switch {
	case s.Check(a) != nil || a.Kind() == president.KindPass:
		return a
	case a.Kind() == president.KindReturn:
		return president.Return(a.Seat(), set)
	}
	return president.Play(a.Seat(), set)
}

// clause returns the clause of the first of the given effects that e contains, or otherwise if it contains none.
func (e effects) clause(among effects, otherwise president.Clause) president.Clause {
	if e&among == 0 {
		return otherwise
	}
	return effectClause[(e & among).first()]
}

// handClause returns the clause by which an action changed the hands.
func handClause(caused effects, last president.Action) president.Clause {
	switch last.Kind() {
	case president.KindReturn:
		return president.P24
	case president.KindDeal:
		return caused.clause(tiedGift, caused.clause(exchangesTwo|exchangesOne|exchangesNone, president.P3))
	}
	return 0
}

// turnClause returns the clause that decided whose turn it is after an action.
func turnClause(caused effects, last president.Action, s *president.State) president.Clause {
	switch last.Kind() {
	case president.KindPlay, president.KindPass:
		for _, e := range []effects{winnerOut, equalSkips, playsEnder, clearsPasses, duringSkip, endsTrick, passHolds} {
			if caused&e != 0 {
				return effectClause[e.first()]
			}
		}
		if s.Rules().Reenter {
			return president.H2
		}
		return president.P8
	case 0:
		return 0
	}
	switch {
	case s.Round() > 1:
		return president.P5
	case s.Rules().Opener == president.OpenerThree:
		return president.H1
	}
	return president.P4
}

// clauseOf returns the clause that forbids an action, or the most specific one that allows it.
func clauseOf(s president.State, a president.Action) string {
	next, err := s.Next(a)
	reason, illegal := errors.AsType[president.Reason](err)
	rules := s.Rules()
	switch {
	case illegal && reason.Clause() == 0:
		return ""
	case reason == president.ErrTooLow && s.Reversed():
		return president.P13.String()
	case reason == president.ErrTurn && a.Seat() == s.Skipped():
		return president.H3.String()
	case illegal:
		return reason.Clause().String()
	case a.Kind() == president.KindDeal:
		return president.P3.String()
	case a.Kind() == president.KindReturn:
		return president.P24.String()
	}
	caused := effectsOf(&rules, &s, a, &next)
	return caused.clause(opens|equals|equalSkips, caused.clause(leads|passes|inRevolution, president.P8)).String()
}
