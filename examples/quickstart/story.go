package main

import (
	"strings"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/examples/match"
)

// story describes how to start and narrate the matches of one game.
type story struct {
	game  string   // the name for -game
	title string   // the name for people
	rules []string // the flags that ask for the same rules
	words *words
	start func() (match.Match, error)
	watch func(viewer) watcher
}

// watcher shows a match to a viewer. It gets what the viewer's seat may know and nothing else, so it could run on the
// other side of a network.
type watcher interface {
	introduce()                          // says who watches, and the rules
	update(me match.Look, from int) bool // tells what happened; reports whether it was time to show the board
	end()                                // prints any buffered narration
	board()                              // shows how the match stands
	series(matches int, first []int)     // sums up how often each seat was first, alone or with others
}

// follow shows a watcher how a match stands, and returns a function that shows it what is new since the last call.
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

// newStory returns a generic story for a game without a dedicated screen. It uses the game's own narration.
func newStory(s *screen, g match.Game) story {
	words := presidentWordsIn[s.lang].words
	words.title = strings.Replace(words.title, "President", g.Name(), 1)
	return story{
		game: g.Name(), title: g.Name(), words: &words,
		start: func() (match.Match, error) { return g.New(0, nil) },
		watch: func(v viewer) watcher { return teller{v} },
	}
}

// teller is a watcher that prints only narration.
type teller struct{ viewer }

func (teller) introduce() {}
func (teller) end()       {}
func (teller) board()     {}

func (w teller) update(me match.Look, from int) bool {
	for _, sentence := range me.Sentences(from, w.lang, w.names...) {
		w.paragraph("  ", "", phrase{text: sentence})
	}
	return false
}

func (w teller) series(_ int, first []int) {
	for seat, name := range w.contestants() {
		w.say("  %s %d", name, first[seat])
	}
}
