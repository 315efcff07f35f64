package president_test

import (
	"math/rand/v2"
	"reflect"
	"strings"
	"testing"
	"unsafe"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/cardverse/rules/ai/gametest/testdata/rapidtest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// The properties of this file hold for every legal match. Each is one function, tried on random matches by rapid and
// on whatever the fuzzer makes of its bytes.

func TestEveryActionIsJudged(t *testing.T) { rapid.Check(t, everyActionIsJudged) }
func FuzzEveryActionIsJudged(f *testing.F) {
	rapidtest.FuzzLong(f, rapid.MakeFuzz(everyActionIsJudged))
}
func TestEventsTellWhatHappened(t *testing.T) { rapid.Check(t, eventsTellWhatHappened) }
func FuzzEventsTellWhatHappened(f *testing.F) {
	rapidtest.FuzzLong(f, rapid.MakeFuzz(eventsTellWhatHappened))
}

// drawing is a source of choices that rapid can shrink.
func drawing(t *rapid.T) func(n int) int {
	return func(n int) int { return rapid.IntRange(0, n-1).Draw(t, "pick") }
}

// drawMatch draws a match that runs to its end, what is rare as often as what is common.
func drawMatch(t *rapid.T) president.Record {
	return presidenttest.Match(drawRules(t), drawing(t))
}

func drawRules(t *rapid.T) president.Rules { return presidenttest.Rules(drawing(t)) }

// start is a match of which nothing is dealt.
func start(t require.TestingT, r president.Rules) president.State {
	s, err := president.New(r)
	require.NoError(t, err)
	return s
}

// statesOf returns the states of a match: the first, and that after each action. All actions must be legal.
func statesOf(t require.TestingT, r president.Record) []president.State {
	list := []president.State{start(t, r.Rules)}
	for _, a := range r.Actions {
		next, err := list[len(list)-1].Next(a)
		if err != nil {
			require.NoError(t, err, "%v at %v", a, list[len(list)-1].Notation())
		}
		list = append(list, next)
	}
	return list
}

// requireState asserts that two states are equal, and shows them whole if they are not.
func requireState(t require.TestingT, want, got president.State, about ...any) {
	if want != got {
		require.Equal(t, want.Notation(), got.Notation(), about...)
		require.Fail(t, "states of the same notation are not equal", want.Notation())
	}
}

// someOf returns at most n states of a match, the first of each phase it has among them.
func someOf(t *rapid.T, states []president.State, n int) (list []president.State) {
	byPhase := map[president.Phase][]president.State{}
	for _, s := range states {
		byPhase[s.Phase()] = append(byPhase[s.Phase()], s)
	}
	pick := drawing(t)
	for phase := president.Dealing; phase <= president.Over; phase++ {
		if of := byPhase[phase]; len(of) > 0 {
			list = append(list, of[pick(len(of))])
		}
	}
	for len(list) < n {
		list = append(list, states[pick(len(states))])
	}
	return list
}

// playSets are sets to try as plays and returns: first all of one rank, then all pairs of cards, then some that are
// never legal.
var playSets = func() (list []cards.Set) {
	for rank := cards.Three; rank <= cards.Two; rank++ {
		for lane := cards.Set(1); lane < 16; lane++ {
			list = append(list, lane<<(4*rank))
		}
	}
	for first := range cards.Deck.All() {
		for second := range cards.Deck.All() {
			if second.Rank() > first.Rank() {
				list = append(list, cards.SetOf(first, second))
			}
		}
	}
	random := rand.New(rand.NewPCG(3, 17))
	for range 40 {
		list = append(list, cards.Set(random.Uint64()))
	}
	return append(list, 0, cards.Deck, ^cards.Set(0), 1, 1<<60, 1|1<<4, 1<<60|1<<4)
}()

// ofKind returns the action with another kind, one that no constructor makes.
func ofKind(kind president.Kind, a president.Action) president.Action {
	field, _ := reflect.TypeFor[president.Action]().FieldByName("kind")
	*(*president.Kind)(unsafe.Add(unsafe.Pointer(&a), field.Offset)) = kind
	return a
}

// trialsOf lists actions to try for a seat, most of them illegal: every kind, with all sets, and deals of all sizes.
func trialsOf(s president.State, seat cards.Seat) (list []president.Action) {
	for _, set := range playSets {
		list = append(list, president.Play(seat, set), president.Return(seat, set))
	}
	for _, from := range []cards.Set{undealt(s), cards.Deck} {
		hand := cards.Set(0)
		for card := range from.All() {
			hand = hand.With(card)
			list = append(list, president.Deal(seat, hand), president.Deal(seat, hand|1))
		}
	}
	for _, kind := range []president.Kind{0, president.KindPass, president.KindReturn + 1, 255} {
		list = append(list, ofKind(kind, president.Play(seat, 0)), ofKind(kind, president.Play(seat, 1<<4)))
	}
	return list
}

// undealt returns the cards that have not been dealt in the round that is due or going on.
func undealt(s president.State) cards.Set {
	left := cards.Deck
	if s.Phase() == president.Dealing && s.Places().Len() == s.Rules().Players {
		return left // of the round before everything is still to be seen
	}
	for seat := range cards.Seat(s.Rules().Players) {
		left &^= s.Hand(seat) | s.Shown(seat)
	}
	return left
}

// everyActionIsJudged: of everything that can be tried at a state, what no reason speaks against is accepted, and nothing
// else. The model deals the same hands; game.Play compares the lists of everything else.
func everyActionIsJudged(t *rapid.T) {
	record := drawMatch(t)
	states := statesOf(t, record)
	n := momentOf(states, drawing(t))
	model, err := presidenttest.NewModel(record.Rules)
	require.NoError(t, err)
	for _, a := range record.Actions[:n] {
		require.True(t, model.Apply(a))
	}
	for _, seat := range append(viewersOf(record.Rules), strangers...) {
		requireLegality(t, states[n], seat)
		for _, a := range trialsOf(states[n], seat) {
			if deals(a) && model.Clone().Apply(a) != (states[n].Check(a) == nil) {
				require.Fail(t, "the model deals otherwise", "%v at %v", a, states[n].Notation())
			}
		}
	}
}

// dealtSize is the number of cards that a seat is dealt (P3).
func dealtSize(seat cards.Seat, players int) int {
	return map[int][]int{
		3: {18, 17, 17}, 4: {13, 13, 13, 13}, 5: {11, 11, 10, 10, 10}, 6: {9, 9, 9, 9, 8, 8},
	}[players][seat]
}

// account is a match as its events tell it.
type account struct {
	rules        president.Rules
	hands, shown [president.MaxPlayers]cards.Set
	points       [president.MaxPlayers]int
	top          cards.Set
	owner, turn  cards.Seat // the turn only when a trick is to be led
	passed       cards.Seats
	skipped      cards.Seat
	reversed     bool
	out          string // the seats by their places
	round        int
	result       president.Result
}

// add takes in an event.
func (c *account) add(t require.TestingT, e president.Event) {
	seat, to, set := e.Seat(), e.To(), e.Cards()
	want := president.Observation{Kind: e.Kind(), Seat: seat, To: cards.Nobody} // but for what the kind has
	switch e.Kind() {
	case president.Dealt:
		if seat == 0 {
			*c = account{rules: c.rules, points: c.points, round: c.round, owner: cards.Nobody, skipped: cards.Nobody}
		}
		c.hands[seat], want.Cards = set, set
	case president.Gave, president.Returned:
		require.Equal(t, set, c.hands[seat]&set)
		c.hands[seat] &^= set
		c.hands[to] |= set
		want.To, want.Cards = to, set
	case president.Began:
		c.round++
		c.turn, want.Number = seat, c.round
	case president.Played:
		require.Equal(t, set, c.hands[seat]&set)
		c.hands[seat] &^= set
		c.shown[seat] |= set
		c.top, c.owner, want.Cards = set, seat, set
		c.skipped = cards.Nobody // H3
		if c.rules.Reenter {     // H2
			c.passed = 0
		}
	case president.Passed:
		c.passed = c.passed.With(seat)
	case president.Revolution:
		c.reversed = !c.reversed
		want.Reversed = c.reversed
	case president.WentOut:
		want.Number = e.Number()
		row := []byte(c.out + strings.Repeat(".", max(want.Number-len(c.out), 0)))
		require.EqualValues(t, '.', row[want.Number-1], "the place is free")
		row[want.Number-1] = seat.String()[0]
		c.out = string(row)
	case president.Skipped:
		c.skipped = seat
	case president.TrickEnded:
		require.Equal(t, c.owner, seat)
		if c.rules.Enders.Has(c.top.Lowest().Rank()) { // H4
			want.Cards = c.top
		}
		c.top, c.owner, c.passed, c.skipped, c.turn, want.To = 0, cards.Nobody, 0, cards.Nobody, to, to
	case president.RoundEnded:
		c.out = e.Places().String()
		for place, digit := range c.out {
			c.points[digit-'0'] += len(c.out) - place
		}
		c.top, c.owner, c.passed, c.skipped, c.reversed = 0, cards.Nobody, 0, cards.Nobody, false
		want.Seat, want.Number, want.Places = cards.Nobody, c.round, e.Places()
	case president.Ended:
		c.result = e.Result()
		want.Seat, want.Result = cards.Nobody, c.result
	}
	want.Count = want.Cards.Len()
	viewer := seat
	if viewer == cards.Nobody {
		viewer = 0
	}
	require.Equal(t, want, e.For(viewer), "an event tells what its kind has, and no more")
}

// eventsTellWhatHappened: whoever has all events and never sees a state knows every state.
func eventsTellWhatHappened(t *rapid.T) {
	record := drawMatch(t)
	s := start(t, record.Rules)
	told := account{rules: record.Rules, owner: cards.Nobody, skipped: cards.Nobody}
	for _, a := range record.Actions {
		next, events, err := s.Apply(a)
		require.NoError(t, err)
		for _, e := range events {
			told.add(t, e)
		}
		is := account{
			reversed: next.Reversed(), passed: next.Passed(), out: strings.Trim(next.Places().String(), "-"),
			round: told.round, turn: told.turn, skipped: next.Skipped(), rules: next.Rules(),
		}
		is.top, is.owner = next.Top()
		is.result, _ = next.Result()
		for seat := range cards.Seat(record.Rules.Players) {
			is.hands[seat], is.shown[seat], is.points[seat] = next.Hand(seat), next.Shown(seat), next.Points(seat)
		}
		if next.Phase() == president.Playing {
			is.round = next.Round()
			if is.top == 0 {
				is.turn = next.Turn()
			}
		}
		require.Equal(t, is, told, next.Notation())
		s = next
	}
}
