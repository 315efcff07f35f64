// Package module_test has the tests that look at all packages of the module at once.
package module_test

import (
	"errors"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
)

const root, modulePath = "../../..", "github.com/cardverse/rules"

// source is packages without their tests, and the types in them.
type source struct {
	fset     *token.FileSet
	info     *types.Info
	packages map[string]*types.Package
	files    map[string][]*ast.File // by the path of the package
}

func newSource() *source {
	return &source{fset: token.NewFileSet(), packages: map[string]*types.Package{}, files: map[string][]*ast.File{}, info: &types.Info{
		Uses: map[*ast.Ident]types.Object{}, Defs: map[*ast.Ident]types.Object{}, Types: map[ast.Expr]types.TypeAndValue{},
	}}
}

// load returns every package of the module.
func load(t *testing.T) *source {
	t.Helper()
	s, err := loadOnce()
	require.NoError(t, err)
	require.Greater(t, len(s.packages), 15)
	return s
}

// loadOnce reads them once. Modules within the folder are modules of their own.
var loadOnce = sync.OnceValues(func() (*source, error) {
	s := newSource()
	return s, filepath.WalkDir(root, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.IsDir() || path == root {
			return err
		}
		if _, err := os.Stat(filepath.Join(path, "go.mod")); err == nil || strings.HasPrefix(entry.Name(), ".") {
			return filepath.SkipDir
		}
		_, _ = s.Import(modulePath + strings.TrimPrefix(filepath.ToSlash(path), root))
		return nil
	})
})

// Import checks a package of the module. Others are not looked into.
func (s *source) Import(path string) (*types.Package, error) {
	if pkg := s.packages[path]; pkg != nil {
		return pkg, nil
	}
	folder, ok := strings.CutPrefix(path, modulePath)
	if !ok {
		return nil, errors.New("not looked into")
	}
	names, err := filepath.Glob(root + folder + "/*.go")
	if err != nil {
		return nil, err
	}
	var files []*ast.File
	for _, name := range names {
		if strings.HasSuffix(name, "_test.go") {
			continue
		}
		file, err := parser.ParseFile(s.fset, name, nil, parser.SkipObjectResolution)
		if err != nil {
			return nil, err
		}
		files = append(files, file)
	}
	if len(files) == 0 {
		return nil, errors.New("no package")
	}
	return s.check(path, files), nil
}

func (s *source) check(path string, files []*ast.File) *types.Package {
	config := types.Config{Importer: s, Error: func(error) {}}
	s.packages[path], _ = config.Check(path, s.fset, files, s.info)
	s.files[path] = files
	return s.packages[path]
}

func (s *source) typeOf(e ast.Expr) types.Type {
	if t := s.info.TypeOf(e); t != nil {
		return t.Underlying()
	}
	return nil
}
