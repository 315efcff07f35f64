package core7test

import (
	"errors"
	"slices"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
)

// ErrClause is returned by [Ending] for a clause that cannot decide a match.
var ErrClause = errors.New("core7test: only C10, C11 and C13 to C16 decide a match")

// endings lists the clauses that decide a match.
var endings = [...]core7.Clause{core7.C10, core7.C11, core7.C13, core7.C14, core7.C15, core7.C16}

// Random plays a match to its end. At each step it picks one of the seats that may act, then one of its legal actions.
// The record has the tag Finished. For invalid rules it has no actions.
//
// With a nil pick, every call returns the same match.
func Random(r core7.Rules, pick func(n int) int) core7.Record {
	start, err := core7.New(r)
	if err != nil {
		return core7.Record{Rules: r}
	}
	return play(start, nil, pick, nil)
}

// Ending plays a match that is decided by the given clause: C10, C11, C13, C14, C15 or C16. The error is [ErrClause]
// for any other clause, or that of r.Validate. Otherwise it succeeds for any pick function.
//
// It picks hands from which the ending is reachable and then, like [Random], picks among the actions that keep it
// reachable, so it can generate every match with that ending. If pick is uniform, the seats win about equally often. It
// takes less than half a millisecond on average, and a few milliseconds for the worst hands.
//
// With a nil pick, every call returns the same match.
func Ending(r core7.Rules, by core7.Clause, pick func(n int) int) (core7.Record, error) {
	start, err := core7.New(r)
	if err != nil {
		return core7.Record{Rules: r}, err
	}
	if !slices.Contains(endings[:], by) {
		return core7.Record{Rules: r}, ErrClause
	}
	search := &search{by: by, known: map[position]bool{}}
	first := search.pickHands(start, pick)
	return play(start, first, pick, search.reaches), nil
}

// Match generates a match for property-based tests, biased toward rare endings. It chooses uniformly among a [Random]
// match and the six kinds of [Ending]. For invalid rules the record has no actions.
//
// With a nil pick, every call returns the same match.
func Match(r core7.Rules, pick func(n int) int) core7.Record {
	if k := cards.Pick(pick, 1+len(endings)); k > 0 {
		if record, err := Ending(r, endings[k-1], pick); err == nil {
			return record
		}
	}
	return Random(r, pick)
}

// play plays a whole match. The actions in first choose the hands; if first is nil, the hands are picked. If accept is
// not nil, every other action must lead to a state for which it returns true.
func play(s core7.State, first []core7.Action, pick func(n int) int, accept func(core7.State) bool) core7.Record {
	record := core7.Record{Tags: core7.Tags{Finished: true}, Rules: s.Rules()}
	for inProgress(s, record) {
		seat := pickSeat(s.Pending(), pick)
		list := s.AppendLegal(nil, seat)
		switch {
		case s.Phase() == core7.Choosing && first != nil:
			list = slices.DeleteFunc(list, func(a core7.Action) bool { return !slices.Contains(first, a) })
		case accept != nil:
			list = filter(list, s, accept)
		}
		if len(list) == 0 { // only in a broken engine
			break
		}
		a := list[cards.Pick(pick, len(list))]
		record.Actions = append(record.Actions, a)
		s, _ = s.Next(a)
	}
	return record
}

// inProgress reports whether a generated match continues. The bound lets a test fail instead of hanging if a change to the
// engine keeps a match from ending.
func inProgress(s core7.State, r core7.Record) bool {
	return s.Pending() != 0 && len(r.Actions) <= r.Rules.MaxActions()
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

// filter keeps the actions that lead from s to a state for which accept returns true.
func filter(list []core7.Action, s core7.State, accept func(core7.State) bool) []core7.Action {
	return slices.DeleteFunc(list, func(a core7.Action) bool {
		next, err := s.Next(a)
		return err != nil || !accept(next)
	})
}

// search determines whether a match can still be decided by a given clause.
type search struct {
	by    core7.Clause
	known map[position]bool
}

// position is the part of a state that determines the rest of the match and its deciding clause.
type position struct {
	hands [core7.NumSeats]core7.Hand
	locks [core7.NumSeats]core7.Color
	wins  [core7.NumSeats]int
	last  cards.Seat // the winner of the last decisive round, or Nobody (C8, C15)
	phase core7.Phase

	extraGrays int // as extraGrays returns it, while that can decide the match (C15)
}

// positionOf returns the position of a state.
func positionOf(s core7.State) position {
	p := position{last: cards.Nobody, phase: s.Phase()}
	for seat := range cards.Seat(core7.NumSeats) {
		p.hands[seat] = s.Hand(seat)
		p.locks[seat] = s.Lock(seat)
		p.wins[seat] = s.Wins(seat)
	}
	for round := range s.Rounds() {
		if round.Winner != cards.Nobody {
			p.last = round.Winner
		}
	}
	if s.Rules().FewerGrays && p.last == cards.Nobody {
		p.extraGrays = extraGrays(s)
	}
	return p
}

// extraGrays returns the number of grays that seat 0 chose, minus the number that seat 1 chose.
func extraGrays(s core7.State) int {
	chosen := [...]core7.Hand{s.Hand(0), s.Hand(1)}
	for round := range s.Rounds() {
		chosen[0], chosen[1] = chosen[0].With(round.Played[0]), chosen[1].With(round.Played[1])
		if round.Discarded != 0 {
			chosen[1-round.Winner] = chosen[1-round.Winner].With(round.Discarded)
		}
	}
	return chosen[0].Count(core7.Gray) - chosen[1].Count(core7.Gray)
}

// reaches reports whether the target ending is reachable from a state with both hands chosen. Only the lowest pending
// seat acts, because the order of the locks does not matter (C4).
func (sr *search) reaches(s core7.State) bool {
	if result, over := s.Result(); over {
		return result.By == sr.by
	}
	if sr.by == core7.C16 && s.Wins(0)+s.Wins(1) > 0 { // a draw requires that all rounds are ties
		return false
	}
	p := positionOf(s)
	if sr.by == core7.C16 && p.extraGrays != 0 { // and, with FewerGrays, equally many grays
		return false
	}
	if found, ok := sr.known[p]; ok {
		return found
	}
	found := false
	for a := range s.Legal(s.Pending().First()) {
		if next, err := s.Next(a); err == nil && sr.reaches(next) {
			found = true
			break
		}
	}
	sr.known[p] = found
	return found
}

// maxTries is the number of attempts to pick hands before falling back to a fixed pair that allows every ending. With
// uniform picks, fewer than 1 in 300 calls fall back, for any ending but a draw under FewerGrays, which needs equal grays.
const maxTries = 12

// pickHands returns actions that choose two hands from which the ending is reachable.
func (sr *search) pickHands(start core7.State, pick func(n int) int) []core7.Action {
	for range maxTries {
		pair := make([]core7.Action, 0, core7.NumSeats)
		s := start
		for seat := range cards.Seat(core7.NumSeats) {
			list := s.AppendLegal(nil, seat)
			a := list[cards.Pick(pick, len(list))]
			pair = append(pair, a)
			s, _ = s.Next(a)
		}
		if sr.reaches(s) {
			return pair
		}
	}
	const r, g, b, x = core7.Red, core7.Green, core7.Blue, core7.Gray
	all := core7.HandOf(r, r, g, g, b, b, x)
	return []core7.Action{core7.Choose(0, all), core7.Choose(1, all)}
}
