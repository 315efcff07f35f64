package table

import (
	"encoding/json"
	"errors"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/examples/match"
)

// Entry is an element of a table's log. It may contain hidden cards, so never send it to a client. The comment on an
// optional field starts with the entry types that use the field.
type Entry struct {
	Type string `json:"type"` // open, sit, start, deal, act, away or back
	ID   string `json:"id"`   // the writer's name, then the request's ID
	At   int64  `json:"at"`   // Unix milliseconds, by the writer's clock

	Options *Options `json:"options,omitempty"` // open
	Seat    int      `json:"seat,omitempty"`    // sit, act, away, back
	Name    string   `json:"name,omitempty"`    // sit; open, for seat 0; back, for a new player on a vacated seat
	Key     string   `json:"key,omitempty"`     // as for Name: the hash of the seat's token

	Actions []json.RawMessage `json:"actions,omitempty"` // act: one; deal: all hands
	Salt    string            `json:"salt,omitempty"`    // deal: see Commit

	// v1 entries lack the following fields. New features add fields rather than types, because an unknown type
	// freezes the table on older servers.
	Revision string `json:"revision,omitempty"` // start: the oldest revision that can express the rules
	Outcome  string `json:"outcome,omitempty"`  // act, deal: a checksum of the resulting position

	After  int64 `json:"after,omitempty"`  // table time since the previous entry, in milliseconds; only with a turn limit
	Stream bool  `json:"stream,omitempty"` // back: the player has an event stream, and leaves by closing it

	Late bool `json:"-"` // the writer expected a different previous entry
}

// Holder returns the name of the server that appended the entry, and so holds the table's lease. For a v1 server it
// is random.
func (e Entry) Holder() string { return e.ID[:min(len(e.ID), LongestHolder)] }

// LongestHolder is the maximum length of [Entry.Holder].
const LongestHolder = 16

// EntryOf returns the entry for a whole deal or for one seat's action.
func EntryOf(actions ...match.Action) (e Entry, err error) {
	e.Type = "act"
	if len(actions) == 0 {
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

// Read parses an entry. Malformed text yields an invalid entry.
func Read(text []byte, late bool) (e Entry) {
	if json.Unmarshal(text, &e) != nil {
		e = Entry{}
	}
	e.Late = late
	return e
}

// Options are the settings of a table.
type Options struct {
	Game    string          `json:"game"`
	Rules   json.RawMessage `json:"rules"`
	Level   string          `json:"level"`   // of the bots on empty seats
	Limit   int             `json:"limit"`   // seconds that a person has for a decision; 0 for no limit
	Pause   int             `json:"pause"`   // milliseconds before a bot acts, so that people can follow
	Public  bool            `json:"public"`  // the lobby lists it
	Publish bool            `json:"publish"` // records of finished matches, with all hands, are public
}

// Reasons for rejecting an entry.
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
	ErrRefused = errors.New("rejected by the game's rules") // returned together with the game's own error
)
