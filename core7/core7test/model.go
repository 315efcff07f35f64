package core7test

import (
	"slices"
	"strings"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
)

// Model is an independent reference implementation for differential testing. It is written directly from the numbered
// clauses and shares only basic types with the engine. It favors readability over speed and does not hide any cards.
//
// To compare an engine with it, apply the same actions to both. They agree if [Model.Notation], [Model.Result] and the
// lists of [Model.Legal] are the same after each.
//
// A Model is mutable: copy it with [Model.Clone]. [NewModel] makes one; the zero Model is a match under the default
// rules.
type Model struct {
	rules  core7.Rules
	chosen [2]bool          // whether each seat has chosen a hand (C3)
	grays  [2]int           // the number of grays that each seat chose (C15)
	hands  [2][]core7.Color // including a locked card, in the order red, green, blue, gray (C4)
	locked [2][]core7.Color // the card locked for the coming round, if any (C4)
	log    []modelRound     // all rounds, oldest first (C6)
	owes   [2]bool          // whether each seat must discard before play continues (C8)
	result core7.Result     // By is zero until the match is over (C10, C11, C12)
}

// modelRound is the public record of a round.
type modelRound struct {
	played  [2]core7.Color // each seat's card
	winner  cards.Seat     // the winner by color, or Nobody for a tie (C5)
	discard []core7.Color  // the loser's discard, if any (C8)
}

// NewModel starts a match, before hands are chosen. It returns [core7.ErrCycle] for an unknown cycle.
func NewModel(r core7.Rules) (*Model, error) {
	if r.Cycle != core7.RedGreenBlue && r.Cycle != core7.RedBlueGreen { // C2
		return nil, core7.ErrCycle
	}
	return &Model{rules: r}, nil
}

// Clone returns a deep copy of the model.
func (m *Model) Clone() *Model {
	if m == nil {
		return nil
	}
	c := *m
	for seat := range 2 {
		c.hands[seat] = slices.Clone(m.hands[seat])
		c.locked[seat] = slices.Clone(m.locked[seat])
	}
	c.log = slices.Clone(m.log)
	for i := range c.log {
		c.log[i].discard = slices.Clone(m.log[i].discard)
	}
	return &c
}

// Over reports whether the match has ended.
func (m *Model) Over() bool { return m == nil || m.result.By != 0 }

// Result returns the result and reports whether the match is over.
func (m *Model) Result() (core7.Result, bool) {
	if m == nil {
		return core7.Result{}, false
	}
	return m.result, m.Over()
}

// Notation returns the position as text, in the form of [core7.State.Notation].
func (m *Model) Notation() string {
	if m == nil {
		return ""
	}
	rules := "RGB"
	if m.rules.Cycle == core7.RedBlueGreen {
		rules = "RBG"
	}
	if m.rules.FewerGrays {
		rules += ",fewergrays"
	}
	var rounds []string
	for _, round := range m.log {
		text := letters(round.played[:])
		if len(round.discard) > 0 {
			text += ":" + letters(round.discard)
		}
		rounds = append(rounds, text)
	}
	if len(rounds) == 0 {
		rounds = []string{"-"}
	}
	return "core7/1 " + rules + " " + letters(m.hands[0]) + "/" + letters(m.hands[1]) + " " +
		letters(m.locked[0]) + "/" + letters(m.locked[1]) + " " + strings.Join(rounds, ",")
}

// letters formats colors as letters, or - for an empty list.
func letters(list []core7.Color) string {
	if len(list) == 0 {
		return "-"
	}
	letter := [...]byte{core7.Red: 'R', core7.Green: 'G', core7.Blue: 'B', core7.Gray: 'X'}
	var text []byte
	for _, color := range list {
		text = append(text, letter[color])
	}
	return string(text)
}

// colors lists the four colors in canonical order (C1).
var colors = []core7.Color{core7.Red, core7.Green, core7.Blue, core7.Gray}

// beats reports whether color a beats color b (C2). Gray neither beats nor is beaten (C5).
func (m *Model) beats(a, b core7.Color) bool {
	const red, green, blue = core7.Red, core7.Green, core7.Blue
	pairs := [][2]core7.Color{{red, green}, {green, blue}, {blue, red}} // the default cycle
	if m.rules.Cycle == core7.RedBlueGreen {
		pairs = [][2]core7.Color{{green, red}, {blue, green}, {red, blue}} // the reversed cycle
	}
	return slices.Contains(pairs, [2]core7.Color{a, b})
}

// Legal returns a seat's legal actions, or none if it may not act. Hands are sorted by notation, in the letter order R,
// G, B, X, and cards in the order red, green, blue, gray.
func (m *Model) Legal(seat cards.Seat) []core7.Action {
	var list []core7.Action
	switch {
	case seat != 0 && seat != 1: // C1: there are two seats
	case m.Over(): // C10, C11, C12: nothing is played after the end
	case !m.chosen[seat]: // C3: any seven cards
		for _, hand := range allHands {
			list = append(list, core7.Choose(seat, core7.HandOf(hand...)))
		}
	case !m.chosen[1-seat]: // C3: a choice is final, and no round starts before both have chosen
	case m.owes[seat]: // C8: one more card
		for _, color := range colors {
			if slices.Contains(m.hands[seat], color) {
				list = append(list, core7.Discard(seat, color))
			}
		}
	case m.owes[1-seat]: // C8: the loser must discard before the next round
	case len(m.locked[seat]) > 0: // C4: a lock is final
	default: // C4: any card of the hand
		for _, color := range colors {
			if slices.Contains(m.hands[seat], color) {
				list = append(list, core7.Lock(seat, color))
			}
		}
	}
	return list
}

// allHands lists the hands that a seat can choose (C3).
var allHands = handsFrom(nil)

// handsFrom lists all seven-card hands that begin with start (C3). Cards are added in color order, so each hand appears
// once.
func handsFrom(start []core7.Color) [][]core7.Color {
	if len(start) == 7 {
		return [][]core7.Color{start}
	}
	var list [][]core7.Color
	for _, color := range colors {
		if len(start) == 0 || color >= start[len(start)-1] {
			list = append(list, handsFrom(append(slices.Clone(start), color))...)
		}
	}
	return list
}

// Apply applies an action and reports whether it was legal. An illegal action changes nothing.
func (m *Model) Apply(a core7.Action) bool {
	seat := a.Seat()
	if !slices.Contains(m.Legal(seat), a) {
		return false
	}
	switch a.Kind() {
	case core7.KindChoose: // C3
		m.chosen[seat] = true
		m.grays[seat] = a.Hand().Count(core7.Gray)
		for _, color := range colors {
			for range a.Hand().Count(color) {
				m.hands[seat] = append(m.hands[seat], color)
			}
		}
	case core7.KindLock: // C4: the card stays in the hand, hidden, until both have locked
		m.locked[seat] = []core7.Color{a.Color()}
		if len(m.locked[0]) > 0 && len(m.locked[1]) > 0 {
			m.reveal()
		}
	case core7.KindDiscard: // C8: then the round is complete
		m.removeCard(seat, a.Color())
		m.log[len(m.log)-1].discard = []core7.Color{a.Color()}
		m.owes[seat] = false
		m.roundComplete()
	}
	return true
}

// removeCard removes one card of the color from a seat's hand.
func (m *Model) removeCard(seat cards.Seat, color core7.Color) {
	i := slices.Index(m.hands[seat], color)
	m.hands[seat] = slices.Delete(m.hands[seat], i, i+1)
}

// reveal reveals both locked cards at once (C4).
func (m *Model) reveal() {
	first, second := m.locked[0][0], m.locked[1][0]
	m.locked[0], m.locked[1] = nil, nil
	winner := cards.Nobody // C5: same color, or any gray: a tie
	if m.beats(first, second) {
		winner = 0 // C5
	}
	if m.beats(second, first) {
		winner = 1 // C5
	}
	// C6 to C9: both cards move from the hands to the pile
	m.removeCard(0, first)
	m.removeCard(1, second)
	m.log = append(m.log, modelRound{played: [2]core7.Color{first, second}, winner: winner})

	if winner == cards.Nobody {
		m.roundComplete() // C9: only the played cards
		return
	}
	if m.roundWins(winner) == 3 {
		m.end(winner, core7.C10) // C10: the match ends immediately, without a discard
		return
	}
	loser := 1 - winner
	if len(m.hands[loser]) > 0 {
		m.owes[loser] = true // C8
		return
	}
	m.roundComplete() // C8: nothing to discard
}

// roundWins counts the Round Wins of a seat: one for each round won (C7).
func (m *Model) roundWins(seat cards.Seat) int {
	n := 0
	for _, round := range m.log {
		if round.winner == seat {
			n++
		}
	}
	return n
}

// roundComplete runs after a round and its discard, and ends the match if it is decided.
func (m *Model) roundComplete() {
	left0, left1 := len(m.hands[0]), len(m.hands[1])
	if left0 > 0 && left1 == 0 {
		m.end(0, core7.C11) // C11: the seat with cards left wins
	}
	if left1 > 0 && left0 == 0 {
		m.end(1, core7.C11) // C11
	}
	if left0 == 0 && left1 == 0 {
		m.tiebreak() // C12
	}
}

// tiebreak decides a match in which nobody has cards (C12).
func (m *Model) tiebreak() {
	final := m.log[len(m.log)-1]
	if final.winner != cards.Nobody {
		m.end(final.winner, core7.C13) // C13: the final round had a winner
		return
	}
	if final.played[0] != core7.Gray && final.played[1] == core7.Gray {
		m.end(0, core7.C14) // C14: Final Gray, the colored card wins
		return
	}
	if final.played[1] != core7.Gray && final.played[0] == core7.Gray {
		m.end(1, core7.C14) // C14
		return
	}
	for i := len(m.log) - 1; i >= 0; i-- { // C15: newest to oldest
		if m.log[i].winner != cards.Nobody { // C15: skipping ties
			m.end(m.log[i].winner, core7.C15)
			return
		}
	}
	if m.rules.FewerGrays && m.grays[0] < m.grays[1] {
		m.end(0, core7.C15) // C15: no round was decisive, and the seat chose fewer grays
		return
	}
	if m.rules.FewerGrays && m.grays[1] < m.grays[0] {
		m.end(1, core7.C15) // C15
		return
	}
	m.end(cards.Nobody, core7.C16) // C16: every round was a tie
}

// end ends the match.
func (m *Model) end(winner cards.Seat, by core7.Clause) {
	m.result = core7.Result{Winner: winner, By: by, Wins: [2]int{m.roundWins(0), m.roundWins(1)}}
}
