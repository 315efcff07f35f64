package table

import (
	"strings"
	"unicode"

	"golang.org/x/text/cases"
	"golang.org/x/text/unicode/norm"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/examples/narrate"
)

// LongestName is the maximum length of a name in characters.
const LongestName = 20

// Names returns the name of each seat. Bots avoid the players' names.
func (t *Table) Names() []string {
	names, people := make([]string, len(t.Seats)), map[string]bool{}
	for seat, s := range t.Seats {
		if s.Person() {
			names[seat] = s.Name
			people[Alike(s.Name)] = true
		}
	}
	for seat, s := range t.Seats {
		for i := 0; !s.Person() && i < len(botNames); i++ {
			names[seat] = narrate.English.Player(cards.Seat(seat), botNames[i]...)
			if len(people) == 0 || !people[Alike(names[seat])] {
				break
			}
		}
	}
	return names
}

// botNames lists the names for each seat, in order of preference.
var botNames = [][]string{{"Ada", "Ben", "Cleo", "Dao", "Emil", "Fay"}, {"Gus", "Hana", "Ivo", "Joy", "Kim", "Lou"}, nil}

// Alike returns a key that is equal for names that look alike. It ignores case, width, repeated whitespace and
// invisible characters, and is empty for an invisible name.
func Alike(name string) string {
	name = strings.Map(func(c rune) rune {
		if isInvisible(c) {
			return -1
		}
		return c
	}, norm.NFKC.String(name))
	return strings.Join(strings.Fields(cases.Fold().String(name)), " ")
}

// isInvisible reports whether a character other than a space is invisible.
func isInvisible(c rune) bool {
	switch c {
	case '\u2800', '\U0001d159': // a Braille cell without dots, a note without a head
		return true
	}
	return !unicode.IsGraphic(c) || unicode.In(c, unicode.Other_Default_Ignorable_Code_Point, unicode.Variation_Selector)
}
