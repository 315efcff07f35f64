package main

import (
	"iter"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/core7/core7test"
	"github.com/cardverse/rules/president/presidenttest"
)

// pickTags picks tags of every kind, or only Finished.
func pickTags(seats int, pick func(n int) int) cards.Tags {
	tags := cards.Tags{Finished: true}
	if pick(3) == 0 {
		return tags
	}
	names := []string{"Anna", "", "สมชาย", "Bo \"<&>\"", "Zoë\n", "7"}
	for range seats {
		tags.Players = append(tags.Players, names[pick(len(names))])
	}
	tags.Date, tags.Event = "2026-11-30", "cup"
	first := pick(4) % 3 // all three extra tags half of the time, otherwise the last two or the last one
	for _, name := range []string{"Table", "x_9", "seat"}[first:] {
		tags.Extra = append(tags.Extra, cards.Tag{Name: name, Value: names[pick(len(names))]})
	}
	return tags
}

// core7Match yields the documents of one match.
func core7Match(pick func(n int) int) iter.Seq[Document] {
	record := core7test.Match(core7.Rules{Cycle: core7.Cycle(pick(2)), FewerGrays: pick(2) == 0}, pick)
	record.Tags = pickTags(core7.NumSeats, pick)
	return prepend(core7Excerpts(record), core7Documents(record, pick))
}

// presidentMatch yields the documents of one match of one to three rounds.
func presidentMatch(pick func(n int) int) iter.Seq[Document] {
	r := presidenttest.Rules(pick)
	record := presidenttest.Match(r, pick)
	record.Tags = pickTags(r.Players, pick)
	return prepend(presidentExcerpts(record), presidentDocuments(record, pick))
}
