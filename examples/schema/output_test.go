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

// outputParsers contains the library's parsers of output documents, by game and definition.
var outputParsers = map[string]map[string]func() json.Unmarshaler{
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

// The schema and the parser agree on mutated output documents, with two exceptions: only the parser detects fields that
// contradict each other, and only the schema requires derived fields.
func TestOutput_SchemaAgreesWithParsers(t *testing.T) {
	contradictions := []cards.Code{cards.CodeState, cards.CodeTwice, cards.CodeRange, cards.CodeMissing, cards.CodeMember}
	for _, g := range Games() {
		v := newValidator(t, g)
		pick := rand.New(rand.NewPCG(9, 9)).IntN
		accepted, rejected := map[string]int{}, 0
		for range 4 {
			for d := range g.Match(pick) {
				newParser := outputParsers[g.Name][d.Name]
				if newParser == nil {
					continue
				}
				text, err := json.Marshal(d.Value)
				require.NoError(t, err)
				require.NoError(t, newParser().UnmarshalJSON(text), "%s", text)
				document := mutateDocument(t, text, pick)
				err, schemaErr := newParser().UnmarshalJSON(document), v.check(t, d.Name, document)
				var parseErr *cards.ParseError
				switch {
				case errors.As(err, &parseErr):
					rejected++
					require.True(t, schemaErr != nil || slices.Contains(contradictions, parseErr.Code), "%v: %s", err, document)
				case schemaErr != nil:
					require.ErrorContains(t, schemaErr, "missing propert", "%s", document)
				default:
					accepted[d.Name]++
				}
			}
		}
		require.Greater(t, rejected, 100)
		require.NotZero(t, accepted["View"]*accepted["Observation"]*accepted["Refusal"], "%v", accepted)
	}
}
