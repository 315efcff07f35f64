package main

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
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

// server is a server with one table, in the page itself. It answers when the test wants it, and time stands still until then.
const server = `(() => {
	const others = fetch, start = Date.now(), streams = new Set();
	let skew = 0, newest;
	const write = (stream, ...looks) => stream.enqueue(new TextEncoder().encode(looks.map((look) => "id: " + look.match + "." + look.observed + "\ndata: " + JSON.stringify(look) + "\n\n").join("")));
	Date.now = () => start + skew * 1000;
	globalThis.later = (seconds) => void (skew += seconds);
	globalThis.tell = (look) => {
		newest = look;
		if (globalThis.held) held.push(look);
		else streams.forEach((stream) => write(stream, look));
	};
	globalThis.release = () => {
		streams.forEach((stream) => write(stream, ...(globalThis.held ?? [])));
		delete globalThis.held;
	};
	globalThis.reachable = true;
	globalThis.asked = [];
	globalThis.fetch = (url, request = {}) => {
		if (!String(url).startsWith("api/")) return others(url, request);
		if (url === "api/tables" && !request.method?.startsWith("P")) return Promise.resolve(Response.json({ tables: [] }));
		if (!reachable) return Promise.reject(new TypeError("no network"));
		const { method = "GET", signal, headers, body } = request;
		const ended = new Promise((_, reject) => signal.addEventListener("abort", () => reject(signal.reason)));
		return Promise.race([ended, new Promise((resolve, fail) => {
			asked.push({ fail, what: method + " " + url.replace(/.*one\/?/, ""), headers, body: body && JSON.parse(body), answer: (answer, status = 200) => resolve(Response.json(answer, { status })) });
			if (!url.includes("/events")) return;
			resolve(new Response(new ReadableStream({ start(stream) {
				streams.add(stream);
				signal.addEventListener("abort", () => (streams.delete(stream), stream.error(signal.reason)));
				const known = newest && headers["Last-Event-ID"] === newest.match + "." + newest.observed;
				if (newest) write(stream, known ? { ...newest, observations: [], sentences: [] } : newest);
			} })));
		})]);
	};
	document.addEventListener("readystatechange", () => (document.documentElement.dataset.server = "api/"));
})()`

// guest is who sits at such a table. Servers of the first release tell only the first three.
type guest struct {
	Name   string `json:"name"`
	Person bool   `json:"person"`
	Here   bool   `json:"here"`
	Bot    *bool  `json:"bot,omitempty"`
	Left   *int   `json:"left,omitempty"`
	Acted  *int   `json:"acted,omitempty"`
	Counts string `json:"counts,omitempty"`
}

// stage is a match of three at such a table, as Ann's page hears of it.
type stage struct {
	*browser
	released bool
	viewer   cards.Seat // Ann's seat 0, or cards.Spectator
	match    match.Match
	number   int
	told     int // observations
	here     bool
	acted    int    // by Ann herself
	elapsed  *int   // of the next event, in milliseconds
	counts   string // for Ann
}

// deal starts another match.
func (s *stage) deal(seed uint64) {
	s.number, s.told, s.acted, s.here = s.number+1, 0, 0, true
	var err error
	s.match, err = match.NewPresident(president.Default(3))
	require.NoError(s, err)
	for s.match.Pending().Has(cards.Chance) {
		require.NoError(s, s.match.Apply(s.match.Deal(rand.New(rand.NewPCG(seed, 0)).IntN)...))
	}
}

// act lets whoever has the turn do the first thing there is of a kind.
func (s *stage) act(kind string) {
	s.Helper()
	choices := s.match.Look(s.match.Pending().First()).Choices()
	i := slices.IndexFunc(choices, func(a match.Action) bool {
		text, err := json.Marshal(a)
		return err == nil && strings.Contains(string(text), `"`+kind+`"`)
	})
	require.GreaterOrEqual(s, i, 0, "%s: %v", kind, choices)
	require.NoError(s, s.match.Apply(choices[i]))
}

// tell tells Ann how the match stands. Whoever has the turn has so many seconds.
func (s *stage) tell(left int) {
	s.Helper()
	look := s.match.Look(s.viewer)
	names := []string{"Ann", "Ben", "Cleo"}
	state, seats := "playing", []guest{}
	if s.match.Pending() == 0 {
		state = "over"
	}
	for i, name := range names {
		seat := guest{Name: name, Person: true, Here: i > 0 || s.here}
		if !s.released {
			bot, rest := !seat.Here, 0
			if s.match.Pending().Has(cards.Seat(i)) && !bot {
				rest = left
			}
			seat.Bot, seat.Left, seat.Acted = &bot, &rest, &s.acted
		}
		if i == 0 {
			seat.Counts = s.counts
		}
		seats = append(seats, seat)
	}
	text, err := json.Marshal(map[string]any{
		"type": "table", "table": "one", "seat": s.viewer, "state": state, "match": s.number, "left": left, "seats": seats, "elapsed": s.elapsed,
		"options": map[string]any{"game": "president", "rules": president.Default(3), "level": "normal", "limit": 30, "publish": true},
		"view":    look.View(), "made": look.Made(), "observed": look.Observed(), "from": s.told,
		"observations": look.Observations(s.told), "sentences": look.Sentences(s.told, narrate.English, names...), "commitments": []string{},
	})
	require.NoError(s, err)
	s.told = look.Observed()
	ask[any](s.browser, fmt.Sprintf(`tell(%s)`, text))
}

// says waits until the page says something beside the table, or nothing.
func (s *stage) says(text string) {
	s.Helper()
	s.until(fmt.Sprintf(`(%q === "") === (document.querySelector("#notice").textContent === "") && document.querySelector("#notice").textContent.includes(%q)`, text, text))
}

const asks = `asked.map(({ what }) => what.split("?")[0])`

// TestOnline plays at the table of a server that answers late or never, while bots take over and other people play on. Servers
// of the first release tell less.
func TestOnline(t *testing.T) {
	t.Parallel()
	b := open(t, shortPhone, server)
	for _, released := range []bool{false, true} {
		s := &stage{browser: b, released: released}
		s.loaded()
		s.deal(1)
		s.act("play")
		s.acted++
		b.click(".invite")
		s.until(asks + `.includes("POST api/tables")`)
		require.Equal(t, "leader players revolution rounds", ask[string](b, `Object.keys(asked.find(({ what }) => what === "POST api/tables").body.rules).sort().join(" ")`),
			"servers of the first release know no other rules")
		ask[any](b, `(() => {
			const open = asked.find(({ what }) => what === "POST api/tables");
			asked.length = 0;
			open.answer({ type: "seated", table: "one", seat: 0, token: "secret" });
		})()`)
		s.until(asks + `.includes("GET events")`)
		s.tell(25)
		s.until(`document.querySelector(".hand .card")`)
		if !released {
			require.Equal(t, "0:25", ask[string](b, `document.querySelector("#seat-1 .clock").textContent`))
		}

		// Each move is heard once and in order, and the clock three times at most. The focus stays.
		ask[any](b, `(() => {
			globalThis.heard = [];
			const live = (node) => (node.nodeType === 1 ? node : node.parentElement).closest("[role=status], [role=log], [role=alert], [aria-live]");
			new MutationObserver((changes) => heard.push(...changes.flatMap(({ type, addedNodes, target }) => !target.isConnected || !live(target) ? []
				: type === "childList" ? [...addedNodes].map((node) => node.textContent) : [target.data]).filter(Boolean)))
				.observe(document.body, { childList: true, characterData: true, subtree: true });
			document.querySelector(".hand .card:nth-child(3)").focus();
		})()`)
		s.act("play")
		s.tell(30)
		s.act("play")
		s.tell(31)
		s.until(`document.querySelector(".me .turn .clock")`)
		b.visible(".me .clock", ".prompt", ".story p:last-child", ".seats .seat", ".pile .set:last-of-type", ".mine button")
		b.shoot(fmt.Sprintf("phone-en-light-o-clock-%v", released))
		for i, left := range []int{31, 30, 29, 11, 10, 9, 5, 4, 0}[1:] {
			ask[any](b, fmt.Sprintf(`later(%d)`, []int{31, 30, 29, 11, 10, 9, 5, 4}[i]-left))
			s.until(fmt.Sprintf(`document.querySelector(".me .clock").textContent === "0:%02d"`, left))
		}
		heard := ask[[]string](b, `heard`)
		require.Equal(t, []string{"30 seconds left", "10 seconds left", "5 seconds left"}, slices.DeleteFunc(slices.Clone(heard), func(s string) bool { return !strings.Contains(s, "left") }))
		var moves []string
		for _, text := range heard {
			if strings.Contains(text, " plays ") {
				moves = append(moves, text[:strings.Index(text, " ")])
			}
		}
		require.Equal(t, []string{"Ben", "Cleo"}, moves)
		require.True(t, ask[bool](b, `document.activeElement === document.querySelector(".hand .card:nth-child(3)")`))

		// Her pass has no answer. A bot passes for her, and another trick begins: the pass changes nothing there.
		b.click(".hand .can")
		b.click(".at-pass")
		s.until(`document.querySelector(".prompt").textContent.includes("Waiting for the server")`)
		require.Equal(t, "true", ask[string](b, `document.querySelector(".at-undo").ariaDisabled`), "it was sent")
		s.here = false
		s.act("pass")
		s.act("pass")
		s.act("play")
		s.tell(0)
		s.says("The computer passed for you.")
		s.until(`document.querySelector(".return button")`)
		require.Empty(t, ask[[]string](b, picked))
		b.shoot(fmt.Sprintf("phone-en-light-o-away-%v", released))
		ask[any](b, `asked.findLast(({ what }) => what === "POST actions").answer({ type: "acted" })`)
		b.settle()
		require.Empty(t, ask[[]string](b, picked))
		require.Equal(t, []string{"GET events", "POST actions"}, ask[[]string](b, asks))

		// One tap, and the next decision is hers.
		b.click(".return button")
		s.until(asks + `.at(-1) === "PUT seats"`)
		if released {
			ask[any](b, `asked.at(-1).answer({}, 405)`)
			s.until(asks + `.at(-1) === "GET events"`)
		} else {
			ask[any](b, `asked.at(-1).answer({ type: "done" })`)
		}
		s.here = true
		s.tell(30)
		s.until(`document.querySelector(".hand .can") && !document.querySelector(".return")`)
		s.act("pass")
		s.acted++
		s.tell(0)
		s.says("")

		// A connection that is dead is noticed, and the page goes on where it stood.
		ask[any](b, `void (reachable = false, later(41))`)
		s.says("Connection lost")
		ask[any](b, `void (reachable = true)`)
		s.says("")
		require.True(t, ask[bool](b, `asked.at(-1).what.includes("watch=true") && asked.at(-1).headers["Last-Event-ID"] === "1.`+fmt.Sprint(s.told)+`"`))

		// The end of a match stays until she has seen it, though others begin the next one.
		random := rand.New(rand.NewPCG(*seed, 0))
		for s.match.Pending() != 0 {
			if s.match.Pending().Has(0) {
				s.acted++
			}
			a, err := s.match.Look(s.match.Pending().First()).Choose(t.Context(), ai.Easy, random.IntN)
			require.NoError(t, err)
			require.NoError(t, s.match.Apply(a))
		}
		if !released { // both events arrive at once, as on a resumed stream
			ask[any](b, `void (globalThis.held = [])`)
		}
		s.tell(0)
		s.deal(2)
		s.tell(30)
		ask[any](b, `release()`)
		s.until(`document.querySelector(".result.over .begun .clock")`)
		require.Contains(t, ask[string](b, `document.querySelector(".story").textContent`), "Round 1 ends", "the last trick")
		b.shoot(fmt.Sprintf("phone-en-light-o-begun-%v", released))
		b.click(".result .main")
		s.until(`document.querySelectorAll(".hand .can").length > 10 && !document.querySelector(".result")`)
		require.NotContains(t, ask[[]string](b, asks), "POST matches")
		ask[any](b, `void history.replaceState(null, "", "/")`)
		b.reload()
	}
}

// watchTable opens Ann's table, at which she leads, and waits for its event stream.
func watchTable(t *testing.T) *stage {
	s := &stage{browser: newProfile(t, phone, *seed).tab("/#one", server)}
	s.until(asks + `.includes("GET events")`)
	s.deal(1)
	return s
}

// The clock shows the server's deadline, however late an event arrives.
func TestOnline_LateEvent(t *testing.T) {
	t.Parallel()
	s := watchTable(t)
	s.act("play")
	s.elapsed = new(int)
	s.tell(30)
	require.Equal(t, "0:30", s.text("#seat-1 .clock"))

	s.act("play")
	s.act("play")
	*s.elapsed = 5000
	ask[any](s.browser, `void (later(25), reachable = false)`)
	s.tell(30)
	require.Equal(t, "0:10", s.text(".me .clock"))

	// The device's clock may have jumped instead, so the client asks again.
	*s.elapsed = 0
	s.tell(28)
	ask[any](s.browser, `void (reachable = true)`)
	s.until(`document.querySelector(".me .clock").textContent === "0:28"`)

	// During an outage of its log, the server repeats the remaining time every second.
	*s.elapsed += 1000
	ask[any](s.browser, `later(1)`)
	s.until(`document.querySelector(".me .clock").textContent === "0:27"`)
	s.tell(28)
	s.until(`document.querySelector(".me .clock").textContent === "0:28"`)
}

// An action is not retried after the player has left, because it would reclaim the seat.
func TestOnline_LeaveUnsent(t *testing.T) {
	t.Parallel()
	s := watchTable(t)
	s.tell(30)
	s.click(".hand .can")
	ask[any](s.browser, `void (reachable = false)`)
	s.click(".at-play")
	s.text(".prompt.why")
	s.click("#bar button")
	s.click("dialog .buttons .main")
	s.text(".start")
	ask[any](s.browser, `void (reachable = true)`)
	s.settle()
	require.NotContains(t, ask[[]string](s.browser, asks), "POST actions")
}

// A player who left is not credited with the bot's win, at the end of the match or in its replay.
func TestOnline_Credit(t *testing.T) {
	t.Parallel()
	s := watchTable(t)
	s.loaded()
	// The others pass whenever they can, so Ann's seat wins.
	for s.match.Pending() != 0 {
		if seat := s.match.Pending().First(); seat != 0 && strings.Contains(fmt.Sprint(s.match.Look(seat).Choices()), "pass") {
			s.act("pass")
		} else {
			s.act("play")
		}
	}
	s.acted, s.counts = 2, "result"
	s.tell(0)
	require.Equal(t, "You won!", s.text(".headline h2"))
	s.counts = "loss"
	s.tell(0)
	s.until(`document.querySelector(".headline").textContent === "Ann's seat won"`)

	var own []int
	for i, a := range s.match.Actions() {
		if a.By() == 0 {
			own = append(own, i)
		}
	}
	s.match.SetTags(cards.Tags{Players: []string{"<b>Ann", "Ben", "Cleo"}})
	export, err := json.Marshal(map[string]any{"record": s.match.Record(), "deals": []any{}, "seats": []map[string]any{
		{"person": true, "botActions": own[1:3]}, {"person": true, "botActions": []int{}}, {"person": true, "botActions": []int{}},
	}})
	require.NoError(t, err)
	s.click(".result .buttons button:last-child")
	s.until(asks + `.includes("GET matches/1")`)
	ask[any](s.browser, fmt.Sprintf(`asked.at(-1).answer(%s)`, export))
	s.text(".controls")
	require.Equal(t, []string{"<b>Ann + computer", "Ben", "Cleo"}, s.texts(".controls option")[:3])
	for i, want := range []string{"", "The computer is playing for <b>Ann.", "", "<b>Ann takes over from the computer.", ""} {
		ask[any](s.browser, fmt.Sprintf(`{ const bar = document.querySelector(".controls input"); bar.value = %d; bar.dispatchEvent(new Event("input")); }`, own[i]+1))
		s.settle()
		require.Equal(t, want, strings.Join(s.texts(".record-notes"), ""), i)
	}
}

// A spectator sees each ending, and can then follow the rematch.
func TestOnline_SpectatorFollowsRematch(t *testing.T) {
	t.Parallel()
	s := watchTable(t)
	s.loaded()
	s.viewer, s.told = cards.Spectator, 0
	s.tell(30)
	for seed := range uint64(2) {
		for s.match.Pending() != 0 {
			require.NoError(t, s.match.Apply(s.match.Look(s.match.Pending().First()).Choices()[0]))
		}
		s.tell(0)
		s.text(".result.over")
		require.Empty(t, s.texts(".result .main"))
		s.deal(seed)
		s.tell(30)
		require.Equal(t, "Watch the next match", s.text(".result .main"))
		s.shoot("spectator-rematch")
		s.click(".result .main")
		s.act("play")
		s.tell(30)
		s.text("#seat-1.turn")
		require.Empty(t, s.texts(".result"))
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
	b := newProfile(t, phone, *seed).tab("/#one", server, recordDelays)
	b.until(`delays.length === 25`)
	require.Equal(t, append(slices.Repeat([]int{500}, 20), 1000, 2000, 4000, 5000, 5000), ask[[]int](b, `delays`))
}
