package president_test

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/gametest/testdata/fulltest"
	"github.com/cardverse/rules/ai/gametest/testdata/optiontest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// These tests check the house rules, H1 to H6. Each position names the house rules in effect: in 3x1+last,reenter a
// pass lasts only until the next set.

func TestH1_TheHolderOfThe3OfClubsOpens(t *testing.T) {
	s := afterDeal(t, newState(t, "4x2+last,opener=3c"), "*/*/3c3d3h3s9d*/*")
	requireLead(t, s, 2)
	require.Equal(t, []string{"2:play=3c", "2:play=3c3d", "2:play=3c3h", "2:play=3c3s", "2:play=3c3d3h", "2:play=3c3d3s",
		"2:play=3c3h3s", "2:play=3c3d3h3s"}, legalStrings(s, 2))
	requireRejected(t, s, "2:play=3h", president.ErrOpening)
	requireRejected(t, s, "2:play=9d", president.ErrOpening)
	requireRejected(t, s, "0:play=4c", president.ErrTurn)
	require.True(t, afterActions(t, s, "2:play=3c3d3h3s").Reversed())
	require.Equal(t, "3 acts", roundStatus(afterActions(t, s, "2:play=3c3h")))
	require.Equal(t, parseSet(t, "3c"), s.View(0).Known(2), "the holder of the 3 of clubs is public")
	require.Equal(t, parseSet(t, "3c"), s.View(cards.Spectator).Known(2))

	s = afterActions(t, afterDeal(t, newState(t, "4x2+last,opener=3c,enders=3"), "*/*/3c3d3h3s9d*/*"), "2:play=3c")
	requireLead(t, s, 2)
	require.NoError(t, s.Check(parseAction(t, "2:play=9d")), "only the first set must contain the 3 of clubs")
}

func TestH1_OnlyTheFirstRound(t *testing.T) {
	s := afterDeal(t, afterRounds(t, "4x2+last,opener=3c,exchange=none", "2013"), "3c*/*/*/9s*")
	requireLead(t, s, 3)
	require.NoError(t, s.Check(parseAction(t, "3:play=9s")))
}

func TestH2_APassLastsUntilTheNextSet(t *testing.T) {
	const three, four = "3x1+last,reenter 5cRcRd/4c4d9h/6c6d7d 0", "4x1+last,reenter 5cRcRd/6c6d/7d/8c8d 0"
	s := requireStatus(t, three, "0:play=5c 1:pass 2:play=7d 0:pass", "1 acts")
	require.Equal(t, cards.SeatsOf(0), s.Passed())
	requireStatus(t, three, "0:play=5c 1:pass 2:play=7d 0:pass 1:play=9h 2:pass 0:pass", "1 leads")
	requireStatus(t, four, "0:play=5c 1:pass 2:play=7d 3:pass 0:pass", "1 acts places 2")
	requireStatus(t, four, "0:play=5c 1:pass 2:play=7d 3:pass 0:pass 1:pass", "3 leads places 2")
}

func TestH3_AnEqualSetMayFollow(t *testing.T) {
	for _, order := range []string{"", " r"} {
		s := requireStatus(t, "3x1+last,equal=answers 6c6d4c/6h6s4d/9c9d 0"+order, "0:play=6c6d 1:play=6h6s", "2 acts")
		require.Equal(t, order == "", s.Check(parseAction(t, "2:play=9c9d")) == nil)
	}
}

func TestH3_AnEqualSetSkipsTheNextSeat(t *testing.T) {
	const four = "4x1+last,equal=skips 5cRcRd/5d4c4d/6c6d/5h7c8c 0"
	requireStatus(t, four, "0:play=5c 1:play=5d", "3 acts skipped 2")
	requireStatus(t, four, "0:play=5c 1:play=5d 3:play=7c 0:pass 1:pass", "2 acts")
	requireStatus(t, four, "0:play=5c 1:play=5d 3:pass 0:pass", "1 leads")
	requireStatus(t, four, "0:play=5c 1:play=5d 3:play=5h", "1 acts skipped 0")
	requireStatus(t, four, "0:play=5c 1:play=5d 3:play=5h 1:pass 2:pass", "3 leads")

	const three = " 5c9cRcRd/4c4d9d/5d6c6d 0"
	requireStatus(t, "3x1+last,equal=skips"+three, "0:play=5c 1:pass 2:play=5d", "2 leads")
	requireStatus(t, "3x1+last,reenter,equal=skips"+three, "0:play=5c 1:pass 2:play=5d", "1 acts skipped 0")
	const out = "3x1+last,equal=skips 9cRc/9d/5d6c 0"
	requireStatus(t, out, "0:play=9c 1:play=9d", "0 acts skipped 2 places 1")
	requireStatus(t, out, "0:play=9c 1:play=9d 0:pass", "2 leads places 1")
}

func TestH3_Observations(t *testing.T) {
	_, events := applyActions(t, endgame(t, "3x1+last,equal=skips 5cRc/4c9d/5d6c 0"), "0:play=5c 1:pass 2:play=5d")
	require.Equal(t, []string{"0:played=5c", "1:passed", "2:played=5d", "0:skipped", "2:trick_ended>2"}, observationStrings(events, 1))
}

func TestH4_SomeRanksEndTheTrick(t *testing.T) {
	const eights = "3x1+last,enders=8 9s4c4d/8c8d8h8s5c/6c6d7c7d 0"
	requireRejected(t, afterActions(t, endgame(t, eights), "0:play=9s"), "1:play=8s", president.ErrTooLow)
	requireStatus(t, eights+" r", "0:play=9s 1:play=8s", "1 leads")
	s := requireStatus(t, "3x1+last,enders=8 9s4c4d/8c8d8h8s5c/6c6d7c7d 1", "1:play=8c8d8h8s", "1 leads")
	require.True(t, s.Reversed())

	s = requireStatus(t, "3x1+last,equal=skips,enders=2 5cRc2d/4c4d/2c6d 0", "0:play=5c 1:pass 2:play=2c", "2 leads")
	requireRejected(t, s, "0:play=2d", president.ErrTurn)
	requireStatus(t, "4x1+last,enders=2 5c2h/4c4d/7c6d/8c8d 0", "0:play=5c 1:pass 2:play=7c 3:pass 0:play=2h", "1 leads places 0")
}

func TestH4_Observations(t *testing.T) {
	_, events := applyActions(t, endgame(t, "3x1+last,enders=2 2cRc/4c9d/5d6c 0"), "0:play=2c 0:play=Rc 1:pass 2:pass")
	require.Equal(t, []string{"0:played=2c", "0:trick_ended=2c>0", "0:played=Rc", "0:went_out=1", "1:passed", "2:passed",
		"0:trick_ended>1"}, observationStrings(events, 1))
}

func TestH5_GoingOutOnTheHighestRank(t *testing.T) {
	s := requireStatus(t, "4x2+last,penalty 2c/9d4c/2d4d/5c5d 0", "0:play=2c", "1 acts places ...0")
	s = afterActions(t, s, "1:pass 2:pass 3:pass 1:play=4c 2:pass 3:pass 1:play=9d")
	require.Equal(t, "2 acts places 1..0", roundStatus(s))
	s = afterActions(t, s, "2:pass 3:pass 2:play=4d 3:pass 2:play=2d")
	requireRoundEnd(t, s, "1320")
	require.Equal(t, []int{1, 4, 2, 3}, []int{s.Points(0), s.Points(1), s.Points(2), s.Points(3)})
	s, events := applyDeal(t, s, suitPerSeat)
	require.Equal(t, []string{"0:gave(2)>1", "2:gave(1)>3"}, observationStrings(events, cards.Spectator)[4:])
	requireLead(t, afterActions(t, s, "1:return=3d4d 3:return=3s"), 0)

	requireRoundEnd(t, afterActions(t, endgame(t, "4x1+last,penalty -/-/2s/5c5d 2 01"), "2:play=2s"), "0132")
	requireRoundEnd(t, afterActions(t, endgame(t, "3x1+last,penalty 2c/2d/5c5d 0"), "0:play=2c 1:pass 2:pass 1:play=2d"), "210")
}

func TestH5_UsesTheCurrentOrder(t *testing.T) {
	for _, c := range []struct{ hand, order, places string }{
		{"2c", "", "...0"}, {"2c2d2h2s", "", "...0"}, {"3c", "", "0"}, {"3c3d3h3s", "", "0"}, {"Ac", "", "0"},
		{"2c", " r", "0"}, {"2c2d2h2s", " r", "0"}, {"3c", " r", "...0"}, {"3c3d3h3s", " r", "...0"},
	} {
		requireStatus(t, "4x1+last,penalty "+c.hand+"/4c9d/5d6c/8c8d 0"+c.order, "0:play="+c.hand, "1 acts places "+c.places)
	}
	const enders = "4x1+last,enders=2,penalty "
	requireStatus(t, enders+"2h/4c9d/5d6c/8c8d 0 r", "0:play=2h", "1 leads places ...0")
	requireStatus(t, enders+"3h/4c9d/5d6c/8c8d 0 r", "0:play=3h", "1 acts places ...0")

	_, events := applyActions(t, endgame(t, "3x1+last,enders=2,penalty -/2c/5c5d 1 0"), "1:play=2c")
	require.Equal(t, []string{"1:played=2c", "1:went_out=3", "round_ended=021", "ended"}, observationStrings(events, 0),
		"the end of the round produces no TrickEnded event")
}

func TestH6_OneCard(t *testing.T) {
	s, events := applyDeal(t, afterRounds(t, "4x2+last,exchange=one", "2013"), suitPerSeat)
	require.Equal(t, []string{"3:gave(1)>2"}, observationStrings(events, 0)[4:])
	require.Equal(t, parseSet(t, "2s"), s.View(2).Got())
	require.Equal(t, cards.SeatsOf(2), s.Pending())
	requireRejected(t, s, "2:return=3h4h", president.ErrReturnOne)
	requireRejected(t, s, "2:return=3c4c", president.ErrNotHeld)
	requireRejected(t, s, "0:return=3c", president.ErrNotReturner)
	requireLead(t, afterActions(t, s, "2:return=5h"), 3)
}

func TestH6_NoExchange(t *testing.T) {
	s, events := applyDeal(t, afterRounds(t, "4x2+last,opener=3c,exchange=none", "2013"), suitPerSeat)
	require.Equal(t, []string{"3:began=2"}, observationStrings(events, 0)[4:])
	requireLead(t, s, 3)
	require.Equal(t, president.President, s.Role(2), "roles are assigned even without an exchange")
	for seat := range cards.Seat(4) {
		v := s.View(seat)
		require.Equal(t, cards.Nobody, v.Partner())
		require.Zero(t, v.Gave()|v.Got())
	}
}

// House rules are parsed in any order and letter case, and written in canonical form.
func TestHouse_Text(t *testing.T) {
	const base, all = "4x2+last,", "opener=3c,reenter,equal=skips,enders=82,penalty,exchange=none"
	want := newState(t, base+all).Rules()
	require.Equal(t, base+all, want.String())
	for _, text := range []string{"Exchange=None, enders=28,PENALTY,equal=skips , opener=3C,reenter", all + "\n"} {
		r, err := president.ParseRules(base + text)
		require.NoError(t, err)
		require.Equal(t, want, r)
	}
	for text, wantErr := range map[string]struct {
		at   int
		code cards.Code
	}{
		"penalty,penalty": {8, cards.CodeRepeated}, "penalty,": {8, cards.CodeUnknown}, "equal": {0, cards.CodeUnknown},
		"reenter=": {0, cards.CodeUnknown}, "equal=burns": {6, cards.CodeUnknown}, "penalty,enders=81": {16, cards.CodeUnknown},
		"enders=88": {8, cards.CodeTwice}, "": {0, cards.CodeUnknown}, "reenter,opener=3d": {15, cards.CodeUnknown},
	} {
		_, err := president.ParseRules(base + text)
		var p *cards.ParseError
		require.ErrorAs(t, err, &p, text)
		require.Equal(t, wantErr.code, p.Code, text)
		require.Equal(t, len(base)+wantErr.at, p.Offset, text)
	}
}

// ParseState rejects a position that contradicts its house rules, and names the violated clause.
func TestHouse_Positions(t *testing.T) {
	const deal = "3c4c*/5d6c*/*/*"
	for _, c := range []struct{ rules, play, from, to, want string }{
		{"opener=3c", "", "opener=3c", "opener=seat0", ""},
		{"", "", "+last", "+last,opener=3c", ""},
		{"", "0:play=4c", "+last", "+last,opener=3c", "not opened with the 3 of clubs (H1)"},
		{"opener=3c", "", "1:playing 3c", "1:playing 2c3c", "duplicate card"},
		{"equal=skips", "0:play=4c 1:play=5d", " 2 - ", " 3 x2 ", "causes no skip (H3)"},
		{"enders=2", "0:play=4c", "enders=2", "enders=4", "ended the trick (H4)"},
	} {
		s := afterDeal(t, newState(t, strings.TrimSuffix("4x1+last,"+c.rules, ",")), deal)
		text := strings.Replace(afterActions(t, s, c.play).Notation(), c.from, c.to, 1)
		_, err := president.ParseState(text)
		if c.want == "" {
			require.NoError(t, err, text)
			continue
		}
		require.ErrorContains(t, err, c.want, text)
	}
	leader := afterDeal(t, newState(t, "4x1+last"), "4c*/3c*/*/*").Notation()
	_, err := president.ParseState(strings.Replace(leader, "+last", "+last,opener=3c", 1))
	require.ErrorContains(t, err, "first leader does not hold the 3 of clubs (H1)")

	skipped := afterActions(t, endgame(t, "4x1+last,equal=skips 5cRc/5d4c/6c/7c 0"), "0:play=5c 1:play=5d").Notation()
	for from, to := range map[string]string{" 3 x2 ": " 3 x0 ", "equal=skips": "equal=answers"} {
		_, err := president.ParseState(strings.Replace(skipped, from, to, 1))
		require.ErrorContains(t, err, "(H3)", to)
	}
	out := afterActions(t, endgame(t, "4x1+last,penalty 2c/5d4c/6c/7c 0"), "0:play=2c").Notation()
	for from, to := range map[string]string{" ...0 ": " 0 ", ",penalty": "", " ...0": " .0"} {
		_, err := president.ParseState(strings.Replace(out, from, to, 1))
		require.ErrorContains(t, err, "(P17)", to)
	}
}

// houseCombinations returns every combination of the house rules, with a few sets of trick-ending ranks. The other options
// vary between them.
func houseCombinations(pick func(n int) int) (list []president.Rules) {
	var r president.Rules
	for _, r.Opener = range []president.Opener{president.OpenerSeat0, president.OpenerThree} {
		for _, r.Reenter = range []bool{false, true} {
			for _, r.Equal = range []president.Equal{president.EqualNever, president.EqualAnswers, president.EqualSkips} {
				for _, r.Enders = range []cards.Ranks{0, cards.RanksOf(cards.Two), cards.RanksOf(cards.Eight, cards.Two), cards.RanksOf(cards.Three), 1<<cards.NumRanks - 1} {
					for _, r.Penalty = range []bool{false, true} {
						for _, r.Exchange = range []president.Exchange{president.ExchangeTwo, president.ExchangeOne, president.ExchangeNone} {
							r.Players, r.Rounds, r.Revolution, r.Leader = 3+pick(4), 2+pick(2), pick(5) > 0, president.Leader(pick(3))
							list = append(list, r)
						}
					}
				}
			}
		}
	}
	return optiontest.Combinations(list...)
}

// Under every combination of the house rules, the engine agrees with the model, each position is valid and round-trips
// through its text, and no match exceeds MaxActions. A sample has about one combination in 16.
func TestHouse_EveryCombination(t *testing.T) {
	model := presidenttest.Comparison{FromBeginning: true, Start: func(s president.State) presidenttest.Engine {
		m, _ := presidenttest.NewModel(s.Rules())
		return presidenttest.Engine{Apply: m.Apply, Legal: m.Legal, Notation: m.Notation, Strict: true}
	}}
	random := rand.New(rand.NewPCG(6, 6))
	houses, others := map[president.Rules]bool{}, map[president.Rules]bool{}
	for _, r := range houseCombinations(random.IntN) {
		houses[president.Rules{Opener: r.Opener, Reenter: r.Reenter, Equal: r.Equal, Enders: r.Enders, Penalty: r.Penalty, Exchange: r.Exchange}] = true
		others[president.Rules{Players: r.Players, Revolution: r.Revolution, Leader: r.Leader}] = true
		if (testing.Short() || !fulltest.Enabled()) && random.IntN(16) > 0 {
			continue
		}
		record := presidenttest.Match(r, random.IntN)
		require.NoError(t, model.Check(record))
		require.NoError(t, record.Validate(), "the match is over")
		require.LessOrEqual(t, len(record.Actions), r.MaxActions(), r)
		for _, s := range statesOf(t, record) {
			requireBeats(t, s, s.AppendLegal(nil, s.Turn()))
			requireState(t, s, parseState(t, s.Notation())) // parsing also validates
		}
	}
	require.Len(t, houses, 2*2*3*5*2*3)
	require.Len(t, others, 4*2*3)
}

// requireBeats checks State.Beats against the legal actions: a held set of the right size is legal exactly if Beats
// contains one of its cards.
func requireBeats(t *testing.T, s president.State, legal []president.Action) {
	top, _ := s.Top()
	for rank := cards.Three; rank <= cards.Two; rank++ {
		set := s.Hand(s.Turn()).OfRank(rank)
		for top != 0 && set.Len() > top.Len() {
			set = set.Without(set.Highest())
		}
		if set != 0 && (top == 0 || set.Len() == top.Len()) {
			if slices.Contains(legal, president.Play(s.Turn(), set)) != (s.Beats()&set != 0) {
				t.Fatalf("Beats disagrees with the legal actions about %v at %v", set, s.Notation())
			}
		}
	}
}
