package main

import (
	"encoding/base64"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/examples/narrate"
	"github.com/cardverse/rules/president"
)

// The setup form has a control for every option of both games.
func TestEveryOptionHasAControl(t *testing.T) {
	t.Parallel()
	d := phone
	d.rounds = 3 // shows the options for later rounds
	b := open(t, d)
	b.awaitEngine()
	check := func(game, option string) {
		controls := b.texts(".setup [name=" + strings.ToLower(option) + "]")
		require.Len(t, controls, 1, "%s.Rules.%s needs a control in home.ts or house.ts, a label in houseRules and a tip in guide.ts", game, option)
	}
	for option := range gametest.Options(president.Default(4)) {
		check("president", option)
	}
	b.click("input[value=core7]")
	b.text("[name=cycle]")
	for option := range gametest.Options(core7.Default()) {
		check("core7", option)
	}
}

// selectFewerGrays selects CORE7 with the option FewerGrays in the setup form.
func (b *browser) selectFewerGrays() {
	b.awaitEngine()
	b.click("input[value=core7]")
	b.click(".setup summary")
	b.click("[name=fewergrays]")
	b.click("label:has([value=hard])") // the choice survives a redraw
}

// A local match explains FewerGrays, and keeps the option after a reload, in its stored result and in a rematch.
func TestFewerGrays_Local(t *testing.T) {
	t.Parallel()
	b := open(t, shortPhone)
	b.selectFewerGrays()
	b.checkScreen("fewergrays-home")
	b.click(".start")
	b.checkTip(narrate.English.Core7Rules(core7.Rules{FewerGrays: true}), "lookback", ".cycle")
	b.checkScreen("fewergrays-tip")
	b.act()
	b.act()
	b.requireVisible(".duel", ".rounds", lastLogLine)
	b.reload()
	b.finish()
	require.Contains(t, eval[[]storedMatch](b, storedRows("results"))[0].Record, "RGB,fewergrays")
	b.click(".result .main")
	b.text(".stock")
	require.Contains(t, b.text(".middle"), "fewer grays")
}

// An online table is opened with FewerGrays, and shows the option to players who join.
func TestFewerGrays_Online(t *testing.T) {
	t.Parallel()
	const rules = `{"cycle":"red-green-blue","fewergrays":true}`
	b := open(t, phone, fakeServerScript)
	b.selectFewerGrays()
	b.click(".invite")
	b.until(posts + `.length`)
	require.JSONEq(t, rules, eval[string](b, `JSON.stringify(`+posts+`[0].body.rules)`))
	eval[any](b, posts+`[0].`+replySeated)
	eval[any](b, fmt.Sprintf(`sendEvent({ type: "table", table: "one", seat: 0, state: "waiting", match: 0, observed: 0,
		seats: [{ name: "Ann", person: true, here: true }, {}], options: { game: "core7", rules: %s, limit: 180 } })`, rules))
	require.Contains(t, b.text(".waiting .rules"), "chose fewer grays")
}

// The replay of a shared match of seven ties gives the reason for its result.
func TestFewerGrays_Link(t *testing.T) {
	t.Parallel()
	b := open(t, phone)
	b.awaitEngine()
	for color, want := range map[core7.Color]string{core7.Gray: "chose fewer grays", core7.Red: "the same number of grays"} {
		data, err := sevenTies(color).MarshalBinary()
		require.NoError(t, err)
		b.visit("record=2." + base64.RawURLEncoding.EncodeToString(data))
		b.text(".dock")
		b.key(kb.End)
		require.Contains(t, b.text(".verdict"), want)
		b.checkScreen("fewergrays-end-" + color.String())
	}
}

// sevenTies returns a match under FewerGrays in which every card is red, except that seat 0 opens with first.
func sevenTies(first core7.Color) core7.Record {
	reds := core7.HandOf(slices.Repeat([]core7.Color{core7.Red}, core7.HandSize-1)...)
	actions := []core7.Action{
		core7.Choose(0, reds.With(first)), core7.Choose(1, reds.With(core7.Red)), core7.Lock(0, first), core7.Lock(1, core7.Red),
	}
	for range reds.Len() {
		actions = append(actions, core7.Lock(0, core7.Red), core7.Lock(1, core7.Red))
	}
	return core7.Record{Tags: core7.Tags{Finished: true}, Rules: core7.Rules{FewerGrays: true}, Actions: actions}
}
