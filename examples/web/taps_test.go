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

// touch moves a finger on the screen, or lifts it.
func (b *browser) touch(kind input.DispatchTouchEventType, at ...*input.TouchPoint) {
	b.Helper()
	when := b.lastInput + 0.05
	if kind == "touchStart" {
		when = b.timestamp()
	}
	b.touchWhen(when, kind, at...)
}

// touchWhen is like touch with an explicit timestamp.
func (b *browser) touchWhen(when input.TimeSinceEpoch, kind input.DispatchTouchEventType, at ...*input.TouchPoint) {
	b.Helper()
	call(b, input.DispatchTouchEvent, input.DispatchTouchEventParams{Type: kind, TouchPoints: append([]*input.TouchPoint{}, at...), Timestamp: when})
	b.lastInput = when
}

// middle returns the middle of an element.
func (b *browser) middle(selector string) *input.TouchPoint {
	b.Helper()
	at := ask[[2]float64](b, fmt.Sprintf(`(() => {
		const { x, y, width, height } = document.querySelector(%q).getBoundingClientRect();
		return [x + width / 2, y + height / 2];
	})()`, selector))
	return &input.TouchPoint{X: at[0], Y: at[1]}
}

func (b *browser) tap(selector string) {
	b.Helper()
	b.touch("touchStart", b.middle(selector))
	b.touch("touchEnd")
}

// slide moves the finger to an element and waits for the event, which Chrome may acknowledge before it delivers it.
func (b *browser) slide(selector string) {
	b.Helper()
	ask[any](b, `void (globalThis.moved = new Promise((done) => addEventListener("pointermove", () => done(), { once: true })))`)
	b.touch("touchMove", b.middle(selector))
	ask[any](b, `moved`)
}

const (
	// places says where all buttons and cards are that a player can touch.
	places = `JSON.stringify([...document.querySelectorAll(".mine .buttons button, .hand .card:not([aria-pressed=true])")].map((button) => {
		const { x, y, width, height } = button.getBoundingClientRect();
		return [button.dataset.card ?? button.className.split(" ")[0], x, y, width, height];
	}))`
	picked = `[...document.querySelectorAll(".hand [aria-pressed=true]")].map(({ dataset }) => dataset.card)`
	// acts is the number of actions the player has made.
	acts = `probe.sent.act`
)

// TestTaps plays with a finger on the smallest phone.
func TestTaps(t *testing.T) {
	t.Parallel()
	b := open(t, look{320, 568, "en", "light", true, 1})
	b.loaded()
	follows := find(t, 4, func(s president.State) bool {
		top, _ := s.Top()
		return s.Turn() == 0 && top.Len() == 1 && s.Hand(0).Len() == 13 && len(s.AppendDistinct(nil, 0)) > 3
	})

	b.sit(find(t, 4, func(s president.State) bool {
		return s.Turn() == 0 && s.Hand(0).Len() == 13 && s.Phase() == president.Playing
	}))
	ask[any](b, `void (document.documentElement.style.fontSize = "150%")`)
	require.Empty(t, ask[[]string](b, `[...document.querySelectorAll(".hand .card")].filter((card) => {
		const { left, top, width, height } = card.getBoundingClientRect();
		return [0.1, 0.5, 0.9].some((x) => [0.1, 0.5, 0.9].some((y) => !card.contains(document.elementFromPoint(left + x * width, top + y * height))));
	}).map(({ dataset }) => dataset.card)`), "cards that are covered")
	all := ask[[]string](b, `[...document.querySelectorAll(".hand .card")].map(({ dataset }) => dataset.card)`)
	require.Len(t, all, 13)
	for _, card := range all {
		b.tap("[data-card='" + card + "']")
		require.Contains(t, ask[[]string](b, picked), card)
	}
	b.touch("touchStart", b.middle(".hand .card"))
	b.slide(".hand .card:last-child")
	require.True(t, ask[bool](b, `document.querySelector(".lens .face").isEqualNode(document.querySelector(".hand .card:last-child .face"))`), "it shows what it would take")
	b.slide(".hand .card:nth-child(9)")
	b.touch("touchEnd")
	require.Contains(t, ask[[]string](b, picked), all[8])
	require.NotContains(t, ask[[]string](b, picked), all[0])

	// A slide that ends on the selected card does not play it, even if it started there.
	for _, from := range []string{".hand .card", ".hand .card:nth-child(9)"} {
		b.touch("touchStart", b.middle(from))
		b.slide(".hand .card:last-child")
		b.slide(".hand .card:nth-child(9)")
		b.touch("touchEnd")
		b.settle()
		require.Zero(t, ask[int](b, acts))
		require.Contains(t, ask[[]string](b, picked), all[8])
	}

	ask[any](b, `void (document.documentElement.style.fontSize = "")`)

	// A larger phone with a text half as large again shows the set to beat.
	call(b, emulation.SetDeviceMetricsOverride, emulation.SetDeviceMetricsOverrideParams{Width: 260, Height: 563, DeviceScaleFactor: 1, Mobile: true})
	b.sit(follows)
	require.True(t, ask[bool](b, `(() => {
		const { left, right, top, bottom } = document.querySelector(".pile .set:last-of-type .face").getBoundingClientRect();
		return [top + 2, bottom - 2].every((y) => document.elementFromPoint((left + right) / 2, y)?.closest(".pile"));
	})()`), "the set to beat is covered")
	b.resize(320)

	// Nothing moves, whatever comes and goes.
	b.sit(follows)
	before := ask[string](b, places)
	b.tap(".at-hint")
	b.tap(".at-hint")
	b.tap(".at-hint")
	b.until(`document.querySelector(".hints:not(.guide)")`)
	ask[any](b, fmt.Sprintf(`%s.forEach((card) => document.querySelector("[data-card='" + card + "']").ariaPressed = "false")`, picked))
	require.Equal(t, before, ask[string](b, places), "with a hint")
	b.tap(".at-hint")
	b.tap(".order")
	b.until(`!document.querySelector(".hints:not(.guide)") && ` + picked + `.length === 0`)
	require.Equal(t, before, ask[string](b, places), "without it")
	require.Zero(t, ask[int](b, acts))

	// While a finger is on the button, the player passes with a key, and is to act again: that is another decision.
	b.touch("touchStart", b.middle(".at-pass"))
	b.key("p")
	b.until(acts + ` === 1 && document.querySelector(".at-pass[aria-disabled=false]")`)
	b.touch("touchEnd")
	b.settle()
	require.Equal(t, 1, ask[int](b, acts))

	// The second tap of a double one does nothing, however quick the others are. The times are those of the finger.
	now := b.timestamp()
	for _, c := range []struct {
		after input.TimeSinceEpoch
		acts  int
	}{{0, 2}, {0.3, 2}, {0.9, 3}} {
		pass := b.middle(".at-pass")
		b.touchWhen(now+c.after, "touchStart", pass)
		b.touchWhen(now+c.after+0.05, "touchEnd")
		b.until(fmt.Sprintf(`%s >= %d`, acts, c.acts))
		b.settle()
		require.Equal(t, c.acts, ask[int](b, acts), "after %v s", c.after)
	}

	// Unlike a slide, a second tap plays the card.
	b.sit(follows)
	b.tap(".hand .can")
	b.tap(".hand .can")
	b.until(acts + ` === 4`)
}

// TestUndo undoes a decision against bots: they choose anew, and in CORE7 nobody undoes what was revealed.
func TestUndo(t *testing.T) {
	t.Parallel()
	b := open(t, phone)
	b.loaded()
	b.sit(find(t, 4, func(s president.State) bool {
		top, _ := s.Top()
		return s.Turn() == 0 && top.Len() == 1 && s.Hand(0).Len() == 13 && len(s.AppendDistinct(nil, 0)) > 3
	}))
	const hand = `[...document.querySelectorAll(".hand .card")].map(({ dataset }) => dataset.card).join()`
	before, story := ask[string](b, hand), ask[string](b, `document.querySelector(".story").textContent`)
	for range 2 {
		b.click(".hand .can")
		b.click(".at-play")
		b.until(hand + ` !== "` + before + `" && document.querySelector(".at-undo[aria-disabled=false]")`)
		b.key("u")
		b.until(hand + ` === "` + before + `" && document.querySelector(".me .turn")`)
		require.Equal(t, story, ask[string](b, `document.querySelector(".story").textContent`))
	}
	require.True(t, b.saved().Undone)

	// The hint and its selection belong to the position that is undone.
	b.playCard()
	b.playCard()
	b.playUntil(`document.querySelector(".hand .can")`)
	b.click(".at-hint")
	b.text(".hints li")
	if len(ask[[]string](b, picked)) == 0 { // the hint is to pass
		b.click(".hand .can")
	}
	b.click(".at-undo")
	b.settle()
	require.Empty(t, b.texts(".hints li"))
	require.Empty(t, ask[[]string](b, picked))

	// The worker is asked directly: no page could make it tell.
	require.Equal(t, "50 rounds, 0 undone", ask[string](b, `(async () => {
		const worker = new Worker("worker.js", { type: "module" }), waiting = new Map();
		worker.onmessage = ({ data }) => waiting.get(data.number)?.(data.answer);
		const call = (request) => new Promise((answer) => {
			waiting.set(waiting.size, answer);
			worker.postMessage({ number: waiting.size - 1, request: { v: 1, ...request } });
		});
		const undo = (match) => call({ type: "undo", match, really: true });
		let made = 0;
		let rounds = 0, undone = 0;
		while (rounds < 50) {
			let { match } = await call({ type: "begin", id: "duel " + rounds, game: "core7", rules: { cycle: "red-green-blue" }, seats: ["person", "hard"], names: ["Ann", "Ben"] });
			for (let seen, shown = 0; rounds < 50; ) {
				await call({ type: "run", match });
				({ view: seen, made } = await call({ type: "view", match, seat: 0 }));
				if (seen.rounds.length > shown) {
					shown = seen.rounds.length;
					rounds++;
					if ((await undo(match)).type !== "none") undone++;
				}
				if (seen.phase === "over") break;
				const action = seen.legal[rounds % seen.legal.length];
				await call({ type: "act", match, seat: 0, made, action });
				// What nobody has answered yet can be undone: the choice of a hand, and what was discarded.
				if (action.type !== "lock" && seen.legal.length > 1) {
					const again = await undo(match);
					if (again.type !== "taken") return action.type + " stands";
					match = again.match;
					await call({ type: "act", match, seat: 0, made, action });
				}
			}
		}
		worker.terminate();
		return rounds + " rounds, " + undone + " undone";
	})()`))
}

// TestHeard listens to a match: each move is told once and in order, and the focus stays. There is no sound before somebody
// wants it, and then it comes from one tab only.
func TestHeard(t *testing.T) {
	t.Parallel()
	b := open(t, look{390, 844, "en", "light", false, 1}, `
		delete Navigator.prototype.vibrate;
		globalThis.contexts = 0;
		globalThis.AudioContext = class extends AudioContext { constructor() { super(); contexts++; } };`)
	b.loaded()
	b.sit(find(t, 4, func(s president.State) bool {
		top, _ := s.Top()
		return s.Turn() == 0 && top.Len() == 1 && s.Hand(0).Len() == 13
	}))
	ask[any](b, `(() => {
		globalThis.told = [];
		new MutationObserver((changes) => told.push(...changes.flatMap(({ type, addedNodes, target }) => type === "childList" ? [...addedNodes].map((node) => node.textContent) : [target.data])))
			.observe(document.querySelector(".story"), { childList: true, characterData: true, subtree: true });
		document.querySelector(".hand .card:last-child").focus();
	})()`)
	card := ask[string](b, `document.activeElement.dataset.card`)
	b.key("p")
	b.until(`told.length > 3 && document.querySelector(".me .turn")`)
	require.Equal(t, ask[[]string](b, `[...document.querySelectorAll(".story p")].slice(-told.length).map((p) => p.textContent)`), ask[[]string](b, `told`), "each once, and in order")
	require.Equal(t, card, ask[string](b, `document.activeElement.dataset.card`))
	require.NotContains(t, ask[string](b, `document.querySelector(".order").textContent`), "V", "who reads English knows J, Q and K")

	b.playCard()
	require.Zero(t, ask[int](b, `contexts`), "sound is off")
	b.click("#bar button:last-child")
	ask[any](b, `(() => {
		const signs = document.querySelector("dialog option[value=sound]").parentElement;
		signs.value = "sound";
		signs.dispatchEvent(new Event("change"));
	})()`)
	b.click("dialog header button")
	other := b.tab("/icon.svg")
	ask[any](other, `new Promise((done) => navigator.locks.request("cardverse sound", () => new Promise((end) => { globalThis.end = end; done(); })))`)
	b.playCard()
	require.Zero(t, ask[int](b, `contexts`), "another tab gives the sound")
	ask[any](other, `end()`)
	b.playCard()
	b.until(`contexts === 1`)
}

// TestUnsent plays at the table of a server that cannot be reached. What was not sent can be taken back, and a press that began
// before the table moved on does not count.
func TestUnsent(t *testing.T) {
	t.Parallel()
	record := find(t, 4, func(s president.State) bool {
		top, _ := s.Top()
		return s.Turn() == 0 && top.Len() == 1 && s.Hand(0).Len() == 13 && len(s.AppendDistinct(nil, 0)) > 4
	})
	state, err := record.State()
	require.NoError(t, err)
	view, err := json.Marshal(state.View(0))
	require.NoError(t, err)
	b := open(t, phone, `(() => {
		const others = fetch;
		const names = ["Ann", "Ben", "Cleo", "Dao"], options = { game: "president", rules: { players: 4, rounds: 1 } };
		globalThis.sent = [];
		globalThis.tell = (made) => stream.enqueue(new TextEncoder().encode("id: 1\ndata: " + JSON.stringify({
			type: "table", table: "one", state: "playing", match: 1, seat: 0, left: 0, made, observed: 0, from: 0, observations: [], sentences: [], commitments: [],
			options, seats: names.map((name) => ({ name, person: true, here: true })), view: `+string(view)+`,
		}) + "\n\n"));
		let stream;
		globalThis.fetch = async (url, request) => {
			if (!String(url).startsWith("api/")) return others(url, request);
			if (url.endsWith("/actions")) {
				if (globalThis.away) throw new TypeError("no network");
				sent.push(JSON.parse(request.body).action);
				return Response.json({ type: "acted" });
			}
			return url === "api/tables" ? Response.json({ tables: [] }) : new Response(new ReadableStream({ start: (s) => { stream = s; tell(3); } }));
		};
		document.addEventListener("readystatechange", () => (document.documentElement.dataset.server = "api/"));
	})()`)
	b.loaded()
	ask[any](b, `void (globalThis.away = true, location.hash = "one")`)
	b.until(`document.querySelector(".me .turn")`)
	b.click(".hand .can")
	first := ask[[]string](b, picked)
	b.click(".at-play")
	b.until(`document.querySelector(".at-undo[aria-disabled=false]")`)
	b.click(".at-undo")
	b.until(`document.querySelector(".hand .can")`)
	ask[any](b, `void (away = false)`)
	b.click(".hand .can:last-child")
	require.NotEqual(t, first, ask[[]string](b, picked))

	b.touch("touchStart", b.middle(".at-play"))
	ask[any](b, `tell(4)`) // a bot has played for her, and she is to act again
	b.until(picked + `.length === 0`)
	ask[any](b, `document.querySelector(".hand .can:last-child").click()`) // something to play is there, too
	b.touch("touchEnd")
	b.settle()
	require.Equal(t, 1, ask[int](b, picked+`.length`))
	require.Zero(t, ask[int](b, `sent.length`))
	b.click(".at-play")
	b.until(`sent.length === 1`)
}
