package match_test

import (
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/examples/match"
	"github.com/cardverse/rules/examples/narrate"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// The narration mentions a penalty exactly when H5 applies, even if the match was restored just before.
func TestSentencesExplainPenalty(t *testing.T) {
	pick := rand.New(rand.NewPCG(1, 2)).IntN
	penalties := 0
	for i := range 60 {
		r := president.Rules{Players: 3 + i%4, Rounds: 2, Revolution: true, Penalty: i%5 != 0, Enders: cards.RanksOf(cards.Four, cards.Eight)}
		m, err := match.NewPresident(r)
		require.NoError(t, err)
		for _, a := range presidenttest.Random(r, pick).Actions {
			before, position := m.Look(a.By()), m.Position()
			require.NoError(t, m.Apply(a))
			v := before.View().(president.View)
			if v.Hand() == 0 || a != president.Play(a.By(), v.Hand()) {
				continue
			}
			highest := cards.Two
			if v.Reversed() {
				highest = cards.Three
			}
			last := v.Hand()
			want := r.Penalty && last.OfRank(highest)|last.OfRank(cards.Four)|last.OfRank(cards.Eight) != 0
			sentences := m.Look(0).Sentences(before.Observed(), narrate.English)
			text := strings.Join(sentences, " ")
			require.Equal(t, want, strings.Contains(text, "penalty"), text)
			if want {
				penalties++
				require.Contains(t, text, "goes out on "+narrate.English.PresidentCards(last)+" and")
			}

			restored, err := match.President().Restore(position, before.Observed())
			require.NoError(t, err)
			require.NoError(t, restored.Apply(a))
			require.Equal(t, sentences, restored.Look(0).Sentences(0, narrate.English))
			require.Equal(t, sentences, restored.At(1).Look(0).Sentences(0, narrate.English))
		}
	}
	require.Greater(t, penalties, 20)
}
