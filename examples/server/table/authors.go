package table

import (
	"fmt"
	"slices"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/wire"
	"github.com/cardverse/rules/examples/match"
	"github.com/cardverse/rules/examples/narrate"
)

// authors records who made the actions of a match. Snapshots omit it, because only a table with the full history of
// its match can export it.
type authors struct {
	bot    []bool      // by action: a bot made it
	joined map[int]int // by seat: the number of actions before a player took it during the match
}

func (a *authors) join(seat int) {
	if a.joined == nil {
		a.joined = map[int]int{}
	}
	a.joined[seat] = len(a.bot)
}

// credit is an element of an export's "seats". The record contains the seat's name.
type credit struct {
	Person     bool  `json:"person"`
	Joined     int   `json:"joined"`
	Away       bool  `json:"away"`
	Counts     Count `json:"counts"`
	BotActions []int `json:"botActions"` // indexes into the record's actions
}

// credits returns who played each seat. The table must have the full history of its match.
func (t *Table) credits() []credit {
	credits := make([]credit, len(t.Seats))
	for i, s := range t.Seats {
		credits[i] = credit{
			Person:     s.Person(),
			Joined:     t.authors.joined[i],
			Away:       s.Person() && s.Away,
			Counts:     t.Counts(cards.Seat(i)),
			BotActions: []int{},
		}
	}
	for i, a := range t.Match.Actions() {
		if t.authors.bot[i] {
			c := &credits[a.By()]
			c.BotActions = append(c.BotActions, i)
		}
	}
	return credits
}

// readCredits reads the "seats" of an export and checks them against its match. Errors are reported to x.
func readCredits(x *wire.Object, m match.Match) (credits []credit) {
	actions := m.Actions()
	for v := range x.List("seats") {
		o, seat := v.Object(), cards.Seat(len(credits))
		c := credit{
			Person:     o.Bool("person"),
			Joined:     o.Int("joined", 0, len(actions)),
			Away:       o.Bool("away"),
			Counts:     Count(o.String("counts")),
			BotActions: o.Ints("botActions", len(actions), 0, len(actions)-1),
		}
		if !slices.Contains([]Count{AsResult, AsLoss, AsNothing}, c.Counts) {
			o.Fail("counts", cards.CodeUnknown, "expected result, loss or nothing")
		}
		var want []int
		for i, a := range actions {
			if _, listed := slices.BinarySearch(c.BotActions, i); a.By() == seat && (listed || !c.Person || i < c.Joined) {
				want = append(want, i)
			}
		}
		if !slices.Equal(c.BotActions, want) {
			o.Fail("botActions", cards.CodeRange, "expected this seat's actions in order, including all that were made without a player on it")
		}
		x.Join(o.Err())
		credits = append(credits, c)
		if len(credits) > m.Players() {
			break
		}
	}
	if len(credits) != m.Players() {
		x.Fail("seats", cards.CodeRange, fmt.Sprintf("expected %d seats", m.Players()))
	}
	return credits
}

// describe returns a name for the result of a seat that made a number of actions, and a sentence on who made them.
func (c credit) describe(name string, actions int) (label, sentence string) {
	own := actions - len(c.BotActions)
	switch {
	case !c.Person:
		return name, name + " is a bot."
	case own == actions:
		label, sentence = name, name+" made every action of the seat"
	case own == 0 || c.Away:
		label = name + "'s bot"
	default:
		label = name + " (with a bot)"
	}
	if own < actions {
		sentence = fmt.Sprintf("%s made %d of the seat's %d actions, and a bot made the rest", name, own, actions)
	}
	if c.Joined > 0 {
		sentence += fmt.Sprintf("; %s joined after action %d of the match", name, c.Joined)
	}
	if c.Counts == AsLoss {
		sentence += "; " + name + " left, which counts as a loss"
	}
	return label, sentence + "."
}

// describeCredits returns the names for the result of a match, and one sentence for each of the credits.
func describeCredits(m match.Match, credits []credit) (names, sentences []string) {
	names = slices.Clone(m.Tags().Players)
	names = append(names, make([]string, max(0, len(credits)-len(names)))...)
	for i, c := range credits {
		seat := cards.Seat(i)
		label, sentence := c.describe(narrate.English.Player(seat, names...), m.Look(seat).Made())
		names[i], sentences = label, append(sentences, sentence)
	}
	return names, sentences
}
