package journal

import (
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"testing"

	"github.com/stretchr/testify/require"
)

// On a nearly full disk, no operation makes NATS write a tombstone. All work again once there is space.
func TestLowSpace(t *testing.T) {
	ctx, dir := t.Context(), t.TempDir()
	if out, err := exec.Command("mount", "-t", "tmpfs", "-o", "size=4m", "tmpfs", dir).CombinedOutput(); err != nil {
		t.Skipf("cannot mount a small disk on %s: %s", runtime.GOOS, out)
	}
	t.Cleanup(func() { require.NoError(t, exec.Command("umount", dir).Run()) })
	nc, stop, err := Start(Node{Dir: dir})
	require.NoError(t, err)
	defer stop()
	j, err := Open(ctx, nc, Options{})
	require.NoError(t, err)
	table := j.NewTable()
	seq, err := j.Append(ctx, table, 0, []byte("entry"))
	require.NoError(t, err)

	filler := filepath.Join(dir, "filler")
	require.NoError(t, os.WriteFile(filler, make([]byte, 3<<20), 0o600))
	for name, err := range map[string]error{"Healthy": j.Healthy(ctx), "Confirm": j.Confirm(ctx, table, seq), "Forget": j.Forget(ctx, table)} {
		require.ErrorIs(t, err, ErrAway, name)
		require.NotErrorIs(t, err, ErrFull, "%s: callers take that to mean that the sequence was compared", name)
	}

	require.NoError(t, os.Remove(filler))
	require.NoError(t, j.Healthy(ctx))
	require.NoError(t, j.Confirm(ctx, table, seq))
	require.NoError(t, j.Forget(ctx, table))
}
