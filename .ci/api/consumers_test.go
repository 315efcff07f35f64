package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// A breakage is an incompatible edit of a package, which the frozen consumers must detect.
type breakage struct {
	file, pattern, replacement string
	want                       string // a regular expression for the type checker's error
}

// A binding is a typed package with frozen consumers in testdata/released.
type binding struct {
	source    string   // the package's directory in the repository
	installed string   // its directory in a consumer's project
	consumers string   // a glob
	checker   []string // the command that type-checks them
	breakages []breakage
}

var typescriptBinding = binding{
	source: npmPackage, installed: "node_modules/cardverse-rules", consumers: "v*/*.mts",
	checker: []string{"tsc", "--noEmit", "--strict", "--exactOptionalPropertyTypes", "--noUncheckedIndexedAccess",
		"--lib", "es2022", "--module", "nodenext", "--typeRoots", "none"},
	breakages: []breakage{
		newMethod("Engine"), newMethod("Match"), newMethod("Seat"), newMethod("Reducer"),
		{"plain.d.ts", `"create" \|`, `$0 "sample" |`, `'sample' is missing .* 'PlainReducer`},
		{"border.d.ts", `type Request =`, `$0 | { type: "close" }`, `requests.mts.*'match' does not exist`},
		{"core7.d.ts", `by: "C16"`, `$0 | "C99"`, `switches.mts\(5,.*lacks ending return`},
		{"president.d.ts", `type: "skipped"`, `$0 | "added"`, `switches.mts\(40,.*lacks ending return`},
		{"core7.d.ts", `interface ChoosingView \{`, `$0 added: number;`, `'added' is missing .* 'ChoosingView`},
	},
}

// newMethod adds a required method to an interface of index.d.ts.
func newMethod(name string) breakage {
	return breakage{"index.d.ts", `interface ` + name + `\b.*\{`, "$0 addedTo" + name + "(): void;", "'addedTo" + name + "' is missing"}
}

var pythonBinding = binding{
	source: pythonPackage, installed: "cardverse", consumers: "v*/*.py",
	checker: []string{"mypy", "--strict", "--follow-imports=silent", "--no-site-packages"},
	breakages: []breakage{
		{"__init__.py", `def undo\(self, actions: int`, `$0, added: bool = False`, `Signature of "undo" incompatible`},
		{"__init__.py", `class Match:`, "import abc\nclass Match(abc.ABC):\n    @abc.abstractmethod\n    def added(self) -> None: ...",
			`abstract attribute "added"`},
	},
}

// TestConsumers checks that typed programs written for the releases still compile, and that incompatible changes break them.
func TestConsumers(t *testing.T) {
	for name, b := range map[string]binding{"TypeScript": typescriptBinding, "Python": pythonBinding} {
		t.Run(name, func(t *testing.T) {
			if _, err := exec.LookPath(b.checker[0]); err != nil {
				t.Skipf("%s is not in PATH: run .ci/run install api", b.checker[0])
			}
			dir := t.TempDir()
			installed := filepath.Join(dir, b.installed)
			require.NoError(t, os.CopyFS(dir, os.DirFS("testdata/released")))
			require.NoError(t, os.CopyFS(installed, os.DirFS(filepath.Join("../..", b.source))))
			out, err := b.typeCheck(t, dir)
			require.NoError(t, err, "a released consumer no longer compiles; see Compatibility in .ci/README.md\n%s", out)

			// The checkers are slow to start, so one run covers all breakages.
			for _, change := range b.breakages {
				change.apply(t, installed)
			}
			out, err = b.typeCheck(t, dir)
			require.Error(t, err)
			for _, change := range b.breakages {
				assert.Regexp(t, change.want, out)
			}
		})
	}
}

// typeCheck runs the checker on the consumers in dir and returns its output.
func (b binding) typeCheck(t *testing.T, dir string) (string, error) {
	files, err := filepath.Glob(filepath.Join(dir, b.consumers))
	require.NoError(t, err)
	require.NotEmpty(t, files)
	cmd := exec.Command(b.checker[0], b.checker[1:]...)
	cmd.Args = append(cmd.Args, files...)
	cmd.Dir = dir
	out, err := cmd.CombinedOutput()
	return string(out), err
}

// apply edits the copy of the package in dir.
func (b breakage) apply(t *testing.T, dir string) {
	path := filepath.Join(dir, b.file)
	text, err := os.ReadFile(path)
	require.NoError(t, err)
	pattern := regexp.MustCompile(b.pattern)
	require.True(t, pattern.Match(text), "%s does not match %s", b.file, b.pattern)
	require.NoError(t, os.WriteFile(path, pattern.ReplaceAll(text, []byte(b.replacement)), 0o644))
}
