package gametest

import (
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path"
	"path/filepath"
	"strings"
)

// parse parses the files of the package in folder, for all platforms and including tests.
func parse(set *token.FileSet, folder string) (map[string]*ast.File, error) {
	entries, err := os.ReadDir(folder)
	if err != nil {
		return nil, err
	}
	files := map[string]*ast.File{}
	for _, entry := range entries {
		name := entry.Name()
		if entry.IsDir() || filepath.Ext(name) != ".go" || isDotFile(name) || strings.HasPrefix(name, "_") {
			continue
		}
		file, err := parser.ParseFile(set, filepath.Join(folder, name), nil, parser.ParseComments|parser.SkipObjectResolution)
		if err != nil {
			return nil, err
		}
		if !hasIgnoreTag(file) {
			files[name] = file
		}
	}
	return files, nil
}

// hasIgnoreTag reports whether a file is excluded from its package, as code generators usually are.
func hasIgnoreTag(file *ast.File) bool {
	for _, group := range file.Comments {
		for _, comment := range group.List {
			if comment.Pos() < file.Package && comment.Text == "//go:build ignore" {
				return true
			}
		}
	}
	return false
}

// importPathOf returns the import path of the package in folder, or "" if it is outside a module.
func importPathOf(folder string) string {
	dir, err := filepath.Abs(folder)
	if err == nil {
		dir, err = filepath.EvalSymlinks(dir)
	}
	if err != nil {
		return ""
	}
	relative := ""
	for {
		switch module := modulePathOf(dir); {
		case module == "std":
			return relative
		case module != "" && strings.HasPrefix(relative, "vendor/"):
			return strings.TrimPrefix(relative, "vendor/")
		case module != "":
			return path.Join(module, relative)
		case dir == filepath.Dir(dir):
			return ""
		}
		relative = path.Join(filepath.Base(dir), relative)
		dir = filepath.Dir(dir)
	}
}

// modulePathOf returns the module path in dir's go.mod file, or "" if there is none.
func modulePathOf(dir string) string {
	data, err := os.ReadFile(filepath.Join(dir, "go.mod"))
	if err != nil {
		return ""
	}
	inDirective := false // in the block form, the path is on a later line
	for line := range strings.Lines(string(data)) {
		line, _, _ = strings.Cut(line, "//")
		for word := range strings.FieldsSeq(line) {
			switch {
			case !inDirective:
				inDirective = word == "module"
			case word != "(":
				return strings.Trim(word, "\"`")
			}
		}
	}
	return ""
}
