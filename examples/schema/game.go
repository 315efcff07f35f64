package main

import (
	"iter"
	"slices"
)

// Game describes all JSON documents of one game, or of the JSON API.
type Game struct {
	Name    string
	Title   string
	Doc     string
	Imports []Game // the games whose definitions it uses

	Documents []*Definition // top-level documents
	Codes     []*Definition // accompanying enumerations: reason and parse error codes

	Match func(pick func(n int) int) iter.Seq[Document] // plays a match and yields its documents
}

// Games describes all games.
func Games() []Game { return []Game{core7Game(), presidentGame()} }

// All describes all games and the JSON API.
func All() []Game { return append(Games(), Border()) }

// Definition finds a definition by its name.
func (g Game) Definition(name string) (*Definition, bool) {
	hasName := func(d *Definition) bool { return d.Name == name }
	if i := slices.IndexFunc(g.Documents, hasName); i >= 0 {
		return g.Documents[i], true
	}
	list := g.definitions()
	if i := slices.IndexFunc(list, hasName); i >= 0 {
		return list[i], true
	}
	return nil, false
}

// definitions lists all definitions: documents, codes and their components.
func (g Game) definitions() []*Definition {
	return withDependencies(slices.Concat(g.Documents, g.Codes))
}

// documentDefinitions lists the definitions reachable from the documents.
func (g Game) documentDefinitions() []*Definition { return withDependencies(g.Documents) }

// withDependencies lists the given definitions, then their transitive dependencies, without duplicates.
func withDependencies(list []*Definition) []*Definition {
	list = slices.Clip(list)
	known := map[*Definition]bool{}
	for _, d := range list {
		known[d] = true
	}
	for i := 0; i < len(list); i++ {
		var visit func(t Type)
		visit = func(t Type) {
			if d, ok := t.(*Definition); !ok {
				for _, part := range t.parts() {
					visit(part)
				}
			} else if !known[d] {
				known[d] = true
				list = append(list, d)
			}
		}
		visit(list[i].Type)
	}
	return list
}
