package house

import (
	"encoding/json"
	"fmt"
	"slices"

	"golang.org/x/time/rate"

	"github.com/cardverse/rules/examples/server/table"
)

// This file bounds what somebody can start without taking part: bots are quick, and a match can have a thousand rounds.

const (
	ownRounds = 20 // of a match that bots play by themselves
	ownTables = 20 // on which they do so at the same time
	// usualPace is how many actions a second bots do in all where nobody plays, or everybody has left.
	usualPace = 1000
)

var (
	// ErrLong is returned for a match of many rounds that bots would play by themselves.
	ErrLong = fmt.Errorf("bot-only matches are limited to %d rounds: give a name to take a seat, or request fewer rounds", ownRounds)
	// ErrBots is returned while bots play at too many tables by themselves.
	ErrBots = fmt.Errorf("limit of %d bot-only tables reached: give a name to take a seat, or wait for a match to end", ownTables)
)

// Pace sets how many actions a second bots do in all where nobody plays.
func (h *House) Pace(actions int) {
	h.alone.SetLimit(rate.Limit(actions))
	h.alone.SetBurst(actions)
}

// bound returns why a table cannot be opened, nil if it can.
func (h *House) bound(o table.Options, people bool) error {
	if people {
		return nil
	}
	var rules struct {
		Rounds int `json:"rounds"`
	}
	if _ = json.Unmarshal(o.Rules, &rules); rules.Rounds > ownRounds { // a game without rounds has other rules
		return ErrLong
	}
	n := 0
	for _, r := range h.all() {
		if r.bots.Load() {
			n++
		}
	}
	if n >= ownTables {
		return ErrBots
	}
	return nil
}

// deserted reports whether nobody plays at a table.
func deserted(t *table.Table) bool {
	return !slices.ContainsFunc(t.Seats, func(s table.Seat) bool { return s.Person() && !s.Away })
}
