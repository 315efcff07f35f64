package journal

import (
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"testing"

	"github.com/prometheus/client_golang/prometheus/testutil"
	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/examples/server/internal/datadir"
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
						require.EqualValues(t, 1, testutil.ToFloat64(damagedGauge))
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

// A changed byte of a block is detected. A node that is still receiving the log is not damaged by a partial write.
func TestDamage_Corrupt(t *testing.T) {
	const name = streamsDir + "TABLES-1/msgs/1.blk"
	dir, table := t.TempDir(), fmt.Sprintf("1%032d", 0)
	nc, stop, err := Start(Node{Dir: dir})
	require.NoError(t, err)
	j, err := Open(t.Context(), nc, Options{})
	require.NoError(t, err)
	_, err = j.js.Publish(t.Context(), locate(table).subject, []byte("without headers"))
	require.NoError(t, errors.Join(err, j.Confirm(t.Context(), table, 1), j.Forget(t.Context(), table)))
	stop()
	block, err := os.ReadFile(filepath.Join(dir, name))
	require.NoError(t, err)
	require.NotEmpty(t, block)
	require.Empty(t, checkBlock(name, block))
	undetected := 0
	for i := range block {
		block[i] ^= 1
		if checkBlock(name, block) == "" {
			undetected++
		}
		block[i] ^= 1
	}
	require.Equal(t, 4+1, undetected, "NATS's hash misses only the length of headers, and where a subject ends without them")

	require.NoError(t, errors.Join(os.WriteFile(filepath.Join(dir, name), block[:len(block)-1], 0o600), os.Remove(filepath.Join(dir, manifestFile))))
	joiningNode := &embeddedNode{Node: Node{Dir: dir}, dir: &datadir.Dir{Path: dir, Identity: datadir.Identity{Cluster: "c", Nonce: "n"}}}
	require.NoError(t, joiningNode.checkFiles())
	require.NoFileExists(t, filepath.Join(dir, damageFile))
}
