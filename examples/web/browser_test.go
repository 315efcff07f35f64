package main

import (
	"context"
	"flag"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/cdproto/log"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"

	site "github.com/cardverse/rules/examples/web/page"
)

var screenshots = flag.String("screenshots", "", "write screenshots of all screens to `directory`")

// Resources shared by all tests are created on first use and released by TestMain.
var removeBuild, stopChromium = func() {}, func() {}

// builtClient returns the directory of the built client. Tests must not modify it.
var builtClient = sync.OnceValues(func() (string, error) {
	dir, err := os.MkdirTemp("", "cardverse-web-test-")
	if err != nil {
		return "", err
	}
	removeBuild = func() { os.RemoveAll(dir) }
	return dir, site.Build(dir, "")
})

var chromiumNames = []string{"chromium", "chromium-browser", "google-chrome", "chrome"}

// chromium returns the context of the shared browser process.
var chromium = sync.OnceValues(func() (context.Context, error) {
	options := append(chromedp.DefaultExecAllocatorOptions[:], chromedp.ExecPath(lookPath(chromiumNames)), chromedp.NoSandbox, chromedp.DisableGPU,
		// Even when headless, each window would start an extra renderer for its toolbar and address bar.
		chromedp.Flag("disable-features", "Translate,InitialWebUI,PreloadTopChromeWebUI,WebUIOmniboxPopup,WebUIOmniboxAimPopup,WebUIReloadButton"))
	alloc, stop := chromedp.NewExecAllocator(context.Background(), options...)
	ctx, cancel := chromedp.NewContext(alloc)
	stopChromium = func() { cancel(); stop() }
	return ctx, chromedp.Do(ctx)
})

func TestMain(m *testing.M) {
	m.Run()
	stopChromium()
	removeBuild()
}

// A display holds a profile's window size, browser preferences and initial client settings.
type display struct {
	width, height int64
	language      string // en or th
	theme         string // light or dark
	reducedMotion bool
	rounds        int // per match of President
}

var (
	phone   = display{width: 390, height: 844, language: "en", theme: "light", reducedMotion: true, rounds: 1}
	desktop = display{width: 1280, height: 800, language: "en", theme: "light", reducedMotion: true, rounds: 1}
	// shortPhone is phone with the browser's toolbars showing.
	shortPhone = display{width: 390, height: 664, language: "en", theme: "light", reducedMotion: true, rounds: 1}
)

// A profile is an isolated browser profile with its own server. Its tabs share their storage.
type profile struct {
	*testing.T
	display     display
	seed        uint64
	clockOffset time.Duration // the browser's time minus the real time
	server      *httptest.Server
	routes      atomic.Pointer[map[string]http.HandlerFunc] // replacements for the client's files, by path
	tabs        []*browser

	workerScript atomic.Value // a string that runs before the client's worker
}

// A browser is one tab. Its test fails if the tab logs to the console or contacts another host.
type browser struct {
	*profile
	ctx       context.Context
	loads     chan struct{} // load events
	lastInput input.TimeSinceEpoch

	mutex    sync.Mutex
	problems []string // recorded by handleEvent, and reported when the test ends
}

// lookPath returns the path of the first of the programs that is installed, or "".
func lookPath(names []string) string {
	for _, name := range names {
		if path, err := exec.LookPath(name); err == nil {
			return path
		}
	}
	return ""
}

// requireProgram skips the test if none of the programs is installed. In CI it fails instead.
func requireProgram(t *testing.T, names ...string) {
	t.Helper()
	if lookPath(names) != "" {
		return
	}
	if os.Getenv("CI") != "" {
		t.Fatalf("%s is not installed", names[0])
	}
	t.Skipf("%s is not installed", names[0])
}

// open opens the client in a new profile. The scripts run before the client's own.
func open(t *testing.T, d display, scripts ...string) *browser {
	return newProfile(t, d, *seed).tab("/", scripts...)
}

func newProfile(t *testing.T, d display, profileSeed uint64) *profile {
	requireProgram(t, chromiumNames...)
	dir, err := builtClient()
	require.NoError(t, err)
	worker, err := os.ReadFile(filepath.Join(dir, "worker.js"))
	require.NoError(t, err)
	p := &profile{T: t, display: d, seed: profileSeed, clockOffset: time.Until(today)}
	p.override(nil)
	p.workerScript.Store("")
	files := site.Handler(dir)
	p.server = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		unversioned := versionInName.ReplaceAllString(r.URL.Path, ".")
		switch handler := (*p.routes.Load())[unversioned]; {
		case handler != nil:
			handler(w, r)
		case r.URL.Path == "/favicon.ico": // requested by tabs that open icon.svg
			w.WriteHeader(http.StatusNoContent)
		case unversioned == "/worker.js":
			w.Header().Set("Content-Type", "text/javascript")
			_, _ = w.Write(append([]byte(seedWorker+p.workerScript.Load().(string)), worker...))
		default:
			files.ServeHTTP(w, r)
		}
	}))
	t.Cleanup(func() {
		p.server.Close()
		if t.Failed() {
			t.Logf("to reproduce: go test . -run '^%s$' -args -seed %d", t.Name(), *seed)
		}
	})
	return p
}

// versionInName matches the hash in a name such as main.0123456789ab.js.
var versionInName = regexp.MustCompile(`\.([0-9a-f]{12})\.`)

// override replaces the server's responses for the given paths, with or without a version.
func (p *profile) override(routes map[string]http.HandlerFunc) { p.routes.Store(&routes) }

// tab opens a path on the profile's server in a new tab. The scripts run before the client's own.
func (p *profile) tab(path string, scripts ...string) *browser {
	parent, err := chromium()
	require.NoError(p, err)
	options := []chromedp.ContextOption{chromedp.WithNewBrowserContext()}
	if len(p.tabs) > 0 {
		parent, options = p.tabs[0].ctx, nil
	}
	ctx, cancel := chromedp.NewContext(parent, options...)
	b := &browser{profile: p, ctx: ctx, loads: make(chan struct{}, 1)}
	p.tabs = append(p.tabs, b)
	b.Cleanup(func() {
		defer cancel()
		if b.Failed() {
			b.screenshot("failed-" + strings.ReplaceAll(b.Name(), "/", "-"))
		}
		b.mutex.Lock()
		defer b.mutex.Unlock()
		for _, problem := range b.problems {
			b.Errorf("browser: %s", problem)
		}
	})
	require.NoError(b, chromedp.Listen(ctx, b.handleEvent))
	motion := "no-preference"
	if b.display.reducedMotion {
		motion = "reduce"
	}
	call(b, emulation.SetTimezoneOverride, emulation.SetTimezoneOverrideParams{TimezoneID: "UTC"})
	call(b, emulation.SetFocusEmulationEnabled, emulation.SetFocusEmulationEnabledParams{Enabled: true})
	b.resize(b.display.width)
	call(b, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Features: []*emulation.MediaFeature{
		{Name: "prefers-color-scheme", Value: b.display.theme}, {Name: "prefers-reduced-motion", Value: motion},
	}})
	settings := fmt.Sprintf(`localStorage["cardverse settings"] ??= '{"language":"%s","pace":"instant","rounds":%d}'`, b.display.language, b.display.rounds)
	seeded := fmt.Sprintf(`%s({ seed: "%d/%d", shift: %d })`, seedPage, p.seed, len(p.tabs), p.clockOffset.Milliseconds())
	for _, script := range append([]string{seeded, probe, settings}, scripts...) {
		call(b, page.AddScriptToEvaluateOnNewDocument, page.AddScriptToEvaluateOnNewDocumentParams{Source: script})
	}
	b.do(chromedp.Navigate(b.server.URL + path))
	return b
}

// call sends a DevTools Protocol command to the tab.
func call[P, R any](b *browser, command cdp.Command[P, R], params P) R {
	b.Helper()
	result, err := chromedp.Call(b.ctx, command, params)
	require.NoError(b, err)
	return result
}

// handleEvent signals page loads, and records console messages, exceptions and requests to other hosts as problems.
func (b *browser) handleEvent(event any) {
	problem := ""
	switch e := event.(type) {
	case *page.EventLoadEventFired:
		select {
		case b.loads <- struct{}{}:
		default:
		}
	case *log.EventEntryAdded:
		problem = fmt.Sprintf("%s: %s %s", e.Entry.Level, e.Entry.Text, e.Entry.URL)
	case *runtime.EventConsoleAPICalled:
		for _, arg := range e.Args {
			problem += string(arg.Value) + arg.Description
		}
	case *runtime.EventExceptionThrown:
		problem = e.ExceptionDetails.Text
		if e.ExceptionDetails.Exception != nil {
			problem += e.ExceptionDetails.Exception.Description
		}
	case *network.EventRequestWillBeSent:
		if url := e.Request.URL; !strings.HasPrefix(url, b.server.URL+"/") && !strings.HasPrefix(url, "blob:") && !strings.HasPrefix(url, "data:") {
			problem = "a request to " + url
		}
	}
	if problem != "" {
		b.mutex.Lock()
		defer b.mutex.Unlock()
		b.problems = append(b.problems, problem)
	}
}

// ignoreProblems keeps the problems that contain text from failing the test.
func (b *browser) ignoreProblems(text string) {
	b.Cleanup(func() {
		b.mutex.Lock()
		defer b.mutex.Unlock()
		b.problems = slices.DeleteFunc(b.problems, func(problem string) bool { return strings.Contains(problem, text) })
	})
}

// timeout limits one operation in the browser.
const timeout = 30 * time.Second

// do runs the steps in order.
func (b *browser) do(steps ...chromedp.Action[chromedp.Void]) {
	b.Helper()
	ctx, cancel := context.WithTimeout(b.ctx, timeout)
	defer cancel()
	require.NoError(b, chromedp.Do(ctx, steps...))
}

// reload reloads the page. Unlike chromedp.Reload, it does not mistake a history.replaceState of the old document for
// the end of the navigation.
func (b *browser) reload() {
	b.Helper()
	select {
	case <-b.loads:
	default:
	}
	call(b, page.Reload, page.ReloadParams{})
	select {
	case <-b.loads:
	case <-time.After(timeout):
		b.Fatal("the page did not reload")
	}
}

// eval evaluates a JavaScript expression in the page. If the result is a promise, it waits for its value.
func eval[T any](b *browser, expression string) T {
	b.Helper()
	ctx, cancel := context.WithTimeout(b.ctx, timeout)
	defer cancel()
	value, err := chromedp.Run(ctx, chromedp.Evaluate[T](expression, chromedp.EvalAwaitPromise))
	require.NoError(b, err, "%.400s", expression)
	return value
}

// until waits until an expression is true in the page.
func (b *browser) until(expression string) {
	b.Helper()
	eval[bool](b, `probe.until(() => (`+expression+`)).then(Boolean)`)
}

// text waits for an element and returns its text.
func (b *browser) text(selector string) string {
	b.Helper()
	return eval[string](b, fmt.Sprintf(`probe.until(() => document.querySelector(%q)).then((element) => element.textContent)`, selector))
}

// texts returns the text of each matching element.
func (b *browser) texts(selector string) []string {
	b.Helper()
	return eval[[]string](b, fmt.Sprintf(`[...document.querySelectorAll(%q)].map((element) => element.textContent)`, selector))
}

// checkScreen checks that the page fits every screen width, and takes a screenshot.
func (b *browser) checkScreen(name string) {
	b.Helper()
	b.requireFits(name)
	b.screenshot(name)
}

// screenshot writes an image of the whole page if -screenshots is set.
func (b *browser) screenshot(name string) {
	b.Helper()
	if *screenshots == "" {
		return
	}
	ctx, cancel := context.WithTimeout(b.ctx, timeout)
	defer cancel()
	png, err := chromedp.Run(ctx, chromedp.FullScreenshot(100))
	require.NoError(b, err)
	require.NoError(b, os.MkdirAll(*screenshots, 0o755))
	require.NoError(b, os.WriteFile(filepath.Join(*screenshots, name+".png"), png, 0o644))
}

// awaitEngine waits until the client has loaded the engine.
func (b *browser) awaitEngine() {
	b.Helper()
	b.until(`document.querySelector("#bar h1") && document.querySelector("#loading").textContent === ""`)
}
