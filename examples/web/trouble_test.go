package main

import (
	"net/http"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/president"
)

// TestEntered changes an option after another. What was entered first stays, although the page is drawn again.
func TestEntered(t *testing.T) {
	t.Parallel()
	b := open(t, phone)
	b.loaded()
	b.click("summary")
	b.click(".presets button:nth-child(2)") // the Japanese habits
	b.click("[name=revolution]")
	b.do(chromedp.SendKeys("[autocomplete=nickname]", "Ann"))
	require.NotContains(t, b.text("[name=penalty] + span"), "revolution")
	b.click("input[value=hard]")
	require.Equal(t, "Ann", ask[string](b, `document.querySelector("[autocomplete=nickname]").value`))
	require.False(t, ask[bool](b, `document.querySelector("[name=revolution]").checked`))
	b.click(".start")
	b.until(`document.querySelector(".me .turn")`)
	require.Equal(t, "Ann 2", ask[string](b, `document.querySelector(".seats .name").textContent`), "two players of one name")
	require.Equal(t, "no revolution · 8 ends the trick · penalty for going out on 2 or 8", ask[string](b, `document.querySelector(".middle .quiet").textContent`))
	b.click("[aria-keyshortcuts='?']")
	require.Contains(t, b.text("dialog .rules"), "8 ends the trick at once")
	require.NotContains(t, b.text("dialog .rules"), "revolution")
	b.shoot("phone-en-light-z-house")
}

// TestLeft leaves a record that is being shown step by step. What comes next stays on the page.
func TestLeft(t *testing.T) {
	t.Parallel()
	b := open(t, phone)
	b.loaded()
	b.click("input[value=core7]")
	b.click(".start")
	b.until(`document.querySelector(".stock")`)
	b.finish()
	b.click(".result button:not(.main)")
	b.until(`document.querySelector(".controls")`)
	require.Contains(t, b.texts(".controls option"), "You")
	// Watch, Stop, Watch leaves one loop, with one timer.
	for range 3 {
		ask[any](b, `document.querySelector(".steps .main").click()`)
		b.until(`!probe.awaits("view")`)
	}
	b.until(`document.querySelector(".controls input").value > 0`)
	require.LessOrEqual(t, ask[int](b, `probe.timers.size`), 1)
	b.do(chromedp.NavigateBack())
	b.until(`document.querySelector(".start")`)
	b.settle()
	require.True(t, ask[bool](b, `document.querySelector(".start") !== null`))
}

// A record that finishes loading after the player has moved on does not replace the screen.
func TestLeft_Loading(t *testing.T) {
	t.Parallel()
	b := open(t, phone)
	ask[any](b, `probe.hold("replay")`)
	b.click(".open summary")
	b.do(chromedp.SetValue("textarea", find(t, 3, func(s president.State) bool { return s.Turn() == 0 }).Notation()))
	b.click(".open [type=submit]")
	b.click(".offer")
	ask[any](b, `probe.release()`)
	b.settle()
	require.NotEmpty(t, b.texts(".puzzle"))
}

// tops has where the button to play was in each frame.
const tops = `const tops = new Set(); (function see() {
	const button = document.querySelector(".start");
	if (button) tops.add(button.getBoundingClientRect().top);
	requestAnimationFrame(see);
})()`

// TestNoEngine loads the page without its engine. It says so, and does not go blank, and nothing moves under a finger.
func TestNoEngine(t *testing.T) {
	t.Parallel()
	p := newProfile(t, phone, *seed)
	p.override(map[string]http.HandlerFunc{"/engine.bin": http.NotFound})
	b := p.tab("/", tops)
	b.until(`document.body.textContent.includes("could not be loaded")`)
	ask[any](b, `document.querySelector("#loading").replaceChildren()`)
	ask[any](b, `new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))`)
	require.Len(t, ask[[]float64](b, `[...tops]`), 1, "what comes and goes above has moved the page")
	ask[any](b, `history.pushState(null, "")`)
	b.do(chromedp.NavigateBack())
	b.settle()
	require.True(t, ask[bool](b, `document.querySelector(".start") !== null`))
}

// TestPasted opens a record whose last line feed was not copied, and steps through it: the buttons stay under the finger.
func TestPasted(t *testing.T) {
	t.Parallel()
	b := open(t, phone)
	b.loaded()
	b.click(".open summary")
	record := find(t, 3, func(s president.State) bool { return s.Phase() == president.Playing && s.Hand(0).Len() < 3 })
	b.do(chromedp.SetValue("textarea", strings.TrimSpace(record.Notation())))
	b.click(".open [type=submit]")
	b.until(`document.querySelector(".controls, #notice button")`)
	require.Empty(t, ask[string](b, `document.querySelector("#notice").textContent`))
	// A letter spacing of 0.12em is wider than any font.
	for _, c := range []struct {
		width   int64
		spacing string
	}{{320, "0.12em"}, {390, "normal"}, {1280, "0.12em"}} {
		b.resize(c.width)
		tops := ask[map[string]string](b, `(async () => {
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

// TestLanguage changes the language during a match. What has happened is told in it, too.
func TestLanguage(t *testing.T) {
	t.Parallel()
	b := open(t, phone)
	b.loaded()
	b.click(".start")
	b.until(`document.querySelector(".me .turn")`)
	b.click("#bar button:last-child")
	ask[any](b, `(() => {
		const language = document.querySelector("dialog select");
		language.value = "th";
		language.dispatchEvent(new Event("change"));
	})()`)
	b.until(`document.querySelector(".story")?.textContent.includes("เริ่มรอบที่ 1")`)
	require.False(t, ask[bool](b, `document.querySelector(".story").textContent.includes("begins")`))
	b.do(chromedp.NavigateBack())
	b.until(`document.querySelector(".start") && !document.querySelector("dialog").open`)
}
