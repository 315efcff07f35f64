package game_test

import (
	"encoding"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/game"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/core7/core7test"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// Goroutines may read a Host and its record at the same time, and may read the slices that it returned while the match
// continues. This test is meant for the race detector.
func TestHost_ConcurrentReads(t *testing.T) {
	pick := rand.New(rand.NewPCG(1, 1)).IntN
	duelHost, err := core7.NewHost(core7.Default())
	require.NoError(t, err)
	readConcurrently(t, duelHost, core7test.Random(core7.Default(), pick).Actions, core7.RecordOf)
	tableHost, err := president.NewHost(president.Default(4))
	require.NoError(t, err)
	readConcurrently(t, tableHost, presidenttest.Random(president.Default(4), pick).Actions, president.RecordOf)
}

type marshaler interface {
	encoding.TextMarshaler
	encoding.BinaryMarshaler
	json.Marshaler
}

func readConcurrently[R marshaler, S game.State[S, V, A, E], V game.View[A], A game.Action, E game.Event[O], O any](
	t *testing.T, h *game.Host[S, V, A, E, O], actions []A, recordOf func(*game.Host[S, V, A, E, O]) R,
) {
	for _, next := range actions {
		record := recordOf(h)
		var readers sync.WaitGroup
		for range 2 {
			readers.Go(func() {
				_, _ = h.Check(next.By(), h.Made(next.By()), next) // refused for a deal
				_ = fmt.Sprint(h, h.Start(), h.State(), h.Pending(), h.Observed(), h.Tags(), h.Comments(), recordOf(h))
				for seat := cards.Spectator; int(seat) < h.Players(); seat++ {
					_, _ = h.View(seat).AppendLegal(nil), h.Observations(seat, 0)
				}
				for _, marshal := range []func() ([]byte, error){record.MarshalText, record.MarshalBinary, record.MarshalJSON} {
					_, err := marshal()
					assert.NoError(t, err)
				}
			})
		}
		readers.Wait()

		applied, observed := h.Actions(), h.Observations(0, 0)
		readers.Go(func() { _ = fmt.Sprint(applied, observed) })
		_, err := h.Apply(next)
		readers.Wait()
		require.NoError(t, err)
	}
}
