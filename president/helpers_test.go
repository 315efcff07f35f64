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
	"github.com/cardverse/rules/ai/gametest/testdata/optiontest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// This file contains the helpers and fixtures that several test files share.

// parseState returns the state for a position in notation.
func parseState(t testing.TB, text string) president.State {
	t.Helper()
	s, err := president.ParseState(text)
	require.NoError(t, err, text)
	return s
}

// newState returns the initial state for rules in notation.
func newState(t testing.TB, rules string) president.State {
	t.Helper()
	n := int(rules[0] - '0')
	return parseState(t, fmt.Sprintf("president/1 %v 0:dealing %v - - - - n - - %v -", rules, perSeat(n, "-"), perSeat(n, "0")))
}

// initialState returns the initial state for the given rules.
func initialState(t require.TestingT, r president.Rules) president.State {
	s, err := president.New(r)
	require.NoError(t, err)
	return s
}

// parseSet returns the cards that text lists, in any order.
func parseSet(t testing.TB, text string) cards.Set {
	t.Helper()
	c, err := cards.ParseSet(text, "")
	require.NoError(t, err, text)
	return c
}

// formatSet returns a set in notation.
func formatSet(c cards.Set) string { return string(c.Append(nil, "")) }

// parseAction parses a single action.
func parseAction(t testing.TB, text string) president.Action {
	t.Helper()
	return parseActions(t, text)[0]
}

// parseActions parses actions separated by spaces.
func parseActions(t testing.TB, text string) (list []president.Action) {
	t.Helper()
	for word := range strings.FieldsSeq(text) {
		a, err := president.ParseAction(word)
		require.NoError(t, err, word)
		list = append(list, a)
	}
	return list
}

// perSeat returns n copies of value, separated by slashes.
func perSeat(n int, value string) string { return strings.Join(slices.Repeat([]string{value}, n), "/") }

// wholeSuit returns the thirteen cards of a suit in notation. The letter is c, d, h or s.
func wholeSuit(letter string) string {
	return strings.Join(strings.Split("3 4 5 6 7 8 9 10 V D R A 2", " "), letter) + letter
}

// suitPerSeat is a deal in which each of four seats gets one whole suit.
var suitPerSeat = wholeSuit("c") + "/" + wholeSuit("d") + "/" + wholeSuit("h") + "/" + wholeSuit("s")

// handSizes returns the number of cards dealt to each seat.
func handSizes(r president.Rules) (list []int) {
	for seat := range cards.Seat(r.Players) {
		list = append(list, r.HandSize(seat))
	}
	return list
}

// dealtSize returns the number of cards that a seat is dealt (P3), independently of Rules.HandSize.
func dealtSize(seat cards.Seat, players int) int {
	return map[int][]int{
		3: {18, 17, 17}, 4: {13, 13, 13, 13}, 5: {11, 11, 10, 10, 10}, 6: {9, 9, 9, 9, 8, 8},
	}[players][seat]
}

// fillHands parses one set for each seat; the sets must be disjoint from each other and from taken. A trailing * pads a
// set to the seat's size with the lowest unused cards, starting with seat 0.
func fillHands(t testing.TB, taken cards.Set, sizes []int, words ...string) (sets []cards.Set) {
	t.Helper()
	require.Len(t, words, len(sizes), "want one set for each seat")
	for _, word := range words {
		named := cards.Set(0)
		if word = strings.TrimSuffix(word, "*"); word != "" {
			named = parseSet(t, word)
		}
		require.Zero(t, named&taken, "duplicate cards %v in %v", named&taken, words)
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

// endgame returns a position between two tricks of the first round. The line lists the rules, the remaining hands and
// the seat that leads; all other cards have been played. Two optional words may follow: r for the reversed order, and
// the seats that are out, in finishing order. For example, "4x1+last 4c/-/Rc/3s4s 0 r 1".
func endgame(t testing.TB, line string) president.State {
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
	return buildState(t, words[0], "1:playing", words[1], fmt.Sprintf("%v - %v %v", words[2], order, out))
}

// afterRounds returns the state just after the given rounds have ended. Each round lists the seats in finishing order,
// as in 2013.
func afterRounds(t testing.TB, rules string, rounds ...string) president.State {
	t.Helper()
	phase, last := "dealing", rounds[len(rounds)-1]
	if strings.HasPrefix(rules[2:], fmt.Sprint(len(rounds))) {
		phase = "over"
	}
	hands := strings.Split(perSeat(len(last), "-"), "/")
	hands[last[len(last)-1]-'0'] = "6s"
	round := fmt.Sprintf("%d:%v", len(rounds), phase)
	return buildState(t, rules, round, strings.Join(hands, "/"), "- - n "+last, rounds...)
}

// buildState returns a position in which every card outside the given hands has been played. The argument trick
// contains the notation fields from turn to places, and rounds lists the finishing order of each completed round. After
// the first round, the exchange gave the highest cards of the deck and returned the lowest.
func buildState(t testing.TB, rules, round, hands, trick string, rounds ...string) president.State {
	t.Helper()
	r := newState(t, rules).Rules()
	shown, before, exchange := strings.Split(perSeat(r.Players, "*"), "/"), "-", "-"
	if n := int(round[0] - '0'); n > 1 {
		before = rounds[n-2]
		shown[before[0]-'0'], shown[before[r.Players-1]-'0'], exchange = "2h2s*", "3c3d*", "2h2s>3c3d"
		if r.Players > 3 {
			shown[before[1]-'0'], shown[before[r.Players-2]-'0'], exchange = "2d*", "3h*", "2h2s>3c3d,2d>3h"
		}
	}
	var held cards.Set
	rest, inHand := handSizes(r), strings.Split(hands, "/")
	for seat, hand := range inHand {
		held |= parseSet(t, hand)
		rest[seat] -= parseSet(t, hand).Len()
		inHand[seat] = formatSet(parseSet(t, hand))
	}
	points := make([]int, r.Players)
	for _, places := range rounds {
		for i, seat := range places {
			points[seat-'0'] += r.Players - i
		}
	}
	sums := make([]string, r.Players)
	for seat, set := range fillHands(t, held, rest, shown...) {
		shown[seat], sums[seat] = formatSet(set), fmt.Sprint(points[seat])
	}
	return parseState(t, fmt.Sprintf("president/1 %v %v %v %v - %v %v %v %v", rules, round, strings.Join(inHand, "/"),
		strings.Join(shown, "/"), trick, before, strings.Join(sums, "/"), exchange))
}

// afterDeal returns the state after dealing the given hands, which are separated by slashes. A trailing * pads a hand
// with low cards.
func afterDeal(t testing.TB, s president.State, hands string) president.State {
	t.Helper()
	s, _ = applyDeal(t, s, hands)
	return s
}

// applyDeal is like afterDeal but also returns the events.
func applyDeal(t testing.TB, s president.State, hands string) (president.State, []president.Event) {
	t.Helper()
	var all []president.Event
	for seat, hand := range fillHands(t, 0, handSizes(s.Rules()), strings.Split(hands, "/")...) {
		next, events, err := s.Apply(president.Deal(cards.Seat(seat), hand))
		require.NoError(t, err, "seat %v is dealt %v", seat, hand)
		s, all = next, append(all, events...)
	}
	return s, all
}

// afterActions returns the state after the actions, which are separated by spaces and must be legal.
func afterActions(t testing.TB, s president.State, text string) president.State {
	t.Helper()
	s, _ = applyActions(t, s, text)
	return s
}

// applyActions is like afterActions but also returns the events.
func applyActions(t testing.TB, s president.State, text string) (president.State, []president.Event) {
	t.Helper()
	var all []president.Event
	for _, a := range parseActions(t, text) {
		next, events, err := s.Apply(a)
		require.NoError(t, err, "%v after %v", a, s.Notation())
		s, all = next, append(all, events...)
	}
	return s, all
}

// afterReturns returns the state after each pending seat has returned its lowest cards.
func afterReturns(t testing.TB, s president.State) president.State {
	t.Helper()
	s, _ = applyReturns(t, s)
	return s
}

// applyReturns is like afterReturns but also returns the events.
func applyReturns(t testing.TB, s president.State) (president.State, []president.Event) {
	t.Helper()
	var all []president.Event
	for s.Phase() == president.Returning {
		next, events := applyActions(t, s, s.AppendDistinct(nil, s.Pending().First())[0].String())
		s, all = next, append(all, events...)
	}
	return s, all
}

// bothReturns completes the exchange after a round that finished 2013: the president (2) returns cards to the last
// place (3), and the vice-president (0) to the vice-ass (1).
const bothReturns = "2:return=3h4h 0:return=2d"

// completeRecord returns the record of a complete match with four seats and two rounds.
func completeRecord(t testing.TB) president.Record {
	t.Helper()
	s := newState(t, "4x2+last")
	record := president.Record{Rules: s.Rules()}
	for i := 0; s.Phase() != president.Over; i++ {
		seat := s.Pending().First()
		choices := s.AppendLegal(nil, seat)
		if seat == cards.Chance {
			choices = s.Shuffled(func(n int) int { return (i*i + 3) % n })[:1]
		}
		a := choices[i*7%len(choices)]
		record.Actions = append(record.Actions, a)
		s = afterActions(t, s, a.String())
	}
	return record
}

// statesOf returns the initial state of a record and the state after each action. All actions must be legal.
func statesOf(t require.TestingT, r president.Record) []president.State {
	list := []president.State{initialState(t, r.Rules)}
	for _, a := range r.Actions {
		next, err := list[len(list)-1].Next(a)
		if err != nil {
			require.NoError(t, err, "%v at %v", a, list[len(list)-1].Notation())
		}
		list = append(list, next)
	}
	return list
}

// phaseFixtures contains at least one position for each phase. They have four players, except for three and over.
type phaseFixtures struct {
	start     president.State // nothing is dealt
	dealing   president.State // seats 0 and 1 are dealt
	returning president.State // seats 0 (one card) and 2 (two) are to return
	returned0 president.State // seat 0 has returned; seat 2 is still to return
	three     president.State // three players: seat 1 is to return two cards, and seat 0 is the middle seat
	leading   president.State // seat 0 leads
	trick     president.State // seat 3 is out, 1 has passed, 0 is to beat the pair of 9s of seat 2
	reversed  president.State // the same in the reversed order
	over      president.State
}

func newPhaseFixtures(t testing.TB) (m phaseFixtures) {
	t.Helper()
	m.start = newState(t, "4x1+last")
	m.dealing = afterActions(t, m.start, "0:deal="+wholeSuit("c")+" 1:deal="+wholeSuit("d"))
	m.returning = afterDeal(t, afterRounds(t, "4x2+last", "2013"), suitPerSeat)
	m.returned0 = afterActions(t, m.returning, "0:return=2d")
	m.three = afterDeal(t, afterRounds(t, "3x2+last", "102"), wholeSuit("c")+"3d4d5d6d7d/*/*")
	m.leading = endgame(t, "4x1+last 4c5d5h/3cRc/3dDc/6h 0")
	const trick = "4x1+last 4c4d5c8c8d9d9hRcRdDs/3cDc3s/5d5h9c9sVcVd/- 0 3"
	m.trick = afterActions(t, endgame(t, trick), "0:play=4c4d 1:pass 2:play=9c9s")
	m.reversed = afterActions(t, endgame(t, trick+" r"), "0:play=RcRd 1:pass 2:play=9c9s")
	m.over = endgame(t, "3x1+last 4c/5c/6c 0")
	m.over = afterActions(t, m.over, "0:play=4c 1:play=5c")
	return m
}

func (m phaseFixtures) all() []president.State {
	return []president.State{
		m.start, m.dealing, m.returning, m.returned0, m.three, m.leading, m.trick, m.reversed, m.over,
	}
}

// tightPosition is a position in which the order of sampling the hands matters. Seat 1 received 6c from seat 2, so it
// knows that seat 2's twelve other cards are lower: they are all the cards of the three lowest ranks, and seat 3 can
// hold none of them.
const tightPosition = "president/1 4x2+last 2:returning DdDhDsRcRdRhRsAcAdAhAs2c2d2h2s/6c6d6h6s7c7d7h7s8c8d8h8s9c9d/" +
	"3c3d3h3s4c4d4h4s5c5d5h5s/9h9s10c10d10h10sVcVdVhVsDc - - - - n - 0123 4/3/2/1 2d2s>-,6c>-"

var sampleTags = president.Tags{
	Players: []string{"Ann", "\"Bo\"\n\u0e01", "", "Di"}, Date: "2026-11-30", Event: "Test", Finished: true,
	Extra: []cards.Tag{{Name: "Place", Value: "here"}, {Name: "b_2", Value: ""}},
}

// observationStrings returns a seat's observations of the events, in notation.
func observationStrings(events []president.Event, seat cards.Seat) (list []string) {
	for _, e := range events {
		list = append(list, e.For(seat).String())
	}
	return list
}

func observationsFor(events []president.Event, seat cards.Seat) (list []president.Observation) {
	for _, e := range events {
		list = append(list, e.For(seat))
	}
	return list
}

// legalStrings returns a seat's legal actions, in notation.
func legalStrings(s president.State, seat cards.Seat) (list []string) {
	for a := range s.Legal(seat) {
		list = append(list, a.String())
	}
	return list
}

func marshalJSON(t require.TestingT, x any) string {
	data, err := json.Marshal(x)
	require.NoError(t, err)
	return string(data)
}

// undealtCards returns the cards not yet dealt in the current round or, between rounds, in the next one.
func undealtCards(s president.State) cards.Set {
	left := cards.Deck
	if s.Phase() == president.Dealing && s.Places().Len() == s.Rules().Players {
		return left // the state still shows the previous round's cards
	}
	for seat := range cards.Seat(s.Rules().Players) {
		left &^= s.Hand(seat) | s.Shown(seat)
	}
	return left
}

// dealtHand returns the hand that a seat was dealt in this round, before the exchange.
func dealtHand(s president.State, seat cards.Seat) cards.Set {
	v := s.View(seat)
	has := s.Hand(seat) | s.Shown(seat)
	if taker := (has | v.Gave()) &^ v.Got(); taker.Len() == dealtSize(seat, s.Rules().Players) {
		return taker // a taker receives first, and may return the same cards
	}
	return has&^v.Got() | v.Gave()
}

// nonPlayerSeats are seat numbers that belong to no player. They are treated as spectators.
var nonPlayerSeats = []cards.Seat{cards.Chance, cards.Nobody, 6, 9, 14, 127, -128}

// viewersOf returns the players of a match and the spectator.
func viewersOf(r president.Rules) (list []cards.Seat) {
	for seat := range cards.Seat(r.Players) {
		list = append(list, seat)
	}
	return append(list, cards.Spectator)
}

// withKind overwrites the kind of an action, to build values that no constructor returns.
func withKind(kind president.Kind, a president.Action) president.Action {
	field, _ := reflect.TypeFor[president.Action]().FieldByName("kind")
	*(*president.Kind)(unsafe.Add(unsafe.Pointer(&a), field.Offset)) = kind
	return a
}

// playSets are candidate plays and returns: the 195 sets of one rank, then all pairs of different ranks, then random,
// empty and invalid sets.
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

// candidateActions returns actions to try for a seat, most of them illegal: plays and returns of all playSets, deals of
// every size, passes and invalid kinds.
func candidateActions(s president.State, seat cards.Seat) (list []president.Action) {
	for _, set := range playSets {
		list = append(list, president.Play(seat, set), president.Return(seat, set))
	}
	for _, from := range []cards.Set{undealtCards(s), cards.Deck} {
		hand := cards.Set(0)
		for card := range from.All() {
			hand = hand.With(card)
			list = append(list, president.Deal(seat, hand), president.Deal(seat, hand|1))
		}
	}
	for _, kind := range []president.Kind{0, president.KindPass, president.KindReturn + 1, 255} {
		list = append(list, withKind(kind, president.Play(seat, 0)), withKind(kind, president.Play(seat, 1<<4)))
	}
	return list
}

func isDeal(a president.Action) bool { return a.Kind() == president.KindDeal }

func isPlay(a president.Action) bool { return a.Kind() == president.KindPlay }

func isPass(a president.Action) bool { return a.Kind() == president.KindPass }

func isReturn(a president.Action) bool { return a.Kind() == president.KindReturn }

// history is the record of a match so far, with all its states.
type history struct {
	record president.Record
	states []president.State
}

func historyOf(t require.TestingT, r president.Record) history { return history{r, statesOf(t, r)} }

// match converts the history for package gametest.
func (h history) match() gametest.Match[president.State, president.Action] {
	return gametest.Match[president.State, president.Action]{
		Start: h.states[0], Players: h.record.Rules.Players, Actions: h.record.Actions,
	}
}

// last returns the current state.
func (h history) last() president.State { return h.states[len(h.states)-1] }

// apply appends a legal action.
func (h *history) apply(t require.TestingT, a president.Action) {
	next, err := h.last().Next(a)
	require.NoError(t, err, "%v at %v", a, h.last().Notation())
	h.record.Actions = append(h.record.Actions, a)
	h.states = append(h.states, next)
}

// clone returns a copy that can be continued independently.
func (h history) clone() history {
	return history{h.record.Clone(), slices.Clone(h.states)}
}

// rapidPick returns a pick function whose choices rapid can shrink.
func rapidPick(t *rapid.T) func(n int) int {
	return func(n int) int { return rapid.IntRange(0, n-1).Draw(t, "pick") }
}

// pickRules generates rules with any options, including those that the kit never draws.
func pickRules(pick func(n int) int) president.Rules {
	return optiontest.Draw(presidenttest.Rules(pick), pick)
}

func drawRules(t *rapid.T) president.Rules { return pickRules(rapidPick(t)) }

// drawMatch draws a complete match, biased toward rare situations.
func drawMatch(t *rapid.T) president.Record {
	return presidenttest.Match(drawRules(t), rapidPick(t))
}

// drawStates draws one state from each phase that occurs, then further states until it has n.
func drawStates(t *rapid.T, states []president.State, n int) (list []president.State) {
	byPhase := map[president.Phase][]president.State{}
	for _, s := range states {
		byPhase[s.Phase()] = append(byPhase[s.Phase()], s)
	}
	pick := rapidPick(t)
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

// pickStateIndex returns a random index into states. It picks the phase first, so that short phases are well
// represented.
func pickStateIndex(states []president.State, pick func(n int) int) int {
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

// requireState asserts that two states are equal. On failure it prints their notation, including hidden cards.
func requireState(t require.TestingT, want, got president.State, context ...any) {
	if want != got {
		require.Equal(t, want.Notation(), got.Notation(), context...)
		require.Fail(t, "states differ but have the same notation", want.Notation())
	}
}

// requireRejected asserts that Check rejects an action for the given reason. TestLegalityMatchesOracle checks that
// Apply, Next and View.Check agree with Check.
func requireRejected(t testing.TB, s president.State, text string, reason president.Reason) {
	t.Helper()
	require.Equal(t, error(reason), s.Check(parseAction(t, text)), "%v in %v", text, s.Notation())
}

// requireTurn asserts that a trick is in progress and that it is the seat's turn.
func requireTurn(t testing.TB, s president.State, seat cards.Seat) {
	t.Helper()
	top, _ := s.Top()
	require.NotZero(t, top, "the trick has ended: %v", s.Notation())
	require.Equal(t, seat, s.Turn(), s.Notation())
	require.Equal(t, cards.SeatsOf(seat), s.Pending(), s.Notation())
}

// requireLead asserts that the seat is to lead a new trick.
func requireLead(t testing.TB, s president.State, seat cards.Seat) {
	t.Helper()
	top, owner := s.Top()
	require.Zero(t, top, s.Notation())
	require.Equal(t, cards.Nobody, owner)
	require.Zero(t, s.Passed(), s.Notation())
	require.Equal(t, seat, s.Turn(), s.Notation())
	require.Equal(t, cards.SeatsOf(seat), s.Pending(), s.Notation())
}

// requireRoundEnd asserts that the round has just ended, with the given seats by place.
func requireRoundEnd(t testing.TB, s president.State, places string) {
	t.Helper()
	require.Equal(t, places, s.Places().String(), s.Notation())
	require.Len(t, places, s.Rules().Players, s.Notation())
	require.Contains(t, []president.Phase{president.Dealing, president.Over}, s.Phase(), s.Notation())
	require.Equal(t, cards.Nobody, s.Turn())
	require.False(t, s.Reversed())
}

// roundStatus summarizes a round: the seat that leads or acts, the skipped seat and the places taken, as in "3 acts
// skipped 2 places 1".
func roundStatus(s president.State) string {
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

// requireStatus applies actions to the position that line describes (see endgame), asserts its roundStatus and returns
// it.
func requireStatus(t *testing.T, line, actions, want string) president.State {
	t.Helper()
	s := afterActions(t, endgame(t, line), actions)
	require.Equal(t, want, roundStatus(s), "%v: %v", line, actions)
	return s
}
