package core7bot

import (
	"context"
	"errors"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/core7bot/exploit"
	"github.com/cardverse/rules/ai/internal/sentinel"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
)

var (
	// ErrLevel is returned for a level that is not one of ai.Levels.
	ErrLevel = errors.New("core7bot: invalid level; use random, easy, normal, hard or expert")
	// ErrNothing is returned for a view whose seat has no legal action. It matches [ai.ErrNothing] in errors.Is.
	ErrNothing = sentinel.Wrap(ai.ErrNothing, "core7bot: the seat has no legal action")
)

// Revision is the version of the bots' behavior. It increases whenever their
// decisions change. Results from different revisions cannot be merged.
const Revision = 2

// Bot is a CORE7 player that implements [ai.Bot]. Create one with [New]; the
// zero Bot returns [ErrLevel].
//
// A Bot is stateless, so it can play any number of seats and matches and join a
// match in progress. The same view and random numbers produce the same action.
// It is safe for concurrent use if its pick function is.
type Bot struct {
	level  ai.Level
	policy exploit.Policy
	pick   func(n int) int
}

var _ Player = Bot{}

// New returns a bot of the given level. Its random source is pick, which returns a number from 0 to n-1 (see
// cards.Pick) and is called at most once per decision. The error is [ErrLevel].
//
// With a nil pick, the bot always chooses the same hand and replies, so a player who beats it once can win every match,
// even against Expert; pass rand.IntN.
func New(level ai.Level, pick func(n int) int) (Bot, error) {
	policy, err := Policy(level)
	if err != nil {
		return Bot{}, err
	}
	return Bot{level, policy, pick}, nil
}

// Level returns the level of the bot.
func (b Bot) Level() ai.Level { return b.level }

// Choose returns a legal action for the view's seat, or [ErrNothing] if there
// is none. A bot from [New] returns no other error. It takes microseconds and
// ignores the context and observations, because the view has all it needs.
func (b Bot) Choose(_ context.Context, view core7.View, _ []core7.Observation) (core7.Action, error) {
	if b.policy.Moves == nil {
		return core7.Action{}, ErrLevel
	}
	list := b.policy.Moves(view)
	total := int64(0)
	for _, share := range list {
		total += share.Weight
	}
	k := int64(cards.Pick(b.pick, int(total)))
	for _, share := range list {
		k -= share.Weight
		if k < 0 {
			return share.Action, nil
		}
	}
	return core7.Action{}, ErrNothing
}

// Policy returns the exact action probabilities that a [Bot] of this level
// samples from, for analysis with package exploit. The policy is safe for
// concurrent use. The error is [ErrLevel].
func Policy(level ai.Level) (exploit.Policy, error) {
	switch level {
	case ai.Random, ai.Easy:
		return exploit.Policy{Moves: uniform, Recall: noRecall}, nil
	case ai.Normal:
		return normal.policy(), nil
	case ai.Hard:
		return hard.policy(), nil
	case ai.Expert:
		return expert.policy(), nil
	}
	return exploit.Policy{}, ErrLevel
}
