package table

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/examples/match"
)

// Table is a table after some of its entries. The zero Table is one without any.
type Table struct {
	Options Options
	Seats   []Seat
	Match   match.Match // nil before the first one has started
	Number  int         // of the match, from 1
	// Revision is that of the rules of the match; empty if a server of the first release has started it.
	Revision string `json:",omitempty"`
	Seq      uint64 // of the newest entry in the log
	Holder   string `json:",omitempty"` // of the same: see [Entry.Holder]
	At       int64  // when that happened, by the clock of whoever appended it
	Time     int64  `json:",omitempty"` // the same by the time of the table
	Moved    int64  `json:",omitempty"` // when the match has last moved on, by that time
	Deals    []Deal // of this match
	Entries  int    // since the last snapshot
	// Frozen is why the log does not follow from the rules that this version knows, nil if it does. The table stays as it was
	// before that entry, until a version that knows the rules reads the log.
	Frozen error `json:"-"`

	past  *past // see Rest
	awake int   // where in the past the match begins that is awake
	part  bool  // the past does not have the whole match
	whole bool  // it always has: see Whole
}

// Whole returns a table without any entries that forgets nothing of a match, however long it is.
func Whole() *Table { return &Table{whole: true} }

// Deal is what a server commits itself to when it deals a round.
type Deal struct {
	Commitment string `json:"commitment"`
	Salt       string `json:"salt"` // secret until the match is over
}

// Commit returns the commitment to the hands of a round: the SHA-256 of the salt and the deals, each on a line.
func Commit(salt string, deals []json.RawMessage) string {
	hash := sha256.New()
	hash.Write([]byte(salt + "\n"))
	for _, deal := range deals {
		hash.Write(append(deal, '\n'))
	}
	return hex.EncodeToString(hash.Sum(nil))
}

// Add appends an entry that the log has at a sequence. An entry that does not follow changes nothing but Seq, on every
// node alike. If whoever appended it knew the table, it did follow then, so the rules are others now: the table is frozen. From
// the next entry on, Add returns nil and changes Seq only.
func (t *Table) Add(seq uint64, e Entry) error {
	t.Seq, t.Holder = seq, e.Holder()
	if t.Frozen != nil {
		return nil
	}
	t.Wake()
	now := t.next(e)
	err := t.add(e, now)
	if err == nil {
		t.At, t.Time = e.At, now
		t.Entries++
	} else if !e.Late && t.Seats != nil { // without seats it is no table, but something of another version
		t.Frozen = err
	}
	return err
}

// Complete makes an entry ready for the log: a start gets the revision of its rules, and actions what comes of them, so that a
// version with other rules notices. Actions that are illegal are an error. They are written as the engine does it: an older
// version may not read them in another form.
func (t *Table) Complete(e *Entry) error {
	t.Wake()
	switch {
	case e.Type == "start":
		g, err := t.Options.game()
		if err != nil {
			return err
		}
		e.Revision = g.Revision()
	case e.Actions != nil && t.Match == nil:
		return ErrWaiting
	case e.Actions != nil:
		actions, outcome, err := t.try(e.Actions)
		if err != nil {
			return err
		}
		written, err := EntryOf(actions...)
		e.Actions, e.Outcome = written.Actions, outcome
		return err
	}
	return nil
}

func (t *Table) add(e Entry, now int64) error {
	if e.Type == "open" {
		if t.Seats != nil || e.Options == nil {
			return ErrEntry
		}
		first, err := start(e.Options, "")
		players := 1 // of an unknown game: whoever has opened it can see that it is frozen
		if err == nil {
			players = first.Players()
		}
		t.Options, t.Seats = *e.Options, make([]Seat, players)
		t.Seats[0] = Seat{Name: e.Name, Key: e.Key}
		return err
	}
	if e.Seat < 0 || e.Seat >= len(t.Seats) {
		return ErrNoSeat
	}
	switch e.Type {
	case "sit":
		return t.sit(e, now)
	case "away":
		return t.leave(e, now)
	case "back":
		if e.Key != "" {
			return t.sit(e, now)
		}
		return t.come(e, now)
	case "start":
		if t.Match != nil && t.Match.Pending() != 0 {
			return ErrStarted
		}
		next, err := start(&t.Options, e.Revision)
		if err != nil {
			return err
		}
		t.Match, t.Revision, t.Deals, t.part = next, e.Revision, nil, false
		t.Number++
		t.begin()
		for seat := range t.Seats {
			t.Seats[seat].Acted, t.Seats[seat].Exit = 0, ""
		}
		t.moved(e, 0, now)
	case "act", "deal":
		if t.Match == nil {
			return ErrWaiting
		}
		if e.Late { // something else may come of it
			e.Outcome = ""
		}
		before, person := t.Match.Pending(), e.Type == "act" && t.Level(cards.Seat(e.Seat)) == 0
		if err := t.apply(e.Actions, e.Outcome); err != nil {
			return err
		}
		if person {
			t.Seats[e.Seat].Acted++
		}
		t.moved(e, before, now)
		if e.Type == "deal" {
			t.Deals = append(t.Deals, Deal{Commit(e.Salt, e.Actions), e.Salt})
		}
	default:
		return ErrEntry
	}
	return nil
}

// Key returns the hash by which the log knows a token.
func Key(token string) string {
	hash := sha256.Sum256([]byte(token))
	return hex.EncodeToString(hash[:])
}

// Over reports whether a match has ended at the table.
func (t *Table) Over() bool { return t.Match != nil && t.Match.Pending() == 0 }

// Snapshot is a table between two rounds of a long match, so that nobody has to fold it from the start.
type Snapshot struct {
	Table    Table  `json:"table"`
	Position string `json:"position"`
	Made     []int  `json:"made"`
	Observed int    `json:"observed"`
}

// enough is how many entries are worth a snapshot.
const enough = 300

// Snapshot returns a snapshot, if it is time for one: when chance deals the next round, and nothing of the past matters to
// a bot.
func (t *Table) Snapshot() ([]byte, bool) {
	if t.Match == nil || t.Entries < enough || !t.Match.Pending().Has(cards.Chance) {
		return nil, false
	}
	s := Snapshot{Table: *t, Position: t.Match.Position(), Observed: t.Match.Look(cards.Spectator).Observed()}
	if s.Position == "" || s.Observed == 0 {
		return nil, false
	}
	s.Table.Match, s.Table.Entries = nil, 0
	for seat := range t.Seats {
		s.Made = append(s.Made, t.Match.Look(cards.Seat(seat)).Made())
	}
	text, err := json.Marshal(s)
	return text, err == nil
}

// Restore returns the table of a snapshot. It knows nothing of what happened before.
func Restore(text []byte) (*Table, error) {
	var s Snapshot
	if err := json.Unmarshal(text, &s); err != nil {
		return nil, err
	}
	m, err := start(&s.Table.Options, s.Table.Revision)
	if err != nil {
		return nil, err
	}
	if m.Players() != len(s.Made) || len(s.Made) != len(s.Table.Seats) {
		return nil, errors.New("invalid snapshot: inconsistent number of seats")
	}
	if s.Table.Match, err = m.Game().Restore(s.Position, s.Observed, s.Made...); err != nil {
		return nil, err
	}
	s.Table.begin()
	s.Table.part = true
	return &s.Table, nil
}
