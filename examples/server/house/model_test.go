package house

import (
	"cmp"
	"fmt"
	"hash/crc32"
	"slices"

	"github.com/anishathalye/porcupine"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/examples/match"
	"github.com/cardverse/rules/examples/server/table"
)

// model is the sequential specification of one table. It uses the game engine, but none of the server's logic.
// There is exactly one correct response in each state.
type model struct {
	version  int // the number of writes
	initial  match.Match
	seats    []modelSeat
	matches  []modelMatch
	receipts []modelReceipt
}

type modelSeat struct {
	name, key                string
	away, free, stream, late bool
}

type modelMatch struct {
	match.Match
	seats []modelSeat // the seats as of the match's latest action
}

type modelReceipt struct{ key, name, response string }

// specification checks attempts. As in etcd's robustness tests, the log resolves unknown outcomes: an attempt must have
// written an entry if and only if the model changes.
var specification = porcupine.Model{
	Init: func() any { return model{} },
	Step: func(state, input, _ any) (bool, any) {
		m, a := state.(model), input.(*attempt)
		m.seats = slices.Clone(m.seats)
		m.matches = slices.Clone(m.matches)
		m.receipts = slices.Clip(m.receipts)
		response, writes := m.step(a)
		if writes != (a.entry != nil) || a.response != unknown && a.response != response {
			return false, state
		}
		if writes {
			m.version++
			for i, late := range a.late { // the model has no clock
				m.seats[i].late = late
			}
		}
		return true, m
	},
	Equal: func(a, b any) bool { return a.(model).version == b.(model).version }, // writes are totally ordered
}

const (
	unknown    = "unknown"
	impossible = "impossible" // the request cannot take effect in this state
)

func (m *model) step(a *attempt) (response string, writes bool) {
	if i := slices.IndexFunc(m.receipts, func(r modelReceipt) bool { return r.key == a.key }); i >= 0 {
		if m.receipts[i].name != a.name {
			return "reused", false
		}
		return m.receipts[i].response, false
	}
	response, writes = m.run(a)
	if writes && a.key != "" {
		m.receipts = append(m.receipts, modelReceipt{a.key, a.name, response})
	}
	return response, writes
}

func (m *model) run(a *attempt) (response string, writes bool) {
	entry := cmp.Or(a.entry, &table.Entry{})
	if (a.kind == "open") != (m.seats == nil) {
		return impossible, false
	}
	switch a.kind {
	case "open":
		g := map[string]match.Game{"core7": match.Core7(), "president": match.President()}[a.options.Game]
		m.initial, _ = g.New(0, a.options.Rules)
		m.seats = make([]modelSeat, m.initial.Players())
		return m.join(0, a.name, entry.Key)
	case "join":
		return m.join(a.seat, a.name, entry.Key)
	case "look":
		return m.look(len(m.matches), m.seats, a.request), false
	case "export", "ending":
		if a.match < 1 || a.match > len(m.matches) || m.matches[a.match-1].Pending() != 0 {
			return "no record", false
		}
		past := m.matches[a.match-1]
		if a.kind == "ending" {
			return m.look(a.match, past.seats, a.request), false
		}
		return fmt.Sprint(past.Actions(), names(past.seats)), false
	case "server":
		return "ok", m.applyAutomatic(entry, a.streamed)
	}
	seat := seatOf(m.seats, a.token)
	if seat < 0 {
		return "bad token", false
	}
	s := &m.seats[seat]
	before := *s
	switch {
	case a.kind == "leave":
		m.setAway(s, true)
	case a.kind == "return":
		m.setAway(s, false)
	case a.kind == "arrive":
		if !s.away || !a.watch || len(m.matches) == 0 {
			m.setAway(s, false)
			s.stream = true
		}
	case s.away: // start and act reclaim the seat first
		return impossible, false
	case a.kind == "act":
		return m.act(seat, a)
	case len(m.matches) > 0 && m.current().Pending() != 0:
		return "started", false
	default:
		m.matches = append(m.matches, modelMatch{Match: m.initial})
		return "ok", true
	}
	return "ok", *s != before
}

func (m *model) current() *modelMatch { return &m.matches[len(m.matches)-1] }

func (m *model) setAway(s *modelSeat, away bool) {
	if s.away != away {
		s.away, s.free = away, away && len(m.matches) == 0
	}
}

func seatOf(seats []modelSeat, token string) cards.Seat {
	key := table.Key(token)
	return cards.Seat(slices.IndexFunc(seats, func(s modelSeat) bool { return s.key == key }))
}

// viewpointOf returns the seat whose cards a token may read: the one at which its player is shown.
func viewpointOf(seats []modelSeat, token string) cards.Seat {
	if seat := seatOf(seats, token); seat >= 0 && names(seats)[seat] != "" {
		return seat
	}
	return cards.Spectator
}

// names returns the name of each seat's player, and "" for bots.
func names(seats []modelSeat) []string {
	list := make([]string, len(seats))
	for i, s := range seats {
		if !s.free {
			list[i] = s.name
		}
	}
	return list
}

func (m *model) join(seat int, name, key string) (string, bool) {
	if seat < 0 {
		seat = slices.IndexFunc(m.seats, func(s modelSeat) bool { return s.key == "" })
	}
	if seat < 0 {
		seat = slices.Index(names(m.seats), "")
	}
	if seat >= len(m.seats) {
		return "no seat", false
	}
	if seat < 0 || names(m.seats)[seat] != "" {
		return "taken", false
	}
	m.seats[seat] = modelSeat{name: name, key: key}
	return fmt.Sprint("seat ", seat, " ", key), true
}

func (m *model) act(seat cards.Seat, a *attempt) (string, bool) {
	if len(m.matches) == 0 {
		return "waiting", false
	}
	if a.match < 1 || a.match > len(m.matches) {
		return "stale", false
	}
	played := m.matches[a.match-1]
	old := a.match < len(m.matches)
	made := 0
	action, _ := played.Game().Action(a.action)
	for i, past := range played.Actions() {
		if past.By() == seat {
			made++
			if made-1 == a.made && past == action && (!old || viewpointOf(played.seats, a.token) == seat) {
				return fmt.Sprint("repeated ", played.At(i+1).Look(seat).Observed()), false
			}
		}
	}
	switch {
	case old || a.made < made:
		return "stale", false
	case a.made > made:
		return "ahead", false
	case played.Look(seat).Check(action) != nil:
		return "illegal", false
	case m.seats[seat].late:
		return "stale", false
	}
	m.apply(action)
	return fmt.Sprint("applied ", m.current().Look(seat).Observed()), true
}

func (m *model) apply(actions ...match.Action) bool {
	c := m.current()
	*c = modelMatch{c.At(len(c.Actions())), m.seats}
	return c.Apply(actions...) == nil
}

// applyAutomatic reports whether a server may write an entry without a request, and applies it.
func (m *model) applyAutomatic(e *table.Entry, streamed bool) bool {
	s := &m.seats[e.Seat]
	present := s.key != "" && !s.away
	switch e.Type {
	case "back": // a node writes this entry only to take over a table, and it changes nothing
		return present && e.Stream == s.stream
	case "away":
		m.setAway(s, true)
		return present && (streamed || e.After > 0) // disconnected or timed out
	}
	var actions []match.Action
	for _, text := range e.Actions {
		a, _ := m.initial.Game().Action(text)
		actions = append(actions, a)
	}
	return len(m.matches) > 0 && (e.Type == "deal" || e.Type == "act" && (!present || s.late)) && m.apply(actions...)
}

func (m *model) look(number int, seats []modelSeat, r request) string {
	l := &Look{Match: number, Seat: seatOf(seats, r.token)}
	for i, name := range names(seats) {
		l.Seats = append(l.Seats, Player{Name: name, Person: name != "", Here: name != "" && !seats[i].away})
	}
	if number > 0 {
		viewpoint := viewpointOf(seats, r.token)
		seen := m.matches[number-1].Look(viewpoint)
		l.Made = seen.Made()
		if viewpoint != l.Seat {
			l.Made = -1
		}
		l.Observed = seen.Observed()
		l.View = seen.View()
		if r.match == number {
			l.From = min(r.from, l.Observed)
		}
		l.Observations = seen.Observations(l.From)
	}
	return describeLook(l)
}

func describeLook(l *Look) string {
	text := fmt.Sprintf("seat %d match %d made %d observed %d", l.Seat, l.Match, l.Made, l.Observed)
	for i, p := range l.Seats {
		if p.Person {
			text += fmt.Sprintf(" %d:%s:%t", i, p.Name, p.Here)
		}
	}
	if l.View != nil {
		data, _ := l.View.MarshalJSON()
		for _, o := range l.Observations {
			observation, _ := o.MarshalJSON()
			data = append(data, observation...)
		}
		text += fmt.Sprintf(" view and observations %08x", crc32.ChecksumIEEE(data))
	}
	return text
}
