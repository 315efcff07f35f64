package table

import (
	"encoding/json"
	"errors"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/examples/match"
)

// Entry is one thing that happened at a table, as the log has it. Entries hold hidden cards, so they are for the servers
// only.
type Entry struct {
	Type string `json:"type"` // open, sit, start, deal, act, away or back
	ID   string `json:"id"`   // its own, so that a node knows its entry after an append without an answer; see Holder
	At   int64  `json:"at"`   // when, in milliseconds since 1970: told by whoever appended it

	Options *Options `json:"options,omitempty"` // open
	Seat    int      `json:"seat,omitempty"`    // sit, act, away, back
	Name    string   `json:"name,omitempty"`    // sit, open for seat 0, and back for another person on a seat that was left
	Key     string   `json:"key,omitempty"`     // the same: the hash of the token that opens the seat

	Actions []json.RawMessage `json:"actions,omitempty"` // act: one; deal: all hands
	Salt    string            `json:"salt,omitempty"`    // deal: see Commit

	// Entries of the first release have neither of these. See [Table.Complete].
	Revision string `json:"revision,omitempty"` // start: of the rules text by which the match is played
	Outcome  string `json:"outcome,omitempty"`  // act, deal: a checksum of the position that comes of it

	// Nor do those of the first release have these. No type of entry is newer than it: servers that do not know a type freeze the
	// table.
	After  int64 `json:"after,omitempty"`  // how many milliseconds after the entry before it; left out where no time is limited
	Stream bool  `json:"stream,omitempty"` // back: the person has a stream open, and has left when there is none any more

	Late bool `json:"-"` // the log knows: whoever appended the entry did not know the one before it
}

// Holder returns the name of the server that has appended the entry, with which its ID begins. It holds the table until another one
// appends something. Those of the first release have no names, and seem to be another one each time.
func (e Entry) Holder() string { return e.ID[:min(len(e.ID), LongestHolder)] }

// LongestHolder is how many characters the name of a server has in an ID.
const LongestHolder = 16

// EntryOf returns the entry of what has been done: all hands that chance has dealt, or an action of a seat.
func EntryOf(actions ...match.Action) (e Entry, err error) {
	if e.Type = "act"; len(actions) == 0 {
		return e, ErrEntry
	}
	for _, a := range actions {
		if by := a.By(); by == cards.Chance {
			e.Type = "deal"
		} else {
			e.Seat = int(by)
		}
		text, err := a.MarshalJSON()
		if err != nil {
			return e, err
		}
		e.Actions = append(e.Actions, text)
	}
	return e, nil
}

// Read returns an entry from its text in the log. What cannot be read is an entry that does not follow.
func Read(text []byte, late bool) (e Entry) {
	if json.Unmarshal(text, &e) != nil {
		e = Entry{}
	}
	e.Late = late
	return e
}

// Options are what a table is opened with.
type Options struct {
	Game    string          `json:"game"`
	Rules   json.RawMessage `json:"rules"`
	Level   string          `json:"level"`   // of the bots on empty seats
	Limit   int             `json:"limit"`   // seconds that a person has for a decision; 0 for no limit
	Pause   int             `json:"pause"`   // milliseconds before a bot acts, so that people can follow
	Public  bool            `json:"public"`  // the lobby lists it
	Publish bool            `json:"publish"` // its records can be had when a match is over; they show all hands
}

// What an entry cannot be.
var (
	ErrGame    = errors.New("no such game")
	ErrStarted = errors.New("the match has already started")
	ErrWaiting = errors.New("the match has not started")
	ErrTaken   = errors.New("seat is taken")
	ErrNoSeat  = errors.New("no such seat")
	ErrPlaying = errors.New("the match is not over")
	ErrEntry   = errors.New("log entry is invalid in the table's current state")
	ErrRules   = errors.New("unsupported rules revision")
	ErrOutcome = errors.New("replayed position differs from the logged position")
	ErrRefused = errors.New("rejected by the game's rules") // with the reason of the game
)
