package main

import (
	"encoding/json"
	"fmt"
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/input"
	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/president"
)

// touch sends a touch event. A touchStart comes late enough not to count as a double tap.
func (b *browser) touch(kind input.DispatchTouchEventType, at ...*input.TouchPoint) {
	b.Helper()
	when := b.lastInput + 0.05
	if kind == "touchStart" {
		when = b.timestamp()
	}
	b.touchAtTime(when, kind, at...)
}

// touchAtTime is like touch with an explicit timestamp.
func (b *browser) touchAtTime(when input.TimeSinceEpoch, kind input.DispatchTouchEventType, at ...*input.TouchPoint) {
	b.Helper()
	call(b, input.DispatchTouchEvent, input.DispatchTouchEventParams{Type: kind, TouchPoints: append([]*input.TouchPoint{}, at...), Timestamp: when})
	b.lastInput = when
}

// center returns the center of an element.
func (b *browser) center(selector string) *input.TouchPoint {
	b.Helper()
	at := eval[[2]float64](b, fmt.Sprintf(`(() => {
		const { x, y, width, height } = document.querySelector(%q).getBoundingClientRect();
		return [x + width / 2, y + height / 2];
	})()`, selector))
	return &input.TouchPoint{X: at[0], Y: at[1]}
}

func (b *browser) tap(selector string) {
	b.Helper()
	b.touch("touchStart", b.center(selector))
	b.touch("touchEnd")
}

// slide moves the finger to an element and waits for the event, which Chrome may acknowledge before it delivers it.
func (b *browser) slide(selector string) {
	b.Helper()
	eval[any](b, `void (globalThis.moved = new Promise((done) => addEventListener("pointermove", () => done(), { once: true })))`)
	b.touch("touchMove", b.center(selector))
	eval[any](b, `moved`)
}

const (
	// controlPositions evaluates to the bounds of the player's buttons and unselected cards.
	controlPositions = `JSON.stringify([...document.querySelectorAll(".mine .buttons button, .hand .card:not([aria-pressed=true])")].map((button) => {
		const { x, y, width, height } = button.getBoundingClientRect();
		return [button.dataset.card ?? button.className.split(" ")[0], x, y, width, height];
	}))`
	// selectedCards evaluates to the selected cards of the hand.
	selectedCards = `[...document.querySelectorAll(".hand [aria-pressed=true]")].map(({ dataset }) => dataset.card)`
	// actionCount evaluates to the number of actions the player has made.
	actionCount = `probe.sent.act`
)

// TestTaps checks touch input on the smallest phone.
func TestTaps(t *testing.T) {
	t.Parallel()
	b := open(t, display{width: 320, height: 568, language: "en", theme: "light", reducedMotion: true, rounds: 1})
	b.awaitEngine()
	mustFollow := findRecord(t, 4, func(s president.State) bool {
		top, _ := s.Top()
		return s.Turn() == 0 && top.Len() == 1 && s.Hand(0).Len() == 13 && len(s.AppendDistinct(nil, 0)) > 3
	})

	b.resumeAsSeat0(findRecord(t, 4, func(s president.State) bool {
		return s.Turn() == 0 && s.Hand(0).Len() == 13 && s.Phase() == president.Playing
	}))
	eval[any](b, `void (document.documentElement.style.fontSize = "150%")`)
	require.Empty(t, eval[[]string](b, `[...document.querySelectorAll(".hand .card")].filter((card) => {
		const { left, top, width, height } = card.getBoundingClientRect();
		return [0.1, 0.5, 0.9].some((x) => [0.1, 0.5, 0.9].some((y) => !card.contains(document.elementFromPoint(left + x * width, top + y * height))));
	}).map(({ dataset }) => dataset.card)`), "cards that are covered")
	hand := eval[[]string](b, `[...document.querySelectorAll(".hand .card")].map(({ dataset }) => dataset.card)`)
	require.Len(t, hand, 13)
	for _, card := range hand {
		b.tap("[data-card='" + card + "']")
		require.Contains(t, eval[[]string](b, selectedCards), card)
	}
	b.touch("touchStart", b.center(".hand .card"))
	b.slide(".hand .card:last-child")
	require.True(t, eval[bool](b, `document.querySelector(".lens .face").isEqualNode(document.querySelector(".hand .card:last-child .face"))`), "the magnifier must show the card under the finger")
	b.slide(".hand .card:nth-child(9)")
	b.touch("touchEnd")
	require.Contains(t, eval[[]string](b, selectedCards), hand[8])
	require.NotContains(t, eval[[]string](b, selectedCards), hand[0])

	// A slide that ends on the selected card does not play it, even if it started there.
	for _, from := range []string{".hand .card", ".hand .card:nth-child(9)"} {
		b.touch("touchStart", b.center(from))
		b.slide(".hand .card:last-child")
		b.slide(".hand .card:nth-child(9)")
		b.touch("touchEnd")
		b.settle()
		require.Zero(t, eval[int](b, actionCount))
		require.Contains(t, eval[[]string](b, selectedCards), hand[8])
	}

	eval[any](b, `void (document.documentElement.style.fontSize = "")`)

	// The set to beat is visible on a 390x844 phone zoomed to 150%.
	call(b, emulation.SetDeviceMetricsOverride, emulation.SetDeviceMetricsOverrideParams{Width: 260, Height: 563, DeviceScaleFactor: 1, Mobile: true})
	b.resumeAsSeat0(mustFollow)
	require.True(t, eval[bool](b, `(() => {
		const { left, right, top, bottom } = document.querySelector(".pile .set:last-of-type .face").getBoundingClientRect();
		return [top + 2, bottom - 2].every((y) => document.elementFromPoint((left + right) / 2, y)?.closest(".pile"));
	})()`), "the set to beat is covered")
	b.resize(320)

	// Showing and dismissing a hint moves no control.
	b.resumeAsSeat0(mustFollow)
	before := eval[string](b, controlPositions)
	b.tap(".at-hint")
	b.tap(".at-hint")
	b.tap(".at-hint")
	b.until(`document.querySelector(".hints:not(.guide)")`)
	eval[any](b, fmt.Sprintf(`%s.forEach((card) => document.querySelector("[data-card='" + card + "']").ariaPressed = "false")`, selectedCards))
	require.Equal(t, before, eval[string](b, controlPositions), "with a hint")
	b.tap(".at-hint")
	b.tap(".order")
	b.until(`!document.querySelector(".hints:not(.guide)") && ` + selectedCards + `.length === 0`)
	require.Equal(t, before, eval[string](b, controlPositions), "after dismissing the hint")
	require.Zero(t, eval[int](b, actionCount))

	// A touch that began in an earlier turn is ignored. Here the player passes by keyboard while holding the Pass button.
	b.touch("touchStart", b.center(".at-pass"))
	b.key("p")
	b.until(actionCount + ` === 1 && document.querySelector(".at-pass[aria-disabled=false]")`)
	b.touch("touchEnd")
	b.settle()
	require.Equal(t, 1, eval[int](b, actionCount))

	// The second tap of a double tap is ignored, even if it is the player's turn again. The client compares the events'
	// timestamps.
	now := b.timestamp()
	for _, c := range []struct {
		after       input.TimeSinceEpoch
		wantActions int
	}{{0, 2}, {0.3, 2}, {0.9, 3}} {
		pass := b.center(".at-pass")
		b.touchAtTime(now+c.after, "touchStart", pass)
		b.touchAtTime(now+c.after+0.05, "touchEnd")
		b.until(fmt.Sprintf(`%s >= %d`, actionCount, c.wantActions))
		b.settle()
		require.Equal(t, c.wantActions, eval[int](b, actionCount), "after %v s", c.after)
	}

	// Unlike a slide, a second tap plays the card.
	b.resumeAsSeat0(mustFollow)
	b.tap(".hand .can")
	b.tap(".hand .can")
	b.until(actionCount + ` === 4`)
}

// TestUndo checks that Undo restores the hand and the log, and that a revealed round of CORE7 cannot be undone.
func TestUndo(t *testing.T) {
	t.Parallel()
	b := open(t, phone)
	b.awaitEngine()
	b.resumeAsSeat0(findRecord(t, 4, func(s president.State) bool {
		top, _ := s.Top()
		return s.Turn() == 0 && top.Len() == 1 && s.Hand(0).Len() == 13 && len(s.AppendDistinct(nil, 0)) > 3
	}))
	const hand = `[...document.querySelectorAll(".hand .card")].map(({ dataset }) => dataset.card).join()`
	before, log := eval[string](b, hand), eval[string](b, `document.querySelector(".story").textContent`)
	for range 2 {
		b.click(".hand .can")
		b.click(".at-play")
		b.until(hand + ` !== "` + before + `" && document.querySelector(".at-undo[aria-disabled=false]")`)
		b.key("u")
		b.until(hand + ` === "` + before + `" && document.querySelector(".me .turn")`)
		require.Equal(t, log, eval[string](b, `document.querySelector(".story").textContent`))
	}
	require.True(t, b.savedMatch().Undone)

	// The hint and its selection belong to the position that is undone.
	b.playCard()
	b.playCard()
	b.playUntil(`document.querySelector(".hand .can")`)
	b.click(".at-hint")
	b.text(".hints li")
	if len(eval[[]string](b, selectedCards)) == 0 { // the hint is to pass
		b.click(".hand .can")
	}
	b.click(".at-undo")
	b.settle()
	require.Empty(t, b.texts(".hints li"))
	require.Empty(t, eval[[]string](b, selectedCards))

	// The worker itself refuses to undo a revealed round, so these requests bypass the page.
	require.Equal(t, "50 rounds, 0 undone", eval[string](b, `(async () => {
		const worker = new Worker("worker.js", { type: "module" }), waiting = new Map();
		worker.onmessage = ({ data }) => waiting.get(data.number)?.(data.answer);
		const call = (request) => new Promise((resolve) => {
			waiting.set(waiting.size, resolve);
			worker.postMessage({ number: waiting.size - 1, request: { v: 1, ...request } });
		});
		const undo = (match) => call({ type: "undo", match, really: true });
		let made = 0;
		let rounds = 0, undone = 0;
		while (rounds < 50) {
			let { match } = await call({ type: "begin", id: "duel " + rounds, game: "core7", rules: { cycle: "red-green-blue" }, seats: ["person", "hard"], names: ["Ann", "Ben"] });
			for (let view, revealed = 0; rounds < 50; ) {
				await call({ type: "run", match });
				({ view, made } = await call({ type: "view", match, seat: 0 }));
				if (view.rounds.length > revealed) {
					revealed = view.rounds.length;
					rounds++;
					if ((await undo(match)).type !== "none") undone++;
				}
				if (view.phase === "over") break;
				const action = view.legal[rounds % view.legal.length];
				await call({ type: "act", match, seat: 0, made, action });
				// Choosing a hand and discarding reveal nothing about the bot, so they can be undone.
				if (action.type !== "lock" && view.legal.length > 1) {
					const response = await undo(match);
					if (response.type !== "taken") return action.type + " cannot be undone";
					match = response.match;
					await call({ type: "act", match, seat: 0, made, action });
				}
			}
		}
		worker.terminate();
		return rounds + " rounds, " + undone + " undone";
	})()`))
}

// Screen readers get each move once and in order, and the focus does not move. Sound is off by default, and plays in only
// one tab.
func TestScreenReaderAnnouncementsAndSound(t *testing.T) {
	t.Parallel()
	b := open(t, display{width: 390, height: 844, language: "en", theme: "light", rounds: 1}, `
		delete Navigator.prototype.vibrate;
		globalThis.audioContexts = 0;
		globalThis.AudioContext = class extends AudioContext { constructor() { super(); audioContexts++; } };`)
	b.awaitEngine()
	b.resumeAsSeat0(findRecord(t, 4, func(s president.State) bool {
		top, _ := s.Top()
		return s.Turn() == 0 && top.Len() == 1 && s.Hand(0).Len() == 13
	}))
	eval[any](b, `(() => {
		globalThis.announced = [];
		new MutationObserver((changes) => announced.push(...changes.flatMap(({ type, addedNodes, target }) => type === "childList" ? [...addedNodes].map((node) => node.textContent) : [target.data])))
			.observe(document.querySelector(".story"), { childList: true, characterData: true, subtree: true });
		document.querySelector(".hand .card:last-child").focus();
	})()`)
	card := eval[string](b, `document.activeElement.dataset.card`)
	b.key("p")
	b.until(`announced.length > 3 && document.querySelector(".me .turn")`)
	require.Equal(t, eval[[]string](b, `[...document.querySelectorAll(".story p")].slice(-announced.length).map((p) => p.textContent)`), eval[[]string](b, `announced`), "each move must be announced once, in order")
	require.Equal(t, card, eval[string](b, `document.activeElement.dataset.card`))
	require.NotContains(t, eval[string](b, `document.querySelector(".order").textContent`), "V", "English uses J, Q and K rather than V, D and R")

	b.playCard()
	require.Zero(t, eval[int](b, `audioContexts`), "sound is off")
	b.click(settingsButton)
	eval[any](b, `(() => {
		const select = document.querySelector("dialog option[value=sound]").parentElement;
		select.value = "sound";
		select.dispatchEvent(new Event("change"));
	})()`)
	b.click(closeDialogButton)
	other := b.tab("/icon.svg")
	eval[any](other, `new Promise((done) => navigator.locks.request("cardverse sound", () => new Promise((release) => { globalThis.releaseLock = release; done(); })))`)
	b.playCard()
	require.Zero(t, eval[int](b, `audioContexts`), "another tab holds the sound lock")
	eval[any](other, `releaseLock()`)
	b.playCard()
	b.until(`audioContexts === 1`)
}

// Undo cancels an action that has not reached the server. A touch that began in an earlier turn is ignored.
func TestOnline_UnsentActionCanBeCanceled(t *testing.T) {
	t.Parallel()
	record := findRecord(t, 4, func(s president.State) bool {
		top, _ := s.Top()
		return s.Turn() == 0 && top.Len() == 1 && s.Hand(0).Len() == 13 && len(s.AppendDistinct(nil, 0)) > 4
	})
	state, err := record.State()
	require.NoError(t, err)
	view, err := json.Marshal(state.View(0))
	require.NoError(t, err)
	b := open(t, phone, `(() => {
		const realFetch = fetch;
		const names = ["Ann", "Ben", "Cleo", "Dao"], options = { game: "president", rules: { players: 4, rounds: 1 } };
		globalThis.sent = [];
		globalThis.sendEvent = (made) => stream.enqueue(new TextEncoder().encode("id: 1\ndata: " + JSON.stringify({
			type: "table", table: "one", state: "playing", match: 1, seat: 0, left: 0, made, observed: 0, from: 0, observations: [], sentences: [], commitments: [],
			options, seats: names.map((name) => ({ name, person: true, here: true })), view: `+string(view)+`,
		}) + "\n\n"));
		let stream;
		globalThis.fetch = async (url, request) => {
			if (!String(url).startsWith("api/")) return realFetch(url, request);
			if (url.endsWith("/actions")) {
				if (globalThis.offline) throw new TypeError("no network");
				sent.push(JSON.parse(request.body).action);
				return Response.json({ type: "acted" });
			}
			if (url === "api/tables") return Response.json({ tables: [] });
			return new Response(new ReadableStream({ start(controller) {
				// After a failed action, the client aborts the stream and reconnects.
				request.signal.addEventListener("abort", () => controller.error(request.signal.reason));
				stream = controller;
				sendEvent(3);
			} }));
		};
		document.addEventListener("readystatechange", () => (document.documentElement.dataset.server = "api/"));
	})()`)
	b.awaitEngine()
	eval[any](b, `void (globalThis.offline = true, location.hash = "one")`)
	b.until(`document.querySelector(".me .turn")`)
	b.click(".hand .can")
	first := eval[[]string](b, selectedCards)
	b.click(".at-play")
	b.until(`document.querySelector(".at-undo[aria-disabled=false]")`)
	b.click(".at-undo")
	b.until(`document.querySelector(".hand .can")`)
	eval[any](b, `void (offline = false)`)
	b.click(".hand .can:last-child")
	require.NotEqual(t, first, eval[[]string](b, selectedCards))

	b.touch("touchStart", b.center(".at-play"))
	eval[any](b, `sendEvent(4)`) // a bot has played for Ann, and it is her turn again
	b.until(selectedCards + `.length === 0`)
	eval[any](b, `document.querySelector(".hand .can:last-child").click()`) // selects a card, which enables Play
	b.touch("touchEnd")
	b.settle()
	require.Equal(t, 1, eval[int](b, selectedCards+`.length`))
	require.Zero(t, eval[int](b, `sent.length`))
	b.click(".at-play")
	b.until(`sent.length === 1`)
}
