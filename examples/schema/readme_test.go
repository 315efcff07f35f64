package main

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// The README's snippets are copies of compiled code: client/readme.ts and a part of example_test.go.
func TestReadme(t *testing.T) {
	readme, err := os.ReadFile("README.md")
	require.NoError(t, err)
	snippet, err := os.ReadFile("client/readme.ts")
	require.NoError(t, err)
	example, err := os.ReadFile("example_test.go")
	require.NoError(t, err)
	blocks := regexp.MustCompile("(?s)```(ts|go)\n(.*?)```").FindAllStringSubmatch(string(readme), -1)
	require.Len(t, blocks, 2)
	require.Equal(t, string(snippet), strings.Replace(blocks[0][2], `"./president.js"`, `"../`+outputDir+`president.js"`, 1))
	require.Contains(t, string(example), "\t"+strings.ReplaceAll(strings.TrimSpace(blocks[1][2]), "\n", "\n\t"))
}

// The README's table lists every document, and states correctly whether it allows unknown fields.
func TestReadme_Documents(t *testing.T) {
	readme, err := os.ReadFile("README.md")
	require.NoError(t, err)
	row := regexp.MustCompile("(?m)^\\| `([A-Za-z]+)` \\|.*\\| (rejected|allowed) \\|$")
	rows := row.FindAllStringSubmatch(string(readme), -1)
	for _, g := range Games() {
		v := newValidator(t, g)
		require.Len(t, rows, len(g.Documents))
		for i, d := range g.Documents {
			require.Equal(t, d.Name, rows[i][1])
			for _, s := range samplesOf(t, g) {
				if s.Name == d.Name {
					withUnknownField := `{"later":1,` + s.Text[1:]
					require.Equal(t, rows[i][2] == "allowed", v.check(t, d.Name, []byte(withUnknownField)) == nil, "%s", withUnknownField)
				}
			}
		}
	}
}
