package president_test

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"
	"unsafe"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// This file contains the helpers and fixtures that several test files share.

// position reads a state.
func position(t testing.TB, text string) president.State {
	t.Helper()
	s, err := president.ParseState(text)
	require.NoError(t, err, text)
	return s
}

// fresh is a match under those rules of which nothing is dealt yet.
func fresh(t testing.TB, rules string) president.State {
	t.Helper()
	n := int(rules[0] - '0')
	return position(t, fmt.Sprintf("president/1 %v 0:dealing %v - - - - n - - %v -", rules, each(n, "-"), each(n, "0")))
}

// start is a match of which nothing is dealt.
func start(t require.TestingT, r president.Rules) president.State {
	s, err := president.New(r)
	require.NoError(t, err)
	return s
}

// set reads cards, in any order.
func set(t testing.TB, text string) cards.Set {
	t.Helper()
	c, err := cards.ParseSet(text, "")
	require.NoError(t, err, text)
	return c
}

// text returns cards as they stand in notation.
func text(c cards.Set) string { return string(c.Append(nil, "")) }

// action reads an action.
func action(t testing.TB, text string) president.Action {
	t.Helper()
	return actions(t, text)[0]
}

// actions reads actions, separated by spaces.
func actions(t testing.TB, text string) (list []president.Action) {
	t.Helper()
	for word := range strings.FieldsSeq(text) {
		a, err := president.ParseAction(word)
		require.NoError(t, err, word)
		list = append(list, a)
	}
	return list
}

// each returns a value for each of n seats.
func each(n int, value string) string { return strings.Join(slices.Repeat([]string{value}, n), "/") }

// suit returns the thirteen cards of a suit, as c for clubs.
func suit(letter string) string {
	return strings.Join(strings.Split("3 4 5 6 7 8 9 10 V D R A 2", " "), letter) + letter
}

// suits deals each of four seats a suit.
var suits = suit("c") + "/" + suit("d") + "/" + suit("h") + "/" + suit("s")

// sizes returns the numbers of cards that the seats are dealt.
func sizes(r president.Rules) (list []int) {
	for seat := range cards.Seat(r.Players) {
		list = append(list, r.HandSize(seat))
	}
	return list
}

// dealtSize is the number of cards that a seat is dealt (P3).
func dealtSize(seat cards.Seat, players int) int {
	return map[int][]int{
		3: {18, 17, 17}, 4: {13, 13, 13, 13}, 5: {11, 11, 10, 10, 10}, 6: {9, 9, 9, 9, 8, 8},
	}[players][seat]
}

// filled returns a set for each seat, all different. A * behind a set stands for as many cards more as make it the size
// of its seat, the lowest of those that nobody names and taken has not, from seat 0 on.
func filled(t testing.TB, taken cards.Set, sizes []int, words ...string) (sets []cards.Set) {
	t.Helper()
	require.Len(t, words, len(sizes), "a set for each seat")
	for _, word := range words {
		named := cards.Set(0)
		if word = strings.TrimSuffix(word, "*"); word != "" {
			named = set(t, word)
		}
		require.Zero(t, named&taken, "%v of %v stand twice", named&taken, words)
		sets, taken = append(sets, named), taken|named
	}
	for seat, word := range words {
		for strings.HasSuffix(word, "*") && sets[seat].Len() < sizes[seat] {
			c := (cards.Deck &^ taken).Lowest()
			sets[seat], taken = sets[seat].With(c), taken.With(c)
		}
	}
	return sets
}

// late is a position late in a first round: the rules, the hands that are left, who leads the next trick. All other
// cards have been played. Behind that may stand r for the reversed order, and the seats that are out, in the order of
// their places.
func late(t testing.TB, line string) president.State {
	t.Helper()
	words := append(strings.Fields(line), "", "")
	require.GreaterOrEqual(t, len(words), 5, line)
	order, out := "n", "-"
	for _, word := range words[3:] {
		switch word {
		case "":
		case "r":
			order = "r"
		default:
			out = word
		}
	}
	return assembled(t, words[0], "1:playing", words[1], fmt.Sprintf("%v - %v %v", words[2], order, out))
}

// ended is a match of which the last round so far has just ended. For each round it is given the seats in the order of
// their places, as in 2013.
func ended(t testing.TB, rules string, rounds ...string) president.State {
	t.Helper()
	phase, last := "dealing", rounds[len(rounds)-1]
	if strings.HasPrefix(rules[2:], fmt.Sprint(len(rounds))) {
		phase = "over"
	}
	hands := strings.Split(each(len(last), "-"), "/")
	hands[last[len(last)-1]-'0'] = "6s"
	round := fmt.Sprintf("%d:%v", len(rounds), phase)
	return assembled(t, rules, round, strings.Join(hands, "/"), "- - n "+last, rounds...)
}

// assembled is a position in which all cards but those in the hands have been played, after the rounds that have ended.
// In a later round than the first, the best cards of the deck have gone to the president (to the vice-president) and
// the worst have come back.
func assembled(t testing.TB, rules, round, hands, trick string, rounds ...string) president.State {
	t.Helper()
	r := fresh(t, rules).Rules()
	shown, before, exchange := strings.Split(each(r.Players, "*"), "/"), "-", "-"
	if n := int(round[0] - '0'); n > 1 {
		before = rounds[n-2]
		shown[before[0]-'0'], shown[before[r.Players-1]-'0'], exchange = "2h2s*", "3c3d*", "2h2s>3c3d"
		if r.Players > 3 {
			shown[before[1]-'0'], shown[before[r.Players-2]-'0'], exchange = "2d*", "3h*", "2h2s>3c3d,2d>3h"
		}
	}
	var held cards.Set
	rest, inHand := sizes(r), strings.Split(hands, "/")
	for seat, hand := range inHand {
		held |= set(t, hand)
		rest[seat] -= set(t, hand).Len()
		inHand[seat] = text(set(t, hand))
	}
	points := make([]int, r.Players)
	for _, places := range rounds {
		for i, seat := range places {
			points[seat-'0'] += r.Players - i
		}
	}
	sums := make([]string, r.Players)
	for seat, cards := range filled(t, held, rest, shown...) {
		shown[seat], sums[seat] = text(cards), fmt.Sprint(points[seat])
	}
	return position(t, fmt.Sprintf("president/1 %v %v %v %v - %v %v %v %v", rules, round, strings.Join(inHand, "/"),
		strings.Join(shown, "/"), trick, before, strings.Join(sums, "/"), exchange))
}

// dealt deals the coming round: the hands, with a / between them. A * behind a hand fills it up with low cards.
func dealt(t testing.TB, s president.State, hands string) president.State {
	t.Helper()
	s, _ = dealtEvents(t, s, hands)
	return s
}

// dealtEvents is dealt, with what happened on the way.
func dealtEvents(t testing.TB, s president.State, hands string) (president.State, []president.Event) {
	t.Helper()
	var all []president.Event
	for seat, hand := range filled(t, 0, sizes(s.Rules()), strings.Split(hands, "/")...) {
		next, events, err := s.Apply(president.Deal(cards.Seat(seat), hand))
		require.NoError(t, err, "seat %v is dealt %v", seat, hand)
		s, all = next, append(all, events...)
	}
	return s, all
}

// played plays actions, separated by spaces. Each of them must be legal.
func played(t testing.TB, s president.State, text string) president.State {
	t.Helper()
	s, _ = playedEvents(t, s, text)
	return s
}

// playedEvents is played, with what happened on the way.
func playedEvents(t testing.TB, s president.State, text string) (president.State, []president.Event) {
	t.Helper()
	var all []president.Event
	for _, a := range actions(t, text) {
		next, events, err := s.Apply(a)
		require.NoError(t, err, "%v after %v", a, s.Notation())
		s, all = next, append(all, events...)
	}
	return s, all
}

// returned makes whatever returns are due, of the lowest cards.
func returned(t testing.TB, s president.State) president.State {
	t.Helper()
	s, _ = returnedEvents(t, s)
	return s
}

// returnedEvents is returned, with what happened on the way.
func returnedEvents(t testing.TB, s president.State) (president.State, []president.Event) {
	t.Helper()
	var all []president.Event
	for s.Phase() == president.Returning {
		next, events := playedEvents(t, s, s.AppendDistinct(nil, s.Pending().First())[0].String())
		s, all = next, append(all, events...)
	}
	return s, all
}

// exchanged is an exchange between the last place (3) and the president (2), and the vice-ass (1) and the
// vice-president (0).
const exchanged = "2:return=3h4h 0:return=2d"

// whole is a whole match of four seats and two rounds.
func whole(t testing.TB) president.Record {
	t.Helper()
	s := fresh(t, "4x2+last")
	record := president.Record{Rules: s.Rules()}
	for i := 0; s.Phase() != president.Over; i++ {
		seat := s.Pending().First()
		choices := s.AppendLegal(nil, seat)
		if seat == cards.Chance {
			choices = s.Shuffled(func(n int) int { return (i*i + 3) % n })[:1]
		}
		a := choices[i*7%len(choices)]
		record.Actions = append(record.Actions, a)
		s = played(t, s, a.String())
	}
	return record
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

// Positions for what is refused, one for each phase and more.
type moments4 struct {
	start     president.State // nothing is dealt
	dealing   president.State // seats 0 and 1 are dealt
	returning president.State // seats 0 (one card) and 2 (two) are to return
	returned0 president.State // seat 2 alone is
	three     president.State // of three seats: seat 1 is to return two, seat 0 is the middle seat
	leading   president.State // seat 0 leads
	trick     president.State // seat 3 is out, 1 has passed, 0 is to beat the pair of 9s of seat 2
	reversed  president.State // the same in the reversed order
	over      president.State
}

func momentsOf4(t testing.TB) (m moments4) {
	t.Helper()
	m.start = fresh(t, "4x1+last")
	m.dealing = played(t, m.start, "0:deal="+suit("c")+" 1:deal="+suit("d"))
	m.returning = dealt(t, ended(t, "4x2+last", "2013"), suits)
	m.returned0 = played(t, m.returning, "0:return=2d")
	m.three = dealt(t, ended(t, "3x2+last", "102"), suit("c")+"3d4d5d6d7d/*/*")
	m.leading = late(t, "4x1+last 4c5d5h/3cRc/3dDc/6h 0")
	const trick = "4x1+last 4c4d5c8c8d9d9hRcRdDs/3cDc3s/5d5h9c9sVcVd/- 0 3"
	m.trick = played(t, late(t, trick), "0:play=4c4d 1:pass 2:play=9c9s")
	m.reversed = played(t, late(t, trick+" r"), "0:play=RcRd 1:pass 2:play=9c9s")
	m.over = late(t, "3x1+last 4c/5c/6c 0")
	m.over = played(t, m.over, "0:play=4c 1:play=5c")
	return m
}

func (m moments4) all() []president.State {
	return []president.State{
		m.start, m.dealing, m.returning, m.returned0, m.three, m.leading, m.trick, m.reversed, m.over,
	}
}

// tight is a position in which the order of filling hands matters: seat 1 got 6c from seat 2, whose twelve other cards
// are lower, so it holds all cards of the three lowest ranks, and seat 3 can have none of them.
const tight = "president/1 4x2+last 2:returning DdDhDsRcRdRhRsAcAdAhAs2c2d2h2s/6c6d6h6s7c7d7h7s8c8d8h8s9c9d/" +
	"3c3d3h3s4c4d4h4s5c5d5h5s/9h9s10c10d10h10sVcVdVhVsDc - - - - n - 0123 4/3/2/1 2d2s>-,6c>-"

var someTags = president.Tags{
	Players: []string{"Ann", "\"Bo\"\n\u0e01", "", "Di"}, Date: "2026-11-30", Event: "Test", Finished: true,
	Extra: []cards.Tag{{Name: "Place", Value: "here"}, {Name: "b_2", Value: ""}},
}

// seen returns the observations of a seat as texts.
func seen(events []president.Event, seat cards.Seat) (list []string) {
	for _, e := range events {
		list = append(list, e.For(seat).String())
	}
	return list
}

func observed(events []president.Event, seat cards.Seat) (list []president.Observation) {
	for _, e := range events {
		list = append(list, e.For(seat))
	}
	return list
}

// legal returns the legal actions of a seat as texts.
func legal(s president.State, seat cards.Seat) (list []string) {
	for a := range s.Legal(seat) {
		list = append(list, a.String())
	}
	return list
}

func document(t require.TestingT, x any) string {
	data, err := json.Marshal(x)
	require.NoError(t, err)
	return string(data)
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

// dealtIn returns the hand that a seat was dealt in this round, before it gave and got anything.
func dealtIn(s president.State, seat cards.Seat) cards.Set {
	v := s.View(seat)
	has := s.Hand(seat) | s.Shown(seat)
	if taker := (has | v.Gave()) &^ v.Got(); taker.Len() == dealtSize(seat, s.Rules().Players) {
		return taker // it got first and gave then, the same cards perhaps
	}
	return has&^v.Got() | v.Gave()
}

// strangers are numbers that are nobody's seat: they get what a spectator gets.
var strangers = []cards.Seat{cards.Chance, cards.Nobody, 6, 9, 14, 127, -128}

// viewersOf returns all who may watch a match: its players and the spectator.
func viewersOf(r president.Rules) (list []cards.Seat) {
	for seat := range cards.Seat(r.Players) {
		list = append(list, seat)
	}
	return append(list, cards.Spectator)
}

// ofKind returns the action with another kind, one that no constructor makes.
func ofKind(kind president.Kind, a president.Action) president.Action {
	field, _ := reflect.TypeFor[president.Action]().FieldByName("kind")
	*(*president.Kind)(unsafe.Add(unsafe.Pointer(&a), field.Offset)) = kind
	return a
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

func deals(a president.Action) bool { return a.Kind() == president.KindDeal }

func plays(a president.Action) bool { return a.Kind() == president.KindPlay }

func passes(a president.Action) bool { return a.Kind() == president.KindPass }

func returns(a president.Action) bool { return a.Kind() == president.KindReturn }

// world is a match up to now.
type world struct {
	record president.Record
	states []president.State
}

func worldOf(t require.TestingT, r president.Record) world { return world{r, statesOf(t, r)} }

// match is the world as the suite takes it.
func (w world) match() gametest.Match[president.State, president.Action] {
	return gametest.Match[president.State, president.Action]{
		Start: w.states[0], Players: w.record.Rules.Players, Actions: w.record.Actions,
	}
}

// now is the last state.
func (w world) now() president.State { return w.states[len(w.states)-1] }

// play adds an action.
func (w *world) play(t require.TestingT, a president.Action) {
	next, err := w.now().Next(a)
	require.NoError(t, err, "%v at %v", a, w.now().Notation())
	w.record.Actions = append(w.record.Actions, a)
	w.states = append(w.states, next)
}

// clone returns a copy that can be played on by itself.
func (w world) clone() world {
	return world{w.record.Clone(), slices.Clone(w.states)}
}

// drawing is a source of choices that rapid can shrink.
func drawing(t *rapid.T) func(n int) int {
	return func(n int) int { return rapid.IntRange(0, n-1).Draw(t, "pick") }
}

func drawRules(t *rapid.T) president.Rules { return presidenttest.Rules(drawing(t)) }

// drawMatch draws a match that runs to its end, what is rare as often as what is common.
func drawMatch(t *rapid.T) president.Record {
	return presidenttest.Match(drawRules(t), drawing(t))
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

// momentOf returns a moment of a match, each phase equally often: the number of actions until then.
func momentOf(states []president.State, pick func(n int) int) int {
	var byPhase [president.Over + 1][]int
	for i, s := range states {
		byPhase[s.Phase()] = append(byPhase[s.Phase()], i)
	}
	for {
		if of := byPhase[1+cards.Pick(pick, int(president.Over))]; len(of) > 0 {
			return of[cards.Pick(pick, len(of))]
		}
		if len(byPhase[president.Returning]) == 0 { // one round
			byPhase[president.Returning] = byPhase[president.Playing]
		}
	}
}

// requireState asserts that two states are equal, and shows them whole if they are not.
func requireState(t require.TestingT, want, got president.State, about ...any) {
	if want != got {
		require.Equal(t, want.Notation(), got.Notation(), about...)
		require.Fail(t, "states of the same notation are not equal", want.Notation())
	}
}

// requireRefused asserts that an action is refused, and why. TestEveryActionIsJudged has the other ways to ask.
func requireRefused(t testing.TB, s president.State, text string, why president.Reason) {
	t.Helper()
	require.Equal(t, error(why), s.Check(action(t, text)), "%v in %v", text, s.Notation())
}

// requireTurn asserts that a trick goes on, and whose turn it is.
func requireTurn(t testing.TB, s president.State, seat cards.Seat) {
	t.Helper()
	top, _ := s.Top()
	require.NotZero(t, top, "the trick has ended: %v", s.Notation())
	require.Equal(t, seat, s.Turn(), s.Notation())
	require.Equal(t, cards.SeatsOf(seat), s.Pending(), s.Notation())
}

// requireLead asserts that a trick is to be led, and by whom.
func requireLead(t testing.TB, s president.State, seat cards.Seat) {
	t.Helper()
	top, owner := s.Top()
	require.Zero(t, top, s.Notation())
	require.Equal(t, cards.Nobody, owner)
	require.Zero(t, s.Passed(), s.Notation())
	require.Equal(t, seat, s.Turn(), s.Notation())
	require.Equal(t, cards.SeatsOf(seat), s.Pending(), s.Notation())
}

// requireRoundEnd asserts that the round has just ended, with the seats in the order of their places.
func requireRoundEnd(t testing.TB, s president.State, places string) {
	t.Helper()
	require.Equal(t, places, s.Places().String(), s.Notation())
	require.Len(t, places, s.Rules().Players, s.Notation())
	require.Contains(t, []president.Phase{president.Dealing, president.Over}, s.Phase(), s.Notation())
	require.Equal(t, cards.Nobody, s.Turn())
	require.False(t, s.Reversed())
}

// stands says how a round goes on: who leads or is to act, who is skipped, and the places that are taken.
func stands(s president.State) string {
	words := []string{s.Turn().String(), "acts"}
	switch top, _ := s.Top(); {
	case s.Phase() != president.Playing:
		words = []string{"ended"}
	case top == 0:
		words[1] = "leads"
	}
	if s.Skipped() != cards.Nobody {
		words = append(words, "skipped", s.Skipped().String())
	}
	if places := s.Places().String(); places != "-" {
		words = append(words, "places", places)
	}
	return strings.Join(words, " ")
}

// requireCourse asserts how the round stands after some actions from a position late in a round (see late).
func requireCourse(t *testing.T, line, actions, want string) president.State {
	t.Helper()
	s := played(t, late(t, line), actions)
	require.Equal(t, want, stands(s), "%v: %v", line, actions)
	return s
}
