package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"go/ast"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// eachModule concatenates the lines that read returns for each Go module under root.
func eachModule(root string, read func(dir string) (lines, error)) ([]string, error) {
	nested, err := filepath.Glob(filepath.Join(root, "examples/*/go.mod"))
	if err != nil {
		return nil, err
	}
	var all []string
	for _, mod := range append(nested, filepath.Join(root, "go.mod")) {
		list, err := read(filepath.Dir(mod))
		if err != nil {
			return nil, err
		}
		all = append(all, list...)
	}
	return all, nil
}

// names lists the importable names of all modules: functions, types with their fields and methods, constants with their
// values, and variables. Parameter names are omitted and type parameters are numbered, because both may be renamed.
func names(root string) ([]string, error) {
	return eachModule(root, func(dir string) (lines, error) { return moduleNames(root, dir) })
}

func moduleNames(root, dir string) (lines, error) {
	prefix, err := filepath.Rel(root, dir)
	if err != nil {
		return nil, err
	}
	listed, err := goList(dir, "-deps", "-export", "./...")
	if err != nil {
		return nil, err
	}
	exports := map[string]string{}
	for _, p := range listed {
		exports[p.ImportPath] = p.Export
	}
	from := importer.ForCompiler(token.NewFileSet(), "gc", func(path string) (io.ReadCloser, error) {
		return os.Open(exports[path])
	})
	var list lines
	for _, p := range listed {
		internal := slices.Contains(strings.Split(p.ImportPath, "/"), "internal")
		if p.DepOnly || p.Name == "main" || internal || len(p.GoFiles) == 0 {
			continue
		}
		pkg, err := from.Import(p.ImportPath)
		if err != nil {
			return nil, err
		}
		for _, name := range pkg.Scope().Names() {
			if object := pkg.Scope().Lookup(name); object.Exported() {
				list.object(path.Join(filepath.ToSlash(prefix), strings.TrimPrefix(p.ImportPath, p.Module.Path))+"."+name, object)
			}
		}
	}
	return list, nil
}

// listed is a package as go list describes it.
type listed struct {
	ImportPath, Export, Name, Dir string
	GoFiles, Imports              []string
	DepOnly                       bool
	Module                        struct{ Path string }
}

func goList(dir string, args ...string) ([]listed, error) {
	cmd := exec.Command("go", append([]string{"list", "-json=ImportPath,Export,Name,Dir,GoFiles,Imports,DepOnly,Module"}, args...)...)
	cmd.Dir = dir
	data, err := cmd.Output()
	if err != nil {
		return nil, failed(cmd, err)
	}
	var list []listed
	for decoder := json.NewDecoder(strings.NewReader(string(data))); ; {
		var p listed
		if err := decoder.Decode(&p); err == io.EOF {
			return list, nil
		} else if err != nil {
			return nil, err
		}
		list = append(list, p)
	}
}

// failed adds what a command has printed to its error.
func failed(cmd *exec.Cmd, err error) error {
	var exit *exec.ExitError
	if errors.As(err, &exit) {
		return fmt.Errorf("%v in %s: %w\n%s", cmd, cmd.Dir, err, exit.Stderr)
	}
	return err
}

func (l *lines) object(name string, object types.Object) {
	switch o := object.(type) {
	case *types.Const:
		l.add(name, "const %s = %s", text(o.Type(), nil), o.Val().ExactString())
	case *types.Var:
		l.add(name, "var %s", text(o.Type(), nil))
	case *types.Func:
		l.add(name, "%s", signature(o.Signature(), o.Signature().TypeParams()))
	case *types.TypeName:
		switch t := o.Type().(type) {
		case *types.Alias:
			l.add(name, "type%s = %s", parameters(t.TypeParams()), text(t.Rhs(), t.TypeParams()))
		case *types.Named:
			l.named(name, t)
		}
	}
}

// named adds the facts of a named type. Comparability is a separate fact.
func (l *lines) named(name string, t *types.Named) {
	free := t.TypeParams()
	kind := "struct"
	switch under := t.Underlying().(type) {
	case *types.Interface:
		l.add(name, "type%s interface", parameters(free))
		l.methods(name, under, free)
		return
	case *types.Struct:
		for field := range under.Fields() {
			if field.Exported() {
				l.add(name+"."+field.Name(), "field %s", text(field.Type(), free))
			}
		}
	default:
		kind = text(under, free)
	}
	l.add(name, "type%s %s", parameters(free), kind)
	if kind == "struct" && types.Comparable(t) {
		l.add(name, "comparable")
	}
	values := types.NewMethodSet(t)
	for method := range types.NewMethodSet(types.NewPointer(t)).Methods() {
		f := method.Obj().(*types.Func)
		if !f.Exported() {
			continue
		}
		how := "method"
		if values.Lookup(f.Pkg(), f.Name()) == nil {
			how = "pointer method"
		}
		l.add(name+"."+f.Name(), "%s%s", how, strings.TrimPrefix(signature(f.Signature(), f.Signature().RecvTypeParams()), "func"))
	}
}

// methods adds the methods of an interface. If all are exported, other packages can implement it, so the set must not
// grow.
func (l *lines) methods(name string, i *types.Interface, free *types.TypeParamList) {
	var needs []string
	open := true
	for f := range i.Methods() {
		if !f.Exported() {
			open = false
			continue
		}
		needs = append(needs, f.Name())
		l.add(name+"."+f.Name(), "method%s", strings.TrimPrefix(signature(f.Signature(), free), "func"))
	}
	if i.IsComparable() {
		needs = append(needs, "==")
	}
	if open {
		l.add(name, "needs %s", braces(needs))
	}
}

// parameters writes type parameters as they are declared.
func parameters(free *types.TypeParamList) string {
	if free.Len() == 0 {
		return ""
	}
	var list []string
	for p := range free.TypeParams() {
		list = append(list, fmt.Sprintf("$%d %s", p.Index(), text(p.Constraint(), free)))
	}
	return "[" + strings.Join(list, ", ") + "]"
}

func signature(s *types.Signature, free *types.TypeParamList) string {
	plain := types.NewSignatureType(nil, nil, nil, s.Params(), s.Results(), s.Variadic())
	return "func" + parameters(s.TypeParams()) + strings.TrimPrefix(text(plain, free), "func")
}

// resultName matches the names that the compiler gives to the results of a function with a range-over-func loop.
var resultName = regexp.MustCompile(`#rv\d+ `)

// text writes a type without the names of parameters, and with $0, $1 and so on for the type parameters.
func text(t types.Type, free *types.TypeParamList) string {
	full := resultName.ReplaceAllString(types.TypeString(t, (*types.Package).Name), "")
	expr, err := parser.ParseExpr(full)
	if err != nil {
		return full // as "untyped int"
	}
	ast.Inspect(expr, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.SelectorExpr:
			return false // the name of a package and a name in it
		case *ast.FuncType:
			for _, list := range []*ast.FieldList{n.Params, n.Results} {
				for i := 0; list != nil && i < len(list.List); i++ {
					list.List[i].Names = nil
				}
			}
		case *ast.Ident:
			for p := range free.TypeParams() {
				if n.Name == p.Obj().Name() {
					n.Name = fmt.Sprintf("$%d", p.Index())
				}
			}
		}
		return true
	})
	return types.ExprString(expr)
}
