package main

import (
	"fmt"
	"time"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"
)

// Selectors for parts of the page.
const (
	backButton        = "#bar button"
	settingsButton    = "#bar button:last-child"
	closeDialogButton = "dialog header button"
	removeMatchButton = ".kept button:last-child" // in the list of unfinished matches
	resumeMatchButton = ".kept .main"
	saveRecordButton  = ".controls label + button"  // in a replay
	shareRecordButton = ".controls button + button" // in a replay
	shareResultButton = ".result .buttons button:nth-child(3)"
	showMistakeButton = ".turning button" // "Show me" on the final screen
	puzzleOffer       = ".offer"          // the daily puzzle on the home page
	matchLog          = ".story"
	lastLogLine       = ".story p:last-child"
)

// probe tracks the page's timeouts and worker requests, so that tests can wait until it is idle instead of sleeping.
// probe.hold(type) delays the requests of one type until probe.release() is called.
const probe = `(() => {
	const set = setTimeout, clear = clearTimeout, timers = new Set(), pending = new Map(), held = [];
	let holding;
	globalThis.probe = {
		sent: { act: 0 },
		timers,
		idle: () => timers.size === 0 && pending.size === 0,
		awaits: (...types) => [...pending.values()].some((type) => types.includes(type)),
		hold(type) { holding = type; },
		release() { holding = undefined; held.splice(0).forEach((send) => send()); },
		async until(condition) {
			for (;;) {
				const value = await condition();
				if (value) return value;
				await new Promise((done) => set(done, 10));
			}
		},
	};
	globalThis.setTimeout = (run, delay, ...args) => {
		const id = set(() => { timers.delete(id); run(...args); }, delay);
		timers.add(id);
		return id;
	};
	globalThis.clearTimeout = (id) => { timers.delete(id); clear(id); };
	globalThis.Worker = class extends Worker {
		constructor(...args) {
			super(...args);
			this.addEventListener("message", ({ data }) => pending.delete(data.number));
		}
		postMessage(data) {
			const { type } = data.request;
			pending.set(data.number, type);
			probe.sent[type] = (probe.sent[type] ?? 0) + 1;
			if (type === holding) held.push(() => super.postMessage(data));
			else super.postMessage(data);
		}
	};
})()`

// settle waits until the page has handled all input and has no timeouts or worker requests left.
func (b *browser) settle() {
	b.Helper()
	eval[any](b, `new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))`)
	b.until(`probe.idle()`)
}

// awaitTurn waits for the player's turn and returns the selector of the first available control, or "over" at the end of
// the match. Bots act first in simultaneous phases, so that the order of actions does not depend on timing.
func (b *browser) awaitTurn() string {
	b.Helper()
	return eval[string](b, `probe.until(() => {
		if (document.querySelector(".result.over")) return "over";
		if (!probe.idle()) return;
		const button = [".result .main", ".mine .buttons .main"].find((selector) => document.querySelector(selector));
		if (button || !document.querySelector(".me .turn")) return button;
		const card = document.querySelector(".hand .can:not([aria-disabled=true], [aria-pressed=true])");
		if (card) return "[data-card='" + card.dataset.card + "']";
		return document.querySelector(".at-pass[aria-disabled=false]") && ".at-pass";
	})`)
}

// step calls activate on the next control, and fails if the page ignores it.
func (b *browser) step(activate func(*browser, string)) {
	b.Helper()
	const state = `probe.sent.act + document.querySelector(".hand").innerHTML + !document.querySelector(".result")`
	selector := b.awaitTurn()
	require.NotEqual(b, "over", selector, "the match ended too early")
	eval[any](b, `void (probe.before = `+state+`)`)
	activate(b, selector)
	require.True(b, eval[bool](b, `probe.before !== `+state), "%s had no effect", selector)
}

// playUntil plays until the expression is true on the player's turn or at the end of the match.
func (b *browser) playUntil(expression string) {
	b.Helper()
	for b.awaitTurn(); !eval[bool](b, "Boolean("+expression+")"); b.awaitTurn() {
		b.step((*browser).click)
	}
}

// act plays until the player has made one more action.
func (b *browser) act() {
	b.Helper()
	b.playUntil(fmt.Sprintf(`probe.sent.act > %d`, eval[int](b, `probe.sent.act`)))
}

// playCard plays until a card has left the player's hand.
func (b *browser) playCard() {
	b.Helper()
	b.awaitTurn()
	b.playUntil(fmt.Sprintf(`document.querySelectorAll(".hand [data-card]").length < %d`, len(b.hand())))
}

// finish plays the match to its end.
func (b *browser) finish() {
	b.Helper()
	b.playUntil(`document.querySelector(".result.over")`)
}

// hand returns the player's cards.
func (b *browser) hand() []string {
	b.Helper()
	return eval[[]string](b, `[...document.querySelectorAll(".hand [data-card]")].map(({ dataset }) => dataset.card)`)
}

// timestamp returns the time of the next input event, at least a second after the previous one. The client ignores an
// action within 500 ms of the last as a double tap; with explicit timestamps, tests do not have to wait that long.
func (b *browser) timestamp() input.TimeSinceEpoch {
	b.lastInput = max(b.lastInput+1, input.TimeSinceEpoch(time.Now().UnixMilli())/1000)
	return b.lastInput
}

// click waits for an element and clicks it with the mouse. It fails if the element is covered.
func (b *browser) click(selector string) {
	b.Helper()
	at := eval[[2]float64](b, fmt.Sprintf(`(async () => {
		// The home page is complete when the worker has responded to "rest", with the stored matches, and to "results".
		const found = await probe.until(() => !probe.awaits("rest", "results") && document.querySelector(%q));
		const element = found.closest("label") ?? found;
		element.scrollIntoView({ block: "center" });
		const { x, y, width, height } = element.getBoundingClientRect();
		const at = [x + Math.min(width / 2, 12), y + height / 2], top = document.elementFromPoint(...at);
		if (!element.contains(top)) throw new Error("covered by " + top?.outerHTML.slice(0, 200));
		return at;
	})()`, selector))
	when := b.timestamp()
	b.do(chromedp.MouseClickXY(at[0], at[1], func(p *input.DispatchMouseEventParams) { p.Timestamp = when }))
}

// key presses and releases a key.
func (b *browser) key(key string) {
	b.Helper()
	when := b.timestamp()
	b.do(chromedp.KeyEvent(key, func(p *input.DispatchKeyEventParams) { p.Timestamp = when }))
}

// hasFocus reports whether the focused element matches a selector.
func (b *browser) hasFocus(selector string) bool {
	b.Helper()
	return eval[bool](b, fmt.Sprintf(`document.activeElement.matches(%q)`, selector))
}

// press moves the focus to an element and activates it, using only the keyboard.
func (b *browser) press(selector string) {
	b.Helper()
	for presses := 0; !b.hasFocus(selector); presses++ {
		require.Less(b, presses, 100, "cannot reach %s", selector)
		key := kb.Tab
		// Arrow keys move among cards or radio buttons. A class selector names a control outside those groups.
		if b.hasFocus(".hand button, [type=radio]") && selector[0] != '.' {
			key = kb.ArrowRight
		}
		b.key(key)
	}
	if selector != "input[value=core7]" { // the arrow key has already selected this radio button
		b.key(kb.Enter)
	}
}
