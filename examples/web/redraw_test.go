package main

import (
	"net/http"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/president"
)

// Changing an option redraws the setup form, which must keep the earlier input.
func TestSetupForm_KeepsInputOnRedraw(t *testing.T) {
	t.Parallel()
	b := open(t, phone)
	b.awaitEngine()
	b.click("summary")
	b.click(".presets button:nth-child(2)") // the Japanese house rules
	b.click("[name=revolution]")
	b.do(chromedp.SendKeys("[autocomplete=nickname]", "Ann"))
	require.NotContains(t, b.text("[name=penalty] + span"), "revolution")
	b.click("input[value=hard]")
	require.Equal(t, "Ann", eval[string](b, `document.querySelector("[autocomplete=nickname]").value`))
	require.False(t, eval[bool](b, `document.querySelector("[name=revolution]").checked`))
	b.click(".start")
	b.until(`document.querySelector(".me .turn")`)
	require.Equal(t, "Ann 2", eval[string](b, `document.querySelector(".seats .name").textContent`), "a bot with the player's name must be renamed")
	require.Equal(t, "no revolution · 8 ends the trick · penalty for going out on 2 or 8", eval[string](b, `document.querySelector(".middle .quiet").textContent`))
	b.click("[aria-keyshortcuts='?']")
	require.Contains(t, b.text("dialog .rules"), "8 ends the trick at once")
	require.NotContains(t, b.text("dialog .rules"), "revolution")
	b.checkScreen("phone-en-light-z-house")
}

// A replay that was playing does not draw over the next screen.
func TestLeavingReplayStopsPlayback(t *testing.T) {
	t.Parallel()
	b := open(t, phone)
	b.awaitEngine()
	b.click("input[value=core7]")
	b.click(".start")
	b.until(`document.querySelector(".stock")`)
	b.finish()
	b.click(".result button:not(.main)") // opens the replay
	b.until(`document.querySelector(".controls")`)
	require.Contains(t, b.texts(".controls option"), "You")
	// Starting, stopping and restarting playback leaves only one timer.
	for range 3 {
		eval[any](b, `document.querySelector(".steps .main").click()`)
		b.until(`!probe.awaits("view")`)
	}
	b.until(`document.querySelector(".controls input").value > 0`)
	require.LessOrEqual(t, eval[int](b, `probe.timers.size`), 1)
	b.do(chromedp.NavigateBack())
	b.until(`document.querySelector(".start")`)
	b.settle()
	require.True(t, eval[bool](b, `document.querySelector(".start") !== null`))
}

// A record that finishes loading after the player has moved on does not replace the screen.
func TestLeavingWhileRecordLoads(t *testing.T) {
	t.Parallel()
	b := open(t, phone)
	eval[any](b, `probe.hold("replay")`)
	b.click(".open summary")
	b.do(chromedp.SetValue("textarea", findRecord(t, 3, func(s president.State) bool { return s.Turn() == 0 }).Notation()))
	b.click(".open [type=submit]")
	b.click(puzzleOffer)
	eval[any](b, `probe.release()`)
	b.settle()
	require.NotEmpty(t, b.texts(".puzzle"))
}

// trackStartButton collects the vertical position of the start button in every frame, in the global set tops.
const trackStartButton = `const tops = new Set(); (function track() {
	const button = document.querySelector(".start");
	if (button) tops.add(button.getBoundingClientRect().top);
	requestAnimationFrame(track);
})()`

// If the engine fails to load, the home page stays and shows an error, which does not shift the layout.
func TestNoEngine(t *testing.T) {
	t.Parallel()
	p := newProfile(t, phone, *seed)
	p.override(map[string]http.HandlerFunc{"/engine.bin": http.NotFound})
	b := p.tab("/", trackStartButton)
	b.until(`document.body.textContent.includes("could not be loaded")`)
	eval[any](b, `document.querySelector("#loading").replaceChildren()`)
	eval[any](b, `new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))`)
	require.Len(t, eval[[]float64](b, `[...tops]`), 1, "the loading message moved the start button")
	eval[any](b, `history.pushState(null, "")`)
	b.do(chromedp.NavigateBack())
	b.settle()
	require.True(t, eval[bool](b, `document.querySelector(".start") !== null`))
}

// A pasted record opens without its final newline. Stepping through it does not move the replay buttons.
func TestPastedRecordWithoutFinalNewline(t *testing.T) {
	t.Parallel()
	b := open(t, phone)
	b.awaitEngine()
	b.click(".open summary")
	record := findRecord(t, 3, func(s president.State) bool { return s.Phase() == president.Playing && s.Hand(0).Len() < 3 })
	b.do(chromedp.SetValue("textarea", strings.TrimSpace(record.Notation())))
	b.click(".open [type=submit]")
	b.until(`document.querySelector(".controls, #notice button")`)
	require.Empty(t, eval[string](b, `document.querySelector("#notice").textContent`))
	// A letter spacing of 0.12em is wider than any font.
	for _, c := range []struct {
		width   int64
		spacing string
	}{{320, "0.12em"}, {390, "normal"}, {1280, "0.12em"}} {
		b.resize(c.width)
		tops := eval[map[string]string](b, `(async () => {
			document.body.style.letterSpacing = "`+c.spacing+`";
			const tops = {}, bar = document.querySelector(".controls input");
			for (let at = 0; at <= bar.max; at++) {
				bar.value = at;
				bar.dispatchEvent(new Event("input"));
				await probe.until(probe.idle);
				const step = document.querySelector(".controls > p").textContent;
				if (!step.includes(at + " of")) throw new Error("want step " + at + ", got " + step);
				tops[document.querySelector(".steps").getBoundingClientRect().top] ??=
					step + ": " + [".seats", ".middle", ".story", ".mine"].map((part) => part + " " + document.querySelector(part).offsetHeight);
			}
			return tops;
		})()`)
		require.Len(t, tops, 1, "the buttons move: %+v", c)
	}
}

// Changing the language during a match also translates the existing log.
func TestLanguageChangeTranslatesLog(t *testing.T) {
	t.Parallel()
	b := open(t, phone)
	b.awaitEngine()
	b.click(".start")
	b.until(`document.querySelector(".me .turn")`)
	b.click(settingsButton)
	eval[any](b, `(() => {
		const language = document.querySelector("dialog select");
		language.value = "th";
		language.dispatchEvent(new Event("change"));
	})()`)
	b.until(`document.querySelector(".story")?.textContent.includes("เริ่มรอบที่ 1")`)
	require.False(t, eval[bool](b, `document.querySelector(".story").textContent.includes("begins")`))
	b.do(chromedp.NavigateBack())
	b.until(`document.querySelector(".start") && !document.querySelector("dialog").open`)
}
