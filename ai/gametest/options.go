package gametest

import (
	"iter"
	"os"
	"path/filepath"
	"reflect"
	"strings"
)

// Options yields the name of each exported integer or bool field of a rules
// struct, and a copy of usual with that field incremented or negated. Tests can
// range over it to cover new options automatically.
func Options[R any](usual R) iter.Seq2[string, R] {
	return func(yield func(string, R) bool) {
		for i := range reflect.TypeFor[R]().NumField() {
			r := usual
			v := reflect.ValueOf(&r).Elem()
			switch field := v.Field(i); {
			case !field.CanSet():
				continue
			case field.CanInt():
				field.SetInt(field.Int() + 1)
			case field.CanUint():
				field.SetUint(field.Uint() + 1)
			case field.Kind() == reflect.Bool:
				field.SetBool(!field.Bool())
			default:
				continue
			}
			if !yield(v.Type().Field(i).Name, r) {
				return
			}
		}
	}
}

// Undocumented lists the files of a package that do not mention an option from [Options]: doc.go, which should name it
// as in Rules.Cycle, and in testdata/conformance the README and the cases.
func Undocumented(t T, folder, name string, rules any) (missing []string) {
	t.Helper()
	for _, file := range []struct{ pattern, text string }{
		{"doc.go", "Rules." + name},
		{"testdata/conformance/README.md", "`" + strings.ToLower(name) + "`"},
		{"testdata/conformance/*.json", `"rules": ` + string(compact(t, rules))},
	} {
		found := false
		names, _ := filepath.Glob(filepath.Join(folder, file.pattern))
		for _, name := range names {
			text, err := os.ReadFile(name)
			found = found || err == nil && strings.Contains(string(text), file.text)
		}
		if !found {
			missing = append(missing, file.pattern)
		}
	}
	return missing
}
