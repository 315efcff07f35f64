package core7_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/cardverse/rules/ai/gametest/testdata/rapidtest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
)

// Secrecy is tested as non-interference: two matches that differ only in information hidden from a viewer must produce
// identical output for that viewer. The two records have the same public actions, but in the second one the other seats
// choose different hands and may have locked different unrevealed cards.

func TestNonInterference(t *testing.T) { rapid.Check(t, nonInterference) }
func FuzzNonInterference(f *testing.F) { rapidtest.Fuzz(f, rapid.MakeFuzz(nonInterference)) }

// withOtherHiddenCards returns a match with the same public actions, in which every seat but the viewer has a different
// remaining hand, unless that hand is empty. The cards in the pile are public, so only the rest of each chosen hand
// changes.
func withOtherHiddenCards(t require.TestingT, w history, viewer cards.Seat, pick func(n int) int) history {
	record := w.record.Clone()
	record.Tags.Finished = false
	for seat := range cards.Seat(2) {
		left, lock := w.last().Hand(seat), w.last().Lock(seat)
		if seat == viewer || left.Len() == 0 {
			continue
		}
		other := left
		for other == left {
			hands := slices.DeleteFunc(slices.Collect(core7.Hands(left.Len())), func(h core7.Hand) bool { return h == left })
			other = hands[cards.Pick(pick, len(hands))]
		}
		for i, a := range record.Actions {
			if isChoose(a) && a.Seat() == seat {
				chosen := a.Hand()
				for c := range left.All() {
					chosen = chosen.Without(c)
				}
				for c := range other.All() {
					chosen = chosen.With(c)
				}
				record.Actions[i] = core7.Choose(seat, chosen)
			}
		}
		if lock != 0 && !(other.Has(lock) && cards.Pick(pick, 2) == 0) {
			held := slices.Collect(other.All())
			for i, a := range slices.Backward(record.Actions) {
				if isLock(a) && a.Seat() == seat {
					record.Actions[i] = core7.Lock(seat, held[cards.Pick(pick, len(held))])
					break
				}
			}
		}
	}
	return historyOf(t, record)
}

// continueBoth extends both matches for as long as they can look the same to the viewer. Visible actions are the same
// in both; hidden choices and locks may differ.
func continueBoth(t require.TestingT, viewer cards.Seat, a, b *history, pick func(n int) int) {
	for a.last().Phase() != core7.Over {
		pending := slices.Collect(a.last().Pending().All())
		seat := pending[cards.Pick(pick, len(pending))]
		legalA, legalB := a.last().AppendLegal(nil, seat), b.last().AppendLegal(nil, seat)
		if seat != viewer && (a.last().Phase() == core7.Choosing || a.last().Phase() == core7.Locking && cards.Pick(pick, 6) == 0) {
			first, second := legalA[cards.Pick(pick, len(legalA))], legalB[cards.Pick(pick, len(legalB))]
			if reveals := isLock(first) && len(pending) == 1; !reveals {
				a.apply(t, first)
				b.apply(t, second)
				continue
			}
		}
		if a.last().Lock(1-seat) != b.last().Lock(1-seat) {
			return // the reveal would show a difference
		}
		common := slices.DeleteFunc(legalA, func(x core7.Action) bool { return !slices.Contains(legalB, x) })
		if len(common) == 0 {
			return
		}
		x := common[cards.Pick(pick, len(common))]
		a.apply(t, x)
		b.apply(t, x)
	}
}

// nonInterference checks the property for every viewer, starting at a random point of a match.
func nonInterference(t *rapid.T) {
	record := drawMatch(t)
	pick := rapidPick(t)
	record.Actions = record.Actions[:pick(len(record.Actions)+1)]
	nonPlayer := viewers[3+pick(len(viewers)-3)]
	for _, viewer := range append(slices.Clone(viewers[:3]), nonPlayer) {
		a := historyOf(t, record)
		b := withOtherHiddenCards(t, a, viewer, pick)
		for seat := range cards.Seat(2) {
			hidden := seat != viewer && a.last().Hand(seat).Len() > 0
			require.Equal(t, hidden, a.last().Hand(seat) != b.last().Hand(seat), "exactly the hidden hands must differ")
		}
		game.Alike(t, viewer, a.match(), b.match()) // while the hidden hands differ
		if viewer == cards.Spectator {
			game.Discreet(t, a.match(), b.match())
		}
		continueBoth(t, viewer, &a, &b, pick)
		game.Alike(t, viewer, a.match(), b.match())
	}
}

// If a record contains an illegal action, only the acting seat learns the reason. The action and the reason could
// reveal which cards that seat holds.
func TestTranscriptHidesIllegalAction(t *testing.T) {
	texts := map[string]bool{}
	for c := core7.Red; c <= core7.Gray; c++ {
		record := core7.Record{Actions: []core7.Action{
			core7.Choose(0, core7.HandOf(slices.Repeat([]core7.Color{c}, 7)...)), core7.Lock(0, c),
		}}
		for _, viewer := range []cards.Seat{1, cards.Spectator} {
			transcript, err := record.For(viewer)
			require.ErrorIs(t, err, core7.ErrNotYours)
			require.NotContains(t, err.Error(), "lock=")
			require.Len(t, transcript.Observations, 1)
			texts[fmt.Sprintf("%+v %#v", err, err)+marshalJSON(t, transcript.Observations)] = true
		}
		_, err := record.For(0)
		require.ErrorIs(t, err, core7.ErrNotChosen)
	}
	require.Len(t, texts, 1)
}
