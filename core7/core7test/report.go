package core7test

// This file writes positions and records for the reports of a Comparison.

import (
	"fmt"
	"strings"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
)

// describe returns a position as a player would describe it, in indented lines.
func describe(s core7.State) string {
	text := fmt.Sprintf("  %v; rounds revealed: %d", s.Phase(), s.NumRounds())
	for seat := range cards.Seat(core7.NumSeats) {
		text += fmt.Sprintf("\n  seat %v: %v, %d Round Wins", seat, s.Hand(seat), s.Wins(seat))
		if s.Pending().Has(seat) {
			text += " (to act)"
		} else if s.Lock(seat) != 0 {
			text += fmt.Sprintf(" (locked %v)", s.Lock(seat))
		}
	}
	return text + "\n"
}

// layout returns a record with the choices and each round on one line.
func layout(m match) string {
	r := recordOf(m)
	header, _, _ := strings.Cut(r.Notation(), "\n\n")
	text, separator := strings.TrimSuffix(header, "\n"), "\n\n"
	for step := range r.Replay() {
		text += separator + step.Action.String()
		if step.State.Pending().Len() == core7.NumSeats {
			separator = "\n"
		} else {
			separator = " "
		}
	}
	return text + "\n"
}
