package main

import (
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// Rate limits go by RemoteAddr. Only a listed proxy can change it, and only to the address that it saw itself.
func TestProxies(t *testing.T) {
	var p proxies
	require.ErrorContains(t, p.Set("proxy.example"), "not an IP address")
	require.NoError(t, p.Set("10.88.0.0/16, fd00::1"))
	var log strings.Builder
	var got string
	handler := p.forward(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) { got = r.RemoteAddr }), slog.New(slog.NewTextHandler(&log, nil)))
	for _, c := range []struct{ from, header, want string }{
		{"10.88.0.1:5", "203.0.113.7", "203.0.113.7:0"},
		{"10.88.0.1:5", "127.0.0.1, 203.0.113.7", "203.0.113.7:0"},
		{"10.88.0.1:5", "127.0.0.1\n203.0.113.7", "203.0.113.7:0"},
		{"[fd00::1]:5", "[2001:db8::7]:80, 10.88.3.4", "[2001:db8::7]:0"},
		{"10.88.0.1:5", "203.0.113.7, unknown", "10.88.0.1:5"},
		{"10.88.0.1:5", "", "10.88.0.1:5"},
		{"198.51.100.1:5", "127.0.0.1", "198.51.100.1:5"},
		{"172.17.0.1:5", "203.0.113.7", "172.17.0.1:5"},
		{"172.17.0.1:5", "203.0.113.8", "172.17.0.1:5"},
	} {
		r := httptest.NewRequest("GET", "/", nil)
		r.RemoteAddr, r.Header["X-Forwarded-For"] = c.from, strings.Split(c.header, "\n")
		handler.ServeHTTP(nil, r)
		require.Equal(t, c.want, got, c)
	}
	require.Regexp(t, `^[^\n]*share one rate limit.*proxy=172.17.0.1\n$`, log.String())
}
