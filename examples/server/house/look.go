package house

import (
	"cmp"
	"encoding/json"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/examples/match"
	"github.com/cardverse/rules/examples/narrate"
	"github.com/cardverse/rules/examples/server/internal/command"
	"github.com/cardverse/rules/examples/server/internal/gossip"
	"github.com/cardverse/rules/examples/server/internal/node"
	"github.com/cardverse/rules/examples/server/table"
)

// Look is a table from one seat's viewpoint: the response to a read, and each message of an event stream.
// A player who left before the first match keeps Seat, but has a spectator's viewpoint and a Made of -1 in every match
// until reclaiming the seat.
type Look struct {
	V       int           `json:"v"`
	Type    string        `json:"type"` // "table"
	Table   string        `json:"table"`
	Options table.Options `json:"options"`
	Seats   []Player      `json:"seats"`
	Seat    cards.Seat    `json:"seat"`             // the token's seat; -1 for a spectator
	State   string        `json:"state"`            // "waiting", "playing" or "over"
	Match   int           `json:"match"`            // the match number, from 1
	At      int64         `json:"at"`               // the time of the newest entry, in Unix milliseconds
	Left    int           `json:"left"`             // seconds left in the seat's turn or, without a timer there, in the first turn to time out
	Frozen  string        `json:"frozen,omitempty"` // an explanation for players, if the table is frozen

	Made         int              `json:"made"`     // the per-seat sequence number for the next action
	Observed     int              `json:"observed"` // the number of observations in the match
	View         match.View       `json:"view,omitempty"`
	From         int              `json:"from"`
	Observations []match.Document `json:"observations"` // starting at index From
	Sentences    []string         `json:"sentences"`
	Commitments  []string         `json:"commitments"` // a hash commitment to the hands of each round
}

// Player describes the occupant of a seat.
type Player struct {
	Name      string      `json:"name"`
	Person    bool        `json:"person"`
	Here      bool        `json:"here"`      // false while a bot stands in for the person
	Connected bool        `json:"connected"` // the person has an event stream, or had one a moment ago
	Bot       bool        `json:"bot"`       // a bot makes the seat's next decision
	Left      int         `json:"left"`      // seconds until the turn times out; 0 if no timer runs
	Acted     int         `json:"acted"`     // the person's own actions in this match
	Counts    table.Count `json:"counts"`    // how the match so far counts in the person's statistics
}

// Place is a reader's viewpoint and cursor.
type Place struct {
	Token    string
	Language narrate.Language
	Match    int // the reader has the first From observations of this match
	From     int
}

var frozenText = map[narrate.Language]string{
	narrate.English: "This table is frozen because the match was played under rules that this server does not support. It will resume automatically once the server supports them.",
	narrate.Thai:    "โต๊ะนี้หยุดไว้ก่อน เพราะสิ่งที่เล่นไปแล้วไม่ตรงกับกติกาที่เซิร์ฟเวอร์นี้รู้จัก เมื่อเซิร์ฟเวอร์รู้จักกติกานั้นแล้ว โต๊ะจะเล่นต่อเอง",
}

// madeWhileFree is Look.Made for the token of a free seat. It differs from every sequence number, because reclaiming the
// seat adds no observation, and released clients then redraw the view only if Made has changed.
const madeWhileFree = -1

// render returns a table from a viewpoint, without the turn timers.
func render(n *node.Node, id string, t *table.Table, p Place) *Look {
	l := &Look{
		V: 1, Type: "table", Table: id, Options: t.Options, Seat: t.Person(p.Token), State: "waiting", Match: t.Number, At: t.At,
		Observations: []match.Document{}, Sentences: []string{}, Commitments: []string{},
	}
	names := t.Names()
	for i, s := range t.Seats {
		player := Player{Name: names[i], Person: s.Person(), Bot: t.Level(cards.Seat(i)) != 0, Counts: t.Counts(cards.Seat(i))}
		if player.Person {
			player.Here, player.Acted = !s.Away, s.Acted
			player.Connected, _ = n.Cluster.Connected(gossip.PlayerOf(id, s.Key))
		}
		l.Seats = append(l.Seats, player)
	}
	if t.Frozen != nil {
		l.Frozen = frozenText[p.Language]
	}
	if t.Match == nil {
		return l
	}
	l.State = "playing"
	if t.Over() {
		l.State = "over"
	}
	if p.Match != t.Number {
		p.From = 0
	}
	t.Recall(p.From)
	viewpoint := command.Viewpoint(t, p.Token)
	seen := t.Match.Look(viewpoint)
	l.Made = seen.Made()
	if viewpoint != l.Seat {
		l.Made = madeWhileFree
	}
	l.Observed = seen.Observed()
	l.View = seen.View()
	from := min(max(p.From, 0), l.Observed)
	l.Observations, l.Sentences = seen.Observations(from), seen.Sentences(from, p.Language, names...)
	l.From = l.Observed - len(l.Observations) // a long match keeps only its recent rounds in memory
	for _, d := range t.Deals {
		l.Commitments = append(l.Commitments, d.Commitment)
	}
	return l
}

func (l *Look) setTimers(t *node.Table) {
	for seat := range l.Seats {
		if millis, timed := t.Left(cards.Seat(seat)); timed {
			seconds := int(max(1, (millis+999)/1000))
			l.Seats[seat].Left = seconds
			if l.Left == 0 || seconds < l.Left { // keep the shortest running timer
				l.Left = seconds
			}
		}
	}
	if l.Seat >= 0 {
		l.Left = cmp.Or(l.Seats[l.Seat].Left, l.Left)
	}
}

func renderListing(n *node.Node, t *node.Table) json.RawMessage {
	text, _ := json.Marshal(render(n, t.ID, t.Table, Place{}))
	return text
}
