package narrate_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/examples/narrate"
	"github.com/cardverse/rules/president"
)

func ExampleLanguage_PresidentRules() {
	rules := president.Default(4)
	rules.Reenter = true
	for _, rule := range narrate.English.PresidentRules(rules) {
		if rule.Topic == "pass" {
			fmt.Println(rule.Clause+":", rule.Text)
		}
	}
	// Output: P9 H2: If you pass, you can play again in the same trick once another player has played.
}

func byTopic(list []narrate.RuleText) map[string]string {
	texts := map[string]string{}
	for _, rule := range list {
		texts[rule.Topic] = rule.Text
	}
	return texts
}

func threeRounds(t *testing.T, options string) president.Rules {
	r, err := president.Rules{Players: 4, Rounds: 3, Revolution: true}.With([]byte("{" + options + "}"))
	require.NoError(t, err)
	return r
}

// Seven ties can still end by Final Gray, so the sentences about them name the condition that excludes it.
func TestCore7RulesOfSevenTies(t *testing.T) {
	state, err := core7.ParseState("core7/1 RGB,fewergrays -/- -/- RX,RX,RX,RX,RX,RX,XR")
	require.NoError(t, err)
	result, _ := state.Result()
	require.Equal(t, core7.Result{Winner: 1, By: core7.C14}, result)

	lookback := func(l narrate.Language, r core7.Rules) string { return byTopic(l.Core7Rules(r))["lookback"] }
	require.Contains(t, lookback(narrate.English, state.Rules()), "If the match would be a draw, the player who chose fewer grays wins.")
	require.Contains(t, lookback(narrate.Thai, state.Rules()), "ถ้า Match จะจบด้วยผลเสมอ")
	require.Contains(t, lookback(narrate.English, core7.Default()), "If every round was a tie and both last cards are the same color")
	require.Contains(t, lookback(narrate.Thai, core7.Default()), "ถ้าเสมอทุกรอบและใบสุดท้ายของทั้งคู่เป็นสีเดียวกัน")
}

func TestPresidentRulesFollowOptions(t *testing.T) {
	// Each text must end as given. An empty ending means that the topic is absent.
	for _, c := range []struct{ options, topic, ending string }{
		{``, "opening", "with any rank."},
		{`"opener":"3c"`, "opening", "alone or with other 3s."},
		{``, "follow", "An equal rank is not enough."},
		{`"equal":"answers"`, "follow", "equal or stronger rank, or pass."},
		{`"equal":"skips"`, "follow", "skips the next player."},
		{``, "pass", "until the trick ends."},
		{`"reenter":true`, "pass", "once another player has played."},
		{``, "enders", ""},
		{`"enders":["8","A","2"]`, "enders", "8, A or 2 ends the trick at once, and you win it."},
		{`"revolution":false`, "revolution", ""},
		{``, "penalty", ""},
		{`"penalty":true,"revolution":false`, "penalty", "any 2, you drop to the worst place left."},
		{`"penalty":true,"enders":["8"]`, "penalty", "any 3 or 8 instead."},
		{`"penalty":true,"enders":["3","2"]`, "penalty", "any 3 or 2, you drop to the worst place left."},
		{`"players":3`, "roles", "President, Vice-President and Ass."},
		{`"players":5`, "points", "5, 4, 3, 2 and 1 points. The highest total after 3 rounds wins."},
		{`"rounds":1`, "points", "a single round."},
		{``, "exchange", "do the same with one card."},
		{`"players":3`, "exchange", "returns any two."},
		{`"exchange":"one"`, "exchange", "returns any one card."},
		{`"exchange":"none"`, "exchange", ""},
		{`"rounds":1`, "exchange", ""},
		{``, "leader", "last place leads the next round."},
		{`"leader":"president"`, "leader", "President leads the next round."},
		{`"leader":"seat0"`, "leader", "every round after the first."},
		{`"rounds":1`, "leader", ""},
	} {
		text, present := byTopic(narrate.English.PresidentRules(threeRounds(t, c.options)))[c.topic]
		require.Equal(t, c.ending != "", present, c)
		require.True(t, strings.HasSuffix(text, c.ending), "%v: %s", c, text)
	}
	require.Nil(t, narrate.English.PresidentRules(president.Rules{}))
}

// This test also fails for a future option that the rule text ignores.
func TestEveryOptionChangesRuleText(t *testing.T) {
	base := threeRounds(t, "")
	for _, l := range narrate.Languages() {
		for name, r := range gametest.Options(base) {
			texts := byTopic(l.PresidentRules(r))
			require.NotEmpty(t, texts, name)
			require.NotEqual(t, byTopic(l.PresidentRules(base)), texts, name)
			require.NotContains(t, fmt.Sprint(texts), "{")
		}
		for name, r := range gametest.Options(core7.Default()) {
			require.NotEqual(t, l.Core7Rules(core7.Default()), l.Core7Rules(r), name)
		}
	}
}

func TestRuleTopicsAndClauses(t *testing.T) {
	check := func(list []narrate.RuleText, want string, clauses map[string]int) {
		var topics, cited []string
		for _, rule := range list {
			topics, cited = append(topics, rule.Topic), append(cited, strings.Fields(rule.Clause)...)
		}
		require.Equal(t, strings.Fields(want), topics)
		for letter, count := range clauses {
			for n := range count {
				require.Contains(t, cited, fmt.Sprint(letter, n+1))
			}
		}
	}
	all := threeRounds(t, `"opener":"3c","reenter":true,"equal":"skips","enders":["8"],"penalty":true,"exchange":"one"`)
	for _, l := range narrate.Languages() {
		check(l.PresidentRules(all), "goal ranks opening lead follow pass trick enders revolution out penalty roles points exchange leader secrets",
			map[string]int{"P": 31, "H": 6})
		check(l.Core7Rules(core7.Default()), "hand round cycle gray discard win tiebreak lookback secrets", map[string]int{"C": 19})
	}
}

func TestCycleTextAgreesWithEngine(t *testing.T) {
	for _, r := range []core7.Rules{{Cycle: core7.RedGreenBlue}, {Cycle: core7.RedBlueGreen}} {
		for l, beats := range map[narrate.Language]string{narrate.English: " beats ", narrate.Thai: "ชนะ"} {
			text := strings.ToLower(byTopic(l.Core7Rules(r))["cycle"])
			for a := core7.Red; a <= core7.Gray; a++ {
				for b := core7.Red; b <= core7.Gray; b++ {
					claim := strings.ReplaceAll(l.Color(a)+beats+l.Color(b), "สี", "")
					require.Equal(t, r.Beats(a, b), strings.Contains(text, claim), claim)
				}
			}
		}
	}
	require.Nil(t, narrate.English.Core7Rules(core7.Rules{Cycle: 9}))
}
