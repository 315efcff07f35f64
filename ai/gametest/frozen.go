package gametest

import (
	"encoding/json"
	"errors"
	"io/fs"
	"math/big"
	"os"
	"reflect"
	"strings"
)

// Frozen asserts that text is backward compatible with a golden file of names, numbers or documents that users depend
// on. Added lines and the changes that [Holds] allows are compatible, and are written to the file if update is set.
// Any other change, or a missing file, is written only if breaking is set.
func Frozen(t T, file, text string, update, breaking bool) {
	t.Helper()
	data, err := os.ReadFile(file)
	old := string(data)
	switch compatible := extends(strings.Split(old, "\n"), strings.Split(text, "\n")); {
	case errors.Is(err, fs.ErrNotExist) && !breaking:
		t.Fatalf("%s is missing. Restore it, or if it is new, create it by setting breaking (-break-compat).", file)
	case err != nil && !breaking:
		t.Fatalf("cannot read the golden file: %v", err)
	case old != text && !compatible && !breaking:
		t.Fatalf("%s changed incompatibly: this BREAKS stored records, positions or documents, or code that compares codes, names "+
			"and numbers.\nRevert the change, or give it a new version: of the text or JSON format if old data no longer parses "+
			"the same way, otherwise of the module. Then run with -break-compat to rewrite the file.\n%s", file, difference(old, text))
	case old != text && !update && !breaking:
		t.Fatalf("%s changed compatibly; run with -update to rewrite it.\n%s", file, difference(old, text))
	case old != text || err != nil:
		if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
			t.Fatalf("%v", err)
		}
	}
}

// extends reports whether now contains a compatible line for each old one, in order.
func extends(old, now []string) bool {
	for _, line := range now {
		if len(old) > 0 && Holds(old[0], line) {
			old = old[1:]
		}
	}
	return len(old) == 0
}

// Holds reports whether the line now is compatible with the line old. They must be equal, except that a JSON document
// at the end of the line may gain fields, and the text of a field named "message" may be reworded (but not emptied).
func Holds(old, now string) bool {
	if old == now {
		return true
	}
	at, to := strings.IndexByte(old, '{'), strings.IndexByte(now, '{')
	var was, is any
	return at >= 0 && to >= 0 && old[:at] == now[:to] && decodeExact(old[at:], &was) && decodeExact(now[to:], &is) && contains(is, was)
}

// decodeExact decodes a JSON document and reports whether it is valid. It keeps numbers as text, because a float64
// would hide a change in the low bits of a seed or a set of cards.
func decodeExact(document string, into *any) bool {
	dec := json.NewDecoder(strings.NewReader(document))
	dec.UseNumber()
	return json.Valid([]byte(document)) && dec.Decode(into) == nil
}

// sameNumber reports whether two JSON numbers have the same value, as 1 and 1.0 do.
func sameNumber(a, b json.Number) bool {
	if a == b {
		return true
	}
	x, okX := new(big.Rat).SetString(string(a))
	y, okY := new(big.Rat).SetString(string(b))
	return okX && okY && x.Cmp(y) == 0
}

// reworded reports whether two values of the named field are both nonempty message texts.
func reworded(name string, now, old any) bool {
	is, _ := now.(string)
	was, _ := old.(string)
	return name == "message" && is != "" && was != ""
}

// contains reports whether now equals old, apart from added fields and reworded messages.
func contains(now, old any) bool {
	switch old := old.(type) {
	case map[string]any:
		object, ok := now.(map[string]any)
		for name, value := range old {
			if field, found := object[name]; !found || !contains(field, value) && !reworded(name, field, value) {
				return false
			}
		}
		return ok
	case json.Number:
		number, ok := now.(json.Number)
		return ok && sameNumber(number, old)
	case []any:
		list, ok := now.([]any)
		if !ok || len(list) != len(old) {
			return false
		}
		for i := range old {
			if !contains(list[i], old[i]) {
				return false
			}
		}
		return true
	}
	return reflect.DeepEqual(now, old)
}
