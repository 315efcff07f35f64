package president_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// The TestProperty tests state the invariants of the game. They use only the public API, and compute what they expect
// from the rules in README.md, with the functions in property_oracles_test.go. Run them with
//
//	go test -run TestProperty ./president

// After every action, each of the 52 cards is in exactly one place, and only the cards that the action or its events
// name have moved (P2, P3, P22 to P25).
func TestProperty_CardConservation(t *testing.T) {
	checkMatches(t, func(t *rapid.T, record president.Record) {
		var want layout
		for step := range transitions(t, record) {
			expect(t, step.action.Seat(), step.events[0].Seat(), "the seat of the first event")
			expect(t, step.action.Cards(), step.events[0].Cards(), "the cards of the first event")
			for _, event := range step.events {
				want.apply(t, event)
			}
			want.compare(t, step.after)
		}
	}, presidenttest.TiesAmongBest, presidenttest.GiftsComeBack, presidenttest.OutOnFour)
}

// A match has 3 to 6 players (P1) and 1 to 1000 rounds (P21). The default is one round with revolution (P16), in which the
// last place would lead (P5), and no house rule. Ranks and suits have their official order (P2, P6, P23).
func TestProperty_Setup(t *testing.T) {
	for players := range 9 {
		rules := president.Default(players)
		require.Equal(t, president.Rules{
			Players: players, Rounds: 1, Revolution: true, Leader: president.LeaderLast,
			Opener: president.OpenerSeat0, Equal: president.EqualNever, Exchange: president.ExchangeTwo,
		}, rules)
		for _, rules.Rounds = range []int{-1, 0, 1, 2, 1000, 1001} {
			s, err := president.New(rules)
			valid := 3 <= players && players <= 6 && 1 <= rules.Rounds && rules.Rounds <= 1000
			require.Equal(t, valid, err == nil, "New accepts %v", rules)
			require.True(t, !valid || s.Rules() == rules, "New turns %v into %v", rules, s.Rules())
		}
	}
	var deck []string
	for _, rank := range strings.Fields("3 4 5 6 7 8 9 10 V D R A 2") {
		deck = append(deck, rank+"c", rank+"d", rank+"h", rank+"s")
	}
	require.Equal(t, strings.Join(deck, " "), cards.Deck.String())
}

// Each round begins with a deal to every seat in order, in which the lowest seats get the extra cards (P3). The exchange
// leaves every seat with as many cards as it was dealt (P25).
func TestProperty_HandSizes(t *testing.T) {
	checkManyRounds(t, func(t *rapid.T, record president.Record) {
		players, deals := record.Rules.Players, 0
		for step := range transitions(t, record) {
			if seat := cards.Seat(deals % players); isDeal(step.action) {
				expect(t, cards.SeatsOf(cards.Chance), step.before.Pending(), "the seats to act")
				expect(t, seat, step.action.Seat(), "the seat that is dealt")
				expect(t, dealtSize(seat, players), step.action.Cards().Len(), "the number of cards dealt")
				expect(t, deals/players+1, step.after.Round(), "the round")
				deals++
			}
			if step.has(president.Began) {
				for seat := range cards.Seat(players) {
					expect(t, dealtSize(seat, players), step.after.Hand(seat).Len(), "the hand size of seat", seat)
				}
			}
		}
	})
}

// Whenever a deal is due, and only then, Shuffled deals the remaining cards to the remaining seats (P3).
func TestProperty_ShuffledDealsRemainingCards(t *testing.T) {
	checkMatches(t, func(t *rapid.T, record president.Record) {
		for step := range transitions(t, record) {
			pick := func(n int) int { return (step.index + 1) * 7919 % n } // arbitrary, and the same for both shuffles
			var want []president.Action
			if isDeal(step.action) {
				want = remainingDeals(step.before, step.action.Seat(), pick)
				expect(t, nil, step.before.Check(want[0]), "the error of", want[0])
			}
			expectList(t, want, step.before.Shuffled(pick), "the shuffled deals")
		}
	})
}

// After a later deal, the last places give their best cards to the first (P22, P23, H6). Each receiver returns as many to
// its giver, in either order, and then play begins (P24).
func TestProperty_Exchange(t *testing.T) {
	checkManyRounds(t, func(t *rapid.T, record president.Record) {
		var previous president.Places
		var dealt [president.MaxPlayers]cards.Set
		var gifts []president.Observation // for which a return is due
		for step := range transitions(t, record) {
			seat := step.action.Seat()
			if isDeal(step.action) {
				dealt[seat] = step.action.Cards()
			}
			if step.has(president.RoundEnded) {
				previous = step.after.Places()
			}
			switch {
			case step.endsDeal():
				gifts = giftsAfter(record.Rules, previous, dealt[:])
				isOther := func(o president.Observation) bool { return o.Kind != president.Gave }
				expectList(t, gifts, slices.DeleteFunc(step.unredacted(), isOther), "the gifts")
			case isReturn(step.action):
				i := slices.IndexFunc(gifts, func(gift president.Observation) bool { return gift.To == seat })
				expect(t, gifts[i].Seat, step.events[0].To(), "the receiver of the return")
				expect(t, gifts[i].Count, step.action.Cards().Len(), "the number of cards returned")
				gifts = slices.Delete(gifts, i, i+1)
			default:
				continue
			}
			var returners cards.Seats
			for _, gift := range gifts {
				returners = returners.With(gift.To)
			}
			expect(t, returners == 0, step.has(president.Began), "play begins")
			if returners != 0 {
				expect(t, returners, step.after.Pending(), "the seats that must return cards")
			}
		}
	}, presidenttest.TiesAmongBest, presidenttest.ReversedExchange)
}

// Seat 0 leads the first round (P4), unless the 3 of clubs does (H1). Rules.Leader selects who leads later rounds (P5).
func TestProperty_FirstLeader(t *testing.T) {
	checkManyRounds(t, func(t *rapid.T, record president.Record) {
		rules, leader := record.Rules, cards.Seat(0)
		for step := range transitions(t, record) {
			getsThree := isDeal(step.action) && step.action.Cards().Has(threeOfClubs)
			switch {
			case getsThree && step.after.Round() == 1 && rules.Opener == president.OpenerThree:
				leader = step.action.Seat()
			case step.has(president.RoundEnded):
				places := step.after.Places()
				leader = map[president.Leader]cards.Seat{
					president.LeaderLast: places.At(rules.Players), president.LeaderPresident: places.At(1), president.LeaderSeat0: 0,
				}[rules.Leader]
			}
			if step.has(president.Began) {
				expect(t, leader, step.after.Turn(), "the leader")
			}
		}
	})
}

// The turn goes to the next seat that has cards, did not play the last set, has not passed (P8, P9, H2) and is not skipped
// (H3). The trick ends exactly if there is none (P10, P12) or the rank ends it (H4). Its winner then leads or, if it is out,
// the next seat with cards (P11).
func TestProperty_TurnOrder(t *testing.T) {
	checkMatches(t, func(t *rapid.T, record president.Record) {
		var trick trick
		for step := range transitions(t, record) {
			expect(t, step.after.Phase() == president.Playing, step.after.Turn() != cards.Nobody, "a seat has the turn")
			if step.before.Phase() != president.Playing || step.has(president.RoundEnded) {
				expect(t, false, step.has(president.TrickEnded) || step.has(president.Skipped), "a trick event outside a round (P18)")
				trick.clear()
				continue
			}
			seat, skipped := step.action.Seat(), cards.Nobody
			if isPass(step.action) {
				trick.passed = trick.passed.With(seat)
			} else {
				trick.play(step.after, seat, step.action.Cards().Lowest().Rank())
				skipped = trick.skipped
			}
			turn, winner := trick.nextEligible(step.after, seat), cards.Nobody
			if turn == cards.Nobody {
				turn, winner = firstWithCards(step.after, trick.owner, 0), trick.owner
				trick.clear()
			}
			expect(t, skipped, step.seatOf(president.Skipped), "the skipped seat (H3)")
			expect(t, winner, step.seatOf(president.TrickEnded), "the winner of the trick (P10, H4)")
			expect(t, trick.passed, step.after.Passed(), "the seats whose pass is in effect (P9, H2)")
			expect(t, turn, step.after.Turn(), "the turn (P8, P9, P11)")
			expect(t, cards.SeatsOf(turn), step.after.Pending(), "the seats to act")
		}
	}, presidenttest.TrickEndsOnPlay)
}

// A set may follow exactly if it beats the previous one in the current order (P8), or equals it under H3.
func TestProperty_FollowingSetBeatsPrevious(t *testing.T) {
	checkMatches(t, func(t *rapid.T, record president.Record) {
		var previous cards.Set // empty on a lead
		for step := range transitions(t, record) {
			state, seat := step.before, step.action.Seat()
			if previous != 0 {
				for _, set := range append(setsOf(state.Hand(seat)), step.action.Cards()) {
					_, err := state.Next(president.Play(seat, set))
					expect(t, mayFollow(state, previous, set), err == nil, set, "may follow", previous)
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

// Beats contains the cards that could be played if they were held: any on a lead (P7), except for the opening under H1, and
// otherwise those that may follow.
func TestProperty_PlayableCards(t *testing.T) {
	checkMatches(t, func(t *rapid.T, record president.Record) {
		for step := range transitions(t, record) {
			var want cards.Set
			switch top, _ := step.after.Top(); {
			case step.after.Phase() != president.Playing:
			case step.has(president.Began) && step.after.Round() == 1 && record.Rules.Opener == president.OpenerThree:
				want = cards.SetOf(threeOfClubs)
			case top == 0:
				want = cards.Deck
			default:
				want = followingCards(step.after, top.Lowest())
			}
			expect(t, want, step.after.Beats(), "the playable cards")
		}
	}, presidenttest.CounterRevolution)
}

// The order is reversed exactly if revolution is on and an odd number of fours were played in this round (P13 to P16).
func TestProperty_FoursDetermineOrder(t *testing.T) {
	checkMatches(t, func(t *rapid.T, record president.Record) {
		fours := 0
		for step := range transitions(t, record) {
			isFour := isPlay(step.action) && step.action.Cards().Len() == 4
			expect(t, record.Rules.Revolution && isFour, step.has(president.Revolution), "a revolution is announced")
			if isFour {
				fours++
			}
			if step.has(president.RoundEnded) {
				fours = 0
			}
			expect(t, record.Rules.Revolution && fours%2 == 1, step.after.Reversed(), "the order is reversed")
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
		for step := range transitions(t, record) {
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
			expect(t, goesOut, step.seatOf(president.WentOut) == seat, "the seat is announced as out")
			expect(t, best == worst, step.has(president.RoundEnded), "the round ends")
			if best == worst {
				places[slices.Index(places, 0)] = best
			}
			expectList(t, places, bySeat(players, step.after.Places().Of), "the places by seat")
		}
	}, presidenttest.OutOnFour, presidenttest.TrickEndsOnPlay)
}

// Each seat has the role of its place in the last completed round (P19).
func TestProperty_Roles(t *testing.T) {
	rolesByPlace := map[int][]president.Role{
		3: {president.President, president.VicePresident, president.Ass},
		4: {president.President, president.VicePresident, president.ViceAss, president.Ass},
		5: {president.President, president.VicePresident, president.Neutral, president.ViceAss, president.Ass},
		6: {president.President, president.VicePresident, president.Neutral, president.Neutral, president.ViceAss, president.Ass},
	}
	checkManyRounds(t, func(t *rapid.T, record president.Record) {
		players := record.Rules.Players
		roles := make([]president.Role, players)
		for step := range transitions(t, record) {
			if step.has(president.RoundEnded) {
				for i, role := range rolesByPlace[players] {
					roles[step.after.Places().At(i+1)] = role
				}
			}
			expectList(t, roles, bySeat(players, step.after.Role), "the roles by seat")
			if result, over := step.after.Result(); over {
				expectList(t, roles, bySeat(players, result.Role), "the roles in the result")
			}
		}
	})
}

// Place p of n scores n-p+1 points in each round (P20). The match ends after its last round, or after an earlier one by
// Finish. Seats with equal totals then share a standing, as in 1, 2, 2, 4 (P21).
func TestProperty_PointsAndStandings(t *testing.T) {
	checkManyRounds(t, func(t *rapid.T, record president.Record) {
		players, rounds := record.Rules.Players, 0
		want := president.Result{By: president.P21, Players: players}
		_, events := initialState(t, record.Rules).Finish()
		expectList(t, nil, events, "the events of Finish before the first deal")
		for step := range transitions(t, record) {
			if step.has(president.RoundEnded) {
				rounds++
				want.Places = step.after.Places()
				for place := 1; place <= players; place++ {
					want.Points[want.Places.At(place)] += players - place + 1
				}
			}
			expectList(t, want.Points[:players], bySeat(players, step.after.Points), "the points by seat")
			expect(t, rounds == record.Rules.Rounds, step.after.Phase() == president.Over, "the match is over")

			end, finishEvents := step.after.Finish()
			result, over := end.Result()
			expect(t, step.has(president.RoundEnded), over, "the match is over after Finish")
			if over {
				events := slices.Concat(step.events, finishEvents)
				expect(t, rounds, end.Rules().Rounds, "the number of rounds after Finish")
				expect(t, want, result, "the result")
				expect(t, want, events[len(events)-1].Result(), "the result in the last event")
				expectList(t, standingsOf(want.Points[:players]), bySeat(players, result.Standing), "the standings by seat")
			}
		}
		expect(t, record.Rules.Rounds, rounds, "the rounds that were completed before the match stalled")
	})
}

// Every view shows the public facts (P27).
func TestProperty_ViewsShowPublicFacts(t *testing.T) {
	checkMatches(t, func(t *rapid.T, record president.Record) {
		for step := range transitions(t, record) {
			for _, viewer := range sampleSeats(step) {
				view := step.after.View(viewer)
				expect(t, publicFactsOf(step.after), publicFactsOf(view), "the view of", viewer)
				for seat := range cards.Seat(record.Rules.Players) {
					expect(t, step.after.Hand(seat).Len(), view.Count(seat), "the hand size of seat", seat, "as seen by", viewer)
				}
			}
		}
	})
}

// Of the cards that were not played, a view shows the seat's hand, its own part of the exchange (P26) and the opener's 3 of
// clubs (H1). Rearranging all others does not change it (P27).
func TestProperty_ViewsHideOtherHands(t *testing.T) {
	checkMatches(t, func(t *rapid.T, record president.Record) {
		pick := rand.New(rand.NewPCG(1, 2)).IntN
		var exchanged []president.Event // in this round
		for step := range transitions(t, record) {
			if isDeal(step.action) {
				exchanged = nil
			}
			for _, event := range step.events {
				if event.Kind() == president.Gave || event.Kind() == president.Returned {
					exchanged = append(exchanged, event)
				}
			}
			for viewer := cards.Nobody; int(viewer) <= record.Rules.Players; viewer++ {
				expect(t, mayKnow(step.after, viewer, exchanged), privateFactsOf(step.after.View(viewer)), "the view of", viewer)
			}
			for _, viewer := range nonPlayerSeats {
				expect(t, step.after.View(cards.Spectator), step.after.View(viewer), "the view of the absent seat", viewer)
			}
			viewer := cyclingSeat(step)
			view := step.after.View(viewer)
			expect(t, view, view.Sample(pick).View(viewer), "with other hidden cards, the view of", viewer)
		}
	}, presidenttest.GiftsComeBack)
}

// Only the seats that give or get the cards of a deal or an exchange observe them, also in a transcript after the match
// (P26, P27). The rest of every event is public.
func TestProperty_ObservationsHideOtherHands(t *testing.T) {
	checkMatches(t, func(t *rapid.T, record president.Record) {
		for viewer := cards.Nobody; int(viewer) <= record.Rules.Players; viewer++ {
			transcript, err := record.For(viewer)
			require.NoError(t, err)
			rest := transcript.Observations
			for step := range transitions(t, record) {
				for _, event := range step.events {
					want := event.For(event.Seat()) // TestProperty_EventsRebuildState shows that this is complete
					private := want.Kind == president.Dealt || want.Kind == president.Gave || want.Kind == president.Returned
					takesPart := viewer >= 0 && (viewer == event.Seat() || viewer == event.To())
					if private && !takesPart {
						want.Cards = 0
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

// A printed state or event shows only what a spectator sees (P27).
func TestProperty_PrintingHidesHands(t *testing.T) {
	checkMatches(t, func(t *rapid.T, record president.Record) {
		for step := range transitions(t, record) {
			expect(t, step.after.View(cards.Spectator).String(), fmt.Sprint(step.after), "the printed state")
			for _, event := range step.events {
				expect(t, event.For(cards.Spectator).String(), fmt.Sprint(event), "the printed event")
			}
		}
	})
}

// The events come in the order of their effects, and are enough to rebuild every state. The seat that an event is about
// observes all of it. See event_test.go.
func TestProperty_EventsRebuildState(t *testing.T) { checkManyRounds(t, eventsRebuildState) }

// The state and the views list the same legal actions as the reference model, and the engine accepts each. The distinct
// ones are the first of those that differ only in suits (P2).
func TestProperty_LegalActionsMatchModel(t *testing.T) {
	checkMatches(t, func(t *rapid.T, record president.Record) {
		model, err := presidenttest.NewModel(record.Rules)
		require.NoError(t, err)
		for step := range transitions(t, record) {
			for _, seat := range viewersOf(record.Rules) {
				want, state, view := model.Legal(seat), step.before, step.before.View(seat)
				distinct := withoutSuitVariants(want)
				expectList(t, want, state.AppendLegal(nil, seat), "the legal actions of seat", seat)
				expectAppends(t, want, view.AppendLegal, "the legal actions in the view of seat", seat)
				expectAppends(t, distinct, view.AppendDistinct, "the distinct actions in the view of seat", seat)
				expectList(t, distinct, state.AppendDistinct(nil, seat), "the distinct actions of seat", seat)
				if len(want) > 0 {
					expectList(t, want, slices.Collect(state.Legal(seat)), "State.Legal of seat", seat)
					expectList(t, want, slices.Collect(view.Legal()), "View.Legal of seat", seat)
				}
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
	checkMatches(t, func(t *rapid.T, record president.Record) {
		for step := range transitions(t, record) {
			for seat := cards.Spectator; int(seat) <= record.Rules.Players; seat++ {
				legal := step.after.AppendLegal(nil, seat)
				for _, action := range attempts(step.after, step.action, seat) {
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
	checkMatches(t, func(t *rapid.T, record president.Record) {
		for step := range transitions(t, record) {
			for _, state := range step.newStates() {
				for _, seat := range append(sampleSeats(step), step.action.Seat()) {
					view := state.View(seat)
					for _, action := range attempts(state, step.action, seat) {
						want := expectedReason(state, action)
						expectReason(t, state, want, state.Check(action), "State.Check", action)
						if view.Seat() == cards.Spectator || action.By() != seat {
							want = president.ErrNotYours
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
	checkMatches(t, func(t *rapid.T, record president.Record) {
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
	checkMatches(t, func(t *rapid.T, record president.Record) {
		saved, err := president.ParseRecord(record.Notation())
		require.NoError(t, err)
		var replayed []president.Step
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

// Every match ends within Rules.MaxActions actions, and until then some seat may act.
func TestProperty_EndsWithinBound(t *testing.T) {
	checkMatches(t, func(t *rapid.T, record president.Record) {
		require.LessOrEqual(t, len(record.Actions), record.Rules.MaxActions(), "the match exceeds MaxActions under %v", record.Rules)
		if r := record.Rules; r.Reenter { // generated rounds are far from the longest, in which everyone passes on every card (H2)
			require.GreaterOrEqual(t, r.MaxActions(), r.Rounds*(r.Players+51+50*(r.Players-1)), "MaxActions is too low for %v", r)
		}
		for step := range transitions(t, record) {
			_, over := step.after.Result()
			expect(t, step.index == len(record.Actions)-1, over, "the match has a result")
			expect(t, over, step.after.Pending().Len() == 0, "no seat is pending")
		}
	})
}
