package main

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
)

// TestMatches plays whole matches as people do: with a pointer on a phone and on a large screen, and with the keyboard
// alone. In the middle the page is loaded again.
func TestMatches(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		game string
		look look
		use  func(b *browser, selector string)
	}{
		{"president", phone, (*browser).click}, {"core7", phone, (*browser).click},
		{"president", look{1280, 800, "th", "dark", false, 2}, (*browser).click}, {"core7", look{1280, 800, "th", "dark", false, 2}, (*browser).click},
		{"president", look{390, 844, "th", "light", false, 2}, (*browser).press}, {"core7", desktop, (*browser).press},
	} {
		t.Run(fmt.Sprintf("%s %dx%d %s", c.game, c.look.width, c.look.height, c.look.language), func(t *testing.T) {
			t.Parallel()
			b := open(t, c.look)
			b.loaded()
			if c.game == "core7" {
				c.use(b, "input[value=core7]")
			}
			c.use(b, ".start")
			reloaded := false
			current, tips := "", map[string]bool{}
			for b.next() != "over" {
				tip := ask[string](b, `document.querySelector(".guide p")?.textContent ?? ""`)
				if tip != "" && tip != current {
					require.False(t, tips[tip], "%q is shown twice", tip)
					tips[tip] = true
				}
				current = tip
				if !reloaded && ask[int](b, `probe.sent.act`) == 3 {
					hand, story := b.hand(), b.text(".story")
					b.saved()
					b.reload()
					b.next()
					require.Equal(t, hand, b.hand())
					require.Equal(t, story, b.text(".story"))
					ask[any](b, `probe.hold("hint")`) // delays the analysis for checkEnd
					reloaded, current = true, ""
					continue
				}
				b.step(c.use)
			}
			require.True(t, reloaded)
			require.GreaterOrEqual(t, len(tips), 2)
			if c.look == phone {
				b.checkEnd()
			}
			// A match that is over shows its end again, and is not offered on the first page.
			b.reload()
			b.until(`document.querySelector(".result.over")`)
			b.click("#bar button")
			b.until(`document.querySelector(".start")`)
			b.settle()
			require.Empty(t, b.texts(".kept li"))
			require.Empty(t, ask[[]storedMatch](b, stored("playing")))
		})
	}
}

// TestReveal looks at what both played, which stays in sight while the player chooses the next card.
func TestReveal(t *testing.T) {
	t.Parallel()
	b := open(t, phone)
	b.loaded()
	b.click("input[value=core7]")
	b.click(".start")
	b.playUntil(`document.querySelector(".rounds")`)
	b.until(`document.querySelector(".seats .state").textContent === "locked" || document.querySelector(".prompt").textContent.includes("discard")`)
	require.Equal(t, 2, ask[int](b, `document.querySelectorAll(".duel.open .color").length`))
}

// The result appears even if the player ends the match while the page is still asking whether a bot has to act.
func TestLastLockDuringRun(t *testing.T) {
	t.Parallel()
	b := open(t, phone)
	b.loaded()
	b.click("input[value=core7]")
	b.click(".start")
	b.next()
	for range 7 {
		b.click(".stock [data-card=gray]") // every round is then a tie, so the match ends with a lock
	}
	b.playUntil(`probe.sent.act === 6`)
	lock := func() {
		for sent := ask[int](b, `probe.sent.act`); ask[int](b, `probe.sent.act`) == sent; {
			b.click(".hand .can")
		}
		b.until(`!probe.awaits("act") && probe.awaits("run")`)
	}
	ask[any](b, `probe.hold("run")`)
	lock()

	// One request locks the bot's last card. The next is held until the player has locked too.
	runs := ask[int](b, `(probe.release(), probe.hold("run"), probe.sent.run)`)
	b.until(fmt.Sprintf(`probe.sent.run > %d`, runs))
	lock()
	ask[any](b, `probe.release()`)
	b.settle()
	require.Len(t, b.texts(".result.over"), 1)
}
