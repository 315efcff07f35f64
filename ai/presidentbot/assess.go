package presidentbot

import (
	"context"

	"github.com/cardverse/rules/president"
)

// Assessment is the estimated value of an action.
type Assessment struct {
	Action president.Action
	// Points is the seat's mean score for this round (P20) over the rollouts. It
	// means nothing if Worlds is 0.
	Points float64
	// Low and High are the bounds of its 95% confidence interval. That covers only
	// sampling error: real opponents play differently from Expert's models of them.
	Low, High float64
	// Worlds is the number of determinizations in which the action was tried. It is
	// lower for an action eliminated early, and 0 for one never tried.
	Worlds int
	// Exact reports that Points comes from a solved two-player endgame.
	Exact bool
}

// Assess returns Expert's evaluation of each action in
// [president.View.AppendDistinct], regardless of b's level. The
// only errors are [ErrLevel] and [ErrNothing]: if ctx is canceled or
// [Budget.Time] expires, it returns the estimates so far.
//
// The best action is first. The others are sorted by Worlds and then by Points,
// both descending, so one that was eliminated early can follow one with fewer Points.
//
// In the exchange it tries only the eight returns that Hard rates highest. It
// ignores the value of a role in later rounds. In the last of several rounds,
// the first action also reflects the chance of winning the match. [Bot.Choose] gives
// weight to Hard's opinion too, so it may prefer another of several close actions.
func (b Bot) Assess(ctx context.Context, view president.View, past []president.Observation) ([]Assessment, error) {
	if b.budget.Worlds == 0 {
		return nil, ErrLevel
	}
	list := b.assess(ctx, view, past, allMoves)
	if len(list) == 0 {
		return nil, ErrNothing
	}
	return list, nil
}

// scope selects the moves that a search tries.
type scope int

const (
	allMoves    scope = iota
	guidedMoves       // those that Hard rates highly; its scores also decide between moves with similar rollouts
)

// assess runs Expert's search.
func (b Bot) assess(ctx context.Context, view president.View, past []president.Observation, moves scope) []Assessment {
	if ctx == nil {
		ctx = context.Background()
	}
	solverCtx, ctx := b.budget.start(ctx)
	legal := view.AppendDistinct(nil)
	if len(legal) == 0 {
		return nil
	}
	s := newSearch(view, legal, b.pick)
	if view.Phase() == president.Playing && s.round.Duel() && ctx.Err() == nil {
		if list, ok := s.solve(solverCtx, b.budget.Nodes); ok {
			return list
		}
	}
	if moves == guidedMoves && view.Phase() == president.Playing {
		s.guide()
		if len(s.candidates) == 1 {
			return []Assessment{{Action: s.candidates[0].action}}
		}
	}
	s.rollOut(ctx, past, b.budget.Worlds)
	return s.assessments()
}
