package main

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/input"
	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/examples/narrate"
	"github.com/cardverse/rules/president"
)

// requireVisible checks that each selector matches, and that every match is on screen and uncovered without scrolling.
func (b *browser) requireVisible(selectors ...string) {
	b.Helper()
	for _, selector := range selectors {
		require.NotEmpty(b, b.texts(selector), selector)
		require.Empty(b, b.hiddenTexts(selector), "%s is hidden", selector)
	}
}

// hiddenTexts is like outOfView, with the page scrolled to the top.
func (b *browser) hiddenTexts(selector string) []string {
	b.Helper()
	eval[any](b, `scrollTo(0, 0)`)
	return b.outOfView(selector)
}

// outOfView returns the text of each matching element that is off screen or covered.
func (b *browser) outOfView(selector string) []string {
	b.Helper()
	return eval[[]string](b, fmt.Sprintf(`[...document.querySelectorAll(%q)].filter((element) => {
		const { left, right, top, bottom } = element.getBoundingClientRect();
		return ![top + 2, bottom - 2].every((y) => element.contains(document.elementFromPoint((left + right) / 2, y)));
	}).map((element) => element.textContent)`, selector))
}

// checkTip checks that the tip states the given rule and hides nothing that the player needs.
func (b *browser) checkTip(rules []narrate.RuleText, topic, tableSelector string) {
	b.Helper()
	b.awaitTurn()
	i := slices.IndexFunc(rules, func(r narrate.RuleText) bool { return r.Topic == topic })
	require.Equal(b, rules[i].Text, b.text(".guide p"))
	b.requireVisible(".guide", ".seats .seat", tableSelector, lastLogLine, ".prompt", ".hand .card", ".mine .buttons button")
	b.screenshot("short-" + b.display.language + "-tip-" + topic)
}

// TestShortPhone checks the tips, rules and final screens of both games at 390x664, in both languages.
func TestShortPhone(t *testing.T) {
	t.Parallel()
	rules := president.Default(5)
	rules.Rounds = 2
	rules.Reenter = true
	rules.Equal = president.EqualSkips
	rules.Enders = cards.RanksOf(cards.Eight)
	rules.Penalty = true
	mustFollow := findRecordWithRules(t, rules, func(s president.State) bool {
		top, _ := s.Top()
		return s.Turn() == 0 && top.Len() == 1 && s.Hand(0).Len() > 8 && !s.Reversed()
	})
	// The player ends the match by going out on an 8, and the last round's President does not win it.
	var end president.State
	beforeLastPlay := findRecordWithRules(t, rules, func(s president.State) bool {
		if s.Turn() != 0 || s.Hand(0).Len() != 1 || s.Hand(0).Lowest().Rank() != cards.Eight {
			return false
		}
		var err error
		end, err = s.Next(president.Play(0, s.Hand(0)))
		return err == nil && end.Phase() == president.Over && end.Points(end.Places().At(1)) < end.Points(end.Places().At(2))
	})
	for code, language := range map[string]narrate.Language{"en": narrate.English, "th": narrate.Thai} {
		t.Run(code, func(t *testing.T) {
			t.Parallel()
			d := shortPhone
			d.language = code
			b := open(t, d)
			b.awaitEngine()
			texts := language.PresidentRules(rules)
			for _, topic := range []string{"follow", "pass", "penalty", "enders"} {
				b.resumeAsSeat0(mustFollow)
				b.checkTip(texts, topic, ".pile .set:last-of-type, .order")
			}

			const layout = controlPositions + ` + document.querySelector(".mine").offsetHeight`
			before := eval[string](b, layout)
			eval[any](b, `void (document.querySelector(".prompt").innerText = "one\ntwo\nthree")`)
			require.Equal(t, before, eval[string](b, layout), "a three-line prompt moved the hand")
			for _, size := range [][2]int64{{320, 450}, {568, 260}, {750, 300}, {195, 332}, {390, 664}} {
				call(b, emulation.SetDeviceMetricsOverride, emulation.SetDeviceMetricsOverrideParams{Width: size[0], Height: size[1], DeviceScaleFactor: 1, Mobile: true})
				b.requireVisible(".mine .buttons button")
			}

			// The B and ? keys of a Thai keyboard.
			call(b, input.DispatchKeyEvent, input.DispatchKeyEventParams{Type: "keyDown", Key: "\u0e34", Code: "KeyB"})
			b.text(".looking, .prompt.why")                                                                                       // wait for History to open, or for the prompt if it cannot
			call(b, input.DispatchKeyEvent, input.DispatchKeyEventParams{Type: "keyDown", Key: "ฦ", Code: "Slash", Modifiers: 8}) // 8 is Shift
			dialog := b.text("dialog .rules")
			for _, rule := range texts {
				if code == "en" {
					// The English web client shows the ranks V, D and R as J, Q and K.
					rule.Text = regexp.MustCompile(`\b[VDR]\b`).ReplaceAllStringFunc(rule.Text, strings.NewReplacer("V", "J", "D", "Q", "R", "K").Replace)
				}
				require.Contains(t, dialog, rule.Text)
			}

			b.resumeAsSeat0(beforeLastPlay)
			b.finish()
			for place := 1; place <= rules.Players; place++ {
				row := fmt.Sprintf(".standing tr:nth-child(%d) ", place)
				seat := end.Places().At(place)
				require.Equal(t, []string{strconv.Itoa(place), strconv.Itoa(rules.Players - place + 1), strconv.Itoa(end.Points(seat))}, b.texts(row+"td"))
				require.Equal(t, language.Role(end.Role(seat)), b.text(row+"small"))
			}
			require.Equal(t, map[string][]string{"en": {"Last round", "Total points"}, "th": {"รอบสุดท้าย", "คะแนนรวม"}}[code], b.texts(".standing thead th")[2:])
			require.Regexp(t, `^Maximiliana.*(drop|ตก)`, b.text(".penalty:last-of-type"))
			require.NotContains(t, b.text(matchLog), "(P21)")
			b.requireVisible(".headline", ".standing", ".result .buttons button")
			b.checkScreen("short-" + code + "-end-president")

			b.click(backButton)
			b.click("input[value=core7]")
			b.click(".start")
			texts = language.Core7Rules(core7.Rules{})
			b.checkTip(texts, "cycle", ".cycle")
			require.Equal(t, map[string][]string{"en": {"You"}, "th": {"คุณ"}}[code], b.texts(".me .name, .me .you"))
			b.act()
			b.checkTip(texts, "gray", ".duel")
			b.act()
			b.requireVisible(".duel", ".rounds", lastLogLine)
			b.screenshot("short-" + code + "-duel")
			b.finish()
			b.requireVisible(".headline", ".result .buttons button")
			b.screenshot("short-" + code + "-end-core7")
		})
	}
}
