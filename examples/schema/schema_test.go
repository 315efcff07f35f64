package main

import (
	"bytes"
	"encoding/json"
	"os"
	"strings"
	"sync"
	"testing"

	"github.com/santhosh-tekuri/jsonschema/v6"
	"github.com/stretchr/testify/require"
)

func TestFiles_UpToDate(t *testing.T) {
	files, err := Files()
	require.NoError(t, err)
	require.Len(t, files, 10)
	for _, f := range files {
		onDisk, err := os.ReadFile(f.Path)
		require.NoError(t, err)
		require.True(t, bytes.Equal(f.Data, onDisk), "%s is out of date: run go generate", f.Path)
	}
}

// validator validates documents against a game's generated schema file.
type validator struct {
	game     Game
	compiler *jsonschema.Compiler
	compiled map[string]*jsonschema.Schema
}

func newValidator(t testing.TB, g Game) *validator {
	compiler := jsonschema.NewCompiler()
	for _, g := range append(g.Imports, g) {
		data, err := os.ReadFile(outputDir + g.Name + ".schema.json")
		require.NoError(t, err)
		schema, err := jsonschema.UnmarshalJSON(bytes.NewReader(data))
		require.NoError(t, err)
		require.NoError(t, compiler.AddResource("urn:cardverse:rules:"+g.Name+":1", schema))
	}
	return &validator{g, compiler, map[string]*jsonschema.Schema{}}
}

// check validates a document as the definition of that name, or as any document if the name is empty.
func (v *validator) check(t testing.TB, name string, document []byte) error {
	schema, ok := v.compiled[name]
	if !ok {
		uri := "urn:cardverse:rules:" + v.game.Name + ":1"
		if name != "" {
			uri += "#/$defs/" + name
		}
		var err error
		schema, err = v.compiler.Compile(uri)
		require.NoError(t, err)
		v.compiled[name] = schema
	}
	value, err := jsonschema.UnmarshalJSON(bytes.NewReader(document))
	require.NoError(t, err, "%s", document)
	return schema.Validate(value)
}

var allSamples = sync.OnceValues(func() (map[string][]Sample, error) {
	all := map[string][]Sample{}
	for _, g := range All() {
		var err error
		if all[g.Name], err = g.Samples(); err != nil {
			return nil, err
		}
	}
	return all, nil
})

// samplesOf returns a game's samples, which are generated only once.
func samplesOf(t testing.TB, g Game) []Sample {
	all, err := allSamples()
	require.NoError(t, err)
	return all[g.Name]
}

// Definitions have unique names, and every definition and field is documented.
func TestDefinitions(t *testing.T) {
	for _, g := range All() {
		names := map[string]bool{}
		require.NotEmpty(t, g.Doc)
		for _, d := range g.definitions() {
			require.NotEmpty(t, d.Doc, d.Name)
			require.False(t, names[d.Name], "two definitions of %s", d.Name)
			names[d.Name] = true
			shape := d.Type
			if sized, ok := shape.(Sized); ok {
				shape = sized.Type
				for _, path := range sized.Lists {
					_, ok := fieldTypeAt(shape, path).(List)
					require.True(t, ok, "%s has no list %s", d.Name, path)
				}
			}
			if object, ok := shape.(*Object); ok {
				for _, f := range object.Fields {
					require.NotEmpty(t, f.Doc, "%s.%s", d.Name, f.Name)
				}
			}
		}
	}
}

// An editor shows a comment for each type of the plain reducers, and names SearchableView at each list that it widens.
func TestEditorComments(t *testing.T) {
	for _, g := range Games() {
		declarations, plain := string(g.TypeScript()), string(plainDeclarations(g))
		require.Equal(t, strings.Count(declarations, "\nexport "), strings.Count(plain, "*/\n  export type "), g.Name)
		require.Equal(t, strings.Count(declarations, ": SeatSearch"), strings.Count(declarations, " SearchableView."), g.Name)
	}
}

// Every definition in the generated schemas compiles. A sample matches the root schema and its own definition, but that
// of no other document.
func TestSchemas(t *testing.T) {
	for _, g := range All() {
		v := newValidator(t, g)
		for _, d := range g.definitions() {
			require.Error(t, v.check(t, d.Name, []byte("null")), d.Name)
		}
		samples := samplesOf(t, g)
		documents := map[string]int{}
		for _, s := range samples {
			documents[s.Name]++
			require.NoError(t, v.check(t, s.Name, []byte(s.Text)), s.Text)
			require.NoError(t, v.check(t, "", []byte(s.Text)), s.Text)
			for _, d := range g.Documents {
				if d.Name != s.Name {
					require.Error(t, v.check(t, d.Name, []byte(s.Text)), "also valid as %s: %s", d.Name, s.Text)
				}
			}
		}
		require.Len(t, documents, len(g.Documents))
		require.Error(t, v.check(t, "", []byte("{}")))
		require.True(t, json.Valid([]byte(samples[0].Text)))
	}
}
