package game_test

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/game"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// Every move of a match is typed as bare ranks, and retried at once, at the end and after a restart.
func TestSubmitText_Retries(t *testing.T) {
	rules, pick := president.Default(4), rand.New(rand.NewPCG(5, 6)).IntN
	rules.Rounds = 5
	host, err := president.NewHost(rules)
	require.NoError(t, err)
	var retries []func(*president.Host)
	for host.Pending() != 0 {
		seat := host.Pending().First()
		if seat == cards.Chance {
			_, err := host.Apply(host.State().Shuffled(pick)...)
			require.NoError(t, err)
			continue
		}
		choices, made := host.View(seat).AppendDistinct(nil), host.Made(seat)
		want, text := choices[pick(len(choices))], "pass"
		if want.Kind() != president.KindPass {
			text = strings.NewReplacer("c", "", "d", "", "h", "", "s", "").Replace(want.Cards().String())
		}
		_, err := host.SubmitText(seat, made+1, text)
		require.Equal(t, game.ErrAhead, err)
		receipt, err := host.SubmitText(seat, made, text)
		require.NoError(t, err)
		require.Equal(t, want, host.Actions()[receipt.Action])
		receipt.Repeated = true
		retries = append(retries, func(h *president.Host) {
			again, err := h.SubmitText(seat, made, text)
			require.NoError(t, err)
			require.Equal(t, receipt, again)
			_, err = h.SubmitText(seat, made, text+" 3")
			require.Equal(t, game.ErrStale, err)
		})
		retries[len(retries)-1](host)
	}
	require.Greater(t, len(host.Actions()), 256, "some retries must start from a checkpoint")
	restarted, err := president.RecordOf(host).Host()
	require.NoError(t, err)
	for _, retry := range retries {
		retry(host)
		retry(restarted)
	}
	_, err = host.SubmitText(cards.Spectator, 0, "pass")
	require.Equal(t, game.ErrSeat, err)
}

// Programs written for v1.3 undo by editing a record. After that too, no move that was chosen earlier changes the match.
func TestUndo_SkipsSequenceNumbers(t *testing.T) {
	whole := presidenttest.Random(president.Default(3), nil)
	whole.Actions, whole.Tags.Finished = whole.Actions[:12], false
	before, err := whole.Host()
	require.NoError(t, err)
	for undone := 1; undone <= 5; undone++ {
		record := whole.Clone()
		record.Actions = record.Actions[:len(record.Actions)-undone]
		record.Tags.Prior.Made = slices.Repeat([]int{undone + 1}, 3)
		require.NoError(t, record.Validate())
		host, err := record.Host()
		require.NoError(t, err)
		next := whole.Actions[len(record.Actions)]
		for made := range before.Made(next.By()) + 1 {
			_, _ = host.Submit(next.By(), made, next)
			require.Equal(t, record.Actions, host.Actions())
		}
		_, err = host.Submit(next.By(), host.Made(next.By()), next)
		require.NoError(t, err)
	}
}
