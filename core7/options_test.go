package core7_test

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/core7/core7test"
)

// TestOptions reports the code, documentation and vectors that do not cover a field of Rules.
func TestOptions(t *testing.T) {
	drawn := map[core7.Rules]bool{}
	for seed := range 1000 {
		drawn[rapid.Custom(drawRules).Example(seed)] = true
	}
	for name, r := range gametest.Options(core7.Default()) {
		check := func(source string, rules core7.Rules) { assert.Equal(t, r, rules, "%s: %s", name, source) }
		s := initialState(t, r)
		check("State", s.Rules())
		check("View", s.View(0).Rules())

		rules, _ := core7.ParseRules(r.String())
		check("the text of Rules", rules)
		position, _ := core7.ParseState(s.Notation())
		check("the text of a State", position.Rules())

		var read core7.Rules
		var view core7.View
		_, _ = json.Unmarshal([]byte(marshalJSON(t, r)), &read), json.Unmarshal([]byte(marshalJSON(t, s.View(0))), &view)
		check("the JSON of Rules", read)
		check("the JSON of a View", view.Rules())

		model, err := core7test.NewModel(r)
		require.NoError(t, err)
		assert.Equal(t, s.Notation(), model.Notation(), "%s: the Model", name)

		assert.True(t, drawn[r], "%s: drawRules, which generates the rules for all property tests", name)
		assert.Empty(t, gametest.Undocumented(t, ".", name, r),
			"these files do not mention Rules.%s; its conformance vector must have exactly the rules %v", name, r)
	}
}

// Rules.With overrides exactly the fields present, ignores null, and rejects unknown fields.
func TestRules_With(t *testing.T) {
	other := core7.Rules{Cycle: core7.RedBlueGreen}
	for text, want := range map[string]core7.Rules{
		`{}`: other, `{"cycle":null}`: other, `{"cycle":"red-green-blue"}`: core7.Default(),
		`{"fewergrays":false}`: other, `{"fewergrays":true}`: {Cycle: other.Cycle, FewerGrays: true},
	} {
		read, err := other.With([]byte(text))
		require.NoError(t, err, text)
		require.Equal(t, want, read, text)
	}
	read, err := core7.Rules{FewerGrays: true}.With([]byte(`{"cycle":"red-blue-green"}`))
	require.NoError(t, err)
	require.Equal(t, "RBG,fewergrays", read.String())
	read, err = other.With([]byte(`{"rounds":1}`))
	require.ErrorAs(t, err, new(*core7.ParseError))
	require.Equal(t, other, read)
}
