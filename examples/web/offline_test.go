package main

import (
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/network"
	"github.com/stretchr/testify/require"
)

// TestOffline takes the server away: the page still opens, and plays. So does the next version, which has replaced all files
// of the one before.
func TestOffline(t *testing.T) {
	t.Parallel()
	b := open(t, phone)
	b.loaded()
	const versions = `caches.open("cardverse").then((cache) => cache.keys()).then((keys) => [...new Set(keys.map(({ url }) => new URL(url).search).filter(Boolean))].join())`
	b.until(versions + `.then((found) => found !== "")`)
	dir, err := built()
	require.NoError(t, err)
	index, err := os.ReadFile(filepath.Join(dir, "index.html"))
	require.NoError(t, err)
	b.override(map[string]http.HandlerFunc{"/": func(w http.ResponseWriter, _ *http.Request) {
		_, _ = w.Write(regexp.MustCompile(`\?v=\w+`).ReplaceAll(index, []byte("?v=next")))
	}})
	b.reload()
	b.until(versions + `.then((found) => found === "?v=next")`)
	broken := map[string]http.HandlerFunc{"/": http.NotFound} // like a proxy whose backend is down
	files, err := os.ReadDir(dir)
	require.NoError(t, err)
	for _, file := range files {
		broken["/"+file.Name()] = http.NotFound
	}
	b.override(broken)
	call(b, network.ClearBrowserCache, cdp.Empty{}) // leaves only the service worker's copies
	b.reload()
	b.loaded()
	b.server.Close()
	b.reload()
	b.loaded()
	b.click(".start")
	b.until(`document.querySelector(".me .turn")`)
}
