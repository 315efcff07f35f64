package core7_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/core7/core7test"
)

// The TestProperty tests state the invariants of the game. They use only the public API, and compute what they expect
// from the rules in README.md, with the functions in property_oracles_test.go. Run them with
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
			expect(t, true, i >= 0, "seat", seat, "holds", color)
			hands[seat] = slices.Delete(hands[seat], i, i+1)
		}
		for step := range transitions(t, record) {
			seat, color := step.action.Seat(), step.action.Color()
			for _, event := range step.events {
				switch event.Kind() {
				case core7.Chosen:
					expect(t, step.action, core7.Choose(event.Seat(), event.Hand()), "the action in the event")
					hands[seat] = slices.Collect(event.Hand().All())
					expect(t, 7, len(hands[seat]), "the size of the hand")
				case core7.Locked:
					expect(t, step.action, core7.Lock(event.Seat(), event.Color()), "the action in the event")
					locked[seat] = color
				case core7.Revealed:
					_, round := event.Round()
					expect(t, core7.Round{Played: locked, Winner: round.Winner}, round, "the revealed round")
					take(0, locked[0])
					take(1, locked[1])
					pile = append(pile, round)
					clear(locked[:])
				case core7.Discarded:
					expect(t, step.action, core7.Discard(event.Seat(), event.Color()), "the action in the event")
					round := &pile[len(pile)-1]
					require.True(t, round.Winner == 1-seat && round.Discarded == 0, "the pile holds one discard, the loser's")
					take(seat, color)
					round.Discarded = color
				}
			}
			expectList(t, pile, roundsOf(step.after), "the pile")
			for seat := range cards.Seat(2) {
				expectList(t, hands[seat], slices.Collect(step.after.Hand(seat).All()), "the hand of seat", seat)
				expect(t, locked[seat], step.after.Lock(seat), "the lock of seat", seat)
			}
		}
	})
}

// The first of C10 to C16 that applies decides the winner and the clause. While none applies, the match continues.
func TestProperty_TiebreakOrder(t *testing.T) {
	checkMatches(t, func(t *rapid.T, record core7.Record) {
		for step := range transitions(t, record) {
			want := firstClauseThatApplies(step.after)
			got, over := step.after.Result()
			expect(t, want.By != 0, over, "the match is over (C10 to C16)")
			expect(t, want, got, "the result")

			seen, _ := step.after.View(cards.Spectator).Result()
			expect(t, want, seen, "the view's result")
			expect(t, want, step.events[len(step.events)-1].Result(), "the last event's result")
		}
	})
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
		expectList(t, want, []int{result.Standing(0), result.Standing(1)}, "the standings at", end.Notation())
		expect(t, result.By == core7.C16, result.Draw(), "a draw at", end.Notation())
	})
}

// By default, red beats green (C2) and the rules are those of 1.0.0. There are two cycles, and a match keeps its rules.
func TestProperty_Setup(t *testing.T) {
	require.Equal(t, core7.Rules{Cycle: core7.RedGreenBlue}, core7.Default())
	_, err := core7.New(core7.Rules{Cycle: core7.RedBlueGreen + 1})
	require.ErrorIs(t, err, core7.ErrCycle)
	rapid.Check(t, func(t *rapid.T) {
		rules := drawRules(t)
		expect(t, rules, initialState(t, rules).Rules(), "the rules of a new match")
		for _, a := range allColors {
			for _, b := range allColors {
				expect(t, winnerByColor(rules, [2]core7.Color{a, b}) == 0, rules.Beats(a, b), "under", rules, a, "beats", b)
			}
		}
	})
}

// Both seats choose once and then lock once per round, in either order (C3, C4). The colors decide the round (C5), and its
// winner scores at the reveal (C7). The loser then discards if it has a card (C8); after a tie, nobody does (C9).
func TestProperty_TurnOrder(t *testing.T) {
	checkMatches(t, func(t *rapid.T, record core7.Record) {
		both := cards.SeatsOf(0, 1)
		phase, pending := core7.Choosing, both
		var locked [2]core7.Color
		var wins [2]int
		for step := range transitions(t, record) {
			expect(t, pending, step.before.Pending(), "the seats to act before the action")
			locked[step.action.Seat()] = step.action.Color()
			pending = pending.Without(step.action.Seat())
			winner := cards.Nobody
			if pending == 0 && phase == core7.Locking {
				winner = winnerByColor(record.Rules, locked)
				expectList(t, append(roundsOf(step.before), core7.Round{Played: locked, Winner: winner}), roundsOf(step.after), "the pile")
			}
			if winner != cards.Nobody {
				wins[winner]++
			}
			switch {
			case firstClauseThatApplies(step.after).By != 0:
				phase = core7.Over
			case winner != cards.Nobody:
				phase, pending = core7.Discarding, cards.SeatsOf(1-winner)
			case pending == 0:
				phase, pending = core7.Locking, both
			}
			expect(t, wins, [2]int{step.after.Wins(0), step.after.Wins(1)}, "the Round Wins")
			expect(t, phase, step.after.Phase(), "the phase")
			expect(t, pending, step.after.Pending(), "the seats to act")
		}
	})
}

// A view shows the public facts, and the seat's own hand and lock. Changing the opponent's does not change it, even after
// the match (C18).
func TestProperty_ViewsHideOtherHands(t *testing.T) { checkMatches(t, viewsMatchState) }

func viewsMatchState(t *rapid.T, record core7.Record) {
	pick := rand.New(rand.NewPCG(1, 2)).IntN
	playersAndSpectator, nonPlayers := viewers[:3], viewers[3:]
	for step := range transitions(t, record) {
		s := step.after
		for _, viewer := range nonPlayers {
			expect(t, s.View(cards.Spectator), s.View(viewer), "the view of the absent seat", viewer)
		}
		for _, viewer := range playersAndSpectator {
			v := s.View(viewer)
			expect(t, viewer, v.Seat(), "the seat of a view")
			expect(t, s.Hand(viewer), v.Hand(), "the hand seen by", viewer)
			expect(t, s.Lock(viewer), v.Lock(), "the lock seen by", viewer)
			expect(t, v, v.Sample(pick).View(viewer), "with other hidden cards, the view of", viewer)

			expect(t, s.Rules(), v.Rules(), "the rules seen by", viewer)
			expect(t, s.Phase(), v.Phase(), "the phase seen by", viewer)
			expect(t, s.Pending(), v.Pending(), "the seats to act seen by", viewer)
			expectList(t, roundsOf(s), slices.Collect(v.Rounds()), "the pile seen by", viewer)
			want, over := s.Result()
			got, ended := v.Result()
			expect(t, want, got, "the result seen by", viewer)
			expect(t, over, ended, "the end seen by", viewer)
			for seat := range cards.Seat(2) {
				expect(t, s.Hand(seat).Len(), v.Count(seat), "the hand size of seat", seat, "seen by", viewer)
				expect(t, s.Wins(seat), v.Wins(seat), "the Round Wins of seat", seat, "seen by", viewer)
				expect(t, s.Hand(seat).Len() > 0 || s.NumRounds() > 0, v.Chosen(seat), "seat", seat, "has chosen, seen by", viewer)
				expect(t, s.Lock(seat) != 0, v.Locked(seat), "seat", seat, "has locked, seen by", viewer)
			}
		}
	}
}

// Only its owner observes a chosen hand or a locked card, also in a transcript after the match (C18). The rest of every
// event is public.
func TestProperty_ObservationsHideOtherHands(t *testing.T) {
	checkMatches(t, func(t *rapid.T, record core7.Record) {
		for _, viewer := range viewers {
			transcript, err := record.For(viewer)
			require.NoError(t, err)
			rest := transcript.Observations
			for step := range transitions(t, record) {
				for _, event := range step.events {
					want := event.For(event.Seat()) // TestProperty_EventsRebuildState shows that this is complete
					private := want.Kind == core7.Chosen || want.Kind == core7.Locked
					if private && viewer != event.Seat() {
						want.Hand, want.Color = core7.Hand{}, 0
					}
					expect(t, !private, event.Public(), "the event", want.Kind, "is public")
					expect(t, want, event.For(viewer), "the observation of", viewer)
					expect(t, want, rest[0], "the transcript of", viewer)
					rest = rest[1:]
				}
			}
		}
	})
}

// A printed state or event shows only what a spectator sees (C18).
func TestProperty_PrintingHidesHands(t *testing.T) {
	checkMatches(t, func(t *rapid.T, record core7.Record) {
		for step := range transitions(t, record) {
			expect(t, step.after.View(cards.Spectator).String(), fmt.Sprint(step.after), "the printed state")
			for _, event := range step.events {
				expect(t, event.For(cards.Spectator).String(), fmt.Sprint(event), "the printed event")
			}
		}
	})
}

// The events describe the action, then any round that it reveals, then the end of the match, so they are enough to rebuild
// every state. The seat that an event is about observes all of it.
func TestProperty_EventsRebuildState(t *testing.T) { checkMatches(t, eventsRebuildState) }

func eventsRebuildState(t *rapid.T, record core7.Record) {
	kinds := [...]core7.EventKind{core7.KindChoose: core7.Chosen, core7.KindLock: core7.Locked, core7.KindDiscard: core7.Discarded}
	for step := range transitions(t, record) {
		a := step.action
		want := []core7.Observation{{Kind: kinds[a.Kind()], Seat: a.Seat(), Hand: a.Hand(), Color: a.Color()}}
		if n := step.after.NumRounds(); n > step.before.NumRounds() {
			want = append(want, core7.Observation{Kind: core7.Revealed, Seat: cards.Nobody, Number: n, Round: roundsOf(step.after)[n-1]})
		}
		if result, over := step.after.Result(); over {
			want = append(want, core7.Observation{Kind: core7.Ended, Seat: cards.Nobody, Result: result})
		}
		expectList(t, want, step.unredacted(), "the events as their seats observe them")
		for i, e := range step.events {
			got := core7.Observation{Kind: e.Kind(), Seat: e.Seat(), Hand: e.Hand(), Color: e.Color(), Result: e.Result()}
			got.Number, got.Round = e.Round()
			expect(t, want[i], got, "the accessors of the event")
		}
	}
}

// The state and the views list the same legal actions as the reference model, and the engine accepts each.
func TestProperty_LegalActionsMatchModel(t *testing.T) {
	checkMatches(t, func(t *rapid.T, record core7.Record) {
		model, err := core7test.NewModel(record.Rules)
		require.NoError(t, err)
		for step := range transitions(t, record) {
			for seat := cards.Spectator; seat <= core7.NumSeats; seat++ {
				want, state, view := model.Legal(seat), step.before, step.before.View(seat)
				expectList(t, want, slices.Collect(state.Legal(seat)), "the legal actions of seat", seat)
				expectList(t, want, slices.Collect(view.Legal()), "View.Legal of seat", seat)
				expectAppends(t, want, view.AppendLegal, "the legal actions in the view of seat", seat)
				for _, action := range want {
					_, err := state.Next(action)
					expect(t, nil, err, "the error of", action)
				}
			}
			expect(t, true, model.Apply(step.action), "the model accepts the action")
		}
	})
}

// An action that is not listed as legal returns an error, the same state and no events.
func TestProperty_IllegalActionChangesNothing(t *testing.T) {
	checkMatches(t, func(t *rapid.T, record core7.Record) {
		for step := range transitions(t, record) {
			for seat := cards.Spectator; int(seat) <= core7.NumSeats; seat++ {
				legal := step.after.AppendLegal(nil, seat)
				for _, action := range attempts(seat) {
					if slices.Contains(legal, action) {
						continue
					}
					switch after, events, err := step.after.Apply(action); {
					case err == nil:
						t.Fatalf("%v is accepted but not listed as legal, at %s", action, step.after.Notation())
					case after != step.after || len(events) > 0:
						t.Fatalf("%v is rejected at %s\nbut returns %s and the events %v", action, step.after.Notation(), after.Notation(), events)
					}
				}
			}
		}
	})
}

// An action is rejected exactly if a reason applies to it, and for the first such reason. A view judges its own seat's
// actions as the state does.
func TestProperty_FirstReasonRejects(t *testing.T) {
	checkMatches(t, func(t *rapid.T, record core7.Record) {
		for step := range transitions(t, record) {
			for _, state := range step.newStates() {
				for _, seat := range append(sampleSeats(step), step.action.Seat()) {
					view := state.View(seat)
					for _, action := range attempts(seat) {
						want := expectedReason(state, action)
						expectReason(t, state, want, state.Check(action), "State.Check", action)
						if view.Seat() == cards.Spectator || action.By() != seat {
							want = core7.ErrNotYours
						}
						expectReason(t, state, want, view.Check(action), "View.Check", action)
					}
				}
			}
		}
	})
}

// Apply is deterministic: equal states and actions give equal states and events, also through Next and AppendApply. A
// later call does not change the events of an earlier one.
func TestProperty_Deterministic(t *testing.T) {
	checkMatches(t, func(t *rapid.T, record core7.Record) {
		earlier := slices.Collect(transitions(t, record))
		for step := range transitions(t, record) {
			next, _ := step.before.Next(step.action)
			appended, events, _ := step.before.AppendApply(nil, step.action)
			requireState(t, step.after, earlier[step.index].after, "the state from an earlier call")
			requireState(t, step.after, next, "the state from Next")
			requireState(t, step.after, appended, "the state from AppendApply")
			expectList(t, step.events, earlier[step.index].events, "the events from an earlier call")
			expectList(t, step.events, events, "the events from AppendApply")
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
			expect(t, nil, err, "the error of the replay")
			replayed = append(replayed, step)
		}
		require.Len(t, replayed, len(record.Actions))
		for step := range transitions(t, record) {
			again := replayed[step.index]
			expect(t, step.index, again.Index, "the replayed index")
			expect(t, step.action, again.Action, "the replayed action")
			requireState(t, step.after, again.State, "the replayed state")
			expectList(t, step.events, again.Events, "the replayed events")
		}
	})
}

// The outcome depends only on the colors chosen: swapping the seats swaps the result, and relabeling the cycle colors
// leaves it unchanged (C17).
func TestProperty_Symmetry(t *testing.T) { checkMatches(t, symmetryOfMatches) }

// Every match ends within Rules.MaxActions actions, and until then some seat may act.
func TestProperty_EndsWithinBound(t *testing.T) {
	checkMatches(t, func(t *rapid.T, record core7.Record) {
		require.LessOrEqual(t, len(record.Actions), record.Rules.MaxActions(), "the match exceeds MaxActions under %v", record.Rules)
		for step := range transitions(t, record) {
			_, over := step.after.Result()
			expect(t, step.index == len(record.Actions)-1, over, "the match has a result")
			expect(t, over, step.after.Pending().Len() == 0, "no seat is pending")
		}
	})
}
