package gametest

import (
	"errors"
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"maps"
	"slices"
	"strings"
)

// Constants lists the exported constants of the package in folder, one per line
// with type and value. Compare the result with a [Golden] file to detect
// incompatible changes.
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
	config := types.Config{IgnoreFuncBodies: true, Importer: noImporter{}, Error: func(error) {}} // constants need no imports
	pkg, _ := config.Check("", set, files, nil)
	var out strings.Builder
	for _, name := range pkg.Scope().Names() {
		if c, ok := pkg.Scope().Lookup(name).(*types.Const); ok && c.Exported() {
			fmt.Fprintf(&out, "%s %s = %s\n", name, types.TypeString(c.Type(), types.RelativeTo(pkg)), c.Val().ExactString())
		}
	}
	return out.String()
}

// noImporter is an importer that loads no packages.
type noImporter struct{}

func (noImporter) Import(path string) (*types.Package, error) { return nil, errors.New(path) }
