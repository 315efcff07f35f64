package core7_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/cardverse/rules/ai/gametest/testdata/rapidtest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/core7/core7test"
)

// The TestProperty tests state the invariants of the game. They use only the public API, and compute what they expect
// from the rules in README.md. Run them with
//
//	go test -run TestProperty ./core7

// After every action, each chosen card is in exactly one place, its owner's hand or the pile, and only the cards that
// the action or its events name have moved (C3 to C9).
func TestProperty_CardConservation(t *testing.T) {
	checkMatches(t, func(t *rapid.T, record core7.Record) {
		var hands [2][]core7.Color
		var locked [2]core7.Color // a locked card stays in the hand until the reveal (C4)
		var pile []core7.Round
		take := func(seat cards.Seat, color core7.Color) {
			i := slices.Index(hands[seat], color)
			require.NotEqual(t, -1, i, "seat %v does not hold %v", seat, color)
			hands[seat] = slices.Delete(hands[seat], i, i+1)
		}
		for _, step := range transitions(t, record) {
			seat, color := step.action.Seat(), step.action.Color()
			for _, event := range step.events {
				switch event.Kind() {
				case core7.Chosen:
					require.Equal(t, step.action, core7.Choose(event.Seat(), event.Hand()))
					hands[seat] = slices.Collect(event.Hand().All())
					require.Len(t, hands[seat], 7)
				case core7.Locked:
					require.Equal(t, step.action, core7.Lock(event.Seat(), event.Color()))
					locked[seat] = color
				case core7.Revealed:
					_, round := event.Round()
					require.Equal(t, core7.Round{Played: locked, Winner: round.Winner}, round)
					take(0, locked[0])
					take(1, locked[1])
					pile = append(pile, round)
					clear(locked[:])
				case core7.Discarded:
					require.Equal(t, step.action, core7.Discard(event.Seat(), event.Color()))
					round := &pile[len(pile)-1]
					require.True(t, round.Winner == 1-seat && round.Discarded == 0, "the pile holds one discard, the loser's")
					take(seat, color)
					round.Discarded = color
				}
			}
			require.Equal(t, pile, slices.Collect(step.after.Rounds()), "the pile after %v", step)
			for seat := range cards.Seat(2) {
				require.ElementsMatch(t, hands[seat], slices.Collect(step.after.Hand(seat).All()), "hand %v after %v", seat, step)
				require.Equal(t, locked[seat], step.after.Lock(seat), "lock %v after %v", seat, step)
			}
		}
	})
}

// The first of C10 to C16 that applies decides the winner and the clause. While none applies, the match continues.
func TestProperty_TiebreakOrder(t *testing.T) {
	checkMatches(t, func(t *rapid.T, record core7.Record) {
		for _, step := range transitions(t, record) {
			want := firstClauseThatApplies(step.after)
			got, over := step.after.Result()
			require.Equal(t, want, got, "want %v, got %v, at %s", want.By, got.By, step.after.Notation())
			require.Equal(t, want.By != 0, over)

			seen, _ := step.after.View(cards.Spectator).Result()
			require.Equal(t, want, seen, "the view's result")
			require.Equal(t, want, step.events[len(step.events)-1].Result(), "the last event's result")
			require.Equal(t, step.index == len(record.Actions)-1, over, "the generator must reach its ending")
		}
	})
}

// firstClauseThatApplies derives the result from the cards alone. It returns the zero Result if no clause applies.
func firstClauseThatApplies(s core7.State) core7.Result {
	if s.NumRounds() == 0 {
		return core7.Result{}
	}
	var wins, grays [2]int
	var final core7.Round
	latestWinner := cards.Nobody // of the newest round that was no tie
	for final = range s.Rounds() {
		if winner := winnerByColor(s.Rules(), final.Played); winner != cards.Nobody {
			wins[winner]++
			latestWinner = winner
		}
		for seat, color := range final.Played {
			if color == core7.Gray {
				grays[seat]++
			}
		}
	}
	finalWinner := winnerByColor(s.Rules(), final.Played)
	hasCards := [2]bool{s.Hand(0).Len() > 0, s.Hand(1).Len() > 0}
	discardDue := finalWinner != cards.Nobody && hasCards[1-finalWinner] && final.Discarded == 0 // C8

	threeWins := onlySeat(wins[0] == 3, wins[1] == 3)
	onlyHolder := onlySeat(hasCards[0], hasCards[1])
	notGray := onlySeat(final.Played[0] != core7.Gray, final.Played[1] != core7.Gray)
	fewerGrays := onlySeat(grays[0] < grays[1], grays[1] < grays[0])
	switch {
	case threeWins != cards.Nobody:
		return core7.Result{By: core7.C10, Winner: threeWins, Wins: wins}
	case discardDue, hasCards[0] && hasCards[1]:
		return core7.Result{}
	case onlyHolder != cards.Nobody:
		return core7.Result{By: core7.C11, Winner: onlyHolder, Wins: wins}
	case finalWinner != cards.Nobody: // from here on, both hands are empty (C12)
		return core7.Result{By: core7.C13, Winner: finalWinner, Wins: wins}
	case notGray != cards.Nobody:
		return core7.Result{By: core7.C14, Winner: notGray, Wins: wins}
	case latestWinner != cards.Nobody:
		return core7.Result{By: core7.C15, Winner: latestWinner, Wins: wins}
	case s.Rules().FewerGrays && fewerGrays != cards.Nobody: // after seven ties, every chosen card has been played
		return core7.Result{By: core7.C15, Winner: fewerGrays, Wins: wins}
	}
	return core7.Result{By: core7.C16, Winner: cards.Nobody, Wins: wins}
}

// winnerByColor returns the seat whose color beats the other (C2, C5), or cards.Nobody.
func winnerByColor(rules core7.Rules, played [2]core7.Color) cards.Seat {
	beats := map[core7.Color]core7.Color{core7.Red: core7.Green, core7.Green: core7.Blue, core7.Blue: core7.Red}
	if rules.Cycle == core7.RedBlueGreen {
		beats = map[core7.Color]core7.Color{core7.Red: core7.Blue, core7.Blue: core7.Green, core7.Green: core7.Red}
	}
	return onlySeat(beats[played[0]] == played[1], beats[played[1]] == played[0])
}

// onlySeat returns the seat whose condition holds, or cards.Nobody if both or neither do.
func onlySeat(seat0, seat1 bool) cards.Seat {
	switch {
	case seat0 == seat1:
		return cards.Nobody
	case seat0:
		return 0
	}
	return 1
}

// The winner stands first and the loser second. In a draw (C16), both are first.
func TestProperty_Standings(t *testing.T) {
	checkMatches(t, func(t *rapid.T, record core7.Record) {
		end, err := record.State()
		require.NoError(t, err)
		result, _ := end.Result()
		want := []int{1, 1}
		if result.By != core7.C16 {
			want[1-result.Winner] = 2
		}
		require.Equal(t, want, []int{result.Standing(0), result.Standing(1)})
		require.Equal(t, result.By == core7.C16, result.Draw())
	})
}

// Apply is deterministic: equal states and actions give equal states and events, and a later call does not change the
// events of an earlier one.
func TestProperty_Deterministic(t *testing.T) {
	checkMatches(t, func(t *rapid.T, record core7.Record) {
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
	checkMatches(t, func(t *rapid.T, record core7.Record) {
		for _, step := range transitions(t, record) {
			state := step.after
			for seat := cards.Spectator; seat <= core7.NumSeats; seat++ {
				legal := state.AppendLegal(nil, seat)
				attempts := []core7.Action{core7.Choose(seat, record.Actions[0].Hand()), core7.Choose(seat, core7.HandOf(core7.Red))}
				for color := range core7.Gray + 2 { // includes two invalid colors
					attempts = append(attempts, core7.Lock(seat, color), core7.Discard(seat, color))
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
	checkMatches(t, func(t *rapid.T, record core7.Record) {
		saved, err := core7.ParseRecord(record.Notation())
		require.NoError(t, err)
		var replayed []core7.Step
		for step, err := range saved.Replay() {
			require.NoError(t, err)
			replayed = append(replayed, step)
		}
		require.Len(t, replayed, len(record.Actions))
		for i, step := range transitions(t, record) {
			require.Equal(t, core7.Step{Index: i, Action: step.action, State: step.after, Events: step.events}, replayed[i])
		}
	})
}

// Every match ends within Rules.MaxActions actions, and until then some seat may act.
func TestProperty_EndsWithinBound(t *testing.T) {
	checkMatches(t, func(t *rapid.T, record core7.Record) {
		require.LessOrEqual(t, len(record.Actions), record.Rules.MaxActions())
		for i, step := range transitions(t, record) {
			_, over := step.after.Result()
			require.Equal(t, i == len(record.Actions)-1, over, "over after action %d", i)
			require.Equal(t, over, step.after.Pending().Len() == 0, "no seat is pending after action %d", i)
		}
	})
}

// checkMatches checks a property of whole matches. Random play rarely reaches a tiebreak, so each ending has a subtest
// of its own. Case adds the endings in which two clauses apply at once.
func checkMatches(t *testing.T, property func(*rapid.T, core7.Record)) {
	checkGenerated(t, "Case", func(pick func(int) int) (core7.Record, error) { return core7test.Case(pick), nil }, property)
	for _, clause := range []core7.Clause{core7.C10, core7.C11, core7.C13, core7.C14, core7.C15, core7.C16} {
		checkGenerated(t, clause.String(), func(pick func(int) int) (core7.Record, error) {
			return core7test.Ending(pickRules(pick), clause, pick)
		}, property)
	}
}

// checkGenerated checks a property of the matches of one generator, in a subtest. A failure prints the match.
func checkGenerated(t *testing.T, name string, generate generator, property func(*rapid.T, core7.Record)) {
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
type generator func(pick func(n int) int) (core7.Record, error)

// transition is one call of Apply.
type transition struct {
	index         int
	before, after core7.State
	action        core7.Action
	events        []core7.Event
}

func (step transition) String() string { return fmt.Sprintf("action %d (%v)", step.index, step.action) }

// transitions applies the actions of a record to a new match.
func transitions(t *rapid.T, record core7.Record) (list []transition) {
	state, err := core7.New(record.Rules)
	require.NoError(t, err)
	for i, action := range record.Actions {
		after, events, err := state.Apply(action)
		require.NoError(t, err)
		list = append(list, transition{index: i, before: state, after: after, action: action, events: events})
		state = after
	}
	return list
}

// The remaining properties check that the parts of the API agree with each other. Most are also fuzz targets.

func TestEventsMatchStateChanges(t *testing.T) { rapid.Check(t, eventsMatchStateChanges) }
func FuzzEventsMatchStateChanges(f *testing.F) {
	rapidtest.Fuzz(f, rapid.MakeFuzz(eventsMatchStateChanges))
}
func TestViewsMatchState(t *testing.T) { rapid.Check(t, viewsMatchState) }
func FuzzViewsMatchState(f *testing.F) {
	rapidtest.Fuzz(f, rapid.MakeFuzz(viewsMatchState))
}
func TestAppendLegalAppends(t *testing.T) { rapid.Check(t, appendLegalAppends) }

// eventsMatchStateChanges checks that the events of an action describe the action, then any round that it reveals, then
// the end of the match if it ends. Only the owner observes a chosen hand or a locked card (C18).
func eventsMatchStateChanges(t *rapid.T) {
	record := drawMatch(t)
	states := statesOf(t, record)
	for i, a := range record.Actions {
		s, next := states[i], states[i+1]
		kind := [...]core7.EventKind{core7.KindChoose: core7.Chosen, core7.KindLock: core7.Locked, core7.KindDiscard: core7.Discarded}
		want := []core7.Observation{{Kind: kind[a.Kind()], Seat: a.Seat(), Hand: a.Hand(), Color: a.Color()}}
		if n := next.NumRounds(); n > s.NumRounds() {
			want = append(want, core7.Observation{Kind: core7.Revealed, Seat: cards.Nobody, Number: n, Round: roundsOf(next)[n-1]})
		}
		if result, over := next.Result(); over {
			want = append(want, core7.Observation{Kind: core7.Ended, Seat: cards.Nobody, Result: result})
		}
		_, events, err := s.Apply(a)
		require.NoError(t, err)
		require.Len(t, events, len(want))
		for k, e := range events {
			number, round := e.Round()
			require.Equal(t, want[k], core7.Observation{
				Kind: e.Kind(), Seat: e.Seat(), Hand: e.Hand(), Color: e.Color(), Number: number, Round: round, Result: e.Result(),
			})
			for _, viewer := range viewers {
				o := want[k]
				if viewer != o.Seat || o.Seat == cards.Nobody {
					o.Hand = core7.Hand{}
					if o.Kind == core7.Locked {
						o.Color = 0
					}
				}
				require.Equal(t, o, e.For(viewer), "seen by %v", viewer)
			}
		}
	}
}

// viewsMatchState checks that a View's accessors agree with the State's, apart from the opponent's hand and lock (C18).
func viewsMatchState(t *rapid.T) {
	for _, s := range statesOf(t, drawMatch(t)) {
		for _, viewer := range viewers[:3] {
			v := s.View(viewer)
			require.Equal(t, viewer, v.Seat())
			require.Equal(t, s.Hand(viewer), v.Hand())
			require.Equal(t, s.Lock(viewer), v.Lock())
			require.Equal(t, s.Rules(), v.Rules())
			require.Equal(t, s.Phase(), v.Phase())
			require.Equal(t, s.Pending(), v.Pending())
			require.Equal(t, roundsOf(s), slices.Collect(v.Rounds()))
			want, over := s.Result()
			got, ended := v.Result()
			require.True(t, got == want && ended == over, "%v, not %v", got, want)
			for seat := range cards.Seat(2) {
				require.Equal(t, s.Hand(seat).Len(), v.Count(seat))
				require.Equal(t, s.Wins(seat), v.Wins(seat))
				require.Equal(t, s.Hand(seat).Len() > 0 || s.NumRounds() > 0, v.Chosen(seat))
				require.Equal(t, s.Lock(seat) != 0, v.Locked(seat))
			}
		}
	}
}

// appendLegalAppends checks that AppendLegal overwrites neither the elements of dst nor the spare capacity beyond the
// appended actions.
func appendLegalAppends(t *rapid.T) {
	foreign := core7.Discard(9, core7.Gray) // never legal
	for _, s := range statesOf(t, drawMatch(t)) {
		for seat := range cards.Seat(3) {
			list := s.AppendLegal(nil, seat)
			want := slices.Concat([]core7.Action{foreign}, list, []core7.Action{foreign, foreign})
			for _, appendTo := range []func([]core7.Action) []core7.Action{
				func(dst []core7.Action) []core7.Action { return s.AppendLegal(dst, seat) }, s.View(seat).AppendLegal,
			} {
				array := slices.Repeat([]core7.Action{foreign}, len(want))
				require.Equal(t, want[:1+len(list)], appendTo(array[:1]))
				require.Equal(t, want, array, "seat %v at %v", seat, s.Notation())
			}
		}
	}
}
