// Package examples_test checks the documentation against the code.
package examples_test

import (
	"io/fs"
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

// TestReadme_Snippets runs each Go block of two pages. A text block that follows is the output of a program, or of a
// test that fails on purpose. Any other test must pass.
func TestReadme_Snippets(t *testing.T) {
	for _, path := range []string{"../README.md", "README.md"} {
		page := read(t, path)
		snippets := regexp.MustCompile("(?s)```go\n(.*?)```(?:\\s+```text\n(.*?)```)?").FindAllStringSubmatch(page, -1)
		require.NotEmpty(t, snippets, path)
		require.Len(t, snippets, strings.Count(page, "```go\n"), path)
		for _, snippet := range snippets {
			code, output := snippet[1], snippet[2]
			if strings.Contains(code, "\nfunc main() {") {
				require.Equal(t, output, goCommand(t, "", "run", writeTemp(t, "main.go", code)))
			} else {
				checkTestSnippet(t, code, output)
			}
		}
	}
}

// checkTestSnippet runs a rapid test, which must fail with the given text, or pass if that is empty.
func checkTestSnippet(t *testing.T, code, failure string) {
	t.Helper()
	cmd := exec.Command("go", "test", writeTemp(t, "readme_test.go", code), "-v", "-rapid.checks=100", "-rapid.seed=1", "-rapid.nofailfile")
	cmd.Dir = ".."
	output, err := cmd.CombinedOutput()
	text := regexp.MustCompile(`(?m)^ +`).ReplaceAllString(string(output), "")
	if failure == "" {
		require.NoError(t, err, text)
		require.Contains(t, text, "passed 100 tests")
		return
	}
	require.Error(t, err, "the page shows a failure")
	require.Contains(t, text, failure)
	require.Contains(t, text, "-rapid.seed=")
	require.LessOrEqual(t, strings.Count(text, "\n"), 25, text)
}

// TestPlay plays both games to the end with the program that the README suggests copying.
func TestPlay(t *testing.T) {
	text := goCommand(t, strings.Repeat("x\n1\n", 300), "run", "./examples/play")
	require.Contains(t, text, "You are Ann. V, D and R are jack, queen and king.")
	require.Contains(t, text, "Ann plays ")
	require.Contains(t, text, `"x" is not a card or a rank`)
	require.Contains(t, text, "Enter a number from the list, or a move.\n")
	require.Regexp(t, `wins the match with 4 points\.\n$`, text)
	require.Regexp(t, `(wins the match|draw).*\n$`, goCommand(t, "7 gray\n"+strings.Repeat("gray\n", 30), "run", "./examples/play", "core7"))
}

// TestPlay_OtherRules changes the rules in a copy of the program, as its reader would.
func TestPlay_OtherRules(t *testing.T) {
	const rules = "president.Rules{Players: 6, Rounds: 2, Opener: president.OpenerThree}"
	code := strings.Replace(read(t, "play/main.go"), "president.Default(4)", rules, 1)
	require.Contains(t, code, rules)
	text := goCommand(t, strings.Repeat("1\n", 300), "run", writeTemp(t, "main.go", code))
	require.Contains(t, text, "Finn plays ")
	require.Regexp(t, `with \d+ points.*\n$`, text)
}

// TestLinks checks that the relative links of all Markdown files lead to existing files and headings.
func TestLinks(t *testing.T) {
	code := regexp.MustCompile("(?s)```.*?```|`[^`\n]*`")
	link := regexp.MustCompile(`(?:\]\(|src=")([^\s:)"#]*)(?:#([^\s)]+))?[)"]`)
	links := 0
	require.NoError(t, filepath.WalkDir("..", func(page string, entry fs.DirEntry, err error) error {
		if err == nil && entry.IsDir() && (entry.Name() == "node_modules" || entry.Name() == ".git") {
			return filepath.SkipDir
		}
		if err != nil || filepath.Ext(page) != ".md" {
			return err
		}
		for _, found := range link.FindAllStringSubmatch(code.ReplaceAllString(read(t, page), ""), -1) {
			links++
			target := page
			if found[1] != "" {
				target = filepath.Join(filepath.Dir(page), found[1])
			}
			if _, err := os.Stat(target); err != nil {
				t.Errorf("%s: %v", page, err)
			} else if found[2] != "" && !anchors(read(t, target))[found[2]] {
				t.Errorf("%s: %s has no heading #%s", page, target, found[2])
			}
		}
		return nil
	}))
	require.Positive(t, links)
}

// anchors returns the fragment identifiers that GitHub gives to the headings of a page.
func anchors(page string) map[string]bool {
	found, punctuation := map[string]bool{}, regexp.MustCompile(`[^\pL\pN _-]`)
	for _, heading := range regexp.MustCompile(`(?m)^#+ (.*)$`).FindAllStringSubmatch(page, -1) {
		found[strings.ReplaceAll(punctuation.ReplaceAllString(strings.ToLower(heading[1]), ""), " ", "-")] = true
	}
	return found
}

// TestOptions_Documented checks that the rules of each game describe every option.
func TestOptions_Documented(t *testing.T) {
	for option := range gametest.Options(president.Default(4)) {
		require.Contains(t, read(t, "../president/README.md"), "Rules."+option)
	}
	for option := range gametest.Options(core7.Default()) {
		require.Contains(t, read(t, "../core7/README.md"), "Rules."+option)
	}
}

func read(t *testing.T, path string) string {
	t.Helper()
	text, err := os.ReadFile(path)
	require.NoError(t, err)
	return string(text)
}

// writeTemp writes a file in a new temporary directory, and returns its path.
func writeTemp(t *testing.T, name, text string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), name)
	require.NoError(t, os.WriteFile(path, []byte(text), 0o600))
	return path
}

// goCommand runs the go command in the root of the repository and returns its output.
func goCommand(t *testing.T, input string, args ...string) string {
	t.Helper()
	cmd := exec.Command("go", args...)
	cmd.Dir, cmd.Stdin = "..", strings.NewReader(input)
	text, err := cmd.CombinedOutput()
	require.NoError(t, err, "%s", text)
	return string(text)
}
