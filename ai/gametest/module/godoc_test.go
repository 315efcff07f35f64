package module_test

import (
	"bytes"
	"go/ast"
	"go/doc"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// Package go/doc, which builds the pages of pkg.go.dev, follows only one level of unexported embedded fields.
func TestReferenceListsEveryMethod(t *testing.T) {
	s, checked := load(t), 0
	for path, pkg := range s.packages {
		// go/doc modifies the syntax trees, so it gets its own.
		fset, files := token.NewFileSet(), []*ast.File(nil)
		for _, file := range s.files[path] {
			parsed, err := parser.ParseFile(fset, s.fset.Position(file.Pos()).Filename, nil, parser.ParseComments)
			require.NoError(t, err)
			files = append(files, parsed)
		}
		reference, err := doc.NewFromFiles(fset, files, path)
		require.NoError(t, err)
		for _, documented := range reference.Types {
			name := pkg.Scope().Lookup(documented.Name).(*types.TypeName)
			if name.IsAlias() || types.IsInterface(name.Type()) {
				continue
			}
			listed := map[string]bool{}
			for _, method := range documented.Methods {
				listed[method.Name] = true
			}
			for selection := range types.NewMethodSet(types.NewPointer(name.Type())).Methods() {
				// The methods of an exported embedded type are listed under that type.
				method := selection.Obj().(*types.Func)
				if method.Exported() && (len(selection.Index()) == 1 || !receiverOf(method).Exported()) {
					checked++
					assert.True(t, listed[method.Name()], "the reference of %s lacks %s.%s", path, name.Name(), method.Name())
				}
			}
		}
	}
	require.Greater(t, checked, 500)
}

// receiverOf returns the type that declares a method.
func receiverOf(method *types.Func) *types.TypeName {
	receiver := method.Signature().Recv().Type()
	if pointer, ok := receiver.(*types.Pointer); ok {
		receiver = pointer.Elem()
	}
	return receiver.(*types.Named).Obj()
}

// TestExamplesStandAlone checks the program that go/doc extracts from each example, which is what a reader of pkg.go.dev
// copies. It must need nothing from another test file, and import nothing that only the rest of its own file uses.
func TestExamplesStandAlone(t *testing.T) {
	checked := 0
	require.NoError(t, filepath.WalkDir(root, func(path string, entry fs.DirEntry, err error) error {
		if err == nil && entry.IsDir() && path != root && (entry.Name() == "node_modules" || entry.Name()[0] == '.') {
			return filepath.SkipDir
		}
		if err != nil || !strings.HasSuffix(path, "_test.go") || entry.Name()[0] == '.' {
			return err
		}
		text, err := os.ReadFile(path)
		if err != nil || !bytes.Contains(text, []byte("\nfunc Example")) {
			return err
		}
		fset := token.NewFileSet()
		file, err := parser.ParseFile(fset, path, text, parser.ParseComments)
		if err != nil || file.Name.Name == "main" { // the reference of a command shows no examples
			return err
		}
		for _, example := range doc.Examples(file) {
			checked++
			if assert.NotNil(t, example.Play, "%s: Example%s depends on another file", path, example.Name) {
				assert.Empty(t, nameErrors(fset, example.Play), "%s: Example%s", path, example.Name)
			}
		}
		return nil
	}))
	require.Greater(t, checked, 80)
}

// nameErrors lists the undefined names and unused imports of a file. Extracting code that compiles can cause no other
// errors, so the imported packages need not be loaded.
func nameErrors(fset *token.FileSet, file *ast.File) (list []string) {
	config := types.Config{Importer: emptyImporter{}, Error: func(err error) {
		if message := err.(types.Error).Msg; strings.HasPrefix(message, "undefined: ") && !strings.Contains(message, ".") {
			list = append(list, message)
		}
	}}
	info := &types.Info{Uses: map[*ast.Ident]types.Object{}, Implicits: map[ast.Node]types.Object{}}
	_, _ = config.Check("main", fset, []*ast.File{file}, info)
	used := slices.Collect(maps.Values(info.Uses))
	for _, object := range info.Implicits {
		if _, isImport := object.(*types.PkgName); isImport && !slices.Contains(used, object) {
			list = append(list, "unused import: "+object.Name())
		}
	}
	return list
}

// emptyImporter imports every path as a package without declarations.
type emptyImporter struct{}

var majorVersion = regexp.MustCompile(`/v\d+$`)

func (emptyImporter) Import(path string) (*types.Package, error) {
	pkg := types.NewPackage(path, strings.TrimPrefix(filepath.Base(majorVersion.ReplaceAllString(path, "")), "go-"))
	pkg.MarkComplete()
	return pkg, nil
}
