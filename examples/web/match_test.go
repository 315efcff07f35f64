package main

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/core7"
)

// TestMatches plays whole matches on a phone and on a desktop, by mouse and by keyboard. It reloads the page during each.
func TestMatches(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		game     string
		display  display
		activate func(b *browser, selector string)
	}{
		{"president", phone, (*browser).click},
		{"core7", phone, (*browser).click},
		{"president", display{width: 1280, height: 800, language: "th", theme: "dark", rounds: 2}, (*browser).click},
		{"core7", display{width: 1280, height: 800, language: "th", theme: "dark", rounds: 2}, (*browser).click},
		{"president", display{width: 390, height: 844, language: "th", theme: "light", rounds: 2}, (*browser).press},
		{"core7", desktop, (*browser).press},
	} {
		t.Run(fmt.Sprintf("%s %dx%d %s", c.game, c.display.width, c.display.height, c.display.language), func(t *testing.T) {
			t.Parallel()
			b := open(t, c.display)
			b.awaitEngine()
			if c.game == "core7" {
				c.activate(b, "input[value=core7]")
			}
			c.activate(b, ".start")
			reloaded := false
			currentTip, seenTips := "", map[string]bool{}
			for b.awaitTurn() != "over" {
				tip := eval[string](b, `document.querySelector(".guide p")?.textContent ?? ""`)
				if tip != "" && tip != currentTip {
					require.False(t, seenTips[tip], "%q is shown twice", tip)
					seenTips[tip] = true
				}
				currentTip = tip
				if !reloaded && eval[int](b, `probe.sent.act`) == 3 {
					hand, log := b.hand(), b.text(matchLog)
					b.savedMatch()
					b.reload()
					b.awaitTurn()
					require.Equal(t, hand, b.hand())
					require.Equal(t, log, b.text(matchLog))
					eval[any](b, `probe.hold("hint")`) // delays the analysis for checkEnd
					reloaded, currentTip = true, ""
					continue
				}
				b.step(c.activate)
			}
			require.True(t, reloaded)
			require.GreaterOrEqual(t, len(seenTips), 2)
			if c.display == phone {
				b.checkEnd()
			}
			// After a reload, a finished match shows its result again. The home page does not offer to resume it.
			b.reload()
			b.until(`document.querySelector(".result.over")`)
			b.click(backButton)
			b.until(`document.querySelector(".start")`)
			b.settle()
			require.Empty(t, b.texts(".kept li"))
			require.Empty(t, eval[[]storedMatch](b, storedRows("playing")))
		})
	}
}

// In CORE7, both revealed cards stay visible while the player chooses the next one.
func TestRevealedCardsStayVisible(t *testing.T) {
	t.Parallel()
	b := open(t, phone)
	b.awaitEngine()
	b.click("input[value=core7]")
	b.click(".start")
	b.playUntil(`document.querySelector(".rounds")`)
	b.until(`document.querySelector(".seats .state").textContent === "locked" || document.querySelector(".prompt").textContent.includes("discard")`)
	require.Equal(t, 2, eval[int](b, `document.querySelectorAll(".duel.open .color").length`))
}

// holdPauses selects the slow pace, and makes each pause of a pass's length last until the test calls endPause.
const holdPauses = `(() => {
	localStorage["cardverse settings"] = '{"language":"en","pace":"slow"}';
	performance.now = () => 0; // so that the bot's thinking time does not shorten a pause
	const set = setTimeout;
	globalThis.setTimeout = (run, delay) => (delay === 960 ? (globalThis.endPause = run) : set(run, delay));
})()`

// In CORE7, a bot's discard and lock follow the pace. The player's own move and its reveal never wait.
func TestPace_Core7(t *testing.T) {
	t.Parallel()
	b := open(t, phone, holdPauses)
	b.awaitEngine()
	red, green, gray := core7.Red, core7.Green, core7.Gray
	record := core7.Record{Tags: core7.Tags{Players: longNames[:2]}, Rules: core7.Default(), Actions: []core7.Action{
		core7.Choose(0, core7.HandOf(red, gray, gray, gray, gray, gray, gray)),
		core7.Choose(1, core7.HandOf(green, green, green, green, green, green, green)),
		core7.Lock(0, gray),
	}}
	lock := func(color string) {
		b.click(".hand [data-card=" + color + "]")
		b.click(".at-play")
	}
	lastLine := func() string {
		b.settle()
		return b.text(lastLogLine)
	}
	b.resumeStored("core7", record.Tags.Players, record.Notation())
	require.Contains(t, lastLine(), "Round 1", "the bot locks last")
	lock("red")
	require.Contains(t, lastLine(), "Round 2", "the player locks during the pause")
	eval[any](b, `endPause()`)
	require.Contains(t, lastLine(), "discards")
	eval[any](b, `endPause()`)
	require.Contains(t, lastLine(), "locks")

	eval[any](b, `probe.hold("run")`)
	lock("gray")
	b.until(`probe.awaits("run")`)
	eval[any](b, `probe.release(), probe.hold("observations")`)
	b.until(`probe.awaits("observations")`)
	lock("gray")
	b.until(`!probe.awaits("act")`)
	eval[any](b, `probe.release()`)
	require.Contains(t, lastLine(), "Round 4", "the player locks just before the pause")
}

// The result appears even if the player ends the match while the page is still asking whether a bot has to act.
func TestLastLockDuringRun(t *testing.T) {
	t.Parallel()
	b := open(t, phone)
	b.awaitEngine()
	b.click("input[value=core7]")
	b.click(".start")
	b.awaitTurn()
	for range 7 {
		b.click(".stock [data-card=gray]") // every round is then a tie, so the match ends with a lock
	}
	b.playUntil(`probe.sent.act === 6`)
	lock := func() {
		for sent := eval[int](b, `probe.sent.act`); eval[int](b, `probe.sent.act`) == sent; {
			b.click(".hand .can")
		}
		b.until(`!probe.awaits("act") && probe.awaits("run")`)
	}
	eval[any](b, `probe.hold("run")`)
	lock()

	// One request locks the bot's last card. The next is held until the player has locked too.
	runs := eval[int](b, `(probe.release(), probe.hold("run"), probe.sent.run)`)
	b.until(fmt.Sprintf(`probe.sent.run > %d`, runs))
	lock()
	eval[any](b, `probe.release()`)
	b.settle()
	require.Len(t, b.texts(".result.over"), 1)
}
