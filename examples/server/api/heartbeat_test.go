package api

import (
	"context"
	"log/slog"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/examples/server/house"
	"github.com/cardverse/rules/examples/server/journal"
)

// idleLog is a log with one table that never changes.
type idleLog struct{ house.Log }

func (idleLog) Follow(func(string, journal.Entry)) (func() error, error) { return noop, nil }
func (idleLog) Hear(func([]byte)) (func() error, error)                  { return noop, nil }
func (idleLog) Tell([]byte) error                                        { return nil }
func (idleLog) Tables(context.Context) ([]string, error)                 { return nil, nil }
func (idleLog) Exists(context.Context, string) (bool, error)             { return true, nil }
func (idleLog) Kept(context.Context, string) ([]byte, error)             { return nil, nil }
func (idleLog) Back() uint64                                             { return 0 }
func (idleLog) Read(_ context.Context, _ string, after uint64, f func(journal.Entry)) error {
	if after == 0 {
		f(journal.Entry{Seq: 1, Text: []byte(`{"type":"open","options":{"game":"core7"},"name":"Ann","key":"a"}`)})
	}
	return nil
}

func noop() error { return nil }

// slowLog takes three seconds to find its table.
type slowLog struct{ idleLog }

func (slowLog) Exists(context.Context, string) (bool, error) {
	time.Sleep(3 * time.Second)
	return true, nil
}

// An event contains the time since its stream was requested.
func TestEvents_Elapsed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		require.Contains(t, listenFor(t, slowLog{}, 5*time.Second), `"elapsed":3000}`)
	})
}

// listenFor returns what a stream sends in a period of virtual time.
func listenFor(t *testing.T, log house.Log, d time.Duration) string {
	h, err := house.Open(t.Context(), log, slog.New(slog.DiscardHandler))
	require.NoError(t, err)
	defer h.Close()
	ctx, cancel := context.WithCancel(t.Context())
	w := httptest.NewRecorder()
	go New(ctx, h, slog.New(slog.DiscardHandler)).ServeHTTP(w, httptest.NewRequest("GET", "/api/tables/"+strings.Repeat("a", 32)+"/events", nil).WithContext(ctx))
	time.Sleep(d)
	cancel()
	synctest.Wait()
	return w.Body.String()
}

// A stream starts with a heartbeat and repeats it every 15 seconds, so that clients can detect a dead connection.
func TestEvents_Heartbeat(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		parts := strings.Split(strings.TrimSpace(listenFor(t, idleLog{}, time.Minute+time.Second)), "\n\n")
		require.Len(t, parts, 6)
		for i, part := range parts {
			require.Equal(t, i != 1, strings.HasPrefix(part, ": "), part)
		}
	})
}
