package game_test

import (
	"encoding/json"
	"encoding/xml"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/game"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/core7/core7test"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// transcript contains a seat's observations and view, computed from the Record.
type transcript[V, O any] struct {
	seen []O
	view V
}

// match adapts a game to these tests.
type match[S game.State[S, V, A, E], V game.View[A], A game.Action, E game.Event[O], O any] struct {
	host         func(*rapid.T) *game.Host[S, V, A, E, O]
	chance       func(S, func(int) int) []A
	resume       func(*game.Host[S, V, A, E, O]) (*game.Host[S, V, A, E, O], error)
	transcriptOf func(*game.Host[S, V, A, E, O], cards.Seat) (transcript[V, O], error)
}

var core7Match = match[core7.State, core7.View, core7.Action, core7.Event, core7.Observation]{
	host: func(t *rapid.T) *core7.Host {
		h, err := core7.NewHost(core7.Rules{Cycle: rapid.SampledFrom([]core7.Cycle{core7.RedGreenBlue, core7.RedBlueGreen}).Draw(t, "cycle")})
		require.NoError(t, err)
		return h
	},
	resume: func(h *core7.Host) (*core7.Host, error) { return core7.RecordOf(h).Host() },
	transcriptOf: func(h *core7.Host, seat cards.Seat) (transcript[core7.View, core7.Observation], error) {
		t, err := core7.RecordOf(h).For(seat)
		return transcript[core7.View, core7.Observation]{t.Observations, t.View}, err
	},
}

var presidentMatch = match[president.State, president.View, president.Action, president.Event, president.Observation]{
	host: func(t *rapid.T) *president.Host {
		rules := president.Default(rapid.IntRange(3, 6).Draw(t, "players"))
		rules.Rounds = rapid.IntRange(1, 2).Draw(t, "rounds")
		h, err := president.NewHost(rules)
		require.NoError(t, err)
		return h
	},
	chance: president.State.Shuffled,
	resume: func(h *president.Host) (*president.Host, error) { return president.RecordOf(h).Host() },
	transcriptOf: func(h *president.Host, seat cards.Seat) (transcript[president.View, president.Observation], error) {
		t, err := president.RecordOf(h).For(seat)
		return transcript[president.View, president.Observation]{t.Observations, t.View}, err
	},
}

func rapidPick(t *rapid.T) func(int) int {
	return func(n int) int { return rapid.IntRange(0, n-1).Draw(t, "pick") }
}

// A Host's views and observations always match its Record, and a resumed match continues like an uninterrupted one.
// Values returned earlier do not change.
func TestHost_MatchesRecord(t *testing.T) {
	t.Run("core7", rapid.MakeCheck(core7Match.matchesRecord))
	t.Run("president", rapid.MakeCheck(presidentMatch.matchesRecord))
}

func (m match[S, V, A, E, O]) matchesRecord(t *rapid.T) {
	pick, h := rapidPick(t), m.host(t)
	h.SetTags(cards.Tags{Players: make([]string, h.Players()), Event: "here"})
	seats := []cards.Seat{cards.Spectator, cards.Nobody, cards.Seat(h.Players())}
	for seat := range cards.Seat(h.Players()) {
		seats = append(seats, seat)
	}
	early := make([][]O, len(seats))
	for stop := pick(150); h.Pending() != 0 && len(h.Actions()) < stop; {
		seat := h.Pending().First()
		if all := h.Pending().Len(); all > 1 && pick(2) > 0 {
			seat = h.Pending().Without(seat).First()
		}
		if seat == cards.Chance {
			before := h.Observed()
			events, err := h.Apply(m.chance(h.State(), pick)...)
			require.NoError(t, err)
			require.Len(t, events, h.Observed()-before)
			continue
		}
		legal := h.View(seat).AppendLegal(nil)
		before := h.Made(seat)
		_, err := h.Apply(legal[pick(len(legal))])
		require.NoError(t, err)
		require.Equal(t, before+1, h.Made(seat))
		if pick(8) == 0 {
			for i, seat := range seats {
				early[i] = h.Observations(seat, 0)
			}
		}
	}
	again, err := m.resume(h)
	require.NoError(t, err)
	require.Equal(t, h, again)
	for i, seat := range seats {
		want, err := m.transcriptOf(h, seat)
		require.NoError(t, err)
		require.Equal(t, want.view, h.View(seat))
		seen := h.Observations(seat, 0)
		require.Equal(t, append([]O{}, want.seen...), append([]O{}, seen...))
		require.Len(t, seen, h.Observed())
		require.Equal(t, len(seen), cap(seen), "append must copy")
		require.Equal(t, append([]O{}, seen[:len(early[i])]...), append([]O{}, early[i]...))
		from := pick(len(seen) + 1)
		require.Equal(t, seen[from:], h.Observations(seat, from))
		require.Empty(t, h.Observations(seat, len(seen)+5))
		require.Len(t, h.Observations(seat, -5), len(seen))
	}
}

// A Host started mid-match with CountFrom behaves like one that ran from the start, except that it lacks the earlier
// history.
func TestHost_CountFrom(t *testing.T) {
	t.Run("core7", rapid.MakeCheck(core7Match.countsFrom))
	t.Run("president", rapid.MakeCheck(presidentMatch.countsFrom))
}

func (m match[S, V, A, E, O]) countsFrom(t *rapid.T) {
	type sent struct {
		seat   cards.Seat
		made   int
		action A
	}
	var early, since []sent
	var late *game.Host[S, V, A, E, O]
	pick, h := rapidPick(t), m.host(t)
	start := pick(100) // the actions before late starts
	for stop := start + pick(60); h.Pending() != 0 && len(h.Actions()) < stop; {
		if late == nil && len(h.Actions()) >= start {
			made := make([]int, h.Players())
			for seat := range made {
				made[seat] = h.Made(cards.Seat(seat))
			}
			late = game.NewHost(h.State(), h.Players())
			late.CountFrom(h.Observed(), made)
			clear(made)
			start = len(h.Actions())
		}
		seat := h.Pending().First()
		if seat == cards.Chance {
			deal := m.chance(h.State(), pick)
			_, err := h.Apply(deal...)
			require.NoError(t, err)
			if late != nil {
				_, err := late.Apply(deal...)
				require.NoError(t, err)
			}
			continue
		}
		legal := h.View(seat).AppendLegal(nil)
		s := sent{seat, h.Made(seat), legal[pick(len(legal))]}
		want, err := h.Submit(s.seat, s.made, s.action)
		require.NoError(t, err)
		if late == nil {
			early = append(early, s)
			continue
		}
		since = append(since, s)
		want.Action -= start
		got, err := late.Submit(s.seat, s.made, s.action)
		require.NoError(t, err)
		require.Equal(t, want, got)
	}
	if late == nil {
		t.Skip("the match ended before the second host started") // rapid draws another case and does not count this one
	}
	require.Equal(t, h.State(), late.State())
	require.Equal(t, h.Observed(), late.Observed())
	before := h.Observed() - len(late.Observations(0, 0))
	for seat := cards.Spectator; int(seat) <= h.Players(); seat++ {
		require.Equal(t, h.Made(seat), late.Made(seat))
		for _, from := range []int{-3, 0, before - 1, before, before + 1, before + 2, h.Observed(), h.Observed() + 1} {
			require.Equal(t, h.Observations(seat, max(from, before)), late.Observations(seat, from))
		}
	}
	for _, s := range since {
		want, err := h.Submit(s.seat, s.made, s.action)
		require.NoError(t, err)
		require.True(t, want.Repeated)
		want.Action -= start
		got, err := late.Submit(s.seat, s.made, s.action)
		require.NoError(t, err)
		require.Equal(t, want, got)
		_, err = late.Submit(s.seat, h.Made(s.seat)+1, s.action)
		require.Equal(t, game.ErrAhead, err)
	}
	for _, s := range early {
		_, err := late.Submit(s.seat, s.made, s.action)
		require.Equal(t, game.ErrStale, err, "a snapshot has no earlier actions to compare")
	}
}

// Tags survive resuming and storing a match, also for a Host constructed directly.
func TestHost_KeepsTags(t *testing.T) {
	all := cards.Tags{
		Players: []string{"Ann", "Bo"}, Date: "2026-11-30", Event: "League", Finished: true,
		Extra: []cards.Tag{{Name: "Round", Value: "3"}, {Name: "Table", Value: ""}},
	}
	stopped := cards.Tags{Termination: cards.Termination{Cause: cards.TimedOut, Seat: 1}, Prior: cards.Counters{Observed: 3, Made: []int{1, 2}}}
	for i := range reflect.TypeOf(all).NumField() {
		require.False(t, reflect.ValueOf(all).Field(i).IsZero() && reflect.ValueOf(stopped).Field(i).IsZero(), "an untested tag")
	}
	h, err := core7.Record{Tags: stopped}.Host()
	require.NoError(t, err)
	require.Equal(t, stopped, core7.RecordOf(h).Tags)
	t.Run("core7", func(t *testing.T) {
		record := core7test.Random(core7.Default(), nil)
		record.Tags = all.Clone()
		h, err := record.Host()
		require.NoError(t, err)
		require.Equal(t, record, core7.RecordOf(h))
		own, err := core7.NewHost(core7.Default())
		require.NoError(t, err)
		own.SetTags(all)
		_, err = own.Apply(record.Actions...)
		require.NoError(t, err)
		require.Equal(t, record, core7.RecordOf(own))

		// The Host and its records do not share tags. An unfinished match is never tagged Finished.
		core7.RecordOf(h).Tags.Players[0] = "Cy"
		record.Tags.Players[1] = "Cy"
		require.Equal(t, all, core7.RecordOf(h).Tags)
		record.Actions = record.Actions[:3]
		h, err = record.Host()
		require.NoError(t, err)
		require.False(t, core7.RecordOf(h).Tags.Finished)
	})
	t.Run("president", func(t *testing.T) {
		all.Players = append(all.Players, "Cy")
		record := presidenttest.Random(president.Default(3), nil)
		record.Tags = all.Clone()
		h, err := record.Host()
		require.NoError(t, err)
		require.Equal(t, record, president.RecordOf(h))
		own, err := president.NewHost(president.Default(3))
		require.NoError(t, err)
		own.SetTags(all)
		_, err = own.Apply(record.Actions...)
		require.NoError(t, err)
		require.Equal(t, record, president.RecordOf(own))

		president.RecordOf(h).Tags.Players[0] = "Di"
		record.Tags.Players[1] = "Di"
		require.Equal(t, all, president.RecordOf(h).Tags)
		record.Actions = record.Actions[:3]
		h, err = record.Host()
		require.NoError(t, err)
		require.False(t, president.RecordOf(h).Tags.Finished)
	})
}

// Submit is idempotent, and a rejected submission changes nothing.
func TestHost_Submit(t *testing.T) {
	t.Run("core7", rapid.MakeCheck(core7Match.submits))
	t.Run("president", rapid.MakeCheck(presidentMatch.submits))
}

func (m match[S, V, A, E, O]) submits(t *rapid.T) {
	type sent struct {
		seat    cards.Seat
		made    int
		action  A
		receipt game.Receipt
	}
	var accepted []sent
	pick, h := rapidPick(t), m.host(t)
	for stop := pick(100); h.Pending() != 0 && len(accepted) < stop; {
		if h.Pending().Has(cards.Chance) {
			for _, a := range m.chance(h.State(), pick) {
				_, err := h.Submit(cards.Chance, 0, a)
				require.Equal(t, game.ErrSeat, err) // clients cannot submit chance actions
				_, err = h.Apply(a)
				require.NoError(t, err)
			}
			continue
		}
		// All pending seats choose from the same state, and their submissions arrive in any order.
		var now []sent
		for seat := range h.Pending().All() {
			legal := h.View(seat).AppendLegal(nil)
			now = append(now, sent{seat: seat, made: h.Made(seat), action: legal[pick(len(legal))]})
		}
		if pick(2) > 0 {
			now[0], now[len(now)-1] = now[len(now)-1], now[0]
		}
		for i, s := range now {
			number, seen := len(h.Actions()), h.Observed()
			checked, err := h.Check(s.seat, s.made, s.action)
			require.NoError(t, err)
			require.Len(t, h.Actions(), number, "Check applies nothing")
			s.receipt, err = h.Submit(s.seat, s.made, s.action)
			require.NoError(t, err, "simultaneous submission %d", i)
			require.Equal(t, checked, s.receipt)
			require.Equal(t, game.Receipt{Action: number, Seen: seen}, s.receipt)
			require.Less(t, seen, h.Observed(), "every action produces an observation")
			require.Equal(t, s.action, h.Actions()[number])
			accepted = append(accepted, s)
		}
		state, actions, observed := h.State(), len(h.Actions()), h.Observed()
		s := accepted[pick(len(accepted))]
		again, err := h.Submit(s.seat, s.made, s.action)
		require.NoError(t, err)
		s.receipt.Repeated = true
		require.Equal(t, s.receipt, again)

		// A different action with the same sequence number is stale.
		for _, other := range accepted {
			if other.seat == s.seat && other.action != s.action {
				_, err = h.Submit(s.seat, s.made, other.action)
				require.ErrorIs(t, err, game.ErrStale)
				require.NotErrorIs(t, err, game.ErrAhead)
			}
		}
		_, err = h.Submit(s.seat, h.Made(s.seat)+1+pick(3), s.action)
		require.ErrorIs(t, err, game.ErrAhead)
		_, err = h.Submit(s.seat, -1, s.action)
		require.ErrorIs(t, err, game.ErrStale)
		for _, seat := range []cards.Seat{(s.seat + 1) % cards.Seat(h.Players()), cards.Spectator, cards.Seat(h.Players())} {
			_, err = h.Submit(seat, h.Made(seat), s.action)
			require.Equal(t, game.ErrSeat, err)
		}
		var nothing A
		_, checked := h.Check(s.seat, h.Made(s.seat), nothing)
		_, err = h.Submit(s.seat, h.Made(s.seat), nothing)
		require.Error(t, err)
		require.Equal(t, err, checked)
		require.Equal(t, state, h.State())
		require.Len(t, h.Actions(), actions)
		require.Equal(t, observed, h.Observed())
	}
}

// A record with an illegal action yields the match up to that action.
func TestHost_IllegalRecords(t *testing.T) {
	hand, err := core7.ParseHand("RRGGBBX")
	require.NoError(t, err)
	good := []core7.Action{core7.Choose(0, hand), core7.Choose(1, hand)}
	h, err := core7.Record{Rules: core7.Default(), Actions: append(good, core7.Discard(0, core7.Red))}.Host()
	var broken *core7.ReplayError
	require.ErrorAs(t, err, &broken)
	require.Equal(t, 2, broken.Index)
	require.ErrorIs(t, err, core7.ErrNoDiscard)
	require.Equal(t, good, h.Actions())

	again, err := core7.NewHost(core7.Default())
	require.NoError(t, err)
	events, err := again.Apply(append(good, core7.Discard(0, core7.Red), core7.Lock(0, core7.Red))...)
	require.ErrorIs(t, err, core7.ErrNoDiscard)
	require.Len(t, events, 2)
	require.Equal(t, h, again)
	for _, err := range []error{
		func() error { _, err := core7.Record{Rules: core7.Rules{Cycle: 9}}.Host(); return err }(),
		func() error { _, err := president.Record{}.Host(); return err }(),
	} {
		require.Error(t, err)
	}
	_, err = president.NewHost(president.Rules{})
	require.Error(t, err)
}

// A Host, or a pointer to one, prints only the spectator's view and cannot be marshaled.
func TestHost_Prints(t *testing.T) {
	h, err := core7.NewHost(core7.Default())
	require.NoError(t, err)
	hand, err := core7.ParseHand("RRRRRRX")
	require.NoError(t, err)
	_, err = h.Apply(core7.Choose(0, hand))
	require.NoError(t, err)
	want := fmt.Sprint(h.View(cards.Spectator))
	for _, verb := range []string{"%v", "%+v", "%#v", "%s", "%d", "%x", "%q"} {
		require.Equal(t, want, fmt.Sprintf(verb, h))
		require.Equal(t, want, fmt.Sprintf(verb, *h))
	}
	// For these verbs, fmt bypasses the Host's formatting.
	for _, verb := range []string{"%p", "%w"} {
		for _, printed := range []string{fmt.Sprintf(verb, h), fmt.Sprintf(verb, *h)} {
			require.Regexp(t, `^0x[0-9a-f]+$|=&?\{0x[0-9a-f]+\}\)$`, printed)
		}
	}
	// It also does so in an unexported field. The output must be only an address, so it has no spaces.
	type byValue struct{ match core7.Host }
	type byPointer struct{ match *core7.Host }
	for _, verb := range []string{"%v", "%+v", "%#v", "%s", "%d", "%x", "%q", "%t"} {
		require.NotContains(t, fmt.Sprintf(verb, byValue{*h}), " ")
		require.NotContains(t, fmt.Sprintf(verb, byPointer{h}), " ")
	}
	_, err = json.Marshal(*h)
	require.Error(t, err)
	_, err = xml.Marshal(*h)
	require.Error(t, err)
	require.Error(t, json.Unmarshal([]byte("{}"), h))
}

// A Refusal round-trips through JSON.
func TestRefusals(t *testing.T) {
	for _, err := range []game.Refusal{game.ErrStale, game.ErrAhead, game.ErrSeat} {
		text, fault := json.Marshal(err)
		require.NoError(t, fault)
		require.Regexp(t, `^{"v":1,"type":"refused","reason":"[a-z_]+","message":"[a-z ]+"}$`, string(text))
		var read game.Refusal
		require.NoError(t, json.Unmarshal(text, &read))
		require.Equal(t, err, read)
	}
	for _, text := range []string{
		`{"v":1,"type":"refused","reason":"too_low","message":""}`, `{"v":1,"type":"passed","reason":"stale","message":""}`,
		`{"v":2,"type":"refused","reason":"stale","message":""}`, `{"v":1,"type":"refused","message":""}`, `{"v":1,"type":"refused","reason":"stale","message":[]}`, `{}`,
	} {
		read := game.ErrSeat
		var fault *cards.ParseError
		require.ErrorAs(t, json.Unmarshal([]byte(text), &read), &fault, text)
		require.Equal(t, game.ErrSeat, read)
	}
}

// Methods of a zero or nil Host do not panic.
func TestHost_Zero(t *testing.T) {
	for _, h := range []*president.Host{new(president.Host), nil} {
		require.Zero(t, h.Pending())
		require.Zero(t, h.Players())
		h.CountFrom(5, []int{1, 2})
		require.Zero(t, h.Observed())
		require.Zero(t, h.Made(0))
		require.Empty(t, h.Observations(0, 0))
		require.Empty(t, h.Actions())
		_, err := h.Submit(0, 0, president.Pass(0))
		require.Error(t, err)
		_, err = h.Apply(president.Pass(0))
		require.ErrorIs(t, err, president.ErrInvalid)
		require.Equal(t, president.Record{}, president.RecordOf(h))
	}
	require.Equal(t, core7.Record{}, core7.RecordOf(nil))
	for _, players := range []int{-1, 0, 1 << 30} {
		require.NotPanics(t, func() { game.NewHost(president.State{}, players).Observations(2, 0) })
	}
	require.Equal(t, int(cards.MaxSeat)+1, game.NewHost(president.State{}, 1<<30).Players())
}

func TestHost_ReadsWithoutAllocation(t *testing.T) {
	h, err := president.NewHost(president.Default(4))
	require.NoError(t, err)
	_, err = h.Apply(h.State().Shuffled(nil)...)
	require.NoError(t, err)
	require.Zero(t, testing.AllocsPerRun(100, func() {
		_, _, _, _ = h.Observations(1, 2), h.Actions(), h.View(1), h.Pending()
	}))
}

// SetComment keeps a running total instead of validating every comment, so compare it with the plain definition.
func TestHost_SetComment(t *testing.T) {
	record := core7test.Random(core7.Default(), func(int) int { return 0 })
	texts := []string{"", "a", "\xff", strings.Repeat("x", cards.MaxTextBytes/2), strings.Repeat("x", cards.MaxTextBytes)}
	rapid.Check(t, func(t *rapid.T) {
		record.Comments = cards.Comments{{Action: 1, Text: "loaded"}}
		h, err := record.Host()
		require.NoError(t, err)
		for range 20 {
			action, text := rapid.SampledFrom([]int{-1, 0, 1, 2, 1000}).Draw(t, "action"), texts[rapid.IntRange(0, 4).Draw(t, "text")]
			before := h.Comments()
			want := slices.DeleteFunc(h.Comments(), func(c cards.Comment) bool { return c.Action == action })
			if text != "" {
				want = append(want, cards.Comment{Action: action, Text: text})
				slices.SortFunc(want, func(a, b cards.Comment) int { return a.Action - b.Action })
			}
			if err = want.Validate(len(record.Actions)); err != nil {
				want = before
			}
			require.Equal(t, err, h.SetComment(action, text))
			require.True(t, slices.Equal(want, h.Comments()))
		}
	})
	h, err := record.Host()
	require.NoError(t, err)
	require.Zero(t, testing.AllocsPerRun(10, func() { _ = h.SetComment(1, "again") }), "the comments are not copied")
}
