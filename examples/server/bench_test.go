package main

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestBench_Interrupted(t *testing.T) {
	ctx, interrupt := context.WithCancel(t.Context())
	interrupt()
	require.ErrorContains(t, run(ctx, []string{"bench"}), "interrupted")
}

// A measurement yields figures only if it ran to its end, and the server reported its entries both before and after.
func TestLoad_IncompleteMeasurement(t *testing.T) {
	for name, c := range map[string]struct {
		interrupted, crashes bool
		wantErr              string
	}{
		"complete":       {},
		"interrupted":    {interrupted: true, wantErr: "canceled"},
		"server crashes": {crashes: true, wantErr: "/metrics"},
	} {
		t.Run(name, func(t *testing.T) {
			ctx, interrupt := context.WithCancel(t.Context())
			defer interrupt()
			var scrapes atomic.Int32
			mux := http.NewServeMux()
			mux.HandleFunc("/api/", func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, `{"table":"id"}`) })
			mux.HandleFunc("/metrics", func(w http.ResponseWriter, _ *http.Request) {
				n := scrapes.Add(1)
				if c.interrupted {
					interrupt()
				}
				if c.crashes && n > 1 {
					panic(http.ErrAbortHandler)
				}
				fmt.Fprintln(w, "cardverse_entries_total", n)
			})
			server := httptest.NewServer(mux)
			defer server.Close()

			servers := fleet{addrs: []string{server.Listener.Addr().String()}}
			m, err := load{tables: 1, duration: time.Millisecond}.run(ctx, servers, t.TempDir())
			if c.wantErr != "" {
				require.ErrorContains(t, err, c.wantErr)
				return
			}
			require.NoError(t, err)
			require.Positive(t, m.entryRate)
		})
	}
}
