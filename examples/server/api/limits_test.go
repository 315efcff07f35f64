package api

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// A client cannot evade the rate limit by varying its IPv6 address or token, and does not affect other clients.
func TestLimits(t *testing.T) {
	l := newLimits()
	handler := l.limit(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
	send := func(from, method, path, token string) int {
		r := httptest.NewRequest(method, path, nil)
		r.RemoteAddr = from
		r.Header.Set("Authorization", strings.TrimSpace("Bearer "+token))
		w := httptest.NewRecorder()
		handler.ServeHTTP(w, r)
		return w.Code
	}
	refused := 0
	for n := range 2 * burst {
		if send(fmt.Sprintf("[2001:db8::%x]:1", n+1), "GET", "/api/tables", "") == http.StatusTooManyRequests {
			refused++
		}
	}
	require.Greater(t, refused, burst/2)
	opened := 0
	for send("192.0.2.1:1", "POST", "/api/tables", "") == http.StatusOK {
		opened++
	}
	require.LessOrEqual(t, opened, 2*burst/openCost)
	for range 2 * burst { // requests without a token share no limiter, even if the space after the scheme was trimmed
		require.Equal(t, http.StatusOK, send("127.0.0.1:1", "GET", "/api/tables", ""))
	}
	for n := range maxLimiters + 10 { // through a proxy on this machine
		require.Equal(t, http.StatusOK, send("127.0.0.1:1", "GET", "/api/tables", strings.Repeat("x", 100)+fmt.Sprint(n)))
	}
	require.LessOrEqual(t, len(l.limiters), maxLimiters)
	for client := range l.limiters {
		require.Less(t, len(client), 100, "the key must not grow with the token")
		break
	}
}

// One address cannot use up all streams.
func TestLimits_Streams(t *testing.T) {
	l := newLimits()
	var releases []func()
	for {
		release, ok := l.acquireStream("192.0.2.1")
		if !ok {
			break
		}
		releases = append(releases, release)
	}
	require.Len(t, releases, maxStreamsPerAddress)
	_, ok := l.acquireStream("192.0.2.2")
	require.True(t, ok)
	for _, release := range releases {
		release()
	}
	require.Len(t, l.streams, 1)
	require.Equal(t, 1, l.total)
}
