// Package command contains the server's decisions as pure functions, without I/O, clocks or global randomness.
// [Decide] maps a table, a request and a time to a log entry and a response. [Next] returns the work that is due at a
// table without a request.
package command

import (
	"errors"

	"github.com/cardverse/rules/cards/game"
	"github.com/cardverse/rules/examples/server/internal/idempotency"
	"github.com/cardverse/rules/examples/server/table"
)

// Reasons for rejecting a command, in addition to those of package table.
var (
	ErrNoTable = errors.New("no such table")
	ErrToken   = errors.New("token does not match a seat at this table")
	ErrFrozen  = errors.New("table is frozen: its log cannot be replayed under this server's rules")
	// ErrHistory means that an [Act] is older than the history in memory. Replay its match and call [Act.Check].
	ErrHistory = errors.New("action predates the history in memory")
	// ErrObsolete means that the table changed after a [Propose] was made.
	ErrObsolete = errors.New("table has changed")
)

// Command is one of Open, Join, Leave, Return, Start, Act, Propose and Barrier.
type Command interface {
	decide(t *table.Table) Decision
}

// IDLength is the length of a request's ID and fingerprint.
const IDLength = 16

// Request is a command with an identity that stays the same across retries.
type Request struct {
	Command Command
	ID      string
	// Fingerprint identifies the arguments of an Open, Join or Start, for which the table keeps a receipt. The other
	// commands are idempotent without one.
	Fingerprint string
}

// Stamp contains the node and the time of a decision.
type Stamp struct {
	Node  string
	Wall  int64 // Unix milliseconds
	Table int64 // milliseconds on the table's clock
}

// Response is the result of an accepted command.
type Response struct {
	Seat         int // for Join
	game.Receipt     // for Act
	Observed     int // for Act: the number of observations after the action
}

// Decision is the effect of a request on one version of a table. It is committed when the log appends Entry directly
// after that version or, if Entry is nil, confirms that the version is the newest.
type Decision struct {
	Entry    *table.Entry
	More     bool // Entry is a preliminary step: decide again after it
	Response Response
	Err      error // the reason for a rejection
}

// Decide returns the effect of a request on s, which it does not advance.
func Decide(s State, r Request, now Stamp) Decision {
	_, opens := r.Command.(Open)
	receipt, retried := s.Receipts[r.ID]
	switch {
	case !s.Exists() && !opens:
		return Decision{Err: ErrNoTable}
	case retried && receipt.Fingerprint != r.Fingerprint:
		return Decision{Err: idempotency.ErrReused}
	case retried && !opens: // an Open may still have to start its match
		return Decision{Response: Response{Seat: receipt.Seat}}
	case s.Frozen != nil && r.Command != (Barrier{}):
		return Decision{Err: ErrFrozen}
	}
	s.Wake()
	d := r.Command.decide(s.Table)
	if e := d.Entry; e != nil {
		if err := s.Complete(e); err != nil {
			return Decision{Err: err}
		}
		e.ID, e.At = now.Node+r.ID, now.Wall
		// The fingerprint makes State.Apply keep a receipt. A preliminary entry omits it, or a retry would skip the main
		// step. An Open is the exception, because it is decided again despite its receipt.
		if opens || !d.More {
			e.ID += r.Fingerprint
		}
		if s.Options.Limit > 0 {
			e.After = max(1, now.Table-s.Time) // 0 means absent, and the table would fall back on the wall clock
		}
	}
	return d
}

// Barrier writes nothing. Once it is committed, the table reflects every write acknowledged before it.
type Barrier struct{}

func (Barrier) decide(*table.Table) Decision { return Decision{} }

// Propose appends an entry on the server's own initiative, if the table's newest entry is still the one at Seq.
type Propose struct {
	Seq   uint64
	Entry table.Entry
}

func (c Propose) decide(t *table.Table) Decision {
	if t.Seq != c.Seq {
		return Decision{Err: ErrObsolete}
	}
	return Decision{Entry: &c.Entry}
}
