// Package house is the server's transport-independent core. It rebuilds tables from the event log and runs deals, bots
// and turn timers. Any number of servers can share one log, each holding only the tables it serves.
//
// Methods that change a table are linearizable. An error that matches [journal.ErrAway] or [journal.ErrMoved] means
// that the outcome is unknown; any other error means that the request was rejected.
package house

import (
	"context"
	"crypto/rand"
	"encoding/hex"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"golang.org/x/time/rate"

	"github.com/cardverse/rules/examples/server/internal/command"
	"github.com/cardverse/rules/examples/server/internal/node"
	"github.com/cardverse/rules/examples/server/internal/replica"
	"github.com/cardverse/rules/examples/server/journal"
)

// Log is the event log. [journal.Journal] implements it and documents the methods.
type Log interface {
	Append(ctx context.Context, table string, last uint64, entry []byte) (uint64, error)
	Confirm(ctx context.Context, table string, last uint64) error
	Read(ctx context.Context, table string, after uint64, f func(journal.Entry)) error
	Exists(ctx context.Context, table string) (bool, error)
	Newest(ctx context.Context, table string) (journal.Entry, error)
	Tables(ctx context.Context) ([]string, error)
	NewTable() string
	Forget(ctx context.Context, table string) error
	Follow(f func(table string, e journal.Entry)) (stop func() error, err error)
	Keep(ctx context.Context, name string, document []byte) error
	Kept(ctx context.Context, name string) ([]byte, error)
	Tell(message []byte) error
	Hear(f func(message []byte)) (stop func() error, err error)
	Healthy(ctx context.Context) error
	Back() uint64
}

// House is one server. It is safe for concurrent use.
type House struct{ node *node.Node }

const (
	maxTables    = 100_000 // the maximum number of tables in memory
	maxBotTables = 20      // a client can start bot-only tables without taking part
	maxBotRounds = 20
)

// Errors of the methods of House.
var (
	ErrNoTable  = command.ErrNoTable           // the table never existed or has expired
	ErrToken    = command.ErrToken             // the token matches no seat
	ErrFrozen   = command.ErrFrozen            // the table's log needs rules that this server lacks
	ErrNoRecord = errors.New("no such record") // the match is not over, or its table publishes no records
	ErrFull     = errors.New("table limit reached; retry later")
	ErrLoading  = errors.New("server is still loading its tables; retry shortly")
	ErrLong     = fmt.Errorf("bot-only matches are limited to %d rounds: give a name to take a seat, or request fewer rounds", maxBotRounds)
	ErrBots     = fmt.Errorf("limit of %d bot-only tables reached: give a name to take a seat, or wait for a match to end", maxBotTables)
)

// Open starts a server on a log and resumes the matches in it. The server runs until Close, regardless of ctx.
func Open(ctx context.Context, j Log, log *slog.Logger) (*House, error) {
	wall := func() time.Time { return time.Now().Round(0) }
	n, err := node.Start(node.Config{Env: replica.Env{Log: j, Logger: log, Wall: wall}, Seed: secureSeed, Render: renderListing})
	if err != nil {
		return nil, err
	}
	return &House{n}, nil
}

// Close stops the server. Its matches continue on another one, or after a restart.
func (h *House) Close() { h.node.Close() }

// Healthy returns nil if the log accepts writes and the server has loaded its tables. It serves requests before that.
func (h *House) Healthy(ctx context.Context) error {
	if err := h.node.Log.Healthy(ctx); err != nil || h.node.Loaded.Load() {
		return err
	}
	return ErrLoading
}

// Frozen returns the number of frozen tables.
func (h *House) Frozen() int { return int(h.node.Frozen.Load()) }

// Pace limits the total bot actions per second at tables without players. The default is 1,000.
func (h *House) Pace(actions int) {
	h.node.Pace.SetLimit(rate.Limit(actions))
	h.node.Pace.SetBurst(actions)
}

// NewToken returns 128 random bits in hexadecimal.
func NewToken() string {
	seed := secureSeed("")
	return hex.EncodeToString(seed[:16])
}

func secureSeed(string) (seed [32]byte) {
	_, _ = rand.Read(seed[:]) // never fails
	return seed
}
