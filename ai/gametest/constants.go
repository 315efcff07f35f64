package gametest

import (
	"fmt"
	"go/ast"
	"go/constant"
	"go/importer"
	"go/token"
	"go/types"
	"io"
	"maps"
	"os"
	"os/exec"
	"slices"
	"strings"
)

// Constants lists the exported constants of the package in folder, one per line
// with type and value. Compare the result with a [Golden] file to detect
// incompatible changes.
//
// If a constant depends on another package, Constants runs the go command to
// load the imports. It fails if a value remains unknown.
func Constants(t T, folder string) string {
	t.Helper()
	set := token.NewFileSet()
	all, err := parse(set, folder)
	if err != nil {
		t.Fatalf("%v", err)
		return ""
	}
	var files []*ast.File
	for _, name := range slices.Sorted(maps.Keys(all)) {
		if !strings.HasSuffix(name, "_test.go") {
			files = append(files, all[name])
		}
	}
	if len(files) == 0 {
		t.Fatalf("no Go package in %s", folder)
		return ""
	}
	list, err := listConstants(set, files, nil) // loading imports is slow, and most constants need none
	if err != nil {
		list, err = listConstants(set, files, importer.ForCompiler(set, "gc", exportDataIn(folder)))
	}
	if err != nil {
		t.Fatalf("%s: %v", folder, err)
	}
	return list
}

// listConstants formats the exported constants of a package. It ignores type errors that affect none of them.
// If imports is nil, every import fails.
func listConstants(set *token.FileSet, files []*ast.File, imports types.Importer) (string, error) {
	config := types.Config{IgnoreFuncBodies: true, Importer: imports, Error: func(error) {}}
	pkg, err := config.Check("", set, files, nil)
	var out strings.Builder
	for _, name := range pkg.Scope().Names() {
		c, ok := pkg.Scope().Lookup(name).(*types.Const)
		if !ok || !c.Exported() {
			continue
		}
		if c.Val().Kind() == constant.Unknown {
			return "", fmt.Errorf("cannot evaluate constant %s: %v", name, err)
		}
		fmt.Fprintf(&out, "%s %s = %s\n", name, types.TypeString(c.Type(), types.RelativeTo(pkg)), c.Val().ExactString())
	}
	return out.String(), nil
}

// exportDataIn returns a function that opens the compiled imports of the package in folder. The default lookup finds
// only the standard library, and the source importer does not work with -trimpath.
func exportDataIn(folder string) importer.Lookup {
	return func(importPath string) (io.ReadCloser, error) {
		var stderr strings.Builder
		cmd := exec.Command("go", "list", "-export", "-f={{.Export}}", "--", importPath)
		cmd.Dir = folder
		cmd.Stderr = &stderr
		file, err := cmd.Output()
		if err != nil {
			return nil, fmt.Errorf("go list: %w: %s", err, strings.TrimSpace(stderr.String()))
		}
		return os.Open(strings.TrimSpace(string(file)))
	}
}
