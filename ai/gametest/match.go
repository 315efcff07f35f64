package gametest

import (
	"encoding/json"
	"strings"

	"github.com/cardverse/rules/cards"
)

// Recorded is a whole match for [Conformance.Matches].
type Recorded struct {
	Name, Clauses, Why string // as in a [Case]
	Record             any    // written as JSON
}

type (
	matchJSON struct {
		Name        string                     `json:"name"`
		Clauses     []string                   `json:"clauses"`
		Why         string                     `json:"why"`
		Record      json.RawMessage            `json:"record"`
		Text        string                     `json:"text"`
		Steps       []stepJSON                 `json:"steps"`
		Broken      *brokenJSON                `json:"broken,omitempty"`
		Result      json.RawMessage            `json:"result,omitempty"`
		Transcripts map[string]json.RawMessage `json:"transcripts"`
	}
	stepJSON struct {
		Notation string            `json:"notation"`
		Pending  []cards.Seat      `json:"pending"`
		Legal    map[string][2]int `json:"legal"`
	}
	brokenJSON struct {
		Index int    `json:"index"`
		Code  string `json:"code"`
	}
)

// Matches returns the vector file of complete matches, step by step. A record
// may end in an illegal action.
func (c *Conformance[S, V, A, E, O]) Matches(t T, list []Recorded) string {
	t.Helper()
	var items []json.RawMessage
	for _, from := range list {
		items = append(items, compact(t, c.match(t, from)))
	}
	return c.Document(t, "matches", items, 4)
}

// match replays a record with the engine and the model.
func (c *Conformance[S, V, A, E, O]) match(t T, from Recorded) matchJSON {
	t.Helper()
	m := matchJSON{Name: from.Name, Clauses: strings.Fields(from.Clauses), Why: from.Why, Record: compact(t, from.Record)}
	text, transcript := c.Record(m.Record)
	m.Text = text
	var record struct {
		Rules   json.RawMessage
		Actions []json.RawMessage
	}
	if err := json.Unmarshal(m.Record, &record); err != nil {
		t.Fatalf("%s: decoding the record: %v", m.Name, err)
		return m
	}
	s, players, _, err := c.Start(record.Rules)
	if err != nil {
		t.Fatalf("%s: the match does not start: %v", m.Name, err)
		return m
	}
	model := c.Game.Model(s)
	m.Steps = []stepJSON{c.step(t, s, players, model)}
	for i, raw := range record.Actions {
		a, _ := c.Action(raw)
		next, err := s.Next(a)
		if model.Apply(a) != (err == nil) {
			t.Fatalf("%s: the model differs: %v", m.Name, err)
		}
		if err != nil {
			m.Broken = &brokenJSON{i, c.refusal(err).Code}
			break
		}
		s = next
		m.Steps = append(m.Steps, c.step(t, s, players, model))
	}
	if result := c.Result(s); result != nil {
		m.Result = compact(t, result)
	}
	m.Transcripts = map[string]json.RawMessage{}
	for _, viewer := range (Match[S, A]{Players: players}).Viewers() {
		m.Transcripts[keyOf(viewer)] = compactWithoutNull(t, transcript(len(m.Steps)-1, viewer))
	}
	return m
}

// step encodes a position with counts of its legal actions.
func (c *Conformance[S, V, A, E, O]) step(t T, s S, players int, model Model[A]) stepJSON {
	t.Helper()
	p := c.position(t, s, players, model, true, false)
	step := stepJSON{p.Notation, p.Pending, map[string][2]int{}}
	for seat := range s.Pending().All() {
		if legal := p.Legal[keyOf(seat)]; seat != cards.Chance {
			distinct := len(legal)
			if c.Distinct != nil {
				distinct = len(c.Distinct(s.View(seat)))
			}
			step.Legal[keyOf(seat)] = [2]int{len(legal), distinct}
		}
	}
	return step
}
