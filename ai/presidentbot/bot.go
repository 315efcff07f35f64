package presidentbot

import (
	"context"
	"errors"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/internal/sentinel"
	"github.com/cardverse/rules/ai/presidentbot/internal/sim"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

var (
	// ErrLevel is returned for a level that is not one of ai.Levels.
	ErrLevel = errors.New("presidentbot: invalid level; use random, easy, normal, hard or expert")
	// ErrNothing is returned for a view whose seat has no legal action. It matches [ai.ErrNothing] in errors.Is.
	ErrNothing = sentinel.Wrap(ai.ErrNothing, "presidentbot: the seat has no legal action")
)

// Revision is the version of the bots' behavior. It increases whenever their
// decisions change. Results from different revisions cannot be merged.
const Revision = 4

// Bot is a President player that implements [ai.Bot]. Create one with [New];
// the zero Bot returns [ErrLevel].
//
// A Bot is stateless, so it can play any number of seats and matches and join a
// match in progress. The same view, observations and random numbers produce the
// same action, unless the search is canceled or times out.
//
// It is safe for concurrent use if its pick function is. At Easy, Normal and
// Hard, Choose never calls pick and is always safe; Assess calls it at every
// level.
type Bot struct {
	level  ai.Level
	pick   func(n int) int
	budget Budget
}

var _ Player = Bot{}

// maxActions exceeds the number of distinct actions in any view, so that listing them does not allocate.
const maxActions = 128

// New returns a bot of the given level, with the [DefaultBudget]. Random and Expert take their random numbers from
// pick, which returns a number from 0 to n-1 (see cards.Pick). Expert calls it twice for each decision that it
// searches, to seed its own generator. The error is [ErrLevel].
//
// With a nil pick, Random always takes its first legal action and Expert always uses the same seed, so both are
// predictable; pass rand.IntN.
func New(level ai.Level, pick func(n int) int) (Bot, error) {
	return NewWith(level, pick, DefaultBudget())
}

// NewWith is like [New] with a custom budget. Levels other than Expert use the budget only in [Bot.Assess]. The error
// is [ErrLevel] or [ErrBudget].
//
// As with New, a nil pick makes Random and Expert predictable.
func NewWith(level ai.Level, pick func(n int) int, budget Budget) (Bot, error) {
	switch {
	case level < ai.Random || level > ai.Expert:
		return Bot{}, ErrLevel
	case !budget.valid():
		return Bot{}, ErrBudget
	}
	return Bot{level, pick, budget}, nil
}

// Level returns the level of the bot.
func (b Bot) Level() ai.Level { return b.level }

// Choose returns a legal action for the view's seat, or [ErrNothing] if there
// is none. A bot from [New] returns no other error. If ctx is canceled or
// [Budget.Time] expires, Expert returns its best action so far, initially
// Hard's choice. The other levels ignore both.
//
// Only Expert uses past, to infer hands from this round's plays and passes. It
// ignores a history that is incomplete or contradicts the view.
func (b Bot) Choose(ctx context.Context, view president.View, past []president.Observation) (president.Action, error) {
	if b.budget.Worlds == 0 {
		return president.Action{}, ErrLevel
	}
	var buf [maxActions]president.Action
	legal := view.AppendDistinct(buf[:0])
	switch {
	case len(legal) == 0:
		return president.Action{}, ErrNothing
	case len(legal) == 1:
		return legal[0], nil
	case b.level == ai.Random:
		return legal[cards.Pick(b.pick, len(legal))], nil
	case b.level == ai.Expert:
		return b.assess(ctx, view, past, guidedMoves)[0].Action, nil
	case view.Phase() == president.Returning:
		return president.Return(view.Seat(), chooseReturn(b.level, view)), nil
	}
	r := sim.FromView(view)
	var m sim.Move
	switch b.level {
	case ai.Easy:
		m = r.Easy()
	case ai.Normal:
		m = r.Normal()
	default:
		m = r.Hard()
	}
	return r.Action(m, view.Seat(), view.Hand()), nil
}
