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
	at       int // an offset in history.actions
}

// history is the recent history of a match, for resumed streams and retries.
type history struct {
	first, before, round mark   // its start, and those of the previous and the current round
	actions              []byte // in notation, each on a line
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
	same, err := t.Match.Game().Restore(m.position, m.observed, m.made...)
	return m, err == nil && same.Position() == m.position
}

// begin starts the history. A match without one is never packed.
func (t *Table) begin() {
	t.history, t.awake = nil, 0
	if m, ok := t.mark(); ok {
		t.history = &history{first: m, before: m, round: m}
	}
}

// beginRound marks a new round and trims the history.
func (t *Table) beginRound() {
	p := t.history
	if p == nil || len(p.actions) == p.round.at {
		return
	}
	m, ok := t.mark()
	if !ok {
		return
	}
	m.at = len(p.actions)
	p.before, p.round = p.round, m
	if gone := p.before.at; len(p.actions) > maxHistoryBytes && gone > 0 && !t.whole {
		p.actions = slices.Clone(p.actions[gone:])
		p.before.at, p.round.at = 0, p.round.at-gone
		p.first = p.before
		t.trimmed = true
	}
	t.wake(p.round)
}

// note appends actions to the history.
func (t *Table) note(actions []match.Action) {
	for _, a := range actions {
		if t.history == nil {
			return
		}
		text := a.String()
		if same, err := t.Match.Game().Action([]byte(text)); err != nil || same != a { // a third-party game without notation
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
		t.wake(t.history.round)
	}
}

// Recall unpacks the history back to an observation, as far as it is retained.
func (t *Table) Recall(observed int) {
	t.Wake()
	if t.history != nil && t.awake > 0 && observed < t.history.round.observed {
		t.wake(t.history.first)
	}
}

// wake replays the match from a mark. It cannot fail, because mark and note have checked the round trip.
func (t *Table) wake(from mark) {
	g, _ := t.Options.game()
	m, _ := g.Restore(from.position, from.observed, from.made...)
	var actions []match.Action
	for line := range bytes.Lines(t.history.actions[from.at:]) {
		a, _ := g.Action(line[:len(line)-1])
		actions = append(actions, a)
	}
	_ = m.Apply(actions...)
	t.Match, t.awake = m, from.at
}
