package game_test

import (
	"encoding/json"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/gametest/testdata/optiontest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/game"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/core7/core7test"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// storedRecord is a pointer to a game's Record.
type storedRecord[R, H any] interface {
	*R
	MarshalText() ([]byte, error)
	UnmarshalText([]byte) error
	MarshalBinary() ([]byte, error)
	UnmarshalBinary([]byte) error
	Validate() error
	Host() (H, error)
}

// reload stores a record in one of its three forms, and resumes it.
func reload[R, H any, P storedRecord[R, H]](t *testing.T, record R, form int) H {
	var read R
	write, parse := P(&record).MarshalText, P(&read).UnmarshalText
	switch form {
	case 1:
		write, parse = P(&record).MarshalBinary, P(&read).UnmarshalBinary
	case 2:
		write, parse = func() ([]byte, error) { return json.Marshal(record) }, func(data []byte) error { return json.Unmarshal(data, &read) }
	}
	data, err := write()
	require.NoError(t, err)
	require.NoError(t, parse(data))
	require.NoError(t, P(&read).Validate())
	h, err := P(&read).Host()
	require.NoError(t, err)
	return h
}

// submission is a player's decision, which the network may deliver at any time and any number of times.
type submission[A any] struct {
	seat   cards.Seat
	made   int
	action A
	undos  int // before the decision
}

// checkSubmissions mixes retries, delays, undos, snapshots, terminations and restarts. Success from Submit always means
// that this submission is in the match exactly once, and a move chosen before an undo is stale.
func checkSubmissions[S game.State[S, V, A, E], V comparableView[A], A game.Action, E game.Event[O], O any](
	t *testing.T, pick func(int) int, counts map[string]int, h *game.Host[S, V, A, E, O], deal func(S, func(int) int) []A,
	restart func(*game.Host[S, V, A, E, O]) *game.Host[S, V, A, E, O],
) {
	var sent, applied []*submission[A] // applied is parallel to h.Actions, with nil for a deal
	undos := 0
	for range 400 {
		switch roll := pick(100); {
		case roll < 5:
			n, ended := pick(min(len(applied), 4)+1), h.Tags().Termination.Cause != ""
			actions, observations := h.Actions(), h.Observations(0, 0)
			copied, seen := slices.Clone(actions), slices.Clone(observations)
			defer func() {
				require.Equal(t, copied, actions, "an earlier slice changed")
				require.Equal(t, seen, observations, "an earlier slice changed")
			}()
			want, err := game.Load(h.Start(), h.Players(), copied[:len(copied)-n], cards.Tags{}, nil)
			require.NoError(t, err)
			want.CountFrom(h.Tags().Prior.Observed, nil)
			require.NoError(t, h.Undo(n))
			require.Equal(t, []any{want.State(), want.Observed(), want.Pending()}, []any{h.State(), h.Observed(), h.Pending()})
			if applied = applied[:len(applied)-n]; n > 0 || ended {
				undos++
			}
		case roll < 7:
			view, observed, made, end := h.View(0), h.Observed(), h.Made(1), h.Tags().Termination
			h, applied = restart(h.Snapshot()), nil
			require.Equal(t, []any{view, observed, made, end}, []any{h.View(0), h.Observed(), h.Made(1), h.Tags().Termination})
			require.Empty(t, h.Actions())
			counts["snapshot "+string(end.Cause)]++
			if h.Pending() == 0 && end.Cause == "" {
				counts["snapshot finished"]++
				return
			}
		case roll < 11:
			h = restart(h)
		case h.Pending() == 0:
		case roll < 12:
			require.NoError(t, h.Terminate(cards.Termination{Cause: cards.Resigned, Seat: 1}))
		case h.Pending().Has(cards.Chance):
			if pick(2) == 0 || h.Terminate(cards.Termination{Cause: cards.EndedEarly}) != nil {
				actions := deal(h.State(), pick)
				_, err := h.Apply(actions...)
				require.NoError(t, err)
				applied = append(applied, make([]*submission[A], len(actions))...)
			}
		case roll < 50 || len(sent) == 0:
			seats := slices.Collect(h.Pending().All())
			seat := seats[pick(len(seats))]
			legal := h.View(seat).AppendLegal(nil)
			s := &submission[A]{seat, h.Made(seat), legal[len(legal)-1-pick(min(len(legal), 2))], undos}
			if !slices.ContainsFunc(sent, func(other *submission[A]) bool { return *other == *s }) {
				sent = append(sent, s)
			}
		default:
			s := sent[len(sent)-1-pick(1+pick(min(len(sent), 8)))]
			receipt, err := h.Submit(s.seat, s.made, s.action)
			switch {
			case s.undos < undos:
				require.Equal(t, game.ErrStale, err)
				counts["stale"]++
			case err == nil && receipt.Repeated:
				require.Same(t, s, applied[receipt.Action], "another submission was confirmed")
				counts["repeated"]++
			case err == nil:
				require.False(t, slices.Contains(applied, s), "applied twice")
				applied = append(applied, s)
				counts["applied"]++
			}
		}
		require.Len(t, h.Actions(), len(applied))
	}
}

func TestUndo_Submissions(t *testing.T) {
	pick, counts := rand.New(rand.NewPCG(1, 2)).IntN, map[string]int{}
	for range 60 {
		h, err := core7test.Random(core7.Default(), pick).Host()
		require.NoError(t, err)
		require.NoError(t, h.Undo(1+pick(len(h.Actions()))))
		checkSubmissions(t, pick, counts, h.Snapshot(), nil, func(h *core7.Host) *core7.Host {
			return reload[core7.Record, *core7.Host](t, core7.RecordOf(h), pick(3))
		})
	}
	for range 60 {
		rules := optiontest.Draw(presidenttest.Rules(pick), pick)
		rules.Rounds = 2
		h, err := presidenttest.Random(rules, pick).Host()
		require.NoError(t, err)
		secondDeal := rules.Players + slices.IndexFunc(h.Actions()[rules.Players:], func(a president.Action) bool { return a.By() == cards.Chance })
		require.NoError(t, h.Undo(len(h.Actions())-[]int{0, secondDeal - 3}[pick(2)]))
		checkSubmissions(t, pick, counts, h.Snapshot(), president.State.Shuffled, func(h *president.Host) *president.Host {
			return reload[president.Record, *president.Host](t, president.RecordOf(h), pick(3))
		})
	}
	for _, name := range []string{"applied", "repeated", "stale", "snapshot ", "snapshot resigned", "snapshot early", "snapshot finished"} {
		require.GreaterOrEqual(t, counts[name], 3, name)
	}
}

func TestUndo(t *testing.T) {
	record := core7test.Random(core7.Default(), nil)
	last := len(record.Actions) - 1
	record.Tags.Event, record.Comments = "final", cards.Comments{{Action: 0, Text: "kept"}, {Action: last, Text: "undone"}}
	h, err := record.Host()
	require.NoError(t, err)
	require.NoError(t, h.Undo(0))
	require.ErrorContains(t, h.Undo(-1), "-1")
	require.Error(t, h.Undo(last+2))
	require.Equal(t, record, core7.RecordOf(h), "nothing was undone")

	require.NoError(t, h.Undo(1))
	require.Equal(t, record.Comments[:1], h.Comments())
	require.Equal(t, "final", h.Tags().Event)

	h.CountFrom(0, []int{0, 1<<30 - 9})
	before := core7.RecordOf(h)
	require.ErrorContains(t, h.Undo(1), "sequence numbers")
	require.Equal(t, before, core7.RecordOf(h))

	var none *core7.Host
	require.NoError(t, none.Undo(0))
	require.Error(t, none.Snapshot().Undo(1))
}
