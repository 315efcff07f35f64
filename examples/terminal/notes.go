package main

import (
	"fmt"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/examples/match"
	"github.com/cardverse/rules/examples/narrate"
	"github.com/cardverse/rules/examples/terminal/words"
	"github.com/cardverse/rules/president"
)

// notes holds the public parts of a record that no observation reports.
type notes struct {
	restored    bool             // the record has a start position
	places      president.Places // the places already taken in that position
	termination cards.Termination
}

func notesOf(m match.Match) notes {
	n := notes{restored: startOf(m) != "", termination: m.Tags().Termination}
	if v, ok := m.At(0).Look(cards.Spectator).View().(president.View); ok {
		n.places = v.Places()
	}
	return n
}

// startOf returns the start position in notation, including hidden cards, or "" for a new match.
func startOf(m match.Match) string {
	record := m.At(0).Record()
	if r, ok := record.(core7.Record); ok && r.Start != (core7.State{}) {
		return r.Start.Notation()
	}
	if r, ok := record.(president.Record); ok && r.Start != (president.State{}) {
		return r.Start.Notation()
	}
	return ""
}

// prelude synthesizes the observations before the start position that narrate.MarkPenalty needs.
func (n notes) prelude() []president.Observation {
	list := []president.Observation{{Kind: president.Began}}
	for seat := range cards.Seat(president.MaxPlayers) {
		if place := n.places.Of(seat); place != 0 {
			list = append(list, president.Observation{Kind: president.WentOut, Seat: seat, Number: place})
		}
	}
	return list
}

// comment is a comment of a record. It may name hidden cards.
type comment struct {
	Action int    `json:"action"` // the action's number in the record, from 1
	Text   string `json:"text"`
}

// commentsOf returns the comments of a match in order.
func commentsOf(m match.Match) (list []comment) {
	for _, c := range m.Comments() {
		list = append(list, comment{c.Action + 1, c.Text})
	}
	return list
}

func (c comment) sentence(w *words.Words) string {
	return fmt.Sprintf(w.Comment, c.Action, narrate.Printable(c.Text))
}
