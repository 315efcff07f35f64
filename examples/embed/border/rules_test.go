package border_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/examples/embed/border"
	"github.com/cardverse/rules/examples/narrate"
	"github.com/cardverse/rules/president"
)

func TestRulesRequest(t *testing.T) {
	b := border.New(border.Core7(), border.President())
	check := func(request object, rules []narrate.RuleText) {
		var want []any
		for _, r := range rules {
			want = append(want, object{"topic": r.Topic, "clause": r.Clause, "text": r.Text})
		}
		request["type"] = "rules"
		require.Equal(t, object{"v": 1.0, "type": "rules", "rules": want}, send(t, b, request))
	}
	check(object{"game": "core7"}, narrate.English.Core7Rules(core7.Default()))
	check(object{"game": "president"}, narrate.English.PresidentRules(president.Default(4)))
	r := president.Default(3)
	r.Penalty = true
	check(object{"game": "president", "rules": object{"players": 3, "penalty": true}, "language": "th"}, narrate.Thai.PresidentRules(r))

	for _, fields := range []string{``, `,"game":"chess"`, `,"game":"core7","seat":0`, `,"game":"president","rules":{"players":9}`} {
		require.Equal(t, "unreadable", sendText(t, b, `{"v":1,"type":"rules"`+fields+`}`)["type"], fields)
	}
	require.Equal(t, "no_such_match", send(t, b, object{"type": "close", "match": 1})["code"], "the request opens no match")
}
