package page

import (
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestHandler(t *testing.T) {
	dir := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(dir, "main.0123456789ab.js"), []byte("0123456789"), 0o644))
	server := httptest.NewServer(Handler(dir))
	defer server.Close()
	server.Client().Transport.(*http.Transport).DisableCompression = true
	send := func(method string, header http.Header) (int, http.Header, string) {
		r, err := http.NewRequest(method, server.URL+"/main.0123456789ab.js", nil)
		require.NoError(t, err)
		r.Header = header
		response, err := server.Client().Do(r)
		require.NoError(t, err)
		defer response.Body.Close()
		body, err := io.ReadAll(response.Body)
		require.NoError(t, err)
		return response.StatusCode, response.Header, string(body)
	}
	for accepted, want := range map[string]bool{
		"gzip": true, "GZip": true, "x-gzip": true, "*": true, "br\ngzip": true, "br,, gzip ; Q=0.5 ,": true,
		"": false, "br": false, "notgzip": false, "gzip;q=0": false, "*, gzip; q=0.000": false, "*;q=0": false,
		"gzip;q=0.5, identity": false, "gzip;q=x": false,
	} {
		_, header, body := send("GET", http.Header{"Accept-Encoding": strings.Split(accepted, "\n")})
		require.Equal(t, want, header.Get("Content-Encoding") == "gzip", accepted)
		require.Equal(t, want, body != "0123456789", accepted)
	}

	_, head, _ := send("HEAD", http.Header{"Accept-Encoding": {"gzip"}})
	require.Equal(t, "gzip", head.Get("Content-Encoding"))
	require.Empty(t, head.Get("Content-Length"))
	require.Empty(t, head.Get("Accept-Ranges"))

	for _, c := range []struct {
		header http.Header
		want   int
	}{
		{http.Header{"If-Modified-Since": head["Last-Modified"]}, 304},
		{http.Header{"If-Modified-Since": head["Last-Modified"], "If-None-Match": {`W/"a", "b"`}}, 200},
		{http.Header{"If-None-Match": {"*"}}, 304},
		{http.Header{"If-Match": {`"a"`}}, 412},
		{http.Header{"Range": {"bytes=2-3"}}, 206},
	} {
		c.header.Set("Accept-Encoding", "gzip")
		status, header, _ := send("GET", c.header)
		require.Equal(t, c.want, status, c.header)
		require.Equal(t, status == 200, header.Get("Content-Encoding") == "gzip", c.header)
		require.Equal(t, "Accept-Encoding", header.Get("Vary"))
	}

	status, header, _ := send("DELETE", nil)
	require.Equal(t, 405, status)
	require.Equal(t, "GET, HEAD, POST", header.Get("Allow"))
}

// No response lets a cache take one version's file for another's.
func TestHandler_Versions(t *testing.T) {
	dir := t.TempDir()
	for _, name := range []string{"index.html", "main.js", "main.0123456789ab.js", "service-worker.js"} {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(name), 0o644))
	}
	for url, want := range map[string][]any{
		"/main.0123456789ab.js":   {200, "max-age=31536000, immutable"},
		"/main.ba9876543210.js":   {404, "no-cache"},
		"/main.js?v=ba9876543210": {200, "no-cache"},
		"/?v=1":                   {200, "no-cache"},
	} {
		response := httptest.NewRecorder()
		Handler(dir).ServeHTTP(response, httptest.NewRequest("GET", url, nil))
		require.Equal(t, want, []any{response.Code, response.Header().Get("Cache-Control")}, url)
	}

	// A browser may validate a newer node's file against an older node, which must not respond with 304.
	for url, want := range map[string]string{"/": "index.html", "/main.js": "main.js", "/service-worker.js": "service-worker.js"} {
		response, request := httptest.NewRecorder(), httptest.NewRequest("GET", url, nil)
		request.Header.Set("If-Modified-Since", time.Now().Add(time.Hour).UTC().Format(http.TimeFormat))
		Handler(dir).ServeHTTP(response, request)
		require.Equal(t, want, response.Body.String())
		require.Empty(t, response.Header().Get("Last-Modified"), url)
	}
}
