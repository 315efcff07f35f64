package main

import (
	"flag"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"

	site "github.com/cardverse/rules/examples/web/page"
)

var speed = flag.Bool("speed", false, "measure the startup time on a simulated slow phone")

// TestSize limits the total compressed size of the files that a browser downloads.
func TestSize(t *testing.T) {
	t.Parallel()
	dir, err := builtClient()
	require.NoError(t, err)
	files, err := os.ReadDir(dir)
	require.NoError(t, err)
	sum := 0
	for _, file := range files {
		versioned, err := filepath.Glob(filepath.Join(dir, strings.Replace(file.Name(), ".", ".*.", 1)))
		require.NoError(t, err)
		if filepath.Ext(file.Name()) == ".map" || len(versioned) > 0 { // the page loads only the copy with the version
			continue
		}
		request := httptest.NewRequest(http.MethodGet, "/"+strings.TrimSuffix(file.Name(), "index.html"), nil)
		request.Header.Set("Accept-Encoding", "gzip")
		response := httptest.NewRecorder()
		site.Handler(dir).ServeHTTP(response, request)
		require.Equal(t, http.StatusOK, response.Code, file.Name())
		size, err := io.Copy(io.Discard, response.Body)
		require.NoError(t, err)
		sum += int(size)
	}
	require.Less(t, sum, 1_600_000)
}

// TestSpeed measures the startup time with the CPU throttled sixfold and the network to 1.6 Mbit/s. Throttling does not
// apply to the worker that loads and runs the engine, so add the engine's download time to the result.
func TestSpeed(t *testing.T) {
	if !*speed {
		t.Skip("a measurement that needs an idle machine (-args -speed)")
	}
	b := newProfile(t, phone, *seed).tab("/icon.svg")
	dir, err := builtClient()
	require.NoError(t, err)
	b.override(map[string]http.HandlerFunc{"/worker.js": site.Handler(dir).ServeHTTP}) // compressed and cached
	call(b, emulation.SetCPUThrottlingRate, emulation.SetCPUThrottlingRateParams{Rate: 6})
	call(b, network.EmulateNetworkConditionsByRule, network.EmulateNetworkConditionsByRuleParams{
		MatchedNetworkConditions: []*network.Conditions{{Latency: 150, DownloadThroughput: 200_000, UploadThroughput: 100_000}},
	})
	for _, visit := range []string{"first", "second", "third"} {
		b.do(chromedp.Navigate(b.server.URL))
		times := eval[[2]int](b, `(async () => {
			const until = async (selector) => {
				while (!document.querySelector(selector)) await new Promise((done) => setTimeout(done, 20));
				return Math.round(performance.now());
			};
			await until(".start");
			document.querySelector(".start").click();
			return [await until(".seats"), await until(".hand .can")];
		})()`)
		t.Logf("%s visit: table drawn after %d ms, playable after %d ms", visit, times[0], times[1])
		eval[any](b, `navigator.serviceWorker.ready.then(() => null)`)
	}
}
