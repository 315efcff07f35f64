package gametest_test

import (
	"encoding/json"
	"slices"
	"testing"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/examples/goofspiel"
)

func testPlayBugs(t *testing.T) {
	correct := new(gameHooks)
	playWith := func(g hookedSuite, m hookedMatch) func(gametest.T) {
		return func(t gametest.T) { g.Play(t, m) }
	}
	play := func(h gameHooks) func(gametest.T) {
		m := h.match(1, 2, 3)
		m.Actions = append(m.Actions, chanceBid)
		return playWith(newHookedSuite(), m)
	}
	mapViewer := func(from, to cards.Seat) gameHooks {
		return gameHooks{viewer: func(seat *cards.Seat) {
			if *seat == from {
				*seat = to
			}
		}}
	}
	unlisted := &gameHooks{legal: func(_ hookedView, list *[]action) { *list = nil }}
	reversed := &gameHooks{legal: func(_ hookedView, list *[]action) { slices.Reverse(*list) }}
	forgetful := newHookedSuite()
	forgetful.Parse = func(string) (hookedState, error) { return correct.match().Start, nil }
	misplaced := suiteWithModel(illegalBid)
	misplaced.Notation = func(hookedState) string { return "elsewhere" }

	checkVerdicts(t, []verdictCase{
		{"a correct game", "", play(gameHooks{})},
		{"a correct model", "", playWith(suiteWithModel(illegalBid), correct.match(1, 2, 3, 3))},
		{"an illegal action", "is refused by the State", playWith(newHookedSuite(), correct.match(1, 2, 1))},
		{"a model that rejects an action", "State error: <nil>", playWith(suiteWithModel(goofspiel.Bid(0, 1)), correct.match(1))},
		{"a model in another position", "the model is at", playWith(misplaced, correct.match())},
		{"a model with other actions", "but the model has", playWith(suiteWithModel(illegalBid), reversed.match())},
		{"a lossy parser", "notation does not round-trip", playWith(forgetful, correct.match(1))},
		{"no legal action, without Players", "seat 0 has 0 legal actions", playWith(newHookedSuite(), hookedMatch{Start: unlisted.match().Start})},
		{"the view of another player", "View(0).Seat() = 1", play(mapViewer(0, 1))},
		{"a player's view for an unknown seat", "View(127) must be the spectator's", play(mapViewer(127, 0))},
		{"a player's view for the spectator", "View(spectator).Check returned", play(mapViewer(cards.Spectator, 0))},
		{"a pending seat without a player", "seat 2 is pending", play(gameHooks{pending: func(s *cards.Seats) { *s = s.With(2) }})},
		{"a duplicate action", "is listed twice", play(gameHooks{legal: func(_ hookedView, list *[]action) { *list = slices.Repeat(*list, 2) }})},
		{"an unlisted action is accepted", "listed as legal: false", play(gameHooks{apply: func(r *transition) { r.err = nil }})},
		{"a listed action is rejected", "listed as legal: true", play(gameHooks{next: func(r *transition) { r.err = errPlanted }})},
		{"Next differs", "lead to different states", play(gameHooks{next: func(r *transition) { r.state.history = nil }})},
		{"Next differs for the chance seat", "Apply and Next disagree", play(gameHooks{next: func(r *transition) {
			if r.action == chanceBid {
				r.state.history = nil
			}
		}})},
		{"no event", "produces no event", play(gameHooks{apply: func(r *transition) { r.events = nil }})},
		{"a rejected action has an event", "is refused but changes", play(gameHooks{apply: func(r *transition) { r.events = []hookedEvent{{}} }})},
		{"a rejected action modifies a slice", "modified the state in place", play(gameHooks{apply: func(r *transition) {
			if r.err != nil {
				clear(r.state.history)
			}
		}})},
		{"Check accepts everything", "disagrees with the State", play(gameHooks{check: func(_ hookedView, err *error) { *err = nil }})},
		{"a legal playthrough", "", func(t gametest.T) { newHookedSuite().Playthrough(t, correct.match(1, 2)) }},
		{"an illegal playthrough", "action 2 is refused", func(t gametest.T) { newHookedSuite().Playthrough(t, correct.match(1, 2, 1)) }},
	})
}

func testMatchVectorBugs(t *testing.T) {
	// In these records, an action is a pair of seat and card, and any rules are invalid.
	matches := func(modelRejects action, record string) func(gametest.T) {
		c := gametest.Conformance[hookedState, hookedView, action, hookedEvent, observation]{
			Game: suiteWithModel(modelRejects),
			Start: func(rules json.RawMessage) (hookedState, int, error, error) {
				if rules != nil {
					return hookedState{}, 0, errPlanted, errPlanted
				}
				return new(gameHooks).match().Start, 2, nil, nil
			},
			Action: func(data json.RawMessage) (action, error) {
				var pair [2]int
				err := json.Unmarshal(data, &pair)
				return goofspiel.Bid(cards.Seat(pair[0]), pair[1]), err
			},
			Reason: func(error) (string, string) { return "bid", "-" },
			Result: func(hookedState) any { return nil },
			Record: func(json.RawMessage) (string, func(int, cards.Seat) any) {
				return "", func(actions int, _ cards.Seat) any { return actions }
			},
		}
		return func(t gametest.T) {
			c.Matches(t, []gametest.Recorded{{Name: "sample", Record: json.RawMessage(record)}})
		}
	}
	checkVerdicts(t, []verdictCase{
		{"a record that ends in an illegal action", "", matches(illegalBid, `{"actions":[[0,1],[0,1]]}`)},
		{"actions that are not a list", "sample: decoding the record", matches(illegalBid, `{"actions":1}`)},
		{"invalid rules", "sample: the match does not start", matches(illegalBid, `{"rules":1}`)},
		{"a model that rejects an action", "sample: the model differs", matches(goofspiel.Bid(0, 1), `{"actions":[[0,1]]}`)},
	})
}
