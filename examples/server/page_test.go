package main

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"sync"
	"testing"
	"time"

	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/examples/server/house"
	"github.com/cardverse/rules/examples/server/internal/freeport"
	"github.com/cardverse/rules/examples/server/journal"
	"github.com/cardverse/rules/examples/server/table"
)

// pageSuite is the server and the browser that the scenarios of TestPage share.
type pageSuite struct {
	addr, url  string
	stopServer func()
	browser    context.Context
}

// client returns a client for the server's API.
func (s pageSuite) client(t *testing.T) *nodes { return &nodes{T: t, addrs: []string{s.addr}} }

// The tokens, IDs and log entries of the frozen tables with which the server starts.
var (
	frozenHostToken, frozenGuestToken = house.NewToken(), house.NewToken()
	frozenInMatch, frozenBeforeGuest  = house.NewToken(), house.NewToken()

	openEntry    = `{"type":"open","options":{"game":"core7","rules":{"cycle":"red-green-blue"}},"name":"Ann","key":"` + table.Key(frozenHostToken) + `"}`
	sitEntry     = `{"type":"sit","seat":1,"name":"Ben","key":"` + table.Key(frozenGuestToken) + `"}`
	startEntry   = `{"type":"start"}`
	unknownEntry = `{"type":"resign"}` // an unknown entry type freezes a table
)

// TestPage tests the web client against the real server.
func TestPage(t *testing.T) {
	t.Parallel() // overlaps with TestCrash, which waits most of the time
	path, err := exec.LookPath("chromium")
	if err != nil {
		if os.Getenv("CI") != "" {
			t.Fatal("chromium is not installed")
		}
		t.Skip("chromium is not installed")
	}
	addr := must(freeport.Next()).String() // the last scenario binds it again
	stop := servePage(t, addr, writeTables(t, map[string][]string{
		frozenInMatch:     {openEntry, startEntry, unknownEntry},
		frozenBeforeGuest: {openEntry, unknownEntry, sitEntry, startEntry},
	}))
	s := pageSuite{addr: addr, url: "http://" + addr + "/", stopServer: stop, browser: startChromium(t, path)}
	for _, game := range []string{"president", "core7"} {
		t.Run(game, func(t *testing.T) { s.wholeMatch(t, game) })
	}
	t.Run("frozen", s.frozenTable)
	t.Run("page frozen", s.pageFrozen)
	t.Run("seven tabs", s.sevenTabs)
	t.Run("storage forbidden", s.storageForbidden)
	t.Run("analysis against the table's bot", s.analysisAgainstBot)
	t.Run("guest in two tabs", s.guestInTwoTabs)
	t.Run("host drops in the lobby", s.hostDropsInLobby)
	t.Run("seat taken", s.seatTaken)
	t.Run("race for the last seat", s.raceForLastSeat)
	t.Run("guest drops in the lobby", s.guestDropsInLobby)
	t.Run("guest drops at the result", s.guestDropsAtResult)
	t.Run("taps during an outage", s.tapsDuringOutage)
	t.Run("friend away at the result", s.friendAwayAtResult)
	t.Run("review", s.review)
	t.Run("history", s.history)
	t.Run("join between matches", s.joinBetweenMatches)
	t.Run("join after an unpublished match", s.joinAfterUnpublishedMatch)
	t.Run("guest of a frozen table", s.guestOfFrozenTable) // runs last, because it replaces the server
}

// writeTables writes the log entries of each table ID to a new data directory, and returns the directory.
func writeTables(t *testing.T, tables map[string][]string) string {
	data := t.TempDir()
	nc, stop, err := journal.Start(journal.Node{Name: "one", Dir: data})
	require.NoError(t, err)
	defer stop()
	j, err := journal.Open(t.Context(), nc, journal.Options{Replicas: 1, Most: -1})
	require.NoError(t, err)
	for id, entries := range tables {
		last := uint64(0)
		for _, entry := range entries {
			last, err = j.Append(t.Context(), id, last, []byte(entry))
			require.NoError(t, err)
		}
	}
	return data
}

// servePage runs a server until stop is called or the test ends.
func servePage(t *testing.T, addr, data string) (stop func()) {
	ctx, cancel := context.WithCancel(t.Context())
	listening, ended := make(chan struct{}), make(chan error, 1)
	go func() {
		ended <- serve(ctx, options{addr: addr, data: data, name: "one", maxLogSize: -1}, func(string) { close(listening) })
	}()
	select {
	case <-listening:
	case err := <-ended:
		cancel()
		t.Fatalf("the server did not start: %v", err)
	}
	stop = sync.OnceFunc(func() {
		cancel()
		if err := <-ended; err != nil {
			t.Error(err)
		}
	})
	t.Cleanup(stop)
	return stop
}

// Two players finish a match. One of them leaves midway and returns.
func (s pageSuite) wholeMatch(t *testing.T, game string) {
	ann, ben := openProfile(t, s.browser), openProfile(t, s.browser)
	ann.do(chromedp.Navigate(s.url), chromedp.WaitVisible(".start"))
	ann.eval(`document.querySelector("input[value=` + game + `]").click(), ""`)
	if game == "core7" {
		ann.do(chromedp.Click("[name=listed]"))
	}
	ann.do(chromedp.Click(".invite"), chromedp.WaitVisible(".waiting > .main"))
	if game == "president" {
		require.Contains(t, ann.eval(`document.querySelector(".visibility").textContent`), "Only people with the link")
		ben.do(chromedp.Navigate(ann.eval(`location.href`) + ").")) // as pasted into a chat
	} else {
		ben.do(chromedp.Navigate(s.url), chromedp.Click(".tables li button"))
	}
	ben.do(chromedp.Click(".join button"), chromedp.WaitVisible(".waiting > .main"))
	ann.do(chromedp.Click(".waiting > .main"), chromedp.WaitVisible(".hand"))
	ben.do(chromedp.WaitVisible(".hand"))
	ann.wait(`document.querySelector("#seat-1 .name").textContent === "Player 2"`)
	ben.wait(`document.querySelector(".me").textContent.startsWith("Player 2 (you)")`)
	if game == "president" { // Dao wears glasses, as in local matches, although she has a different seat there
		require.Equal(t, "Dao", ann.eval(`document.querySelector(".name:has([d^='M17 22'])")?.textContent ?? ""`))
	}
	played, shown := 0, ""
	for end := time.Now().Add(time.Minute); ; time.Sleep(20 * time.Millisecond) {
		one, two := ann.eval(playStep), ben.eval(playStep)
		if one == "over" && two == "over" {
			break
		}
		if one == "played" {
			played++
			if played == 3 && game == "president" { // a bot plays for Ben, and Ann sees it within seconds
				ben.do(chromedp.Navigate("about:blank"))
				ann.wait(`document.querySelector("#seat-1 .absent")`)
				require.Equal(t, "null", ann.eval(`String(document.querySelector("#seat-1 .portrait"))`), "an absent player has a bot's face")
				ben.do(chromedp.Navigate(ann.eval(`location.href`)), chromedp.WaitVisible(".hand"))
				ann.wait(`!document.querySelector("#seat-1 .absent")`)
			}
			if played == 3 && game == "core7" { // Ben navigates back, confirms, and returns from the home page
				ben.eval(`history.back(), ""`)
				ben.do(chromedp.Click("dialog .buttons .main"), chromedp.WaitVisible(".kept .main"))
				ann.wait(`document.querySelector("#seat-1 .absent")`)
				ben.do(chromedp.Click(".kept .main"), chromedp.WaitVisible(".hand"))
				ann.wait(`!document.querySelector("#seat-1 .absent")`)
			}
			if played == 4 { // after an explicit leave, the bot plays until Ben reclaims the seat
				ben.eval(`fetch("api/tables/" + location.hash.slice(1) + "/seats", { method: "DELETE",
					headers: { Authorization: "Bearer " + localStorage.getItem("cardverse seat " + location.hash.slice(1)) } }), ""`)
				ben.do(chromedp.Click(".return button"))
				ben.wait(`!document.querySelector(".return")`)
			}
		}
		if story := ann.eval(`document.querySelector(".story").textContent`); story != shown {
			shown, end = story, time.Now().Add(time.Minute)
		}
		require.True(t, time.Now().Before(end), "no progress for a minute: %s, %s", one, two)
	}
	require.Greater(t, played, 3)
	if game == "president" {
		ann.do(chromedp.Click(".result .buttons button:last-child"))
		ann.wait(`document.querySelector("#notice").textContent.includes("Deal verified")`)
	}
}

// A frozen table explains why it rejects an action.
func (s pageSuite) frozenTable(t *testing.T) {
	ann := openProfile(t, s.browser)
	ann.do(chromedp.Navigate(s.url), chromedp.WaitVisible(".start"))
	ann.eval(`localStorage.setItem("cardverse seat ` + frozenInMatch + `", "` + frozenHostToken + `"), ""`)
	ann.do(chromedp.Navigate(s.url+"#"+frozenInMatch), chromedp.WaitVisible(".stock"))
	ann.wait(`document.querySelector("#notice").textContent.includes("is frozen")`)
	for end := time.Now().Add(30 * time.Second); ann.eval(`String(document.querySelector("main").textContent.includes("is frozen"))`) != "true"; time.Sleep(20 * time.Millisecond) {
		require.True(t, time.Now().Before(end), "the rejected action is not explained")
		ann.eval(playStep)
	}
}

// The clock is right even if the browser freezes the page while Ann's turn begins.
func (s pageSuite) pageFrozen(t *testing.T) {
	ann := openProfile(t, s.browser)
	_, ben := s.client(t).retry("POST", "/api/tables", "", object{"game": "core7", "name": "Ben", "limit": 180})
	id := ben["table"].(string)
	broken := id[:20] + " " + id[20:] // a chat program may break a link like this
	ann.do(chromedp.Navigate(s.url+"#"+broken), chromedp.Click(".join button"), chromedp.WaitVisible(".waiting > .main"))
	ann.eval(`globalThis.clocks = [], document.onfreeze = () => (globalThis.froze = true), new MutationObserver(() => {
		const clock = document.querySelector(".me .clock");
		if (clock) clocks.push(Number(clock.dataset.until) - Date.now());
	}).observe(document.body, { childList: true, subtree: true }), ""`)
	setState := func(state page.SetWebLifecycleStateState) {
		_, err := chromedp.Call(ann.ctx, page.SetWebLifecycleState, page.SetWebLifecycleStateParams{State: state})
		require.NoError(t, err)
	}
	setState("frozen")
	ann.wait(`globalThis.froze`) // focus emulation would suppress the freeze
	status, _ := s.client(t).retry("POST", "/api/tables/"+id+"/matches", ben["token"].(string), nil)
	require.Equal(t, http.StatusOK, status)
	time.Sleep(4 * time.Second)
	setState("active")
	ann.wait(`clocks.length > 0`)
	// The server rounds up to whole seconds.
	require.Equal(t, "", ann.eval(`clocks.filter((millis) => millis > 177_000).join()`), "the clock showed more time than Ann had")
}

// A table is playable with more tabs than the browser has HTTP/1.1 connections per host.
func (s pageSuite) sevenTabs(t *testing.T) {
	eve := openProfile(t, s.browser)
	for range 7 {
		eve = openTab(t, eve.ctx)
		eve.addScript(noEngine)
		eve.do(chromedp.Navigate(s.url), chromedp.Click(".invite"), chromedp.WaitVisible(".waiting > .main"))
	}
	eve.do(chromedp.Click(".waiting > .main"), chromedp.WaitVisible(".hand .can"))
	eve.wait(playStep + ` && [9, 10, 11, 12].includes(document.querySelectorAll(".hand .card").length)`) // the server accepted a play
}

// Tables and settings work without localStorage.
func (s pageSuite) storageForbidden(t *testing.T) {
	eve := openProfile(t, s.browser)
	eve.addScript(`Object.defineProperty(globalThis, "localStorage", { get() { throw new Error("forbidden"); } })`)
	eve.do(chromedp.Navigate(s.url + "#00000000000000000000000000000000"))
	eve.wait(`document.querySelector("#notice").textContent.includes("Table not found")`)
	eve.wait(`document.querySelector("#loading").textContent === ""`)
	require.Contains(t, eve.eval(`document.querySelector("#notice").textContent`), "Table not found")
	eve.do(chromedp.Click("#bar button"), chromedp.Click("input[value=core7]"), chromedp.Click(".invite"), chromedp.Click(".waiting > .main"), chromedp.WaitVisible(".stock"))
	eve.eval(`document.querySelector("#bar button:last-child").click(), ""`)
	eve.eval(`(() => {
		const language = document.querySelector("dialog select");
		language.value = "th";
		language.dispatchEvent(new Event("change"));
		document.querySelector("dialog button").click();
		return "";
	})()`)
	for end := time.Now().Add(30 * time.Second); eve.eval(`String(/[ก-๙]/.test(document.querySelector(".story").textContent))`) != "true"; time.Sleep(20 * time.Millisecond) {
		require.True(t, time.Now().Before(end), "the narration is still in English")
		eve.eval(playStep)
	}
}

// The review assumes the level of the table's bot.
func (s pageSuite) analysisAgainstBot(t *testing.T) {
	_, seat := s.client(t).retry("POST", "/api/tables", "", object{"game": "core7", "name": "Ann", "level": "hard", "pause": 0, "publish": true})
	ann := openProfile(t, s.browser)
	ann.do(chromedp.Navigate(s.url + "icon.svg"))
	ann.eval(fmt.Sprintf(`localStorage["cardverse seat %s"] = %q`, seat["table"], seat["token"]))
	ann.do(chromedp.Navigate(s.url+"#"+seat["table"].(string)), chromedp.Click(".waiting > .main"))
	ann.wait(playStep + ` === "over"`)
	ann.do(chromedp.Click(".result .buttons button:last-child"), chromedp.WaitVisible(".analysis"))
	require.Contains(t, ann.eval(`document.querySelector(".analysis").textContent`), "against a Skilled")
}

// A second tab still offers "Join" after the first has taken a seat, but does not take another.
func (s pageSuite) guestInTwoTabs(t *testing.T) {
	_, ann := s.client(t).retry("POST", "/api/tables", "", object{"game": "president", "name": "Ann"})
	link := s.url + "#" + ann["table"].(string)
	first := openProfile(t, s.browser)
	tabs := []browserTab{first, openTab(t, first.ctx), openTab(t, first.ctx)}
	for _, tab := range tabs {
		tab.addScript(noEngine)
		tab.do(chromedp.Navigate(link))
		tab.wait(`document.querySelector(".join button")`)
	}
	var tokens []string
	for i, tab := range tabs[:2] {
		tab.wait(fmt.Sprintf(`document.querySelector(".waiting ol").textContent.match(/Empty seat/g).length === %d`, 3-i))
		tab.eval(`document.querySelector(".join button").click(), ""`)
		tab.wait(`document.querySelector(".waiting > .main")`)
		tokens = append(tokens, tab.eval(`localStorage.getItem("cardverse seat " + location.hash.slice(1))`))
	}
	require.Equal(t, tokens[0], tokens[1])

	// The remaining tab switches to the seat when the match starts.
	s.client(t).ok("POST", "/api/tables/"+ann["table"].(string)+"/matches", tokens[0], nil)
	tabs[2].shows(".me", "Player 2 (you)")
}

// A guest keeps the token of a seat that a frozen table omits.
func (s pageSuite) guestOfFrozenTable(t *testing.T) {
	ben := openProfile(t, s.browser)
	stored := `localStorage["cardverse seat ` + frozenBeforeGuest + `"]`
	ben.do(chromedp.Navigate(s.url + "icon.svg"))
	ben.eval(stored + ` = "` + frozenGuestToken + `"`)
	ben.do(chromedp.Navigate(s.url))
	ben.wait(`document.querySelector(".kept .main") || !` + stored)
	require.Equal(t, frozenGuestToken, ben.eval(`String(`+stored+`)`))
	ben.do(chromedp.Click(".kept .main"), chromedp.WaitVisible(".waiting"))
	require.Contains(t, ben.eval(`document.querySelector("#notice").textContent`), "is frozen")
	require.Equal(t, "This table is frozen", ben.eval(`document.querySelector(".waiting h2").textContent`))
	require.Equal(t, "null", ben.eval(`String(document.querySelector(".waiting button"))`), "a new seat would replace the token")

	// A log without the unknown entry stands in for a version that can apply it.
	thawed := writeTables(t, map[string][]string{frozenBeforeGuest: {openEntry, sitEntry, startEntry}})
	s.stopServer()
	servePage(t, s.addr, thawed)
	ben.do(chromedp.Navigate("about:blank"), chromedp.Navigate(s.url), chromedp.Click(".kept .main"))
	ben.wait(`document.querySelector(".me")?.textContent.startsWith("Ben (you)")`)
}
