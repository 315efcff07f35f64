package core7_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/core7/core7test"
)

// trial contains the actions to try for one seat, most of which are never legal. Actions of each kind appear in the
// order in which AppendLegal must list them.
type trial struct {
	seat    cards.Seat
	actions []core7.Action
}

// trials covers the action space: valid and invalid kinds, colors and seats, all 120 hands of seven cards, and hands of
// other sizes.
var trials = func() (list []trial) {
	seats := []cards.Seat{-128, 15, 16, 32, 126, 127} // some of these look like players if only low bits are read
	for seat := cards.Seat(-3); seat <= 9; seat++ {
		seats = append(seats, seat)
	}
	colors := []core7.Color{0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 12, 16, 17, 128, 129, 132, 255}
	hands := []core7.Hand{}
	for _, a := range new(core7test.Model).Legal(0) {
		hands = append(hands, a.Hand())
	}
	for _, hand := range hands {
		hands = append(hands, hand.With(core7.Gray))
	}
	hands = append(slices.AppendSeq(hands, core7.Hands(6)), core7.Hand{})
	for n := range 16 { // 8 to 39 cards; 23 and 39 look like 7 if the sum is truncated to four bits
		var hand core7.Hand
		for range n {
			hand = hand.With(core7.Red).With(core7.Gray)
		}
		for range 8 {
			hand = hand.With(core7.Green)
		}
		hands = append(hands, hand, hand.With(core7.Blue))
	}
	for _, seat := range seats {
		trial := trial{seat: seat}
		hands := hands
		if seat < -3 || seat > 9 {
			hands = hands[:1]
		}
		for _, hand := range hands {
			trial.actions = append(trial.actions, core7.Choose(seat, hand))
		}
		for n := range 256 {
			if kind := core7.Kind(n); kind < core7.KindChoose || kind > core7.KindDiscard {
				trial.actions = append(trial.actions,
					withKind(kind, core7.Lock(seat, core7.Red)), withKind(kind, core7.Choose(seat, hands[0])))
			}
		}
		for _, make := range []func(cards.Seat, core7.Color) core7.Action{core7.Lock, core7.Discard} {
			for _, c := range colors {
				trial.actions = append(trial.actions, make(seat, c))
			}
		}
		list = append(list, trial)
	}
	return list
}()

// reasonApplies is an oracle, written from the reasons' messages and independent of the engine's checks. Each predicate
// reports whether its reason applies, given that no earlier one does.
var reasonApplies = [...]func(s core7.State, a core7.Action) bool{
	core7.ErrInvalid: func(s core7.State, _ core7.Action) bool { return s == core7.State{} },
	core7.ErrOver:    func(s core7.State, _ core7.Action) bool { return s.Phase() == core7.Over },
	core7.ErrSeat:    func(_ core7.State, a core7.Action) bool { return a.Seat() != 0 && a.Seat() != 1 },
	core7.ErrKind:    func(_ core7.State, a core7.Action) bool { return !isChoose(a) && !isLock(a) && !isDiscard(a) },
	core7.ErrChosen:  func(s core7.State, a core7.Action) bool { return isChoose(a) && s.View(a.Seat()).Chosen(a.Seat()) },
	core7.ErrNotChosen: func(s core7.State, a core7.Action) bool {
		return isLock(a) && s.Phase() == core7.Choosing
	},
	core7.ErrDiscardDue: func(s core7.State, a core7.Action) bool { return isLock(a) && s.Phase() == core7.Discarding },
	core7.ErrLocked:     func(s core7.State, a core7.Action) bool { return isLock(a) && s.Lock(a.Seat()) != 0 },
	core7.ErrNoDiscard:  func(s core7.State, a core7.Action) bool { return isDiscard(a) && s.Phase() != core7.Discarding },
	core7.ErrWinner: func(s core7.State, a core7.Action) bool {
		rounds := slices.Collect(s.Rounds())
		return isDiscard(a) && len(rounds) > 0 && rounds[len(rounds)-1].Winner == a.Seat()
	},
	core7.ErrHandSize: func(_ core7.State, a core7.Action) bool { return isChoose(a) && a.Hand().Len() != 7 },
	core7.ErrColor: func(_ core7.State, a core7.Action) bool {
		return !isChoose(a) && (a.Color() < core7.Red || a.Color() > core7.Gray)
	},
	core7.ErrNotHeld: func(s core7.State, a core7.Action) bool {
		return !isChoose(a) && s.Hand(a.Seat()).Count(a.Color()) == 0
	},
}

// expectedReason returns the first declared reason that applies to an action, or 0 if the action is legal.
func expectedReason(s core7.State, a core7.Action) core7.Reason {
	for reason, applies := range &reasonApplies {
		if applies != nil && applies(s, a) {
			return core7.Reason(reason)
		}
	}
	return 0
}

// requireLegality asserts that the engine accepts exactly the legal actions of a trial, and lists them in the same
// order. Every method must reject the others for the expected reason and leave the state unchanged.
func requireLegality(t require.TestingT, s core7.State, trial trial) {
	seat, view := trial.seat, s.View(trial.seat)
	list := s.AppendLegal(nil, seat)
	require.Equal(t, len(list) > 0, s.Pending().Has(seat), "seat %v at %v", seat, s.Notation())
	require.Equal(t, list, slices.Collect(s.Legal(seat)), "seat %v at %v", seat, s.Notation())
	require.Equal(t, list, view.AppendLegal(nil), "seat %v at %v", seat, s.Notation())
	require.Equal(t, list, slices.Collect(view.Legal()), "seat %v at %v", seat, s.Notation())

	var accepted []core7.Action
	for _, a := range trial.actions {
		want := expectedReason(s, a)
		next, events, err := s.Apply(a)
		same, reason := s.Next(a)
		illegal, rejected := err.(*core7.IllegalError)
		switch {
		case same != next || reason != s.Check(a):
			require.Fail(t, "Check, Next and Apply disagree", "%v at %v", a, s.Notation())
		case want == 0 && (reason != nil || err != nil || next == s || len(events) == 0):
			require.Fail(t, "a legal action is rejected or has no effect", "%v at %v: %v", a, s.Notation(), err)
		case want != 0 && (reason != want || !rejected || *illegal != core7.IllegalError{Action: a, Reason: want, Pending: s.Pending()}):
			require.Fail(t, "wrong reason for an illegal action", "%v at %v: %v, not %v", a, s.Notation(), err, want)
		case want != 0 && (next != s || events != nil):
			require.Fail(t, "an illegal action changes the state or produces events", "%v at %v", a, s.Notation())
		}
		if want == 0 {
			accepted = append(accepted, a)
		}
		for _, viewer := range viewers[:3] {
			want := reason
			if viewer != seat || viewer == cards.Spectator {
				want = core7.ErrNotYours
			}
			if got := s.View(viewer).Check(a); got != want {
				require.Fail(t, "View.Check disagrees", "%v of %v at %v: %v, not %v", a, viewer, s.Notation(), got, want)
			}
		}
	}
	require.Equal(t, accepted, list, "seat %v at %v", seat, s.Notation())
}

func TestIllegalErrorMessage(t *testing.T) {
	_, _, err := parseState(t, discardDue).Apply(core7.Lock(0, core7.Red))
	require.EqualError(t, err, "core7: the loser of the round must discard first (0:lock=R), C8; to act: 1")
	_, _, err = parseState(t, matchIsOver).Apply(core7.Action{})
	require.EqualError(t, err, "core7: the match is over (0:none), C10; to act: -")
	_, _, err = core7.State{}.Apply(core7.Lock(9, 0))
	require.EqualError(t, err, "core7: the state is uninitialized; start a match with New (9:lock=?); to act: -")
}
