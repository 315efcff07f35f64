// Package examples_test holds the README to its word.
package examples_test

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/president"
)

// TestReadme_Programs runs each Go block of the README, which must be a whole program: the first example of a game, whose
// output is the program's, or the one of a folder here.
func TestReadme_Programs(t *testing.T) {
	readme, err := os.ReadFile("../README.md")
	require.NoError(t, err)
	blocks := regexp.MustCompile("(?s)```go\n(.*?)```").FindAllSubmatch(readme, -1)
	require.Len(t, blocks, 2)

	program := string(blocks[0][1])
	_, body, ok := strings.Cut(program, "func main() {\n")
	require.True(t, ok, "not a program:\n%s", program)
	tested, err := os.ReadFile("../core7/example_test.go")
	require.NoError(t, err)
	_, example, ok := strings.Cut(string(tested), "func Example() {\n")
	require.True(t, ok)
	example, output, ok := strings.Cut(example, "\t// Output:\n")
	require.True(t, ok)
	require.Equal(t, example, strings.TrimSuffix(body, "}\n"))
	path := filepath.Join(t.TempDir(), "main.go")
	require.NoError(t, os.WriteFile(path, blocks[0][1], 0o600))
	output, _, _ = strings.Cut(output, "}\n")
	require.Equal(t, strings.ReplaceAll(output, "\t// ", ""), played(t, "", path))

	play, err := os.ReadFile("play/main.go")
	require.NoError(t, err)
	_, play, _ = bytes.Cut(play, []byte("package main"))
	require.Equal(t, "package main"+string(play), string(blocks[1][1]))
	text := played(t, strings.Repeat("x\n1\n", 300), "./examples/play")
	require.Contains(t, text, "Ann plays ")
	require.Contains(t, text, "A number of the list is expected.\n")
	require.Regexp(t, `has the most points after the last round, 4 \(P21\)\.\n$`, text)
	require.Regexp(t, `\(C1\d\)\.\n$`, played(t, strings.Repeat("1\n", 30), "./examples/play", "core7"))
}

// played returns what a program prints that is told some input.
func played(t *testing.T, input string, program ...string) string {
	t.Helper()
	run := exec.Command("go", append([]string{"run"}, program...)...)
	run.Dir, run.Stdin = "..", strings.NewReader(input)
	text, err := run.CombinedOutput()
	require.NoError(t, err, "%s", text)
	return string(text)
}

// TestReadme_Paths finds every file and folder that the pages name.
func TestReadme_Paths(t *testing.T) {
	for page, folder := range map[string]string{"../README.md": "..", "README.md": ".", "../.ci/README.md": "../.ci"} {
		text, err := os.ReadFile(page)
		require.NoError(t, err)
		links := regexp.MustCompile(`\]\(([A-Za-z0-9_/.]+)\)`).FindAllSubmatch(text, -1)
		for _, link := range links {
			require.FileExists(t, filepath.Join(folder, string(link[1])), page)
		}
	}
}

// TestOptions_Documented finds every option of the rules in the documentation of its game.
func TestOptions_Documented(t *testing.T) {
	documented := func(game, option string) {
		doc, err := os.ReadFile("../" + game + "/doc.go")
		require.NoError(t, err)
		require.Contains(t, string(doc), "Rules."+option)
	}
	for option := range gametest.Options(president.Default(4)) {
		documented("president", option)
	}
	for option := range gametest.Options(core7.Default()) {
		documented("core7", option)
	}
}
