package core7_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/cardverse/rules/ai/gametest/testdata/rapidtest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
)

// These properties hold for every legal match. Each is one function that rapid runs; most are also fuzz targets.

func TestEventsMatchStateChanges(t *testing.T) { rapid.Check(t, eventsMatchStateChanges) }
func FuzzEventsMatchStateChanges(f *testing.F) {
	rapidtest.Fuzz(f, rapid.MakeFuzz(eventsMatchStateChanges))
}
func TestViewsMatchState(t *testing.T) { rapid.Check(t, viewsMatchState) }
func FuzzViewsMatchState(f *testing.F) {
	rapidtest.Fuzz(f, rapid.MakeFuzz(viewsMatchState))
}
func TestAppendLegalAppends(t *testing.T) { rapid.Check(t, appendLegalAppends) }

// eventsMatchStateChanges checks that the events of an action describe the action, then any round that it reveals, then
// the end of the match if it ends. Only the owner observes a chosen hand or a locked card (C18).
func eventsMatchStateChanges(t *rapid.T) {
	record := drawMatch(t)
	states := statesOf(t, record)
	for i, a := range record.Actions {
		s, next := states[i], states[i+1]
		kind := [...]core7.EventKind{core7.KindChoose: core7.Chosen, core7.KindLock: core7.Locked, core7.KindDiscard: core7.Discarded}
		want := []core7.Observation{{Kind: kind[a.Kind()], Seat: a.Seat(), Hand: a.Hand(), Color: a.Color()}}
		if n := next.NumRounds(); n > s.NumRounds() {
			want = append(want, core7.Observation{Kind: core7.Revealed, Seat: cards.Nobody, Number: n, Round: roundsOf(next)[n-1]})
		}
		if result, over := next.Result(); over {
			want = append(want, core7.Observation{Kind: core7.Ended, Seat: cards.Nobody, Result: result})
		}
		_, events, err := s.Apply(a)
		require.NoError(t, err)
		require.Len(t, events, len(want))
		for k, e := range events {
			number, round := e.Round()
			require.Equal(t, want[k], core7.Observation{
				Kind: e.Kind(), Seat: e.Seat(), Hand: e.Hand(), Color: e.Color(), Number: number, Round: round, Result: e.Result(),
			})
			for _, viewer := range viewers {
				o := want[k]
				if viewer != o.Seat || o.Seat == cards.Nobody {
					o.Hand = core7.Hand{}
					if o.Kind == core7.Locked {
						o.Color = 0
					}
				}
				require.Equal(t, o, e.For(viewer), "seen by %v", viewer)
			}
		}
	}
}

// viewsMatchState checks that a View's accessors agree with the State's, apart from the opponent's hand and lock (C18).
func viewsMatchState(t *rapid.T) {
	for _, s := range statesOf(t, drawMatch(t)) {
		for _, viewer := range viewers[:3] {
			v := s.View(viewer)
			require.Equal(t, viewer, v.Seat())
			require.Equal(t, s.Hand(viewer), v.Hand())
			require.Equal(t, s.Lock(viewer), v.Lock())
			require.Equal(t, s.Rules(), v.Rules())
			require.Equal(t, s.Phase(), v.Phase())
			require.Equal(t, s.Pending(), v.Pending())
			require.Equal(t, roundsOf(s), slices.Collect(v.Rounds()))
			want, over := s.Result()
			got, ended := v.Result()
			require.True(t, got == want && ended == over, "%v, not %v", got, want)
			for seat := range cards.Seat(2) {
				require.Equal(t, s.Hand(seat).Len(), v.Count(seat))
				require.Equal(t, s.Wins(seat), v.Wins(seat))
				require.Equal(t, s.Hand(seat).Len() > 0 || s.NumRounds() > 0, v.Chosen(seat))
				require.Equal(t, s.Lock(seat) != 0, v.Locked(seat))
			}
		}
	}
}

// appendLegalAppends checks that AppendLegal overwrites neither the elements of dst nor the spare capacity beyond the
// appended actions.
func appendLegalAppends(t *rapid.T) {
	foreign := core7.Discard(9, core7.Gray) // never legal
	for _, s := range statesOf(t, drawMatch(t)) {
		for seat := range cards.Seat(3) {
			list := s.AppendLegal(nil, seat)
			want := slices.Concat([]core7.Action{foreign}, list, []core7.Action{foreign, foreign})
			for _, appendTo := range []func([]core7.Action) []core7.Action{
				func(dst []core7.Action) []core7.Action { return s.AppendLegal(dst, seat) }, s.View(seat).AppendLegal,
			} {
				array := slices.Repeat([]core7.Action{foreign}, len(want))
				require.Equal(t, want[:1+len(list)], appendTo(array[:1]))
				require.Equal(t, want, array, "seat %v at %v", seat, s.Notation())
			}
		}
	}
}
