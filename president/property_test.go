package president_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/cardverse/rules/ai/gametest/testdata/optiontest"
	"github.com/cardverse/rules/ai/gametest/testdata/rapidtest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// The TestProperty tests state the invariants of the game. They use only the public API, and compute what they expect
// from the rules in README.md. Run them with
//
//	go test -run TestProperty ./president

// After every action, each of the 52 cards is in exactly one place, and only the cards that the action or its events
// name have moved (P2, P3, P22 to P25).
func TestProperty_CardConservation(t *testing.T) {
	checkMatches(t, func(t *rapid.T, record president.Record) {
		var want layout
		for _, step := range transitions(t, record) {
			require.Equal(t, step.action.Seat(), step.events[0].Seat(), "the first event describes the action")
			require.Equal(t, step.action.Cards(), step.events[0].Cards(), "the first event describes the action")
			for _, event := range step.events {
				want.apply(t, event)
			}
			for seat := range cards.Seat(president.MaxPlayers) {
				hand, played := step.after.Hand(seat), step.after.Shown(seat)
				if hand != want.Hands[seat] || played != want.Played[seat] {
					t.Fatalf("after %v, seat %v holds [%v] and has played [%v]; want [%v] and [%v]",
						step, seat, hand, played, want.Hands[seat], want.Played[seat])
				}
			}
		}
	}, presidenttest.TiesAmongBest, presidenttest.GiftsComeBack, presidenttest.OutOnFour)
}

// layout contains the places where a card can be. A round starts with the whole deck undealt and then only moves cards,
// so a layout that follows the events has each card exactly once.
type layout struct {
	Undealt       cards.Set
	Hands, Played [president.MaxPlayers]cards.Set
}

// apply moves the cards that an event names.
func (l *layout) apply(t require.TestingT, event president.Event) {
	seat, set := event.Seat(), event.Cards()
	move := func(from, to *cards.Set) {
		require.Zero(t, set&^*from, "%v names cards that are elsewhere", event)
		*from &^= set
		*to |= set
	}
	switch event.Kind() {
	case president.Dealt:
		if seat == 0 {
			*l = layout{Undealt: cards.Deck}
		}
		move(&l.Undealt, &l.Hands[seat])
	case president.Gave, president.Returned:
		require.NotEqual(t, cards.Nobody, event.To(), "%v has no receiver", event)
		move(&l.Hands[seat], &l.Hands[event.To()])
	case president.Played:
		move(&l.Hands[seat], &l.Played[seat])
	case president.Began:
		require.Zero(t, l.Undealt, "play begins with undealt cards")
	}
}

// The exchange leaves every seat with as many cards as it was dealt (P25).
func TestProperty_ExchangeKeepsHandSizes(t *testing.T) {
	checkMatches(t, func(t *rapid.T, record president.Record) {
		dealt := map[cards.Seat]int{}
		for _, step := range transitions(t, record) {
			if step.action.Kind() == president.KindDeal {
				dealt[step.action.Seat()] = step.action.Cards().Len()
			}
			if step.has(president.Began) {
				for seat := range cards.Seat(record.Rules.Players) {
					require.Equal(t, dealt[seat], step.after.Hand(seat).Len(), "seat %v after %v", seat, step)
				}
			}
		}
	})
}

// A set may follow exactly if it beats the previous one in the current order (P8), or equals it under H3.
func TestProperty_FollowingSetBeatsPrevious(t *testing.T) {
	checkMatches(t, func(t *rapid.T, record president.Record) {
		var previous cards.Set // empty on a lead
		for _, step := range transitions(t, record) {
			state, seat := step.before, step.action.Seat()
			if previous != 0 {
				for _, set := range append(setsOf(state.Hand(seat)), step.action.Cards()) {
					_, err := state.Next(president.Play(seat, set))
					if want := mayFollow(state, previous, set); want != (err == nil) {
						t.Fatalf("%v on %v: got error %v, want legal = %v, at %s", set, previous, err, want, state.Notation())
					}
				}
			}
			switch {
			case step.has(president.TrickEnded), step.has(president.RoundEnded):
				previous = 0
			case step.has(president.Played):
				previous = step.action.Cards()
			}
		}
	}, presidenttest.Revolution, presidenttest.CounterRevolution)
}

// mayFollow reports whether set may be played on previous, under the rules and the order of s.
func mayFollow(s president.State, previous, set cards.Set) bool {
	rank, previousRank := set.Lowest().Rank(), previous.Lowest().Rank() // ranks are numbered in the normal order (P6)
	switch {
	case set.Len() != previous.Len(), set != set.OfRank(rank):
		return false
	case rank == previousRank:
		return s.Rules().Equal != president.EqualNever
	case s.Reversed():
		return rank < previousRank
	}
	return rank > previousRank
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

// The order is reversed exactly if revolution is on and an odd number of fours were played in this round (P13 to P16).
func TestProperty_FoursDetermineOrder(t *testing.T) {
	checkMatches(t, func(t *rapid.T, record president.Record) {
		fours := 0
		for _, step := range transitions(t, record) {
			isFour := step.action.Kind() == president.KindPlay && step.action.Cards().Len() == 4
			require.Equal(t, record.Rules.Revolution && isFour, step.has(president.Revolution), "the events of %v", step)
			if isFour {
				fours++
			}
			if step.has(president.RoundEnded) {
				fours = 0
			}
			require.Equal(t, record.Rules.Revolution && fours%2 == 1, step.after.Reversed(), "reversed after %v", step)
		}
	}, presidenttest.CounterRevolution, presidenttest.ReversedExchange, presidenttest.OutOnFour)
}

// The places of a round are a permutation. A seat that goes out takes the best free place (P17) or, with a penalty, the
// worst (H5), and the last seat with cards takes the remaining one (P18).
func TestProperty_PlacesArePermutation(t *testing.T) {
	checkMatches(t, func(t *rapid.T, record president.Record) {
		players := record.Rules.Players
		var places []int    // by seat; 0 while the seat is in the round
		var best, worst int // the range of the free places
		for _, step := range transitions(t, record) {
			seat := step.action.Seat()
			goesOut := step.after.Hand(seat) == 0
			switch {
			case step.action.Kind() == president.KindDeal:
				places, best, worst = make([]int, players), 1, players
			case goesOut && isPenalized(step.before, step.action.Cards()):
				places[seat] = worst
				worst--
			case goesOut:
				places[seat] = best
				best++
			}
			require.Equal(t, best == worst, step.has(president.RoundEnded), "the round ends with %v", step)
			if best == worst {
				places[slices.Index(places, 0)] = best
			}
			require.Equal(t, places, bySeat(players, step.after.Places().Of), "after %v", step)
		}
	}, presidenttest.OutOnFour, presidenttest.TrickEndsOnPlay)
}

// isPenalized reports whether going out with a set in state s costs the worst place (H5).
func isPenalized(s president.State, set cards.Set) bool {
	rank, highest := set.Lowest().Rank(), cards.Two
	if s.Reversed() {
		highest = cards.Three
	}
	return s.Rules().Penalty && (rank == highest || s.Rules().Enders.Has(rank))
}

// Place p of n scores n-p+1 points in each round (P20). Seats with equal totals share a standing, as in 1, 2, 2, 4 (P21).
func TestProperty_PointsAndStandings(t *testing.T) {
	checkMatches(t, func(t *rapid.T, record president.Record) {
		players, steps := record.Rules.Players, transitions(t, record)
		points, rounds := make([]int, players), 0
		for _, step := range steps {
			if step.has(president.RoundEnded) {
				rounds++
				for place := 1; place <= players; place++ {
					points[step.after.Places().At(place)] += players - place + 1
				}
			}
			require.Equal(t, points, bySeat(players, step.after.Points), "after %v", step)
		}
		require.Equal(t, record.Rules.Rounds, rounds)

		last := steps[len(steps)-1]
		result, _ := last.after.Result()
		require.Equal(t, points, result.Points[:players])
		require.Equal(t, last.after.Places(), result.Places)
		require.Equal(t, result, last.events[len(last.events)-1].Result())
		ranking := slices.Sorted(slices.Values(points))
		slices.Reverse(ranking)
		for seat := range cards.Seat(players) {
			require.Equal(t, slices.Index(ranking, points[seat])+1, result.Standing(seat), "seat %v with points %v", seat, points)
		}
	})
}

// bySeat returns the value of each player.
func bySeat(players int, valueOf func(cards.Seat) int) (values []int) {
	for seat := range cards.Seat(players) {
		values = append(values, valueOf(seat))
	}
	return values
}

// Apply is deterministic: equal states and actions give equal states and events, and a later call does not change the
// events of an earlier one.
func TestProperty_Deterministic(t *testing.T) {
	checkMatches(t, func(t *rapid.T, record president.Record) {
		for _, step := range slices.Backward(transitions(t, record)) {
			after, events, err := step.before.Apply(step.action)
			require.NoError(t, err)
			require.Equal(t, step.after, after)
			require.Equal(t, step.events, events)
		}
	})
}

// An illegal action returns an error, the same state and no events.
func TestProperty_IllegalActionChangesNothing(t *testing.T) {
	checkMatches(t, func(t *rapid.T, record president.Record) {
		for _, step := range transitions(t, record) {
			state := step.after
			for seat := cards.Spectator; int(seat) <= record.Rules.Players; seat++ {
				legal, hand := state.AppendLegal(nil, seat), state.Hand(seat)
				notHeld := (cards.Deck &^ hand).Highest()
				attempts := []president.Action{president.Pass(seat), president.Deal(seat, cards.Deck)}
				if seat > 0 { // only a deal to seat 0 starts a round, which frees the cards
					attempts = append(attempts, president.Deal(seat, state.Hand(0)))
				}
				for _, set := range []cards.Set{
					0, step.action.Cards(), hand.OfRank(hand.Lowest().Rank()), cards.SetOf(hand.Lowest(), hand.Highest()),
					cards.SetOf(notHeld), cards.SetOf(hand.Lowest(), notHeld), cards.Deck.OfRank(hand.Lowest().Rank()),
				} {
					attempts = append(attempts, president.Play(seat, set), president.Return(seat, set))
				}
				for _, action := range attempts {
					if slices.Contains(legal, action) {
						continue
					}
					if after, events, err := state.Apply(action); err == nil || after != state || len(events) > 0 {
						t.Fatalf("%v at %s\nreturns %s, events %v, error %v", action, state.Notation(), after.Notation(), events, err)
					}
				}
			}
		}
	})
}

// Replaying a saved record gives the same states and events as playing the match did.
func TestProperty_Replay(t *testing.T) {
	checkMatches(t, func(t *rapid.T, record president.Record) {
		saved, err := president.ParseRecord(record.Notation())
		require.NoError(t, err)
		var replayed []president.Step
		for step, err := range saved.Replay() {
			require.NoError(t, err)
			replayed = append(replayed, step)
		}
		require.Len(t, replayed, len(record.Actions))
		for i, step := range transitions(t, record) {
			require.Equal(t, president.Step{Index: i, Action: step.action, State: step.after, Events: step.events}, replayed[i])
		}
	})
}

// Every match ends within Rules.MaxActions actions, and until then some seat may act.
func TestProperty_EndsWithinBound(t *testing.T) {
	checkMatches(t, func(t *rapid.T, record president.Record) {
		require.LessOrEqual(t, len(record.Actions), record.Rules.MaxActions())
		for i, step := range transitions(t, record) {
			_, over := step.after.Result()
			require.Equal(t, i == len(record.Actions)-1, over, "over after action %d", i)
			require.Equal(t, over, step.after.Pending().Len() == 0, "no seat is pending after action %d", i)
		}
	})
}

// checkMatches checks a property of whole matches. Case combines house rules and steers toward their interactions. Each
// of the situations, which random play rarely reaches, has a subtest of its own under the official rules.
func checkMatches(t *testing.T, property func(*rapid.T, president.Record), situations ...presidenttest.Situation) {
	checkGenerated(t, "Case", func(pick func(int) int) (president.Record, error) { return presidenttest.Case(pick), nil }, property)
	if len(optiontest.Combinations(president.Default(4))) > 1 {
		checkGenerated(t, "LaterOptions", func(pick func(int) int) (president.Record, error) {
			return presidenttest.Match(pickRules(pick), pick), nil
		}, property)
	}
	for _, situation := range situations {
		checkGenerated(t, situation.String(), func(pick func(int) int) (president.Record, error) {
			return presidenttest.Situated(president.Rules{Players: 3 + pick(4), Rounds: 2, Revolution: true}, situation, pick)
		}, property)
	}
}

// checkGenerated checks a property of the matches of one generator, in a subtest. A failure prints the match.
func checkGenerated(t *testing.T, name string, generate generator, property func(*rapid.T, president.Record)) {
	t.Run(name, rapid.MakeCheck(func(t *rapid.T) {
		// rapid favors small numbers, whereas the generators cover the most with uniform ones.
		pick := rand.New(rand.NewPCG(rapid.Uint64().Draw(t, "seed"), 0)).IntN
		record, err := generate(pick)
		require.NoError(t, err)
		t.Log(strings.ReplaceAll(record.Notation(), "\n", " ")) // one line, which ParseRecord reads
		property(t, record)
	}))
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

// has reports whether the action produced an event of a kind.
func (step transition) has(kind president.EventKind) bool {
	return slices.ContainsFunc(step.events, func(e president.Event) bool { return e.Kind() == kind })
}

func (step transition) String() string { return fmt.Sprintf("action %d (%v)", step.index, step.action) }

// transitions applies the actions of a record to a new match.
func transitions(t *rapid.T, record president.Record) (list []transition) {
	state, err := president.New(record.Rules)
	require.NoError(t, err)
	for i, action := range record.Actions {
		after, events, err := state.Apply(action)
		require.NoError(t, err)
		list = append(list, transition{index: i, before: state, after: after, action: action, events: events})
		state = after
	}
	return list
}

// The remaining properties check that the parts of the API agree with each other. They are also fuzz targets.

func TestLegalityMatchesOracle(t *testing.T) { rapid.Check(t, legalityMatchesOracle) }
func FuzzLegalityMatchesOracle(f *testing.F) {
	rapidtest.FuzzLong(f, rapid.MakeFuzz(legalityMatchesOracle))
}
func TestEventsMatchStateChanges(t *testing.T) { rapid.Check(t, eventsMatchStateChanges) }
func FuzzEventsMatchStateChanges(f *testing.F) {
	rapidtest.FuzzLong(f, rapid.MakeFuzz(eventsMatchStateChanges))
}

// legalityMatchesOracle checks, at a random state, that the engine accepts an action exactly when expectedReason returns
// 0. It also checks that presidenttest.Model accepts the same deals; TestSuite compares the other kinds of action.
func legalityMatchesOracle(t *rapid.T) {
	record := drawMatch(t)
	states := statesOf(t, record)
	n := pickStateIndex(states, rapidPick(t))
	model, err := presidenttest.NewModel(record.Rules)
	require.NoError(t, err)
	for _, a := range record.Actions[:n] {
		require.True(t, model.Apply(a))
	}
	for _, seat := range append(viewersOf(record.Rules), nonPlayerSeats...) {
		requireLegality(t, states[n], seat)
		for _, a := range candidateActions(states[n], seat) {
			if isDeal(a) && model.Clone().Apply(a) != (states[n].Check(a) == nil) {
				require.Fail(t, "the model and the engine disagree on a deal", "%v at %v", a, states[n].Notation())
			}
		}
	}
}

// eventModel is the state of a match, reconstructed from its events alone.
type eventModel struct {
	rules       president.Rules
	layout      layout
	points      [president.MaxPlayers]int
	top         cards.Set
	owner, turn cards.Seat // turn is tracked only for a lead
	passed      cards.Seats
	skipped     cards.Seat
	reversed    bool
	places      string // the seats by place, as in Places.String; a dot is a free place (H5)
	round       int
	result      president.Result
}

// apply updates the model with an event, and checks that the event has exactly the fields of its kind.
func (m *eventModel) apply(t require.TestingT, e president.Event) {
	seat, to, set := e.Seat(), e.To(), e.Cards()
	want := president.Observation{Kind: e.Kind(), Seat: seat, To: cards.Nobody} // each case adds the fields of its kind
	switch e.Kind() {
	case president.Dealt:
		if seat == 0 {
			*m = eventModel{rules: m.rules, points: m.points, round: m.round, owner: cards.Nobody, skipped: cards.Nobody}
		}
		want.Cards = set
	case president.Gave, president.Returned:
		want.To, want.Cards = to, set
	case president.Began:
		m.round++
		m.turn, want.Number = seat, m.round
	case president.Played:
		m.top, m.owner, want.Cards = set, seat, set
		m.skipped = cards.Nobody // H3
		if m.rules.Reenter {     // H2
			m.passed = 0
		}
	case president.Passed:
		m.passed = m.passed.With(seat)
	case president.Revolution:
		m.reversed = !m.reversed
		want.Reversed = m.reversed
	case president.WentOut:
		want.Number = e.Number()
		row := []byte(m.places + strings.Repeat(".", max(want.Number-len(m.places), 0)))
		require.EqualValues(t, '.', row[want.Number-1], "the place is free")
		row[want.Number-1] = seat.String()[0]
		m.places = string(row)
	case president.Skipped:
		m.skipped = seat
	case president.TrickEnded:
		require.Equal(t, m.owner, seat)
		if m.rules.Enders.Has(m.top.Lowest().Rank()) { // H4
			want.Cards = m.top
		}
		m.top, m.owner, m.passed, m.skipped, m.turn, want.To = 0, cards.Nobody, 0, cards.Nobody, to, to
	case president.RoundEnded:
		m.places = e.Places().String()
		for i, digit := range m.places {
			m.points[digit-'0'] += len(m.places) - i // P20, for place i+1
		}
		m.top, m.owner, m.passed, m.skipped, m.reversed = 0, cards.Nobody, 0, cards.Nobody, false
		want.Seat, want.Number, want.Places = cards.Nobody, m.round, e.Places()
	case president.Ended:
		m.result = e.Result()
		want.Seat, want.Result = cards.Nobody, m.result
	}
	m.layout.apply(t, e)
	want.Count = want.Cards.Len()
	viewer := seat
	if viewer == cards.Nobody {
		viewer = 0
	}
	require.Equal(t, want, e.For(viewer), "an observation must have exactly the fields of its kind")
}

// layoutOf returns the places of the cards in a state.
func layoutOf(s president.State) layout {
	l := layout{Undealt: cards.Deck}
	for seat := range cards.Seat(president.MaxPlayers) {
		l.Hands[seat], l.Played[seat] = s.Hand(seat), s.Shown(seat)
		l.Undealt &^= s.Hand(seat) | s.Shown(seat)
	}
	return l
}

// eventsMatchStateChanges checks that the events are enough to reconstruct every state.
func eventsMatchStateChanges(t *rapid.T) {
	record := drawMatch(t)
	s := initialState(t, record.Rules)
	model := eventModel{rules: record.Rules, owner: cards.Nobody, skipped: cards.Nobody}
	for _, a := range record.Actions {
		next, events, err := s.Apply(a)
		require.NoError(t, err)
		for _, e := range events {
			model.apply(t, e)
		}
		want := eventModel{
			reversed: next.Reversed(), passed: next.Passed(), places: strings.Trim(next.Places().String(), "-"),
			round: model.round, turn: model.turn, skipped: next.Skipped(), rules: next.Rules(), layout: layoutOf(next),
		}
		want.top, want.owner = next.Top()
		want.result, _ = next.Result()
		for seat := range cards.Seat(record.Rules.Players) {
			want.points[seat] = next.Points(seat)
		}
		if next.Phase() == president.Playing {
			want.round = next.Round()
			if want.top == 0 {
				want.turn = next.Turn()
			}
		}
		require.Equal(t, want, model, next.Notation())
		s = next
	}
}
