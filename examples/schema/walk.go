package main

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
)

// CoveragePoints lists the cases that a game's samples must cover: each field of each object, as in PlayingView.top, the
// absence of each optional field, and each value of each Enum, as in Role=neutral.
func (g Game) CoveragePoints() []string {
	var list []string
	for _, d := range g.documentDefinitions() {
		d.Type.coveragePoints(d.Name, func(point string) { list = append(list, point) })
	}
	return list
}

// Walk validates a document against the named definition and calls cover for each coverage point that it uses, including
// unknown fields of open objects. Anything else that the definition does not describe is an error.
func (g Game) Walk(name string, document []byte, cover func(point string)) error {
	var value any
	if err := json.Unmarshal(document, &value); err != nil {
		return err
	}
	d, ok := g.Definition(name)
	if !ok {
		return fmt.Errorf("there is no definition of %s", name)
	}
	return d.walk("", value, cover)
}

func (d *Definition) coveragePoints(string, func(string)) {} // listed under its own name
func (t Text) coveragePoints(string, func(string))        {}
func (t Integer) coveragePoints(string, func(string))     {}
func (t Real) coveragePoints(string, func(string))        {}
func (t Boolean) coveragePoints(string, func(string))     {}
func (t Const) coveragePoints(string, func(string))       {}
func (t Union) coveragePoints(string, func(string))       {}
func (t Versioned) coveragePoints(string, func(string))   {}

func (t Enum) coveragePoints(at string, add func(string)) {
	for _, v := range t {
		add(at + "=" + v.Text)
	}
}

func (t List) coveragePoints(at string, add func(string)) { t.Of.coveragePoints(at, add) }

func (o *Object) coveragePoints(at string, add func(string)) {
	for _, f := range o.Fields {
		add(at + "." + f.Name)
		if f.Optional {
			add(at + "." + f.Name + " left out")
		}
		f.Type.coveragePoints(at+"."+f.Name, add)
	}
}

func (t Either) coveragePoints(at string, add func(string)) {
	for _, part := range t {
		part.coveragePoints(at, add)
	}
}

func mismatchError(at string, value any) error {
	text, _ := json.Marshal(value)
	return fmt.Errorf("%s: not described: %s", at, text)
}

func (d *Definition) walk(_ string, value any, cover func(string)) error {
	return d.Type.walk(d.Name, value, cover)
}

func (t Text) walk(at string, value any, _ func(string)) error {
	if _, ok := value.(string); !ok {
		return mismatchError(at, value)
	}
	return nil
}

func (t Integer) walk(at string, value any, _ func(string)) error {
	if n, ok := value.(float64); !ok || n < float64(t.Min) || t.Max >= 0 && n > float64(t.Max) {
		return mismatchError(at, value)
	}
	return nil
}

func (t Real) walk(at string, value any, _ func(string)) error {
	if _, ok := value.(float64); !ok {
		return mismatchError(at, value)
	}
	return nil
}

func (t Boolean) walk(at string, value any, _ func(string)) error {
	if _, ok := value.(bool); !ok {
		return mismatchError(at, value)
	}
	return nil
}

func (t Const) walk(at string, value any, _ func(string)) error {
	if fmt.Sprint(value) != fmt.Sprint(t.Value) {
		return mismatchError(at, value)
	}
	return nil
}

func (t Enum) walk(at string, value any, cover func(string)) error {
	for _, v := range t {
		if value == any(v.Text) {
			cover(at + "=" + v.Text)
			return nil
		}
	}
	return mismatchError(at, value)
}

func (t List) walk(at string, value any, cover func(string)) error {
	list, ok := value.([]any)
	if !ok {
		return mismatchError(at, value)
	}
	for _, item := range list {
		if err := t.Of.walk(at, item, cover); err != nil {
			return err
		}
	}
	return nil
}

func (o *Object) walk(at string, value any, cover func(string)) error {
	object, ok := value.(map[string]any)
	if !ok {
		return mismatchError(at, value)
	}
	for name := range object {
		switch {
		case o.has(name):
		case o.Closed || slices.Contains(o.Absent, name): // null is never written
			return mismatchError(at+"."+name, object[name])
		default:
			cover(at + "." + name) // an unknown field, which CoveragePoints does not list
		}
	}
	for _, f := range o.Fields {
		value, present := object[f.Name]
		if !present {
			cover(at + "." + f.Name + " left out")
			continue
		}
		cover(at + "." + f.Name)
		if err := f.Type.walk(at+"."+f.Name, value, cover); err != nil {
			return err
		}
	}
	return nil
}

func (t Union) walk(at string, value any, cover func(string)) error {
	object, _ := value.(map[string]any)
	if d := t.variant(object); d != nil {
		return d.walk(at, value, cover)
	}
	return mismatchError(at, value)
}

// variant returns the definition with the object's tag, or nil. If several share the tag, their fields decide.
func (t Union) variant(object map[string]any) (found *Definition) {
	for _, d := range t.Of {
		o := d.Type.(*Object)
		hasOtherVariantField := slices.ContainsFunc(o.Absent, func(name string) bool { return object[name] != nil })
		if o.fieldType(t.Tag).walk("", object[t.Tag], func(string) {}) == nil {
			if !hasOtherVariantField {
				return d
			}
			found = cmp.Or(found, d)
		}
	}
	return found
}

func (t Either) walk(at string, value any, cover func(string)) error {
	for _, part := range t {
		if part.walk(at, value, cover) == nil {
			return nil
		}
	}
	return mismatchError(at, value)
}

func (t Versioned) walk(at string, value any, cover func(string)) error {
	object, ok := value.(map[string]any)
	if !ok {
		return mismatchError(at, value)
	}
	version := map[string]any{}
	rest := map[string]any{}
	for name, field := range object {
		if t.Version.Type.(*Object).has(name) {
			version[name] = field
		} else {
			rest[name] = field
		}
	}
	if err := t.Version.walk(at, version, cover); err != nil {
		return err
	}
	return t.Of.walk(at, rest, cover)
}
