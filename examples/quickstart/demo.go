package main

import (
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/examples/match"
)

// demo describes how to start and narrate the matches of one game.
type demo struct {
	game      string   // the name for -game
	title     string   // the display name
	ruleFlags []string // the flags that select these rules
	words     *words
	start     func() (match.Match, error)
	watch     func(viewer) watcher
}

// watcher shows a match to a viewer. It receives only what the viewer's seat may know, so it could run in a network
// client.
type watcher interface {
	introduce()                            // prints the viewpoint and the rules
	update(me match.Look, from int) bool   // narrates new observations; reports whether it showed the board
	flush()                                // prints any buffered narration
	board()                                // prints the current position
	series(matches int, firstPlaces []int) // summarizes each seat's first places, including shared ones
}

// follow shows a watcher the current position, and returns a function that shows it the observations since the last
// call.
func follow(m match.Match, seat cards.Seat, w watcher) func() (shown bool) {
	seen := 0
	update := func() bool {
		me, from := m.Look(seat), seen
		seen = me.Observed()
		return w.update(me, from)
	}
	update()
	return update
}
