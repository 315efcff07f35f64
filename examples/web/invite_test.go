package main

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
)

// waitingTable returns a script that sends a table before its first match, as a seat sees it.
func waitingTable(seat int, listed bool) string {
	return fmt.Sprintf(`sendEvent({ type: "table", table: "one", seat: %d, state: "waiting", match: 0, observed: 0,
		seats: [{ name: "Ann", person: true, here: true }, {}, {}, {}],
		options: { game: "president", rules: { players: 4, rounds: 1, revolution: true, leader: "last" }, limit: 180, public: %t } })`, seat, listed)
}

// Script fragments for the requests that fakeServerScript records.
const (
	posts       = `requests.filter(({ route }) => route.startsWith("POST"))`
	replySeated = `respond({ type: "seated", table: "one", seat: 0, token: "secret" })`
)

// A table is listed only if the player asks for it, and the waiting screen shows who can join.
func TestInvite_Listing(t *testing.T) {
	t.Parallel()
	for language, want := range map[string]string{"en": "Only people with the link", "th": "โต๊ะสาธารณะ"} {
		d, listed := shortPhone, language == "th"
		d.language = language
		b := open(t, d, fakeServerScript)
		b.awaitEngine()
		if listed {
			b.click("[name=listed]")
			eval[any](b, `document.querySelector("[value=hard]").click()`) // the choice survives a redraw
		}
		b.checkScreen("phone-" + language + "-light-o-home")
		b.click(".invite")
		b.until(posts + `.length`)
		require.Equal(t, listed, eval[bool](b, posts+`[0].body.public`))
		eval[any](b, posts+`[0].`+replySeated)
		eval[any](b, waitingTable(0, listed))
		require.Contains(t, b.text(".visibility"), want)
		b.checkScreen("phone-" + language + "-light-o-waiting")
	}
}

// A table has one level: that of all opponents if they agree, and otherwise the one under "Opponents".
func TestInvite_Level(t *testing.T) {
	t.Parallel()
	b := open(t, phone, fakeServerScript)
	b.click("input[value=normal]")
	for i, want := range []string{"normal", "normal", "expert"} {
		eval[any](b, fmt.Sprintf(`document.querySelector("[name='level %d']").value = "expert"`, i+1))
		b.click(".invite")
		request := fmt.Sprintf("%s[%d]", posts, i)
		b.until(request)
		require.Equal(t, want, eval[string](b, request+`.body.level`))
		eval[any](b, request+`.respond({ message: "refused" }, 400)`)
		b.click(closeNoticeButton)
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
	b := open(t, shortPhone, fakeServerScript, plainHTTP, noBackoff)
	b.awaitEngine()
	sent := 0
	// press clicks a button, replies to each attempt, and returns the key that they share.
	press := func(selector string, replies ...string) (key string) {
		b.text(selector)
		eval[any](b, fmt.Sprintf(`document.querySelector(%q).click()`, selector))
		if selector == ".join button" {
			eval[any](b, `document.querySelector(".join button").click()`)
		}
		for i, reply := range replies {
			request := fmt.Sprintf("%s[%d]", posts, sent)
			b.until(request)
			got := eval[string](b, request+`.headers["Idempotency-Key"]`)
			require.Regexp(t, `^"[0-9a-f]{32}"$`, got)
			if i > 0 {
				require.Equal(t, key, got)
				require.Contains(t, b.text("#notice"), "Reconnecting")
			}
			key, sent = got, sent+1
			eval[any](b, fmt.Sprintf(`globalThis.failing = %t, %s.%s`, i < len(replies)-1, request, reply))
		}
		return key
	}
	opened := press(".invite", lost, `respond({}, 503)`, `respond({}, 429)`, `respond({}, 502)`, `respond({ message: "still down" }, 503)`)
	b.until(`document.body.textContent.includes("still down")`)
	require.Equal(t, opened, press(".invite", replySeated), "the first request may have opened a table")

	eval[any](b, waitingTable(-1, false))
	rejected := press(".join button", `respond({ message: "seat taken" }, 409)`)
	b.until(`document.body.textContent.includes("seat taken")`)
	joined := press(".join button", lost, lost, lost, lost, lost)
	b.until(`document.body.textContent.includes("The server could not be reached.")`)
	eval[any](b, `document.querySelector(".join input").value = "Eve"`) // the same key must keep its first body
	require.Equal(t, joined, press(".join button", lost, replySeated), "the first request may have taken a seat")
	require.Equal(t, map[string]any{"name": "Player 2"}, eval[map[string]any](b, posts+`.at(-1).body`), "the server chooses the seat")
	eval[any](b, waitingTable(0, false))
	b.until(`document.querySelector("#notice").textContent === ""`)

	started := press(".waiting > .main", `respond({}, 500)`, `respond({ type: "done" })`)
	b.until(`document.querySelector("#notice").textContent === ""`)
	require.Len(t, map[string]bool{opened: true, rejected: true, joined: true, started: true}, 4)
	require.Equal(t, sent, eval[int](b, posts+`.length`), "tapping Join twice requests only one seat")
}

// A full shard is avoided with a new key, and retries end when the player leaves the table.
func TestInvite_GiveUp(t *testing.T) {
	t.Parallel()
	const holdBackoff = `{ const set = setTimeout; globalThis.backoffs = []; globalThis.setTimeout = (f, ms) => (ms === 1000 ? -backoffs.push(f) : set(f, ms)); }`
	b := open(t, shortPhone, fakeServerScript, holdBackoff)
	fail := func(request int, code string) {
		b.until(fmt.Sprintf(`%s[%d]`, posts, request))
		eval[any](b, fmt.Sprintf(`%s[%d].respond({ code: %q }, 503)`, posts, request, code))
		b.until(`document.querySelector("#notice").textContent.includes("Reconnecting")`)
	}
	endBackoff := func() {
		eval[any](b, `backoffs.splice(0).forEach((f) => f()), new Promise((done) => setTimeout(done))`)
	}
	b.awaitEngine()
	b.click(".invite")
	fail(0, "log_full")
	endBackoff()
	require.Equal(t, 2, eval[int](b, `new Set(`+posts+`.map(({ headers }) => headers["Idempotency-Key"])).size`))
	eval[any](b, posts+`[1].`+replySeated)
	eval[any](b, waitingTable(0, false))
	b.click(".waiting .main")
	fail(2, "log_away")
	eval[any](b, `history.back()`)
	b.text(".invite")
	endBackoff()
	require.Equal(t, 3, eval[int](b, posts+`.length`))
	require.Empty(t, eval[string](b, `document.querySelector("#notice").textContent`))
}
