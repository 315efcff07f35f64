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

func recordOf(m match) president.Record {
	r := president.Record{Rules: m.Start.Rules(), Actions: slices.Clone(m.Actions)}
	if m.Start.Round() > 0 {
		r.Start = m.Start
	}
	last, _ := r.State()
	r.Tags.Finished = last.Phase() == president.Over
	return r
}

func minimize(m match, fromBeginning bool, fails func(match) bool) match {
	return gametest.Minimize(m, fromBeginning, fails, func(m match, try func(match) bool) {
		s := shrinker{m, try}
		s.removeOptions()
		s.removeRounds()
		s.removePlays()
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
	if len(c.Actions) > len(s.Actions) || start == s.Start && len(c.Actions) == len(s.Actions) || !s.try(c) {
		return false
	}
	s.match = c
	return true
}

// repair returns legal actions that are close to the wanted ones. It inserts the passes that a play needs, and drops an
// action that stays illegal.
func repair(s president.State, wanted []president.Action) (actions []president.Action) {
	for _, a := range wanted {
		state, done := s, len(actions)
		for a.Kind() == president.KindPlay && state.Check(a) != nil && state.Check(president.Pass(state.Turn())) == nil {
			actions = append(actions, president.Pass(state.Turn()))
			state, _ = state.Next(actions[len(actions)-1])
		}
		if next, err := state.Next(a); err == nil {
			s, actions = next, append(actions, a)
		} else {
			actions = actions[:done]
		}
	}
	return actions
}

// removeOptions moves each option toward its default.
func (s *shrinker) removeOptions() {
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
		func(r *president.Rules) { r.Rounds = min(r.Rounds, max(s.Start.Round()+1, 2)) },
		func(r *president.Rules) { r.Rounds = min(r.Rounds, max(s.Start.Round(), 1)) },
	}
	for rank := range s.Start.Rules().Enders.All() {
		changes = append(changes, func(r *president.Rules) { r.Enders &^= cards.RanksOf(rank) })
	}
	for _, change := range changes {
		old := s.Start.Rules()
		rules := old
		change(&rules)
		if rules == old {
			continue
		}
		start, err := president.ParseState(strings.Replace(s.Start.Notation(), old.String(), rules.String(), 1))
		if err == nil {
			s.replace(start, s.Actions)
		} else if s.Start.Phase() == president.Playing { // the cards that were played or exchanged may contradict the rules
			_ = s.edit(func(p *Position) { p.Rules = rules }) || s.edit(func(p *Position) { // so may the first lead of a round
				p.Rules, p.Hands[p.Turn] = rules, p.Hands[p.Turn].Without((p.Hands[p.Turn] &^ cardsOf(s.Actions)).Lowest())
			})
		}
	}
}

// removeRounds tries to play the last round of a match as its first, with the seats rotated to suit the first lead.
func (s *shrinker) removeRounds() {
	state, first := s.Start, -1
	var roundStart president.State
	for i, a := range s.Actions {
		before := state
		state, _ = state.Next(a)
		if before.Phase() != president.Playing && state.Phase() == president.Playing {
			roundStart, first = state, i+1
		}
	}
	if s.Start.Round() > 0 || roundStart.Round() < 2 {
		return
	}
	rules, n := s.Start.Rules(), cards.Seat(s.Players)
	rules.Opener = president.OpenerSeat0
	renumber := func(seat cards.Seat) cards.Seat { return (seat + n - roundStart.Turn()) % n }
	var h hands
	for seat := range n {
		hand := roundStart.Hand(seat)
		if hand.Len() > rules.HandSize(renumber(seat)) { // the lower seats get the extra cards
			hand = hand.Without((hand &^ cardsOf(s.Actions[first:])).Lowest())
		}
		if hand.Len() > rules.HandSize(renumber(seat)) {
			hand = hand.Without(hand.Lowest())
		}
		h[renumber(seat)] = hand
	}
	g, _ := newGame(rules, nil)
	s.replace(g.state, append(g.dealRest(h), reseat(s.Actions[first:], renumber)...))
}

func cardsOf(actions []president.Action) (set cards.Set) {
	for _, a := range actions {
		set |= a.Cards()
	}
	return set
}

// reseat renumbers the seats of plays and passes. It drops all other actions, and those whose seat becomes Nobody.
func reseat(actions []president.Action, renumber func(cards.Seat) cards.Seat) (moved []president.Action) {
	for _, a := range actions {
		if seat := renumber(a.Seat()); seat != cards.Nobody && a.Kind() == president.KindPlay {
			moved = append(moved, president.Play(seat, a.Cards()))
		} else if seat != cards.Nobody && a.Kind() == president.KindPass {
			moved = append(moved, president.Pass(seat))
		}
	}
	return moved
}

// removePlays deletes runs of actions of decreasing length, and repairs the rest.
func (s *shrinker) removePlays() {
	// Each attempt takes time in proportion to the match, so a long one gets only a few.
	for size := len(s.Actions) / 2; size > 0 && (len(s.Actions) <= 2000 || size > len(s.Actions)/8); size /= 2 {
		for i := len(s.Actions) - 1 - size; i >= 0; i = min(i-size, len(s.Actions)-1-size) {
			s.replace(s.Start, slices.Concat(s.Actions[:i], s.Actions[i+size:]))
		}
	}
}

// edit tries a change to the start position.
func (s *shrinker) edit(change func(*Position)) bool { return s.editWith(s.Actions, change) }

func (s *shrinker) editWith(actions []president.Action, change func(*Position)) bool {
	p := positionOf(s.Start)
	change(&p)
	start, err := p.State()
	return err == nil && s.replace(start, actions)
}

// simplifyPosition removes earlier rounds, seats, the state of the trick and cards from the start position.
func (s *shrinker) simplifyPosition() {
	for round := 1; round <= 2 && round < s.Start.Round(); round++ {
		s.edit(func(p *Position) {
			p.Rules.Rounds, p.Round, p.Points = round+min(p.Rules.Rounds-p.Round, 1), round, nil
			if round == 1 {
				p.Before = nil
			}
		})
	}
	used := cardsOf(s.Actions)
	for removed := cards.Seat(s.Players - 1); removed >= 0 && s.Players > president.MinPlayers; removed-- {
		renumber := func(seat cards.Seat) cards.Seat {
			switch {
			case seat == removed:
				return cards.Nobody
			case seat > removed:
				return seat - 1
			}
			return seat
		}
		s.editWith(reseat(s.Actions, renumber), func(p *Position) { p.removeSeat(removed, renumber) })
	}
	if s.Start.Reversed() {
		s.edit(func(p *Position) { p.Reversed = false })
	}
	if s.Start.Skipped() != cards.Nobody {
		s.edit(func(p *Position) { p.Skipped, p.Passed = nil, append(p.Passed, p.Skipped...) })
	}
	for seat := range s.Start.Passed().All() {
		s.edit(func(p *Position) {
			p.Passed = slices.DeleteFunc(p.Passed, func(other cards.Seat) bool { return other == seat })
		})
	}
	if top, _ := s.Start.Top(); top != 0 {
		s.edit(func(p *Position) { p.Top, p.Passed, p.Skipped = 0, nil, nil })
	}
	if s.Start.Places().At(s.Players) != cards.Nobody {
		s.edit(func(p *Position) { p.Out, p.Penalized = nil, nil })
	}
	for seat := range cards.Seat(s.Players) {
		spare := s.Start.Hand(seat) &^ used
		if spare.Len() > 2 { // most hands need at most one card, which saves trying each
			s.edit(func(p *Position) { p.Hands[seat] &^= spare.Without(spare.Lowest()) })
		}
		for card := range (s.Start.Hand(seat) &^ used).All() {
			if s.Start.Hand(seat).Len() > 1 {
				s.edit(func(p *Position) { p.Hands[seat] = p.Hands[seat].Without(card) })
			}
		}
	}
}

// removeSeat takes a seat out of the match. renumber maps the other seats to their new numbers.
func (p *Position) removeSeat(removed cards.Seat, renumber func(cards.Seat) cards.Seat) {
	n := cards.Seat(p.Rules.Players)
	if p.Owner == removed { // attribute the set to the previous seat
		p.Owner = (removed + n - 1) % n
	}
	p.Rules.Players, p.Points, p.Turn, p.Owner = p.Rules.Players-1, nil, renumber(p.Turn), renumber(p.Owner)
	p.Hands = slices.Delete(p.Hands, int(removed), int(removed)+1)
	for _, list := range []*[]cards.Seat{&p.Passed, &p.Skipped, &p.Out, &p.Penalized, &p.Before} {
		*list = slices.DeleteFunc(*list, func(seat cards.Seat) bool { return seat == removed })
		for i, seat := range *list {
			(*list)[i] = renumber(seat)
		}
	}
}

// positionOf describes a state in the playing phase, apart from who played which cards and what was exchanged.
func positionOf(s president.State) Position {
	p := Position{Rules: s.Rules(), Turn: s.Turn(), Reversed: s.Reversed(), Round: s.Round(), Passed: slices.Collect(s.Passed().All()), Out: []cards.Seat{}}
	p.Top, p.Owner = s.Top()
	if s.Skipped() != cards.Nobody {
		p.Skipped = []cards.Seat{s.Skipped()}
	}
	for seat := range cards.Seat(p.Rules.Players) {
		p.Hands, p.Points = append(p.Hands, s.Hand(seat)), append(p.Points, s.Points(seat))
	}
	for place := 1; s.Places().At(place) != cards.Nobody; place++ {
		p.Out = append(p.Out, s.Places().At(place))
	}
	for place := p.Rules.Players; s.Places().At(place) != cards.Nobody; place-- {
		p.Penalized = append(p.Penalized, s.Places().At(place))
	}
	const beforeField = 10 // read from the notation, because roles do not distinguish the neutral places
	for _, digit := range strings.Trim(strings.Fields(s.Notation())[beforeField], "-") {
		p.Before = append(p.Before, cards.Seat(digit-'0'))
	}
	return p
}
