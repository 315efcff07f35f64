package table

import (
	"bytes"
	"slices"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/examples/match"
)

// An idle match is packed into a position and a list of actions, because a [match.Match] stores the observations of
// every seat.

// mark is a point from which a match can be restored.
type mark struct {
	position string
	observed int
	made     []int
	offset   int // an offset in history.actions
}

// history is the recent history of a match, for resumed streams and retries.
type history struct {
	first, previousRound, currentRound mark   // where the history and its last two rounds start
	actions                            []byte // in notation, each on a line
}

// maxHistoryBytes is the size in bytes above which all but the last two rounds are dropped.
const maxHistoryBytes = 5000

// mark returns the current point, or false if the game cannot restore positions.
func (t *Table) mark() (m mark, ok bool) {
	m.position = t.Match.Position()
	if m.position == "" {
		return m, false
	}
	m.observed = t.Match.Look(cards.Spectator).Observed()
	for seat := range t.Seats {
		m.made = append(m.made, t.Match.Look(cards.Seat(seat)).Made())
	}
	restored, err := t.Match.Game().Restore(m.position, m.observed, m.made...)
	return m, err == nil && restored.Position() == m.position
}

// beginHistory starts the history. A match without one is never packed.
func (t *Table) beginHistory() {
	t.history, t.unpackedFrom = nil, 0
	if m, ok := t.mark(); ok {
		t.history = &history{first: m, previousRound: m, currentRound: m}
	}
}

// beginRound marks a new round and trims the history.
func (t *Table) beginRound() {
	h := t.history
	if h == nil || len(h.actions) == h.currentRound.offset {
		return
	}
	m, ok := t.mark()
	if !ok {
		return
	}
	m.offset = len(h.actions)
	h.previousRound, h.currentRound = h.currentRound, m
	if dropped := h.previousRound.offset; len(h.actions) > maxHistoryBytes && dropped > 0 && !t.whole {
		h.actions = slices.Clone(h.actions[dropped:])
		h.previousRound.offset, h.currentRound.offset = 0, h.currentRound.offset-dropped
		h.first = h.previousRound
		t.trimmed = true
	}
	t.unpack(h.currentRound)
}

// appendHistory appends actions to the history.
func (t *Table) appendHistory(actions []match.Action) {
	for _, a := range actions {
		if t.history == nil {
			return
		}
		text := a.String()
		if parsed, err := t.Match.Game().Action([]byte(text)); err != nil || parsed != a { // a third-party game without notation
			t.history = nil
			return
		}
		t.history.actions = append(append(t.history.actions, text...), '\n')
	}
}

// Rest packs the table to save memory. Match is nil until Wake is called.
func (t *Table) Rest() {
	if t.history != nil {
		t.Match = nil
	}
}

// Wake unpacks the current round, which is all that bots need.
func (t *Table) Wake() {
	if t.Match == nil && t.history != nil {
		t.unpack(t.history.currentRound)
	}
}

// Recall unpacks the history back to an observation, as far as it is retained.
func (t *Table) Recall(observed int) {
	t.Wake()
	if t.history != nil && t.unpackedFrom > 0 && observed < t.history.currentRound.observed {
		t.unpack(t.history.first)
	}
}

// unpack replays the match from a mark. It cannot fail, because mark and appendHistory have checked the round trip.
func (t *Table) unpack(from mark) {
	g, _ := t.Options.game()
	m, _ := g.Restore(from.position, from.observed, from.made...)
	var actions []match.Action
	for line := range bytes.Lines(t.history.actions[from.offset:]) {
		a, _ := g.Action(line[:len(line)-1])
		actions = append(actions, a)
	}
	_ = m.Apply(actions...)
	t.Match, t.unpackedFrom = m, from.offset
}
