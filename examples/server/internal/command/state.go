package command

import (
	"encoding/json"
	"slices"

	"github.com/cardverse/rules/examples/server/table"
)

// State is everything that follows from a table's log.
type State struct {
	*table.Table
	Receipts map[string]Receipt // by request ID
}

// Receipt records a committed request, so that a retry gets the same response.
type Receipt struct {
	Fingerprint string `json:"fingerprint"`
	Seat        int    `json:"seat,omitempty"`
}

// NewState returns the state of an empty log.
func NewState() State { return State{&table.Table{}, map[string]Receipt{}} }

// Exists reports whether the table has been opened.
func (s State) Exists() bool { return s.Seats != nil }

// Finished returns the number of matches that have ended.
func (s State) Finished() int {
	s.Wake()
	if s.Match != nil && !s.Over() {
		return s.Number - 1
	}
	return s.Number
}

// Apply applies the next entry of the log; see [table.Table.Add].
func (s *State) Apply(seq uint64, e table.Entry) error {
	const hour = 60 * 60 * 1000
	if e.Type == "open" && s.Exists() && e.At-s.At > hour { // the table expired, and a reused idempotency key recreated it with the same ID
		*s = NewState()
	}
	err := s.Add(seq, e)
	// An entry's ID is the node's name, the request's ID and, if it needs a receipt, the fingerprint.
	if id := e.ID[len(e.Holder()):]; err == nil && len(id) == 2*IDLength {
		s.Receipts[id[:IDLength]] = Receipt{id[IDLength:], e.Seat}
	}
	return err
}

// Snapshot is [table.Table.Snapshot] with the receipts in an extra field, which earlier releases ignore.
func (s State) Snapshot() (text []byte, due bool) {
	text, due = s.Table.Snapshot()
	if !due {
		return nil, false
	}
	receipts, err := json.Marshal(s.Receipts)
	return slices.Concat([]byte(`{"receipts":`), receipts, []byte(","), text[1:]), err == nil
}

// Restore returns the state in a snapshot.
func Restore(text []byte) (s State, err error) {
	extra := struct{ Receipts map[string]Receipt }{map[string]Receipt{}}
	if s.Table, err = table.Restore(text); err == nil {
		err = json.Unmarshal(text, &extra)
	}
	s.Receipts = extra.Receipts
	return s, err
}
