package module_test

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// coreImports lists the packages that the core may import. None does I/O, reads the clock, draws random numbers, locks,
// reflects or formats.
var coreImports = []string{
	"bytes", "cmp", "errors", "iter", "math/bits", "slices", "strconv", "strings", "unicode/utf16", "unicode/utf8",
	modulePath + "/cards", modulePath + "/cards/game", modulePath + "/cards/internal/jsontext",
	modulePath + "/cards/internal/plain", modulePath + "/cards/notation",
}

// moreImports lists the additional imports allowed in particular files, by name or by directory/name. The packages fmt,
// io and encoding/xml are for methods that only fmt and encoding/xml call, so a program that uses neither does not link
// them. No file needs encoding/json.
var moreImports = map[string][]string{
	"format_json.go":      {modulePath + "/cards/wire"},
	"format_json_view.go": {modulePath + "/cards/wire"},

	"game/json.go":   {modulePath + "/cards/wire", "encoding/xml", "fmt"},
	"game/log.go":    {"fmt", "log/slog"},
	"redact.go":      {"encoding/xml", "fmt", "io"},
	"redact_sql.go":  {"database/sql/driver"},
	"redact_slog.go": {"fmt", "log/slog"},

	"format_encoders.go": {modulePath + "/cards/wire", "encoding/xml", "fmt"},
	"format_binary.go":   {modulePath + "/cards/compact"},
	"format_archive.go":  {modulePath + "/cards/archive", modulePath + "/cards/wire", "io"},

	"archive/archive.go": {modulePath + "/cards/internal/split", modulePath + "/cards/wire", "io"},
	"split/split.go":     {"io"},

	"core7/format_gostring.go":     {"fmt"},
	"president/format_gostring.go": {"fmt"},

	"core7/format_move.go":     {modulePath + "/core7/internal/movetext"},
	"president/format_move.go": {modulePath + "/president/internal/movetext"},
}

// TestPurity reports impure constructs in the core packages, with file and line; see impure.
func TestPurity(t *testing.T) {
	s := load(t)
	for _, name := range []string{
		"cards", "cards/game", "cards/internal/jsontext", "cards/internal/plain", "cards/notation", "cards/wire",
		"cards/archive", "cards/internal/split", "cards/compact",
		"core7", "core7/internal/movetext", "president", "president/internal/movetext",
	} {
		require.NotEmpty(t, s.files[modulePath+"/"+name], name)
		for _, file := range s.files[modulePath+"/"+name] {
			for _, fault := range s.impure(file) {
				t.Error(fault)
			}
		}
	}
}

// Only test files may import testify or rapid.
func TestImportersCompileNoTestLibrary(t *testing.T) {
	for _, files := range load(t).files {
		for _, file := range files {
			for _, spec := range file.Imports {
				require.NotRegexp(t, `^"(github.com/stretchr/testify|pgregory.net/rapid)\b`, spec.Path.Value, file.Name.Name)
			}
		}
	}
}

// impure lists the violations in a file of the core:
//
//   - an import that is not on the list
//   - a goroutine, a panic, the built-in print and println
//   - a loop over a map: its order is random
//   - floating-point numbers, which differ between machines
func (s *source) impure(file *ast.File) (faults []string) {
	fault := func(at ast.Node, what string) {
		faults = append(faults, s.fset.Position(at.Pos()).String()+": "+what)
	}
	dir, name := filepath.Split(s.fset.Position(file.Pos()).Filename)
	allowed := slices.Concat(coreImports, moreImports[name], moreImports[filepath.Base(dir)+"/"+name])
	for _, spec := range file.Imports {
		path, _ := strconv.Unquote(spec.Path.Value)
		if !slices.Contains(allowed, path) {
			fault(spec, "the core does not import "+path)
		}
	}
	ast.Inspect(file, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.GoStmt:
			fault(n, "the core starts no goroutine")
		case *ast.RangeStmt:
			if _, ok := s.typeOf(n.X).(*types.Map); ok {
				fault(n, "the order of a map is random")
			}
		case *ast.BasicLit:
			if n.Kind == token.FLOAT || n.Kind == token.IMAG {
				fault(n, "the core does not use floating-point numbers")
			}
		case *ast.Ident:
			switch object := s.info.Uses[n].(type) {
			case *types.Builtin:
				if slices.Contains([]string{"panic", "print", "println"}, n.Name) {
					fault(n, "the core does not "+n.Name)
				}
			case *types.TypeName:
				if basic, ok := object.Type().Underlying().(*types.Basic); ok && basic.Info()&(types.IsFloat|types.IsComplex) != 0 {
					fault(n, "the core does not use floating-point numbers")
				}
			}
		}
		return true
	})
	return faults
}

// TestPurityFinds checks that each kind of violation is reported on the right line, with no false positives.
func TestPurityFinds(t *testing.T) {
	const head = `package core
import "strings"
var table = map[int]int{}
func f(n int, list []int, own map[int]int) {
`
	for code, fault := range map[string]string{
		`go f(n, list, own)`:                   "goroutine",
		`panic("no")`:                          "panic",
		`(panic)(1)`:                           "panic",
		`println(1)`:                           "print",
		`for range own {}`:                     "map",
		`for k := range table { list[0] = k }`: "map",
		`n = int(1.5 * 2)`:                     "floating",
		`n = int(1e3)`:                         "floating",
		`var x float64; n = int(x)`:            "floating",
		`n = int(float32(n))`:                  "floating",
		`n = int(real(2i))`:                    "floating",

		`panic := func(int) {}; panic(1)`:                                                "",
		`own[1] = 2; clear(own); delete(own, 1); for i, v := range list { list[i] = v }`: "",
		`n = strings.Count("word", "o") / 2`:                                             "",
	} {
		requireFault(t, "code.go", head+code+"\n}\n", 5, fault)
	}
	for path, files := range map[string]string{ // the files that may import them
		"errors":              "state.go format_json.go redact.go redact_slog.go",
		modulePath + "/cards": "state.go format_json.go redact.go redact_slog.go",

		"fmt": "redact.go redact_slog.go", "io": "redact.go", modulePath + "/cards/wire": "format_json.go", "log/slog": "redact_slog.go",
		"encoding/json": "", "os": "", "time": "", "math/rand/v2": "", "sync": "", "unsafe": "", "reflect": "", "C": "",
		"math": "", "net/http": "", modulePath + "/core7": "", "testing": "",
	} {
		for _, name := range []string{"state.go", "format_json.go", "redact.go", "redact_slog.go"} {
			fault := path
			if slices.Contains(strings.Fields(files), name) {
				fault = ""
			}
			requireFault(t, name, "package core\n\nimport _ "+strconv.Quote(path)+"\n", 3, fault)
		}
	}
}

// requireFault asserts that code has violations only on the given line, each containing fault, or none if fault is
// empty.
func requireFault(t *testing.T, name, code string, line int, fault string) {
	t.Helper()
	s := newSource()
	file, err := parser.ParseFile(s.fset, name, code, parser.SkipObjectResolution)
	require.NoError(t, err, code)
	s.check("core", []*ast.File{file})
	faults := s.impure(file)
	require.Equal(t, fault != "", len(faults) > 0, "%s: %s", name, code)
	for _, found := range faults {
		require.Contains(t, found, fmt.Sprintf("%s:%d:", name, line), code)
		require.Contains(t, found, fault, code)
	}
}
