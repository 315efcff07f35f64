package module_test

import (
	"go/ast"
	"go/doc"
	"go/parser"
	"go/token"
	"go/types"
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
