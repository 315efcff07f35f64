package president_test

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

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
	return list
}

// Under every combination of the house rules, the engine agrees with the model, each position is valid and round-trips
// through its text, and no match exceeds MaxActions.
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
