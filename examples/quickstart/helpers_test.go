package main

import (
	"bufio"
	"bytes"
	"flag"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/examples/match"
)

var update = flag.Bool("update", false, "rewrite the golden files in testdata")

// The flags that produce the golden records.
var (
	core7Args     = []string{"-game", "core7", "-seed", "7"}
	presidentArgs = []string{"-game", "president", "-seed", "52", "-players", "3", "-rounds", "2"}
)

// runProgram runs the program and returns its exit code and output.
func runProgram(args ...string) (code int, stdout, stderr string) {
	var out, errs bytes.Buffer
	code = run(args, &out, &errs)
	return code, out.String(), errs.String()
}

// mustRun runs the program, requires it to succeed, and returns its standard output.
func mustRun(t *testing.T, args ...string) string {
	t.Helper()
	code, stdout, stderr := runProgram(args...)
	require.Empty(t, stderr)
	require.Equal(t, exitOK, code)
	return stdout
}

// checkGolden compares text with a file in testdata. With -update, it rewrites the file first.
func checkGolden(t *testing.T, name, text string) {
	t.Helper()
	path := filepath.Join("testdata", name)
	if *update {
		require.NoError(t, os.WriteFile(path, []byte(text), 0o644))
	}
	want, err := os.ReadFile(path)
	require.NoError(t, err)
	require.Equal(t, string(want), text)
}

// recordText runs the program with -record and returns the content of the file.
func recordText(t *testing.T, args ...string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "r.txt")
	mustRun(t, append(args, "-record", path)...)
	text, err := os.ReadFile(path)
	require.NoError(t, err)
	return string(text)
}

// discardScreen returns a screen that discards its output.
func discardScreen() *screen { return &screen{out: bufio.NewWriter(io.Discard)} }

// narrationBody returns an output without its first and last paragraphs.
func narrationBody(t *testing.T, text string) string {
	t.Helper()
	_, rest, ok := strings.Cut(text, "\n\n")
	require.True(t, ok)
	return rest[:strings.LastIndex(rest, "\n\n")]
}

// matchOf returns the match of a record.
func matchOf(t *testing.T, r match.Record) match.Match {
	t.Helper()
	m, err := match.Read([]byte(r.Notation()), match.Core7(), match.President())
	require.NoError(t, err)
	return m
}
