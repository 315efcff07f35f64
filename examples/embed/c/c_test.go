package main

import (
	"cmp"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/examples/embed/internal/checktest"
)

// presidentResult matches the last sentence of a President match.
const presidentResult = `(wins the match|tie for first place) with \d+ points`

// run runs a program in dir and returns its combined output.
func run(t *testing.T, dir, input, name string, args ...string) string {
	t.Helper()
	cmd := exec.Command(name, args...)
	cmd.Dir, cmd.Stdin = dir, strings.NewReader(input)
	cmd.Env = append(os.Environ(), "PYTHONPATH=.")
	text, err := cmd.CombinedOutput()
	require.NoError(t, err, "%v\n%s", cmd, text)
	return string(text)
}

// skipMissingPrerequisite skips the test because a prerequisite is missing. In CI it fails the test instead.
func skipMissingPrerequisite(t *testing.T, message string) {
	if os.Getenv("CI") != "" {
		t.Fatal(message)
	}
	t.Skip(message)
}

// TestLibrary builds the library as a user would, then compiles and runs programs against it.
func TestLibrary(t *testing.T) {
	cc, err := compiler()
	if err != nil {
		skipMissingPrerequisite(t, err.Error())
	}
	dir := t.TempDir()
	require.NoError(t, build(dir))
	require.NoError(t, build(dir), "a rebuild replaces its own files")
	tests, err := filepath.Abs("test")
	require.NoError(t, err)
	programs := func(page, language string, count int) (list []string) {
		readme, err := os.ReadFile(page)
		require.NoError(t, err)
		for _, block := range regexp.MustCompile("(?s)```"+language+"\n(.*?)```").FindAllStringSubmatch(string(readme), -1) {
			list = append(list, block[1])
		}
		require.Len(t, list, count)
		return list
	}
	choices := strings.Repeat("1\n", 500)

	t.Run("C", func(t *testing.T) {
		compile := func(source string, flags ...string) {
			run(t, dir, "", cc, append([]string{"-std=c11", "-D_DEFAULT_SOURCE", "-Wall", "-Wextra", "-Werror", "-g", "-I.", source,
				"-o", "play", "-L.", "-lcardverse", "-Wl,-rpath," + dir}, flags...)...)
		}
		source := filepath.Join(dir, "play.c")
		require.NoError(t, os.WriteFile(source, []byte(programs("../README.md", "c", 2)[0]), 0o644))
		compile(source)
		require.Regexp(t, `(?s)^{"v":1,"type":"applied".*`+presidentResult, run(t, dir, "", "./play"))
		if exec.Command(cc, "-E", "-include", "cjson/cJSON.h", "-x", "c", os.DevNull).Run() != nil {
			skipMissingPrerequisite(t, "cJSON is missing: libcjson-dev")
		}
		require.NoError(t, os.WriteFile(source, []byte(programs("../README.md", "c", 2)[1]), 0o644))
		compile(source, "-lcjson")
		require.Regexp(t, "wins the match|is a draw", run(t, dir, choices, "./play"))
		compile(filepath.Join(tests, "threads.c"), "-lcjson", "-lpthread", "-fsanitize=address,undefined")
		require.Contains(t, run(t, dir, "", "./play"), "80 matches")
		compile(filepath.Join(tests, "train.c"), "-fsanitize=address,undefined")
		require.Regexp(t, `^[1-9]\d+ matches, 10 points each\n$`, run(t, dir, "", "./play"))
	})
	t.Run("Python", func(t *testing.T) {
		python := cmp.Or(os.Getenv("PYTHON"), "python3")
		if _, err := exec.LookPath(python); err != nil {
			skipMissingPrerequisite(t, python+" is missing")
		}
		examples := func(t *testing.T) { // the comment after a print call is its output
			for _, program := range programs("../python/README.md", "python", 7) {
				output := run(t, dir, "", python, "-c", program)
				wantLines := regexp.MustCompile(`print\(.*\)  # (.*\n)`).FindAllStringSubmatch(program, -1)
				for _, line := range wantLines {
					require.Contains(t, output, line[1])
				}
				if wantLines == nil {
					require.Regexp(t, presidentResult+"|points by seat|par 2.5", output)
				}
			}
		}
		require.Contains(t, run(t, dir, "", python, filepath.Join(tests, "threads.py")), "40 matches")
		t.Run("check", func(t *testing.T) {
			run(t, dir, "", python, filepath.Join(tests, "../../python/test/check.py"), checktest.WriteFile(t))
		})
		for test, module := range map[string]string{
			"play": "json", "reducer": "json", "readme": "json", "differential": "json", "packaging": "pip",
			"train": "numpy", "policy": "numpy", "envs": "gymnasium", "gymnasium": "gymnasium",
		} {
			t.Run(test, func(t *testing.T) {
				if exec.Command(python, "-c", "import "+module).Run() != nil {
					skipMissingPrerequisite(t, module+" is missing: install it from conda-forge, or set PYTHON to another interpreter")
				}
				run(t, dir, "", python, filepath.Join(tests, "../../python/test/test_"+test+".py"))
				if test == "gymnasium" {
					run(t, dir, "", python, "-m", "cardverse.learn", "--minutes", "0.01", "--hidden", "16", "--save", "network.npz")
					examples(t)
					url := startServer(t)
					require.Regexp(t, presidentResult, run(t, dir, "", python, "-m", "cardverse.online", "network.npz", url))
					run(t, dir, "", python, filepath.Join(tests, "../../python/test/online.py"), "network.npz", url)
				}
			})
		}
	})
}

// startServer builds and starts the game server, and returns its URL.
func startServer(t *testing.T) string {
	dir := t.TempDir()
	run(t, "../../server", "", "go", "build", "-o", dir)
	cmd := exec.CommandContext(t.Context(), filepath.Join(dir, "server"), "-addr", "127.0.0.1:0", "-page", "none", "-data", dir)
	out, err := cmd.StdoutPipe()
	require.NoError(t, err)
	require.NoError(t, cmd.Start())
	t.Cleanup(func() { _ = cmd.Wait() })
	var url string
	_, err = fmt.Fscan(out, &url)
	require.NoError(t, err)
	return url
}

// The error must name the missing prerequisite.
func TestBuild_MissingCompiler(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("requires a POSIX shell")
	}
	t.Setenv("CC", "no-such-compiler")
	require.ErrorContains(t, build(t.TempDir()), "no C compiler found")
}

func TestBuild_KeepsOtherProject(t *testing.T) {
	for _, file := range []struct{ name, text string }{
		{"README.md", "# Mine\n"},
		{"backend.py", "import cardverse\n"},
		{"pyproject.toml", "[project]\nname = \"cardverse-bot\"\ndependencies = [\"cardverse\"]\n"},
		{"pyproject.toml", "[project]\nname = \"mine\"\n\n[[tool.uv.index]]\nname = \"cardverse\"\n"},
	} {
		dir := t.TempDir()
		path := filepath.Join(dir, file.name)
		require.NoError(t, os.WriteFile(path, []byte(file.text), 0o644))
		require.ErrorContains(t, build(dir), path+" belongs to another project")
		text, err := os.ReadFile(path)
		require.NoError(t, err)
		require.Equal(t, file.text, string(text))
		entries, err := os.ReadDir(dir)
		require.NoError(t, err)
		require.Len(t, entries, 1)
	}
}
