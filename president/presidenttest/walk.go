package presidenttest

import (
	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/president"
)

// Walk calls visit for start and for the state after every sequence of legal actions from it, and returns the number
// of these nodes. It does not deal: from a state that needs a deal, such as that of president.New, it visits only start
// and succeeds, so deal first or use [Late]. A nil visit only counts the nodes.
//
// When two seats may act, only the lower one does, and sequences end with the round, as in [Perft]. A whole round is
// far too large to walk: start from an endgame built by [Late], or limit the depth.
//
// Walk calls visit from several goroutines at once. The path contains the actions from start to s; visit must not
// modify it or keep it after returning. If visit returns [gametest.ErrSkipSubtree], Walk skips the node's descendants.
// Any other error stops the walk and is returned in a *[gametest.WalkError] with the path.
// Both are declared in package [github.com/cardverse/rules/ai/gametest]; see [gametest.Walk] for details.
//
// If start is invalid, such as the zero State, Walk returns 0 and the error from start.Validate without calling visit.
func Walk(start president.State, visit func(s president.State, path []president.Action) error) (nodes uint64, err error) {
	if err := start.Validate(); err != nil {
		return 0, err
	}
	return gametest.Walk(start, visit)
}
