package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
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
