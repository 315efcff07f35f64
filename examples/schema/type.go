package main

import "slices"

// Type describes the allowed values of a JSON value. Each type renders itself as JSON Schema (jsonschema.go) and as
// TypeScript (typescript.go), and validates documents (walk.go).
type Type interface {
	schema() *node
	typeScript() string
	parts() []Type
	coveragePoints(at string, add func(point string))
	walk(at string, value any, cover func(point string)) error
}

// Definition is a named type. Other types refer to it by name.
type Definition struct {
	Name string
	Doc  string
	Type Type
}

// Text is a string that matches the regular expression Pattern, does not match Except, and has at most Max characters.
// Zero values impose no constraint.
type Text struct {
	Pattern, Except string
	Max             int
}

// Integer is an integer from Min to Max; a Max of -1 sets no bound.
type Integer struct{ Min, Max int }

// IntegerEnum is an integer from Min to Max, such as a seat, that TypeScript declares as a union of literals.
type IntegerEnum struct{ Integer }

// Real is any number.
type Real struct{}

// Boolean is true or false.
type Boolean struct{}

// Const is one value: a string, an int or a bool.
type Const struct{ Value any }

// Enum is one of a list of strings.
type Enum []Value

// Value is a string of an [Enum]. Its Doc may be empty.
type Value struct{ Text, Doc string }

// List is an array of Min to Max values; a Max of -1 sets no bound. If Unique is set, the values are distinct. No value
// listed in AtMost occurs more than Limit times.
type List struct {
	Of       Type
	Min, Max int
	Unique   bool
	AtMost   Enum
	Limit    int
}

// Object is a JSON object. Absent lists the fields of other variants of the same union.
//
// A closed object is input: it rejects unknown fields, and accepts null for an optional or absent one. An open object
// is output: it has no null or absent fields, but may gain new ones.
type Object struct {
	Fields  []Field
	Closed  bool
	Absent  []string
	Where   []Where
	Untyped []string // absent fields that TypeScript still declares, as optional and of type any

	Revisions []Revision // of a record or transcript, oldest first
}

// Revision is a revision of the official rules. A document names the latest one whose boolean Option its rules have. The
// first revision has no Option.
type Revision struct{ Name, Option string }

// Where gives the type of the field Name in a closed object whose field If equals the string Is.
type Where struct {
	If, Is string
	Name   string
	Type   Type
}

// Field is a field of an [Object].
type Field struct {
	Name     string
	Type     Type
	Doc      string
	Optional bool
	Default  any    // if set, the field is always written but optional in input, with this default
	Requires string // if set, another field that is required when this one is present
}

// Union is a discriminated union of objects. The discriminator is the field Tag, a [Const] or an [Enum] in each
// variant.
type Union struct {
	Tag string
	Of  []*Definition
}

// Either is one of several types.
type Either []Type

// Versioned is an object, or a union of objects, with an additional field defined by Version.
type Versioned struct{ Of, Version *Definition }

// Sized is an object whose lists have one value per seat. Its rules give the number of players, from Min to Max. Lists
// contains field paths, such as tags.players. A list that may otherwise be empty may still be empty.
type Sized struct {
	Type
	Min, Max int
	Lists    []string
}

func define(name, doc string, t Type) *Definition { return &Definition{name, doc, t} }

func required(name string, t Type, doc string) Field { return Field{Name: name, Type: t, Doc: doc} }

func optional(name string, t Type, doc string) Field {
	return Field{Name: name, Type: t, Doc: doc, Optional: true}
}

// defaulted returns a field that is always written but optional in input.
func defaulted(name string, t Type, defaultValue any, doc string) Field {
	return Field{Name: name, Type: t, Doc: doc, Default: defaultValue}
}

// openObject returns an object that may gain fields.
func openObject(fields ...Field) *Object { return &Object{Fields: fields} }

// closedObject returns an object that allows no other fields.
func closedObject(fields ...Field) *Object { return &Object{Fields: fields, Closed: true} }

// oneOf returns a union of objects. A field of only some variants is marked absent in the others.
func oneOf(tag string, of ...*Definition) Union {
	for _, d := range of {
		object := d.Type.(*Object)
		for _, other := range of {
			for _, f := range other.Type.(*Object).Fields {
				if !object.has(f.Name) {
					object.Absent = append(object.Absent, f.Name)
				}
			}
		}
		slices.Sort(object.Absent)
		object.Absent = slices.Compact(object.Absent)
	}
	return Union{tag, of}
}

func (o *Object) has(name string) bool { return o.fieldType(name) != nil }

// fieldType returns the type of a field, or nil if the object has no such field.
func (o *Object) fieldType(name string) Type {
	for _, f := range o.Fields {
		if f.Name == name {
			return f.Type
		}
	}
	return nil
}

func (d *Definition) parts() []Type { return []Type{d.Type} }
func (t Text) parts() []Type        { return nil }
func (t Integer) parts() []Type     { return nil }
func (t Real) parts() []Type        { return nil }
func (t Boolean) parts() []Type     { return nil }
func (t Const) parts() []Type       { return nil }
func (t Enum) parts() []Type        { return nil }
func (t List) parts() []Type        { return []Type{t.Of} }
func (t Either) parts() []Type      { return t }
func (t Versioned) parts() []Type   { return []Type{t.Of, t.Version} }
func (t Sized) parts() []Type       { return []Type{t.Type} }

func (o *Object) parts() []Type {
	var list []Type
	for _, f := range o.Fields {
		list = append(list, f.Type)
	}
	return list
}

func (t Union) parts() []Type {
	var list []Type
	for _, d := range t.Of {
		list = append(list, d)
	}
	return list
}
