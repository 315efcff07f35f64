package core7_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
)

// A symmetry relabels a match (C17): it permutes the cycle colors and may swap the seats. Applying the relabeled
// actions must yield the relabeled states and result.
type symmetry struct {
	swap   bool
	colors [5]core7.Color // indexed by the original color; 0 and gray map to themselves
}

// symmetries returns all twelve symmetries: two seat orders times six color permutations.
func symmetries() (list []symmetry) {
	const r, g, b, x = core7.Red, core7.Green, core7.Blue, core7.Gray
	for _, swap := range []bool{false, true} {
		for _, names := range [][5]core7.Color{
			{0, r, g, b, x}, {0, g, b, r, x}, {0, b, r, g, x}, // rotations
			{0, r, b, g, x}, {0, g, r, b, x}, {0, b, g, r, x}, // reflections
		} {
			list = append(list, symmetry{swap, names})
		}
	}
	return list
}

func (y symmetry) String() string {
	text := ""
	for _, c := range y.colors[1:] {
		text += string(c.Letter())
	}
	if y.swap {
		text += " swapped"
	}
	return text
}

func (y symmetry) seat(seat cards.Seat) cards.Seat {
	if y.swap && (seat == 0 || seat == 1) {
		return 1 - seat
	}
	return seat
}

// rules returns the relabeled rules. A reflection of the colors reverses the cycle, which preserves the winner of every
// round.
func (y symmetry) rules(r core7.Rules) core7.Rules {
	after := [...]core7.Color{core7.Red: core7.Green, core7.Green: core7.Blue, core7.Blue: core7.Red}
	if y.colors[core7.Green] != after[y.colors[core7.Red]] {
		r.Cycle = core7.RedBlueGreen - r.Cycle
	}
	return r
}

func (y symmetry) hand(h core7.Hand) (image core7.Hand) {
	for c := range h.All() {
		image = image.With(y.colors[c])
	}
	return image
}

func (y symmetry) action(a core7.Action) core7.Action {
	switch a.Kind() {
	case core7.KindChoose:
		return core7.Choose(y.seat(a.Seat()), y.hand(a.Hand()))
	case core7.KindLock:
		return core7.Lock(y.seat(a.Seat()), y.colors[a.Color()])
	}
	return core7.Discard(y.seat(a.Seat()), y.colors[a.Color()])
}

func (y symmetry) round(r core7.Round) core7.Round {
	image := core7.Round{Winner: y.seat(r.Winner), Discarded: y.colors[r.Discarded]}
	for seat, c := range r.Played {
		image.Played[y.seat(cards.Seat(seat))] = y.colors[c]
	}
	return image
}

func (y symmetry) result(r core7.Result) core7.Result {
	if y.swap {
		r.Wins[0], r.Wins[1] = r.Wins[1], r.Wins[0]
		if r.By != 0 {
			r.Winner = y.seat(r.Winner)
		}
	}
	return r
}

// state returns the relabeled state, which it builds from notation.
func (y symmetry) state(t require.TestingT, s core7.State) core7.State {
	var hands, locks [2]string
	for seat := range cards.Seat(2) {
		image := y.seat(seat)
		hands[image], locks[image] = y.hand(s.Hand(seat)).String(), "-"
		if lock := s.Lock(seat); lock != 0 {
			locks[image] = string(y.colors[lock].Letter())
		}
	}
	var rounds []string
	for r := range s.Rounds() {
		image := y.round(r)
		text := string([]byte{image.Played[0].Letter(), image.Played[1].Letter()})
		if image.Discarded != 0 {
			text += ":" + string(image.Discarded.Letter())
		}
		rounds = append(rounds, text)
	}
	if rounds == nil {
		rounds = []string{"-"}
	}
	text := fmt.Sprintf("core7/1 %v %v/%v %v/%v %v", y.rules(s.Rules()), hands[0], hands[1], locks[0], locks[1], strings.Join(rounds, ","))
	image, err := core7.ParseState(text)
	require.NoError(t, err, text)
	return image
}

func FuzzSymmetries(f *testing.F) { fuzzMatches(f, symmetryOfMatches) }

// symmetryOfMatches checks a match under all twelve symmetries.
func symmetryOfMatches(t *rapid.T, record core7.Record) {
	for _, y := range symmetries() {
		y.requireEquivalent(t, initialState(t, record.Rules), record.Actions)
	}
}

// requireEquivalent applies the actions to s and the relabeled actions to the relabeled state, and asserts that the two
// correspond after every action.
func (y symmetry) requireEquivalent(t require.TestingT, s core7.State, list []core7.Action) {
	image := y.state(t, s)
	for _, a := range list {
		next, err := s.Next(a)
		nextImage, imageErr := image.Next(y.action(a))
		result, _ := next.Result()
		imageResult, _ := nextImage.Result()
		// Formatting the messages would take most of the time, so it waits for a difference.
		if want := y.state(t, next); err != nil || imageErr != nil || nextImage != want || imageResult != y.result(result) {
			where := fmt.Sprintf("%v at %v under %v", a, s.Notation(), y)
			require.NoError(t, errors.Join(err, imageErr), where)
			requireState(t, want, nextImage, where)
			require.Equal(t, y.result(result), imageResult, where)
		}
		s, image = next, nextImage
	}
}
