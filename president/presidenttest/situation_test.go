package presidenttest_test

import (
	"hash/crc32"
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/gametest/testdata/optiontest"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// wantError returns the error expected from Situated if the rules exclude a situation, or nil.
func wantError(r president.Rules, situation presidenttest.Situation) error {
	switch situation {
	case presidenttest.Revolution, presidenttest.CounterRevolution:
		if !r.Revolution {
			return presidenttest.ErrRevolution
		}
	case presidenttest.ReversedExchange:
		if !r.Revolution {
			return presidenttest.ErrRevolution
		}
		if r.Rounds == 1 {
			return presidenttest.ErrOneRound
		}
	case presidenttest.TiesAmongBest, presidenttest.GiftsComeBack:
		if r.Rounds == 1 {
			return presidenttest.ErrOneRound
		}
	}
	return nil
}

// Situated produces every situation under all official rules that allow it, and returns the documented error under the
// others. The random picker is tried under all of them, and each constant one under some with revolution.
func TestSituated(t *testing.T) {
	for _, situation := range presidenttest.Situations() {
		t.Run(situation.String(), func(t *testing.T) {
			covered := map[president.Rules]bool{}
			for i, p := range pickers() {
				n := 3
				if p.runs > 1 {
					n = 18
				}
				for k := range n {
					for _, r := range officialRules(k + 6*i) {
						covered[r] = true
						record, err := presidenttest.Situated(r, situation, p.pick)
						if want := wantError(r, situation); want != nil {
							require.ErrorIs(t, err, want)
							require.Equal(t, president.Record{Rules: r}, record)
							continue
						}
						require.NoError(t, err, p.name)
						requireFinished(t, record)
						require.True(t, occurs(replaySteps(t, record), situation), "%s, %v", p.name, r)
					}
				}
			}
			require.Len(t, covered, 4*3*2*3, "players, rounds, revolution and leader")
		})
	}
}

// Under house rules, Situated produces the situation in most cases, and returns ErrHouse in the others.
func TestSituated_HouseRules(t *testing.T) {
	random := rand.New(rand.NewPCG(12, 12))
	found, tried := 0, 0
	for range 150 {
		r := optiontest.Draw(presidenttest.Rules(random.IntN), random.IntN)
		for _, situation := range presidenttest.Situations() {
			if wantError(r, situation) != nil {
				continue
			}
			tried++
			record, err := presidenttest.Situated(r, situation, random.IntN)
			if err != nil {
				require.ErrorIs(t, err, presidenttest.ErrHouse)
				require.Equal(t, president.Record{Rules: r}, record)
				continue
			}
			found++
			requireFinished(t, record)
			require.True(t, occurs(replaySteps(t, record), situation), "%v: %v", situation, r)
		}
	}
	require.Greater(t, found, tried*3/4)
}

// With these seeds only the last round ends reversed, so no exchange follows. Match keeps its released output.
func TestSituated_LastRoundReversed(t *testing.T) {
	var r president.Rules
	require.NoError(t, r.UnmarshalText([]byte("4x2+last,opener=3c")))
	record := presidenttest.Match(r, rand.New(rand.NewPCG(65111, 0)).IntN)
	require.Equal(t, uint32(0x6fef6f47), crc32.ChecksumIEEE([]byte(record.Notation())))
	_, err := presidenttest.Situated(r, presidenttest.ReversedExchange, rand.New(rand.NewPCG(384, 0)).IntN)
	require.ErrorIs(t, err, presidenttest.ErrHouse)
}

// Situated generates a different match on each call.
func TestSituated_Variety(t *testing.T) {
	const n = 60
	for _, situation := range presidenttest.Situations() {
		random := rand.New(rand.NewPCG(11, uint64(situation)))
		records := map[string]bool{}
		for range n {
			record, err := presidenttest.Situated(president.Rules{Players: 4, Rounds: 2, Revolution: true}, situation, random.IntN)
			require.NoError(t, err)
			records[record.Notation()] = true
		}
		require.Len(t, records, n, situation)
	}
}

func TestSituation_String(t *testing.T) {
	require.Len(t, presidenttest.Situations(), int(presidenttest.OutOnAnswer))
	require.Equal(t, "out on an answer", presidenttest.OutOnAnswer.String())
	for _, situation := range []presidenttest.Situation{0, presidenttest.OutOnAnswer + 1, 255} {
		require.Equal(t, "none", situation.String())
		_, err := presidenttest.Situated(president.Default(4), situation, nil)
		require.ErrorIs(t, err, presidenttest.ErrSituation)
	}
}
