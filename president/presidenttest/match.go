package presidenttest

import (
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// Random plays a match of random legal actions. Each round is dealt by State.Shuffled; at each step it picks one of the
// seats that may act, then an action from its full legal list. Invalid rules return a record without actions. A round
// takes some tens of microseconds.
//
// With a nil pick, every call returns the same match.
func Random(r president.Rules, pick func(n int) int) president.Record {
	g, err := newGame(r, pick)
	if err != nil {
		return president.Record{Rules: r}
	}
	for g.inProgress() {
		if g.state.Phase() == president.Dealing {
			g.deal(g.state.Shuffled(pick))
			continue
		}
		g.applyAny(g.state.AppendLegal(nil, pickSeat(g.state.Pending(), pick)))
	}
	return g.record()
}

// Match generates a match for property-based tests, biased toward rare events. It chooses uniformly among a [Random]
// match, a match for each [Situation] that the rules allow, and a biased match. A biased match often deals cards of one
// rank together or creates ties among the best cards, and gives each player a strategy for each round, such as always
// passing, playing large sets first or returning the cards received. For invalid rules the record has no actions.
//
// With a nil pick, every call returns the same match.
func Match(r president.Rules, pick func(n int) int) president.Record {
	k := cards.Pick(pick, 2+len(Situations()))
	if k == 0 {
		return Random(r, pick)
	}
	if k > 1 {
		if g, err := playToward(r, Situations()[k-2], pick); err == nil {
			return g.record()
		}
	}
	g, err := newGame(r, pick)
	if err != nil {
		return president.Record{Rules: r}
	}
	for g.inProgress() {
		g.playRound(g.biasedDeal(), g.pickStrategies(), nil)
	}
	return g.record()
}

// game is a match in progress. The seeded output of the generators is frozen, so no change may add, remove or reorder
// a call of pick.
type game struct {
	rules   president.Rules
	state   president.State
	actions []president.Action
	pick    func(n int) int
	broken  bool // the engine offered no action, or rejected one that it offered, which is a bug
}

func newGame(r president.Rules, pick func(n int) int) (*game, error) {
	start, err := president.New(r)
	return &game{rules: r, state: start, pick: pick}, err
}

// inProgress reports whether the match continues. A round has at most 52 actions per player (P18), and this bound ensures
// termination even if the engine has a bug.
func (g *game) inProgress() bool {
	return g.state.Phase() != president.Over && !g.broken && len(g.actions) <= 52*g.rules.Players*g.rules.Rounds
}

// record returns the record so far.
func (g *game) record() president.Record {
	return president.Record{Tags: president.Tags{Finished: true}, Rules: g.rules, Actions: g.actions}
}

// apply applies an action.
func (g *game) apply(a president.Action) {
	next, err := g.state.Next(a)
	if err != nil {
		g.broken = true
		return
	}
	g.state = next
	g.actions = append(g.actions, a)
}

// applyAny picks an action from list and applies it.
func (g *game) applyAny(list []president.Action) {
	a := president.Action{}
	if len(list) > 0 {
		a = oneOf(g.pick, list...)
	}
	g.apply(a)
}

// deal applies the deals of a round.
func (g *game) deal(list []president.Action) {
	if len(list) == 0 {
		g.broken = true
	}
	for _, a := range list {
		g.apply(a)
	}
}

// pickBetween picks a number from low to high, inclusive.
func (g *game) pickBetween(low, high int) int { return low + cards.Pick(g.pick, high-low+1) }

// oneOf picks one of the choices. Repeating a choice makes it more likely.
func oneOf[T any](pick func(n int) int, choices ...T) T {
	return choices[cards.Pick(pick, len(choices))]
}

// shuffled lists the cards of a set in random order.
func shuffled(set cards.Set, pick func(n int) int) []cards.Card {
	list := listOf(set)
	cards.Shuffle(list, pick)
	return list
}

// pickSeat picks one of the seats.
func pickSeat(seats cards.Seats, pick func(n int) int) cards.Seat {
	k := cards.Pick(pick, seats.Len())
	for seat := range seats.All() {
		if k == 0 {
			return seat
		}
		k--
	}
	return cards.Nobody
}

// detector reports whether an action, given the states before and after it, is the event being sought.
type detector func(before, after president.State, a president.Action) bool

// playRound deals a round and plays it to its end, picking each action from the legal ones that the seat's strategy allows.
// It reports whether detect, if not nil, matched any action.
func (g *game) playRound(deal []president.Action, bySeat strategies, detect detector) bool {
	seen := false
	g.deal(deal)
	for g.inProgress() && g.state.Phase() != president.Dealing {
		before := g.state
		seat := pickSeat(before.Pending(), g.pick)
		g.applyAny(bySeat.filter(before, seat, before.AppendLegal(nil, seat)))
		if detect != nil && !g.broken && detect(before, g.state, g.actions[len(g.actions)-1]) {
			seen = true
		}
	}
	return seen
}
