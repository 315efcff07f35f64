package main

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// Startup and backup both detect stream files that are missing after a crash.
func TestMissingStream(t *testing.T) {
	t.Parallel()
	const stream = "jetstream/$G/streams/TABLES-2"
	runConcurrently(t, map[string]func(*testing.T){
		"single": func(t *testing.T) {
			s := newNodes(t, 3)
			s.start(0, "-peers", "")
			s.fill()
			s.kill(0)
			require.NoError(t, os.Remove(filepath.Join(s.data(0), stream, "meta.inf")))
			s.requireStartRefused(0, "meta.inf is missing or unreadable", "-peers", "")
			s.requireCommandFails("meta.inf is missing or unreadable", "backup", "-data", s.data(0), filepath.Join(s.dir, "backup"))

			require.NoError(t, os.RemoveAll(filepath.Join(s.data(0), stream)))
			output, _ := command(t, "backup", "-data", s.data(0), filepath.Join(s.dir, "backup")).CombinedOutput()
			require.Regexp(t, "damaged|TABLES-2", string(output))
			s.start(0, "-peers", "")
			s.awaitDamage(0)
			require.NoError(t, os.Remove(filepath.Join(s.data(0), "damaged")))
			s.wait(0)
		},
		"cluster": func(t *testing.T) {
			s := newNodes(t, 3)
			s.startCluster()
			items := s.fill()
			for i := range 3 {
				s.awaitReplicas(i, 3, 3)
			}
			time.Sleep(1500 * time.Millisecond) // each node records its streams in its manifest once a second
			s.kill(0, 1, 2)
			require.NoError(t, os.Remove(filepath.Join(s.data(0), stream, "meta.inf")))
			s.requireStartRefused(0, "meta.inf is missing or unreadable")
			s.requireCommandFails("meta.inf is missing or unreadable", "backup", "-data", s.data(0), filepath.Join(s.dir, "backup"))

			require.NoError(t, os.RemoveAll(filepath.Join(s.data(0), stream)))
			// Imitate a crash between NATS's writes of a new configuration and of its checksum.
			require.NoError(t, os.WriteFile(filepath.Join(s.data(1), stream, "meta.sum"), []byte("0123456789abcdef"), 0o600))
			for i := range 3 {
				s.start(i)
			}
			s.awaitDamage(0)
			require.NoError(t, os.Remove(filepath.Join(s.data(0), "damaged")))
			s.requireAll(items, 0, 1, 2)
		},
	})
}

func (s *nodes) awaitDamage(i int) {
	s.Helper()
	s.until("the node reports damage", func() error {
		_, health, err := s.send(i, "GET", "/healthz", "", nil)
		return errorUnless(health["code"] == "log_damaged", health, err)
	})
}
