// Package checktest generates views and actions with the verdict of Go's View.Check, for the tests of each binding's check.
package checktest

import (
	"encoding/json"
	"errors"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/gametest/testdata/optiontest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/core7/core7test"
	"github.com/cardverse/rules/examples/narrate"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

type testCase struct {
	View     json.Marshaler `json:"view"`
	Attempts []attempt      `json:"attempts"`
}

// attempt is an action, with its refusal and English sentence if it is illegal.
type attempt struct {
	Action   json.Marshaler `json:"action"`
	Refusal  json.Marshaler `json:"refusal,omitempty"`
	Sentence string         `json:"sentence,omitempty"`
}

type generator struct {
	pick     func(n int) int
	cases    []testCase
	verdicts map[error]bool
}

// WriteFile writes a JSON list of cases from seeded matches of both games, under random house rules, and returns its path.
func WriteFile(t *testing.T) string {
	g := &generator{pick: rand.New(rand.NewPCG(1, 2)).IntN, verdicts: map[error]bool{}}
	for range 10 {
		g.playCore7(t)
	}
	for range 40 {
		g.playPresident(t)
	}
	g.requireEveryVerdict(t)
	data, err := json.Marshal(g.cases)
	require.NoError(t, err)
	path := filepath.Join(t.TempDir(), "checks.json")
	require.NoError(t, os.WriteFile(path, data, 0o644))
	return path
}

// requireEveryVerdict fails unless the cases have every result that a view can give for a well-formed action.
func (g *generator) requireEveryVerdict(t *testing.T) {
	for _, verdict := range []error{
		nil,
		core7.ErrNotYours, core7.ErrOver, core7.ErrChosen, core7.ErrNotChosen, core7.ErrDiscardDue, core7.ErrLocked,
		core7.ErrNoDiscard, core7.ErrWinner, core7.ErrHandSize, core7.ErrNotHeld,
		president.ErrNotYours, president.ErrOver, president.ErrDealing, president.ErrReturning, president.ErrNoReturn,
		president.ErrReturned, president.ErrNotReturner, president.ErrOut, president.ErrPassed, president.ErrTurn,
		president.ErrNoCards, president.ErrLeadPass, president.ErrReturnSize, president.ErrMixed, president.ErrCount,
		president.ErrNotHeld, president.ErrEqual, president.ErrTooLow, president.ErrOpening, president.ErrReturnOne,
	} {
		require.True(t, g.verdicts[verdict], "no case gives %v", verdict)
	}
}

func (g *generator) playCore7(t *testing.T) {
	rules := optiontest.Draw(core7.Rules{Cycle: core7.Cycle(g.pick(2))}, g.pick)
	for step, err := range core7test.Match(rules, g.pick).Replay() {
		require.NoError(t, err)
		for seat := cards.Spectator; seat < core7.NumSeats; seat++ {
			g.addCore7(step.State.View(seat))
		}
	}
}

func (g *generator) addCore7(v core7.View) {
	c := testCase{View: v}
	for _, a := range g.core7Actions(v) {
		next, err := attempt{Action: a}, v.Check(a)
		if reason, refused := errors.AsType[core7.Reason](err); refused {
			next.Refusal = core7.IllegalError{Action: a, Reason: reason, Pending: v.Pending()}
			next.Sentence = narrate.English.Core7Reason(reason)
		}
		g.verdicts[err] = true
		c.Attempts = append(c.Attempts, next)
	}
	g.cases = append(g.cases, c)
}

func (g *generator) core7Actions(v core7.View) []core7.Action {
	seat := max(v.Seat(), 0)
	var hand core7.Hand
	for range core7.HandSize - 1 + g.pick(3) {
		hand = hand.With(core7.Red + core7.Color(g.pick(core7.NumColors)))
	}
	actions := []core7.Action{core7.Choose(seat, hand), core7.Lock(1-seat, core7.Red)}
	for color := core7.Red; color <= core7.Gray; color++ {
		actions = append(actions, core7.Lock(seat, color), core7.Discard(seat, color))
	}
	return actions
}

func (g *generator) playPresident(t *testing.T) {
	rules := optiontest.Draw(presidenttest.Rules(g.pick), g.pick)
	previous := president.Dealing
	for step, err := range presidenttest.Match(rules, g.pick).Replay() {
		require.NoError(t, err)
		phase := step.State.Phase()
		isRare := phase != previous || phase == president.Returning
		previous = phase
		for seat := cards.Spectator; int(seat) < rules.Players; seat++ {
			isSampledTurn := seat == step.State.Turn() && g.pick(8) == 0
			if isRare || isSampledTurn || g.pick(100) == 0 {
				g.addPresident(step.State.View(seat))
			}
		}
	}
}

func (g *generator) addPresident(v president.View) {
	c := testCase{View: v}
	for _, a := range g.presidentActions(v) {
		next, err := attempt{Action: a}, v.Check(a)
		if reason, refused := errors.AsType[president.Reason](err); refused {
			next.Refusal = president.IllegalError{Action: a, Reason: reason, Pending: v.Pending()}
			next.Sentence = narrate.English.PresidentReason(reason)
		}
		g.verdicts[err] = true
		c.Attempts = append(c.Attempts, next)
	}
	g.cases = append(g.cases, c)
}

func (g *generator) presidentActions(v president.View) []president.Action {
	seat, hand := max(v.Seat(), 0), v.Hand()
	actions := []president.Action{president.Pass(seat), president.Pass(seat + 1), president.Deal(seat, hand)}
	for _, from := range []cards.Set{hand, cards.Deck} {
		actions = append(actions, president.Play(seat, g.someOf(from, g.pick(4))), president.Return(seat, g.someOf(from, g.pick(4))))
	}
	legal := v.AppendLegal(nil)
	if len(legal) == 0 {
		return actions
	}
	for card := range hand.All() {
		actions = append(actions, president.Play(seat, g.someOf(hand.OfRank(card.Rank()), 1+g.pick(4))))
	}
	return append(actions, legal[g.pick(len(legal))])
}

// someOf picks n cards of a set, or all if it has fewer.
func (g *generator) someOf(set cards.Set, n int) cards.Set {
	list := slices.Collect(set.All())
	cards.Shuffle(list, g.pick)
	return cards.SetOf(list[:min(n, len(list))]...)
}
