package main

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/examples/match"
	"github.com/cardverse/rules/examples/narrate"
	"github.com/cardverse/rules/president"
)

// fakeServerScript replaces fetch with a game server that has one table, and freezes Date.now. Tests control it through
// these globals:
//
//   - requests lists the requests received. Except for event streams, each waits for a call of its respond or fail.
//   - sendEvent(event) writes to all event streams. While held is an array, events queue there until release() is called.
//   - reachable, if false, makes new requests fail.
//   - stalled, if true, leaves new event streams without a response.
//   - advanceClock(seconds) advances Date.now, and writes a heartbeat unless the server is unreachable or stalled.
const fakeServerScript = `(() => {
	const realFetch = fetch, start = Date.now(), streams = new Set();
	let advanced = 0, newest;
	const write = (stream, ...events) => stream.enqueue(new TextEncoder().encode(events.map((event) => "id: " + event.match + "." + event.observed + "\ndata: " + JSON.stringify(event) + "\n\n").join("")));
	Date.now = () => start + advanced * 1000;
	globalThis.advanceClock = (seconds) => {
		advanced += seconds;
		if (reachable && !globalThis.stalled) streams.forEach((stream) => stream.enqueue(new TextEncoder().encode(":\n\n")));
	};
	globalThis.sendEvent = (event) => {
		newest = event;
		if (globalThis.held) held.push(event);
		else streams.forEach((stream) => write(stream, event));
	};
	globalThis.release = () => {
		streams.forEach((stream) => write(stream, ...(globalThis.held ?? [])));
		delete globalThis.held;
	};
	globalThis.reachable = true;
	globalThis.requests = [];
	globalThis.fetch = (url, request = {}) => {
		if (!String(url).startsWith("api/")) return realFetch(url, request);
		if (url === "api/tables" && !request.method?.startsWith("P")) return Promise.resolve(Response.json({ tables: [] }));
		if (!reachable) return Promise.reject(new TypeError("no network"));
		const { method = "GET", signal, headers, body } = request;
		const aborted = new Promise((_, reject) => signal.addEventListener("abort", () => reject(signal.reason)));
		return Promise.race([aborted, new Promise((resolve, fail) => {
			requests.push({ fail, signal, route: method + " " + url.replace(/.*one\/?/, ""), headers, body: body && JSON.parse(body), respond: (json, status = 200) => resolve(Response.json(json, { status })) });
			if (!url.includes("/events") || globalThis.stalled) return;
			resolve(new Response(new ReadableStream({ start(stream) {
				streams.add(stream);
				signal.addEventListener("abort", () => (streams.delete(stream), stream.error(signal.reason)));
				const upToDate = newest && headers["Last-Event-ID"] === newest.match + "." + newest.observed;
				if (newest) write(stream, upToDate ? { ...newest, observations: [], sentences: [] } : newest);
			} })));
		})]);
	};
	document.addEventListener("readystatechange", () => (document.documentElement.dataset.server = "api/"));
})()`

// seatInfo describes a seat in a table event. Servers of the first release send only the first three fields.
type seatInfo struct {
	Name   string `json:"name"`
	Person bool   `json:"person"`
	Here   bool   `json:"here"`
	Bot    *bool  `json:"bot,omitempty"`
	Left   *int   `json:"left,omitempty"`
	Acted  *int   `json:"acted,omitempty"`
	Counts string `json:"counts,omitempty"`
}

// A fakeTable runs a three-player match and sends its events to Ann's tab, which must run fakeServerScript.
type fakeTable struct {
	*browser
	firstRelease     bool       // imitate a server of the first release
	viewer           cards.Seat // Ann's seat 0, or cards.Spectator
	match            match.Match
	matchNumber      int
	observationsSent int
	here             bool   // false while a bot plays for Ann
	acted            int    // the number of Ann's actions, excluding a bot's
	elapsed          *int   // the "elapsed" field of the next event, in milliseconds
	counts           string // how the match counts for Ann, such as "result" or "loss"
}

// deal starts another match.
func (table *fakeTable) deal(seed uint64) {
	table.matchNumber++
	table.observationsSent = 0
	table.acted = 0
	table.here = true
	var err error
	table.match, err = match.NewPresident(president.Default(3))
	require.NoError(table, err)
	for table.match.Pending().Has(cards.Chance) {
		require.NoError(table, table.match.Apply(table.match.Deal(rand.New(rand.NewPCG(seed, 0)).IntN)...))
	}
}

// act applies the first legal action of the given kind, such as "play", for the seat whose turn it is.
func (table *fakeTable) act(kind string) {
	table.Helper()
	choices := table.match.Look(table.match.Pending().First()).Choices()
	i := slices.IndexFunc(choices, func(a match.Action) bool {
		text, err := json.Marshal(a)
		return err == nil && strings.Contains(string(text), `"`+kind+`"`)
	})
	require.GreaterOrEqual(table, i, 0, "%s: %v", kind, choices)
	require.NoError(table, table.match.Apply(choices[i]))
}

// sendEvent sends the match's current state to the tab, with secondsLeft on the turn clock.
func (table *fakeTable) sendEvent(secondsLeft int) {
	table.Helper()
	look := table.match.Look(table.viewer)
	names := []string{"Ann", "Ben", "Cleo"}
	state, seats := "playing", []seatInfo{}
	if table.match.Pending() == 0 {
		state = "over"
	}
	for i, name := range names {
		seat := seatInfo{Name: name, Person: true, Here: i > 0 || table.here}
		if !table.firstRelease {
			bot, seatSeconds := !seat.Here, 0
			if table.match.Pending().Has(cards.Seat(i)) && !bot {
				seatSeconds = secondsLeft
			}
			seat.Bot = &bot
			seat.Left = &seatSeconds
			seat.Acted = &table.acted
		}
		if i == 0 {
			seat.Counts = table.counts
		}
		seats = append(seats, seat)
	}
	text, err := json.Marshal(map[string]any{
		"type": "table", "table": "one", "seat": table.viewer, "state": state, "match": table.matchNumber, "left": secondsLeft, "seats": seats, "elapsed": table.elapsed,
		"options": map[string]any{"game": "president", "rules": president.Default(3), "level": "normal", "limit": 30, "publish": true},
		"view":    look.View(), "made": look.Made(), "observed": look.Observed(), "from": table.observationsSent,
		"observations": look.Observations(table.observationsSent), "sentences": look.Sentences(table.observationsSent, narrate.English, names...), "commitments": []string{},
	})
	require.NoError(table, err)
	table.observationsSent = look.Observed()
	eval[any](table.browser, fmt.Sprintf(`sendEvent(%s)`, text))
}

// awaitNotice waits until the notice contains text or, if text is empty, until there is no notice.
func (table *fakeTable) awaitNotice(text string) {
	table.Helper()
	table.until(fmt.Sprintf(`(%q === "") === (document.querySelector("#notice").textContent === "") && document.querySelector("#notice").textContent.includes(%q)`, text, text))
}

// requestedRoutes evaluates to the method and path of each request to the fake server, as in "GET events".
const requestedRoutes = `requests.map(({ route }) => route.split("?")[0])`

// TestOnline covers the turn clock, a late response, a bot's takeover, a lost connection and a rematch. It runs against
// the protocols of both the current server and the first release.
func TestOnline(t *testing.T) {
	t.Parallel()
	b := open(t, shortPhone, fakeServerScript)
	for _, firstRelease := range []bool{false, true} {
		table := &fakeTable{browser: b, firstRelease: firstRelease}
		table.awaitEngine()
		table.deal(1)
		table.act("play")
		table.acted++
		b.click(".invite")
		table.until(requestedRoutes + `.includes("POST api/tables")`)
		require.Equal(t, "leader players revolution rounds", eval[string](b, `Object.keys(requests.find(({ route }) => route === "POST api/tables").body.rules).sort().join(" ")`),
			"servers of the first release know no other rules")
		eval[any](b, `(() => {
			const open = requests.find(({ route }) => route === "POST api/tables");
			requests.length = 0;
			open.respond({ type: "seated", table: "one", seat: 0, token: "secret" });
		})()`)
		table.until(requestedRoutes + `.includes("GET events")`)
		table.sendEvent(25)
		table.until(`document.querySelector(".hand .card")`)
		if !firstRelease {
			require.Equal(t, "0:25", eval[string](b, `document.querySelector("#seat-1 .clock").textContent`))
		}

		// Screen readers get each move once and in order, and three warnings from the clock. The focus does not move.
		eval[any](b, `(() => {
			globalThis.announced = [];
			const liveRegion = (node) => (node.nodeType === 1 ? node : node.parentElement).closest("[role=status], [role=log], [role=alert], [aria-live]");
			new MutationObserver((changes) => announced.push(...changes.flatMap(({ type, addedNodes, target }) => !target.isConnected || !liveRegion(target) ? []
				: type === "childList" ? [...addedNodes].map((node) => node.textContent) : [target.data]).filter(Boolean)))
				.observe(document.body, { childList: true, characterData: true, subtree: true });
			document.querySelector(".hand .card:nth-child(3)").focus();
		})()`)
		table.act("play")
		table.sendEvent(30)
		table.act("play")
		table.sendEvent(31)
		table.until(`document.querySelector(".me .turn .clock")`)
		b.requireVisible(".me .clock", ".prompt", lastLogLine, ".seats .seat", ".pile .set:last-of-type", ".mine button")
		b.checkScreen(fmt.Sprintf("phone-en-light-o-clock-%v", firstRelease))
		previous := 31
		for _, secondsLeft := range []int{30, 29, 11, 10, 9, 5, 4, 0} {
			eval[any](b, fmt.Sprintf(`advanceClock(%d)`, previous-secondsLeft))
			previous = secondsLeft
			table.until(fmt.Sprintf(`document.querySelector(".me .clock").textContent === "0:%02d"`, secondsLeft))
		}
		announced := eval[[]string](b, `announced`)
		require.Equal(t, []string{"30 seconds left", "10 seconds left", "5 seconds left"}, slices.DeleteFunc(slices.Clone(announced), func(text string) bool { return !strings.Contains(text, "left") }))
		var moves []string
		for _, text := range announced {
			if strings.Contains(text, " plays ") {
				moves = append(moves, text[:strings.Index(text, " ")])
			}
		}
		require.Equal(t, []string{"Ben", "Cleo"}, moves)
		require.True(t, eval[bool](b, `document.activeElement === document.querySelector(".hand .card:nth-child(3)")`))

		// Ann's pass gets no response until a bot has passed for her and another trick has begun. The late response has no effect.
		b.click(".hand .can")
		b.click(".at-pass")
		table.until(`document.querySelector(".prompt").textContent.includes("Waiting for the server")`)
		require.Equal(t, "true", eval[string](b, `document.querySelector(".at-undo").ariaDisabled`), "a sent action cannot be undone")
		table.here = false
		table.act("pass")
		table.act("pass")
		table.act("play")
		table.sendEvent(0)
		table.awaitNotice("The computer passed for you.")
		table.until(`document.querySelector(".return button")`)
		require.Empty(t, eval[[]string](b, selectedCards))
		b.checkScreen(fmt.Sprintf("phone-en-light-o-away-%v", firstRelease))
		eval[any](b, `requests.findLast(({ route }) => route === "POST actions").respond({ type: "acted" })`)
		b.settle()
		require.Empty(t, eval[[]string](b, selectedCards))
		require.Equal(t, []string{"GET events", "POST actions"}, eval[[]string](b, requestedRoutes))

		// Ann reclaims her seat with one tap.
		b.click(".return button")
		table.until(requestedRoutes + `.at(-1) === "PUT seats"`)
		if firstRelease {
			eval[any](b, `requests.at(-1).respond({}, 405)`)
			table.until(requestedRoutes + `.at(-1) === "GET events"`)
		} else {
			eval[any](b, `requests.at(-1).respond({ type: "done" })`)
		}
		table.here = true
		table.sendEvent(30)
		table.until(`document.querySelector(".hand .can") && !document.querySelector(".return")`)
		table.act("pass")
		table.acted++
		table.sendEvent(0)
		table.awaitNotice("")

		// The client detects a silent connection, and resumes the stream after the last event.
		eval[any](b, `void (reachable = false, advanceClock(21))`)
		table.awaitNotice("Connection lost")
		eval[any](b, `void (reachable = true)`)
		table.awaitNotice("")
		require.True(t, eval[bool](b, `requests.at(-1).route.includes("watch=true") && requests.at(-1).headers["Last-Event-ID"] === "1.`+fmt.Sprint(table.observationsSent)+`"`))

		// The result stays on screen until Ann dismisses it, even if the others have started a rematch.
		random := rand.New(rand.NewPCG(*seed, 0))
		for table.match.Pending() != 0 {
			if table.match.Pending().Has(0) {
				table.acted++
			}
			a, err := table.match.Look(table.match.Pending().First()).Choose(t.Context(), ai.Easy, random.IntN)
			require.NoError(t, err)
			require.NoError(t, table.match.Apply(a))
		}
		if !firstRelease { // both events arrive at once, as on a resumed stream
			eval[any](b, `void (globalThis.held = [])`)
		}
		table.sendEvent(0)
		table.deal(2)
		table.sendEvent(30)
		eval[any](b, `release()`)
		table.until(`document.querySelector(".result.over .begun .clock")`)
		require.Contains(t, eval[string](b, `document.querySelector(".story").textContent`), "Round 1 ends", "the last trick")
		b.checkScreen(fmt.Sprintf("phone-en-light-o-begun-%v", firstRelease))
		require.Equal(t, "Go to the match", b.text(".result .main"))
		b.click(".result .main")
		table.until(`document.querySelectorAll(".hand .can").length > 10 && !document.querySelector(".result")`)
		require.NotContains(t, eval[[]string](b, requestedRoutes), "POST matches")
		eval[any](b, `void history.replaceState(null, "", "/")`)
		b.reload()
	}
}

// watchTable opens Ann's table, at which she leads, and waits for its event stream.
func watchTable(t *testing.T) *fakeTable {
	table := &fakeTable{browser: newProfile(t, phone, *seed).tab("/#one", fakeServerScript)}
	table.until(requestedRoutes + `.includes("GET events")`)
	table.deal(1)
	return table
}

// Without the engine, a table cannot explain why a card is unplayable, which is no error.
func TestOnline_NoEngine(t *testing.T) {
	t.Parallel()
	p := newProfile(t, phone, *seed)
	p.override(map[string]http.HandlerFunc{"/engine.bin": http.NotFound})
	table := &fakeTable{browser: p.tab("/#one", fakeServerScript)}
	table.until(requestedRoutes + `.includes("GET events")`)
	table.deal(1)
	for range 3 {
		table.act("play")
	}
	table.acted++
	table.sendEvent(30)
	table.until(`probe.sent.check > 0 && !probe.awaits("check")`)
	table.click(".at-pass")
	table.until(requestedRoutes + `.includes("POST actions")`)
	require.Empty(t, table.text("#notice"))
}

// The notice after an outage covers all of the bot's actions, not only the last one.
func TestOnline_BotPlayedThenPassed(t *testing.T) {
	t.Parallel()
	table := watchTable(t)
	table.sendEvent(30)
	table.here = false
	for _, kind := range []string{"play", "play", "play", "pass"} {
		table.act(kind)
	}
	table.sendEvent(0)
	table.awaitNotice("The computer played for you.")
}

// The clock shows the server's deadline, however late an event arrives.
func TestOnline_LateEvent(t *testing.T) {
	t.Parallel()
	table := watchTable(t)
	table.act("play")
	table.elapsed = new(int)
	table.sendEvent(30)
	require.Equal(t, "0:30", table.text("#seat-1 .clock"))

	table.act("play")
	table.act("play")
	*table.elapsed = 5000
	eval[any](table.browser, `void (advanceClock(25), reachable = false)`)
	table.sendEvent(30)
	require.Equal(t, "0:10", table.text(".me .clock"))

	// An event also looks late if the device's clock has jumped, so the client asks the server for the deadline again.
	*table.elapsed = 0
	table.sendEvent(28)
	eval[any](table.browser, `void (reachable = true)`)
	table.until(`document.querySelector(".me .clock").textContent === "0:28"`)

	// During an outage of its log, the server repeats the remaining time every second.
	*table.elapsed += 1000
	eval[any](table.browser, `advanceClock(1)`)
	table.until(`document.querySelector(".me .clock").textContent === "0:27"`)
	table.sendEvent(28)
	table.until(`document.querySelector(".me .clock").textContent === "0:28"`)
}

// An action whose request has timed out may have arrived, so it cannot be undone.
func TestOnline_ActionTimeout(t *testing.T) {
	t.Parallel()
	table := watchTable(t)
	table.sendEvent(30)
	table.click(".hand .can")
	table.click(".at-play")
	table.until(posts + `[0]`)
	eval[any](table.browser, posts+`[0].fail(new DOMException("timed out", "TimeoutError"))`)
	table.until(posts + `[1]`) // the retry
	require.Contains(t, table.text(".prompt"), "Waiting for the server")
	require.Equal(t, "true", eval[string](table.browser, `document.querySelector(".at-undo").ariaDisabled`))
}

// An action is not retried after the player has left, because it would reclaim the seat.
func TestOnline_LeaveUnsent(t *testing.T) {
	t.Parallel()
	table := watchTable(t)
	table.sendEvent(30)
	table.click(".hand .can")
	eval[any](table.browser, `void (reachable = false)`)
	table.click(".at-play")
	table.text(".prompt.why")
	table.click(backButton)
	table.click("dialog .buttons .main")
	table.text(".start")
	eval[any](table.browser, `void (reachable = true)`)
	table.settle()
	require.NotContains(t, eval[[]string](table.browser, requestedRoutes), "POST actions")
}

// A player who left is not credited with the bot's win, at the end of the match or in its replay.
func TestOnline_Credit(t *testing.T) {
	t.Parallel()
	table := watchTable(t)
	table.awaitEngine()
	// The others pass whenever they can, so Ann's seat wins.
	for table.match.Pending() != 0 {
		if seat := table.match.Pending().First(); seat != 0 && strings.Contains(fmt.Sprint(table.match.Look(seat).Choices()), "pass") {
			table.act("pass")
		} else {
			table.act("play")
		}
	}
	table.acted, table.counts = 2, "result"
	table.sendEvent(0)
	require.Equal(t, "You won!", table.text(".headline h2"))
	table.counts = "loss"
	table.sendEvent(0)
	table.until(`document.querySelector(".headline").textContent === "Ann's seat won"`)

	var annActions []int
	for i, a := range table.match.Actions() {
		if a.By() == 0 {
			annActions = append(annActions, i)
		}
	}
	table.match.SetTags(cards.Tags{Players: []string{"<b>Ann", "Ben", "Cleo"}})
	export, err := json.Marshal(map[string]any{"record": table.match.Record(), "deals": []any{}, "seats": []map[string]any{
		{"person": true, "botActions": annActions[1:3]}, {"person": true, "botActions": []int{}}, {"person": true, "botActions": []int{}},
	}})
	require.NoError(t, err)
	table.click(".result .buttons button:last-child")
	table.until(requestedRoutes + `.includes("GET matches/1")`)
	eval[any](table.browser, fmt.Sprintf(`requests.at(-1).respond(%s)`, export))
	table.text(".controls")
	require.Equal(t, []string{"<b>Ann + computer", "Ben", "Cleo"}, table.texts(".controls option")[:3])
	for i, want := range []string{"", "The computer is playing for <b>Ann.", "", "<b>Ann takes over from the computer.", ""} {
		eval[any](table.browser, fmt.Sprintf(`{ const bar = document.querySelector(".controls input"); bar.value = %d; bar.dispatchEvent(new Event("input")); }`, annActions[i]+1))
		table.settle()
		require.Equal(t, want, strings.Join(table.texts(".record-notes"), ""), i)
	}
}

// A spectator sees each ending, and can then follow the rematch.
func TestOnline_SpectatorFollowsRematch(t *testing.T) {
	t.Parallel()
	table := watchTable(t)
	table.awaitEngine()
	table.viewer, table.observationsSent = cards.Spectator, 0
	table.sendEvent(30)
	for seed := range uint64(2) {
		for table.match.Pending() != 0 {
			require.NoError(t, table.match.Apply(table.match.Look(table.match.Pending().First()).Choices()[0]))
		}
		table.sendEvent(0)
		table.text(".result.over")
		require.Empty(t, table.texts(".result .main"))
		require.Contains(t, table.text(".result"), "The table is full.")
		table.deal(seed)
		table.sendEvent(30)
		require.Equal(t, "Watch the next match", table.text(".result .main"))
		table.checkScreen("spectator-rematch")
		table.click(".result .main")
		table.act("play")
		table.sendEvent(30)
		table.text("#seat-1.turn")
		require.Empty(t, table.texts(".result"))
	}
}

// The client reconnects promptly for as long as the server keeps the seat, and only then backs off.
func TestOnline_ReconnectDelays(t *testing.T) {
	t.Parallel()
	// The first timer after a failed connection is the delay before the next one.
	const recordDelays = `{
		const { fetch: send, setTimeout: set } = globalThis;
		let failed = false;
		globalThis.delays = [];
		globalThis.reachable = false;
		globalThis.fetch = (url, request) => ((failed ||= String(url).includes("/events")), send(url, request));
		globalThis.setTimeout = (f, ms) => {
			if (!failed || delays.length === 25) return set(f, ms);
			failed = false;
			delays.push(ms);
			return set(f);
		};
	}`
	b := newProfile(t, phone, *seed).tab("/#one", fakeServerScript, recordDelays)
	b.until(`delays.length === 25`)
	require.Equal(t, append(slices.Repeat([]int{500}, 20), 1000, 2000, 4000, 5000, 5000), eval[[]int](b, `delays`))
}

// A stream times out after 20 seconds of silence. The timeout for its response starts at 5 seconds, and only grows.
func TestOnline_StreamTimeouts(t *testing.T) {
	t.Parallel()
	// secondsUntilAbort advances the clock, and runs the page's intervals, until the newest stream is aborted.
	const manualIntervals = `{
		const intervals = [];
		globalThis.setInterval = (f) => intervals.push(f);
		globalThis.clearInterval = (id) => delete intervals[id - 1];
		globalThis.secondsUntilAbort = () => {
			let seconds = 0;
			for (const { signal } = requests.at(-1); !signal.aborted && seconds < 100; seconds++) {
				advanceClock(1);
				intervals.forEach((f) => f());
			}
			return seconds;
		};
	}`
	b := newProfile(t, phone, *seed).tab("/#one", fakeServerScript, manualIntervals)
	for i, stream := range []struct {
		timeout     int
		nextStalled bool
	}{{20, true}, {5, true}, {10, false}, {20, true}, {15, false}} {
		b.until(fmt.Sprintf(`requests.length === %d`, i+1))
		script := fmt.Sprintf(`{ globalThis.stalled = true; const seconds = secondsUntilAbort(); stalled = %t; seconds }`, stream.nextStalled)
		require.Equal(t, stream.timeout, eval[int](b, script), "stream %d", i)
	}
}

// A seat that was vacated in the lobby gets a spectator's view and no sequence number, even before anything has happened.
func TestOnline_VacatedSeat(t *testing.T) {
	t.Parallel()
	table := watchTable(t)
	eval[any](table.browser, `{
		const send = sendEvent, bot = { name: "Ann", person: false, here: false };
		sendEvent = (event) => send({ ...event, seat: 0, made: -1, seats: event.seats.with(0, bot), observations: [], sentences: [] });
		null;
	}`)
	table.viewer = cards.Spectator
	table.sendEvent(30)
	require.Equal(t, "I'm back", table.text(".return button"))
}
