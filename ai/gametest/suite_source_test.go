package gametest_test

import (
	"iter"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/gametest"
	dotted "github.com/cardverse/rules/ai/gametest/testdata/dotted.v1"
)

// fileTree maps slash-separated paths to the contents of files.
type fileTree map[string]string

// write creates the files in a temporary directory, which it returns.
func (files fileTree) write(t *testing.T) string {
	dir := t.TempDir()
	for name, text := range files {
		file := filepath.Join(dir, name)
		require.NoError(t, os.MkdirAll(filepath.Dir(file), 0o700))
		require.NoError(t, os.WriteFile(file, []byte(text), 0o600))
	}
	return dir
}

// testSourceBugs covers the checks of a package's API and source code.
func testSourceBugs(t *testing.T) {
	t.Run("Calls", testCallsBugs)
	t.Run("Uncalled", testUncalledBugs)
	t.Run("Constants", testConstantsBugs)
	t.Run("Clauses", testClausesBugs)
}

// fragile has a method that panics.
type fragile struct{ list []int }

func (f fragile) Item(i int) int { return f.list[i] }

func testCallsBugs(t *testing.T) {
	endless := func() iter.Seq[int] {
		return func(yield func(int) bool) {
			for yield(0) {
			}
		}
	}
	unstoppable := func() iter.Seq2[int, int] {
		return func(yield func(int, int) bool) {
			yield(0, 0)
			yield(1, 1)
		}
	}
	checkVerdicts(t, []verdictCase{
		{"a panic", "panics with", func(t gametest.T) { gametest.Calls(t, nil, fragile{}) }},
		{"a missing argument", "add a float32 to extra", func(t gametest.T) { gametest.Calls(t, nil, func(float32) {}) }},
		{"an endless iterator", "iterator did not stop", func(t gametest.T) { gametest.Calls(t, nil, endless) }},
		{"an unstoppable iterator", "continued iteration", func(t gametest.T) { gametest.Calls(t, nil, unstoppable) }},
	})
}

func testUncalledBugs(t *testing.T) {
	empty := t.TempDir()
	checkVerdicts(t, []verdictCase{
		{"a missing directory", "absent", func(t gametest.T) { gametest.Uncalled(t, filepath.Join(empty, "absent")) }},
		{"no package", "no Go package in", func(t gametest.T) { gametest.Uncalled(t, empty, rand.New) }},
	})

	// The sources imitate math/rand/v2, which supplies the values.
	const declarations = "\nfunc New() {}\nfunc N[T any]() {}\nfunc Perm() {}\ntype PCG int\nfunc (*PCG) Seed() {}\n"
	const source = "package rand" + declarations
	for name, c := range map[string]struct {
		files  fileTree
		folder string
		want   []string
	}{
		"a major version":      {fileTree{"go.mod": "module math/rand/v2\n", "g.go": source}, ".", []string{"Perm"}},
		"a subdirectory":       {fileTree{"go.mod": "module \"math\" // quoted\r\n", "rand/v2/g.go": source}, "rand/v2", []string{"Perm"}},
		"another package name": {fileTree{"go.mod": "module (\r\n\tmath/rand/v2\r\n)\r\n", "g.go": "package dice" + declarations}, ".", []string{"Perm"}},
		"another import path":  {fileTree{"go.mod": "module math/rand\n", "g.go": source}, ".", []string{"N", "New", "PCG", "Perm"}},
		"a vendored package":   {fileTree{"go.mod": "module g\n", "vendor/math/rand/v2/g.go": source}, "vendor/math/rand/v2", []string{"Perm"}},
		"the standard library": {fileTree{"go.mod": "module std\n", "math/rand/v2/g.go": source}, "math/rand/v2", []string{"Perm"}},
		"no module":            {fileTree{"g.go": source}, ".", []string{"Perm"}},
		"ignored files": {fileTree{
			"g.go": source, "_old.go": "package rand\nfunc Old() {}\n", "gen.go": "//go:build ignore\r\n\r\npackage main\r\nfunc Generate() {}\r\n",
		}, ".", []string{"Perm"}},
	} {
		t.Run(name, func(t *testing.T) {
			folder := filepath.Join(c.files.write(t), c.folder)
			require.Equal(t, c.want, gametest.Uncalled(t, folder, rand.New, rand.N[int], &rand.PCG{}))
		})
	}
	t.Run("generic types and function types", func(t *testing.T) {
		uncalled := gametest.Uncalled(t, "..", ai.NewRace, &ai.BotError{}, player(search{}), ai.Func[view, observation, action](nil))
		require.Subset(t, uncalled, []string{"Level", "ParseLevel", "Table"})
		for _, name := range []string{"NewRace", "BotError", "Search", "Func", "Bot", "ErrSeats"} {
			require.NotContains(t, uncalled, name)
		}
	})
	t.Run("a dot in the import path", func(t *testing.T) {
		require.Empty(t, gametest.Uncalled(t, "testdata/dotted.v1", dotted.New))
	})
}

func testConstantsBugs(t *testing.T) {
	constants := func(files fileTree) func(gametest.T) {
		dir := files.write(t)
		return func(t gametest.T) { gametest.Constants(t, dir) }
	}
	const missingImport = "package g\nimport \"./absent\"\n"
	checkVerdicts(t, []verdictCase{
		{"a missing directory", "absent", func(t gametest.T) { gametest.Constants(t, "testdata/absent") }},
		{"no package", "no Go package in", constants(fileTree{"g_test.go": "package g\n"})},
		{"a syntax error", "expected 'package'", constants(fileTree{"g.go": "const A = 1\n"})},
		{"an unknown value", "cannot evaluate constant A", constants(fileTree{"g.go": missingImport + "const A int = absent.A\n"})},
		{"an unknown type", "cannot evaluate constant A", constants(fileTree{"g.go": missingImport + "type T absent.T\nconst A T = 1\n"})},
		{"an unneeded import", "", constants(fileTree{"g.go": missingImport + "const A, b = 1, absent.B\n"})},
	})

	t.Run("an ignored file", func(t *testing.T) {
		dir := fileTree{"a.go": "//go:build ignore\n\npackage main\n", "g.go": "package g\nconst A = 1\n"}.write(t)
		require.Equal(t, "A untyped int = 1\n", gametest.Constants(t, dir))
	})
	t.Run("a package of several files", func(t *testing.T) {
		require.Contains(t, gametest.Constants(t, "../../core7"), "HandSize untyped int = 7\n")
	})
	t.Run("an imported value", func(t *testing.T) {
		dir := fileTree{"g.go": "package g\nimport \"unicode/utf8\"\nconst A = utf8.UTFMax + 1\n"}.write(t)
		requireImportedConstants(t, dir, "A untyped int = 5\n")
	})
	t.Run("a type from the module", func(t *testing.T) {
		requireImportedConstants(t, "testdata/dotted.v1", "Viewer github.com/cardverse/rules/cards.Seat = -1\n")
	})
}

// requireImportedConstants checks constants that depend on an import. A cross-compiled test may run without the go
// command, and Constants must then fail with that cause.
func requireImportedConstants(t *testing.T, dir, want string) {
	t.Helper()
	if _, err := exec.LookPath("go"); err != nil {
		var verdict recordingT
		gametest.Constants(&verdict, dir)
		require.Contains(t, verdict.failure, err.Error())
		return
	}
	require.Equal(t, want, gametest.Constants(t, dir))
}

func testClausesBugs(t *testing.T) {
	index := func(rows ...string) func(gametest.T) {
		doc := "// Package g is a game.\n//\n"
		for _, row := range rows {
			doc += "//\t" + row + "\n"
		}
		dir := fileTree{
			"g.go":      doc + "package g\n\n// bid implements G1 and G2.\nfunc bid() {}\n",
			"g_test.go": "package g\n\nfunc TestG1_Bid() {}\nfunc TestG2_Bid() {}\n",
		}.write(t)
		return func(t gametest.T) { gametest.Clauses(t, dir, "G", 1) }
	}
	const first, second = "G1  bids  bid  TestG1_Bid", "G2  bids  bid  TestG2_Bid"
	checkVerdicts(t, []verdictCase{
		{"a missing directory", "absent", func(t gametest.T) { gametest.Clauses(t, "testdata/absent", "G", 0) }},
		{"no index", "no clause index", index()},
		{"a missing column", "must have four columns", index("G1  bids  bid")},
		{"a tab after the clause", "must have four columns", index(first, "G1\tbids  pass  TestG1_Bid")},
		{"a skipped clause", "G2 is out of order: expected G1", index(second)},
		{"a short clause index", "ends before C20", func(t gametest.T) { gametest.Clauses(t, "../../core7", "C", 20, "C17", "C19") }},
		{"an extra clause", "continues after G1", index(first, second)},
		{"no function", "G1 has no function", index("G1  bids  -  TestG1_Bid")},
	})
}
