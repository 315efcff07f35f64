// Command schema generates the JSON Schemas and TypeScript declarations of all JSON documents from one description in Go.
// Run it in this directory:
//
//	go generate
package main

//go:generate go run .

import (
	"fmt"
	"os"
)

// outputDir is the source directory of the npm package. The files must be there, because the package is built from the
// embed module alone.
const outputDir = "../embed/js/package/"

// File is a generated file. Path is relative to this directory.
type File struct {
	Path string
	Data []byte
}

// Files generates all files.
func Files() ([]File, error) {
	list := plainFiles()
	for _, g := range All() {
		schema, err := g.JSONSchema()
		if err != nil {
			return nil, err
		}
		list = append(list, File{outputDir + g.Name + ".schema.json", schema}, File{outputDir + g.Name + ".d.ts", g.TypeScript()})
	}
	samples, err := SamplesAsTypeScript(All())
	return append(list, File{"client/documents.ts", samples}), err
}

func main() {
	files, err := Files()
	for _, f := range files {
		if err == nil {
			err = os.WriteFile(f.Path, f.Data, 0o644)
		}
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}
