package main

import (
	"context"
	"slices"
	"strconv"
	"strings"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/examples/records"
)

// play plays the matches that the options select.
func play(s *screen, o options) error {
	if o.record != "" {
		if err := records.Writable(o.record); err != nil {
			return err // fail before playing, so that a bad file name loses no match
		}
	}
	if o.plays(core7Game) {
		if err := newCore7Demo(s, o.core7).play(s, o); err != nil {
			return err
		}
	}
	if o.game == bothGames {
		s.printLine("\n")
	}
	if o.plays(presidentGame) {
		return newPresidentDemo(s, o.president).play(s, o)
	}
	return nil
}

// play plays the requested number of matches, and writes a record if the options name a file.
func (d demo) play(s *screen, o options) error {
	start, err := d.start()
	if err != nil {
		return err
	}
	players := start.Players()
	v := viewer{
		screen: s,
		common: d.words,
		seat:   o.seat,
		names:  slices.Clone(playerNames[:players]),
		levels: o.levels(players),
	}
	bots := o.seed.bots(v.levels, players)
	s.printLine(s.paint.style(bold, d.words.title), o.seed)
	s.printLine(d.words.again, d.reproduceFlags(o))
	if len(v.levels) == 0 {
		s.printLine("%s", d.words.players)
	}
	v.printLineup()
	firstPlaces := make([]int, players)
	for n := range o.matches {
		m, w := start.At(0), d.watch(v)
		update := follow(m, o.seat, w)
		bots.Watch = func(cards.Seat) { update() }
		if n == 0 {
			w.introduce()
		}
		if o.matches > 1 {
			s.printLine("\n"+s.paint.style(bold, d.words.match), n+1, o.matches)
		}
		s.printLine("")
		for m.Pending() != 0 {
			if _, err := m.Step(context.Background(), bots); err != nil {
				return err
			}
		}
		for seat, score := range m.Look(o.seat).Scores() {
			if score.Place == 1 {
				firstPlaces[seat]++
			}
		}
		if err := s.out.Flush(); err != nil {
			return err
		}
		if n == o.matches-1 && n > 0 {
			s.printLine("")
			w.series(o.matches, firstPlaces)
		}
		if o.record != "" {
			// Every seat receives the tags with its Transcript, so they must not contain the seed, which would reveal
			// all hands.
			m.SetTags(cards.Tags{Players: v.names, Extra: tagBots(v.levels)})
			if err := records.Write(o.record, m.Record()); err != nil {
				return err
			}
			s.printLine("")
			s.printLine(d.words.recorded, o.record)
		}
	}
	return nil
}

// reproduceFlags returns the flags that reproduce the run.
func (d demo) reproduceFlags(o options) string {
	args := append([]string{"-game", d.game, "-seed", o.seed.String()}, d.ruleFlags...)
	if o.matches > 1 {
		args = append(args, "-matches", strconv.Itoa(o.matches))
	}
	if len(o.bots) > 0 {
		args = append(args, "-bots", levelList(o.bots))
	}
	return strings.Join(args, " ")
}
