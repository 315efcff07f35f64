package main

import (
	"cmp"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// presidentResult matches the last sentence of a President match.
const presidentResult = `(wins the match|tie for first place) with \d+ points`

// run runs a program in a folder and returns what it prints.
func run(t *testing.T, dir, input, name string, args ...string) string {
	t.Helper()
	cmd := exec.Command(name, args...)
	cmd.Dir, cmd.Stdin = dir, strings.NewReader(input)
	cmd.Env = append(os.Environ(), "PYTHONPATH=.")
	text, err := cmd.CombinedOutput()
	require.NoError(t, err, "%v\n%s", cmd, text)
	return string(text)
}

// leaveOut skips a test on a machine that lacks something. Where everything is to be tested, that is a failure.
func leaveOut(t *testing.T, what string) {
	if os.Getenv("CI") != "" {
		t.Fatal(what)
	}
	t.Skip("left out: " + what)
}

// TestLibrary does what a stranger does: it builds the library, compiles programs against it, and runs them.
func TestLibrary(t *testing.T) {
	cc, err := compiler()
	if err != nil {
		leaveOut(t, err.Error())
	}
	dir := t.TempDir()
	require.NoError(t, build(dir))
	tests, err := filepath.Abs("test")
	require.NoError(t, err)
	programs := func(page, language string) (list []string) {
		readme, err := os.ReadFile(page)
		require.NoError(t, err)
		for _, block := range regexp.MustCompile("(?s)```"+language+"\n(.*?)```").FindAllStringSubmatch(string(readme), -1) {
			list = append(list, block[1])
		}
		require.Len(t, list, 2)
		return list
	}
	choices := strings.Repeat("1\n", 500)

	t.Run("C", func(t *testing.T) {
		compile := func(source string, more ...string) {
			run(t, dir, "", cc, append([]string{"-std=c11", "-D_DEFAULT_SOURCE", "-Wall", "-Wextra", "-Werror", "-g", "-I.", source,
				"-o", "play", "-L.", "-lcardverse", "-Wl,-rpath," + dir}, more...)...)
		}
		source := filepath.Join(dir, "play.c")
		require.NoError(t, os.WriteFile(source, []byte(programs("../README.md", "c")[0]), 0o644))
		compile(source)
		require.Regexp(t, presidentResult, run(t, dir, "", "./play"))
		if exec.Command(cc, "-E", "-include", "cjson/cJSON.h", "-x", "c", os.DevNull).Run() != nil {
			leaveOut(t, "cJSON is missing: libcjson-dev")
		}
		require.NoError(t, os.WriteFile(source, []byte(programs("../README.md", "c")[1]), 0o644))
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
			leaveOut(t, python+" is missing")
		}
		for _, program := range programs("../README.md", "python") {
			require.Regexp(t, presidentResult, run(t, dir, choices, python, "-c", program))
		}
		require.Contains(t, run(t, dir, "", python, filepath.Join(tests, "threads.py")), "40 matches")
		for test, needs := range map[string]string{"play": "json", "train": "numpy", "envs": "gymnasium"} {
			t.Run(test, func(t *testing.T) {
				if exec.Command(python, "-c", "import "+needs).Run() != nil {
					leaveOut(t, needs+" is missing: conda-forge has it. PYTHON names the python to use")
				}
				run(t, dir, "", python, filepath.Join(tests, "../../python/test/test_"+test+".py"))
				if test == "train" {
					for _, program := range programs("../python/README.md", "python") {
						require.Contains(t, run(t, dir, "", python, "-c", program), "points")
					}
				}
			})
		}
	})
}

// TestBuild_Compiler says what is missing.
func TestBuild_Compiler(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("left out: no shell")
	}
	t.Setenv("CC", "no-such-compiler")
	require.ErrorContains(t, build(t.TempDir()), "no C compiler found")
}
