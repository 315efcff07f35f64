// Concurrent lists the tests that may run the repository's code on more than one goroutine, which are the tests in which
// the race detector can find something. For each matching package that has such tests, it prints the import path and a
// pattern for go test -run.
//
// Usage:
//
//	go run ./.ci/concurrent [packages]
//
// A test is listed if it refers, directly or through other declarations, to code that starts a goroutine. The analysis
// errs towards listing: it ignores conditions and shadowing, and a reference to a type counts for all of its methods, which
// covers calls through interfaces. It knows one condition: a test kit's comparison starts a goroutine only with a Timeout.
package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io"
	"log"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// starters contains the names of library functions and methods that call their argument, or the rest of a test, on another
// goroutine.
var starters = []string{"Go", "AfterFunc", "Parallel", "RunParallel", "SetFinalizer", "AddCleanup"}

// timeoutStarter is the function that starts the goroutine of a comparison with a Timeout. Its go statement does not count.
// The name Timeout does instead, except in the kits' own code, which only passes the field on.
var timeoutStarter = symbol{"github.com/cardverse/rules/ai/gametest", "protectInBackground"}

var kits = []string{"gametest", "core7test", "presidenttest"}

// concurrentLibrary reports whether any use of a package from outside the repository counts as starting a goroutine. That is
// true of servers in the standard library, and of every third-party package that is not known to be sequential.
func concurrentLibrary(p *pkg) bool {
	if p.Standard {
		return strings.HasPrefix(p.ImportPath, "net/http") || strings.HasPrefix(p.ImportPath, "net/rpc")
	}
	return !strings.HasPrefix(p.ImportPath, "github.com/stretchr/testify/") && p.ImportPath != "pgregory.net/rapid"
}

func main() {
	log.SetFlags(0)
	if err := run(os.Stdout, ".", os.Args[1:]); err != nil {
		log.Fatal("concurrent: ", err)
	}
}

// A pkg is a package as go list describes it.
type pkg struct {
	ImportPath, Name, Dir, ForTest               string
	GoFiles, CgoFiles, TestGoFiles, XTestGoFiles []string
	Standard, DepOnly                            bool
	Module                                       struct{ Main bool }
}

// A symbol is a package-level name. Methods belong to the symbol of their type.
type symbol struct{ pkg, name string }

// goroutine is the symbol that code refers to when it starts a goroutine.
var goroutine = symbol{name: "go"}

// A graph records which symbols refer to which.
type graph struct {
	packages  map[string]*pkg
	referrers map[symbol][]symbol
	tests     map[string][]symbol // by the import path of the package under test
}

// run prints the concurrent tests of the packages that match the patterns in dir.
func run(out io.Writer, dir string, patterns []string) error {
	list, err := goList(dir, patterns)
	if err != nil {
		return err
	}
	g := graph{packages: map[string]*pkg{}, referrers: map[symbol][]symbol{}, tests: map[string][]symbol{}}
	for _, p := range list {
		g.packages[p.ImportPath] = p
	}
	for _, p := range list {
		if !p.Module.Main {
			continue
		}
		files := slices.Concat(p.GoFiles, p.CgoFiles)
		if !p.DepOnly {
			files = slices.Concat(files, p.TestGoFiles, p.XTestGoFiles)
		}
		for _, name := range files {
			if err := g.addFile(p, name); err != nil {
				return err
			}
		}
	}
	concurrent := map[symbol]bool{}
	g.mark(goroutine, concurrent)
	for _, p := range list {
		if p.DepOnly {
			continue
		}
		var names []string
		for _, test := range g.tests[p.ImportPath] {
			if concurrent[test] {
				names = append(names, test.name)
			}
		}
		if len(names) > 0 {
			fmt.Fprintf(out, "%s ^(%s)$\n", p.ImportPath, strings.Join(names, "|"))
		}
	}
	return nil
}

// goList returns the packages that match the patterns, and all packages that they or their tests depend on.
func goList(dir string, patterns []string) ([]*pkg, error) {
	cmd := exec.Command("go", append([]string{"list", "-race", "-deps", "-test", "-json"}, patterns...)...)
	cmd.Dir, cmd.Stderr = dir, os.Stderr
	data, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("%v: %w", cmd, err)
	}
	var list []*pkg
	for decoder := json.NewDecoder(bytes.NewReader(data)); decoder.More(); {
		p := new(pkg)
		if err := decoder.Decode(p); err != nil {
			return nil, err
		}
		// A dependency that is recompiled for a test has a suffix in its path, and may be listed only in that form.
		if path, _, recompiled := strings.Cut(p.ImportPath, " "); recompiled {
			p.ImportPath, p.DepOnly = path, true
		}
		if !strings.HasSuffix(p.ImportPath, ".test") && strings.TrimSuffix(p.ImportPath, "_test") != p.ForTest {
			list = append(list, p)
		}
	}
	return list, nil
}

var testName = regexp.MustCompile(`^(Test|Fuzz|Example)`)

// addFile adds the declarations of one file of p.
func (g *graph) addFile(p *pkg, name string) error {
	file, err := parser.ParseFile(token.NewFileSet(), filepath.Join(p.Dir, name), nil, parser.SkipObjectResolution)
	if err != nil {
		return err
	}
	path := p.ImportPath
	if file.Name.Name != p.Name {
		path += "_test"
	}
	// Initialization runs before every test of a package and of its importers.
	initialization := symbol{path, "init"}
	imports := map[string]*pkg{}
	for _, spec := range file.Imports {
		importPath, _ := strconv.Unquote(spec.Path.Value)
		imported := g.packages[importPath]
		if imported == nil { // import "C"
			continue
		}
		g.refer(initialization, symbol{importPath, "init"})
		switch {
		case spec.Name == nil:
			imports[imported.Name] = imported
		case spec.Name.Name == ".":
			return fmt.Errorf("%s: dot imports are not supported", filepath.Join(p.Dir, name))
		default:
			imports[spec.Name.Name] = imported
		}
	}
	inKit := slices.Contains(kits, p.Name) && !strings.HasSuffix(name, "_test.go")
	add := func(from symbol, decl ast.Node) {
		g.addReferences(from, decl, imports)
		if !inKit && mentions(decl, "Timeout") {
			g.refer(from, goroutine)
		}
	}
	for _, decl := range file.Decls {
		switch decl := decl.(type) {
		case *ast.FuncDecl:
			from := symbol{path, decl.Name.Name}
			if decl.Recv != nil {
				from.name = firstName(decl.Recv.List[0].Type)
			} else if strings.HasSuffix(name, "_test.go") && testName.MatchString(from.name) && from.name != "TestMain" {
				g.tests[p.ImportPath] = append(g.tests[p.ImportPath], from)
				for _, suffix := range []string{"", "_test"} {
					g.refer(from, symbol{p.ImportPath + suffix, "init"})
					g.refer(from, symbol{p.ImportPath + suffix, "TestMain"})
				}
			}
			add(from, decl)
		case *ast.GenDecl:
			for _, spec := range decl.Specs {
				switch spec := spec.(type) {
				case *ast.TypeSpec:
					add(symbol{path, spec.Name.Name}, spec)
				case *ast.ValueSpec:
					for _, name := range spec.Names {
						if name.Name != "_" {
							add(symbol{path, name.Name}, spec)
						}
					}
				}
			}
		}
	}
	return nil
}

// mentions reports whether a declaration contains an identifier.
func mentions(decl ast.Node, name string) bool {
	for n := range ast.Preorder(decl) {
		if id, ok := n.(*ast.Ident); ok && id.Name == name {
			return true
		}
	}
	return false
}

// firstName returns the first identifier in an expression. For a receiver type, that is the name of the type.
func firstName(e ast.Expr) string {
	for n := range ast.Preorder(e) {
		if id, ok := n.(*ast.Ident); ok {
			return id.Name
		}
	}
	return ""
}

// addReferences records everything that a declaration of from refers to.
func (g *graph) addReferences(from symbol, decl ast.Node, imports map[string]*pkg) {
	ast.Inspect(decl, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.GoStmt:
			if from != timeoutStarter {
				g.refer(from, goroutine)
			}
		case *ast.Ident:
			g.refer(from, symbol{from.pkg, n.Name})
		case *ast.Field: // its names declare, and do not refer
			g.addReferences(from, n.Type, imports)
			return false
		case *ast.SelectorExpr:
			var imported *pkg
			if id, ok := n.X.(*ast.Ident); ok {
				imported = imports[id.Name]
			}
			if imported != nil && imported.Module.Main {
				g.refer(from, symbol{imported.ImportPath, n.Sel.Name})
			} else if slices.Contains(starters, n.Sel.Name) || imported != nil && concurrentLibrary(imported) {
				g.refer(from, goroutine)
			}
			g.addReferences(from, n.X, imports)
			return false
		}
		return true
	})
}

func (g *graph) refer(from, to symbol) { g.referrers[to] = append(g.referrers[to], from) }

// mark adds s to marked, with every symbol that refers to it directly or indirectly.
func (g *graph) mark(s symbol, marked map[symbol]bool) {
	if marked[s] {
		return
	}
	marked[s] = true
	for _, referrer := range g.referrers[s] {
		g.mark(referrer, marked)
	}
}
