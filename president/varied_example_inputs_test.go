package president_test

// These tests run the code of the examples on other inputs than the examples do.

import (
	"cmp"
	"encoding/json"
	"errors"
	"math/rand/v2"
	"runtime"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

var otherRules = president.Rules{Players: 5, Rounds: 2, Opener: president.OpenerThree, Penalty: true}

// playConcurrently plays a match under otherRules. Each seat has two clients that send the same actions, so polls,
// submissions and retries all overlap.
func playConcurrently(t *testing.T, poll func(cards.Seat, *president.Client) error, submit func(cards.Seat, int, president.Action) error) {
	var clients sync.WaitGroup
	for i := range 2 * otherRules.Players {
		clients.Go(func() {
			seat := cards.Seat(i / 2)
			var client president.Client
			for client.View.Phase() != president.Over && !t.Failed() {
				assert.NoError(t, poll(seat, &client))
				if legal := client.View.AppendLegal(nil); len(legal) > 0 {
					assert.NoError(t, submit(seat, client.Made, legal[0]))
				}
				runtime.Gosched()
			}
		})
	}
	clients.Wait()
}

func TestServer_ConcurrentClients(t *testing.T) {
	s, err := newServer(otherRules, rand.New(rand.NewPCG(3, 4)).IntN)
	require.NoError(t, err)
	playConcurrently(t, func(seat cards.Seat, client *president.Client) error {
		_, err := refresh(client, s, seat)
		return err
	}, func(seat cards.Seat, made int, action president.Action) error {
		return s.submit(seat, made, action.String())
	})
	require.True(t, president.RecordOf(s.match).Tags.Finished)
}

func TestRespond_PlaysAWholeMatch(t *testing.T) {
	s, err := newServer(otherRules, rand.New(rand.NewPCG(3, 4)).IntN)
	require.NoError(t, err)
	for s.match.Pending() != 0 {
		seat := s.match.Pending().First()
		transcript, err := president.RecordOf(s.match).For(seat)
		require.NoError(t, err)
		response, err := respond([]byte(marshalJSON(t, transcript)))
		require.NoError(t, err)
		var action president.Action
		require.NoError(t, json.Unmarshal(response, &action))
		require.NoError(t, s.submit(seat, s.match.Made(seat), action.String()))
	}
}

// faultyStream stores values through JSON. It calls fault before and after each write, and returns its error.
type faultyStream[T any] struct {
	memory[T]
	fault func() error
}

func (s *faultyStream[T]) Append(index int, value T) error {
	var stored T
	text, err := json.Marshal(value)
	if err := errors.Join(err, json.Unmarshal(text, &stored), s.fault()); err != nil {
		return err
	}
	return cmp.Or(s.memory.Append(index, stored), s.fault())
}

func faultyStreams(fault func() error) streams {
	return streams{
		log:        &faultyStream[logEntry]{fault: fault},
		trusted:    &faultyStream[president.Observation]{fault: fault},
		spectators: &faultyStream[president.Observation]{fault: fault},
	}
}

// requireStored checks that each event of a store's match was published once, and that the log rebuilds the match.
func requireStored(t *testing.T, store *eventStore) {
	t.Helper()
	record := president.RecordOf(store.match)
	want := map[stream[president.Observation]][]president.Observation{}
	for step := range record.Replay() {
		for _, e := range step.Events {
			want[store.trusted] = append(want[store.trusted], e.For(e.Seat()))
			want[store.spectators] = append(want[store.spectators], e.For(cards.Spectator))
		}
	}
	require.Len(t, want, 2)
	for topic, events := range want {
		published, err := topic.ReadFrom(0)
		require.NoError(t, err)
		require.Equal(t, events, published)
	}
	restarted, err := openEventStore(record.Rules, store.streams, store.pick)
	require.NoError(t, err)
	require.Equal(t, record.Notation(), president.RecordOf(restarted.match).Notation())
}

func TestEventStore_ConcurrentClients(t *testing.T) {
	slowWrites := faultyStreams(func() error { runtime.Gosched(); return nil })
	store, err := openEventStore(otherRules, slowWrites, rand.New(rand.NewPCG(3, 4)).IntN)
	require.NoError(t, err)
	playConcurrently(t, func(seat cards.Seat, client *president.Client) error {
		update, err := store.poll(seat, client.Cursor)
		if err == nil {
			*client, err = client.Apply(update)
		}
		return err
	}, store.submit)
	require.Error(t, store.terminate(cards.Termination{Cause: cards.Canceled}), "the match is over")
	requireStored(t, store)
}

// Writes fail before or after they take effect, and after half of the failures the server restarts.
func TestEventStore_FailedWritesAndRestarts(t *testing.T) {
	errTimeout, restarts := errors.New("timeout"), 0
	for seed := range uint64(10) {
		pick := rand.New(rand.NewPCG(seed, 0)).IntN
		data := faultyStreams(func() error {
			if pick(10) == 0 {
				return errTimeout
			}
			return nil
		})
		var store *eventStore
		restart := func() {
			for err := errTimeout; err != nil; {
				require.ErrorIs(t, err, errTimeout)
				store, err = openEventStore(otherRules, data, pick)
			}
			requireStored(t, store)
		}
		retry := func(request func() error) {
			for err := request(); err != nil; err = request() {
				require.ErrorIs(t, err, errTimeout)
				if pick(2) == 0 {
					restarts++
					restart()
				}
			}
		}

		restart()
		for store.match.State().Round() == 1 {
			seat := store.match.Pending().First()
			made, action := store.match.Made(seat), store.match.View(seat).AppendLegal(nil)[0]
			retry(func() error { return store.submit(seat, made, action) })
			require.Equal(t, made+1, store.match.Made(seat))
		}
		resignation := cards.Termination{Cause: cards.Resigned, Seat: 1}
		retry(func() error { return store.terminate(resignation) })
		restart()
		require.Equal(t, resignation, store.match.Tags().Termination)
	}
	require.Greater(t, restarts, 100)
}
