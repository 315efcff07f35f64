package journal

import (
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"testing"

	"github.com/prometheus/client_golang/prometheus/testutil"
	"github.com/stretchr/testify/require"
)

// A truncated block is reported until the operator accepts the loss. A crash alone is not damage.
func TestDamage(t *testing.T) {
	for name, c := range map[string]struct {
		entries int // of equal size
		crash   bool
		percent int64 // of the block that remains; -1 removes its stream
	}{
		"shutdown": {10, false, 100}, "crash": {10, true, 100}, "emptied": {10, false, 0}, "removed": {10, false, -1},
		"cut between messages": {10, false, 50}, "cut within a message": {11, false, 50}, "cut after a crash": {11, true, 50},
	} {
		t.Run(name, func(t *testing.T) {
			dir, crashed := t.TempDir(), t.TempDir()
			run := func(f func(*Journal)) string {
				file, err := os.Create(filepath.Join(t.TempDir(), "log"))
				require.NoError(t, err)
				defer file.Close()
				log := slog.New(slog.NewTextHandler(file, nil))
				nc, stop, err := Start(Node{Dir: dir, Log: log, Sync: true})
				require.NoError(t, err)
				defer stop()
				j, err := Open(t.Context(), nc, Options{Log: log})
				require.NoError(t, err)
				f(j)
				text, err := os.ReadFile(file.Name())
				require.NoError(t, err)
				return string(text)
			}
			run(func(j *Journal) {
				for i := range c.entries {
					_, err := j.Append(t.Context(), fmt.Sprintf("1%032d", i), 0, []byte("entry"))
					require.NoError(t, err)
				}
				require.NoError(t, os.CopyFS(crashed, os.DirFS(dir)))
			})
			if c.crash {
				dir = crashed
			}
			block := filepath.Join(dir, "jetstream/$G/streams/TABLES-1/msgs/1.blk")
			info, err := os.Stat(block)
			require.NoError(t, err)
			if c.percent < 0 {
				require.NoError(t, os.RemoveAll(filepath.Dir(filepath.Dir(block))))
			} else {
				require.NoError(t, os.Truncate(block, info.Size()*c.percent/100))
			}
			if c.percent < 100 {
				for start := range 2 {
					log := run(func(j *Journal) {
						require.ErrorIs(t, j.Healthy(t.Context()), ErrDamaged)
						require.EqualValues(t, 1, testutil.ToFloat64(damaged))
					})
					require.Regexp(t, "ERROR.*damaged.*TABLES-1/msgs/1.blk", log)
					if start == 0 && c.percent == 50 && !c.crash {
						require.Regexp(t, "WARN.*nats: .*TABLES-1", log)
					}
				}
				require.NoError(t, os.Remove(filepath.Join(dir, damageFile)))
			}
			require.NotContains(t, run(func(j *Journal) { require.NoError(t, j.Healthy(t.Context())) }), "ERROR")
		})
	}
}
