package main

import (
	"encoding/json"
	"errors"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/game"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/president"
)

// clients are the readers of what the engine makes, by game and definition.
var clients = map[string]map[string]func() json.Unmarshaler{
	"core7": {
		"View":        func() json.Unmarshaler { return new(core7.View) },
		"Observation": func() json.Unmarshaler { return new(core7.Observation) },
		"Transcript":  func() json.Unmarshaler { return new(core7.Transcript) },
		"Update":      func() json.Unmarshaler { return new(core7.Update) },
		"Result":      func() json.Unmarshaler { return new(core7.Result) },
		"Refusal":     func() json.Unmarshaler { return new(core7.IllegalError) },
		"HostRefusal": func() json.Unmarshaler { return new(game.Refusal) },
	},
	"president": {
		"View":        func() json.Unmarshaler { return new(president.View) },
		"Observation": func() json.Unmarshaler { return new(president.Observation) },
		"Transcript":  func() json.Unmarshaler { return new(president.Transcript) },
		"Update":      func() json.Unmarshaler { return new(president.Update) },
		"Result":      func() json.Unmarshaler { return new(president.Result) },
		"Refusal":     func() json.Unmarshaler { return new(president.IllegalError) },
		"HostRefusal": func() json.Unmarshaler { return new(game.Refusal) },
	},
}

// TestClients makes faults in what the engine makes. The schema refuses what the reader refuses, but for contradictions; and
// the reader refuses what the schema refuses, but for a member that is missing and says nothing new.
func TestClients(t *testing.T) {
	contradictions := []cards.Code{cards.CodeState, cards.CodeTwice, cards.CodeRange, cards.CodeMissing, cards.CodeMember}
	for _, g := range Games() {
		v := newValidator(t, g)
		pick := rand.New(rand.NewPCG(9, 9)).IntN
		taken, refused := map[string]int{}, 0
		for range 4 {
			for d := range g.Match(pick) {
				reader := clients[g.Name][d.Name]
				if reader == nil {
					continue
				}
				text, err := json.Marshal(d.Value)
				require.NoError(t, err)
				require.NoError(t, reader().UnmarshalJSON(text), "%s", text)
				document := fault(t, text, pick)
				err, fits := reader().UnmarshalJSON(document), v.check(t, d.Name, document)
				var p *cards.ParseError
				switch {
				case errors.As(err, &p):
					refused++
					require.True(t, fits != nil || slices.Contains(contradictions, p.Code), "%v: %s", err, document)
				case fits != nil:
					require.ErrorContains(t, fits, "missing propert", "%s", document)
				default:
					taken[d.Name]++
				}
			}
		}
		require.Greater(t, refused, 100)
		require.NotZero(t, taken["View"]*taken["Observation"]*taken["Refusal"], "%v", taken)
	}
}
