package core7_test

// These tests run the code of the examples on other inputs than the examples do.

import (
	"encoding/json"
	"runtime"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
)

// Each seat has two clients that send the same moves, so polls, submissions and retries all overlap.
func TestServer_ConcurrentClients(t *testing.T) {
	match, err := core7.NewHost(core7.Rules{FewerGrays: true})
	require.NoError(t, err)
	s := &server{match: match}
	var clients sync.WaitGroup
	for i := range 2 * core7.NumSeats {
		clients.Go(func() {
			seat := cards.Seat(i / 2)
			var client core7.Client
			for client.View.Phase() != core7.Over && !t.Failed() {
				_, err := refresh(&client, s, seat)
				assert.NoError(t, err)
				if legal := client.View.AppendLegal(nil); len(legal) > 0 {
					assert.NoError(t, s.submit(seat, client.Made, legal[0].String()))
				}
				runtime.Gosched()
			}
		})
	}
	clients.Wait()
	require.Len(t, match.Actions(), 16, "two hands and seven ties")
}

// A predictable bot would lose every match to the same hand.
func TestRespond_IsUnpredictable(t *testing.T) {
	winners := map[cards.Seat]bool{}
	for range 200 {
		state := afterActions(t, newState(t), "1:choose=BBBBBBB")
		for state.Phase() != core7.Over {
			view := state.View(state.Pending().First())
			action := view.AppendLegal(nil)[0]
			if view.Seat() == 0 {
				response, err := respond([]byte(marshalJSON(t, view)))
				require.NoError(t, err)
				require.NoError(t, json.Unmarshal(response, &action))
			}
			state = afterActions(t, state, action.String())
		}
		result, _ := state.Result()
		winners[result.Winner] = true
		if winners[0] && winners[1] {
			return
		}
	}
	t.Fatalf("the only winners in 200 matches: %v", winners)
}
