package presidenttest

import (
	"slices"
	"strings"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// Option changes how [Minimize] works.
type Option uint8

// FromBeginning rules out a new start position, for code that can only play a match from its first deal. A
// failure at the end of a round then keeps that whole round.
const FromBeginning Option = 1

type match = gametest.Match[president.State, president.Action]

// Minimize returns a small valid record for which fails is still true, usually a start position and one action. It cuts
// off the actions after the failure, replaces those before it with a position, and removes options, earlier rounds,
// seats and cards. The same record and predicate give the same result, in a time roughly proportional to its length.
//
// The result has no tags, termination or comments. If r does not fail without them, or has an illegal action, Minimize
// returns r.
func Minimize(r president.Record, fails func(president.Record) bool, options ...Option) president.Record {
	m, err := matchOf(r)
	if err != nil || fails == nil || !fails(recordOf(m)) {
		return r
	}
	return recordOf(minimize(m, slices.Contains(options, FromBeginning), func(c match) bool { return fails(recordOf(c)) }))
}

// matchOf returns the start and the actions of a record, or an error if one is illegal.
func matchOf(r president.Record) (m match, err error) {
	if _, err := r.State(); err != nil {
		return m, err
	}
	m = match{Start: r.Start, Players: r.Rules.Players, Actions: r.Actions}
	if r.Start.IsZero() {
		m.Start, err = president.New(r.Rules)
	}
	return m, err
}

// hasStartPosition reports whether a match starts after its first deal has begun.
func hasStartPosition(m match) bool { return m.Start.Round() > 0 }

// recordOf is the inverse of matchOf.
func recordOf(m match) president.Record {
	r := president.Record{Rules: m.Start.Rules(), Actions: slices.Clone(m.Actions)}
	if hasStartPosition(m) {
		r.Start = m.Start
	}
	last, _ := r.State()
	r.Tags.Finished = last.Phase() == president.Over
	return r
}

// minimize adds President's reductions to those of gametest.Minimize. Their order is part of the seeded output.
func minimize(m match, fromBeginning bool, fails func(match) bool) match {
	return gametest.Minimize(m, fromBeginning, fails, func(m match, try func(match) bool) {
		s := shrinker{m, try}
		s.removeOptions()
		s.removeRounds()
		s.removeActions()
		if s.Start.Phase() == president.Playing {
			s.simplifyPosition()
		}
	})
}

// shrinker holds the smallest failing match so far.
type shrinker struct {
	match
	try func(match) bool
}

// replace tries a match with the given start and the repaired actions, and reports whether it became the smallest.
func (s *shrinker) replace(start president.State, wanted []president.Action) bool {
	c := match{Start: start, Players: start.Rules().Players, Actions: repair(start, wanted)}
	if !s.isProgress(c) || !s.try(c) {
		return false
	}
	s.match = c
	return true
}

// isProgress reports whether a candidate has fewer actions than the smallest match, or as many from another start.
func (s *shrinker) isProgress(c match) bool {
	if c.Start == s.Start {
		return len(c.Actions) < len(s.Actions)
	}
	return len(c.Actions) <= len(s.Actions)
}

// repair returns legal actions that are close to the wanted ones. It inserts the passes that a play needs, and drops an
// action that stays illegal.
func repair(s president.State, wanted []president.Action) (actions []president.Action) {
	for _, a := range wanted {
		ready, passes := passUntilLegal(s, a)
		next, err := ready.Next(a)
		if err != nil {
			continue
		}
		actions = append(actions, passes...)
		actions = append(actions, a)
		s = next
	}
	return actions
}

// passUntilLegal lets seats pass until a play is legal or the trick ends. Other kinds of action get no passes.
func passUntilLegal(s president.State, a president.Action) (after president.State, passes []president.Action) {
	for a.Kind() == president.KindPlay && s.Check(a) != nil {
		pass := president.Pass(s.Turn())
		if s.Check(pass) != nil {
			break
		}
		s, _ = s.Next(pass)
		passes = append(passes, pass)
	}
	return s, passes
}

// removeOptions moves each option toward its default.
func (s *shrinker) removeOptions() {
	// startRound returns the round in which the record starts. It is a function because each change may replace s.Start.
	startRound := func() int { return max(s.Start.Round(), 1) }
	changes := []func(*president.Rules){
		func(r *president.Rules) { r.Opener = president.OpenerSeat0 },
		func(r *president.Rules) { r.Reenter = false },
		func(r *president.Rules) { r.Equal = president.EqualNever },
		func(r *president.Rules) { r.Equal = min(r.Equal, president.EqualAnswers) },
		func(r *president.Rules) { r.Penalty = false },
		func(r *president.Rules) { r.Exchange = president.ExchangeTwo },
		func(r *president.Rules) { r.Leader = president.LeaderLast },
		func(r *president.Rules) { r.Revolution = true },
		func(r *president.Rules) { r.Rounds = 1 },
		func(r *president.Rules) { r.Rounds = min(r.Rounds, startRound()+1) },
		func(r *president.Rules) { r.Rounds = min(r.Rounds, startRound()) },
	}
	for rank := range s.Start.Rules().Enders.All() {
		changes = append(changes, func(r *president.Rules) { r.Enders &^= cards.RanksOf(rank) })
	}
	for _, change := range changes {
		rules := s.Start.Rules()
		change(&rules)
		if rules != s.Start.Rules() {
			s.tryRules(rules)
		}
	}
}

// tryRules tries the same match under other rules.
func (s *shrinker) tryRules(rules president.Rules) {
	text := strings.Replace(s.Start.Notation(), s.Start.Rules().String(), rules.String(), 1)
	if start, err := president.ParseState(text); err == nil {
		s.replace(start, s.Actions)
	} else if s.Start.Phase() == president.Playing {
		s.rebuildUnder(rules)
	}
}

// removeRounds tries to play the last round of a match as its first, with the seats rotated to suit the first lead.
func (s *shrinker) removeRounds() {
	roundStart, plays := s.lastRound()
	if hasStartPosition(s.match) || roundStart.Round() < 2 {
		return
	}
	rules := s.Start.Rules()
	rules.Opener = president.OpenerSeat0
	renumber := rotatedTo(roundStart.Turn(), s.Players)
	var h hands
	for seat := range cards.Seat(s.Players) {
		moved := renumber(seat)
		h[moved] = fitHand(roundStart.Hand(seat), rules.HandSize(moved), cardsOf(plays))
	}
	g, _ := newGame(rules, nil)
	s.replace(g.state, append(g.dealRest(h), reseat(plays, renumber)...))
}

// lastRound returns the state in which play last began, and the actions from there on. If no action begins a round's
// play, the state is zero.
func (s *shrinker) lastRound() (start president.State, actions []president.Action) {
	before := s.Start
	for i, a := range s.Actions {
		after, _ := before.Next(a)
		if before.Phase() != president.Playing && after.Phase() == president.Playing {
			start, actions = after, s.Actions[i+1:]
		}
		before = after
	}
	return start, actions
}

// fitHand removes the extra card of a hand that moves to a seat with a smaller deal (P3), if possible an unused one.
func fitHand(hand cards.Set, size int, used cards.Set) cards.Set {
	if hand.Len() <= size {
		return hand
	}
	if unused := hand &^ used; unused != 0 {
		return hand.Without(unused.Lowest())
	}
	return hand.Without(hand.Lowest())
}

// cardsOf returns all cards that the actions name.
func cardsOf(actions []president.Action) (set cards.Set) {
	for _, a := range actions {
		set |= a.Cards()
	}
	return set
}

// renumbering maps a seat to its new number, or to cards.Nobody if it leaves the match.
type renumbering func(cards.Seat) cards.Seat

// rotatedTo returns the renumbering that keeps the turn order, and makes first seat 0.
func rotatedTo(first cards.Seat, players int) renumbering {
	n := cards.Seat(players)
	return func(seat cards.Seat) cards.Seat { return (seat + n - first) % n }
}

// withoutSeat returns the renumbering that closes the gap of a removed seat.
func withoutSeat(removed cards.Seat) renumbering {
	return func(seat cards.Seat) cards.Seat {
		switch {
		case seat == removed:
			return cards.Nobody
		case seat > removed:
			return seat - 1
		}
		return seat
	}
}

// reseat renumbers the seats of plays and passes. It drops all other actions, and those of a seat that leaves.
func reseat(actions []president.Action, renumber renumbering) (moved []president.Action) {
	for _, a := range actions {
		if seat := renumber(a.Seat()); seat != cards.Nobody && isPlayOrPass(a) {
			moved = append(moved, withSeat(a, seat))
		}
	}
	return moved
}

// removeActions deletes runs of actions of decreasing length, and repairs the rest.
func (s *shrinker) removeActions() {
	for size := len(s.Actions) / 2; size > 0 && s.canAffordRuns(size); size /= 2 {
		s.removeRuns(size)
	}
}

// canAffordRuns reports whether to try all runs of a size. Each attempt takes time in proportion to the match, so a long
// one gets only a few.
func (s *shrinker) canAffordRuns(size int) bool {
	const longMatch, fewRuns = 2000, 8
	return len(s.Actions) <= longMatch || size > len(s.Actions)/fewRuns
}

// removeRuns tries to delete each run of a size, from the end backward. It keeps the last action, which is the one that fails.
func (s *shrinker) removeRuns(size int) {
	for end := len(s.Actions) - 1; end >= size; {
		start := end - size
		s.replace(s.Start, slices.Concat(s.Actions[:start], s.Actions[end:]))
		end = min(start, len(s.Actions)-1) // the repair may have dropped more
	}
}
