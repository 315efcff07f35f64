package table

import "github.com/cardverse/rules/cards"

// A table's clock counts milliseconds since it was opened. Each entry advances it by a duration that its writer
// measured, so server clocks need not agree.

// maxGap is the largest plausible gap between entries, in milliseconds.
const maxGap = 2 * 60 * 60 * 1000

// Between returns the milliseconds between two wall-clock times, or 0 if the difference is implausible.
func Between(from, to int64) int64 {
	if from == 0 || to < from || to-from > maxGap {
		return 0
	}
	return to - from
}

// clockAt returns the table's clock at an entry, falling back on wall-clock times.
func (t *Table) clockAt(e Entry) int64 {
	if e.After > 0 {
		return t.Time + e.After
	}
	return t.Time + Between(t.At, e.At)
}

// startTurns starts the turns that an entry causes. Turns already running keep their deadlines.
func (t *Table) startTurns(e Entry, pendingBefore cards.Seats, now int64) {
	t.Moved = now
	for i := range t.Seats {
		seat := cards.Seat(i)
		if !pendingBefore.Has(seat) || e.Type == "act" && e.Seat == i {
			t.Seats[i].Turn, t.Seats[i].Late = now, false
		}
	}
}

// Limit returns a seat's deadline on the table's clock, or false if it has none.
func (t *Table) Limit(seat cards.Seat) (deadline int64, timed bool) {
	if t.Options.Limit == 0 || t.Match == nil || !t.Match.Pending().Has(seat) {
		return 0, false
	}
	return t.Seats[seat].Turn + int64(t.Options.Limit)*1000, true
}

func (t *Table) isPastDeadline(seat cards.Seat, now int64) bool {
	deadline, timed := t.Limit(seat)
	return timed && now >= deadline
}
