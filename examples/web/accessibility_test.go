package main

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"testing"

	"github.com/chromedp/cdproto/accessibility"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/president"
)

var npmInstall = sync.OnceValues(func() ([]byte, error) {
	cmd := exec.Command("npm", "ci", "--prefer-offline", "--no-audit", "--no-fund")
	cmd.Dir = "test"
	return cmd.CombinedOutput()
})

// nodeModules installs the tests' packages once and returns their directory.
func nodeModules(t *testing.T) string {
	requireProgram(t, "npm")
	text, err := npmInstall()
	require.NoError(t, err, "%s", text)
	return "test/node_modules"
}

// TestTypes type-checks the client's TypeScript.
func TestTypes(t *testing.T) {
	t.Parallel()
	text, err := exec.Command("node", filepath.Join(nodeModules(t), "typescript/bin/tsc"), "-p", "page").CombinedOutput()
	require.NoError(t, err, "%s", text)
}

// axeScript returns the source of axe-core.
func axeScript(t *testing.T) string {
	axe, err := os.ReadFile(filepath.Join(nodeModules(t), "axe-core/axe.min.js"))
	require.NoError(t, err)
	return string(axe)
}

// requireAccessible checks a screen with axe-core, which the tab must have loaded, and at all widths.
func (b *browser) requireAccessible(screen string) {
	b.Helper()
	require.Empty(b, eval[[]string](b, `axe.run().then(({ violations }) => violations.map(({ id, impact, nodes }) =>
		[id, impact, ...nodes.slice(0, 3).map(({ html, failureSummary }) => html.slice(0, 150) + failureSummary)].join(" | ")))`), screen)
	b.requireFits(screen)
}

// The alerts and the join form of an online table are accessible, in the dark theme too.
func TestAccessibility_Online(t *testing.T) {
	t.Parallel()
	dark := phone
	dark.theme = "dark"
	table := &fakeTable{browser: newProfile(t, dark, *seed).tab("/#one", fakeServerScript, axeScript(t))}
	table.awaitEngine()
	eval[any](table.browser, waitingTable(-1, false))
	table.text(".join")
	table.requireAccessible("join")
	table.deal(1)
	table.sendEvent(30)
	for range 3 {
		table.act("play")
	}
	table.sendEvent(30)
	table.click(".at-back[aria-disabled=false]")
	table.text("aside .alert")
	table.requireAccessible("alert above History")
	table.click(settingsButton)
	table.text("dialog .alert")
	table.requireAccessible("alert in a dialog")
}

// TestAccessibility checks the screens of local play with axe-core, and for horizontal overflow.
func TestAccessibility(t *testing.T) {
	t.Parallel()
	for _, d := range []display{
		phone,
		{width: 1280, height: 800, language: "th", theme: "dark", reducedMotion: true, rounds: 1},
	} {
		b := open(t, d, axeScript(t))
		check := b.requireAccessible
		b.awaitEngine()
		check("home")
		b.click(puzzleOffer)
		b.until(`document.querySelector(".choices")`)
		check("puzzle")
		eval[any](b, `document.querySelectorAll(".choices button").forEach((button) => button.click())`)
		b.click(".verdict summary")
		check("solved puzzle")
		b.click(backButton)
		b.until(`document.querySelector(".start")`)
		b.click("[aria-keyshortcuts='?']")
		b.text("dialog .rules")
		check("rules")
		b.click(closeDialogButton)
		b.click(settingsButton)
		check("settings")
		b.click(closeDialogButton)
		b.click(".open summary")
		b.click("summary")
		check("options")
		b.click(".start")
		b.until(`document.querySelector(".me .turn")`)
		check("table")
		b.act()
		b.key("h")
		b.until(`document.querySelector(".hints:not(.guide)")`)
		check("hint")
		b.key("b")
		b.until(`document.querySelector(".looking")`)
		check("history")
		b.key("b")
		b.finish()
		check("result")
		b.click(".result button:not(.main)") // opens the replay
		b.until(`document.querySelector(".controls")`)
		b.click(".analysis button")
		b.until(`document.querySelector(".decision")`)
		check("replay")
		eval[any](b, `scrollTo(0, document.body.scrollHeight)`)
		b.click(".decisions li:first-child button")
		b.until(`document.querySelector(".decisions li:first-child [aria-current]")`)
		b.until(`[".pile", ".hand", ".decision[aria-current]"].map((part) => document.querySelector(part).getBoundingClientRect()).every(({ top, bottom }) => top >= 0 && bottom <= innerHeight)`)
		b.click(backButton)
		b.until(`document.querySelector(".start")`)
		b.click(".game:not(.on)")
		b.click(".start")
		b.until(`document.querySelector(".stock")`)
		check("choice of a hand")
		b.finish()
		check("duel")
	}
}

// Sentences that a phone has no room for are still in the accessibility tree, and the focus moves to the result.
func TestAccessibility_LogAndFocus(t *testing.T) {
	t.Parallel()
	b := open(t, display{width: 390, height: 750, language: "en", theme: "light", reducedMotion: true, rounds: 1})
	b.awaitEngine()
	b.resumeAsSeat0(findRecordWithRules(t, president.Default(5), func(s president.State) bool {
		end, err := s.Next(president.Play(0, s.Hand(0)))
		return err == nil && s.Hand(0).Len() == 1 && end.Phase() == president.Over
	}))
	b.click(".at-hint") // hints hide sentences too
	b.text(".hints ol")
	var names []string
	for _, node := range call(b, accessibility.GetFullAXTree, accessibility.GetFullAXTreeParams{}).Nodes {
		var name string
		if !node.Ignored && node.Name != nil && json.Unmarshal(node.Name.Value, &name) == nil {
			names = append(names, name)
		}
	}
	sentences := b.texts(".story p")
	require.Greater(t, len(sentences), 10)
	require.Subset(t, names, sentences)
	require.Equal(t, sentences[:len(sentences)-1], b.hiddenTexts(".story p"), "only the last sentence is displayed")
	assert.Len(t, b.texts(".hand[role=toolbar]"), 1, "screen readers pass the arrow keys to a toolbar")

	b.press(".at-play")
	b.text(".result.over")
	b.settle()
	b.key(kb.Enter) // the second of a doubled Enter
	b.settle()
	require.True(t, b.hasFocus(".result.over"), "the final result has the focus")
	b.key(kb.Tab)
	require.True(t, b.hasFocus(".result .main"), "Tab reaches Play again")
}

// A result that takes the focus scrolls its heading into view, and its first button too if both fit.
func TestAccessibility_ResultInView(t *testing.T) {
	t.Parallel()
	b := open(t, phone)
	b.awaitEngine()
	const heading, button = ".result h2", ".result .main"
	const both = heading + ", " + button
	const nextRound = ".result:not(.over) .main"
	playLastCard := func(width, height int64, scrollY int) {
		b.display.width, b.display.height = width, height
		b.resize(width)
		b.click(".hand .card")
		eval[any](b, fmt.Sprintf(`scrollTo(0, %d)`, scrollY))
		b.key(kb.Enter)
		b.text(heading)
	}

	rules := president.Default(6)
	rules.Rounds = 2
	for _, c := range []struct {
		round           int
		width, height   int64
		focused, inView string
		scrolls         bool
	}{
		{1, 844, 380, nextRound, both, true},
		{1, 844, 470, nextRound, both, false},
		{1, 1000, 440, nextRound, both, true}, // the hand's buttons cover the foot of the window
		{2, 844, 340, ".result.over", heading, true},
	} {
		b.resumeAsSeat0(findRecordWithRules(t, rules, func(s president.State) bool {
			end, err := s.Next(president.Play(0, s.Hand(0)))
			return err == nil && s.Round() == c.round && s.Hand(0).Len() == 1 && end.Phase() != president.Playing
		}))
		playLastCard(c.width, c.height, 0)
		b.settle()
		assert.True(t, b.hasFocus(c.focused), "focus: %+v", c)
		assert.Empty(t, b.outOfView(c.inView), "%+v", c)
		assert.Equal(t, c.scrolls, eval[bool](b, `scrollY > 0`), "scrolling: %+v", c)
	}

	// CORE7's hand is at the foot of the page, so the result appears above the screen.
	record := sevenTies(core7.Red)
	record.Tags = core7.Tags{Players: longNames[:2]}
	record.Actions = record.Actions[:len(record.Actions)-2]
	b.resumeStored("core7", record.Tags.Players, record.Notation())
	b.settle()
	eval[any](b, `probe.hold("hint")`) // delays the analysis
	playLastCard(568, 270, 1000)
	assert.Empty(t, b.outOfView(both))
	eval[any](b, `scrollTo(0, 0), probe.release()`)
	b.verdict()
	assert.Zero(t, eval[float64](b, `scrollY`), "the analysis scrolled the page")

	eval[any](b, `document.querySelector(".result .main").scrollIntoView()`)
	b.touchAtTime(b.lastInput+0.1, "touchStart", b.center(button))
	b.touch("touchEnd")
	b.settle()
	require.NotEmpty(t, b.texts(heading), "the second tap of a double tap started a rematch")
	b.tap(button)
	b.text(".stock")
}

// Online, a result scrolls clear of the notice above it and of the alert at its foot.
func TestAccessibility_OnlineResultInView(t *testing.T) {
	t.Parallel()
	for height, inView := range map[int64]string{180: ".result h2", 310: ".result h2, .result .buttons .main"} {
		d := phone
		d.width, d.height = 568, height
		table := &fakeTable{browser: newProfile(t, d, *seed).tab("/#one", fakeServerScript)}
		table.awaitEngine()
		table.deal(1)
		table.sendEvent(30)
		table.click(".at-undo") // puts the focus on the table
		eval[any](table.browser, `scrollTo(0, 0)`)
		table.here = false
		for table.match.Pending() != 0 {
			require.NoError(t, table.match.Apply(table.match.Look(table.match.Pending().First()).Choices()[0]))
		}
		table.sendEvent(0)
		table.awaitNotice("The computer")
		table.text(".result .alert")
		assert.Empty(t, table.outOfView(inView), "at a height of %d", height)
	}
}
