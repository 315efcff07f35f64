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

var speed = flag.Bool("speed", false, "say how soon one can play on a slow phone")

// TestSize adds up what a browser loads.
func TestSize(t *testing.T) {
	t.Parallel()
	dir, err := built()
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
		answer := httptest.NewRecorder()
		site.Handler(dir).ServeHTTP(answer, request)
		require.Equal(t, http.StatusOK, answer.Code, file.Name())
		size, err := io.Copy(io.Discard, answer.Body)
		require.NoError(t, err)
		sum += int(size)
	}
	require.Less(t, sum, 1_600_000)
}

// TestSpeed plays on a processor that is six times slower than this one, at 1.6 Mbit/s. That holds for the page alone: the engine
// runs in a worker, which is quicker than the line and the processor would allow. Add the time that its file takes.
func TestSpeed(t *testing.T) {
	if !*speed {
		t.Skip("a measurement that needs an idle machine (-args -speed)")
	}
	b := newProfile(t, phone, *seed).tab("/icon.svg")
	dir, err := built()
	require.NoError(t, err)
	b.override(map[string]http.HandlerFunc{"/worker.js": site.Handler(dir).ServeHTTP}) // compressed and cached
	call(b, emulation.SetCPUThrottlingRate, emulation.SetCPUThrottlingRateParams{Rate: 6})
	call(b, network.EmulateNetworkConditionsByRule, network.EmulateNetworkConditionsByRuleParams{
		MatchedNetworkConditions: []*network.Conditions{{Latency: 150, DownloadThroughput: 200_000, UploadThroughput: 100_000}},
	})
	for _, visit := range []string{"first", "second", "third"} {
		b.do(chromedp.Navigate(b.server.URL))
		times := ask[[2]int](b, `(async () => {
			const until = async (selector) => {
				while (!document.querySelector(selector)) await new Promise((done) => setTimeout(done, 20));
				return Math.round(performance.now());
			};
			await until(".start");
			document.querySelector(".start").click();
			return [await until(".seats"), await until(".hand .can")];
		})()`)
		t.Logf("%s visit: the table stands after %d ms, one can play after %d ms", visit, times[0], times[1])
		ask[any](b, `navigator.serviceWorker.ready.then(() => null)`)
	}
}
