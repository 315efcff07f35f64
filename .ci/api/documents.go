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
			d.define(name, document.Ref, sent[document.Ref])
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

// sent lists the input documents: three for each game, and the request of the JSON API. All others are outputs. A
// definition reachable from both is checked as both.
var sent = map[string]bool{"#/$defs/Action": true, "#/$defs/Rules": true, "#/$defs/Record": true, "#/$defs/Request": true}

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
	Others              *schema `json:"additionalProperties"`
	AllOf, AnyOf, OneOf []*schema
	Default             any  // the value if omitted on input; the engine always writes the field
	never               bool // the schema false, which matches nothing
}

func (s *schema) UnmarshalJSON(data []byte) error {
	s.never = string(data) == "false"
	if s.never {
		return nil
	}
	type members schema
	return json.Unmarshal(data, (*members)(s))
}

// values returns the literal values that a schema lists.
func (s *schema) values() []any {
	if s.Const != nil {
		return []any{s.Const}
	}
	return s.Enum
}

// parts returns the subschemas.
func (s *schema) parts() []*schema {
	return append(append(append([]*schema(nil), s.AllOf...), s.AnyOf...), s.OneOf...)
}

// description holds all files and the facts of the definitions visited so far.
type description struct {
	lines
	files map[string]file
	seen  map[string]bool
}

// find resolves a reference in a file.
func (d *description) find(in, ref string) (file, name string, s *schema) {
	if other, ok := strings.CutPrefix(ref, "urn:cardverse:rules:"); ok {
		in, _, _ = strings.Cut(other, ":")
	}
	name = ref[strings.LastIndex(ref, "/")+1:]
	return in, in + "." + name, d.files[in].Definitions[name]
}

// define adds the facts of a referenced definition, as an input if sent is true and as an output otherwise.
func (d *description) define(in, ref string, sent bool) (name string) {
	in, name, s := d.find(in, ref)
	if key := fmt.Sprint(name, sent); !d.seen[key] {
		d.seen[key] = true
		d.schema(in, name, s, sent)
	}
	return name
}

func (d *description) schema(in, name string, s *schema, sent bool) {
	if s.Ref != "" {
		d.add(name, "is %s", d.define(in, s.Ref, sent))
	}
	for _, v := range s.values() {
		d.add(name, "is %#v", v)
	}
	for _, part := range s.parts() {
		d.schema(in, name, part, sent)
	}
	if s.Items != nil {
		d.schema(in, name+"[]", s.Items, sent)
	}
	if s.Properties == nil {
		return
	}
	sent = sent && s.Others != nil && s.Others.never
	if sent { // otherwise it is an output that clients send back
		d.add(name, "needs %s", braces(s.Required))
	}
	for member, m := range s.Properties {
		if m.never {
			continue
		}
		kinds := d.kinds(in, m)
		if !sent {
			kinds = slices.DeleteFunc(kinds, func(kind string) bool { return kind == "null" }) // which is read, not written
			if len(kinds) == 0 {
				continue
			}
			if m.Default == nil && !slices.Contains(s.Required, member) {
				kinds = append(kinds, "nothing")
			}
			d.add(name+"."+member, "gives %s", braces(kinds))
		}
		for i := 0; sent && i < len(kinds); i++ {
			d.add(name+"."+member, "takes %s", kinds[i])
		}
		d.schema(in, name+"."+member, m, sent)
	}
}

// kinds returns the JSON types that a schema accepts, such as string and [integer].
func (d *description) kinds(in string, s *schema) (list []string) {
	switch {
	case s.Ref != "":
		in, _, s := d.find(in, s.Ref)
		return d.kinds(in, s)
	case s.Items != nil:
		for _, kind := range d.kinds(in, s.Items) {
			list = append(list, "["+kind+"]")
		}
		return list
	case s.Type != "":
		return []string{s.Type}
	}
	for _, v := range s.values() {
		list = append(list, map[string]string{"string": "string", "float64": "integer", "bool": "boolean"}[fmt.Sprintf("%T", v)])
	}
	for _, part := range s.parts() {
		list = append(list, d.kinds(in, part)...)
	}
	slices.Sort(list)
	return slices.Compact(list)
}

// route adds a server operation. A token is required unless the operation allows anonymous access.
func (d *description) route(in, name string, o *operation) {
	var needs []string
	for _, p := range o.Parameters {
		if p.Required {
			needs = append(needs, p.Name)
		}
		for _, kind := range d.kinds(in, p.Schema) {
			d.add(name+"?"+p.Name, "takes %s", kind)
		}
		d.schema(in, name+"?"+p.Name, p.Schema, true)
	}
	if len(o.Security) > 0 && !slices.ContainsFunc(o.Security, func(way map[string]any) bool { return len(way) == 0 }) {
		needs = append(needs, "token")
	}
	if o.RequestBody.Required {
		needs = append(needs, "body")
	}
	d.add(name, "needs %s", braces(needs))
	for kind, body := range o.RequestBody.Content {
		d.add(name, "takes %s", kind)
		d.schema(in, name+" body", body.Schema, true)
	}
	for code, answer := range o.Responses {
		for kind, body := range answer.Content {
			d.add(name, "answers %s with %s", code, kind)
			d.schema(in, name+" "+code, body.Schema, false)
		}
	}
}
