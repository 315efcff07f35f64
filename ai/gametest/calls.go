package gametest

import (
	"bytes"
	"cmp"
	"encoding/xml"
	"errors"
	"fmt"
	"go/ast"
	"go/token"
	"maps"
	"math"
	"math/rand/v2"
	"path"
	"reflect"
	"regexp"
	"runtime"
	"slices"
	"strings"

	"github.com/cardverse/rules/cards"
)

// fakeState is a fmt.State with every flag set and an extreme width and precision.
type fakeState struct{ bytes.Buffer }

func (*fakeState) Width() (int, bool)     { return -5, true }
func (*fakeState) Precision() (int, bool) { return 1 << 20, true }
func (*fakeState) Flag(int) bool          { return true }

// edgeCases are game-independent arguments, most of them invalid.
var edgeCases = listEdgeCases()

func listEdgeCases() (list []any) {
	for n := -128; n <= 127; n++ {
		list = append(list, cards.Seat(n))
	}
	for _, text := range []string{"", "null", "{}", "[]", `{"type":"play"`, `"\ud800"`, "\xff", `{"v":1e99}`} {
		list = append(list, text, []byte(text))
	}
	for _, n := range []int{math.MinInt, -1, 0, 1, 6, 7, 16, math.MaxInt} {
		list = append(list, n, int32(n), func(int) int { return n })
	}
	return append(list, []byte(nil), func(n int) int { return n }, (func(int) int)(nil), errors.New("another"), &fakeState{},
		(*xml.Encoder)(nil), new(xml.Decoder), xml.StartElement{},
		func(any) error { return nil }, func(any) error { return errors.New("not decoded") }, func([]byte) error { return nil })
}

// maxCalls limits the calls per function. Beyond it, arguments are sampled.
const maxCalls = 20_000

// Calls asserts that no input causes a panic. It calls each function in values,
// and every exported method of each value, with combinations of built-in edge
// cases and the arguments in extra (at most 20,000 per function). Returned
// iterators are both drained and stopped early.
//
// The extra list must contain a value for each game-specific parameter type, or
// Calls fails and names the function. A nil entry is used for interface
// parameters. For a nil pointer in values, only pointer-receiver methods other
// than Unmarshal methods are called. Use [Uncalled] to find omissions.
func Calls(t T, extra []any, values ...any) {
	t.Helper()
	pool := argumentPool{values: slices.Concat(extra, edgeCases), byType: map[reflect.Type][]reflect.Value{}}
	for _, value := range values {
		v := reflect.ValueOf(value)
		if v.Kind() == reflect.Func && !v.IsNil() {
			pkg, name := declarationOf(v)
			callWithCombinations(t, pool, assumedPackageName(pkg)+"."+name, func() reflect.Value { return v })
		}
		receiver := func() reflect.Value { return v }
		if v.Kind() != reflect.Pointer {
			receiver = func() reflect.Value {
				p := reflect.New(v.Type())
				p.Elem().Set(v)
				return p
			}
		}
		kind := receiver().Type()
		for i := range kind.NumMethod() {
			name := kind.Method(i).Name
			if receiver().IsNil() {
				if _, ok := kind.Elem().MethodByName(name); ok || strings.HasPrefix(name, "Unmarshal") {
					continue
				}
			}
			callWithCombinations(t, pool, fmt.Sprintf("%v.%s", kind, name), func() reflect.Value { return receiver().Method(i) })
		}
	}
}

// argumentPool contains the arguments that Calls may pass.
type argumentPool struct {
	values []any
	byType map[reflect.Type][]reflect.Value // a cache, because thousands of receivers have the same methods
}

// assignableTo returns the arguments for a parameter of the given type.
func (p argumentPool) assignableTo(parameter reflect.Type) []reflect.Value {
	args, cached := p.byType[parameter]
	if cached {
		return args
	}
	acceptsNil := parameter.Kind() == reflect.Interface && parameter != reflect.TypeFor[fmt.State]() // fmt never passes nil
	for _, x := range p.values {
		switch {
		case x == nil && acceptsNil:
			args = append(args, reflect.Zero(parameter))
		case x != nil && reflect.TypeOf(x).AssignableTo(parameter):
			args = append(args, reflect.ValueOf(x))
		}
	}
	p.byType[parameter] = args
	return args
}

// callWithCombinations calls a function with combinations of the available arguments. It obtains the function again for
// each call, so that a method always gets an unmodified receiver.
func callWithCombinations(t T, pool argumentPool, name string, function func() reflect.Value) {
	t.Helper()
	kind, total := function().Type(), 1
	choices, args := make([][]reflect.Value, kind.NumIn()), make([]reflect.Value, kind.NumIn())
	for i := range choices {
		choices[i] = pool.assignableTo(kind.In(i))
		if len(choices[i]) == 0 {
			t.Fatalf("no arguments for %s: add a %v to extra", name, kind.In(i))
			return
		}
		total = min(total*len(choices[i]), maxCalls+1)
	}
	random := rand.New(rand.NewPCG(1, 2))
	for n := range min(total, maxCalls) {
		if total > maxCalls {
			randomCombination(args, choices, random)
		} else {
			nthCombination(args, choices, n)
		}
		if recovered := call(function(), args); recovered != nil {
			list := make([]string, len(args))
			for i, arg := range args {
				list[i] = fmt.Sprintf("%+v", arg)
			}
			t.Fatalf("%s panics with (%s): %v", name, strings.Join(list, ", "), recovered)
			return
		}
	}
}

// nthCombination sets args to combination n of the choices. It reads n as a mixed-radix number with one digit per parameter.
func nthCombination(args []reflect.Value, choices [][]reflect.Value, n int) {
	for i, list := range choices {
		args[i] = freshReader(list[n%len(list)])
		n /= len(list)
	}
}

// randomCombination sets each of args to a random one of its choices.
func randomCombination(args []reflect.Value, choices [][]reflect.Value, random *rand.Rand) {
	for i, list := range choices {
		args[i] = freshReader(list[random.IntN(len(list))])
	}
}

// freshReader replaces a reader with a new one, because a call consumes it.
func freshReader(arg reflect.Value) reflect.Value {
	switch r := arg.Interface().(type) {
	case *strings.Reader:
		if r != nil {
			return reflect.ValueOf(new(*r))
		}
	case *xml.Decoder:
		return reflect.ValueOf(xml.NewDecoder(strings.NewReader("<Index>1</Index><Err>x</Err><")))
	}
	return arg
}

// call calls a function and returns its panic value, if any.
func call(function reflect.Value, args []reflect.Value) (recovered any) {
	defer func() { recovered = recover() }()
	results := []reflect.Value(nil)
	if function.Type().IsVariadic() {
		results = function.CallSlice(args)
	} else {
		results = function.Call(args)
	}
	for _, out := range results {
		drain(out, 1) // an iterator must be able to stop early
		if drain(out, maxElements) == maxElements {
			panic(fmt.Sprintf("iterator did not stop within %d elements: %v", maxElements, out.Type()))
		}
	}
	return nil
}

// maxElements is the number of elements at which an iterator counts as endless.
const maxElements = 1000

// drain reads up to limit elements from v, if it is an iterator, and returns their number.
func drain(v reflect.Value, limit int) int {
	if v.Kind() != reflect.Func || v.IsNil() {
		return 0
	}
	n := 0
	switch {
	case v.Type().CanSeq():
		for range v.Seq() {
			n++
			if n == limit {
				break
			}
		}
	case v.Type().CanSeq2():
		for range v.Seq2() {
			n++
			if n == limit {
				break
			}
		}
	}
	return n
}

// Uncalled lists the exported functions, and the exported types with exported methods, of the package in folder that
// are missing from values, the list passed to [Calls]. One instantiation covers a generic function or type.
func Uncalled(t T, folder string, values ...any) []string {
	t.Helper()
	files, err := parse(token.NewFileSet(), folder)
	if err != nil {
		t.Fatalf("%v", err)
		return nil
	}
	if len(files) == 0 && len(values) > 0 {
		t.Fatalf("no Go package in %s", folder)
		return nil
	}
	importPath := importPathOf(folder)
	called := map[string]bool{}
	for _, value := range values {
		pkg, name := declarationOf(reflect.ValueOf(value))
		if importPath == "" { // outside a module, only the package name is known
			pkg = assumedPackageName(pkg)
		}
		called[pkg+"."+name] = true
	}
	missing := map[string]bool{}
	for file, syntax := range files {
		pkg := cmp.Or(importPath, syntax.Name.Name)
		for _, decl := range syntax.Decls {
			f, ok := decl.(*ast.FuncDecl)
			if !ok || strings.HasSuffix(file, "_test.go") || !f.Name.IsExported() {
				continue
			}
			name, _, _ := strings.Cut(nameOf(f), ".")
			name, _, _ = strings.Cut(name, "[")
			if ast.IsExported(name) && !called[pkg+"."+name] {
				missing[name] = true
			}
		}
	}
	return slices.Sorted(maps.Keys(missing))
}

// declarationOf returns the import path and the name of a function, or of the type of a value, without type arguments.
func declarationOf(v reflect.Value) (importPath, name string) {
	kind := v.Type()
	if kind.Kind() == reflect.Func && kind.Name() == "" {
		symbol, _, _ := strings.Cut(runtime.FuncForPC(v.Pointer()).Name(), "[")
		parent, qualified := path.Split(symbol)
		element, name, _ := strings.Cut(qualified, ".")
		return parent + strings.ReplaceAll(element, "%2e", "."), name // a symbol escapes the dots in the last element
	}
	if kind.Kind() == reflect.Pointer {
		kind = kind.Elem()
	}
	name, _, _ = strings.Cut(kind.Name(), "[")
	return kind.PkgPath(), name
}

// assumedPackageName returns the conventional name of a package: the last element of its path, without a major version.
func assumedPackageName(importPath string) string {
	return path.Base(majorVersion.ReplaceAllString(importPath, ""))
}

var majorVersion = regexp.MustCompile(`[/.]v\d+$`)
