package records_test

import (
	"bufio"
	"context"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/examples/match"
	"github.com/cardverse/rules/examples/records"
	"github.com/cardverse/rules/president"
)

// progress is the format of a child's output: the path and the number of actions saved.
const progress = "%q %d"

// TestMain runs as a child process if PLAY_IN is set: it plays a match, saves it to that file and prints its progress.
func TestMain(m *testing.M) {
	if path := os.Getenv("PLAY_IN"); path != "" {
		if err := playAndSave(path); err != nil {
			fmt.Println(err)
		}
		return
	}
	os.Exit(m.Run())
}

// seeded returns a reproducible source for match.Bots.Pick.
func seeded() func(cards.Seat) func(int) int {
	random := rand.New(rand.NewPCG(1, 2)).IntN
	return func(cards.Seat) func(int) int { return random }
}

func playAndSave(path string) error {
	p, err := records.OpenFree(path)
	if err != nil {
		return err
	}
	m, err := match.NewPresident(president.Rules{Players: 4, Rounds: 1000, Revolution: true})
	if err != nil {
		return err
	}
	bots := match.Bots{Levels: []ai.Level{ai.Easy, ai.Easy, ai.Easy, ai.Easy}, Pick: seeded()}
	bots.Watch = func(cards.Seat) {
		if err = p.Save(m.Record()); err == nil {
			fmt.Printf(progress+"\n", p.Path(), len(m.Actions()))
		}
	}
	for err == nil && m.Pending() != 0 {
		if _, stepErr := m.Step(context.Background(), bots); stepErr != nil {
			return stepErr
		}
	}
	return err
}

// startChild starts a child process that saves a match to path. limit, if not empty, is a shell command that limits the
// file size.
func startChild(t *testing.T, path, limit string) (*exec.Cmd, *bufio.Scanner) {
	t.Helper()
	self, err := os.Executable()
	require.NoError(t, err)
	cmd := exec.CommandContext(t.Context(), self)
	if limit != "" {
		cmd = exec.CommandContext(t.Context(), "sh", "-c", limit+` && exec "$0"`, self)
	}
	cmd.Env = append(os.Environ(), "PLAY_IN="+path)
	out, err := cmd.StdoutPipe()
	require.NoError(t, err)
	require.NoError(t, cmd.Start())
	t.Cleanup(func() { _ = cmd.Wait() }) // t.Context has killed it
	return cmd, bufio.NewScanner(out)
}

// waitForSaves reads the child's output until it has saved the given number of actions, and returns the path.
func waitForSaves(t *testing.T, lines *bufio.Scanner, actions int) (path string) {
	t.Helper()
	for n := 0; n < actions; {
		require.True(t, lines.Scan())
		_, err := fmt.Sscanf(lines.Text(), progress, &path, &n)
		require.NoError(t, err, lines.Text())
	}
	return path
}

// A killed process leaves its last saved match intact and releases the file.
func TestPlay_Killed(t *testing.T) {
	path := filepath.Join(t.TempDir(), "match.txt")
	cmd, lines := startChild(t, path, "")
	require.Equal(t, path, waitForSaves(t, lines, 30))
	_, err := records.Open(path)
	require.ErrorIs(t, err, records.ErrTaken)
	require.NoError(t, cmd.Process.Kill())
	reported := 30
	for lines.Scan() {
		_, err := fmt.Sscanf(lines.Text(), progress, new(string), &reported)
		require.NoError(t, err)
	}
	require.Error(t, cmd.Wait())

	m, err := records.Load(path, match.President())
	require.NoError(t, err)
	require.Contains(t, []int{reported, reported + 1}, len(m.Actions()), "the save in progress may have completed")
	p, err := records.Open(path)
	require.NoError(t, err, "the lock ends with its process")
	require.Equal(t, path, p.Path())
	require.NoError(t, p.Save(m.Record()))
	p.Close()
	p, err = records.Open(path)
	require.NoError(t, err)
	p.Close()
}

// Concurrent processes and retained matches each get their own file.
func TestPlay_Concurrent(t *testing.T) {
	dir := t.TempDir()
	path := filepath.Join(dir, "match.json")
	a, first := startChild(t, path, "")
	b, second := startChild(t, path, "")
	names := []string{waitForSaves(t, first, 5), waitForSaves(t, second, 5)}
	require.ElementsMatch(t, []string{path, filepath.Join(dir, "match-1.json")}, names)
	require.NoError(t, os.WriteFile(filepath.Join(dir, "match-2.json"), []byte("kept"), 0o600))
	p, err := records.OpenFree(path)
	require.NoError(t, err)
	require.Equal(t, filepath.Join(dir, "match-3.json"), p.Path())
	require.NoFileExists(t, p.Path(), "nothing is written yet")
	again, err := records.OpenFree(path)
	require.NoError(t, err)
	require.Equal(t, filepath.Join(dir, "match-4.json"), again.Path(), "a name that this process has locked is not reused")
	p.Close()
	again.Close()
	if runtime.GOOS == "windows" { // cannot open a file while it is being replaced
		_ = a.Process.Kill()
		_ = b.Process.Kill()
		_ = a.Wait()
		_ = b.Wait()
	}
	for _, name := range names {
		_, err := records.Load(name, match.President())
		require.NoError(t, err)
	}
}

// If a record does not fit, the file keeps its previous contents.
func TestPlay_Full(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("Windows has no ulimit")
	}
	dir := t.TempDir()
	path := filepath.Join(dir, "match.txt")
	cmd, lines := startChild(t, path, "ulimit -f 1")
	last, n := "", 0
	for lines.Scan() {
		last = lines.Text()
		_, _ = fmt.Sscanf(last, progress, new(string), &n)
	}
	require.NoError(t, cmd.Wait())
	require.True(t, strings.HasPrefix(last, "write "+path+": "), last)
	require.Greater(t, n, 4)
	m, err := records.Load(path, match.President())
	require.NoError(t, err)
	require.Len(t, m.Actions(), n)
	tempFiles, err := filepath.Glob(filepath.Join(dir, ".record-*"))
	require.NoError(t, err)
	require.Empty(t, tempFiles)
}

// Opening a file in an unwritable directory fails immediately.
func TestPlay_ReadOnly(t *testing.T) {
	dir := t.TempDir()
	require.NoError(t, os.Chmod(dir, 0o500))
	unwritableDirs := []string{filepath.Join(dir, "missing")}
	if file, err := os.Create(filepath.Join(dir, "try")); err != nil {
		unwritableDirs = append(unwritableDirs, dir)
	} else { // an administrator may write anywhere
		require.NoError(t, file.Close())
	}
	for _, unwritable := range unwritableDirs {
		path := filepath.Join(unwritable, "match.txt")
		_, err := records.Open(path)
		require.Error(t, err)
		require.NotErrorIs(t, err, records.ErrTaken)
		_, err = records.OpenFree(path)
		require.Error(t, err)
	}
}

// Write keeps the previous file as a backup and selects the format by extension.
func TestWrite(t *testing.T) {
	m, err := match.NewPresident(president.Default(3))
	require.NoError(t, err)
	path := filepath.Join(t.TempDir(), "match.json")
	for n := range 3 {
		require.NoError(t, records.Write(path, m.Record()))
		_, err = m.Step(t.Context(), match.Bots{Levels: []ai.Level{ai.Easy, ai.Easy, ai.Easy}, Pick: seeded()})
		require.NoError(t, err)
		if n == 0 {
			require.NoFileExists(t, path+"~")
			continue
		}
		data, err := os.ReadFile(path + "~")
		require.NoError(t, err)
		require.Contains(t, string(data), `"game":"president"`)
		before, err := match.Read(data, match.President())
		require.NoError(t, err)
		now, err := records.Load(path, match.President())
		require.NoError(t, err)
		require.Less(t, len(before.Actions()), len(now.Actions()))
	}
}

func TestSecondCloseKeepsNextLock(t *testing.T) {
	path := filepath.Join(t.TempDir(), "match.txt")
	first, err := records.Open(path)
	require.NoError(t, err)
	first.Close()
	next, err := records.Open(path)
	require.NoError(t, err)
	defer next.Close()
	first.Close()
	_, err = records.Open(path)
	require.ErrorIs(t, err, records.ErrTaken)
}
