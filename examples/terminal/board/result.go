package board

import (
	"fmt"
	"strconv"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/examples/terminal/paint"
	"github.com/cardverse/rules/president"
)

// resultColumns are the widths of the result table: name, kind, place, role, round points, total points, standing.
var resultColumns = []int{12, 9, 7, 16, 12, 13, 9}

// result draws the final report (P21): places and roles of the last round, beside the cumulative points.
func (b President) result(l Look, r president.Result) []string {
	t := b.labels()
	lines := []string{
		"",
		// These headings span groups of resultColumns: the player, the last round and the match.
		" " + b.Pen.Ink(paint.Strong, b.row([]int{21, 35, 22}, "", t.lastRound, t.match)),
		" " + b.Pen.Ink(paint.Quiet, b.row(resultColumns, "", "", t.place, t.role, t.points, t.total, t.standing)),
	}
	for place := 1; place <= r.Players; place++ {
		seat, ink := r.Places.At(place), paint.Text
		if r.Standing(seat) == 1 {
			ink = paint.Good
		}
		lines = append(lines, " "+b.Pen.Ink(ink, b.row(resultColumns,
			b.Pen.Fit(b.Name(seat), resultColumns[0]-1), b.kind(seat), strconv.Itoa(place), b.Lang.Role(r.Role(seat)),
			strconv.Itoa(r.Players-place+1), strconv.Itoa(r.Points[seat]), strconv.Itoa(r.Standing(seat)))))
	}
	for seat, view := range l.Open {
		if hand := view.(president.View).Hand(); hand != 0 {
			lines = append(lines, " "+fmt.Sprintf(t.unplayed, b.Name(cards.Seat(seat))), " "+b.cards(hand))
		}
	}
	return lines
}
