package main

import (
	"bufio"
	"fmt"
	"strings"

	"github.com/cardverse/rules/examples/narrate"
)

// screen holds the output stream and its display settings.
type screen struct {
	out   *bufio.Writer // keeps the first error, which run checks
	paint palette
	lang  narrate.Language
}

// printLine prints a formatted line.
func (s *screen) printLine(format string, values ...any) { fmt.Fprintf(s.out, format+"\n", values...) }

// playerNames are the default player names, by seat.
var playerNames = []string{"Ann", "Ben", "Cid", "Dee", "Eve", "Fay"}

// maxNameLength is the maximum displayed length of a player's name, in characters.
const maxNameLength = 24

// shownNames prepares a record's player names for display in tables.
func shownNames(names []string) []string {
	shown := make([]string, len(names))
	for i, name := range names {
		list := []rune(narrate.Printable(name))
		shown[i] = strings.TrimSpace(string(list[:min(len(list), maxNameLength)]))
	}
	return shown
}
