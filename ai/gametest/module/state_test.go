package module_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// TestPackageState checks that no package of the module, including the examples, modifies a package-level variable or
// the memory that it refers to after initialization. Goroutines therefore share no hidden state.
func TestPackageState(t *testing.T) {
	for _, finding := range (&stateChecker{source: load(t), aliases: map[types.Object]bool{}}).find() {
		t.Error(finding)
	}
}

// stateChecker finds writes to package-level variables, direct or through aliases. It tracks aliases through variables,
// fields, parameters and results, across packages, but not through function values or interfaces.
type stateChecker struct {
	*source
	aliases  map[types.Object]bool // the objects that may refer to the memory of a package-level variable, and types that use sync
	changed  bool                  // the current pass has added an alias
	findings []string
}

// find propagates aliases to a fixed point, and returns the findings with their positions.
func (s *stateChecker) find() []string {
	for s.changed = true; s.changed; {
		s.changed, s.findings = false, nil
		for _, file := range slices.Concat(slices.Collect(maps.Values(s.files))...) {
			for _, declaration := range file.Decls {
				function, _ := declaration.(*ast.FuncDecl)
				ast.Inspect(declaration, func(n ast.Node) bool {
					// A command may declare types with locks, as long as no package-level variable has one. A library may not.
					if spec, ok := n.(*ast.TypeSpec); ok && function == nil && file.Name.Name == "main" {
						ast.Inspect(spec.Type, func(n ast.Node) bool {
							if syncPackage(s.info, n) != "" {
								s.mark(s.info.Defs[spec.Name])
							}
							return true
						})
						return false
					}
					if function == nil {
						s.checkLazyInit(n)
					}
					s.flow(n, function)
					s.checkWrites(n)
					return true
				})
			}
		}
	}
	return s.findings
}

func (s *stateChecker) report(at ast.Node, what string) {
	s.findings = append(s.findings, s.fset.Position(at.Pos()).String()+": "+what)
}

// checkLazyInit reports uses of sync and sync/atomic in package-level variables and their types, which imply later writes.
func (s *stateChecker) checkLazyInit(n ast.Node) {
	if name := syncPackage(s.info, n); name != "" {
		s.report(n, "package state that uses "+name+" is written after initialization")
	}
	if name, ok := n.(*ast.Ident); ok {
		if v, ok := s.info.Defs[name].(*types.Var); ok && s.usesSync(v.Type(), map[types.Type]bool{}) {
			s.report(n, "package state whose type uses sync is written after initialization")
		}
	}
}

// syncPackage returns the name of the package sync or sync/atomic if n refers to one.
func syncPackage(info *types.Info, n ast.Node) string {
	if name, ok := n.(*ast.Ident); ok {
		if pkg, ok := info.Uses[name].(*types.PkgName); ok && strings.HasPrefix(pkg.Imported().Path(), "sync") {
			return name.Name
		}
	}
	return ""
}

// usesSync reports whether a value of the type contains or refers to one of a type that was declared with sync.
func (s *stateChecker) usesSync(t types.Type, seen map[types.Type]bool) bool {
	if seen[t] {
		return false
	}
	seen[t] = true
	switch t := t.(type) {
	case interface{ Obj() *types.TypeName }:
		return s.aliases[t.Obj()] || s.usesSync(t.Obj().Type().Underlying(), seen)
	case interface{ Elem() types.Type }:
		return s.usesSync(t.Elem(), seen)
	case *types.Struct:
		return slices.ContainsFunc(slices.Collect(t.Fields()), func(field *types.Var) bool { return s.usesSync(field.Type(), seen) })
	}
	return false
}

// checkWrites reports any write to package state by n.
func (s *stateChecker) checkWrites(n ast.Node) {
	switch n := n.(type) {
	case *ast.AssignStmt:
		for _, expr := range n.Lhs {
			s.checkWrite(expr, n.Tok == token.DEFINE, false)
		}
	case *ast.IncDecStmt:
		s.checkWrite(n.X, false, false)
	case *ast.RangeStmt:
		s.checkWrite(n.Key, n.Tok != token.ASSIGN, false)
		s.checkWrite(n.Value, n.Tok != token.ASSIGN, false)
	case *ast.CallExpr:
		if len(n.Args) > 0 && slices.Contains(mutators, types.ExprString(n.Fun)) {
			s.checkWrite(n.Args[0], false, true)
		}
	}
}

// mutators lists the built-in and standard functions that may modify the memory of their first argument.
var mutators = []string{
	"append", "clear", "copy", "delete", "slices.Compact", "slices.Delete", "slices.DeleteFunc", "slices.Insert",
	"slices.Replace", "slices.Reverse", "slices.Sort", "slices.SortFunc", "slices.SortStableFunc", "sort.Slice",
	"sort.Strings", "maps.Copy", "maps.DeleteFunc",
}

func (s *stateChecker) checkWrite(expr ast.Expr, defined, indirect bool) {
	if expr != nil && !defined && s.isPackageState(expr, indirect) {
		s.report(expr, types.ExprString(expr)+" is package state")
	}
}

// isPackageState reports whether expr is part of a package-level variable, or of memory that one refers to. If indirect
// is set, it considers the memory that expr refers to as well.
func (s *stateChecker) isPackageState(expr ast.Expr, indirect bool) bool {
	for {
		var object types.Object
		inner := ast.Expr(nil)
		switch e := expr.(type) {
		case *ast.ParenExpr:
			inner = e.X
		case *ast.StarExpr:
			inner = e.X
		case *ast.IndexExpr:
			inner = e.X
		case *ast.SliceExpr:
			inner = e.X
		case *ast.SelectorExpr:
			inner, object = e.X, s.info.Uses[e.Sel]
		case *ast.Ident:
			object = s.info.Uses[e]
		case *ast.CallExpr:
			object = s.callee(e)
		}
		if v, ok := object.(*types.Var); ok && v.Pkg() != nil && v.Parent() == v.Pkg().Scope() {
			return true
		}
		if _, other := object.(*types.PkgName); other || indirect && s.aliases[object] {
			return true
		}
		if inner == nil {
			return false
		}
		switch s.typeOf(inner).(type) {
		case *types.Pointer, *types.Slice, *types.Map:
			indirect = true
		}
		expr = inner
	}
}

// callee returns the called function, or nil if it is not statically known.
func (s *stateChecker) callee(n *ast.CallExpr) types.Object {
	fun := ast.Unparen(n.Fun)
	if index, ok := fun.(*ast.IndexExpr); ok {
		fun = index.X
	}
	if selector, ok := fun.(*ast.SelectorExpr); ok {
		fun = selector.Sel
	}
	if name, ok := fun.(*ast.Ident); ok {
		if f, ok := s.info.Uses[name].(*types.Func); ok {
			return f.Origin()
		}
	}
	return nil
}

// flow marks the objects to which n passes a reference to package state.
func (s *stateChecker) flow(n ast.Node, function *ast.FuncDecl) {
	switch n := n.(type) {
	case *ast.AssignStmt:
		for i, target := range n.Lhs {
			s.assign(n.Rhs[min(i, len(n.Rhs)-1)], target)
		}
	case *ast.ValueSpec:
		for i, name := range n.Names {
			if len(n.Values) > 0 {
				s.assign(n.Values[min(i, len(n.Values)-1)], name)
			}
		}
	case *ast.RangeStmt:
		if n.Value != nil && mutable(s.info.TypeOf(n.Value)) && s.isPackageState(n.X, true) {
			s.markTarget(n.Value)
		}
	case *ast.ReturnStmt:
		for _, result := range n.Results {
			if function != nil && s.mayAlias(result) {
				s.mark(s.info.Defs[function.Name])
			}
		}
	case *ast.CompositeLit:
		if t, ok := s.typeOf(n).(*types.Struct); ok {
			for i, element := range n.Elts {
				if pair, ok := element.(*ast.KeyValueExpr); ok {
					s.assign(pair.Value, pair.Key)
				} else if s.mayAlias(element) {
					s.mark(t.Field(i))
				}
			}
		}
	case *ast.CallExpr:
		f, ok := s.callee(n).(*types.Func)
		if !ok {
			return
		}
		parameters := f.Signature().Params()
		for i, argument := range n.Args {
			if s.mayAlias(argument) && parameters.Len() > 0 {
				s.mark(parameters.At(min(i, parameters.Len()-1)))
			}
		}
		if method, ok := ast.Unparen(n.Fun).(*ast.SelectorExpr); ok && f.Signature().Recv() != nil {
			receiver := f.Signature().Recv()
			_, pointer := receiver.Type().(*types.Pointer)
			if _, already := s.typeOf(method.X).(*types.Pointer); pointer && !already {
				if s.isPackageState(method.X, false) {
					s.mark(receiver)
				}
			} else if s.mayAlias(method.X) {
				s.mark(receiver)
			}
		}
	}
}

func (s *stateChecker) assign(value, target ast.Expr) {
	if s.mayAlias(value) {
		s.markTarget(target)
	}
}

// markTarget marks the variable or field that an assignment to target modifies.
func (s *stateChecker) markTarget(target ast.Expr) {
	switch e := target.(type) {
	case *ast.Ident:
		s.mark(s.info.ObjectOf(e))
	case *ast.SelectorExpr:
		s.mark(s.info.Uses[e.Sel])
	case *ast.IndexExpr:
		s.markTarget(e.X)
	}
}

func (s *stateChecker) mark(object types.Object) {
	if object != nil && !s.aliases[object] {
		s.aliases[object], s.changed = true, true
	}
}

// mayAlias reports whether a value may refer to package state.
func (s *stateChecker) mayAlias(value ast.Expr) bool {
	switch e := ast.Unparen(value).(type) {
	case *ast.UnaryExpr:
		return e.Op == token.AND && s.isPackageState(e.X, false)
	case *ast.CompositeLit:
		return false // its fields are followed
	case *ast.SliceExpr:
		return mutable(s.info.TypeOf(e)) && s.isPackageState(e.X, true)
	default:
		return mutable(s.info.TypeOf(value)) && s.isPackageState(e, true)
	}
}

// mutable reports whether a value of the type refers to memory that can be changed through it.
func mutable(t types.Type) bool {
	if t == nil {
		return false
	}
	switch t := t.Underlying().(type) {
	case *types.Map, *types.Slice, *types.Pointer:
		return true
	case *types.Array:
		return mutable(t.Elem())
	case *types.Struct:
		for field := range t.Fields() {
			if mutable(field.Type()) {
				return true
			}
		}
	}
	return false
}

// The checker reports each kind of write on the right line, and has no false positives on similar code.
func TestStateChecker(t *testing.T) {
	const head = `
import "slices"
import "sync"
type box struct{ n int; list [3]int; more []int }
func (b *box) grow() { b.n++ }
func (b *box) size() int { return b.n }
var kept, table, all, word = box{}, map[int]int{}, []int{1}, "word"
var made = func() (b box) { b.grow(); return b }()
type memo struct{ known map[int]int }
func f(b box, list []int, own map[int]int, m *memo) {
`
	for code, want := range map[string]string{
		`kept = b`:                                           "kept",
		`kept.n = 1`:                                         "kept.n",
		`kept.list[1] += 2`:                                  "kept.list[1]",
		`(kept).n++`:                                         "(kept).n",
		`table[3] = 4`:                                       "table[3]",
		`b.n, all[0] = 1, 2`:                                 "all[0]",
		`for kept.n = range 3 {}`:                            "kept.n",
		`for _, all[0] = range list {}`:                      "all[0]",
		`func() { kept.n-- }()`:                              "kept.n",
		`p := &kept; p.n = 1`:                                "p.n",
		`p := &kept.list[1]; *p = 1`:                         "*p",
		`s := kept.list[:]; s[0] = 1`:                        "s[0]",
		`s := all[1:]; s[0] = 1`:                             "s[0]",
		`b = kept; b.more[0] = 1`:                            "b.more[0]",
		`m.known = table; m.known[1] = 2`:                    "m.known[1]",
		`m = &memo{table}; m.known[1] = 2`:                   "m.known[1]",
		`m = &memo{known: table}; clear(m.known)`:            "m.known",
		`for _, l := range [][]int{all} { _ = l }`:           "",
		`clear(table)`:                                       "table",
		`delete(table, 1)`:                                   "table",
		`copy(all, list)`:                                    "all",
		`list = append(all, 1)`:                              "all",
		`slices.Sort(all)`:                                   "all",
		`slices.Hidden = 1`:                                  "slices.Hidden",
		`}; func g(l []int) { l[0] = 1 }; func h() { g(all)`: "l[0]",
		`}; func g() []int { return all }; func h() { g()[0] = 1`:                                        "g()[0]",
		`}; func (m memo) at(n int) { m.known[n] = 1 }; var memos = memo{table}; func h() { memos.at(1)`: "m.known[n]",
		`}; var late = sync.OnceValue(made.size); func h() {`:                                            "sync",
		`}; var once sync.Once; func h() {`:                                                              "sync",
		`}; type lock struct{ m sync.Mutex }; func h() {`:                                                "sync",
		`}; type lock struct{ m sync.Mutex }; var locks = []struct{ l *lock }{}; func main() {`:          "sync",
		`}; type lock struct{ m sync.Mutex }; func g() *lock { return nil }; var l = g(); func main() {`: "sync",

		`}; type lock struct{ m sync.Mutex }; func main() { var l lock; _ = l`:                "",
		`b = kept; b.n = kept.size() + table[1] + len(word[1:]) + made.n; b.grow()`:           "",
		`list = append(list, kept.list[1:]...); for _, n := range kept.list[:2] { b.n += n }`: "",
		`kept := b; kept.n = 1; p := &kept; p.size()`:                                         "",
		`all := list; all[0] = 1; list = append(list, all...); s := list[1:]; copy(s, all)`:   "",
		`p := &kept; b.n = p.n + p.size(); p = &b; m.known = own; m.known[1] = 2`:             "",
		`var once sync.Once; once.Do(func() {}); slices.Contains(all, 1)`:                     "",
	} {
		s := &stateChecker{source: newSource(), aliases: map[types.Object]bool{}}
		clause := "package core"
		if strings.Contains(code, "func main") {
			clause = "package main"
		}
		file, err := parser.ParseFile(s.fset, "code.go", clause+head+code+"\n}\n", parser.SkipObjectResolution)
		require.NoError(t, err, code)
		s.check("core", []*ast.File{file})
		findings := s.find()
		if want == "" {
			require.Empty(t, findings, code)
			continue
		}
		require.NotEmpty(t, findings, code)
		for _, found := range findings {
			require.Contains(t, found, "code.go:11:", code)
			require.Contains(t, found, want, code)
		}
	}
}
