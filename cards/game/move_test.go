package game_test

import (
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/game"
	"github.com/cardverse/rules/president"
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
