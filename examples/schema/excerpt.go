package main

// This file makes records, transcripts and updates with a start position, counters, comments and a termination.

import (
	"iter"
	"slices"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/game"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/president"
)

var (
	terminations = []cards.Termination{
		{Cause: cards.Resigned, Seat: 1}, {Cause: cards.TimedOut}, {Cause: cards.Abandoned, Seat: 1}, {Cause: cards.EndedEarly},
		{Cause: cards.Canceled},
	}
	excerptComments = cards.Comments{{Action: 1, Text: "a \"bold\" move"}}
)

func excerptTags(seats int, end cards.Termination) cards.Tags {
	return cards.Tags{Termination: end, Prior: cards.Counters{Observed: 9, Made: slices.Repeat([]int{1}, seats)}}
}

// core7Excerpts returns two actions from the middle of a match as a record with each termination, and as a transcript
// and updates if the game allows that termination there.
func core7Excerpts(whole core7.Record) (list []Document) {
	n := len(whole.Actions) / 2
	r := core7.Record{Rules: whole.Rules, Actions: whole.Actions[:n]}
	r.Start, _ = r.State() // a prefix of a legal match
	r.Actions, r.Comments = whole.Actions[n:n+2], excerptComments
	for _, end := range terminations {
		r.Tags = excerptTags(core7.NumSeats, end)
		list = append(list, Document{"Record", r})
		if transcript, err := r.For(0); err == nil {
			list = append(list, Document{"Transcript", transcript})
		}
		if host, err := r.Host(); err == nil {
			list = append(list, updates(host)...)
		}
	}
	return list
}

// presidentExcerpts is core7Excerpts for President.
func presidentExcerpts(whole president.Record) (list []Document) {
	n := len(whole.Actions) / 2
	r := president.Record{Rules: whole.Rules, Actions: whole.Actions[:n]}
	r.Start, _ = r.State() // a prefix of a legal match
	r.Actions, r.Comments = whole.Actions[n:n+2], excerptComments
	for _, end := range terminations {
		r.Tags = excerptTags(r.Rules.Players, end)
		list = append(list, Document{"Record", r})
		if transcript, err := r.For(0); err == nil {
			list = append(list, Document{"Transcript", transcript})
		}
		if host, err := r.Host(); err == nil {
			list = append(list, updates(host)...)
		}
	}
	return list
}

// updates returns seat 0's updates for a new client at the start of a Host's history, and then at its end.
func updates[S game.State[S, V, A, E], V game.View[A], A game.Action, E game.Event[O], O any](h *game.Host[S, V, A, E, O]) []Document {
	start, prior := game.NewHost(h.Start(), h.Players()), h.Tags().Prior
	start.CountFrom(prior.Observed, prior.Made)
	first := start.Update(0, "")
	return []Document{{"Update", first}, {"Update", h.Update(0, first.Cursor)}}
}

func prepend(first []Document, rest iter.Seq[Document]) iter.Seq[Document] {
	return func(yield func(Document) bool) {
		for _, d := range first {
			if !yield(d) {
				return
			}
		}
		rest(yield)
	}
}
