package main

// This file contains the illegal actions of President that the command tries in addition to those of the kit.

import (
	"slices"
	"sync"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// probe is an illegal action that a president.Action cannot express, because a cards.Set has no order and no repetitions.
type probe struct {
	action      president.Action
	arrangement arrangement
	code        string // as in -ignore
	clause      president.Clause
}

// arrangement is a way to list the cards of a set. Its value describes it in a report.
type arrangement string

const (
	firstTwice arrangement = "with its first card twice"
	lastSecond arrangement = "with its last card second"
)

func (p probe) String() string { return p.action.String() + " " + string(p.arrangement) }

// cardNames returns the cards in the order in which they are sent.
func (p probe) cardNames() []string {
	names := cardNames(p.action.Cards())
	if p.arrangement == firstTwice {
		return slices.Insert(names, 0, names[0])
	}
	last := len(names) - 1
	return slices.Concat(names[:1], names[last:], names[1:last])
}

// mixedMiddle returns a play that would be legal if only its first and last cards needed the same rank, if there is one.
func mixedMiddle(s president.State) []probe {
	top, _ := s.Top()
	if s.Phase() != president.Playing || top.Len() == 1 || top.Len() == 2 {
		return nil
	}
	hand, size := s.Hand(s.Turn()), max(top.Len(), 3)
	for card := range (hand & s.Beats()).All() {
		if same := hand.OfRank(card.Rank()); same.Len() == size-1 && hand.Highest() > same.Highest() {
			play := president.Play(s.Turn(), same.With(hand.Highest()))
			return []probe{{play, lastSecond, presidentCode(s, play), president.ErrMixed.Clause()}}
		}
	}
	return nil
}

// playOrReturn returns the action with which a seat gives up cards in the current phase.
func playOrReturn(s president.State, seat cards.Seat, set cards.Set) president.Action {
	if s.Phase() == president.Returning {
		return president.Return(seat, set)
	}
	return president.Play(seat, set)
}

// repeatedCards lists actions that would be legal if a repeated card counted as one, or as two.
func repeatedCards(s president.State) (list []probe) {
	for seat := range s.Pending().Without(cards.Chance).All() {
		legal := s.AppendDistinct(nil, seat)
		i := slices.IndexFunc(legal, func(a president.Action) bool { return a.Cards() != 0 })
		if i < 0 {
			continue
		}
		full := legal[i].Cards()
		for _, set := range []cards.Set{full, full.Without(full.Highest())} {
			if set != 0 {
				list = append(list, probe{playOrReturn(s, seat, set), firstTwice, string(cards.CodeTwice), president.P2})
			}
		}
	}
	return list
}

// probeTable gives each probe a handle: an illegal Action that represents it in a Comparison, and is never sent. The zero
// value is an empty table.
type probeTable struct {
	mutex   sync.Mutex // a call that has timed out may still be running
	handles map[probe]president.Action
	probes  map[president.Action]probe
}

// list is the Probes function of a Comparison.
func (t *probeTable) list(s president.State) (list []president.Action) {
	for _, p := range slices.Concat(mixedMiddle(s), repeatedCards(s)) {
		list = append(list, t.handle(p))
	}
	for seat := range s.Pending().Without(cards.Chance).All() {
		list = append(list, playOrReturn(s, seat, 0)) // an action of no cards needs no handle
	}
	return list
}

// handle returns the handle of a probe, and adds the probe to the table if it is new.
func (t *probeTable) handle(p probe) president.Action {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	if t.handles == nil {
		t.handles, t.probes = map[probe]president.Action{}, map[president.Action]probe{}
	}
	handle, ok := t.handles[p]
	if !ok {
		handle = nthHandle(len(t.handles))
		t.handles[p], t.probes[handle] = handle, p
	}
	return handle
}

// nthHandle returns a different action for each n: a deal to a seat that the kit never uses. All end in the same card, so
// that no handle's name is a prefix of another's.
func nthHandle(n int) president.Action {
	const unusedSeat = 100
	serial := cards.Set(n) << cards.Deck.Lowest() // n in binary, above the bits of a Set that are not cards
	return president.Deal(unusedSeat, serial.With(cards.Deck.Highest()))
}

// lookup returns the probe that an action represents, if it is a handle.
func (t *probeTable) lookup(a president.Action) (probe, bool) {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	p, ok := t.probes[a]
	return p, ok
}

// byName returns the probes by the names that their handles have in a Difference.
func (t *probeTable) byName() map[string]probe {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	names := map[string]probe{}
	for handle, p := range t.probes {
		names[handle.String()] = p
	}
	return names
}

// code returns the error code of an illegal action, which may be a handle.
func (t *probeTable) code(s president.State, a president.Action) string {
	if p, ok := t.lookup(a); ok {
		return p.code
	}
	return presidentCode(s, a)
}

// encode returns the JSON to send for an action, which may be a handle.
func (t *probeTable) encode(a president.Action) string {
	if p, ok := t.lookup(a); ok {
		return presidentAction(p.action, p.cardNames())
	}
	return presidentAction(a, cardNames(a.Cards()))
}
