package main

import (
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/network"
	"github.com/stretchr/testify/require"

	site "github.com/cardverse/rules/examples/web/page"
)

// nextVersion returns the built client's version, and the routes of a server that has the same client as version next.
func nextVersion(t *testing.T, next string) (current string, routes map[string]http.HandlerFunc) {
	from, err := builtClient()
	require.NoError(t, err)
	index, err := os.ReadFile(filepath.Join(from, "index.html"))
	require.NoError(t, err)
	current = versionInName.FindStringSubmatch(string(index))[1]
	files, err := os.ReadDir(from)
	require.NoError(t, err)
	dir := t.TempDir()
	routes = map[string]http.HandlerFunc{"/": site.Handler(dir).ServeHTTP}
	rename := strings.NewReplacer(current, next).Replace
	for _, file := range files {
		data, err := os.ReadFile(filepath.Join(from, file.Name()))
		require.NoError(t, err)
		require.NoError(t, os.WriteFile(filepath.Join(dir, rename(file.Name())), []byte(rename(string(data))), 0o644))
		routes["/"+file.Name()] = routes["/"]
	}
	return current, routes
}

// cachedVersions lists the versions in the service worker's page and in the names of its files.
const cachedVersions = `caches.open("cardverse").then(async (cache) => {
	const page = await (await cache.match("./"))?.text(), names = (await cache.keys()).map(({ url }) => url);
	return page ? [...new Set((page + names).match(/\b[0-9a-f]{12}\b/g))].join() : "";
})`

// TestOffline upgrades the servers one by one, and then shuts them down. The browser never stores a mixture of versions,
// gets the whole new client with one reload, and plays with that offline.
func TestOffline(t *testing.T) {
	t.Parallel()
	b := open(t, phone)
	b.awaitEngine()
	const next = "0123456789ab"
	current, upgraded := nextVersion(t, next)
	b.until(cachedVersions + `.then((found) => found === "` + current + `")`)

	for _, fromOldServer := range []string{"/", "/engine.bin"} {
		mixed := maps.Clone(upgraded)
		delete(mixed, fromOldServer)
		b.override(mixed)
		state := eval[string](b, `navigator.serviceWorker.ready.then((registration) => registration.update()).then(({ installing }) =>
			new Promise((done) => (installing.onstatechange = () => done(installing.state))))`)
		require.Equal(t, "redundant", state, fromOldServer)
		require.Equal(t, current, eval[string](b, cachedVersions), fromOldServer)
	}

	b.override(upgraded)
	b.reload()
	b.until(cachedVersions + `.then((found) => found === "` + next + `")`)

	// On a slow connection the stored page runs, so only the browser's update check can find a new version.
	const last = "ba9876543210"
	_, slow := nextVersion(t, last)
	serve := slow["/"]
	slow["/"] = func(w http.ResponseWriter, r *http.Request) {
		if strings.Contains(r.Header.Get("Accept"), "text/html") { // a navigation
			w.WriteHeader(http.StatusGatewayTimeout)
			return
		}
		serve(w, r)
	}
	b.override(slow)
	b.reload()
	b.until(cachedVersions + `.then((found) => found === "` + last + `")`)

	broken := map[string]http.HandlerFunc{} // like a proxy whose backend is down
	for path := range upgraded {
		broken[path] = http.NotFound
	}
	b.override(broken)
	call(b, network.ClearBrowserCache, cdp.Empty{}) // leaves only the service worker's copies
	b.reload()
	b.awaitEngine()
	b.server.Close()
	b.reload()
	b.awaitEngine()
	b.click(".start")
	b.until(`document.querySelector(".me .turn")`)
}

// Whichever file a server of another version refuses, the page offers a reload, which repairs it and keeps the fragment.
func TestMissingFile(t *testing.T) {
	t.Parallel()
	for file, message := range map[string]string{"main.js": "#incomplete a[href]", "style.css": "#incomplete a[href]", "worker.js": "#loading button"} {
		t.Run(file, func(t *testing.T) {
			p := newProfile(t, phone, *seed)
			p.override(map[string]http.HandlerFunc{"/" + file: http.NotFound})
			b := p.tab("/#fragment")
			b.ignoreProblems("/" + strings.TrimSuffix(file, filepath.Ext(file)) + ".")
			b.until(`document.querySelector("` + message + `")?.checkVisibility({ opacityProperty: true })`)
			eval[any](b, `scrollTo(0, 500)`) // a reload restores the previous position
			require.GreaterOrEqual(t, eval[float64](b, `document.querySelector("`+message+`").getBoundingClientRect().top`), 0.0)
			b.screenshot("missing-" + file)
			p.override(nil)
			awaitLoad := func() {
				select {
				case <-b.loads:
				case <-time.After(timeout):
					t.Fatal("the page did not load")
				}
			}
			awaitLoad()
			eval[any](b, `document.querySelector("`+message+`").click()`) // b.click would wait for the engine
			awaitLoad()
			b.awaitEngine()
			require.Equal(t, "#fragment", eval[string](b, `location.hash`))
			require.False(t, eval[bool](b, `document.querySelector("#incomplete").checkVisibility()`))
		})
	}
}
