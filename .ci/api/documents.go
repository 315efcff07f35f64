package main

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// documents lists the server's routes and the fields and values of all JSON documents. Each name starts with its
// source: "server" for openapi.json, or the name of a JSON Schema.
func documents(root string) ([]string, error) {
	paths, err := filepath.Glob(filepath.Join(root, npmPackage, "[^.]*.schema.json"))
	if err != nil {
		return nil, err
	}
	d := description{files: map[string]file{}, seen: map[string]bool{}}
	for _, path := range append(paths, filepath.Join(root, "examples/server/api/openapi.json")) {
		data, err := os.ReadFile(path)
		if err != nil {
			return nil, err
		}
		var f file
		if err := json.Unmarshal(data, &f); err != nil {
			return nil, fmt.Errorf("%s: %w", path, err)
		}
		name := strings.TrimSuffix(filepath.Base(path), ".schema.json")
		if name == "openapi.json" {
			name, f.Definitions = "server", f.Components.Schemas
		}
		d.files[name] = f
	}
	for name, f := range d.files {
		for _, document := range f.AnyOf {
			d.define(name, document.Ref, inputDocuments[document.Ref])
		}
		for path, r := range f.Paths {
			for method, o := range map[string]*operation{"GET": r.Get, "PUT": r.Put, "POST": r.Post, "DELETE": r.Delete} {
				if o != nil {
					d.route(name, method+" "+path, o)
				}
			}
		}
	}
	return d.lines, nil
}

// inputDocuments lists the input documents: three for each game, and the request of the JSON API. All others are outputs. A
// definition reachable from both is checked as both.
var inputDocuments = map[string]bool{"#/$defs/Action": true, "#/$defs/Rules": true, "#/$defs/Record": true, "#/$defs/Request": true}

// file is a JSON Schema, with its documents in AnyOf, or an OpenAPI description, with its routes in Paths.
type file struct {
	AnyOf       []*schema
	Definitions map[string]*schema `json:"$defs"`
	Components  struct{ Schemas map[string]*schema }
	Paths       map[string]struct{ Get, Put, Post, Delete *operation }
}

type operation struct {
	Parameters []struct {
		Name, In string
		Required bool
		Schema   *schema
	}
	RequestBody struct {
		Required bool
		Content  content
	}
	Responses map[string]struct{ Content content }
	Security  []map[string]any
}

// content has a schema for each media type.
type content map[string]struct{ Schema *schema }

// schema is the structural part of a JSON Schema. Numeric and length bounds are ignored.
type schema struct {
	Ref                 string `json:"$ref"`
	Type                string
	Const               any
	Enum                []any
	Items               *schema
	Properties          map[string]*schema
	Required            []string
	Additional          *schema `json:"additionalProperties"`
	AllOf, AnyOf, OneOf []*schema
	Default             any  // the value if omitted on input; the engine always writes the field
	never               bool // the schema false, which matches nothing
}

func (s *schema) UnmarshalJSON(data []byte) error {
	s.never = string(data) == "false"
	if s.never || string(data) == "true" { // true is the empty schema
		return nil
	}
	type withoutMethods schema
	return json.Unmarshal(data, (*withoutMethods)(s))
}

// values returns the literal values that a schema lists.
func (s *schema) values() []any {
	if s.Const != nil {
		return []any{s.Const}
	}
	return s.Enum
}

func (s *schema) subschemas() []*schema {
	return slices.Concat(s.AllOf, s.AnyOf, s.OneOf)
}

// description holds all files and the facts of the definitions visited so far.
type description struct {
	lines
	files map[string]file
	seen  map[string]bool
}

// resolve resolves a reference in a file.
func (d *description) resolve(source, ref string) (file, name string, s *schema) {
	if other, ok := strings.CutPrefix(ref, "urn:cardverse:rules:"); ok {
		source, _, _ = strings.Cut(other, ":")
	}
	name = ref[strings.LastIndex(ref, "/")+1:]
	return source, source + "." + name, d.files[source].Definitions[name]
}

// define adds the facts of a referenced definition, as an input or as an output.
func (d *description) define(source, ref string, isInput bool) (name string) {
	source, name, s := d.resolve(source, ref)
	if key := fmt.Sprint(name, isInput); !d.seen[key] {
		d.seen[key] = true
		d.schema(source, name, s, isInput)
	}
	return name
}

// schema adds the facts of a schema and of all that it contains.
func (d *description) schema(source, name string, s *schema, isInput bool) {
	if s.Ref != "" {
		d.add(name, "is %s", d.define(source, s.Ref, isInput))
	}
	for _, v := range s.values() {
		d.add(name, "is %#v", v)
	}
	for _, part := range s.subschemas() {
		d.schema(source, name, part, isInput)
	}
	if s.Items != nil {
		d.schema(source, name+"[]", s.Items, isInput)
	}
	if s.Properties == nil {
		return
	}
	// An object that allows unknown fields is an output, even where clients send it back.
	isInput = isInput && s.Additional != nil && s.Additional.never
	if isInput {
		d.add(name, "needs %s", braces(s.Required))
	}
	for field, property := range s.Properties {
		if property.never {
			continue
		}
		jsonTypes := d.jsonTypes(source, property)
		if !isInput {
			jsonTypes = slices.DeleteFunc(jsonTypes, func(jsonType string) bool { return jsonType == "null" }) // the engine accepts null but never writes it
			if len(jsonTypes) == 0 {
				continue
			}
			if property.Default == nil && !slices.Contains(s.Required, field) {
				jsonTypes = append(jsonTypes, "nothing")
			}
			d.add(name+"."+field, "gives %s", braces(jsonTypes))
		} else {
			for _, jsonType := range jsonTypes {
				d.add(name+"."+field, "takes %s", jsonType)
			}
		}
		d.schema(source, name+"."+field, property, isInput)
	}
}

// jsonTypes returns the JSON types that a schema accepts, such as string and [integer].
func (d *description) jsonTypes(source string, s *schema) (list []string) {
	switch {
	case s.Ref != "":
		source, _, s := d.resolve(source, s.Ref)
		return d.jsonTypes(source, s)
	case s.Items != nil:
		for _, jsonType := range d.jsonTypes(source, s.Items) {
			list = append(list, "["+jsonType+"]")
		}
		return list
	case s.Type != "":
		return []string{s.Type}
	}
	for _, v := range s.values() {
		list = append(list, map[string]string{"string": "string", "float64": "integer", "bool": "boolean"}[fmt.Sprintf("%T", v)])
	}
	for _, part := range s.subschemas() {
		list = append(list, d.jsonTypes(source, part)...)
	}
	slices.Sort(list)
	return slices.Compact(list)
}

// route adds a server operation. A token is required unless the operation allows anonymous access.
func (d *description) route(source, name string, o *operation) {
	var needs []string
	for _, p := range o.Parameters {
		if p.Required {
			needs = append(needs, p.Name)
		}
		for _, jsonType := range d.jsonTypes(source, p.Schema) {
			d.add(name+"?"+p.Name, "takes %s", jsonType)
		}
		d.schema(source, name+"?"+p.Name, p.Schema, true)
	}
	if len(o.Security) > 0 && !slices.ContainsFunc(o.Security, func(requirement map[string]any) bool { return len(requirement) == 0 }) {
		needs = append(needs, "token")
	}
	if o.RequestBody.Required {
		needs = append(needs, "body")
	}
	d.add(name, "needs %s", braces(needs))
	for mediaType, body := range o.RequestBody.Content {
		d.add(name, "takes %s", mediaType)
		d.schema(source, name+" body", body.Schema, true)
	}
	for code, response := range o.Responses {
		for mediaType, body := range response.Content {
			d.add(name, "answers %s with %s", code, mediaType)
			d.schema(source, name+" "+code, body.Schema, false)
		}
	}
}
