package main

import (
	"encoding/json"
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/core7/core7test"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

type fields = map[string]any

// announcer returns the Apply and Events functions of an engine that edits the JSON of its events.
func announcer[S, A, E, O, J any](
	s S, apply func(S, A) (S, []E, error), observe func(E) O, convert func(J) O, edit func(fields),
) (func(A) bool, func() []O) {
	var queue []json.RawMessage
	accept := func(a A) bool {
		next, events, err := apply(s, a)
		for _, e := range events {
			event := decode[fields]("event", must(json.Marshal(observe(e))))
			edit(event)
			queue = append(queue, must(json.Marshal(event)))
		}
		s = next
		return err == nil
	}
	return accept, func() []O {
		defer func() { queue = nil }()
		return observations(convert)(queue)
	}
}

// Each field of an event is compared, whether or not the event has the others.
func TestEvents_EachFieldIsCompared(t *testing.T) {
	games := map[string]func(edit func(fields)) error{
		"president": func(edit func(fields)) error {
			return presidenttest.Comparison{Start: func(s president.State) (e presidenttest.Engine) {
				observe := func(e president.Event) president.Observation { return e.For(e.Seat()) }
				e.Apply, e.Events = announcer(s, president.State.Apply, observe, presidentEvent.observation, edit)
				return e
			}}.Run(10, rand.New(rand.NewPCG(1, 2)).IntN)
		},
		"core7": func(edit func(fields)) error {
			return core7test.Comparison{Start: func(s core7.State) (e core7test.Engine) {
				observe := func(e core7.Event) core7.Observation { return e.For(e.Seat()) }
				e.Apply, e.Events = announcer(s, core7.State.Apply, observe, core7Event.observation, edit)
				return e
			}}.Run(10, rand.New(rand.NewPCG(1, 2)).IntN)
		},
	}
	for game, names := range map[string][]string{
		"president": {"seat", "to", "cards", "count", "round", "place", "reversed", "places", "result"},
		"core7":     {"seat", "hand", "color", "round", "played", "winner", "result"},
	} {
		require.NoError(t, games[game](func(fields) {}))
		require.ErrorContains(t, games[game](func(e fields) { e["type"] = "trickEnded" }), `unknown type "trickEnded"`)
		for _, name := range names {
			var first any // the first value other than 0, which stands for an omitted field in Go
			require.NoError(t, games[game](func(e fields) {
				if keepOnly(e, name); first == nil && e[name] != 0.0 {
					first = e[name]
				}
			}), name)
			require.ErrorContains(t, games[game](func(e fields) {
				if keepOnly(e, name); e[name] != nil {
					e[name] = first
				}
			}), "Events() = a list with", "%s: %s is always %v", game, name, first)
		}
	}
}

// keepOnly deletes the optional fields of an event, except for one.
func keepOnly(event fields, name string) {
	for other := range event {
		if other != name && other != "type" && other != "seat" && (other != "winner" || name != "played") {
			delete(event, other)
		}
	}
}
