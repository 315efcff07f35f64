package presidenttest

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// Model is an independent reference implementation for differential testing. It is written directly from the numbered
// clauses and shares only basic types with the engine. It favors readability over speed and does not hide any cards.
//
// To compare an engine with it, apply the same actions to both. They agree if [Model.Notation] and the lists of
// [Model.Legal] are the same after each.
//
// A Model is mutable: copy it with [Model.Clone]. The zero Model is not a match; make one with [NewModel].
type Model struct {
	rules president.Rules

	round       int            // the number of rounds dealt, including a deal in progress (P21)
	ended       [][]cards.Seat // for each finished round, the seats by place (P18)
	toDeal      []cards.Seat   // the seats still to be dealt a hand, in order; all before a deal begins (P3)
	hands       [][]cards.Card // the cards that each seat holds, lowest first
	shown       [][]cards.Card // the cards that each seat has played in this round, lowest first
	swaps       []modelSwap    // the exchange of this round (P22, P24)
	owing       []cards.Seat   // the seats that must return cards before play begins (P24)
	log         []modelMove    // the plays and passes of this round, oldest first; empty once it has ended
	trick       int            // the index in log of the current trick's lead
	out         []cards.Seat   // the seats that have taken a place in this round, first to last (P17, P18)
	penalized   []cards.Seat   // the penalized seats, last place first (H5); empty once the round has ended
	skip        []cards.Seat   // the seat skipped until the next set is played, if any (H3)
	turn        cards.Seat     // the seat to act, or Nobody
	extraPoints []int          // points by seat in addition to those from ended; set only by a Position
}

// modelSwap is an exchange between two seats.
type modelSwap struct {
	from, to cards.Seat   // the last place and the president, or the vice-ass and the vice-president (P22)
	gift     []cards.Card // the cards given, lowest first
	returned []cards.Card // the cards returned, lowest first; empty until then
}

// modelMove is a play, or a pass if there are no cards.
type modelMove struct {
	seat cards.Seat
	set  []cards.Card
}

// NewModel starts a match: the hands of the first round are to be dealt. It returns any error from r.Validate.
func NewModel(r president.Rules) (*Model, error) {
	if err := r.Validate(); err != nil {
		return nil, err
	}
	m := &Model{rules: r, turn: cards.Nobody}
	m.hands, m.shown = make([][]cards.Card, r.Players), make([][]cards.Card, r.Players)
	m.toDeal = m.seats() // P3: from seat 0 on
	return m, nil
}

// Clone returns a deep copy of the model.
func (m *Model) Clone() *Model {
	if m == nil {
		return nil
	}
	c := *m
	c.ended = cloneLists(m.ended)
	c.hands = cloneLists(m.hands)
	c.shown = cloneLists(m.shown)
	c.toDeal = slices.Clone(m.toDeal)
	c.owing = slices.Clone(m.owing)
	c.out = slices.Clone(m.out)
	c.extraPoints = slices.Clone(m.extraPoints)
	c.penalized = slices.Clone(m.penalized)
	c.skip = slices.Clone(m.skip)
	c.swaps, c.log = slices.Clone(m.swaps), slices.Clone(m.log)
	for i := range c.swaps {
		c.swaps[i].gift, c.swaps[i].returned = slices.Clone(c.swaps[i].gift), slices.Clone(c.swaps[i].returned)
	}
	for i := range c.log {
		c.log[i].set = slices.Clone(c.log[i].set)
	}
	return &c
}

func cloneLists[T any](lists [][]T) [][]T {
	c := slices.Clone(lists)
	for i := range c {
		c[i] = slices.Clone(c[i])
	}
	return c
}

// Over reports whether all rounds have been played (P21).
func (m *Model) Over() bool { return m == nil || len(m.ended) == m.rules.Rounds }

// seats lists the players' seats.
func (m *Model) seats() []cards.Seat {
	var list []cards.Seat
	for seat := range cards.Seat(m.rules.Players) { // P1
		list = append(list, seat)
	}
	return list
}

// ranks are the thirteen ranks in normal order, low to high (P2, P6).
var ranks = []cards.Rank{
	cards.Three, cards.Four, cards.Five, cards.Six, cards.Seven, cards.Eight, cards.Nine, cards.Ten,
	cards.Jack, cards.Queen, cards.King, cards.Ace, cards.Two,
}

// suits are the four suits, the best one last (P23).
var suits = []cards.Suit{cards.Clubs, cards.Diamonds, cards.Hearts, cards.Spades}

// deck lists the 52 cards, the best one last (P2, P23).
var deck = listDeck()

func listDeck() []cards.Card {
	var list []cards.Card
	for _, rank := range ranks {
		for _, suit := range suits {
			list = append(list, cards.CardOf(rank, suit))
		}
	}
	return list
}

// listOf lists the cards of a set, the best one last.
func listOf(set cards.Set) []cards.Card {
	var list []cards.Card
	for _, card := range deck {
		if set.Has(card) {
			list = append(list, card)
		}
	}
	return list
}

// reversed reports whether the order is reversed. Each set of four played in this round reverses it (P13, P14), unless
// revolution is off (P16). The log is cleared for each round (P6, P15).
func (m *Model) reversed() bool {
	reversed := false
	for _, move := range m.log {
		if len(move.set) == 4 && m.rules.Revolution {
			reversed = !reversed
		}
	}
	return reversed
}

// order lists the ranks from low to high in the current rank order (P6, P13).
func (m *Model) order() []cards.Rank {
	list := slices.Clone(ranks)
	if m.reversed() {
		slices.Reverse(list)
	}
	return list
}

// top returns the trick's last set and its player, or no cards and Nobody before the lead.
func (m *Model) top() modelMove {
	last := modelMove{cards.Nobody, nil}
	for _, move := range m.log[m.trick:] {
		if len(move.set) > 0 {
			last = move
		}
	}
	return last
}

// passed reports whether a seat has passed in this trick (P9) or, under H2, since the last set.
func (m *Model) passed(seat cards.Seat) bool {
	passed := false
	for _, move := range m.log[m.trick:] {
		if move.seat == seat && len(move.set) == 0 {
			passed = true
		}
		if len(move.set) > 0 && m.rules.Reenter {
			passed = false
		}
	}
	return passed
}

// Legal returns a seat's legal actions, or none for Chance or a seat that may not act. Plays are sorted by size, then
// by rank from 3 to 2; suits are ordered as in [president.State.AppendLegal]. A pass comes last. Returns are sorted
// with the lowest cards first.
func (m *Model) Legal(seat cards.Seat) []president.Action {
	var list []president.Action
	switch {
	case m.Over(): // P21
	case !slices.Contains(m.seats(), seat): // P1
	case len(m.toDeal) > 0: // P3: hands are dealt first
	case len(m.owing) > 0: // P24: until both have chosen, nobody can play
		if slices.Contains(m.owing, seat) {
			for _, set := range combinations(m.hands[seat], m.returnSize(seat)) { // P24: any cards of the hand
				list = append(list, president.Return(seat, set))
			}
		}
	case m.turn != seat: // P8
	default:
		list = m.legalPlays(seat)
		if m.top().seat != cards.Nobody { // P7: a leader cannot pass; P8: a follower always can
			list = append(list, president.Pass(seat))
		}
	}
	return list
}

// legalPlays lists the plays of the seat whose turn it is.
func (m *Model) legalPlays(seat cards.Seat) (list []president.Action) {
	for _, size := range m.setSizes() {
		for _, rank := range ranks {
			for _, set := range m.setsOf(seat, rank, size) {
				if m.beats(set, rank) {
					list = append(list, president.Play(seat, set))
				}
			}
		}
	}
	return list
}

// Plays is like Legal, but among actions that differ only in suits (P2) it keeps the one with the lowest suits.
func (m *Model) Plays(seat cards.Seat) []president.Action {
	var list []president.Action
	for _, a := range m.Legal(seat) {
		lowest := true
		for _, card := range listOf(a.Cards()) {
			for _, other := range m.hands[seat] {
				if other.Rank() == card.Rank() && other.Suit() < card.Suit() && !a.Cards().Has(other) {
					lowest = false
				}
			}
		}
		if lowest {
			list = append(list, a)
		}
	}
	return list
}

// setSizes lists the sizes that the next set may have.
func (m *Model) setSizes() []int {
	if top := m.top().set; len(top) > 0 {
		return []int{len(top)} // P8: the same size
	}
	return []int{1, 2, 3, 4} // P7
}

// setsOf lists the sets of the given rank and size in a seat's hand (P7).
func (m *Model) setsOf(seat cards.Seat, rank cards.Rank, size int) []cards.Set {
	var descending []cards.Card // the cards of the rank, best first
	for _, card := range slices.Backward(m.hands[seat]) {
		if card.Rank() == rank {
			descending = append(descending, card)
		}
	}
	sets := combinations(descending, size)
	slices.Reverse(sets) // so that sets with low suits come first
	return sets
}

// combinations lists the n-card combinations of list, in lexicographic order.
func combinations(list []cards.Card, n int) []cards.Set {
	if n == 0 {
		return []cards.Set{cards.SetOf()}
	}
	if len(list) < n {
		return nil
	}
	var found []cards.Set
	for i, card := range list {
		for _, rest := range combinations(list[i+1:], n-1) {
			found = append(found, rest.With(card))
		}
	}
	return found
}

// beats reports whether a set of the given rank and an allowed size can be played now.
func (m *Model) beats(set cards.Set, rank cards.Rank) bool {
	top := m.top().set
	if len(top) == 0 {
		first := m.round == 1 && len(slices.Concat(m.shown...)) == 0
		if first && m.rules.Opener == president.OpenerThree {
			return set.Has(threeOfClubs) // H1
		}
		return true // P7: the leader plays any rank
	}
	if rank == top[0].Rank() { // P8: equal never beats
		return m.rules.Equal != president.EqualNever // H3
	}
	order := m.order()
	return slices.Index(order, rank) > slices.Index(order, top[0].Rank()) // P8: higher in the current rank order
}

var threeOfClubs = cards.CardOf(cards.Three, cards.Clubs)

// returnSize returns the number of cards that a seat must return: as many as it received (P22, P24).
func (m *Model) returnSize(seat cards.Seat) int {
	for _, swap := range m.swaps {
		if swap.to == seat {
			return len(swap.gift)
		}
	}
	return 0
}

// Apply applies an action and reports whether it was legal. An illegal action changes nothing.
func (m *Model) Apply(a president.Action) bool {
	seat := a.Seat()
	if a.Kind() == president.KindDeal {
		if !m.mayDeal(seat, a.Cards()) {
			return false
		}
		m.deal(seat, listOf(a.Cards()))
		return true
	}
	if !slices.Contains(m.Legal(seat), a) {
		return false
	}
	switch a.Kind() {
	case president.KindReturn:
		m.returnCards(seat, listOf(a.Cards()))
	case president.KindPlay:
		m.play(seat, listOf(a.Cards()))
	case president.KindPass: // P9: the seat takes no further turn in this trick (under H2, until the next set)
		m.log = append(m.log, modelMove{seat, nil})
		m.advanceTurn(seat)
	}
	return true
}

// handSize returns the number of cards dealt to a seat, as if dealing one at a time from seat 0 (P3).
func (m *Model) handSize(seat cards.Seat) int {
	n := 0
	for i := range deck {
		if cards.Seat(i%m.rules.Players) == seat {
			n++
		}
	}
	return n
}

// mayDeal reports whether set can be dealt to seat now (P3).
func (m *Model) mayDeal(seat cards.Seat, set cards.Set) bool {
	hand := listOf(set)
	if m.Over() || len(m.toDeal) == 0 || m.toDeal[0] != seat { // P3: seat by seat
		return false
	}
	if cards.SetOf(hand...) != set || len(hand) != m.handSize(seat) { // P2, P3
		return false
	}
	if len(m.toDeal) == m.rules.Players { // the first hand of a round may contain any card
		return true
	}
	for _, other := range m.hands {
		for _, card := range other {
			if slices.Contains(hand, card) { // P3: each card exactly once
				return false
			}
		}
	}
	return true
}

// deal gives a seat its hand. The first hand of a round clears the state of the previous round (P18).
func (m *Model) deal(seat cards.Seat, hand []cards.Card) {
	if len(m.toDeal) == m.rules.Players {
		m.round++ // P21
		m.hands, m.shown = make([][]cards.Card, m.rules.Players), make([][]cards.Card, m.rules.Players)
		m.swaps, m.out = nil, nil
	}
	m.hands[seat] = hand
	m.toDeal = m.toDeal[1:]
	if len(m.toDeal) > 0 {
		return
	}
	if len(m.ended) == 0 {
		m.turn = m.opener() // P4: the first round has no exchange
	} else {
		m.beginExchange()
	}
}

// opener returns the seat that leads the first round.
func (m *Model) opener() cards.Seat {
	for _, holder := range m.seats() {
		if m.rules.Opener == president.OpenerThree && slices.Contains(m.hands[holder], threeOfClubs) {
			return holder // H1
		}
	}
	return 0 // P4
}

// beginExchange moves the gifts after the deal of a later round.
func (m *Model) beginExchange() {
	last := m.ended[len(m.ended)-1] // P22: roles are those of the previous round
	n := len(last)
	switch m.rules.Exchange {
	case president.ExchangeNone: // H6
		m.selectLeader()
	case president.ExchangeOne: // H6
		m.give(last[n-1], last[0], 1)
	default:
		m.give(last[n-1], last[0], 2) // P22: the last place to the president
		if n >= 4 {
			m.give(last[n-2], last[1], 1) // P22: the vice-ass to the vice-president
		}
	}
}

// give moves one seat's best cards to another (P22, P23), which must then return as many (P24).
func (m *Model) give(from, to cards.Seat, n int) {
	hand := m.hands[from]
	gift := slices.Clone(hand[len(hand)-n:]) // P23: the highest ranks, and between equal ranks the best suits
	m.transfer(from, to, gift)
	m.swaps = append(m.swaps, modelSwap{from: from, to: to, gift: gift})
	m.owing = append(m.owing, to)
}

// transfer moves cards from one hand to another.
func (m *Model) transfer(from, to cards.Seat, set []cards.Card) {
	for _, card := range set {
		m.removeCard(from, card)
		m.hands[to] = append(m.hands[to], card)
	}
	slices.Sort(m.hands[to])
}

// removeCard removes a card from a seat's hand.
func (m *Model) removeCard(seat cards.Seat, card cards.Card) {
	i := slices.Index(m.hands[seat], card)
	m.hands[seat] = slices.Delete(m.hands[seat], i, i+1)
}

// returnCards returns cards in the exchange, with immediate effect (P24). After the last return, the first trick begins.
func (m *Model) returnCards(seat cards.Seat, set []cards.Card) {
	for i := range m.swaps {
		if m.swaps[i].to == seat {
			m.swaps[i].returned = set
			m.transfer(seat, m.swaps[i].from, set)
		}
	}
	i := slices.Index(m.owing, seat)
	m.owing = slices.Delete(m.owing, i, i+1)
	if len(m.owing) == 0 {
		m.selectLeader()
	}
}

// selectLeader selects the first leader of a later round.
func (m *Model) selectLeader() {
	last := m.ended[len(m.ended)-1]
	switch m.rules.Leader { // P5
	case president.LeaderLast:
		m.turn = last[len(last)-1]
	case president.LeaderPresident:
		m.turn = last[0]
	case president.LeaderSeat0:
		m.turn = 0
	}
}

// play puts cards on the table (P7, P8).
func (m *Model) play(seat cards.Seat, set []cards.Card) {
	for _, card := range set {
		m.removeCard(seat, card)
		m.shown[seat] = append(m.shown[seat], card)
	}
	slices.Sort(m.shown[seat])
	previous := m.top().set
	order := m.order()
	rank := set[0].Rank()
	m.skip = nil // H3: the previous set's skip ends
	m.log = append(m.log, modelMove{seat, set})
	if len(m.hands[seat]) == 0 {
		m.takePlace(seat, rank, order)
	}
	if len(m.out)+len(m.penalized) == m.rules.Players-1 {
		m.endRound() // P18: at once
		return
	}
	if m.rules.Enders.Has(rank) { // H4
		m.endTrick()
		return
	}
	skips := m.rules.Equal == president.EqualSkips && len(previous) > 0 && previous[0].Rank() == rank // H3
	if eligible := m.eligible(seat); skips && len(eligible) > 0 {
		m.skip = eligible[:1]
	}
	m.advanceTurn(seat)
}

// takePlace places a seat that has gone out on a rank. The order is the one in which the set was played (H5).
func (m *Model) takePlace(seat cards.Seat, rank cards.Rank, order []cards.Rank) {
	highest := order[len(order)-1]
	if m.rules.Penalty && (rank == highest || m.rules.Enders.Has(rank)) {
		m.penalized = append(m.penalized, seat) // H5: the worst place still free
	} else {
		m.out = append(m.out, seat) // P17: the best place still free
	}
}

// eligible lists the seats eligible to follow the last set, in turn order after seat.
func (m *Model) eligible(seat cards.Seat) []cards.Seat {
	var list []cards.Seat
	for _, next := range m.after(seat) {
		if next != m.top().seat && len(m.hands[next]) > 0 && !m.passed(next) && !slices.Contains(m.skip, next) { // P8, P9, P12, H3
			list = append(list, next)
		}
	}
	return list
}

// advanceTurn selects the next seat to act after a play or a pass.
func (m *Model) advanceTurn(seat cards.Seat) {
	if eligible := m.eligible(seat); len(eligible) > 0 {
		m.turn = eligible[0]
		return
	}
	m.endTrick() // P10: nobody is eligible to follow
}

// endTrick ends the trick: it is won by the last to play, and all passes are cleared (P10).
func (m *Model) endTrick() {
	winner := m.top().seat
	m.trick, m.skip = len(m.log), nil
	m.turn = winner
	if len(m.hands[winner]) > 0 {
		return
	}
	for _, next := range m.after(winner) { // P11: the next seat after the winner that still holds cards
		if len(m.hands[next]) > 0 {
			m.turn = next
			return
		}
	}
}

// after lists the other seats in turn order after seat.
func (m *Model) after(seat cards.Seat) []cards.Seat {
	n := cards.Seat(m.rules.Players)
	var list []cards.Seat
	for i := cards.Seat(1); i < n; i++ {
		list = append(list, (seat+i)%n)
	}
	return list
}

// endRound gives the only seat with cards the only free place: the last (P18), unless penalties took it (H5).
func (m *Model) endRound() {
	for _, seat := range m.seats() {
		if len(m.hands[seat]) > 0 {
			m.out = append(m.out, seat)
		}
	}
	slices.Reverse(m.penalized)
	m.out = append(m.out, m.penalized...)
	m.penalized = nil
	m.skip = nil
	m.ended = append(m.ended, slices.Clone(m.out))
	m.log, m.trick = nil, 0 // P15
	m.turn = cards.Nobody   // P18
	if !m.Over() {
		m.toDeal = m.seats() // P21: the next round
	}
}

// phase returns the current phase.
func (m *Model) phase() president.Phase {
	switch {
	case m.Over(): // P21
		return president.Over
	case len(m.toDeal) > 0: // P3
		return president.Dealing
	case len(m.owing) > 0: // P24
		return president.Returning
	}
	return president.Playing
}

// points adds up the points of a seat: n for a first place, 1 for a last one (P20).
func (m *Model) points(seat cards.Seat) int {
	sum := 0
	if len(m.extraPoints) > 0 {
		sum = m.extraPoints[seat]
	}
	for _, places := range m.ended {
		sum += len(places) - slices.Index(places, seat)
	}
	return sum
}

// Notation returns the position as text, in the form of [president.State.Notation].
func (m *Model) Notation() string {
	if m == nil {
		return ""
	}
	top := "-"
	turn := "-"
	order := "n"
	if t := m.top(); t.seat != cards.Nobody {
		top = fmt.Sprintf("%v=%s", t.seat, concat(t.set))
	}
	if m.turn != cards.Nobody {
		turn = m.turn.String()
	}
	if m.reversed() {
		order = "r"
	}
	var before []cards.Seat
	var hands, shown, points, swaps []string
	for _, seat := range m.seats() {
		hands = append(hands, concat(m.hands[seat]))
		shown = append(shown, concat(m.shown[seat]))
		points = append(points, fmt.Sprint(m.points(seat)))
	}
	if len(slices.Concat(m.shown...)) == 0 {
		shown = nil
	}
	if m.round > 1 {
		before = m.ended[m.round-2]
	}
	for _, swap := range m.swaps {
		swaps = append(swaps, concat(swap.gift)+">"+concat(swap.returned))
	}
	return strings.Join([]string{
		"president/1", m.rules.String(), fmt.Sprintf("%d:%v", m.round, m.phase()), join("/", hands), join("/", shown), top,
		turn, m.passedField(), order, m.placesField(), concat(before), join("/", points), join(",", swaps),
	}, " ")
}

// passedField returns the notation of the seats that have passed, and of the skipped one (H3).
func (m *Model) passedField() string {
	passed := concat(slices.DeleteFunc(m.seats(), func(seat cards.Seat) bool { return !m.passed(seat) }))
	if len(m.skip) == 0 {
		return passed
	}
	return strings.Trim(passed, "-") + "x" + m.skip[0].String()
}

// placesField returns the notation of the places. After a penalty, it has a dot for each place still free (H5).
func (m *Model) placesField() string {
	if len(m.penalized) == 0 {
		return concat(m.out)
	}
	free := m.rules.Players - len(m.out) - len(m.penalized)
	text := strings.Trim(concat(m.out), "-") + strings.Repeat(".", free)
	for _, seat := range slices.Backward(m.penalized) {
		text += seat.String()
	}
	return text
}

// concat formats cards or seats without separators, or - for an empty list.
func concat[T fmt.Stringer](list []T) string {
	var text []byte
	for _, item := range list {
		text = append(text, item.String()...)
	}
	return cmp.Or(string(text), "-")
}

// join joins words with a separator, or returns - if there are none.
func join(separator string, words []string) string {
	return cmp.Or(strings.Join(words, separator), "-")
}
