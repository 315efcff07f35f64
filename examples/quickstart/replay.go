package main

import (
	"errors"
	"fmt"
	"io"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/examples/match"
	"github.com/cardverse/rules/examples/narrate"
	"github.com/cardverse/rules/examples/records"
	"github.com/cardverse/rules/president"
)

// replay reads, validates and narrates a record of either game. The error is match.ErrCut if the record is truncated:
// it stops early without declaring so.
func replay(s *screen, o options, stderr io.Writer) error {
	m, err := records.Load(o.replay, match.Core7(), match.President())
	if err != nil && !errors.Is(err, match.ErrCut) {
		return err
	}
	for _, warning := range m.Tags().Warnings() {
		fmt.Fprintf(stderr, "quickstart: %s: %s\n", oneLine(o.replay), warning)
	}
	if showErr := show(s, o, m); showErr != nil {
		return showErr
	}
	return err
}

// show narrates a recorded match of CORE7 or President.
func show(s *screen, o options, m match.Match) error {
	start := m.At(0) // a Look at m itself would build the observations of the whole match
	var d demo
	switch v := start.Look(cards.Spectator).View().(type) {
	case core7.View:
		d = newCore7Demo(s, v.Rules())
	case president.View:
		d = newPresidentDemo(s, v.Rules())
	}
	if err := o.checkSeat(d.title, m.Players()); err != nil {
		return err
	}
	v := viewer{
		screen: s,
		common: d.words,
		seat:   o.seat,
		names:  shownNames(m.Tags().Players),
		levels: taggedBots(m.Tags(), m.Players()),
	}
	initial, err := d.start()
	if err != nil {
		return err
	}
	w := d.watch(v)
	follow(initial, o.seat, w) // gives the watcher the rules, and prints nothing
	s.printLine(s.paint.style(bold, d.words.replay), o.replay)
	v.printLineup()
	w.introduce()
	s.printLine("")
	r := replayer{viewer: v, watcher: w, window: start, seen: m.Tags().Prior.Observed}
	if start.Position() != initial.Position() {
		r.showStart()
	}
	actions, comments := m.Actions(), m.Comments()
	for i, a := range actions {
		if err := r.apply(a); err != nil {
			return err
		}
		if o.comments && len(comments) > 0 && comments[0].Action == i {
			w.flush()
			s.paragraph("  # ", "", phrase{text: fmt.Sprintf(d.words.comment, narrate.Printable(comments[0].Text))})
			comments = comments[1:]
		}
	}
	if err := r.showEnd(m.Tags().Termination); err != nil {
		return err
	}
	s.printLine("")
	if len(comments) > 0 {
		s.printLine(d.words.omitted, len(comments))
	}
	s.printLine(d.words.checked, len(actions))
	return nil
}

// windowActions is the number of actions after which a replayer drops the observations that it has narrated.
const windowActions = 256

// replayer narrates a record action by action, in constant memory.
type replayer struct {
	viewer
	watcher watcher
	window  match.Match // restored from a recent position
	seen    int         // the number of observations narrated
	shown   bool        // the board of the current position has been printed
}

// showStart prints the start position of a record that has one.
func (r *replayer) showStart() {
	r.printLine("%s", r.common.restored)
	if me := r.window.Look(r.seat); !r.watcher.update(me, me.Observed()) {
		r.watcher.board()
	}
	r.shown = true
}

// apply narrates an action and validates the resulting position.
func (r *replayer) apply(a match.Action) error {
	if err := r.window.Apply(a); err != nil {
		return err
	}
	me := r.window.Look(r.seat)
	next, err := r.window.Game().Restore(r.window.Position(), me.Observed())
	if err != nil {
		return err
	}
	r.shown, r.seen = r.watcher.update(me, r.seen), me.Observed()
	if me.Acted() == windowActions {
		r.window = next
	}
	return nil
}

// showEnd explains why the record stops, unless the match was played to its end.
func (r *replayer) showEnd(t cards.Termination) error {
	sentence := r.lang.Termination(t, r.names...)
	switch t.Cause {
	case cards.EndedEarly:
		if err := r.window.Terminate(t); err != nil {
			return err
		}
		r.printLine("\n%s", sentence)
		r.watcher.update(r.window.Look(r.seat), r.seen)
		return nil
	case "":
		if r.window.Pending() == 0 {
			return nil
		}
		sentence = r.common.unfinished
	}
	if !r.shown {
		r.watcher.board()
	}
	r.printLine("%s", sentence)
	return nil
}
