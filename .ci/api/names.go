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

// exportedGoNames lists the importable names of all modules: functions, types with their fields and methods, constants with their
// values, and variables. Parameter names are omitted and type parameters are numbered, because both may be renamed.
func exportedGoNames(root string) ([]string, error) {
	return eachModule(root, func(dir string) (lines, error) { return moduleNames(root, dir) })
}

func moduleNames(root, dir string) (lines, error) {
	prefix, err := filepath.Rel(root, dir)
	if err != nil {
		return nil, err
	}
	packages, err := goList(dir, "-deps", "-export", "./...")
	if err != nil {
		return nil, err
	}
	exports := map[string]string{}
	for _, p := range packages {
		exports[p.ImportPath] = p.Export
	}
	imports := importer.ForCompiler(token.NewFileSet(), "gc", func(path string) (io.ReadCloser, error) {
		return os.Open(exports[path])
	})
	var list lines
	for _, p := range packages {
		internal := slices.Contains(strings.Split(p.ImportPath, "/"), "internal")
		if p.DepOnly || p.Name == "main" || internal || len(p.GoFiles) == 0 {
			continue
		}
		pkg, err := imports.Import(p.ImportPath)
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

// listedPackage is a package as go list describes it.
type listedPackage struct {
	ImportPath, Export, Name, Dir string
	GoFiles, Imports              []string
	DepOnly                       bool
	Module                        struct{ Path string }
}

func goList(dir string, args ...string) ([]listedPackage, error) {
	cmd := exec.Command("go", append([]string{"list", "-json=ImportPath,Export,Name,Dir,GoFiles,Imports,DepOnly,Module"}, args...)...)
	cmd.Dir = dir
	data, err := cmd.Output()
	if err != nil {
		return nil, withStderr(cmd, err)
	}
	var list []listedPackage
	for decoder := json.NewDecoder(strings.NewReader(string(data))); ; {
		var p listedPackage
		if err := decoder.Decode(&p); err == io.EOF {
			return list, nil
		} else if err != nil {
			return nil, err
		}
		list = append(list, p)
	}
}

// withStderr adds a command's standard error output to err.
func withStderr(cmd *exec.Cmd, err error) error {
	var exit *exec.ExitError
	if errors.As(err, &exit) {
		return fmt.Errorf("%v in %s: %w\n%s", cmd, cmd.Dir, err, exit.Stderr)
	}
	return err
}

func (l *lines) object(name string, object types.Object) {
	switch o := object.(type) {
	case *types.Const:
		l.add(name, "const %s = %s", formatType(o.Type(), nil), o.Val().ExactString())
	case *types.Var:
		l.add(name, "var %s", formatType(o.Type(), nil))
	case *types.Func:
		l.add(name, "%s", formatSignature(o.Signature(), o.Signature().TypeParams()))
	case *types.TypeName:
		switch t := o.Type().(type) {
		case *types.Alias:
			l.add(name, "type%s = %s", formatTypeParams(t.TypeParams()), formatType(t.Rhs(), t.TypeParams()))
		case *types.Named:
			l.named(name, t)
		}
	}
}

// named adds the facts of a named type. Comparability is a separate fact.
func (l *lines) named(name string, t *types.Named) {
	typeParams := t.TypeParams()
	kind := "struct"
	switch underlying := t.Underlying().(type) {
	case *types.Interface:
		l.add(name, "type%s interface", formatTypeParams(typeParams))
		l.methods(name, underlying, typeParams)
		return
	case *types.Struct:
		for field := range underlying.Fields() {
			if field.Exported() {
				l.add(name+"."+field.Name(), "field %s", formatType(field.Type(), typeParams))
			}
		}
	default:
		kind = formatType(underlying, typeParams)
	}
	l.add(name, "type%s %s", formatTypeParams(typeParams), kind)
	if kind == "struct" && types.Comparable(t) {
		l.add(name, "comparable")
	}
	valueMethods := types.NewMethodSet(t)
	for method := range types.NewMethodSet(types.NewPointer(t)).Methods() {
		f := method.Obj().(*types.Func)
		if !f.Exported() {
			continue
		}
		label := "method"
		if valueMethods.Lookup(f.Pkg(), f.Name()) == nil {
			label = "pointer method"
		}
		l.add(name+"."+f.Name(), "%s%s", label, strings.TrimPrefix(formatSignature(f.Signature(), f.Signature().RecvTypeParams()), "func"))
	}
}

// methods adds the methods of an interface. If all are exported, other packages can implement it, so the set must not
// grow.
func (l *lines) methods(name string, i *types.Interface, typeParams *types.TypeParamList) {
	var needs []string
	implementable := true
	for f := range i.Methods() {
		if !f.Exported() {
			implementable = false
			continue
		}
		needs = append(needs, f.Name())
		l.add(name+"."+f.Name(), "method%s", strings.TrimPrefix(formatSignature(f.Signature(), typeParams), "func"))
	}
	if i.IsComparable() {
		needs = append(needs, "==")
	}
	if implementable {
		l.add(name, "needs %s", braces(needs))
	}
}

// formatTypeParams formats type parameters as they are declared.
func formatTypeParams(typeParams *types.TypeParamList) string {
	if typeParams.Len() == 0 {
		return ""
	}
	var list []string
	for p := range typeParams.TypeParams() {
		list = append(list, fmt.Sprintf("$%d %s", p.Index(), formatType(p.Constraint(), typeParams)))
	}
	return "[" + strings.Join(list, ", ") + "]"
}

func formatSignature(s *types.Signature, typeParams *types.TypeParamList) string {
	plain := types.NewSignatureType(nil, nil, nil, s.Params(), s.Results(), s.Variadic())
	return "func" + formatTypeParams(s.TypeParams()) + strings.TrimPrefix(formatType(plain, typeParams), "func")
}

// resultName matches the names that the compiler gives to the results of a function with a range-over-func loop.
var resultName = regexp.MustCompile(`#rv\d+ `)

// formatType formats a type without the names of parameters, and with $0, $1 and so on for the type parameters.
func formatType(t types.Type, typeParams *types.TypeParamList) string {
	full := resultName.ReplaceAllString(types.TypeString(t, (*types.Package).Name), "")
	expr, err := parser.ParseExpr(full)
	if err != nil {
		return full // such as "untyped int"
	}
	ast.Inspect(expr, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.SelectorExpr:
			return false // a qualified name is never a type parameter
		case *ast.FuncType:
			for _, list := range []*ast.FieldList{n.Params, n.Results} {
				for i := 0; list != nil && i < len(list.List); i++ {
					list.List[i].Names = nil
				}
			}
		case *ast.Ident:
			for p := range typeParams.TypeParams() {
				if n.Name == p.Obj().Name() {
					n.Name = fmt.Sprintf("$%d", p.Index())
				}
			}
		}
		return true
	})
	return types.ExprString(expr)
}
