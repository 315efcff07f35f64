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

// npm installs the tests' packages once and returns their directory.
func npm(t *testing.T) string {
	need(t, "npm")
	text, err := npmInstall()
	require.NoError(t, err, "%s", text)
	return "test/node_modules"
}

// TestTypes checks the sources with the compiler of TypeScript.
func TestTypes(t *testing.T) {
	t.Parallel()
	text, err := exec.Command("node", filepath.Join(npm(t), "typescript/bin/tsc"), "-p", "page").CombinedOutput()
	require.NoError(t, err, "%s", text)
}

// axeScript returns the source of axe-core.
func axeScript(t *testing.T) string {
	axe, err := os.ReadFile(filepath.Join(npm(t), "axe-core/axe.min.js"))
	require.NoError(t, err)
	return string(axe)
}

// requireAccessible checks a screen with axe-core, which the tab must have loaded, and at all widths.
func (b *browser) requireAccessible(screen string) {
	b.Helper()
	require.Empty(b, ask[[]string](b, `axe.run().then(({ violations }) => violations.map(({ id, impact, nodes }) =>
		[id, impact, ...nodes.slice(0, 3).map(({ html, failureSummary }) => html.slice(0, 150) + failureSummary)].join(" | ")))`), screen)
	b.fits(screen)
}

// The alerts and the join form of an online table are accessible, in the dark theme too.
func TestAccess_Online(t *testing.T) {
	t.Parallel()
	dark := phone
	dark.theme = "dark"
	s := &stage{browser: newProfile(t, dark, *seed).tab("/#one", server, axeScript(t))}
	s.loaded()
	ask[any](s.browser, waitingTable(-1, false))
	s.text(".join")
	s.requireAccessible("join")
	s.deal(1)
	s.tell(30)
	for range 3 {
		s.act("play")
	}
	s.tell(30)
	s.click(".at-back[aria-disabled=false]")
	s.text("aside .alert")
	s.requireAccessible("alert above History")
	s.click("#bar button:last-child")
	s.text("dialog .alert")
	s.requireAccessible("alert in a dialog")
}

// TestAccess lets axe look for what people who hear the page, or see little of it, would stumble over. No part of the page
// is too wide for them, either.
func TestAccess(t *testing.T) {
	t.Parallel()
	for _, l := range []look{phone, {1280, 800, "th", "dark", true, 1}} {
		b := open(t, l, axeScript(t))
		check := b.requireAccessible
		b.loaded()
		check("home")
		b.click(".offer")
		b.until(`document.querySelector(".choices")`)
		check("puzzle")
		ask[any](b, `document.querySelectorAll(".choices button").forEach((button) => button.click())`)
		b.click(".verdict summary")
		check("puzzle that is solved")
		b.click("#bar button")
		b.until(`document.querySelector(".start")`)
		b.click("[aria-keyshortcuts='?']")
		b.text("dialog .rules")
		check("rules")
		b.click("dialog header button")
		b.click("#bar button:last-child")
		check("settings")
		b.click("dialog header button")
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
		check("looking back")
		b.key("b")
		b.finish()
		check("result")
		b.click(".result button:not(.main)")
		b.until(`document.querySelector(".controls")`)
		b.click(".analysis button")
		b.until(`document.querySelector(".decision")`)
		check("replay")
		ask[any](b, `scrollTo(0, document.body.scrollHeight)`)
		b.click(".decisions li:first-child button")
		b.until(`document.querySelector(".decisions li:first-child [aria-current]")`)
		b.until(`[".pile", ".hand", ".decision[aria-current]"].map((part) => document.querySelector(part).getBoundingClientRect()).every(({ top, bottom }) => top >= 0 && bottom <= innerHeight)`)
		b.click("#bar button")
		b.until(`document.querySelector(".start")`)
		b.click(".game:not(.on)")
		b.click(".start")
		b.until(`document.querySelector(".stock")`)
		check("choice of a hand")
		b.finish()
		check("duel")
	}
}
