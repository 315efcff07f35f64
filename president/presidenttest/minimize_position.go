package presidenttest

// This file contains the reductions of Minimize that edit a start position in the playing phase.

import (
	"slices"
	"strings"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// edit tries a change to the start position, and reports whether that became the smallest match.
func (s *shrinker) edit(change func(*Position)) bool { return s.editWith(s.Actions, change) }

// editWith is like edit, with other actions.
func (s *shrinker) editWith(actions []president.Action, change func(*Position)) bool {
	p := positionOf(s.Start)
	change(&p)
	start, err := p.State()
	return err == nil && s.replace(start, actions)
}

// rebuildUnder tries rules that contradict the start position's past, by reconstructing the played and exchanged cards.
func (s *shrinker) rebuildUnder(rules president.Rules) {
	if s.edit(func(p *Position) { p.Rules = rules }) {
		return
	}
	// The rules may also require another seat to lead the round. Removing a card makes this a later lead.
	s.edit(func(p *Position) {
		p.Rules = rules
		unused := p.Hands[p.Turn] &^ cardsOf(s.Actions)
		p.Hands[p.Turn] = p.Hands[p.Turn].Without(unused.Lowest())
	})
}

// simplifyPosition removes earlier rounds, seats, the state of the trick and cards from the start position.
func (s *shrinker) simplifyPosition() {
	s.moveToRound(1)
	s.moveToRound(2)
	used := cardsOf(s.Actions)
	s.removeSeats()
	s.restoreNormalOrder()
	s.turnSkipIntoPass()
	s.liftPasses()
	s.removeTrick()
	s.removePenalties()
	for seat := range cards.Seat(s.Players) {
		s.removeUnusedCards(seat, used)
	}
}

// moveToRound tries the position in an earlier round. One more round follows if any did before.
func (s *shrinker) moveToRound(round int) {
	if round >= s.Start.Round() {
		return
	}
	s.edit(func(p *Position) {
		roundsLeft := p.Rules.Rounds - p.Round
		p.Rules.Rounds = round + min(roundsLeft, 1)
		p.Round = round
		p.Points = nil
		if round == 1 {
			p.Before = nil
		}
	})
}

func (s *shrinker) removeSeats() {
	for seat := cards.Seat(s.Players - 1); seat >= 0 && s.Players > president.MinPlayers; seat-- {
		s.editWith(reseat(s.Actions, withoutSeat(seat)), func(p *Position) { p.removeSeat(seat) })
	}
}

func (s *shrinker) restoreNormalOrder() {
	if s.Start.Reversed() {
		s.edit(func(p *Position) { p.Reversed = false })
	}
}

func (s *shrinker) turnSkipIntoPass() {
	if s.Start.Skipped() == cards.Nobody {
		return
	}
	s.edit(func(p *Position) {
		p.Passed = append(p.Passed, p.Skipped...)
		p.Skipped = nil
	})
}

func (s *shrinker) liftPasses() {
	for seat := range s.Start.Passed().All() {
		s.edit(func(p *Position) { p.Passed = deleteSeat(p.Passed, seat) })
	}
}

func (s *shrinker) removeTrick() {
	if isLead(&s.Start) {
		return
	}
	s.edit(func(p *Position) {
		p.Top = 0
		p.Passed, p.Skipped = nil, nil
	})
}

func (s *shrinker) removePenalties() {
	if hasPenalty(s.Start.Places(), s.Players) {
		s.edit(func(p *Position) { p.Out, p.Penalized = nil, nil })
	}
}

// removeUnusedCards tries a seat's hand without the cards that no action names. It never empties the hand.
func (s *shrinker) removeUnusedCards(seat cards.Seat, used cards.Set) {
	if unused := s.Start.Hand(seat) &^ used; unused.Len() > 2 { // most hands need at most one, which saves trying each
		allButOne := unused.Without(unused.Lowest())
		s.edit(func(p *Position) { p.Hands[seat] &^= allButOne })
	}
	for card := range (s.Start.Hand(seat) &^ used).All() {
		if s.Start.Hand(seat).Len() > 1 {
			s.edit(func(p *Position) { p.Hands[seat] = p.Hands[seat].Without(card) })
		}
	}
}

// removeSeat takes a seat out of the match, and renumbers the others.
func (p *Position) removeSeat(removed cards.Seat) {
	if p.Owner == removed {
		p.Owner = seatBefore(removed, p.Rules.Players)
	}
	renumber := withoutSeat(removed)
	p.Rules.Players--
	p.Points = nil
	p.Turn = renumber(p.Turn)
	p.Owner = renumber(p.Owner)
	p.Hands = slices.Delete(p.Hands, int(removed), int(removed)+1)
	for _, list := range []*[]cards.Seat{&p.Passed, &p.Skipped, &p.Out, &p.Penalized, &p.Before} {
		*list = deleteSeat(*list, removed)
		for i, seat := range *list {
			(*list)[i] = renumber(seat)
		}
	}
}

func deleteSeat(list []cards.Seat, seat cards.Seat) []cards.Seat {
	return slices.DeleteFunc(list, func(other cards.Seat) bool { return other == seat })
}

// positionOf describes a state in the playing phase, apart from who played which cards and what was exchanged.
func positionOf(s president.State) Position {
	p := Position{
		Rules:    s.Rules(),
		Turn:     s.Turn(),
		Passed:   slices.Collect(s.Passed().All()),
		Reversed: s.Reversed(),
		Before:   previousPlaces(s),
		Round:    s.Round(),
	}
	p.Top, p.Owner = s.Top()
	p.Out, p.Penalized = splitPlaces(s.Places(), p.Rules.Players)
	if s.Skipped() != cards.Nobody {
		p.Skipped = []cards.Seat{s.Skipped()}
	}
	for seat := range cards.Seat(p.Rules.Players) {
		p.Hands = append(p.Hands, s.Hand(seat))
		p.Points = append(p.Points, s.Points(seat))
	}
	return p
}

// splitPlaces returns Position.Out and Position.Penalized for the places of a round in progress.
func splitPlaces(places president.Places, players int) (out, penalized []cards.Seat) {
	out = []cards.Seat{} // nil would select the default
	for place := 1; places.At(place) != cards.Nobody; place++ {
		out = append(out, places.At(place))
	}
	for place := players; places.At(place) != cards.Nobody; place-- {
		penalized = append(penalized, places.At(place))
	}
	return out, penalized
}

// previousPlaces returns Position.Before. It reads the notation, because roles do not distinguish the neutral places.
func previousPlaces(s president.State) (seats []cards.Seat) {
	const beforeField = 10 // in notationFields
	for _, digit := range strings.Trim(strings.Fields(s.Notation())[beforeField], "-") {
		seats = append(seats, cards.Seat(digit-'0'))
	}
	return seats
}
