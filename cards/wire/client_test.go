package wire_test

import (
	"encoding/json"
	"errors"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/cardverse/rules/ai/gametest/testdata/optiontest"
	"github.com/cardverse/rules/ai/gametest/testdata/rapidtest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/game"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/core7/core7test"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

type state[S, V, A, E, R any] interface {
	game.State[S, V, A, E]
	Validate() error
	Result() (R, bool)
	AppendLegal([]A, cards.Seat) []A
}

type view[S, A any] interface {
	comparable
	game.View[A]
	Sample(func(int) int) S
}

// clientProperty returns a property that checks the documents sent to a seat. match draws a possibly unfinished match
// and returns its host and a function that returns transcripts.
func clientProperty[S state[S, V, A, E, R], V view[S, A], A game.Action, E game.Event[O], O, R, T any](
	match func(*rapid.T) (*game.Host[S, V, A, E, O], func(cards.Seat) (T, error)),
) func(*rapid.T) {
	return func(t *rapid.T) {
		h, transcriptFor := match(t)
		random := rand.New(rand.NewPCG(rapid.Uint64().Draw(t, "seed"), 0)).IntN
		seat := cards.Seat(rapid.IntRange(-1, h.Players()-1).Draw(t, "seat"))
		sent := h.View(seat)
		transcript, err := transcriptFor(seat)
		require.NoError(t, err)
		requireRoundTrip(t, transcript)
		if result, over := h.State().Result(); over {
			requireRoundTrip(t, result)
			checkMutated(t, result, random, func(R) {})
		}
		if seen := h.Observations(seat, 0); len(seen) > 0 {
			one := seen[random(len(seen))]
			requireRoundTrip(t, one)
			checkMutated(t, one, random, func(O) {})
		}
		checkMutated(t, transcript, random, func(T) {})
		check := func(v V) {
			sampled := v.Sample(random)
			require.NoError(t, sampled.Validate())
			require.True(t, sampled.View(v.Seat()) == v)
			legal := v.AppendLegal(nil)
			require.Equal(t, sampled.AppendLegal(nil, v.Seat()), legal)
			for _, a := range legal {
				require.NoError(t, v.Check(a))
				_, err := sampled.Next(a)
				require.NoError(t, err)
			}
		}
		requireRoundTrip(t, sent)
		check(sent)
		for range 20 {
			checkMutated(t, sent, random, check)
		}
	}
}

// requireRoundTrip asserts that x decodes from its JSON unchanged, and encodes to the same JSON again.
func requireRoundTrip[T any](t require.TestingT, x T) {
	text, err := json.Marshal(x)
	require.NoError(t, err)
	var read T
	require.NoError(t, json.Unmarshal(text, &read), "%s", text)
	require.Equal(t, x, read)
	again, err := json.Marshal(read)
	require.NoError(t, err)
	require.Equal(t, string(text), string(again))
}

// checkMutated applies up to three random edits to the JSON of x. The result must either be rejected with a code and an
// offset, or decode to a value that round-trips and passes check.
func checkMutated[T any](t *rapid.T, x T, random func(int) int, check func(T)) {
	text, err := json.Marshal(x)
	require.NoError(t, err)
	var root any
	require.NoError(t, json.Unmarshal(text, &root))
	for range 1 + random(3) {
		slots := slotsIn(root, func(v any) { root = v })
		slot, other := slots[random(len(slots))], slots[random(len(slots))]
		list, _ := slot.value.([]any)
		n, number := slot.value.(float64)
		switch k := random(6); {
		case k == 0:
			replacements := []any{nil, true, 0, -1, 5, 1e9, 0.5, "", "none", []any{}, []any{0}, map[string]any{}}
			slot.put(replacements[random(len(replacements))])
		case number && k < 4:
			slot.put(n + float64(1-2*random(2)))
		case len(list) > 0 && k < 3:
			slot.put(list[1:])
		case len(list) > 0 && k < 4:
			slot.put(append(slices.Clip(list), list[0]))
		default:
			var copied any // a deep copy, so that an array cannot contain itself
			text, err := json.Marshal(other.value)
			require.NoError(t, err)
			require.NoError(t, json.Unmarshal(text, &copied))
			slot.put(copied)
		}
	}
	text, err = json.Marshal(root)
	require.NoError(t, err)
	var read, zero T
	if err := json.Unmarshal(text, &read); err != nil {
		var parseErr *cards.ParseError
		require.True(t, errors.As(err, &parseErr), "%v: %s", err, text)
		require.True(t, parseErr.Code != "" && parseErr.Msg != "" && parseErr.Offset >= 0 && parseErr.Offset <= len(text))
		require.Equal(t, zero, read)
		requireRoundTrip(t, *parseErr) // a server may send it to the client
		return
	}
	requireRoundTrip(t, read)
	check(read)
}

// slot is a value in a decoded document, with a function that replaces it.
type slot struct {
	value any
	put   func(any)
}

func slotsIn(x any, put func(any)) []slot {
	list := []slot{{x, put}}
	switch x := x.(type) {
	case map[string]any:
		for _, name := range slices.Sorted(maps.Keys(x)) {
			list = append(list, slotsIn(x[name], func(v any) { x[name] = v })...)
		}
	case []any:
		for i := range x {
			list = append(list, slotsIn(x[i], func(v any) { x[i] = v })...)
		}
	}
	return list
}

var (
	core7Client = clientProperty(func(t *rapid.T) (*core7.Host, func(cards.Seat) (core7.Transcript, error)) {
		rules := rapid.SampledFrom(optiontest.Combinations(core7.Default(), core7.Rules{Cycle: core7.RedBlueGreen})).Draw(t, "rules")
		record := core7test.Match(rules, func(n int) int { return rapid.IntRange(0, n-1).Draw(t, "pick") })
		record.Actions = record.Actions[:rapid.IntRange(0, len(record.Actions)).Draw(t, "moment")]
		h, err := record.Host()
		require.NoError(t, err)
		return h, record.For
	})
	presidentClient = clientProperty(func(t *rapid.T) (*president.Host, func(cards.Seat) (president.Transcript, error)) {
		rules := president.Rules{
			Players: rapid.IntRange(president.MinPlayers, president.MaxPlayers).Draw(t, "players"),
			Rounds:  rapid.IntRange(1, 3).Draw(t, "rounds"), Revolution: rapid.Bool().Draw(t, "revolution"),
			Leader: president.Leader(rapid.IntRange(0, 2).Draw(t, "leader")),
		}
		record := presidenttest.Match(rules, func(n int) int { return rapid.IntRange(0, n-1).Draw(t, "pick") })
		record.Actions = record.Actions[:rapid.IntRange(0, len(record.Actions)).Draw(t, "moment")]
		h, err := record.Host()
		require.NoError(t, err)
		return h, record.For
	})
)

// A client can decode everything that any seat is sent at any point, and a mutated document never yields an
// inconsistent value.
func TestClient(t *testing.T) {
	t.Run("core7", rapid.MakeCheck(core7Client))
	t.Run("president", rapid.MakeCheck(presidentClient))
}

func FuzzCore7Client(f *testing.F)     { rapidtest.FuzzLong(f, rapid.MakeFuzz(core7Client)) }
func FuzzPresidentClient(f *testing.F) { rapidtest.FuzzLong(f, rapid.MakeFuzz(presidentClient)) }
