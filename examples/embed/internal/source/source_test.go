package source

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

// runMain is the environment variable that makes the test binary run its arguments with [Go] and print the error. The
// result of installedModuleDir is cached, so each case needs its own process.
const runMain = "CARDVERSE_TEST_MAIN"

func TestMain(m *testing.M) {
	if os.Getenv(runMain) != "" {
		_, err := Go(nil, os.Args[1:]...)
		fmt.Print(err)
		return
	}
	m.Run()
}

// A program from a clone explains why it cannot build elsewhere, and does not blame the directory for other failures.
func TestGo_Directory(t *testing.T) {
	program, err := os.Executable()
	require.NoError(t, err)
	goIn := func(dir string, args ...string) string {
		cmd := exec.Command(program, args...)
		cmd.Dir, cmd.Env = dir, append(os.Environ(), runMain+"=1", "GOWORK=off")
		text, err := cmd.Output()
		require.NoError(t, err)
		return string(text)
	}
	moduleWith := func(text string) string {
		dir := t.TempDir()
		require.NoError(t, os.WriteFile(filepath.Join(dir, "go.mod"), []byte(text), 0o644))
		return dir
	}
	const cause, pkg = "the engine's sources are not available from the current directory", "github.com/cardverse/rules/examples/embed/border"
	for name, dir := range map[string]string{"no module": t.TempDir(), "another module": moduleWith("module other\n")} {
		text := goIn(dir, "list", pkg)
		require.Contains(t, text, cause, name)
		require.Regexp(t, `run it in examples/embed/\S+ of the clone`, text, name)
		require.Regexp(t, `go install github.com/cardverse/rules/\S+@latest`, text, name)
		require.Equal(t, "<nil>", goIn(dir, "env", "GOOS"), name)
	}
	for want, text := range map[string]string{
		"unknown directive": goIn(moduleWith("nonsense\n"), "list", pkg),
		"-nonsense":         goIn(".", "list", "-nonsense", pkg),
	} {
		require.Contains(t, text, want)
		require.NotContains(t, text, cause)
	}
}

// If Go is not installed, the error must explain how to install it.
func TestGo_Missing(t *testing.T) {
	t.Setenv("PATH", t.TempDir())
	_, err := Go(nil, "version")
	require.ErrorContains(t, err, "install Go from https://go.dev/dl/")
}
