package presidenttest

// This file writes positions, actions and records for the reports of a Comparison.

import (
	"fmt"
	"math/bits"
	"strings"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// describe returns a position as a player would describe it, in indented lines.
func describe(s president.State) string {
	text := fmt.Sprintf("  round %d, %v", s.Round(), s.Phase())
	if s.Phase() == president.Playing {
		order := "normal order (2 is high)"
		if s.Reversed() {
			order = "reversed order (3 is high)"
		}
		text = fmt.Sprintf("  round %d, %s, seat %v leads", s.Round(), order, s.Turn())
		if top, owner := s.Top(); top != 0 {
			text = fmt.Sprintf("  round %d, %s, seat %v must beat %v of seat %v", s.Round(), order, s.Turn(), top, owner)
		}
	}
	for seat := range cards.Seat(s.Rules().Players) {
		text += fmt.Sprintf("\n  seat %v: %v", seat, s.Hand(seat))
		switch place := s.Places().Of(seat); {
		case place != 0:
			text += fmt.Sprintf(" (out, place %d)", place)
		case s.Passed().Has(seat):
			text += " (passed)"
		case s.Skipped() == seat:
			text += " (skipped)"
		case s.Phase() == president.Returning && s.Pending().Has(seat):
			text += " (to return)"
		}
	}
	return text + "\n"
}

// nameOf returns an action in notation, which has no way to write a card that does not exist.
func nameOf(a president.Action) string {
	invalid := bits.OnesCount64(uint64(a.Cards() &^ cards.Deck))
	if invalid == 0 {
		return a.String()
	}
	valid := strings.ReplaceAll((a.Cards() & cards.Deck).String(), " ", "")
	name := fmt.Sprintf("%v:%v=%s plus %d invalid card", a.Seat(), a.Kind(), valid, invalid)
	if invalid > 1 {
		name += "s"
	}
	return name
}

// layout returns a record with each deal and each trick on one line.
func layout(m match) string {
	r := recordOf(m)
	header, _, _ := strings.Cut(r.Notation(), "\n\n")
	var text strings.Builder
	text.WriteString(strings.TrimSuffix(header, "\n"))
	separator := "\n\n"
	for step := range r.Replay() {
		text.WriteString(separator + step.Action.String())
		separator = " "
		for _, e := range step.Events {
			if kind := e.Kind(); kind == president.Began || kind == president.TrickEnded || kind == president.RoundEnded {
				separator = "\n"
			}
		}
	}
	return text.String() + "\n"
}
