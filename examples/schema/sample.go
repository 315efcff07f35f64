package main

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
)

// Sample is an encoded document with the name of its definition.
type Sample struct {
	Name string
	Text string
}

// maxMatches is the maximum number of matches played to cover the schema.
const maxMatches = 200

// Samples returns a deterministic set of documents that covers the schema, preferring short ones.
func (g Game) Samples() ([]Sample, error) {
	pick := rand.New(rand.NewPCG(7, 7)).IntN
	missing := map[string]bool{}
	for _, point := range g.CoveragePoints() {
		missing[point] = true
	}
	var all []Sample
	for range maxMatches {
		for d := range g.Match(pick) {
			text, err := json.Marshal(d.Value)
			if err != nil {
				return nil, err
			}
			all = append(all, Sample{d.Name, string(text)})
			if err := g.Walk(d.Name, text, func(point string) { delete(missing, point) }); err != nil {
				return nil, err
			}
		}
		if len(missing) == 0 {
			return g.shortest(all)
		}
	}
	return nil, fmt.Errorf("%s: no match has %q", g.Name, slices.Sorted(maps.Keys(missing)))
}

// shortest keeps the documents that cover something that no shorter one does.
func (g Game) shortest(all []Sample) ([]Sample, error) {
	slices.SortStableFunc(all, func(a, b Sample) int { return cmp.Compare(len(a.Text), len(b.Text)) })
	seen := map[string]bool{}
	var list []Sample
	for _, s := range all {
		before := len(seen)
		if err := g.Walk(s.Name, []byte(s.Text), func(point string) { seen[point] = true }); err != nil {
			return nil, err
		}
		if len(seen) > before {
			list = append(list, s)
		}
	}
	return list, nil
}

// SamplesAsTypeScript writes the samples of the games as TypeScript, so that a compiler compares them with the declarations.
func SamplesAsTypeScript(games []Game) ([]byte, error) {
	var out strings.Builder
	fmt.Fprintf(&out, "// %s\n\n", generated)
	comment(&out, "// ", "Documents that together use everything that is described: the compiler compares them with the "+
		"declarations, in which no member may be missing and none may be unknown.")
	out.WriteByte('\n')
	for _, g := range games {
		fmt.Fprintf(&out, "import type * as %s from \"../%s.js\";\n", g.Name, outputDir+g.Name)
	}
	for _, g := range games {
		samples, err := g.Samples()
		if err != nil {
			return nil, err
		}
		for _, d := range g.Documents {
			list := g.Name + strings.TrimSuffix(d.Name, "s") + "s"
			fmt.Fprintf(&out, "\nexport const %s: readonly %s.%s[] = [\n", list, g.Name, d.Name)
			for _, s := range samples {
				if s.Name == d.Name {
					fmt.Fprintf(&out, "  %s,\n", s.Text)
				}
			}
			out.WriteString("];\n")
		}
	}
	return []byte(out.String()), nil
}
