package table

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/examples/match"
)

// Table is the state after a prefix of a table's log. The zero value is the state of an empty log.
type Table struct {
	Options Options
	Seats   []Seat
	Match   match.Match // nil before the first match has started
	Number  int         // the match number, from 1
	// Revision is the rules revision of the match; empty if a v1 server started it.
	Revision string `json:",omitempty"`
	Seq      uint64 // the sequence of the newest entry in the log
	Holder   string `json:",omitempty"` // the server that appended the newest entry
	At       int64  // the newest entry's time, by that server's clock
	Time     int64  `json:",omitempty"` // the newest entry's time on the table's clock
	Moved    int64  `json:",omitempty"` // the time of the latest start, deal or action, on the table's clock
	Deals    []Deal // the commitments to this match's deals
	Entries  int    // the number of entries since the last snapshot
	// Frozen, if set, is why an entry cannot be applied under this version's rules. The table keeps its state from
	// before that entry.
	Frozen error `json:"-"`

	history      *history // see Rest
	unpackedFrom int      // the offset in history.actions at which Match starts
	trimmed      bool     // history lacks the start of the match
	whole        bool     // never trim history
	authors      authors  // incomplete if trimmed
}

// Whole returns an empty table that retains the full history of a match, however long.
func Whole() *Table { return &Table{whole: true} }

// Deal is a hash commitment to the hands of a round.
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

// Add applies the entry at a sequence. An invalid entry changes only Seq and Holder. Unless it is Late, it was valid
// for its writer, so the rules must differ, and the table is frozen. A frozen table skips further entries without error.
func (t *Table) Add(seq uint64, e Entry) error {
	t.Seq, t.Holder = seq, e.Holder()
	if t.Frozen != nil {
		return nil
	}
	t.Wake()
	now := t.clockAt(e)
	err := t.add(e, now)
	if err == nil {
		t.At, t.Time = e.At, now
		t.Entries++
	} else if !e.Late && t.Seats != nil { // without seats, this is unknown data rather than a table
		t.Frozen = err
	}
	return err
}

// Complete prepares an entry for the log. It adds the rules revision or the outcome checksum, by which other versions
// detect changed rules, and rewrites actions canonically, so that older versions can read them. Illegal actions are an error.
func (t *Table) Complete(e *Entry) error {
	t.Wake()
	switch {
	case e.Type == "start":
		revision, err := t.Options.revisionToLog()
		if err != nil {
			return err
		}
		e.Revision = revision
	case e.Actions != nil && t.Match == nil:
		return ErrWaiting
	case e.Actions != nil:
		actions, outcome, err := t.tryActions(e.Actions)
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
		first, err := newMatch(e.Options)
		players := 1 // for an unknown game, so that the opener can see that it is frozen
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
		return t.reclaim(e, now)
	case "start":
		if t.Match != nil && t.Match.Pending() != 0 {
			return ErrStarted
		}
		next, err := start(&t.Options, e.Revision)
		if err != nil {
			return err
		}
		t.Match = next
		t.Revision = e.Revision
		t.Deals = nil
		t.trimmed = false
		t.Number++
		t.authors = authors{}
		t.beginHistory()
		for seat := range t.Seats {
			t.Seats[seat].Acted, t.Seats[seat].Exit = 0, ""
		}
		t.startTurns(e, 0, now)
	case "act", "deal":
		if t.Match == nil {
			return ErrWaiting
		}
		if e.Late { // the checksum was computed for another position
			e.Outcome = ""
		}
		pendingBefore, byPerson := t.Match.Pending(), e.Type == "act" && t.Level(cards.Seat(e.Seat)) == 0
		if err := t.apply(e.Actions, e.Outcome); err != nil {
			return err
		}
		if byPerson {
			t.Seats[e.Seat].Acted++
		}
		for i := 0; i < len(e.Actions) && !t.trimmed; i++ {
			t.authors.bot = append(t.authors.bot, e.Type == "act" && !byPerson)
		}
		t.startTurns(e, pendingBefore, now)
		if e.Type == "deal" {
			t.Deals = append(t.Deals, Deal{Commit(e.Salt, e.Actions), e.Salt})
		}
	default:
		return ErrEntry
	}
	return nil
}

// Key returns the hash of a token, which the log stores in its place.
func Key(token string) string {
	hash := sha256.Sum256([]byte(token))
	return hex.EncodeToString(hash[:])
}

// Over reports whether a match has ended at the table.
func (t *Table) Over() bool { return t.Match != nil && t.Match.Pending() == 0 }

// Snapshot is a table between two rounds of a long match. It saves replaying the log from the start.
type Snapshot struct {
	Table    Table  `json:"table"`
	Position string `json:"position"`
	Made     []int  `json:"made"`     // the per-seat sequence numbers
	Observed int    `json:"observed"` // the number of observations in the match
}

// snapshotInterval is the minimum number of entries between snapshots.
const snapshotInterval = 300

// Snapshot returns a snapshot if one is due. That is only before a deal, when bots need no history.
func (t *Table) Snapshot() ([]byte, bool) {
	if t.Match == nil || t.Entries < snapshotInterval || !t.Match.Pending().Has(cards.Chance) {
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

// Restore returns the table in a snapshot, without earlier history.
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
	s.Table.beginHistory()
	s.Table.trimmed = true
	return &s.Table, nil
}
