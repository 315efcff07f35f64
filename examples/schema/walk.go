package main

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
)

// Places lists the coverage points of a game's documents: each field of each object, as in PlayingView.top, the absence
// of each optional field, and each value of each Enum, as in Role=neutral.
func (g Game) Places() []string {
	var list []string
	for _, d := range g.described() {
		d.Type.places(d.Name, func(place string) { list = append(list, place) })
	}
	return list
}

// Walk validates a document against the named definition and calls seen for each coverage point that it uses, including
// unknown fields of open objects. Anything else that the definition does not describe is an error.
func (g Game) Walk(name string, document []byte, seen func(place string)) error {
	var value any
	if err := json.Unmarshal(document, &value); err != nil {
		return err
	}
	d, ok := g.Definition(name)
	if !ok {
		return fmt.Errorf("there is no definition of %s", name)
	}
	return d.walk("", value, seen)
}

func (d *Definition) places(string, func(string)) {} // listed under its own name
func (t Text) places(string, func(string))        {}
func (t Whole) places(string, func(string))       {}
func (t Real) places(string, func(string))        {}
func (t Flag) places(string, func(string))        {}
func (t Const) places(string, func(string))       {}
func (t Union) places(string, func(string))       {}
func (t Versioned) places(string, func(string))   {}

func (t Enum) places(at string, add func(string)) {
	for _, v := range t {
		add(at + "=" + v.Text)
	}
}

func (t List) places(at string, add func(string)) { t.Of.places(at, add) }

func (o *Object) places(at string, add func(string)) {
	for _, m := range o.Members {
		add(at + "." + m.Name)
		if m.Optional {
			add(at + "." + m.Name + " left out")
		}
		m.Type.places(at+"."+m.Name, add)
	}
}

func (t Either) places(at string, add func(string)) {
	for _, part := range t {
		part.places(at, add)
	}
}

func wrong(at string, value any) error {
	text, _ := json.Marshal(value)
	return fmt.Errorf("%s: not described: %s", at, text)
}

func (d *Definition) walk(_ string, value any, seen func(string)) error {
	return d.Type.walk(d.Name, value, seen)
}

func (t Text) walk(at string, value any, _ func(string)) error {
	if _, ok := value.(string); !ok {
		return wrong(at, value)
	}
	return nil
}

func (t Whole) walk(at string, value any, _ func(string)) error {
	if n, ok := value.(float64); !ok || n < float64(t.Min) || t.Max >= 0 && n > float64(t.Max) {
		return wrong(at, value)
	}
	return nil
}

func (t Real) walk(at string, value any, _ func(string)) error {
	if _, ok := value.(float64); !ok {
		return wrong(at, value)
	}
	return nil
}

func (t Flag) walk(at string, value any, _ func(string)) error {
	if _, ok := value.(bool); !ok {
		return wrong(at, value)
	}
	return nil
}

func (t Const) walk(at string, value any, _ func(string)) error {
	if fmt.Sprint(value) != fmt.Sprint(t.Value) {
		return wrong(at, value)
	}
	return nil
}

func (t Enum) walk(at string, value any, seen func(string)) error {
	for _, v := range t {
		if value == any(v.Text) {
			seen(at + "=" + v.Text)
			return nil
		}
	}
	return wrong(at, value)
}

func (t List) walk(at string, value any, seen func(string)) error {
	list, ok := value.([]any)
	if !ok {
		return wrong(at, value)
	}
	for _, item := range list {
		if err := t.Of.walk(at, item, seen); err != nil {
			return err
		}
	}
	return nil
}

func (o *Object) walk(at string, value any, seen func(string)) error {
	object, ok := value.(map[string]any)
	if !ok {
		return wrong(at, value)
	}
	for name := range object {
		switch {
		case o.has(name):
		case o.Closed || slices.Contains(o.Absent, name): // null is never written
			return wrong(at+"."+name, object[name])
		default:
			seen(at + "." + name) // an unknown field, which Places does not list
		}
	}
	for _, m := range o.Members {
		value, there := object[m.Name]
		if !there {
			seen(at + "." + m.Name + " left out")
			continue
		}
		seen(at + "." + m.Name)
		if err := m.Type.walk(at+"."+m.Name, value, seen); err != nil {
			return err
		}
	}
	return nil
}

func (t Union) walk(at string, value any, seen func(string)) error {
	object, _ := value.(map[string]any)
	if d := t.variant(object); d != nil {
		return d.walk(at, value, seen)
	}
	return wrong(at, value)
}

// variant returns the definition with the object's tag, or nil. If several share the tag, their fields decide.
func (t Union) variant(object map[string]any) (found *Definition) {
	for _, d := range t.Of {
		o := d.Type.(*Object)
		foreign := slices.ContainsFunc(o.Absent, func(name string) bool { return object[name] != nil })
		if o.member(t.Tag).walk("", object[t.Tag], func(string) {}) == nil {
			if !foreign {
				return d
			}
			found = cmp.Or(found, d)
		}
	}
	return found
}

func (t Either) walk(at string, value any, seen func(string)) error {
	for _, part := range t {
		if part.walk(at, value, seen) == nil {
			return nil
		}
	}
	return wrong(at, value)
}

func (t Versioned) walk(at string, value any, seen func(string)) error {
	object, ok := value.(map[string]any)
	if !ok {
		return wrong(at, value)
	}
	version := map[string]any{}
	rest := map[string]any{}
	for name, member := range object {
		if t.Version.Type.(*Object).has(name) {
			version[name] = member
		} else {
			rest[name] = member
		}
	}
	if err := t.Version.walk(at, version, seen); err != nil {
		return err
	}
	return t.Of.walk(at, rest, seen)
}
