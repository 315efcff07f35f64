package main

import (
	"encoding/json"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/core7/core7test"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// newEditingEngine returns the Apply and Events functions of an engine that edits the JSON of its events.
func newEditingEngine[S, A any, E event[K, O], K eventKind, O json.Marshaler](
	s S, apply func(S, A) (S, []E, error), newObservation func(K, cards.Seat) O, edit func(fields),
) (func(A) bool, func() []O) {
	var queue []json.RawMessage
	var last []E
	accept := func(a A) bool {
		next, events, err := apply(s, a)
		for _, e := range events {
			event := decode[fields]("event", must(json.Marshal(e.For(e.Seat()))))
			edit(event)
			queue = append(queue, must(json.Marshal(event)))
		}
		if err == nil {
			s, last = next, events
		}
		return err == nil
	}
	return accept, func() []O {
		defer func() { queue = nil }()
		return observations(&last, newObservation)(queue)
	}
}

// Each field of an event is compared, whether or not the event has the others.
func TestEvents_EachFieldIsCompared(t *testing.T) {
	games := map[string]func(edit func(fields)) error{
		"president": func(edit func(fields)) error {
			return presidenttest.Comparison{Start: func(s president.State) (e presidenttest.Engine) {
				e.Apply, e.Events = newEditingEngine(s, president.State.Apply, presidentObservation, edit)
				return e
			}}.Run(10, rand.New(rand.NewPCG(1, 2)).IntN)
		},
		"core7": func(edit func(fields)) error {
			return core7test.Comparison{Start: func(s core7.State) (e core7test.Engine) {
				e.Apply, e.Events = newEditingEngine(s, core7.State.Apply, core7Observation, edit)
				return e
			}}.Run(10, rand.New(rand.NewPCG(1, 2)).IntN)
		},
	}
	for game, wrong := range map[string]fields{
		"president": {
			"to": 0, "cards": []any{}, "count": 0, "round": 1, "place": 0, "reversed": false, "places": []int{0, 1, 2},
			"result": fields{"points": []int{}},
		},
		"core7": {"hand": []any{}, "color": "red", "round": 0, "played": []any{"red", "red"}, "winner": 0, "result": fields{"winner": nil}},
	} {
		run := games[game]
		require.ErrorContains(t, run(func(e fields) { e["type"] = "trickEnded" }), `unknown type "trickEnded"`)
		require.ErrorContains(t, run(func(e fields) { e["seat"] = 5 }), "Events() = a list with 5:")
		for name, value := range wrong {
			require.NoError(t, run(func(e fields) { keepOnly(e, name) }), name)
			require.ErrorContains(t, run(func(e fields) { keepOnly(e, name); e[name] = value }), "."+name, game)
		}
		require.NoError(t, run(func(e fields) { // none of these changes what an event says
			for _, name := range []string{"cards", "hand"} {
				list, _ := e[name].([]any)
				slices.Reverse(list)
				e[name] = list
			}
			result, _ := e["result"].(fields)
			delete(result, "by")
			e["count"], e["time"] = nil, 1
		}))
	}
	require.ErrorContains(t, games["core7"](func(e fields) {
		if e["winner"] == nil {
			e["winner"] = 1
		}
	}), "revealed.winner is 1, want null")
}

// keepOnly deletes the optional fields of an event, except for one.
func keepOnly(e fields, name string) {
	maps.DeleteFunc(e, func(other string, _ any) bool { return other != name && other != "type" && other != "seat" })
}
