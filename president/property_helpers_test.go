package president_test

import (
	"iter"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"github.com/cardverse/rules/ai/gametest/testdata/optiontest"
	"github.com/cardverse/rules/ai/gametest/testdata/rapidtest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// This file contains the generators and assertions of property_test.go.

// checkMatches checks a property of whole matches. Case combines house rules and steers toward their interactions. Random
// adds the rounds that Case would discard because a broken rule stalls them. If there are options that Case never draws,
// Match steers toward rare events under them. Each of the situations, which random play rarely reaches, has a subtest of
// its own under the official rules.
func checkMatches(t *testing.T, property func(*rapid.T, president.Record), situations ...presidenttest.Situation) {
	checkGenerated(t, "Case", func(pick func(int) int) (president.Record, error) { return presidenttest.Case(pick), nil }, property)
	checkGenerated(t, "Random", func(pick func(int) int) (president.Record, error) {
		return presidenttest.Random(pickRules(pick), pick), nil
	}, property)
	if len(optiontest.Combinations(president.Default(4))) > 1 {
		checkGenerated(t, "Match", func(pick func(int) int) (president.Record, error) {
			return presidenttest.Match(pickRules(pick), pick), nil
		}, property)
	}
	for _, situation := range situations {
		checkGenerated(t, situation.String(), func(pick func(int) int) (president.Record, error) {
			return presidenttest.Situated(president.Rules{Players: 3 + pick(4), Rounds: 2, Revolution: true}, situation, pick)
		}, property)
	}
}

// checkManyRounds is checkMatches for a property of what carries over between rounds. Case plays at most three, so it adds
// a match whose rounds and points exceed a byte.
func checkManyRounds(t *testing.T, property func(*rapid.T, president.Record), situations ...presidenttest.Situation) {
	checkMatches(t, property, situations...)
	checkGenerated(rapidtest.Checks(t, 1), "ManyRounds", func(pick func(int) int) (president.Record, error) {
		return presidenttest.Random(president.Rules{Players: 4, Rounds: 260, Revolution: true}, pick), nil
	}, property)
}

// generated lets the properties share their matches, which take much longer to generate than to check.
var generated rapidtest.Cache[president.Record]

// seeds are all that rapid draws, because it favors small numbers, whereas the generators cover the most with uniform ones.
// Combining several draws keeps the seeds from repeating.
var seeds = rapid.Map(rapid.Make[[3]uint64](), func(n [3]uint64) uint64 { return n[0] ^ n[1]<<20 ^ n[2]<<40 })

// checkGenerated checks a property of the matches of one generator, in a subtest.
func checkGenerated(t *testing.T, name string, generate generator, property func(*rapid.T, president.Record)) {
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
type generator func(pick func(n int) int) (president.Record, error)

// transition is one call of Apply.
type transition struct {
	index         int
	before, after president.State
	action        president.Action
	events        []president.Event
}

// transitions applies the actions of a record to a new match. If the body of the loop fails, it logs the action and the
// position before it, which ParseState reads.
func transitions(t *rapid.T, record president.Record) iter.Seq[transition] {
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

// has reports whether the action produced an event of a kind.
func (step transition) has(kind president.EventKind) bool {
	return slices.ContainsFunc(step.events, func(e president.Event) bool { return e.Kind() == kind })
}

// seatOf returns the seat of the action's event of a kind, or cards.Nobody if there is none.
func (step transition) seatOf(kind president.EventKind) cards.Seat {
	for _, e := range step.events {
		if e.Kind() == kind {
			return e.Seat()
		}
	}
	return cards.Nobody
}

// endsDeal reports whether the action dealt the last hand of a round.
func (step transition) endsDeal() bool {
	return isDeal(step.action) && int(step.action.Seat()) == step.after.Rules().Players-1
}

// newStates returns the states that a step adds to the match: the one after it and, for the first step, the initial one.
func (step transition) newStates() []president.State {
	if step.index == 0 {
		return []president.State{step.before, step.after}
	}
	return []president.State{step.after}
}

// unredacted returns the events with their hidden cards.
func (step transition) unredacted() (list []president.Observation) {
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
func expectReason(t *rapid.T, s president.State, want president.Reason, err error, method string, action president.Action) {
	if got, _ := err.(president.Reason); got != want {
		t.Helper()
		verdict := func(r president.Reason) string {
			if r == 0 {
				return "legal"
			}
			return r.Code() + " (" + r.Clause().String() + ")"
		}
		t.Fatalf("%s(%v): got %s, want %s, at %s", method, action, verdict(got), verdict(want), s.Notation())
	}
}

// sampleSeats returns the seats that an expensive check examines after a step: one that may act, and cyclingSeat.
func sampleSeats(step transition) []cards.Seat {
	return []cards.Seat{step.after.Pending().First(), cyclingSeat(step)}
}

// cyclingSeat cycles through the players and the invalid seats next to them, from one step to the next.
func cyclingSeat(step transition) cards.Seat {
	return cards.Seat(step.index%(step.after.Rules().Players+2) - 1)
}

// attempts returns actions of a seat that are close to legal ones or to the last action. None of the deals is legal.
func attempts(s president.State, last president.Action, seat cards.Seat) []president.Action {
	hand := s.Hand(seat)
	notHeld := (cards.Deck &^ hand).Highest()
	list := append(make([]president.Action, 0, 32), president.Pass(seat), president.Deal(seat, cards.Deck))
	if seat > 0 { // only a deal to seat 0 starts a round, which frees the cards
		list = append(list, president.Deal(seat, s.Hand(0)))
	}
	if deals := s.Shuffled(nil); len(deals) > 0 {
		due := deals[0].Cards()
		short := due.Without(due.Lowest())
		list = append(list, president.Deal(seat, short), president.Deal(seat, short|1), president.Deal(seat, due.With((cards.Deck&^due).Lowest())))
		if seat != deals[0].Seat() {
			list = append(list, president.Deal(seat, due))
		} else if seat > 0 {
			list = append(list, president.Deal(seat, short.With(s.Hand(seat-1).Lowest())))
		}
	}
	for _, set := range []cards.Set{
		0, last.Cards(), hand.OfRank(hand.Lowest().Rank()), cards.SetOf(hand.Lowest(), hand.Highest()),
		cards.SetOf(notHeld), cards.SetOf(hand.Lowest(), notHeld), cards.Deck.OfRank(hand.Lowest().Rank()), cards.SetOf(hand.Highest()),
	} {
		list = append(list, president.Play(seat, set), president.Return(seat, set))
	}
	return list
}

// setsOf returns each sequence of one to four neighbors in a sorted hand: every rank in every size, and mixed ranks.
func setsOf(hand cards.Set) (sets []cards.Set) {
	sorted := slices.Collect(hand.All())
	for size := 1; size <= 4; size++ {
		for first := range len(sorted) - size + 1 {
			sets = append(sets, cards.SetOf(sorted[first:first+size]...))
		}
	}
	return sets
}

// bySeat returns the value of each player.
func bySeat[T any](players int, valueOf func(cards.Seat) T) []T {
	values := make([]T, 0, players)
	for seat := range cards.Seat(players) {
		values = append(values, valueOf(seat))
	}
	return values
}

// expectAppends checks that a function appends exactly the wanted actions, as append would: it keeps the slice's
// contents, reuses an array that is just large enough, and leaves nil unchanged if there is nothing to append.
func expectAppends(t *rapid.T, want []president.Action, appendTo func([]president.Action) []president.Action, what ...any) {
	foreign := president.Pass(9) // never legal
	got := appendTo([]president.Action{foreign})
	expectList(t, want, got[1:], what...)
	expect(t, foreign, got[0], "the element before the appended actions")

	if len(want) == 0 {
		expect(t, true, appendTo(nil) == nil, "appending nothing to nil returns nil")
		return
	}
	exact := make([]president.Action, len(want))
	got = appendTo(exact[:0])
	expectList(t, want, got, what...)
	expect(t, true, &got[0] == &exact[0], "a slice with exactly enough capacity is reused for", want)
}

// withoutSuitVariants returns the first of each group of actions that differ only in suits.
func withoutSuitVariants(actions []president.Action) (firsts []president.Action) {
	for _, a := range actions {
		if !slices.ContainsFunc(firsts, func(first president.Action) bool { return sameRanks(a.Cards(), first.Cards()) }) {
			firsts = append(firsts, a)
		}
	}
	return firsts
}

// sameRanks reports whether two legal plays or returns have the same ranks.
func sameRanks(a, b cards.Set) bool {
	return a.Len() == b.Len() && a.Lowest().Rank() == b.Lowest().Rank() && a.Highest().Rank() == b.Highest().Rank()
}

var threeOfClubs = cards.CardOf(cards.Three, cards.Clubs)

// position has the accessors that State and View share.
type position interface {
	Rules() president.Rules
	Phase() president.Phase
	Round() int
	Reversed() bool
	Top() (cards.Set, cards.Seat)
	Beats() cards.Set
	Turn() cards.Seat
	Pending() cards.Seats
	Passed() cards.Seats
	Skipped() cards.Seat
	Places() president.Places
	Result() (president.Result, bool)
	Shown(cards.Seat) cards.Set
	Role(cards.Seat) president.Role
	Points(cards.Seat) int
}

// publicFacts contains the results of a position's accessors.
type publicFacts struct {
	Rules                president.Rules
	Phase                president.Phase
	Round                int
	Reversed, Over       bool
	Top, Beats           cards.Set
	Owner, Turn, Skipped cards.Seat
	Pending, Passed      cards.Seats
	Places               president.Places
	Result               president.Result
	Shown                [president.MaxPlayers]cards.Set
	Roles                [president.MaxPlayers]president.Role
	Points               [president.MaxPlayers]int
}

func publicFactsOf(p position) publicFacts {
	facts := publicFacts{
		Rules: p.Rules(), Phase: p.Phase(), Round: p.Round(), Reversed: p.Reversed(), Beats: p.Beats(),
		Turn: p.Turn(), Skipped: p.Skipped(), Pending: p.Pending(), Passed: p.Passed(), Places: p.Places(),
	}
	facts.Top, facts.Owner = p.Top()
	facts.Result, facts.Over = p.Result()
	for seat := range cards.Seat(president.MaxPlayers) {
		facts.Shown[seat], facts.Roles[seat], facts.Points[seat] = p.Shown(seat), p.Role(seat), p.Points(seat)
	}
	return facts
}

// privateFacts contains the results of the accessors of a View that depend on its seat.
type privateFacts struct {
	Hand, Gave, Got, Unseen cards.Set
	Partner                 cards.Seat
	Known                   [president.MaxPlayers]cards.Set
}

func privateFactsOf(v president.View) privateFacts {
	facts := privateFacts{Hand: v.Hand(), Gave: v.Gave(), Got: v.Got(), Unseen: v.Unseen(), Partner: v.Partner()}
	for seat := range cards.Seat(president.MaxPlayers) {
		facts.Known[seat] = v.Known(seat)
	}
	return facts
}
