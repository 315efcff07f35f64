package main

import (
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// runMain is the environment variable that makes the test binary act as the server.
const runMain = "CARDVERSE_TEST_MAIN"

// ignoreInterrupt is the environment variable that makes the test binary wait for a minute and ignore interrupts.
const ignoreInterrupt = "CARDVERSE_TEST_IGNORE_INTERRUPT"

func TestMain(m *testing.M) {
	if os.Getenv(ignoreInterrupt) != "" {
		signal.Ignore(os.Interrupt)
		fmt.Println("ready")
		time.Sleep(time.Minute)
		return
	}
	if os.Getenv(runMain) != "" {
		main()
		return
	}
	m.Run()
}

// must returns the value, or panics if there is an error.
func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// Every command prints its usage for -h and exits with status 0.
func TestHelp(t *testing.T) {
	t.Setenv("GORACE", "atexit_sleep_ms=0") // the race detector would wait a second for goroutines, and -h starts none
	for _, name := range []string{"", "verify", "bench", "league", "backup", "restore", "remove", "page"} {
		text, err := command(t, strings.Fields(name+" -h")...).Output()
		require.NoError(t, err, name)
		require.Contains(t, string(text), "Usage: server "+name)
	}
}

func TestMissingPath(t *testing.T) {
	for _, name := range []string{"verify", "backup", "restore", "remove", "page"} {
		require.ErrorContains(t, run(t.Context(), []string{name}), "usage: server "+name)
	}
}

// When "server page" builds nothing, it prints a warning but exits with status 0, on which deployment scripts rely.
func TestPageCommand_BuildsNothing(t *testing.T) {
	t.Setenv("GORACE", "atexit_sleep_ms=0")
	dir := t.TempDir()
	index := filepath.Join(dir, "index.html")
	require.NoError(t, os.WriteFile(index, []byte("old"), 0o644))
	for path, reason := range map[string]string{dir: "already contains index.html", "none": "choose another name", "": "choose another name"} {
		text, err := command(t, "page", path).CombinedOutput()
		require.NoError(t, err, "%s", text)
		require.Regexp(t, "^server: warning: built nothing: .*"+reason, string(text))
	}
	kept, err := os.ReadFile(index)
	require.NoError(t, err)
	require.Equal(t, "old", string(kept))
}

func TestPageCommand_KeepsAnotherSite(t *testing.T) {
	dir := t.TempDir()
	style := filepath.Join(dir, "style.css")
	require.NoError(t, os.WriteFile(style, []byte("mine"), 0o644))
	for _, args := range [][]string{{"page", dir}, {"-page", dir, "-addr", "127.0.0.1:0", "-data", t.TempDir()}} {
		require.ErrorContains(t, run(t.Context(), args), style+" belongs to another site")
	}
	files, err := os.ReadDir(dir)
	require.NoError(t, err)
	require.Len(t, files, 1)
}

// Outside the source tree, both commands that build the client give the cause, and only remedies that apply to them.
func TestPageCommand_NoSources(t *testing.T) {
	t.Setenv("GOWORK", "off")
	t.Chdir(t.TempDir())
	const cause = "sources are not available from the current directory"
	err := run(t.Context(), []string{"page", "site"})
	require.ErrorContains(t, err, cause)
	require.NotRegexp(t, "server page|-page ", err.Error())

	err = run(t.Context(), []string{"-addr", "127.0.0.1:0"})
	require.ErrorContains(t, err, cause)
	require.ErrorContains(t, err, "-page none")
}

// command returns a command that runs the server. It uses the test binary, so that -race also covers subprocesses.
func command(t *testing.T, args ...string) *exec.Cmd {
	program, err := os.Executable()
	require.NoError(t, err)
	cmd := exec.Command(program, args...)
	cmd.Env = append(os.Environ(), runMain+"=1")
	return cmd
}

func TestVersion_ListsEveryRevision(t *testing.T) {
	require.Contains(t, version(), ", core7 1.0.0 1.1.0")
}
