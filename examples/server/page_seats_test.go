package main

// These scenarios of TestPage check the invariants of the web client's seating.ts.

import (
	"fmt"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"
)

// phoneControls is a script that lets a test cut a tab's connections and hide the tab. It also counts the tab's reclaims.
const phoneControls = `{
	const send = fetch;
	let network = new AbortController(), hidden = false;
	globalThis.reclaims = 0;
	globalThis.fetch = (url, request = {}) => {
		if (request.method === "PUT") reclaims++;
		return send(url, { ...request, signal: AbortSignal.any([network.signal, request.signal].filter(Boolean)) });
	};
	globalThis.disconnect = () => network.abort(new TypeError("no network"));
	globalThis.reconnect = () => (network = new AbortController());
	Object.defineProperty(document, "hidden", { get: () => hidden });
	globalThis.setHidden = (value) => ((hidden = value), document.dispatchEvent(new Event("visibilitychange")));
}`

// pageTable is a table with the host Ann, whose bots act at once. Tests play its matches through the API.
type pageTable struct {
	*nodes
	suite    pageSuite
	id, path string
	host     string // Ann's token
}

func (s pageSuite) openTable(t *testing.T, game string) pageTable {
	return s.openTableWith(t, object{"game": game, "name": "Ann", "pause": 0, "limit": 180, "publish": true})
}

func (s pageSuite) openTableWith(t *testing.T, request object) pageTable {
	client := s.client(t)
	seated := client.ok("POST", "/api/tables", "", request)
	id := seated["table"].(string)
	return pageTable{nodes: client, suite: s, id: id, path: "/api/tables/" + id, host: seated["token"].(string)}
}

// seatGuest seats a player and returns the token.
func (p pageTable) seatGuest(name string) string {
	return p.ok("POST", p.path+"/seats", "", object{"name": name})["token"].(string)
}

// visit opens the table in a new profile, with a token unless it is empty.
func (p pageTable) visit(token string, scripts ...string) browserTab {
	tab := openProfile(p.T, p.suite.browser)
	if token != "" {
		tab.addScript(fmt.Sprintf(`localStorage["cardverse seat %s"] ??= %q`, p.id, token))
	}
	for _, script := range append(scripts, phoneControls) {
		tab.addScript(script)
	}
	tab.do(chromedp.Navigate(p.suite.url + "#" + p.id))
	tab.wait(`document.querySelector(".waiting, .seats")`)
	return tab
}

func (p pageTable) startMatch() { p.ok("POST", p.path+"/matches", p.host, nil) }

// playUntil plays for the tokens, in their order, until done accepts the table as one of them sees it.
func (p pageTable) playUntil(done func(look object) bool, tokens ...string) {
	p.Helper()
	for end := time.Now().Add(time.Minute); time.Now().Before(end); time.Sleep(20 * time.Millisecond) {
		for _, token := range tokens {
			look := p.ok("GET", p.path, token, nil)
			if done(look) {
				return
			}
			if legal := legalActions(look); len(legal) > 0 {
				p.ok("POST", p.path+"/actions", token, object{"match": look["match"], "made": look["made"], "action": legal[0]})
			}
		}
	}
	p.Fatal("the match did not reach the expected position")
}

func legalActions(look object) []any { return look["view"].(object)["legal"].([]any) }

func (p pageTable) finishMatch(tokens ...string) {
	p.Helper()
	p.playUntil(func(look object) bool { return look["state"] == "over" }, tokens...)
}

// drop has the effect of a long outage on a player's tab, without the wait.
func (p pageTable) drop(tab browserTab, token string) {
	tab.eval(`disconnect(), ""`)
	p.ok("DELETE", p.path+"/seats", token, nil)
}

// waitHere waits until the field "here" of a seat has a value.
func (p pageTable) waitHere(seat int, want bool) {
	p.Helper()
	for end := time.Now().Add(30 * time.Second); time.Now().Before(end); time.Sleep(50 * time.Millisecond) {
		if p.ok("GET", p.path, "", nil)["seats"].([]any)[seat].(object)["here"] == want {
			return
		}
	}
	p.Fatalf(`"here" of seat %d did not become %t`, seat, want)
}

// joinAs enters a name and taps "Join".
func (p browserTab) joinAs(name string) {
	p.Helper()
	p.shows(".join", "Your name")
	p.eval(fmt.Sprintf(`document.querySelector(".join input").value = %q`, name))
	p.tap("Join")
}

// A friend leaves the host's vacated seat alone, and need not enter the name at the next table.
func (s pageSuite) hostDropsInLobby(t *testing.T) {
	table := s.openTable(t, "core7")
	ann := table.visit(table.host, noEngine)
	ann.eval(`disconnect(), ""`)
	bob := table.visit("", noEngine)
	table.waitHere(0, false) // the server notices the drop
	bob.shows(".waiting ol li:first-child", "Empty seat")
	bob.joinAs("Bob")
	bob.shows(".waiting ol li:last-child", "Bob You")
	ann.eval(`reconnect(), ""`)
	ann.shows(".waiting ol", "Ann YouBob")

	bob.eval(`location.hash = "` + s.openTable(t, "core7").id + `"`)
	bob.wait(`document.querySelector(".join input")?.value === "Bob"`)
}

// A player whose vacated seat was the last free one learns that it is taken.
func (s pageSuite) seatTaken(t *testing.T) {
	table := s.openTable(t, "core7")
	ann := table.visit(table.host, noEngine)
	table.drop(ann, table.host)
	guest := table.seatGuest("Bob")
	table.seatGuest("Eve")
	ann.eval(`reconnect(), document.querySelector(".waiting > .main").click(), ""`)
	ann.shows("#notice", "Another player took your seat")
	require.Empty(t, ann.text(".waiting .main"))

	ann.shows(".waiting", "The table is full")
	ann.shows(".waiting", "You can watch")
	ann.tap("Close")
	table.ok("POST", table.path+"/matches", guest, nil)
	ann.shows(".seats", "Bob")
	require.Empty(t, ann.text("#notice"), "the closed notice returned")
}

// The loser of a race for the last seat learns that the table is full.
func (s pageSuite) raceForLastSeat(t *testing.T) {
	const holdPosts = `{
		const send = fetch, released = new Promise((resolve) => (globalThis.release = resolve));
		globalThis.fetch = (url, request) => (request?.method === "POST" ? released.then(() => send(url, request)) : send(url, request));
	}`
	table := s.openTable(t, "core7")
	table.visit(table.host, noEngine) // keeps Ann's seat
	eve := table.visit("", noEngine, holdPosts)
	eve.joinAs("Eve")
	table.seatGuest("Bob")
	eve.shows(".waiting", "The table is full")
	eve.eval(`release(), ""`)
	eve.shows("#notice", "The table is full. You can watch")
}

// A guest who missed the start is offered the seat on every screen, and only a tap reclaims it.
func (s pageSuite) guestDropsInLobby(t *testing.T) {
	table := s.openTable(t, "core7")
	guest := table.seatGuest("Bob")
	bob := table.visit(guest, noEngine)
	table.drop(bob, guest)
	table.startMatch()
	table.playUntil(func(look object) bool { return look["made"] == 2.0 }, table.host)
	bob.eval(`reconnect(), ""`)
	bob.shows("#notice", "The computer played for you.")
	bob.shows(".mine .return", "The computer is playing for you.")
	require.Equal(t, "0", bob.eval(`String(document.querySelectorAll(".hand .card").length)`), "the bot's cards are shown")
	table.finishMatch(table.host)
	bob.shows(".result .return", "The computer will play the next match for you.")
	bob.shows("#notice", "The computer played for you.")
	table.startMatch()
	bob.shows(".result .return", "The next match has started. The computer is playing for you.")
	require.Equal(t, "0", bob.eval(`String(reclaims)`))
	bob.tap("I'm back")
	bob.shows(".me", "Bob (you)")
	bob.shows(".hand .card", "")
	require.Empty(t, bob.text(".return"))
}

// At a result, a guest gets the seat back as soon as the tab is connected and visible.
func (s pageSuite) guestDropsAtResult(t *testing.T) {
	table := s.openTable(t, "core7")
	guest := table.seatGuest("Bob")
	table.startMatch()
	table.finishMatch(table.host, guest)
	bob := table.visit(guest, noEngine)

	table.drop(bob, guest)
	bob.eval(`setHidden(true), reconnect(), ""`)
	bob.shows(".return", "I'm back")
	require.Equal(t, "0", bob.eval(`String(reclaims)`))
	bob.eval(`setHidden(false), ""`)
	bob.wait(`!document.querySelector(".return")`)

	table.drop(bob, guest)
	bob.eval(`reconnect(), ""`)
	table.waitHere(1, true)
	table.startMatch()
	bob.shows(".begun", "It's your turn.")
	bob.tap("Go to the match")
	bob.shows(".me", "your turn")
	require.EqualValues(t, 0, table.ok("GET", table.path, guest, nil)["made"], "a bot has chosen the hand")
}

// A dialog reports an outage, an unsent hand stays visible, and "I'm back" takes effect afterward.
func (s pageSuite) tapsDuringOutage(t *testing.T) {
	table := s.openTable(t, "core7")
	guest := table.seatGuest("Bob")
	table.startMatch()
	bob := table.visit(guest, noEngine)
	bob.tap("⚙")
	bob.eval(`disconnect(), ""`)
	bob.shows("dialog", "Connection lost")
	bob.tap("Go to the match")
	bob.wait(`(document.querySelector(".stock .card").click(), document.querySelector(".at-play.main"))`) // picks seven cards
	bob.tap("Ready")
	bob.shows(".prompt", "Not sent yet")
	bob.wait(`((cards) => cards.length === 7 && cards[0].offsetTop === cards[6].offsetTop)(document.querySelectorAll(".hand .card"))`)
	bob.tap("Undo")

	table.drop(bob, guest)
	bob.eval(`reconnect(), ""`)
	bob.shows(".return", "I'm back")
	bob.eval(`disconnect(), ""`)
	bob.shows("#notice", "Connection lost")
	bob.tap("I'm back")
	bob.eval(`reconnect(), ""`)
	table.waitHere(1, true)
}

// A result shows who would miss the next match.
func (s pageSuite) friendAwayAtResult(t *testing.T) {
	table := s.openTable(t, "president")
	guest := table.seatGuest("Bob")
	table.startMatch()
	table.finishMatch(table.host, guest)
	ann := table.visit(table.host, noEngine)
	table.ok("DELETE", table.path+"/seats", guest, nil)
	ann.shows(".result", "The computer will play the next match for Bob.")
	table.ok("PUT", table.path+"/seats", guest, nil)
	ann.wait(`!document.querySelector(".result").textContent.includes("The computer")`)
}

// The review opens from the viewer's seat, follows the table, and leads back to the result.
func (s pageSuite) review(t *testing.T) {
	const viewpoint = `document.querySelector(".controls select")?.value`
	table := s.openTable(t, "core7")
	guest := table.seatGuest("Bob")
	table.startMatch()
	table.finishMatch(table.host, guest)
	bob, spectator := table.visit(guest), table.visit("")
	spectator.eval(`disconnect(), ""`)
	spectator.shows("#notice", "Reconnecting")
	spectator.tap("Review")
	spectator.shows("#notice", "The server could not be reached.")
	spectator.eval(`reconnect(), ""`)
	spectator.wait(`!document.querySelector("#notice").textContent`)

	for _, goBack := range []string{`document.querySelector("#bar button").click()`, `history.back()`} {
		bob.tap("Review")
		bob.wait(viewpoint + ` === "1"`)
		bob.eval(goBack + `, ""`)
		bob.shows(".result.over", "Play again")
	}
	bob.tap("Review")
	spectator.tap("Review")
	bob.wait(viewpoint)
	spectator.wait(viewpoint + ` === "-1"`)

	table.startMatch()
	spectator.shows(".alert-bar", "The next match has started.")
	bob.shows(".alert-bar", "The next match has started. It's your turn.")
	bob.tap("Go to the match")
	bob.shows(".me", "your turn")
	bob.wait(`history.state === null`)
	bob.eval(`globalThis.before = document.querySelector("main"), globalThis.moves = 0, onpopstate = () => moves++, history.forward(), ""`)
	bob.wait(`moves === 2`) // the tab went forward to the closed review, and then back
	require.Equal(t, "true", bob.eval(`String(before.isConnected)`), "the table was opened again")

	table.finishMatch(table.host, guest)
	spectator.tap("←")
	spectator.shows(".result", "A later match has ended.")
	spectator.tap("See its result")
	spectator.wait(`document.querySelector(".result.over") && !document.querySelector(".alert")`)
}

// History and dialogs show the turn and the next match.
func (s pageSuite) history(t *testing.T) {
	table := s.openTable(t, "president")
	ann := table.visit(table.host, noEngine)
	ann.tap("Start")
	ann.shows(".me", "your turn")
	ann.tap("⚙")
	ann.shows("dialog", "It's your turn.")
	ann.tap("Go to the match")

	table.playUntil(func(look object) bool { return look["made"] != 0.0 && len(legalActions(look)) > 0 }, table.host)
	ann.wait(`document.querySelector(".at-back").ariaDisabled === "false"`)
	ann.tap("History")
	ann.shows(".alert-bar", "It's your turn.")
	table.finishMatch(table.host)
	table.startMatch()
	ann.shows(".alert-bar", "The next match has started.")
	ann.tap("History")
	ann.shows(".result.over", "The next match has started.")
	require.Empty(t, ann.text(".alert-bar"))
}

// Without a published record, a newcomer looks like a player who never acted, but no bot has played for the newcomer.
func (s pageSuite) joinAfterUnpublishedMatch(t *testing.T) {
	table := s.openTableWith(t, object{"game": "core7", "name": "Ann", "pause": 0, "publish": false})
	table.startMatch()
	table.finishMatch(table.host)
	nina := table.visit(table.seatGuest("Nina"), noEngine)
	nina.shows(".result.over", "Play again")
	require.Empty(t, nina.text("#notice"))
}

// A friend takes a bot's seat between matches, but not its result.
func (s pageSuite) joinBetweenMatches(t *testing.T) {
	const standings = `[...document.querySelectorAll(".headline, .result table, .seat .name")].map((element) => element.textContent).join()`
	table := s.openTable(t, "president")
	table.startMatch()
	ann, nina := table.visit(table.host, noEngine), table.visit("", noEngine)
	require.Empty(t, nina.text(".join"))
	table.finishMatch(table.host)
	ann.shows(".result table", "Ben")
	nina.shows(".result table", "Ben")
	want := []string{ann.eval(standings), nina.eval(standings)}

	requireSameStandings := func() {
		ann.shows(".joined", "Nina joined")
		nina.shows(".joined", "You have a seat")
		require.Equal(t, want, []string{ann.eval(standings), nina.eval(standings)})
		require.NotContains(t, ann.text(".story")+nina.text(".story"), "Nina")
	}
	nina.joinAs("Nina")
	requireSameStandings()
	ann.do(chromedp.Reload())
	nina.do(chromedp.Reload())
	requireSameStandings()

	ann.tap("Play again")
	ann.shows("#seat-1", "Nina")
	nina.shows(".me", "Nina (you)")
}
