package ai

import (
	"context"
	"errors"
	"math"
	"math/rand/v2"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/game"
)

// Hidden is a view that supports determinization, as [Search] requires: Sample
// returns a random complete state consistent with the view.
type Hidden[S, A any] interface {
	game.View[A]
	Sample(pick func(n int) int) S
}

// Search is a [Bot] for any game that uses determinized Monte Carlo search. It
// samples the hidden cards (see [Hidden]), rolls out every action in the same
// samples, and chooses the best mean. It needs only a rollout policy and a
// value function, and is usually stronger than that policy. It neither bluffs
// nor infers hands from play, so a specialized bot should beat it.
//
// A Search is stateless. It is safe for concurrent use if its functions are.
//
// Set Pick: without it, the search treats one fixed guess at the hidden cards
// as certain.
type Search[S game.State[S, V, A, E], V Hidden[S, A], A, E, O any] struct {
	// Pick returns a random number from 0 to n-1, as rand.IntN does. Nil is the
	// same as always 0, so every sample is the same guess at the hidden cards,
	// however large Worlds is.
	Pick func(n int) int
	// Worlds is the maximum number of determinizations per decision, at least 1.
	Worlds int
	// Choices returns the legal actions worth trying, such as [president.View.AppendDistinct]; nil for all legal ones.
	Choices func(V) []A
	// Play is the rollout policy for all seats; it may be random. An illegal action
	// is replaced by the first legal one.
	Play func(V) A
	// Value scores the last state of a rollout for a seat; higher is better. Use
	// small numbers, such as points or 1, 0 and -1: the scores of all rollouts are
	// added in an int, so math.MaxInt for a win overflows.
	Value func(S, cards.Seat) int
	// Deal returns the chance seat's next actions, like [president.State.Shuffled].
	// If it is set, rollouts continue until the match ends or Deal returns nothing,
	// and all choices get the same deals. If it is nil, rollouts stop at the next
	// deal.
	Deal func(s S, pick func(n int) int) []A
}

var (
	// ErrNothing is returned by a [Search] for a seat that has no legal action. The bot packages' errors of that
	// name match it in errors.Is.
	ErrNothing = errors.New("ai: the seat has no legal action")
	// ErrSearch is returned by a [Search] without Worlds, Play or Value.
	ErrSearch = errors.New("ai: Search requires Worlds >= 1, Play and Value")
)

// Choose returns the best action, or the best so far if ctx is canceled. It
// costs at most one rollout per determinization and action. The errors are
// [ErrNothing] and [ErrSearch].
func (b Search[S, V, A, E, O]) Choose(ctx context.Context, view V, _ []O) (A, error) {
	var choices []A
	if b.Choices != nil {
		choices = b.Choices(view)
	} else {
		choices = view.AppendLegal(nil)
	}
	switch {
	case b.Worlds < 1 || b.Play == nil || b.Value == nil:
		var none A
		return none, ErrSearch
	case len(choices) == 0:
		var none A
		return none, ErrNothing
	case len(choices) == 1:
		return choices[0], nil
	}
	race := NewRace(len(choices))
	race.Run(ctx, b.Worlds, func() func(int) int {
		world, dealSeed := view.Sample(b.Pick), 0
		if b.Deal != nil {
			dealSeed = cards.Pick(b.Pick, math.MaxInt32)
		}
		return func(choice int) int { return b.rollout(world, choices[choice], view.Seat(), dealSeed) }
	})
	return choices[race.Best()], nil
}

// rollout applies a, plays the match out and returns its value for seat. dealSeed seeds the deals.
func (b Search[S, V, A, E, O]) rollout(state S, a A, seat cards.Seat, dealSeed int) int {
	var pick func(n int) int
	if b.Deal != nil {
		pick = rand.New(rand.NewPCG(uint64(dealSeed), 0)).IntN
	}
	for {
		next, err := state.Next(a)
		if err != nil { // from Play, since the choices are legal
			legal := state.View(state.Pending().First()).AppendLegal(nil)
			if len(legal) == 0 {
				return b.Value(state, seat)
			}
			if next, err = state.Next(legal[0]); err != nil {
				return b.Value(state, seat)
			}
		}
		state = b.deal(next, pick)
		by := state.Pending().First()
		if by < 0 {
			return b.Value(state, seat)
		}
		a = b.Play(state.View(by))
	}
}

// deal applies Deal's actions while the chance seat is pending.
func (b Search[S, V, A, E, O]) deal(state S, pick func(n int) int) S {
	for b.Deal != nil && state.Pending().Has(cards.Chance) {
		list := b.Deal(state, pick)
		for _, a := range list {
			next, err := state.Next(a)
			if err != nil {
				return state
			}
			state = next
		}
		if len(list) == 0 {
			return state
		}
	}
	return state
}
