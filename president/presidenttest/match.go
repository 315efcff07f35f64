package presidenttest

import (
	"slices"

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
		if record, err := Situated(r, Situations()[k-2], pick); err == nil {
			return record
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

// game is a match in progress.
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
		a = list[cards.Pick(g.pick, len(list))]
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
func (g *game) playRound(deal []president.Action, h strategies, detect detector) bool {
	seen := false
	g.deal(deal)
	for g.inProgress() && g.state.Phase() != president.Dealing {
		before := g.state
		seat := pickSeat(before.Pending(), g.pick)
		g.applyAny(h.filter(before, seat, before.AppendLegal(nil, seat)))
		if detect != nil && !g.broken && detect(before, g.state, g.actions[len(g.actions)-1]) {
			seen = true
		}
	}
	return seen
}

// preference reports whether a player favors an action.
type preference func(s president.State, a president.Action) bool

// strategies lists each seat's preferences, highest priority first.
type strategies [president.MaxPlayers][]preference

// filter filters list by each of the seat's preferences in turn, skipping any that no remaining action satisfies.
func (h *strategies) filter(s president.State, seat cards.Seat, list []president.Action) []president.Action {
	for _, prefers := range h[seat] {
		var kept []president.Action
		for _, a := range list {
			if prefers(s, a) {
				kept = append(kept, a)
			}
		}
		if len(kept) > 0 {
			list = kept
		}
	}
	return list
}

// The preferences that make up strategies.

func preferPass(_ president.State, a president.Action) bool { return a.Kind() != president.KindPlay }

func preferPlay(_ president.State, a president.Action) bool { return a.Kind() != president.KindPass }

func preferFours(_ president.State, a president.Action) bool { return a.Cards().Len() == 4 }

func preferSets(_ president.State, a president.Action) bool {
	return a.Kind() == president.KindPlay && a.Cards().Len() > 1
}

func preferSingles(_ president.State, a president.Action) bool { return a.Cards().Len() == 1 }

// preferWholeRank favors playing all cards of a rank at once.
func preferWholeRank(s president.State, a president.Action) bool {
	return a.Kind() == president.KindPlay && a.Cards() == s.Hand(a.Seat()).OfRank(a.Cards().Lowest().Rank())
}

func preferGoingOut(s president.State, a president.Action) bool { return a.Cards() == s.Hand(a.Seat()) }

// preferKeepingFours favors keeping every four of a kind until the last play.
func preferKeepingFours(s president.State, a president.Action) bool {
	hand := s.Hand(a.Seat())
	for card := range a.Cards().All() {
		if a.Cards() != hand && hand.OfRank(card.Rank()).Len() == 4 {
			return false
		}
	}
	return true
}

func preferLowSuits(s president.State, a president.Action) bool {
	return slices.Contains(s.AppendDistinct(nil, a.Seat()), a)
}

// preferReturningGift favors returning exactly the cards received.
func preferReturningGift(s president.State, a president.Action) bool {
	return a.Kind() == president.KindReturn && a.Cards() == s.View(a.Seat()).Got()
}

// strategyList lists the strategies used in biased rounds.
var strategyList = [...][]preference{
	{},
	{preferLowSuits},
	{preferPass},
	{preferPlay, preferLowSuits},
	{preferFours},
	{preferFours, preferSets, preferPlay},
	{preferKeepingFours},
	{preferKeepingFours, preferGoingOut, preferPlay},
	{preferGoingOut, preferSets},
	{preferWholeRank, preferSingles, preferPlay},
}

// pickStrategies picks a strategy for each player.
func (g *game) pickStrategies() (h strategies) {
	for seat := range g.rules.Players {
		h[seat] = strategyList[cards.Pick(g.pick, len(strategyList))]
		if cards.Pick(g.pick, 3) == 0 {
			h[seat] = append(slices.Clone(h[seat]), preferReturningGift)
		}
	}
	return h
}

// biasedDeal returns a deal of a randomly picked kind: fair, with fours of a kind, with other sets, or with ties among
// the givers' best cards.
func (g *game) biasedDeal() []president.Action {
	switch cards.Pick(g.pick, 4) {
	case 0:
		return g.state.Shuffled(g.pick)
	case 1:
		return g.dealTies()
	case 2:
		return g.dealSets(2)
	}
	return g.dealSets(4)
}

// hands is a deal under construction, by seat.
type hands [president.MaxPlayers]cards.Set

// undealt returns the cards that are in no hand.
func (h *hands) undealt() cards.Set {
	undealt := cards.Deck
	for _, hand := range h {
		undealt &^= hand
	}
	return undealt
}

// dealRest deals the cards that are in no hand, in random order.
func (g *game) dealRest(h hands) []president.Action {
	rest := listOf(h.undealt())
	cards.Shuffle(rest, g.pick)
	return g.dealOut(h, rest)
}

// dealOut deals cards in turn to the seats that have room for them.
func (g *game) dealOut(h hands, rest []cards.Card) []president.Action {
	n := g.rules.Players
	maxTurns := n * len(rest) // enough for any deal; it ends the loop if a bug makes the hands too small
	for turn := 0; turn < maxTurns && len(rest) > 0; turn++ {
		if seat := turn % n; h[seat].Len() < g.rules.HandSize(cards.Seat(seat)) {
			h[seat] = h[seat].With(rest[0])
			rest = rest[1:]
		}
	}
	list := make([]president.Action, 0, n)
	for seat := range cards.Seat(n) {
		list = append(list, president.Deal(seat, h[seat]))
	}
	return list
}

// dealSets deals most ranks as a set of at least minSize cards, each to a seat with room for it.
func (g *game) dealSets(minSize int) []president.Action {
	n := g.rules.Players
	var h hands
	for _, rank := range ranks {
		seat := cards.Seat(cards.Pick(g.pick, n+1))
		size := minSize + cards.Pick(g.pick, 4-minSize+1)
		if int(seat) < n && h[seat].Len()+size <= g.rules.HandSize(seat) {
			same := listOf(cards.Deck.OfRank(rank))
			cards.Shuffle(same, g.pick)
			h[seat] |= cards.SetOf(same[:size]...)
		}
	}
	return g.dealRest(h)
}

// dealTies deals so that suits decide which cards a giver gives: it holds more cards of one rank than it gives, and few
// higher cards. If no exchange is due, the deal is fair.
func (g *game) dealTies() []president.Action {
	places := g.state.Places()
	n := g.rules.Players
	if places.Len() < n {
		return g.state.Shuffled(g.pick)
	}
	givers := []cards.Seat{places.At(n)}
	if n >= 4 {
		givers = append(givers, places.At(n-1))
	}
	var h hands
	high := cards.Two // the highest rank still available for a tie
	for i, seat := range givers {
		size := 2 - i
		tied := high - cards.Rank(cards.Pick(g.pick, 2)) // two, ace; then the ranks below
		high = tied - 1
		hand := cards.Set(0)
		if tied < cards.Two && size == 2 && cards.Pick(g.pick, 2) == 0 { // one card above the tied ones
			above := listOf(cards.Deck.OfRank(tied + 1))
			hand = hand.With(above[cards.Pick(g.pick, len(above))])
		}
		same := listOf(cards.Deck.OfRank(tied))
		cards.Shuffle(same, g.pick)
		minSize := size - hand.Len() + 1
		for _, card := range same[:minSize+cards.Pick(g.pick, 4-minSize+1)] {
			hand = hand.With(card)
		}
		h[seat] = hand
	}
	for _, seat := range givers { // fill these hands with cards below the tied rank
		below := cards.Set(0)
		for _, card := range listOf(h.undealt()) {
			if card.Rank() < h[seat].Lowest().Rank() && card.Rank() < cards.Queen {
				below = below.With(card)
			}
		}
		rest := listOf(below)
		cards.Shuffle(rest, g.pick)
		for _, card := range rest[:g.rules.HandSize(seat)-h[seat].Len()] {
			h[seat] = h[seat].With(card)
		}
	}
	return g.dealRest(h)
}
