package main

import (
	"os"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"
)

// module has tests named Yes, which can reach a goroutine, and tests named No, which cannot.
var module = map[string]string{
	"go.mod": "module m\n\ngo 1.26\n",
	"lib/lib.go": `package lib
func Pure() {}
func Indirect() { start() }
func start() { go Pure() }
var Variable = start
type Runner interface{ Run() }
type worker[T any] struct{}
func (*worker[T]) Run() { start() }
func New() Runner { return new(worker[int]) }`,
	"lib/export_test.go": "package lib\nvar Start = start",
	"lib/lib_test.go": `package lib_test
import ("net/http/httptest"; "sync"; "testing"; l "m/lib"; "m/wrap")
func TestNo(t *testing.T) { l.Pure() }
func TestYesStatement(t *testing.T) { go l.Pure() }
func TestYesWaitGroup(t *testing.T) { new(sync.WaitGroup).Go(l.Pure) }
func TestYesParallel(t *testing.T) { t.Parallel() }
func TestYesServer(t *testing.T) { httptest.NewServer(nil) }
func TestYesVariable(t *testing.T) { l.Variable() }
func TestYesInterface(t *testing.T) { l.New().Run() }
func TestYesExport(t *testing.T) { l.Start() }
func FuzzYesOtherPackage(f *testing.F) { wrap.Call() }
func Example_yes() { l.Indirect() }`,
	"wrap/wrap.go":      "package wrap\nimport \"m/lib\"\nfunc Call() { lib.Indirect() }",
	"wrap/wrap_test.go": "package wrap\nimport \"testing\"\nfunc TestNo(t *testing.T) {}",
	"boot/boot.go":      "package boot\nfunc init() { go func() {}() }",
	"user/user_test.go": "package user\nimport (\"testing\"; _ \"m/boot\")\nfunc TestYesInit(t *testing.T) {}",
	"cmd/main_test.go": `package main
import "testing"
func TestMain(m *testing.M) { go func() {}() }
func TestYesMain(t *testing.T) {}`,
}

func TestRun(t *testing.T) {
	files := fstest.MapFS{}
	for name, text := range module {
		files[name] = &fstest.MapFile{Data: []byte(text)}
	}
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, files))
	var out strings.Builder
	require.NoError(t, run(&out, dir, []string{"./..."}))
	require.ElementsMatch(t, []string{
		"m/cmd ^(TestYesMain)$",
		"m/lib ^(TestYesStatement|TestYesWaitGroup|TestYesParallel|TestYesServer|TestYesVariable|TestYesInterface|" +
			"TestYesExport|FuzzYesOtherPackage|Example_yes)$",
		"m/user ^(TestYesInit)$",
	}, strings.Split(strings.TrimSpace(out.String()), "\n"))
}

func TestRun_ComparisonNeedsTimeout(t *testing.T) {
	var out strings.Builder
	require.NoError(t, run(&out, "../..", []string{"./core7/core7test", "./president/presidenttest"}))
	require.Contains(t, out.String(), "TestComparison_TimeLimit")
	require.Contains(t, out.String(), "TestComparison_Hang")
	require.NotContains(t, out.String(), "TestComparison_FindsBugs")
}
