package gametest_test

import (
	"iter"
	"math/rand/v2"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/gametest"
	dotted "github.com/cardverse/rules/ai/gametest/testdata/dotted.v1"
)

// verdictTable maps the name of a case to a check and a part of its first failure message, which is empty if the check
// must pass.
type verdictTable map[string]struct {
	check   func(gametest.T)
	failure string
}

func (table verdictTable) run(t *testing.T) {
	for name, c := range table {
		t.Run(name, func(t *testing.T) {
			var v recordingT
			require.NotPanics(t, func() { c.check(&v) })
			if c.failure == "" {
				require.Empty(t, v.failure)
			} else {
				require.Contains(t, v.failure, c.failure)
			}
		})
	}
}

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
	t.Run("Calls", testCallsVerdicts)
	t.Run("Uncalled", testUncalledVerdicts)
	t.Run("Constants", testConstantsVerdicts)
	t.Run("Clauses", testClausesVerdicts)
}

func testCallsVerdicts(t *testing.T) {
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
	verdictTable{
		"a missing argument":      {func(t gametest.T) { gametest.Calls(t, nil, func(float32) {}) }, "add a float32 to extra"},
		"an endless iterator":     {func(t gametest.T) { gametest.Calls(t, nil, endless) }, "iterator did not stop"},
		"an unstoppable iterator": {func(t gametest.T) { gametest.Calls(t, nil, unstoppable) }, "continued iteration"},
	}.run(t)
}

func testUncalledVerdicts(t *testing.T) {
	empty := t.TempDir()
	verdictTable{
		"a missing directory": {func(t gametest.T) { gametest.Uncalled(t, filepath.Join(empty, "absent")) }, "absent"},
		"no package":          {func(t gametest.T) { gametest.Uncalled(t, empty, rand.New) }, "no Go package in"},
	}.run(t)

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
	t.Run("a dot in the import path", func(t *testing.T) {
		require.Empty(t, gametest.Uncalled(t, "testdata/dotted.v1", dotted.New))
	})
}

func testConstantsVerdicts(t *testing.T) {
	constants := func(files fileTree) func(gametest.T) {
		dir := files.write(t)
		return func(t gametest.T) { gametest.Constants(t, dir) }
	}
	const missingImport = "package g\nimport \"./absent\"\n"
	verdictTable{
		"a missing directory": {func(t gametest.T) { gametest.Constants(t, "testdata/absent") }, "absent"},
		"no package":          {constants(fileTree{"g_test.go": "package g\n"}), "no Go package in"},
		"a syntax error":      {constants(fileTree{"g.go": "const A = 1\n"}), "expected 'package'"},
		"an unknown value":    {constants(fileTree{"g.go": missingImport + "const A int = absent.A\n"}), "cannot evaluate constant A"},
		"an unknown type":     {constants(fileTree{"g.go": missingImport + "type T absent.T\nconst A T = 1\n"}), "cannot evaluate constant A"},
		"an unneeded import":  {constants(fileTree{"g.go": missingImport + "const A, b = 1, absent.B\n"}), ""},
	}.run(t)

	for name, c := range map[string]struct {
		files fileTree
		want  string
	}{
		"an imported value": {fileTree{"g.go": "package g\nimport \"unicode/utf8\"\nconst A = utf8.UTFMax + 1\n"}, "A untyped int = 5\n"},
		"an ignored file":   {fileTree{"a.go": "//go:build ignore\n\npackage main\n", "g.go": "package g\nconst A = 1\n"}, "A untyped int = 1\n"},
	} {
		t.Run(name, func(t *testing.T) { require.Equal(t, c.want, gametest.Constants(t, c.files.write(t))) })
	}
	t.Run("a type from the module", func(t *testing.T) {
		require.Equal(t, "Viewer github.com/cardverse/rules/cards.Seat = -1\n", gametest.Constants(t, "testdata/dotted.v1"))
	})
}

func testClausesVerdicts(t *testing.T) {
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
	verdictTable{
		"a missing directory":    {func(t gametest.T) { gametest.Clauses(t, "testdata/absent", "G", 0) }, "absent"},
		"no index":               {index(), "no clause index"},
		"a missing column":       {index("G1  bids  bid"), "must have four columns"},
		"a tab after the clause": {index(first, "G1\tbids  pass  TestG1_Bid"), "must have four columns"},
		"a skipped clause":       {index(second), "G2 is out of order: expected G1"},
		"an extra clause":        {index(first, second), "continues after G1"},
		"no function":            {index("G1  bids  -  TestG1_Bid"), "G1 has no function"},
	}.run(t)
}
