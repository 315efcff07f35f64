//go:build portability

package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"os/exec"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	site "github.com/cardverse/rules/examples/web/page"
)

// A session is a browser controlled through the W3C WebDriver protocol.
type session struct {
	*testing.T
	url string
}

// newSession starts a driver and its browser, and ends both with the test.
func newSession(t *testing.T, driver string, capabilities map[string]any) session {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	s := session{t, "http://" + listener.Addr().String()}
	cmd := exec.Command(driver, fmt.Sprint("--port=", listener.Addr().(*net.TCPAddr).Port))
	require.NoError(t, listener.Close())
	require.NoError(t, cmd.Start())
	t.Cleanup(func() { _, _ = cmd.Process.Kill(), cmd.Wait() })
	require.EventuallyWithT(t, func(c *assert.CollectT) {
		response, err := http.Get(s.url + "/status")
		require.NoError(c, err)
		require.NoError(c, response.Body.Close())
	}, timeout, 50*time.Millisecond, "%s did not start", driver)

	created := s.send("POST", "/session", map[string]any{"capabilities": map[string]any{"alwaysMatch": capabilities}}).(map[string]any)
	t.Log("browser version", created["capabilities"].(map[string]any)["browserVersion"])
	s.url += fmt.Sprint("/session/", created["sessionId"])
	t.Cleanup(func() { s.send("DELETE", "", nil) })
	s.send("POST", "/timeouts", map[string]any{"script": (4 * timeout).Milliseconds()})
	return s
}

// send runs a command and returns its value.
func (s session) send(method, path string, parameters map[string]any) any {
	s.Helper()
	body, err := json.Marshal(parameters)
	require.NoError(s, err)
	request, err := http.NewRequest(method, s.url+path, bytes.NewReader(body))
	require.NoError(s, err)
	response, err := http.DefaultClient.Do(request)
	require.NoError(s, err)
	defer response.Body.Close()
	var result struct{ Value any }
	require.NoError(s, json.NewDecoder(response.Body).Decode(&result))
	require.Equal(s, http.StatusOK, response.StatusCode, "%s %s: %v", method, path, result.Value)
	return result.Value
}

func (s session) visit(url string) {
	s.Helper()
	s.send("POST", "/url", map[string]any{"url": url})
}

// run runs the body of an async function in the page. It can call find, which waits for an element, and play.
func (s session) run(script string) any {
	s.Helper()
	return s.send("POST", "/execute/sync", map[string]any{"args": []any{}, "script": fmt.Sprintf(`
		const sleep = (time) => new Promise((done) => setTimeout(done, time));
		async function find(selector) {
			for (const start = Date.now(); Date.now() - start < %d; await sleep(20)) {
				const element = document.querySelector(selector);
				if (element) return element;
			}
			throw new Error("no " + selector + " in: " + document.body.innerText);
		}
		async function play(until) {
			const card = ".me:has(.turn) ~ .hand .can:not([aria-disabled=true], [aria-pressed=true])";
			for (; !document.querySelector(until); await sleep(50)) {
				const control = await find([until, ".mine .main", card].join());
				(document.querySelector(".mine .main") ?? control).click();
			}
		}
		return (async () => { %s })();`, timeout.Milliseconds(), script)})
}

// TestPortability runs the client in Firefox and WebKitGTK. The latter needs a display.
func TestPortability(t *testing.T) {
	dir, err := builtClient()
	require.NoError(t, err)
	for driver, capabilities := range map[string]map[string]any{
		"geckodriver":     {"moz:firefoxOptions": map[string]any{"binary": lookPath([]string{"firefox-esr", "firefox"}), "args": []string{"-headless"}}},
		"WebKitWebDriver": {},
	} {
		t.Run(driver, func(t *testing.T) {
			s := newSession(t, driver, capabilities)
			// Each server is a new origin, with empty storage.
			serve := func() string {
				server := httptest.NewServer(site.Handler(dir))
				t.Cleanup(server.Close)
				return server.URL
			}
			url := serve()
			s.visit(url + "/icon.svg")
			s.run(`localStorage["cardverse settings"] = '{"language":"en","pace":"instant","rounds":1}'`)
			for _, game := range []string{"core7", "president"} {
				s.visit(url)
				s.run(`(await find("[value=` + game + `]")).click(); (await find(".start")).click(); await find(".hand.` + game + ` .can")`)
				s.run(`await play(".result.over")`)
				require.Regexp(t, "won|draw", s.run(`return (await find(".headline")).textContent`))
			}

			// The back/forward cache suspends a page's worker, possibly during a download or a database transaction.
			for delay := 0; delay <= 400; delay += 80 {
				url = serve()
				s.visit(url)
				s.run(fmt.Sprintf(`await sleep(%d)`, delay))
				s.visit(url + "/icon.svg")
				s.visit(url)
				s.run(`(await find(".start")).click(); await find(".me .turn")`)
			}

			// A match continues after the Back button, whether or not the browser has cached the page.
			const hand = `await find(".me .turn"); return (await find(".hand")).textContent`
			before := s.run(`addEventListener("pageshow", () => (sessionStorage.cached = true));` + hand)
			s.visit(url + "/icon.svg")
			s.send("POST", "/back", map[string]any{})
			t.Log("restored from the cache:", s.run(`return "cached" in sessionStorage`))
			require.Equal(t, before, s.run(hand))
			s.run(`await play(".pile [data-seat='0'], .result")`)
		})
	}
}
