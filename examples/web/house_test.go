package main

import (
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/examples/narrate"
	"github.com/cardverse/rules/president"
)

// The setup form appears before the engine has loaded, so it has its own labels. Each must agree with the text that
// narrate derives from the rules that the control sets.
func TestHouseRuleLabels(t *testing.T) {
	t.Parallel()
	d := phone
	d.rounds = 3
	b := open(t, d)
	b.awaitEngine()
	b.click("summary")
	choose := func(name string, index int) (label string) {
		return eval[string](b, fmt.Sprintf(`(() => {
			const select = document.querySelector("select[name=%s]");
			select.selectedIndex = %d;
			const label = select.selectedOptions[0].textContent;
			select.dispatchEvent(new Event("change"));
			return label;
		})()`, name, index))
	}
	toggle := func(name string) (label string) {
		b.click("[name=" + name + "]")
		return b.text("[name=" + name + "] + span")
	}
	ruleText := func(topic string) string {
		var rules president.Rules
		stored := eval[string](b, `JSON.stringify({ players: 4, rounds: 3, ...JSON.parse(localStorage["cardverse settings"]).house })`)
		require.NoError(t, json.Unmarshal([]byte(stored), &rules))
		for _, rule := range narrate.English.PresidentRules(rules) {
			if rule.Topic == topic {
				return rule.Text
			}
		}
		return ""
	}
	// An empty wantText means that the topic no longer applies.
	agree := func(label, wantLabel, topic, wantText string) {
		t.Helper()
		require.Contains(t, label, wantLabel)
		if wantText == "" {
			require.Empty(t, ruleText(topic), label)
		}
		require.Contains(t, ruleText(topic), wantText, label)
	}

	agree(toggle("opener"), "3♣ opens the match", "opening", "3♣ opens the match")
	agree(toggle("reenter"), "can play again", "pass", "can play again")
	agree(choose("equal", 2), "skips the next player", "follow", "skips the next player")
	agree(choose("equal", 1), "An equal rank is enough.", "follow", "equal or stronger rank")
	agree(choose("equal", 0), "is not enough", "follow", "is not enough")
	agree(choose("exchange", 2), "No cards are exchanged", "exchange", "")
	agree(choose("exchange", 1), "one each", "exchange", "any one card")
	agree(choose("exchange", 0), "two cards", "exchange", "any two")
	agree(choose("leader", 2), "every round after the first", "leader", "every round after the first")
	agree(choose("leader", 1), "The President leads", "leader", "The President leads")
	agree(choose("leader", 0), "Last place leads", "leader", "last place leads")

	ranks := func(text string) []string {
		return slices.Sorted(slices.Values(regexp.MustCompile(`\d+`).FindAllString(text, -1)))
	}
	toggle("penalty")
	for _, revolution := range []string{"", "is a revolution"} {
		agree(toggle("revolution"), "Four of a kind", "revolution", revolution)
		for i := range 4 {
			require.Equal(t, ranks(choose("enders", i)), ranks(ruleText("enders")))
			require.Equal(t, ranks(ruleText("penalty")), ranks(b.text("[name=penalty] + span")))
		}
	}

	// A preset also selects an option that was chosen by hand before.
	choose("enders", 2)
	for preset := 1; preset <= 3; preset++ {
		b.click(fmt.Sprintf(".presets button:nth-child(%d)", preset))
		require.Equal(t, ranks(ruleText("enders")), ranks(b.text("[name=enders] :checked")), "preset %d", preset)
	}
}
