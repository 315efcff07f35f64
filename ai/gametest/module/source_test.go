// Package module_test contains the tests that inspect all packages of the module together.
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

// source contains the syntax and type information of packages, excluding their tests.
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

// loadOnce parses and type-checks the packages on first use. It skips nested modules.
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

// Import implements types.Importer for packages of this module. It returns an error for any other package.
func (s *source) Import(path string) (*types.Package, error) {
	if pkg := s.packages[path]; pkg != nil {
		return pkg, nil
	}
	folder, ok := strings.CutPrefix(path, modulePath)
	if !ok {
		return nil, errors.New("outside the module")
	}
	names, err := filepath.Glob(root + folder + "/[^.]*.go")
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
