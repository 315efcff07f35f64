package core7_test

import (
	"fmt"
	"iter"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/cardverse/rules/ai/gametest/testdata/rapidtest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/core7/core7test"
)

// This file contains the generators and assertions of property_test.go.

// These properties are also fuzz targets.

func FuzzEventsMatchStateChanges(f *testing.F) { fuzzMatches(f, eventsRebuildState) }
func FuzzViewsMatchState(f *testing.F)         { fuzzMatches(f, viewsMatchState) }

func fuzzMatches(f *testing.F, property func(*rapid.T, core7.Record)) {
	rapidtest.Fuzz(f, rapid.MakeFuzz(func(t *rapid.T) { property(t, drawMatch(t)) }))
}

// endingClauses are the clauses that can decide a match.
var endingClauses = []core7.Clause{core7.C10, core7.C11, core7.C13, core7.C14, core7.C15, core7.C16}

// checkMatches checks a property of whole matches. Random play rarely reaches a tiebreak, so each ending has a subtest
// of its own, under all options. Case adds the endings in which two clauses apply at once. Both steer by the engine, and so
// would avoid the matches that a broken rule stalls; the model's matches include those.
func checkMatches(t *testing.T, property func(*rapid.T, core7.Record)) {
	checkGenerated(t, "Model", modelMatch, property)
	checkGenerated(t, "Case", func(pick func(int) int) (core7.Record, error) { return core7test.Case(pick), nil }, property)
	for _, clause := range endingClauses {
		checkGenerated(t, clause.String(), func(pick func(int) int) (core7.Record, error) {
			return ending(pickRules(pick), clause, pick)
		}, property)
	}
}

// modelMatch plays a match on the reference model, without the engine. It favors ties, which lead to the tiebreaks.
func modelMatch(pick func(int) int) (core7.Record, error) {
	record := core7.Record{Tags: core7.Tags{Finished: true}, Rules: pickRules(pick)}
	model, err := core7test.NewModel(record.Rules)
	if err != nil {
		return record, err
	}
	tiePercent := pick(101)
	var previous core7.Action
	isDecisive := func(a core7.Action) bool {
		return winnerByColor(record.Rules, [2]core7.Color{previous.Color(), a.Color()}) != cards.Nobody
	}
	for range record.Rules.MaxActions() + 1 { // the bound ends the match even if the model has a bug
		legal := slices.Concat(model.Legal(0), model.Legal(1))
		if len(legal) == 0 {
			break
		}
		reveals := isLock(legal[0]) && len(model.Legal(previous.Seat())) == 0
		if ties := slices.DeleteFunc(slices.Clone(legal), isDecisive); reveals && len(ties) > 0 && pick(100) < tiePercent {
			legal = ties
		}
		previous = legal[pick(len(legal))]
		model.Apply(previous)
		record.Actions = append(record.Actions, previous)
	}
	return record, nil
}

// Each ending is frequent enough to be expected twice in rapid's 100 cases.
func TestModelMatch_CoversEveryEnding(t *testing.T) {
	pick, counts := rand.New(rand.NewPCG(1, 2)).IntN, map[core7.Clause]int{}
	for range 1000 {
		record, err := modelMatch(pick)
		require.NoError(t, err)
		result, _ := historyOf(t, record).last().Result()
		counts[result.By]++
	}
	for _, clause := range endingClauses {
		require.GreaterOrEqual(t, counts[clause], 20, "matches decided by %v", clause)
	}
}

// ending generates a match under the given rules, steered toward a clause. The steering trusts the engine's results, so it
// would avoid the matches that a broken option decides wrongly. Half of them are therefore steered without the later options.
func ending(rules core7.Rules, clause core7.Clause, pick func(int) int) (core7.Record, error) {
	if pick(2) == 0 {
		record, err := core7test.Ending(core7.Rules{Cycle: rules.Cycle}, clause, pick)
		record.Rules = rules
		if err == nil && record.Validate() == nil {
			return record, nil
		}
	}
	record, err := core7test.Ending(rules, clause, pick)
	if err == nil && record.Validate() != nil {
		err = fmt.Errorf("found no match that the engine decides by %v under %v; see TestProperty_TiebreakOrder for the cause", clause, rules)
	}
	return record, err
}

// generated lets the properties share their matches, which take much longer to generate than to check.
var generated rapidtest.Cache[core7.Record]

// seeds are all that rapid draws, because it favors small numbers, whereas the generators cover the most with uniform ones.
// Combining several draws keeps the seeds from repeating.
var seeds = rapid.Map(rapid.Make[[3]uint64](), func(n [3]uint64) uint64 { return n[0] ^ n[1]<<20 ^ n[2]<<40 })

// checkGenerated checks a property of the matches of one generator, in a subtest.
func checkGenerated(t *testing.T, name string, generate generator, property func(*rapid.T, core7.Record)) {
	t.Run(name, func(t *testing.T) {
		generated.ShareSeed(t)
		rapid.Check(t, func(t *rapid.T) {
			record, err := generated.Get(name, seeds.Draw(t, "seed"), generate)
			if err != nil {
				t.Fatal(err)
			}
			property(t, record)
		})
	})
}

// generator plays a whole match with the choices of pick.
type generator func(pick func(n int) int) (core7.Record, error)

// transition is one call of Apply.
type transition struct {
	index         int
	before, after core7.State
	action        core7.Action
	events        []core7.Event
}

// transitions applies the actions of a record to a new match. If the body of the loop fails, it logs the action and the
// position before it, which ParseState reads.
func transitions(t *rapid.T, record core7.Record) iter.Seq[transition] {
	return func(yield func(transition) bool) {
		step, failed := transition{after: initialState(t, record.Rules)}, true
		defer func() {
			if failed {
				t.Logf("the last step of the match before the failure:\nposition: %s\naction:   %v\nevents:   %v", step.before.Notation(), step.action, step.unredacted())
			}
		}()
		for i, action := range record.Actions {
			after, events, err := step.after.Apply(action)
			step = transition{index: i, before: step.after, after: after, action: action, events: events}
			if err != nil {
				t.Fatalf("a generated action is rejected: %v", err)
			}
			if !yield(step) {
				break
			}
		}
		failed = false
	}
}

// newStates returns the states that a step adds to the match: the one after it and, for the first step, the initial one.
func (step transition) newStates() []core7.State {
	if step.index == 0 {
		return []core7.State{step.before, step.after}
	}
	return []core7.State{step.after}
}

// unredacted returns the events with their hidden cards.
func (step transition) unredacted() (list []core7.Observation) {
	for _, e := range step.events {
		list = append(list, e.For(e.Seat()))
	}
	return list
}

// expect is require.Equal with a one-line message, whose subject is the words in what. It is also many times faster, which
// matters because the properties make millions of comparisons.
func expect[T comparable](t *rapid.T, want, got T, what ...any) {
	if want != got {
		t.Helper()
		t.Fatal(rapidtest.Mismatch(want, got, what...))
	}
}

// expectList is like expect for slices.
func expectList[T comparable](t *rapid.T, want, got []T, what ...any) {
	if !slices.Equal(want, got) {
		t.Helper()
		t.Fatal(rapidtest.Mismatch(want, got, what...))
	}
}

// expectReason checks the result of a Check method in the state s. The zero Reason stands for a legal action.
func expectReason(t *rapid.T, s core7.State, want core7.Reason, err error, method string, action core7.Action) {
	if got, _ := err.(core7.Reason); got != want {
		t.Helper()
		verdict := func(r core7.Reason) string {
			if r == 0 {
				return "legal"
			}
			return r.Code() + " (" + r.Clause().String() + ")"
		}
		t.Fatalf("%s(%v): got %s, want %s, at %s", method, action, verdict(got), verdict(want), s.Notation())
	}
}

// sampleSeats returns the seats that an expensive check examines after a step: one that may act, and another number that
// cycles through the players and the invalid seats next to them.
func sampleSeats(step transition) []cards.Seat {
	return []cards.Seat{step.after.Pending().First(), cards.Seat(step.index%(core7.NumSeats+2) - 1)}
}

// attempts returns every lock and discard of a seat, also with two invalid colors, and hands of several sizes.
func attempts(seat cards.Seat) []core7.Action {
	six := core7.HandOf(core7.Red, core7.Red, core7.Green, core7.Blue, core7.Gray, core7.Gray)
	list := make([]core7.Action, 0, 32)
	for _, hand := range []core7.Hand{{}, core7.HandOf(core7.Red), six, six.With(core7.Blue), six.With(core7.Blue).With(core7.Red)} {
		list = append(list, core7.Choose(seat, hand))
	}
	for color := range core7.Gray + 2 {
		list = append(list, core7.Lock(seat, color), core7.Discard(seat, color))
	}
	return list
}

// expectAppends checks that a function appends exactly the wanted actions to a slice that is not empty.
func expectAppends(t *rapid.T, want []core7.Action, appendTo func([]core7.Action) []core7.Action, what ...any) {
	foreign := core7.Discard(9, core7.Gray) // never legal
	got := appendTo([]core7.Action{foreign})
	expectList(t, want, got[1:], what...)
	expect(t, foreign, got[0], "the element before the appended actions")
}
