package main

import (
	"errors"
	"fmt"
	"path/filepath"
	"strings"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/examples/match"
	"github.com/cardverse/rules/examples/narrate"
	"github.com/cardverse/rules/examples/records"
	"github.com/cardverse/rules/examples/terminal/board"
)

// load reads a record up to its first error. An illegal action is described in lang; a truncated record returns
// match.ErrCut.
func load(path string, lang narrate.Language) (match.Match, error) {
	m, err := records.Load(path, board.Games()...)
	var fault *match.Fault
	if errors.As(err, &fault) && !errors.Is(err, match.ErrCut) {
		err = errors.New(path + ": " + fault.Say(lang))
	}
	return m, err
}

// load is like the function load, but also warns of misspelled tags.
func (o *options) load(c *console, path string) (match.Match, error) {
	m, err := load(path, o.lang)
	if m != nil {
		for _, warning := range m.Tags().Warnings() {
			fmt.Fprintf(c.err, "terminal: %s: %s\n", narrate.Printable(path), warning)
		}
	}
	return m, err
}

// resolveSymlinks resolves symbolic links, so that saving replaces the target and not the link.
func resolveSymlinks(path string) string {
	if real, err := filepath.EvalSymlinks(path); err == nil {
		return real
	}
	return path
}

// kindsTag is the record tag that lists each seat's kind: "person" or a bot level.
const kindsTag = "Players_Are"

// person is the kind of a seat with a human player.
const person = "person"

// kindsOf returns each seat's kind from the tags of a record.
func kindsOf(tags cards.Tags, players int) []string {
	for _, tag := range tags.Extra {
		if tag.Name != kindsTag {
			continue
		}
		if kinds := strings.Fields(tag.Value); len(kinds) == players {
			for _, kind := range kinds {
				if _, err := ai.ParseLevel(kind); err != nil && kind != person {
					return nil
				}
			}
			return kinds
		}
	}
	return nil
}

// levelsOf returns each seat's bot level, or 0 for a human.
func levelsOf(kinds []string) []ai.Level {
	levels := make([]ai.Level, len(kinds))
	for seat, kind := range kinds {
		levels[seat], _ = ai.ParseLevel(kind)
	}
	return levels
}
