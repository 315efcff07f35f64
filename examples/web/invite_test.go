package main

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
)

// waitingTable returns a script that sends a table before its first match, as a seat sees it.
func waitingTable(seat int, listed bool) string {
	return fmt.Sprintf(`tell({ type: "table", table: "one", seat: %d, state: "waiting", match: 0, observed: 0,
		seats: [{ name: "Ann", person: true, here: true }, {}, {}, {}],
		options: { game: "president", rules: { players: 4, rounds: 1, revolution: true, leader: "last" }, limit: 180, public: %t } })`, seat, listed)
}

const (
	posts       = `asked.filter(({ what }) => what.startsWith("POST"))`
	replySeated = `answer({ type: "seated", table: "one", seat: 0, token: "secret" })`
)

// A table is listed only if the player asks for it, and the waiting screen shows who can join.
func TestInvite_Listing(t *testing.T) {
	t.Parallel()
	for language, want := range map[string]string{"en": "Only people with the link", "th": "โต๊ะสาธารณะ"} {
		l, listed := shortPhone, language == "th"
		l.language = language
		b := open(t, l, server)
		b.loaded()
		if listed {
			b.click("[name=listed]")
			ask[any](b, `document.querySelector("[value=hard]").click()`) // the choice survives a redraw
		}
		b.shoot("phone-" + language + "-light-o-home")
		b.click(".invite")
		b.until(posts + `.length`)
		require.Equal(t, listed, ask[bool](b, posts+`[0].body.public`))
		ask[any](b, posts+`[0].`+replySeated)
		ask[any](b, waitingTable(0, listed))
		require.Contains(t, b.text(".visibility"), want)
		b.shoot("phone-" + language + "-light-o-waiting")
	}
}

// Open, join and start keep their idempotency key until the outcome is known.
func TestInvite_Retry(t *testing.T) {
	t.Parallel()
	const (
		plainHTTP = `delete Crypto.prototype.randomUUID; delete Crypto.prototype.subtle`
		noBackoff = `{ const set = setTimeout; globalThis.setTimeout = (f, ms) => set(f, [1000, 2000, 4000, 8000].includes(ms) && globalThis.failing ? 0 : ms); }`
		lost      = `fail(new TypeError("no network"))`
	)
	b := open(t, shortPhone, server, plainHTTP, noBackoff)
	b.loaded()
	sent := 0
	// press clicks a button, replies to each attempt, and returns the key that they share.
	press := func(selector string, replies ...string) (key string) {
		b.text(selector)
		ask[any](b, fmt.Sprintf(`document.querySelector(%q).click()`, selector))
		if selector == ".join button" {
			ask[any](b, `document.querySelector(".join button").click()`)
		}
		for i, reply := range replies {
			request := fmt.Sprintf("%s[%d]", posts, sent)
			b.until(request)
			got := ask[string](b, request+`.headers["Idempotency-Key"]`)
			require.Regexp(t, `^"[0-9a-f]{32}"$`, got)
			if i > 0 {
				require.Equal(t, key, got)
				require.Contains(t, b.text("#notice"), "Reconnecting")
			}
			key, sent = got, sent+1
			ask[any](b, fmt.Sprintf(`globalThis.failing = %t, %s.%s`, i < len(replies)-1, request, reply))
		}
		return key
	}
	opened := press(".invite", lost, `answer({}, 503)`, `answer({}, 429)`, `answer({}, 502)`, `answer({ message: "still down" }, 503)`)
	b.until(`document.body.textContent.includes("still down")`)
	require.Equal(t, opened, press(".invite", replySeated), "the first request may have opened a table")

	ask[any](b, waitingTable(-1, false))
	rejected := press(".join button", `answer({ message: "seat taken" }, 409)`)
	b.until(`document.body.textContent.includes("seat taken")`)
	joined := press(".join button", lost, lost, lost, lost, lost)
	b.until(`document.body.textContent.includes("no network")`)
	require.Equal(t, joined, press(".join button", lost, replySeated), "the first request may have taken a seat")
	require.Equal(t, map[string]any{"name": "Player 2"}, ask[map[string]any](b, posts+`.at(-1).body`), "the server chooses the seat")
	ask[any](b, waitingTable(0, false))
	b.until(`document.querySelector("#notice").textContent === ""`)

	started := press(".waiting > .main", `answer({}, 500)`, `answer({ type: "done" })`)
	b.until(`document.querySelector("#notice").textContent === ""`)
	require.Len(t, map[string]bool{opened: true, rejected: true, joined: true, started: true}, 4)
	require.Equal(t, sent, ask[int](b, posts+`.length`), "tapping Join twice requests only one seat")
}

// A full shard is avoided with a new key, and retries end when the player leaves the table.
func TestInvite_GiveUp(t *testing.T) {
	t.Parallel()
	const holdBackoff = `{ const set = setTimeout; globalThis.backoffs = []; globalThis.setTimeout = (f, ms) => (ms === 1000 ? -backoffs.push(f) : set(f, ms)); }`
	b := open(t, shortPhone, server, holdBackoff)
	fail := func(request int, code string) {
		b.until(fmt.Sprintf(`%s[%d]`, posts, request))
		ask[any](b, fmt.Sprintf(`%s[%d].answer({ code: %q }, 503)`, posts, request, code))
		b.until(`document.querySelector("#notice").textContent.includes("Reconnecting")`)
	}
	endBackoff := func() { ask[any](b, `backoffs.splice(0).forEach((f) => f()), new Promise((done) => setTimeout(done))`) }
	b.loaded()
	b.click(".invite")
	fail(0, "log_full")
	endBackoff()
	require.Equal(t, 2, ask[int](b, `new Set(`+posts+`.map(({ headers }) => headers["Idempotency-Key"])).size`))
	ask[any](b, posts+`[1].`+replySeated)
	ask[any](b, waitingTable(0, false))
	b.click(".waiting .main")
	fail(2, "log_away")
	ask[any](b, `history.back()`)
	b.text(".invite")
	endBackoff()
	require.Equal(t, 3, ask[int](b, posts+`.length`))
	require.Empty(t, ask[string](b, `document.querySelector("#notice").textContent`))
}
