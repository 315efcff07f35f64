package core7_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/core7/core7test"
)

// Each test is named after the clause that it checks; README.md has the index. Positions and actions are written in
// notation (see core7.ParseState), so that a test can be compared directly with the rules. X is gray. Unless a test is
// about the cycle, red beats green, green beats blue, and blue beats red.

// requireEnd asserts that the match has ended with the given result.
func requireEnd(t testing.TB, s core7.State, winner cards.Seat, by core7.Clause, wins0, wins1 int) {
	t.Helper()
	result, over := s.Result()
	require.True(t, over, "the match is not over: %v", s.Notation())
	require.Equal(t, core7.Result{Winner: winner, By: by, Wins: [2]int{wins0, wins1}}, result, s.Notation())
	if winner != cards.Nobody {
		require.Equal(t, []int{1, 2, 0}, []int{result.Standing(winner), result.Standing(1 - winner), result.Standing(2)})
	}
	require.Equal(t, core7.Over, s.Phase())
	require.Zero(t, s.Pending())
}

// requirePending asserts that the match is in the given phase, with exactly the given seats pending.
func requirePending(t testing.TB, s core7.State, phase core7.Phase, pending ...cards.Seat) {
	t.Helper()
	_, over := s.Result()
	require.False(t, over, "the match is over: %v", s.Notation())
	require.Equal(t, phase, s.Phase(), s.Notation())
	require.Equal(t, cards.SeatsOf(pending...), s.Pending(), s.Notation())
}

// ---- C1

func TestC1_TwoSeats(t *testing.T) {
	s := newState(t)
	require.Equal(t, 2, core7.NumSeats)
	requirePending(t, s, core7.Choosing, 0, 1)

	hand := parseHand(t, "RRGGBBX")
	locking := parseState(t, "core7/1 RGB RRGGBBX/RRGGBBX -/- -")
	for n := -128; n <= 127; n++ {
		seat := cards.Seat(n)
		if n == 0 || n == 1 {
			require.NoError(t, s.Check(core7.Choose(seat, hand)))
			require.NoError(t, locking.Check(core7.Lock(seat, core7.Red)))
			continue
		}
		require.Equal(t, core7.ErrSeat, s.Check(core7.Choose(seat, hand)), "seat %d", n)
		require.Equal(t, core7.ErrSeat, locking.Check(core7.Lock(seat, core7.Red)), "seat %d", n)
		require.Empty(t, legalStrings(s, seat), "seat %d", n)
		require.Empty(t, legalStrings(locking, seat), "seat %d", n)
		v := locking.View(0)
		require.Zero(t, locking.Hand(seat).Len()+int(locking.Lock(seat))+locking.Wins(seat)+v.Wins(seat)+v.Count(seat))
		require.False(t, v.Chosen(seat) || v.Locked(seat))
	}
}

func TestC1_FourColors(t *testing.T) {
	s := parseState(t, "core7/1 RGB RRGGBBX/RRGGBBX -/- -")
	names := map[core7.Color]string{1: "red", 2: "green", 3: "blue", 4: "gray"}
	for n := range 256 {
		c := core7.Color(n)
		name, ok := names[c]
		require.Equal(t, ok, c.Valid(), "color %d", n)
		if !ok {
			require.Equal(t, core7.ErrColor, s.Check(core7.Lock(0, c)), "color %d", n)
			continue
		}
		require.Equal(t, name, c.String())
		require.NoError(t, s.Check(core7.Lock(0, c)))
	}
	one := core7.HandOf(core7.Gray, core7.Red, core7.Green, core7.Red)
	other := core7.HandOf(core7.Red, core7.Red, core7.Gray, core7.Green)
	require.Equal(t, one, other, "hands are unordered")
}

// ---- C2

// requireBeats asserts that the first color beats the second in exactly the given pairs.
func requireBeats(t *testing.T, r core7.Rules, winning ...string) {
	t.Helper()
	for _, a := range allColors {
		for _, b := range allColors {
			pair := string([]byte{a.Letter(), b.Letter()})
			require.Equal(t, slices.Contains(winning, pair), r.Beats(a, b), "%v: %v", r.Cycle, pair)
		}
	}
}

func TestC2_DefaultCycle(t *testing.T) {
	require.Equal(t, core7.Rules{}, core7.Default())
	requireBeats(t, core7.Default(), "RG", "GB", "BR")
}

func TestC2_OtherCycle(t *testing.T) {
	requireBeats(t, core7.Rules{Cycle: core7.RedBlueGreen}, "RB", "BG", "GR")
	for n := 2; n < 256; n++ { // no other cycle is valid
		s, err := core7.New(core7.Rules{Cycle: core7.Cycle(n)})
		require.Equal(t, core7.ErrCycle, err, "cycle %d", n)
		require.Equal(t, core7.State{}, s)
	}
}

// ---- C3

func TestC3_SevenOfAnyMix(t *testing.T) {
	s := newState(t)
	for seat := range cards.Seat(2) {
		list := s.AppendLegal(nil, seat)
		require.Len(t, list, 120)
		require.Equal(t, new(core7test.Model).Legal(seat), list)
		for _, a := range list {
			next, err := s.Next(a)
			require.NoError(t, err, "%v", a)
			require.Equal(t, a.Hand(), next.Hand(seat), "the hand must be exactly the one chosen")
			require.Equal(t, a.Hand(), next.View(seat).Hand(), "its owner sees it from the start")
		}
		for _, hand := range []string{"-", "RRGGBB", "RRGGBBXX"} {
			require.Equal(t, core7.ErrHandSize, s.Check(core7.Choose(seat, parseHand(t, hand))))
		}
	}
}

func TestC3_InEitherOrder(t *testing.T) {
	s := newState(t)
	one, other := afterActions(t, s, "0:choose=RRRGGBX"), afterActions(t, s, "1:choose=GBBBXXX")
	requirePending(t, one, core7.Choosing, 1)
	requirePending(t, other, core7.Choosing, 0)
	require.Equal(t, core7.ErrNotChosen, one.Check(core7.Lock(0, core7.Red)), "nobody locks before both have chosen")

	one, other = afterActions(t, one, "1:choose=GBBBXXX"), afterActions(t, other, "0:choose=RRRGGBX")
	require.Equal(t, one, other)
	requirePending(t, one, core7.Locking, 0, 1)
	require.Equal(t, "core7/1 RGB RRRGGBX/GBBBXXX -/- -", one.Notation())
}

// A second choice is rejected in every phase: while the opponent is choosing, during a round, and when a discard is
// due.
func TestC3_AChoiceIsFinal(t *testing.T) {
	one := afterActions(t, newState(t), "0:choose=RRRGGBX")
	locking := afterActions(t, one, "1:choose=GGGGGGG")
	due := afterActions(t, locking, "0:lock=R 1:lock=G")
	for _, s := range []core7.State{one, locking, due} {
		for _, hand := range []string{"RRRGGBX", "GGGGGGG"} {
			next, err := s.Next(core7.Choose(0, parseHand(t, hand)))
			require.Equal(t, core7.ErrChosen, err)
			require.Equal(t, s, next)
		}
	}
}

// ---- C4

func TestC4_InEitherOrder(t *testing.T) {
	s := parseState(t, "core7/1 RGB RRGGBBX/RRGGBBX -/- -")
	requirePending(t, s, core7.Locking, 0, 1)
	one, other := afterActions(t, s, "0:lock=R"), afterActions(t, s, "1:lock=G")
	requirePending(t, one, core7.Locking, 1)
	requirePending(t, other, core7.Locking, 0)
	require.Equal(t, afterActions(t, one, "1:lock=G"), afterActions(t, other, "0:lock=R"))
}

// A locked card stays in the hand until the reveal, and no other can be locked.
func TestC4_ALockIsFinal(t *testing.T) {
	for _, text := range []string{"core7/1 RGB RRGGBBX/RRGGBBX -/- -", "core7/1 RGB R/G -/- XX,XX,XX,XX,XX,XX"} {
		before := parseState(t, text)
		s := afterActions(t, before, "0:lock=R")
		for _, c := range allColors {
			next, err := s.Next(core7.Lock(0, c))
			require.Equal(t, core7.ErrLocked, err)
			require.Equal(t, s, next)
		}
		require.Equal(t, core7.Red, s.Lock(0))
		require.Equal(t, before.Hand(0), s.Hand(0))
		require.Equal(t, before.Hand(0).Len(), s.View(1).Count(0))
		require.Equal(t, roundsOf(before), roundsOf(s))
		require.Empty(t, legalStrings(s, 0))
	}
}

func TestC4_OnlyAHeldCard(t *testing.T) {
	s := parseState(t, "core7/1 RGB RRRRBBX/GGGGGGG -/- -")
	require.Equal(t, core7.ErrNotHeld, s.Check(core7.Lock(0, core7.Green)), "only seat 1 holds green")
	require.Equal(t, core7.ErrNotHeld, s.Check(core7.Lock(1, core7.Red)))
	require.Equal(t, []string{"0:lock=R", "0:lock=B", "0:lock=X"}, legalStrings(s, 0))
	require.Equal(t, []string{"1:lock=G"}, legalStrings(s, 1))
}

func TestC4_BothAreRevealedAtOnce(t *testing.T) {
	s := parseState(t, "core7/1 RGB RRGGBBX/RRGGBBX -/- -")
	one, events := applyActions(t, s, "1:lock=G")
	require.Equal(t, []string{"1:locked"}, observationStrings(events, 0))
	require.Empty(t, roundsOf(one))

	both, events := applyActions(t, one, "0:lock=R")
	require.Equal(t, []string{"0:locked=R", "revealed=RG"}, observationStrings(events, 0))
	require.Equal(t, []string{"0:locked", "revealed=RG"}, observationStrings(events, 1))
	require.Equal(t, "core7/1 RGB RGGBBX/RRGBBX -/- RG", both.Notation())
}

// ---- C5

// Each outcome table has a row for seat 0's color and a column for seat 1's, in the order R, G, B, X. An entry is the
// winner, or - for a tie.
func TestC5_AllPairs(t *testing.T) {
	outcomes := map[string][4]string{
		"RGB": {"-01-", "1-0-", "01--", "----"},
		"RBG": {"-10-", "0-1-", "10--", "----"},
	}
	for _, cycle := range []string{"RGB", "RBG"} {
		s := parseState(t, "core7/1 "+cycle+" RRGGBBX/RRGGBBX -/- -")
		for i, a := range allColors {
			for j, b := range allColors {
				next := afterActions(t, s, fmt.Sprintf("0:lock=%c 1:lock=%c", a.Letter(), b.Letter()))
				want := map[byte]cards.Seat{'0': 0, '1': 1, '-': cards.Nobody}[outcomes[cycle][i][j]]
				require.Equal(t, want, roundsOf(next)[0].Winner, "%v: %v against %v", cycle, a, b)
				for seat := range cards.Seat(2) {
					require.Equal(t, want == seat, next.Wins(seat) == 1, "%v: %v against %v", cycle, a, b)
				}
				require.Equal(t, want == cards.Nobody, next.Phase() == core7.Locking, "%v: %v against %v", cycle, a, b)
			}
		}
	}
}

// ---- C6

// The pile records each round's cards by seat, along with its discard (C8).
func TestC6_PlayedCardsMoveToThePile(t *testing.T) {
	s := parseState(t, "core7/1 RGB RRGGBBX/RRGGBBX -/- -")
	s = afterActions(t, s, "0:lock=X 1:lock=B 0:lock=G 1:lock=R 0:discard=B")
	require.Equal(t, "core7/1 RGB RRGB/RGGBX -/- XB,GR:B", s.Notation())
	require.Equal(t, []core7.Round{
		{Played: [2]core7.Color{core7.Gray, core7.Blue}, Winner: cards.Nobody},
		{Played: [2]core7.Color{core7.Green, core7.Red}, Winner: 1, Discarded: core7.Blue},
	}, roundsOf(s))
	require.Equal(t, roundsOf(s), slices.Collect(s.View(cards.Spectator).Rounds()), "face up")
}

// ---- C7

func TestC7_TheWinnerScoresAtTheReveal(t *testing.T) {
	s := parseState(t, "core7/1 RGB RRGGBBX/RRGGBBX -/- -")
	first := afterActions(t, s, "0:lock=R 1:lock=G")
	requirePending(t, first, core7.Discarding, 1)
	require.Equal(t, []int{1, 0}, []int{first.Wins(0), first.Wins(1)}, "before the discard")

	second := afterActions(t, first, "1:discard=X 0:lock=G 1:lock=R")
	require.Equal(t, []int{1, 1}, []int{second.Wins(0), second.Wins(1)})
}

func TestC7_TheWinnerLosesOnlyThePlayedCard(t *testing.T) {
	s := afterActions(t, parseState(t, "core7/1 RGB RRGGBBX/RRGGBBX -/- -"), "0:lock=R 1:lock=G")
	require.Equal(t, "RGGBBX", s.Hand(0).String())
	require.Empty(t, legalStrings(s, 0))
	for _, c := range allColors {
		require.Equal(t, core7.ErrWinner, s.Check(core7.Discard(0, c)))
	}
	require.Equal(t, "RGGBBX", afterActions(t, s, "1:discard=G").Hand(0).String())
}

// ---- C8

func TestC8_TheLoserDiscardsOneMore(t *testing.T) {
	s := afterActions(t, parseState(t, "core7/1 RGB RRGGGGX/RRGGGGX -/- -"), "0:lock=R 1:lock=G")
	requirePending(t, s, core7.Discarding, 1)
	require.Equal(t, []string{"1:discard=R", "1:discard=G", "1:discard=X"}, legalStrings(s, 1), "any held color may be discarded")
	require.Equal(t, core7.ErrNotHeld, s.Check(core7.Discard(1, core7.Blue)), "the discard must come from the hand")
	for _, seat := range []cards.Seat{0, 1} {
		require.Equal(t, core7.ErrDiscardDue, s.Check(core7.Lock(seat, core7.Red)), "the next round waits for the discard")
	}
	next, events := applyActions(t, s, "1:discard=X")
	require.Equal(t, "core7/1 RGB RGGGGX/RRGGG -/- RG:X", next.Notation())
	require.Equal(t, []string{"1:discarded=X"}, observationStrings(events, cards.Spectator), "face up")
	requirePending(t, next, core7.Locking, 0, 1)
	require.Equal(t, core7.ErrNoDiscard, next.Check(core7.Discard(1, core7.Red)), "one card, not two")
}

// A loser without cards has nothing to discard: the round is complete at once.
func TestC8_AnEmptyHandDiscardsNothing(t *testing.T) {
	s := afterActions(t, parseState(t, "core7/1 RGB G/RX -/- XX,XX,XX,XX,GR:B"), "0:lock=G 1:lock=R")
	require.Equal(t, "core7/1 RGB -/X -/- XX,XX,XX,XX,GR:B,GR", s.Notation())
	requireEnd(t, s, 1, core7.C11, 0, 2)
	s = afterActions(t, parseState(t, "core7/1 RGB R/G -/- RG:X,GR:X,XX,XX,XX"), "0:lock=R 1:lock=G")
	requireEnd(t, s, 0, core7.C13, 2, 1)
}

// The loser must discard explicitly even if it holds only one card or one color.
func TestC8_ASingleChoiceIsStillAnAction(t *testing.T) {
	for text, only := range map[string]string{
		"core7/1 RGB RX/GB -/- XX,XX,XX,XX,XX": "1:discard=B", "core7/1 RGB RRRRRRR/GGGGGGG -/- -": "1:discard=G",
	} {
		s := afterActions(t, parseState(t, text), "0:lock=R 1:lock=G")
		requirePending(t, s, core7.Discarding, 1)
		require.Equal(t, []string{only}, legalStrings(s, 1))
	}
}

// ---- C9

func TestC9_ATieCostsThePlayedCardsOnly(t *testing.T) {
	for _, pair := range []string{"RR", "GG", "BB", "XX", "RX", "GX", "BX"} {
		s := parseState(t, "core7/1 RGB RRGGBBX/RRGGBBX -/- -")
		s = afterActions(t, s, fmt.Sprintf("0:lock=%c 1:lock=%c", pair[0], pair[1]))
		requirePending(t, s, core7.Locking, 0, 1)
		require.Equal(t, []int{6, 6, 0, 0}, []int{s.Hand(0).Len(), s.Hand(1).Len(), s.Wins(0), s.Wins(1)}, pair)
		require.Equal(t, core7.ErrNoDiscard, s.Check(core7.Discard(0, core7.Red)), pair)
	}
}

// ---- C10

// The third Round Win ends the match at once, however many the other has won, and the loser discards nothing.
func TestC10_TheThirdWinEndsAtOnce(t *testing.T) {
	s, events := applyActions(t, parseState(t, "core7/1 RGB RXXXX/GXX -/- RG:X,RG:X"), "0:lock=R 1:lock=G")
	requireEnd(t, s, 0, core7.C10, 3, 0)
	require.Equal(t, "core7/1 RGB XXXX/XX -/- RG:X,RG:X,RG", s.Notation())
	require.Equal(t, []string{"0:locked", "1:locked", "revealed=RG", "ended=C10"}, observationStrings(events, cards.Spectator))
	require.Equal(t, core7.ErrOver, s.Check(core7.Discard(1, core7.Gray)))

	s = afterActions(t, parseState(t, "core7/1 RGB RXX/GX -/- RG:X,RG:X,GR:X"), "0:lock=R 1:lock=G")
	requireEnd(t, s, 0, core7.C10, 3, 1)

	s = afterActions(t, parseState(t, "core7/1 RGB RXXXX/GXXX -/- RG:X,XX"), "0:lock=R 1:lock=G 1:discard=X")
	requirePending(t, s, core7.Locking, 0, 1) // two wins and a tie are not enough
}

// Three wins take precedence over C11 (one empty hand) and over the tiebreak (two empty hands).
func TestC10_IsCheckedFirst(t *testing.T) {
	s := afterActions(t, parseState(t, "core7/1 RGB RXX/G -/- RG:X,RG:X,XX,XX"), "0:lock=R 1:lock=G")
	require.Zero(t, s.Hand(1).Len())
	requireEnd(t, s, 0, core7.C10, 3, 0)

	s = afterActions(t, parseState(t, "core7/1 RGB R/G -/- RG:X,RG:X,GR:X,GR:X"), "0:lock=R 1:lock=G")
	require.Zero(t, s.Hand(0).Len()+s.Hand(1).Len())
	requireEnd(t, s, 0, core7.C10, 3, 2)
}

// ---- C11

func TestC11_TheSeatWithCardsWins(t *testing.T) {
	for _, c := range []struct {
		why, text, actions string
		wins               [2]int
	}{
		{"seat 0 ties with its last card", "core7/1 RGB R/RG -/- XX,XX,XX,XX,GR:B", "0:lock=R 1:lock=R", [2]int{0, 1}},
		{"seat 0 loses with its last card", "core7/1 RGB G/RX -/- XX,XX,XX,XX,GR:B", "0:lock=G 1:lock=R", [2]int{0, 2}},
		{"seat 0 discards its last card", "core7/1 RGB GB/RXX -/- XX,XX,XX,GR:B", "0:lock=G 1:lock=R 0:discard=B", [2]int{0, 2}},
		{"seat 0 wins a round with its last card", "core7/1 RGB R/GBX -/- XX,XX,GR:X,GR:X", "0:lock=R 1:lock=G 1:discard=B", [2]int{1, 2}},
	} {
		requireEnd(t, afterActions(t, parseState(t, c.text), c.actions), 1, core7.C11, c.wins[0], c.wins[1])
	}
	s := afterActions(t, parseState(t, "core7/1 RGB RX/RGB -/- XX,XX,XX,GR:B"), "0:lock=R 1:lock=R")
	requirePending(t, s, core7.Locking, 0, 1) // both have cards
}

// Empty hands are checked only after the discard. Here seat 0 wins a round with its last card, the discard empties seat
// 1's hand too, and C13 awards the match to the winner of the round.
func TestC11_IsCheckedAfterTheDiscard(t *testing.T) {
	s := afterActions(t, parseState(t, "core7/1 RGB R/GB -/- RG:X,GR:X,GR:X,XX"), "0:lock=R 1:lock=G")
	require.Equal(t, []int{0, 1}, []int{s.Hand(0).Len(), s.Hand(1).Len()})
	requirePending(t, s, core7.Discarding, 1)
	requireEnd(t, afterActions(t, s, "1:discard=B"), 0, core7.C13, 2, 2)
}

// ---- C12

// When both hands are empty and several of C13 to C16 could apply, the first one decides.
func TestC12_TheOrderOfTheTiebreak(t *testing.T) {
	for _, c := range []struct {
		text, last string
		winner     cards.Seat
		by         core7.Clause
		wins       [2]int
	}{
		// The final round has a winner (C13), although the previous decisive round went to seat 1.
		{"core7/1 RGB R/G -/- RG:X,GR:X,XX,XX,XX", "RG", 0, core7.C13, [2]int{2, 1}},
		// Final Gray (C14), although C15 would select seat 1 in the first case and C16 a draw in the second.
		{"core7/1 RGB R/X -/- RG:X,GR:X,XX,XX,XX", "RX", 0, core7.C14, [2]int{1, 1}},
		{"core7/1 RGB R/X -/- XX,XX,XX,XX,XX,XX", "RX", 0, core7.C14, [2]int{0, 0}},
		// The final round is a tie, so the last decisive round counts (C15).
		{"core7/1 RGB R/R -/- RG:X,GR:X,XX,XX,XX", "RR", 1, core7.C15, [2]int{1, 1}},
		// No round had a winner.
		{"core7/1 RGB R/R -/- XX,XX,XX,XX,XX,XX", "RR", cards.Nobody, core7.C16, [2]int{0, 0}},
	} {
		s := afterActions(t, parseState(t, c.text), fmt.Sprintf("0:lock=%c 1:lock=%c", c.last[0], c.last[1]))
		requireEnd(t, s, c.winner, c.by, c.wins[0], c.wins[1])
	}
}

// ---- C13

func TestC13_TheFinalColorWinnerWins(t *testing.T) {
	for before, wins := range map[string]int{
		"XX,XX,XX,XX,XX,XX": 0, "RG:X,GR:X,XX,XX,XX": 1, "GR:X,RG:X,XX,XX,XX": 1,
	} {
		s := afterActions(t, parseState(t, "core7/1 RGB R/G -/- "+before), "0:lock=R 1:lock=G")
		requireEnd(t, s, 0, core7.C13, wins+1, wins)
	}
}

// ---- C14

// If exactly one final card is gray, the other seat wins the match. The round itself is still a tie and scores no Round
// Win, even where that would be the third.
func TestC14_FinalGrayLoses(t *testing.T) {
	for before, wins := range map[string]int{
		"XX,XX,XX,XX,XX,XX": 0, "RG:X,GR:X,XX,XX,XX": 1, "GR:X,RG:X,XX,XX,XX": 1, "RG:X,RG:X,GR:X,GR:X": 2,
	} {
		s := afterActions(t, parseState(t, "core7/1 RGB R/X -/- "+before), "0:lock=R 1:lock=X")
		requireEnd(t, s, 0, core7.C14, wins, wins)
		require.Equal(t, cards.Nobody, roundsOf(s)[s.NumRounds()-1].Winner)
	}
}

// Final Gray applies only if both seats play their last card. Otherwise gray is an ordinary tie.
func TestC14_OnlyForTheLastCardOfBoth(t *testing.T) {
	s := afterActions(t, parseState(t, "core7/1 RGB R/GX -/- XX,XX,XX,XX,GR:B"), "0:lock=R 1:lock=X")
	requireEnd(t, s, 1, core7.C11, 0, 1)
	s = afterActions(t, parseState(t, "core7/1 RGB RX/GX -/- XX,XX,XX,XX,XX"), "0:lock=R 1:lock=X")
	requirePending(t, s, core7.Locking, 0, 1)
}

// ---- C15

// If both final cards have the same color, including gray, the most recent round that was not a tie decides.
func TestC15_TheNewestDecisiveRoundDecides(t *testing.T) {
	for _, c := range []string{"R", "X"} {
		for _, before := range []struct {
			pile   string
			winner cards.Seat
			wins   int
		}{
			{"RG:X,GR:X,XX,XX,XX", 1, 1},
			{"RG:X,XX,RX,GR:X,GX", 1, 1},
			{"XX,GR:X,XX,XX,RG:X", 0, 1},
			{"RG:X,RG:X,GR:X,GR:X", 1, 2},
			{"RG:X,GR:X,GR:X,RG:X", 0, 2},
		} {
			s := parseState(t, "core7/1 RGB "+c+"/"+c+" -/- "+before.pile)
			s = afterActions(t, s, "0:lock="+c+" 1:lock="+c)
			requireEnd(t, s, before.winner, core7.C15, before.wins, before.wins)
		}
	}
}

// With FewerGrays, a match that would be a draw goes to the seat that chose fewer grays. Every other clause comes first.
func TestC15_FewerGraysWin(t *testing.T) {
	end := func(position, actions string) core7.State {
		return afterActions(t, parseState(t, "core7/1 "+position), actions)
	}
	requireEnd(t, end("RGB R/R -/- XR,XR,XR,XR,XR,XR", "0:lock=R 1:lock=R"), cards.Nobody, core7.C16, 0, 0)
	requireEnd(t, end("RGB,fewergrays R/R -/- XR,XR,XR,XR,XR,XR", "0:lock=R 1:lock=R"), 1, core7.C15, 0, 0)
	requireEnd(t, end("RGB,fewergrays X/X -/- RX,XX,XX,XX,XX,XX", "0:lock=X 1:lock=X"), 0, core7.C15, 0, 0)
	requireEnd(t, end("RGB,fewergrays R/R -/- XR,GX,BB,XX,XX,XX", "0:lock=R 1:lock=R"), cards.Nobody, core7.C16, 0, 0)
	requireEnd(t, end("RGB,fewergrays R/X -/- XR,XR,XR,XR,XR,XR", "0:lock=R 1:lock=X"), 0, core7.C14, 0, 0)
	requireEnd(t, end("RGB,fewergrays R/R -/- GR:X,RG:R,XR,XR,XR", "0:lock=R 1:lock=R"), 0, core7.C15, 1, 1)
}

// ---- C16

// If every round is a tie, the match ends in a draw.
func TestC16_ADraw(t *testing.T) {
	for _, text := range []string{"core7/1 RGB R/R -/- XX,XX,XX,XX,XX,XX", "core7/1 RGB X/X -/- RR,GG,BB,XR,GX,XX"} {
		s := parseState(t, text)
		c := s.Hand(0).String()
		s, events := applyActions(t, s, "0:lock="+c+" 1:lock="+c)
		requireEnd(t, s, cards.Nobody, core7.C16, 0, 0)
		result, _ := s.Result()
		require.True(t, result.Draw())
		require.Equal(t, []int{1, 1}, []int{result.Standing(0), result.Standing(1)})
		require.Equal(t, "ended=C16", observationStrings(events, 0)[len(events)-1])
	}
}

// ---- C17

// Swapping the seats swaps the result. Rotating the colors along the cycle changes nothing, and swapping two of them
// selects the other cycle.
func TestC17_SwappingTheSeatsSwapsTheResult(t *testing.T) {
	for _, m := range wholeMatches {
		for _, y := range symmetries() {
			y.requireEquivalent(t, initialState(t, core7.Rules{Cycle: m.cycle}), parseActions(t, m.actions))
		}
	}
}

// The state depends only on the rules and the actions, not on player names, dates or other tags.
func TestC17_TagsDoNotAffectPlay(t *testing.T) {
	record := wholeMatches[0].record(t)
	anonymous, err := record.State()
	require.NoError(t, err)
	record.Tags = core7.Tags{
		Players: []string{"Guest", "Member"}, Date: "2026-11-30", Event: "Final",
		Extra: []cards.Tag{{Name: "Membership", Value: "gold"}, {Name: "Rarity", Value: "legendary"}},
	}
	named, err := record.State()
	require.NoError(t, err)
	require.Equal(t, anonymous, named)
}

// ---- C18

// Every seat sees the pile, the hand sizes, and which seats have chosen or locked. Only the owner sees a hand or a
// lock, even after the match ends.
func TestC18_InARound(t *testing.T) {
	for _, c := range []struct{ state, spectator, seat0, seat1 string }{
		{"RRGGBBX/- -/- -", "7/- -/- -", "RRGGBBX/- -/- -", "7/- -/- -"},
		{"RRGBXX/GBXXX R/- RG:X", "6/5 */- RG:X", "RRGBXX/5 R/- RG:X", "6/GBXXX */- RG:X"},
		{"BBXX/XX -/- RG:X,RG:X,RG", "4/2 -/- RG:X,RG:X,RG", "BBXX/2 -/- RG:X,RG:X,RG", "4/XX -/- RG:X,RG:X,RG"},
	} {
		s := parseState(t, "core7/1 RGB "+c.state)
		require.Equal(t, "core7/1 RGB "+c.spectator, s.View(cards.Spectator).String())
		require.Equal(t, "core7/1 RGB "+c.seat0, s.View(0).String())
		require.Equal(t, "core7/1 RGB "+c.seat1, s.View(1).String())
	}
}

// A seat that is not a player gets the spectator's views and observations.
func TestC18_UnknownSeatsAreSpectators(t *testing.T) {
	s := parseState(t, "core7/1 RGB RRGBXX/GBXXX R/- RG:X")
	record := wholeMatches[0].record(t)
	public, err := record.For(cards.Spectator)
	require.NoError(t, err)
	for n := -128; n <= 127; n++ {
		seat := cards.Seat(n)
		if seat == 0 || seat == 1 {
			continue
		}
		require.Equal(t, s.View(cards.Spectator), s.View(seat), "seat %d", n)
		transcript, err := record.For(seat)
		require.NoError(t, err)
		require.Equal(t, public, transcript, "seat %d", n)
	}
}

// Every seat observes all events in full, except for the opponent's hand and lock.
func TestC18_Observations(t *testing.T) {
	_, events := applyActions(t, newState(t),
		"0:choose=RRRGBXX 1:choose=RGGGBXX 1:lock=G 0:lock=R 1:discard=B 0:lock=R 1:lock=G 1:discard=X 0:lock=R 1:lock=G")
	public := []string{
		"0:chosen", "1:chosen", "1:locked", "0:locked", "revealed=RG", "1:discarded=B",
		"0:locked", "1:locked", "revealed=RG", "1:discarded=X", "0:locked", "1:locked", "revealed=RG", "ended=C10",
	}
	require.Equal(t, public, observationStrings(events, cards.Spectator))

	own := slices.Clone(public)
	own[0], own[3], own[6], own[10] = "0:chosen=RRRGBXX", "0:locked=R", "0:locked=R", "0:locked=R"
	require.Equal(t, own, observationStrings(events, 0))

	own = slices.Clone(public)
	own[1], own[2], own[7], own[11] = "1:chosen=RGGGBXX", "1:locked=G", "1:locked=G", "1:locked=G"
	require.Equal(t, own, observationStrings(events, 1))
}

// A transcript contains the seat's observations and its final view.
func TestC18_TheTranscript(t *testing.T) {
	record := wholeMatches[0].record(t)
	last, err := record.State()
	require.NoError(t, err)
	var events []core7.Event
	for step, err := range record.Replay() {
		require.NoError(t, err)
		events = append(events, step.Events...)
	}
	for _, viewer := range []cards.Seat{0, 1, cards.Spectator} {
		transcript, err := record.For(viewer)
		require.NoError(t, err)
		var texts []string
		for _, o := range transcript.Observations {
			texts = append(texts, o.String())
		}
		require.Equal(t, observationStrings(events, viewer), texts)
		require.Equal(t, last.View(viewer), transcript.View)
	}
}

// ---- C19

// Bots are outside this package and get only a View. Its legal actions are enough to play a match to the end.
func TestC19_AViewIsEnoughToPlay(t *testing.T) {
	s := newState(t)
	for s.Phase() != core7.Over {
		seat := s.Pending().First()
		offered := s.View(seat).AppendLegal(nil)
		require.NotEmpty(t, offered)
		next, err := s.Next(offered[len(offered)/2])
		require.NoError(t, err)
		s = next
	}
}

func TestStanding_UnfinishedMatch(t *testing.T) {
	start, err := core7.New(core7.Default())
	require.NoError(t, err)
	result, _ := start.Result()
	require.Equal(t, []int{0, 0}, []int{result.Standing(0), result.Standing(1)})
}
