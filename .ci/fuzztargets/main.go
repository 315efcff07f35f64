// Fuzztargets prints the directory and name of each fuzz target below the current directory, in all modules. It parses
// the test files, because a text search also matches strings and comments, and go test -list compiles every package.
package main

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"log"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
)

// targetName matches the names that go test accepts for a fuzz target.
var targetName = regexp.MustCompile(`^Fuzz($|\P{Ll})`)

func main() {
	targets, err := findTargets(os.DirFS("."))
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(strings.Join(targets, "\n"))
}

// findTargets returns a sorted list with the directory and name of each target in a tree.
func findTargets(tree fs.FS) (targets []string, err error) {
	err = fs.WalkDir(tree, ".", func(file string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir() && slices.Contains([]string{".git", "node_modules", "testdata"}, entry.Name()):
			return fs.SkipDir
		case !strings.HasSuffix(file, "_test.go"):
			return nil
		}
		found, err := targetsInFile(tree, file)
		targets = append(targets, found...)
		return err
	})
	slices.Sort(targets)
	return targets, err
}

func targetsInFile(tree fs.FS, file string) (targets []string, err error) {
	source, err := fs.ReadFile(tree, file)
	if err != nil {
		return nil, err
	}
	syntax, err := parser.ParseFile(token.NewFileSet(), file, source, parser.SkipObjectResolution)
	if err != nil {
		return nil, err
	}
	for _, decl := range syntax.Decls {
		if f, ok := decl.(*ast.FuncDecl); ok && f.Recv == nil && targetName.MatchString(f.Name.Name) {
			targets = append(targets, path.Dir(file)+" "+f.Name.Name)
		}
	}
	return targets, nil
}
