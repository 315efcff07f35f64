package main

import (
	"fmt"
	"slices"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/examples/match"
)

// newCore7Demo returns the demo of CORE7 under the given rules.
func newCore7Demo(s *screen, rules core7.Rules) demo {
	d := demo{
		game: core7Game, title: "CORE7", words: &core7WordsIn[s.lang].words,
		start: func() (match.Match, error) { return match.NewCore7(rules) },
		watch: func(v viewer) watcher { return &core7Watcher{viewer: v, words: &core7WordsIn[s.lang]} },
	}
	if rules.Cycle != core7.Default().Cycle {
		d.ruleFlags = append(d.ruleFlags, "-cycle", rules.Cycle.String())
	}
	if rules.FewerGrays {
		d.ruleFlags = append(d.ruleFlags, "-fewergrays")
	}
	return d
}

// core7Watcher shows a match of CORE7.
type core7Watcher struct {
	viewer
	words *core7Words
	view  core7.View // the current view
}

func (w *core7Watcher) introduce() {
	viewpoint := w.words.spectator
	if w.seat != cards.Spectator {
		viewpoint = fmt.Sprintf(w.words.seat, w.name(w.seat), w.seat)
	}
	w.paragraph("", "", phrase{text: viewpoint})
	color := func(c core7.Color) string { return w.paint.chips([]chip{core7Chip(c)}) + " = " + w.lang.Color(c) }
	w.printLine("%s, %s, %s, %s", color(core7.Red), color(core7.Green), color(core7.Blue), color(core7.Gray))
	// Explain the colors, how the match is won, and every rule that an option changes.
	topics := []string{"cycle", "gray", "discard", "win", "tiebreak", "lookback"}
	defaults := w.lang.Core7Rules(core7.Default())
	for _, rule := range w.lang.Core7Rules(w.view.Rules()) {
		if slices.Contains(topics, rule.Topic) || !slices.Contains(defaults, rule) {
			w.hangingParagraph("- ", "  ", "", phrase{text: rule.Text})
		}
	}
}

// update shows the board when a round begins and when the match is over.
func (w *core7Watcher) update(me match.Look, from int) bool {
	w.view = me.View().(core7.View)
	for _, seen := range me.Observations(from) {
		o := seen.(core7.Observation)
		if o.Kind == core7.Ended {
			w.board()
			continue
		}
		sentence := phrase{text: w.lang.Core7(o, w.names...)}
		if o.Kind == core7.Revealed {
			sentence.style = bold
		}
		chips := "  " + w.paint.chips(observedChips(o)) + "  "
		w.hangingParagraph(chips, blank(chips), "", sentence)
	}
	roundBegins := w.view.Phase() == core7.Locking && !w.view.Locked(0) && !w.view.Locked(1)
	if roundBegins {
		w.board()
	}
	return roundBegins
}

func (w *core7Watcher) flush() {}

func (w *core7Watcher) series(matches int, firstPlaces []int) {
	names, drawn := w.contestants(), firstPlaces[0]+firstPlaces[1]-matches // both are first in a draw
	w.paragraph("", "", phrase{text: fmt.Sprintf(w.words.series, matches, names[0], firstPlaces[0]-drawn, names[1], firstPlaces[1]-drawn, drawn)})
}

// observedChips returns the cards in an observation, as one chip per seat.
func observedChips(o core7.Observation) []chip {
	list := []chip{noChip, noChip}
	switch o.Kind {
	case core7.Locked, core7.Discarded:
		if o.Seat == 0 || o.Seat == 1 {
			list[o.Seat] = core7Chip(o.Color) // "?" if hidden from the observer
		}
	case core7.Revealed:
		list[0], list[1] = core7Chip(o.Round.Played[0]), core7Chip(o.Round.Played[1])
	}
	return list
}

func (w *core7Watcher) board() {
	title := w.words.spectatorView
	if w.seat != cards.Spectator {
		title = fmt.Sprintf(w.words.view, w.name(w.seat), w.name(1-w.seat))
	}
	edge := w.paint.style(dim, "    │ ")
	w.printLine("")
	w.header(phrase{text: title})
	for seat := range cards.Seat(core7.NumSeats) {
		row := []phrase{{text: fmt.Sprintf(w.words.row, w.name(seat), w.view.Wins(seat))}}
		if up := w.faceUp(seat); len(up) > 0 {
			row = append(row, phrase{text: w.words.faceUp + w.paint.chips(up)})
		}
		hand := w.paint.chips(w.hand(seat)) + "   "
		w.hangingParagraph(edge+hand, edge+blank(hand), "  ", row...)
	}
	w.printLine("")
	if result, over := w.view.Result(); over {
		w.paragraph("", "", phrase{fmt.Sprintf(w.words.result, w.lang.Core7Result(result, w.names...), result.By), bold})
		if result.Draw() && w.view.Rules().FewerGrays {
			w.printLine("%s", w.words.equalGrays)
		}
		w.printLine(w.words.wins, w.name(0), result.Wins[0], w.name(1), result.Wins[1])
	}
}

// hand returns a seat's cards as the viewer sees them, followed by a spentChip for each card used.
func (w *core7Watcher) hand(seat cards.Seat) []chip {
	var list []chip
	if seat == w.view.Seat() {
		for c := range w.view.Hand().All() {
			list = append(list, core7Chip(c))
		}
	} else {
		for range w.view.Count(seat) {
			list = append(list, hiddenChip)
		}
	}
	for len(list) < core7.HandSize {
		list = append(list, spentChip)
	}
	return list
}

// faceUp returns a seat's cards in the face-up pile, oldest first. They are public (C18).
func (w *core7Watcher) faceUp(seat cards.Seat) []chip {
	var list []chip
	for round := range w.view.Rounds() {
		list = append(list, core7Chip(round.Played[seat]))
		if round.Discarded != 0 && round.Winner == 1-seat {
			list = append(list, core7Chip(round.Discarded))
		}
	}
	return list
}
