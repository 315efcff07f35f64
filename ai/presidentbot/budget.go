package presidentbot

import (
	"context"
	"errors"
	"time"
)

// Budget limits Expert's search. Worlds and Nodes limit work, which keeps
// decisions reproducible on every machine. Time limits latency.
//
// Start from [DefaultBudget], because an omitted field has no default: zero
// Worlds is invalid, and zero Nodes leaves endgames to sampling.
type Budget struct {
	// Worlds is the maximum number of determinizations (sampled deals of the hidden
	// cards) per decision, from 1 to MaxWorlds. The search stops early when one
	// action is clearly best.
	Worlds int
	// Nodes is the maximum number of positions for the two-player endgame solver,
	// from 0 to MaxNodes. Larger endgames are estimated by sampling. Each node
	// takes about 32 bytes.
	Nodes int
	// Time is the approximate timeout for one decision; 0 means none. A decision
	// that times out depends on machine speed and is not reproducible. The endgame
	// solver uses at most half of it.
	Time time.Duration
}

const (
	// MaxWorlds is the largest Budget.Worlds.
	MaxWorlds = 1_000_000
	// MaxNodes is the largest Budget.Nodes.
	MaxNodes = 10_000_000
)

// DefaultBudget returns the budget of [New], with which strength was measured: a decision takes tens of milliseconds.
func DefaultBudget() Budget { return Budget{Worlds: 450, Nodes: 200_000} }

// ErrBudget is returned for a budget that is out of range.
var ErrBudget = errors.New("presidentbot: budget out of range; want Worlds 1 to 1000000, Nodes 0 to 10000000 and Time >= 0")

func (b Budget) valid() bool {
	return b.Worlds >= 1 && b.Worlds <= MaxWorlds && b.Nodes >= 0 && b.Nodes <= MaxNodes && b.Time >= 0
}

// start returns two contexts derived from ctx, which expire after half and after all of b.Time.
func (b Budget) start(ctx context.Context) (half, all context.Context) {
	if b.Time == 0 {
		return ctx, ctx
	}
	now := time.Now()
	return deadlineContext{ctx, now.Add(b.Time / 2)}, deadlineContext{ctx, now.Add(b.Time)}
}

// deadlineContext is a context whose Err method polls a deadline. A timer would fire late on a busy machine, and never
// during a search in single-threaded WebAssembly.
type deadlineContext struct {
	context.Context
	end time.Time
}

func (c deadlineContext) Err() error {
	if !time.Now().Before(c.end) {
		return context.DeadlineExceeded
	}
	return c.Context.Err()
}
