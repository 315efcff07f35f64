package main

import (
	"bufio"
	"fmt"
	"strings"

	"github.com/cardverse/rules/examples/narrate"
)

// screen holds the output stream and its display settings.
type screen struct {
	out   *bufio.Writer // keeps the first error; run asks for it
	paint palette
	lang  narrate.Language
}

// say prints a line: a text of this program with its places filled.
func (s *screen) say(format string, values ...any) { fmt.Fprintf(s.out, format+"\n", values...) }

// playerNames are the players of this program, by seat.
var playerNames = []string{"Ann", "Ben", "Cid", "Dee", "Eve", "Fay"}

// maxName is how many characters of a player's name are shown.
const maxName = 24

// shownNames makes the names in a record fit for the tables of this program.
func shownNames(names []string) []string {
	shown := make([]string, len(names))
	for i, name := range names {
		list := []rune(narrate.Printable(name))
		shown[i] = strings.TrimSpace(string(list[:min(len(list), maxName)]))
	}
	return shown
}
