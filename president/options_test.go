package president_test

import (
	"encoding/json"
	"maps"
	"reflect"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// TestOptions reports the code, documentation and vectors that do not cover a field of Rules.
func TestOptions(t *testing.T) {
	type value struct{ option, is any }
	valueOf := func(r president.Rules, name string) value {
		return value{name, reflect.ValueOf(r).FieldByName(name).Interface()}
	}
	drawn := map[value]bool{}
	for seed := range 2000 {
		r := rapid.Custom(drawRules).Example(seed)
		for name := range gametest.Options(r) {
			drawn[valueOf(r, name)] = true
		}
	}
	defaults := president.Default(4)
	defaults.Rounds = 2 // some options have no effect in a single round
	for name, r := range gametest.Options(defaults) {
		check := func(source string, rules president.Rules) { assert.Equal(t, r, rules, "%s: %s", name, source) }
		s := initialState(t, r)
		check("State", s.Rules())
		check("View", s.View(0).Rules())

		rules, _ := president.ParseRules(r.String())
		check("the text of Rules", rules)
		position, _ := president.ParseState(s.Notation())
		check("the text of a State", position.Rules())

		var read president.Rules
		var view president.View
		_, _ = json.Unmarshal([]byte(marshalJSON(t, r)), &read), json.Unmarshal([]byte(marshalJSON(t, s.View(0))), &view)
		check("the JSON of Rules", read)
		check("the JSON of a View", view.Rules())

		model, err := presidenttest.NewModel(r)
		require.NoError(t, err)
		assert.Equal(t, s.Notation(), model.Notation(), "%s: the Model", name)

		assert.True(t, drawn[valueOf(r, name)], "%s: drawRules, which generates the rules for all property tests", name)
		assert.Empty(t, gametest.Undocumented(t, ".", name, r),
			"these files do not mention Rules.%s; its conformance vector must have exactly the rules %v", name, r)
	}
}

// Rules.With overrides exactly the fields present, ignores null, and can restore the defaults.
func TestRules_With(t *testing.T) {
	defaultValues := map[string]any{ // in JSON, of the options that are not bools
		"players": 4, "rounds": 1, "leader": "last", "opener": "seat0", "equal": "never", "enders": []string{}, "exchange": "two",
	}
	defaults := president.Default(4)
	for name, r := range gametest.Options(defaults) {
		var changed, known map[string]any
		require.NoError(t, json.Unmarshal([]byte(marshalJSON(t, r)), &changed))
		require.NoError(t, json.Unmarshal([]byte(marshalJSON(t, defaults)), &known))
		maps.DeleteFunc(changed, func(name string, value any) bool { return reflect.DeepEqual(value, known[name]) })
		require.Len(t, changed, 1, name)
		read, err := defaults.With([]byte(marshalJSON(t, changed)))
		require.NoError(t, err, name)
		require.Equal(t, r, read, name)
		read, err = r.With([]byte(`{"leader":null,"opener":null}`))
		require.NoError(t, err, name)
		require.Equal(t, r, read, name)
		for field, value := range changed {
			if on, isBool := value.(bool); isBool {
				changed[field] = !on
			} else {
				require.Contains(t, defaultValues, field, "add the default of this option to defaultValues")
				changed[field] = defaultValues[field]
			}
		}
		read, err = r.With([]byte(marshalJSON(t, changed)))
		require.NoError(t, err, name)
		require.Equal(t, defaults, read, name)
	}
	for _, wrong := range []string{``, `[]`, `{"rounds":0}`, `{"Rounds":2}`, `{"cycle":"red-green-blue"}`, `{"rounds":2,"rounds":2}`} {
		read, err := defaults.With([]byte(wrong))
		require.ErrorAs(t, err, new(*president.ParseError), wrong)
		require.Equal(t, defaults, read, wrong)
	}
}
