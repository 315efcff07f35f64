package journal

import (
	"bytes"
	"log/slog"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
)

// Errors and warnings are logged, but not their repetitions.
func TestNatsLog(t *testing.T) {
	t.Parallel()
	var text bytes.Buffer
	l := natsLog{slog.New(slog.NewTextHandler(&text, nil)), &sync.Map{}, func(string) {}}
	for attempt := range 3 {
		for _, peer := range []string{"10.0.0.1", "10.0.0.2"} {
			l.Errorf("Error trying to connect to route (attempt %d): dial tcp %s:7000", attempt, peer)
			l.Warnf("%s:%d - rid:%d - Route Error", peer, 40000+attempt, attempt)
		}
	}
	require.Equal(t, 4, strings.Count(text.String(), "\n"), text.String())
}

func TestSync(t *testing.T) {
	for _, sync := range []bool{false, true} {
		o, err := Node{Sync: sync}.options()
		require.NoError(t, err)
		require.Equal(t, sync, o.SyncAlways)
	}
}
