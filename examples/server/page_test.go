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
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/examples/server/house"
	"github.com/cardverse/rules/examples/server/journal"
	"github.com/cardverse/rules/examples/server/table"
)

// playStep is a script that clicks the first available control and returns "played", "waits" or "over".
const playStep = `(() => {
	if (document.querySelector(".result.over")) return "over";
	const button = document.querySelector(".mine .buttons .main:enabled");
	const card = document.querySelector(".me .turn") && (document.querySelector(".hand .can:not([aria-disabled=true], [aria-pressed=true])") ?? document.querySelector(".at-pass[aria-disabled=false]"));
	(button ?? card)?.click();
	return button || card ? "played" : "waits";
})()`

// browserTab is one player's tab.
type browserTab struct {
	*testing.T
	ctx context.Context
}

func (p browserTab) do(steps ...chromedp.Action[chromedp.Void]) {
	p.Helper()
	ctx, cancel := context.WithTimeout(p.ctx, 30*time.Second)
	defer cancel()
	require.NoError(p, chromedp.Do(ctx, steps...))
}

func (p browserTab) eval(expression string) string {
	p.Helper()
	ctx, cancel := context.WithTimeout(p.ctx, 30*time.Second)
	defer cancel()
	result, err := chromedp.Run(ctx, chromedp.Evaluate[string](expression))
	require.NoError(p, err)
	return result
}

// wait waits until an expression is true.
func (p browserTab) wait(expression string) {
	p.Helper()
	for end := time.Now().Add(30 * time.Second); p.eval("String(Boolean("+expression+"))") != "true"; time.Sleep(20 * time.Millisecond) {
		require.True(p, time.Now().Before(end), expression)
	}
}

// pageClock starts the page's clock on a fixed day, because the home page depends on the date.
const pageClock = `{
	const shift = new Date(2026, 11, 14, 12) - Date.now();
	globalThis.Date = class extends Date {
		static now() { return super.now() + shift; }
		constructor(...args) { super(...(args.length > 0 ? args : [Date.now()])); }
	};
}`

// startChromium starts the browser process that all profiles share.
func startChromium(t *testing.T, path string) context.Context {
	alloc, stop := chromedp.NewExecAllocator(context.Background(), append(chromedp.DefaultExecAllocatorOptions[:],
		chromedp.ExecPath(path), chromedp.NoSandbox, chromedp.DisableGPU,
		// Even when headless, each window would start an extra renderer for its toolbar and address bar.
		chromedp.Flag("disable-features", "Translate,InitialWebUI,PreloadTopChromeWebUI,WebUIOmniboxPopup,WebUIOmniboxAimPopup,WebUIReloadButton"))...)
	t.Cleanup(stop)
	ctx, cancel := chromedp.NewContext(alloc)
	t.Cleanup(cancel)
	require.NoError(t, chromedp.Do(ctx))
	return ctx
}

// openProfile opens a tab in a new profile.
func openProfile(t *testing.T, browser context.Context) browserTab {
	return openTab(t, browser, chromedp.WithNewBrowserContext())
}

// openTab opens a tab in which an uncaught exception fails the test. The client makes no random choices at an online
// table, but the server's deals cannot be seeded, so a failed test logs the tab's hand and text.
func openTab(t *testing.T, parent context.Context, opts ...chromedp.ContextOption) browserTab {
	tab, cancel := chromedp.NewContext(parent, opts...)
	p := browserTab{t, tab}
	var mu sync.Mutex
	var exceptions []error
	t.Cleanup(func() {
		defer cancel()
		mu.Lock()
		for _, err := range exceptions {
			t.Error(err)
		}
		mu.Unlock()
		if t.Failed() {
			t.Log(p.eval(`[...document.querySelectorAll(".hand [data-card]")].map(({ dataset }) => dataset.card) + " " + document.body.textContent`))
		}
	})
	require.NoError(t, chromedp.Listen(tab, func(event any) {
		if e, ok := event.(*runtime.EventExceptionThrown); ok {
			mu.Lock()
			defer mu.Unlock()
			exceptions = append(exceptions, &chromedp.ExceptionError{ExceptionDetails: e.ExceptionDetails})
		}
	}))
	_, err := chromedp.Call(tab, page.AddScriptToEvaluateOnNewDocument, page.AddScriptToEvaluateOnNewDocumentParams{Source: pageClock})
	require.NoError(t, err)
	return p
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

// servePage runs a server until stop is called or the test ends, and returns its address.
func servePage(t *testing.T, listen, data string) (addr string, stop func()) {
	ctx, cancel := context.WithCancel(t.Context())
	listening, ended := make(chan string, 1), make(chan error, 1)
	go func() {
		ended <- serve(ctx, options{addr: listen, data: data, name: "one", most: -1}, func(a string) { listening <- a })
	}()
	select {
	case addr = <-listening:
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
	return addr, stop
}

// Two players finish a match of each game in the web client. One of them leaves midway and returns.
func TestPage(t *testing.T) {
	t.Parallel() // with TestCrash, which waits most of the time
	path, err := exec.LookPath("chromium")
	if err != nil {
		if os.Getenv("CI") != "" {
			t.Fatal("chromium is not installed")
		}
		t.Skip("chromium is not installed")
	}
	token, guestToken := house.NewToken(), house.NewToken()
	open := `{"type":"open","options":{"game":"core7","rules":{"cycle":"red-green-blue"}},"name":"Ann","key":"` + table.Key(token) + `"}`
	sit := `{"type":"sit","seat":1,"name":"Ben","key":"` + table.Key(guestToken) + `"}`
	const start, unknown = `{"type":"start"}`, `{"type":"resign"}` // an unknown entry type freezes a table
	frozen, guestTable := house.NewToken(), house.NewToken()
	addr, stop := servePage(t, "127.0.0.1:0", writeTables(t, map[string][]string{
		frozen:     {open, start, unknown},
		guestTable: {open, unknown, sit, start},
	}))
	url := "http://" + addr + "/"
	browser := startChromium(t, path)
	for _, game := range []string{"president", "core7"} {
		t.Run(game, func(t *testing.T) {
			ann, ben := openProfile(t, browser), openProfile(t, browser)
			ann.do(chromedp.Navigate(url), chromedp.WaitVisible(".start"))
			ann.eval(`document.querySelector("input[value=` + game + `]").click(), ""`)
			if game == "core7" {
				ann.do(chromedp.Click("[name=listed]"))
			}
			ann.do(chromedp.Click(".invite"), chromedp.WaitVisible(".waiting .main"))
			if game == "president" {
				require.Contains(t, ann.eval(`document.querySelector(".visibility").textContent`), "Only people with the link")
				ben.do(chromedp.Navigate(ann.eval(`location.href`) + ").")) // as pasted into a chat
			} else {
				ben.do(chromedp.Navigate(url), chromedp.Click(".tables li button"))
			}
			ben.do(chromedp.Click(".waiting li button"), chromedp.WaitVisible(".waiting .main"))
			ann.do(chromedp.Click(".waiting .main"), chromedp.WaitVisible(".hand"))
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
					if played++; played == 3 && game == "president" { // a bot plays for Ben, and Ann sees it within seconds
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
		})
	}
	t.Run("frozen", func(t *testing.T) {
		ann := openProfile(t, browser)
		ann.do(chromedp.Navigate(url), chromedp.WaitVisible(".start"))
		ann.eval(`localStorage.setItem("cardverse seat ` + frozen + `", "` + token + `"), ""`)
		ann.do(chromedp.Navigate(url+"#"+frozen), chromedp.WaitVisible(".stock"))
		ann.wait(`document.querySelector("#notice").textContent.includes("is frozen")`)
		for end := time.Now().Add(30 * time.Second); ann.eval(`String(document.querySelector("main").textContent.includes("is frozen"))`) != "true"; time.Sleep(20 * time.Millisecond) {
			require.True(t, time.Now().Before(end), "the rejected action is not explained")
			ann.eval(playStep)
		}
	})
	t.Run("page frozen", func(t *testing.T) { // while Ann's turn begins
		ann := openProfile(t, browser)
		s := &nodes{T: t, addrs: []string{addr}}
		_, ben := s.retry("POST", "/api/tables", "", object{"game": "core7", "name": "Ben", "limit": 180})
		id := ben["table"].(string)
		broken := id[:20] + " " + id[20:] // by a chat program
		ann.do(chromedp.Navigate(url+"#"+broken), chromedp.Click(".waiting li button"), chromedp.WaitVisible(".waiting .main"))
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
		status, _ := s.retry("POST", "/api/tables/"+id+"/matches", ben["token"].(string), nil)
		require.Equal(t, http.StatusOK, status)
		time.Sleep(4 * time.Second)
		setState("active")
		ann.wait(`clocks.length > 0`)
		// The server rounds up to whole seconds.
		require.Equal(t, "", ann.eval(`clocks.filter((millis) => millis > 177_000).join()`), "the clock showed more time than Ann had")
	})
	t.Run("seven tabs", func(t *testing.T) { // exceeds the browser's HTTP/1.1 connection limit per host
		eve := openProfile(t, browser)
		for range 7 {
			eve = openTab(t, eve.ctx)
			_, err := chromedp.Call(eve.ctx, page.AddScriptToEvaluateOnNewDocument, page.AddScriptToEvaluateOnNewDocumentParams{
				Source: `globalThis.Worker = class extends EventTarget { postMessage() {} }`, // the engine is not needed
			})
			require.NoError(t, err)
			eve.do(chromedp.Navigate(url), chromedp.Click(".invite"), chromedp.WaitVisible(".waiting .main"))
		}
		eve.do(chromedp.Click(".waiting .main"), chromedp.WaitVisible(".hand .can"))
		eve.wait(playStep + ` && [9, 10, 11, 12].includes(document.querySelectorAll(".hand .card").length)`) // the server accepted a play
	})
	t.Run("storage forbidden", func(t *testing.T) {
		eve := openProfile(t, browser)
		_, err := chromedp.Call(eve.ctx, page.AddScriptToEvaluateOnNewDocument, page.AddScriptToEvaluateOnNewDocumentParams{
			Source: `Object.defineProperty(globalThis, "localStorage", { get() { throw new Error("forbidden"); } })`,
		})
		require.NoError(t, err)
		eve.do(chromedp.Navigate(url + "#00000000000000000000000000000000"))
		eve.wait(`document.querySelector("#notice").textContent.includes("Table not found")`)
		eve.wait(`document.querySelector("#loading").textContent === ""`)
		require.Contains(t, eve.eval(`document.querySelector("#notice").textContent`), "Table not found")
		eve.do(chromedp.Click("#bar button"), chromedp.Click("input[value=core7]"), chromedp.Click(".invite"), chromedp.Click(".waiting .main"), chromedp.WaitVisible(".stock"))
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
	})
	t.Run("analysis against the table's bot", func(t *testing.T) {
		s := &nodes{T: t, addrs: []string{addr}}
		_, seat := s.retry("POST", "/api/tables", "", object{"game": "core7", "name": "Ann", "level": "hard", "pause": 0, "publish": true})
		ann := openProfile(t, browser)
		ann.do(chromedp.Navigate(url + "icon.svg"))
		ann.eval(fmt.Sprintf(`localStorage["cardverse seat %s"] = %q`, seat["table"], seat["token"]))
		ann.do(chromedp.Navigate(url+"#"+seat["table"].(string)), chromedp.Click(".waiting .main"))
		ann.wait(playStep + ` === "over"`)
		ann.do(chromedp.Click(".result .buttons button:last-child"), chromedp.WaitVisible(".analysis"))
		require.Contains(t, ann.eval(`document.querySelector(".analysis").textContent`), "against a Skilled")
	})
	t.Run("guest in two tabs", func(t *testing.T) { // the second tab still offers seats after the first has taken one
		s := &nodes{T: t, addrs: []string{addr}}
		_, ann := s.retry("POST", "/api/tables", "", object{"game": "president", "name": "Ann"})
		link := url + "#" + ann["table"].(string)
		first := openProfile(t, browser)
		tabs := []browserTab{first, openTab(t, first.ctx)}
		for _, tab := range tabs {
			tab.do(chromedp.Navigate(link))
			tab.wait(`document.querySelector(".waiting li button")`)
		}
		var tokens []string
		for i, tab := range tabs {
			tab.wait(fmt.Sprintf(`document.querySelectorAll(".waiting li button").length === %d`, 3-i))
			tab.eval(`document.querySelector(".waiting li button").click(), ""`)
			tab.wait(`document.querySelector(".waiting .main")`)
			tokens = append(tokens, tab.eval(`localStorage.getItem("cardverse seat " + location.hash.slice(1))`))
		}
		require.Equal(t, tokens[0], tokens[1])
	})
	t.Run("guest of a frozen table", func(t *testing.T) { // runs last, because it replaces the server
		ben := openProfile(t, browser)
		stored := `localStorage["cardverse seat ` + guestTable + `"]`
		ben.do(chromedp.Navigate(url + "icon.svg"))
		ben.eval(stored + ` = "` + guestToken + `"`)
		ben.do(chromedp.Navigate(url))
		ben.wait(`document.querySelector(".kept .main") || !` + stored)
		require.Equal(t, guestToken, ben.eval(`String(`+stored+`)`))
		ben.do(chromedp.Click(".kept .main"), chromedp.WaitVisible(".waiting"))
		require.Contains(t, ben.eval(`document.querySelector("#notice").textContent`), "is frozen")
		require.Equal(t, "This table is frozen", ben.eval(`document.querySelector(".waiting h2").textContent`))
		require.Equal(t, "null", ben.eval(`String(document.querySelector(".waiting button"))`), "a new seat would replace the token")

		// A log without the unknown entry stands in for a version that can apply it.
		thawed := writeTables(t, map[string][]string{guestTable: {open, sit, start}})
		stop()
		servePage(t, addr, thawed)
		ben.do(chromedp.Navigate("about:blank"), chromedp.Navigate(url), chromedp.Click(".kept .main"))
		ben.wait(`document.querySelector(".me")?.textContent.startsWith("Ben (you)")`)
	})
}
