package president_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/cardverse/rules/ai/gametest/testdata/rapidtest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// Secrecy is tested as non-interference: two matches that differ only in information hidden from a viewer must produce
// identical output for that viewer. The two records have the same public actions, but in the second one the other seats
// are dealt different hands and exchange different cards in every round.

func TestNonInterference(t *testing.T) { rapid.Check(rapidtest.Checks(t, 25), nonInterference) }
func FuzzNonInterference(f *testing.F) { rapidtest.FuzzLong(f, rapid.MakeFuzz(nonInterference)) }
func FuzzOutputHasNoHiddenCards(f *testing.F) {
	rapidtest.FuzzLong(f, rapid.MakeFuzz(outputHasNoHiddenCards))
}

// withOtherHiddenCards returns a match with the same public actions, in which the cards hidden from the viewer are
// resampled. For each round, it samples a determinization of the round's last state and rewrites the deals and returns
// to match it.
func withOtherHiddenCards(t require.TestingT, w history, viewer cards.Seat, pick func(n int) int) history {
	record := w.record.Clone()
	record.Tags.Finished = w.record.Tags.Finished
	for first := 0; first < len(record.Actions); {
		last := first // the index of the last state of the round that starts at action first
		for last < len(record.Actions) && (last == first || !startsRound(w.states[last])) {
			last++
		}
		end := w.states[last].View(viewer).Sample(pick)
		require.True(t, end.View(viewer) == w.states[last].View(viewer))
		for i := first; i < last; i++ {
			switch a := record.Actions[i]; a.Kind() {
			case president.KindDeal:
				record.Actions[i] = president.Deal(a.Seat(), dealtHand(end, a.Seat()))
			case president.KindReturn:
				record.Actions[i] = president.Return(a.Seat(), end.View(a.Seat()).Gave())
			}
		}
		first = last
	}
	return historyOf(t, record)
}

// startsRound reports whether the next action deals the first hand of a round.
func startsRound(s president.State) bool {
	return s.Phase() == president.Dealing && undealtCards(s) == cards.Deck
}

// continueBoth extends both matches by up to steps actions, for as long as they can look the same to the viewer. Deals
// and visible actions are the same in both; returns hidden from the viewer are chosen independently.
func continueBoth(t require.TestingT, viewer cards.Seat, a, b *history, steps int, pick func(n int) int) {
	for range steps {
		if a.last().Phase() == president.Over {
			return
		}
		if a.last().Phase() == president.Dealing {
			deal := a.last().Shuffled(pick)[0]
			if !startsRound(a.last()) && b.last().Check(deal) != nil {
				return // the hands already dealt differ, so the same deal does not fit both
			}
			a.apply(t, deal)
			b.apply(t, deal)
			continue
		}
		pending := slices.Collect(a.last().Pending().All())
		seat := pending[cards.Pick(pick, len(pending))]
		legalA, legalB := a.last().AppendLegal(nil, seat), b.last().AppendLegal(nil, seat)
		if a.last().Phase() == president.Returning && seat != viewer && a.last().View(viewer).Partner() != seat {
			a.apply(t, legalA[cards.Pick(pick, len(legalA))])
			b.apply(t, legalB[cards.Pick(pick, len(legalB))])
			continue
		}
		common := slices.DeleteFunc(legalA, func(x president.Action) bool { return !slices.Contains(legalB, x) })
		if len(common) == 0 {
			return // any further action would reveal a difference
		}
		x := common[cards.Pick(pick, len(common))]
		a.apply(t, x)
		b.apply(t, x)
	}
}

// nonInterference checks the property for every viewer (with -short, for one), starting at a random point of a match.
func nonInterference(t *rapid.T) {
	record := drawMatch(t)
	pick := rapidPick(t)
	record.Actions = record.Actions[:pickStateIndex(statesOf(t, record), pick)]
	whole := historyOf(t, record)
	viewers := append(viewersOf(record.Rules), nonPlayerSeats[pick(len(nonPlayerSeats))])
	if testing.Short() {
		viewers = []cards.Seat{viewers[pick(len(viewers))]}
	}
	for _, viewer := range viewers {
		a := whole.clone()
		b := withOtherHiddenCards(t, a, viewer, pick)
		if viewer == cards.Spectator {
			game.Discreet(t, a.match(), b.match())
		}
		continueBoth(t, viewer, &a, &b, 60, pick)
		game.Alike(t, viewer, a.match(), b.match())
	}
}

// The two matches that nonInterference compares really differ, in every phase, both in their hands and in their
// exchanges. Otherwise the property would hold trivially.
func TestNonInterferenceIsNotVacuous(t *testing.T) {
	random := rand.New(rand.NewPCG(5, 29))
	differ, gifts, returns := map[president.Phase]int{}, 0, 0
	for range 60 {
		r := president.Rules{Players: 3 + random.IntN(4), Rounds: 2, Revolution: true}
		record := presidenttest.Match(r, random.IntN)
		w := historyOf(t, record)
		for range 5 {
			cut := pickStateIndex(w.states, random.IntN)
			a := history{record, w.states[:cut+1]}
			a.record.Actions = record.Actions[:cut]
			viewer := viewersOf(r)[random.IntN(r.Players+1)]
			b := withOtherHiddenCards(t, a, viewer, random.IntN)
			if a.last() != b.last() {
				differ[a.last().Phase()]++
			}
			for seat := range cards.Seat(r.Players) {
				v, w := a.last().View(seat), b.last().View(seat)
				if a.last().Phase() == president.Playing && v.Partner() != cards.Nobody && v.Gave() != w.Gave() {
					if seat == a.last().View(v.Partner()).Partner() && dealtHand(a.last(), seat)&v.Gave() != 0 {
						gifts++
					}
					if v.Got() != w.Got() {
						returns++
					}
				}
			}
		}
	}
	for phase := president.Dealing; phase <= president.Over; phase++ {
		require.Greater(t, differ[phase], 3, "%v: %v", phase, differ)
	}
	require.Greater(t, gifts, 20)
	require.Greater(t, returns, 20)
}

var cardPattern = regexp.MustCompile(`(?:10|[3-9VDRA2])[cdhs]`)

// cardsIn returns the cards that a text names.
func cardsIn(text string) (set cards.Set) {
	for _, name := range cardPattern.FindAllString(text, -1) {
		card, _ := cards.ParseCard(name)
		set = set.With(card)
	}
	return set
}

// Printing leaks nothing after any deal or return. Random states seldom fall on these actions, so this test visits each
// one.
func TestExchangesAndDealsPrintAlike(t *testing.T) {
	random := rand.New(rand.NewPCG(41, 3))
	record := presidenttest.Random(president.Rules{Players: 5, Rounds: 2, Revolution: true}, random.IntN)
	a := historyOf(t, record)
	b := withOtherHiddenCards(t, a, cards.Spectator, random.IntN)
	gave, returned := 0, 0
	for i, action := range record.Actions {
		if kind := action.Kind(); kind != president.KindDeal && kind != president.KindReturn {
			continue
		}
		one, other := a.match(), b.match()
		one.Actions, other.Actions = one.Actions[:i+1], other.Actions[:i+1]
		game.Discreet(t, one, other)
		_, events, _ := a.states[i].Apply(action)
		for _, e := range events {
			switch e.Kind() {
			case president.Gave:
				gave++
			case president.Returned:
				returned++
			}
		}
	}
	require.Equal(t, []int{2, 2}, []int{gave, returned})
}

// outputHasNoHiddenCards checks that a viewer's views and observations name only cards that it has held in the round,
// that were played, or that it exchanged.
func outputHasNoHiddenCards(t *rapid.T) {
	record := drawMatch(t)
	pick := rapidPick(t)
	states := statesOf(t, record)
	for _, viewer := range append(viewersOf(record.Rules), nonPlayerSeats[pick(len(nonPlayerSeats))]) {
		own := cards.Set(0) // the cards that the viewer has held in this round
		for i, s := range states {
			if startsRound(s) {
				own = 0
			}
			if i > 0 {
				before, a := states[i-1], record.Actions[i-1]
				if a.Kind() == president.KindDeal && a.Seat() == viewer {
					own = a.Cards()
				}
				if v := s.View(viewer); viewer >= 0 {
					own |= s.Hand(viewer) | v.Gave()
				}
				_, events, err := before.Apply(a)
				require.NoError(t, err)
				for _, e := range events {
					o := e.For(viewer)
					legalA := viewer >= 0 && (e.Seat() == viewer || e.To() == viewer)
					if e.Kind() == president.Played || e.Kind() == president.TrickEnded || legalA {
						continue
					}
					if cardsIn(o.String()+marshalJSON(t, o)+e.String()) != 0 || o.Cards != 0 {
						require.Fail(t, "an observation names a hidden card", "seat %v: %v", viewer, o)
					}
				}
			}
			if i%4 != 0 && s.Phase() != president.Returning {
				continue
			}
			known := own
			if record.Rules.Opener == president.OpenerThree { // the rules name the card
				known = known.With(cards.CardOf(cards.Three, cards.Clubs))
			}
			for seat := range cards.Seat(record.Rules.Players) {
				known |= s.Shown(seat)
			}
			v := s.View(viewer)
			read := v.String() + marshalJSON(t, v) + s.String() + fmt.Sprintf("%#v", s)
			if foreign := cardsIn(read) &^ known; foreign != 0 {
				require.Fail(t, "a view names a hidden card", "seat %v at %v: %v", viewer, s.Notation(), foreign)
			}
			for seat := range cards.Seat(record.Rules.Players) { // View.Known must be true of the real state
				require.Zero(t, v.Known(seat)&^s.Hand(seat), "seat %v of %v at %v", viewer, seat, s.Notation())
			}
		}
	}
}

// In transcripts and their JSON, the two partners of an exchange see its cards and all others see only their number,
// even after the match ends.
func TestExchangeIsPrivate(t *testing.T) {
	random := rand.New(rand.NewPCG(26, 1))
	for n := president.MinPlayers; n <= president.MaxPlayers; n++ {
		record := presidenttest.Random(president.Rules{Players: n, Rounds: 3, Revolution: true}, random.IntN)
		exchanges := 0
		var all []president.Event
		for step, err := range record.Replay() {
			require.NoError(t, err)
			all = append(all, step.Events...)
		}
		for _, viewer := range append(viewersOf(record.Rules), nonPlayerSeats...) {
			transcript, err := record.For(viewer)
			require.NoError(t, err)
			require.Len(t, transcript.Observations, len(all))
			for i, e := range all {
				if e.Kind() != president.Gave && e.Kind() != president.Returned {
					continue
				}
				exchanges++
				o := transcript.Observations[i]
				require.Equal(t, []cards.Seat{e.Seat(), e.To()}, []cards.Seat{o.Seat, o.To})
				require.Equal(t, e.Cards().Len(), o.Count)
				if viewer >= 0 && (viewer == e.Seat() || viewer == e.To()) {
					require.Equal(t, e.Cards(), o.Cards)
					require.Equal(t, e.Cards(), cardsIn(marshalJSON(t, o)))
				} else {
					require.Zero(t, o.Cards)
					require.NotContains(t, marshalJSON(t, o), "cards")
				}
			}
		}
		pairs := 2
		if n == 3 {
			pairs = 1
		}
		require.Equal(t, 2*pairs*2*(n+1+len(nonPlayerSeats)), exchanges)
	}
}

// If a record contains an illegal action, only the acting seat learns the reason. The action and the reason could
// reveal which cards that seat holds.
func TestTranscriptHidesIllegalAction(t *testing.T) {
	random := rand.New(rand.NewPCG(2, 71))
	record := presidenttest.Random(president.Default(4), random.IntN)
	record.Actions = slices.Clip(record.Actions[:4])
	for _, viewer := range []cards.Seat{1, 3, cards.Spectator} {
		texts := map[string]bool{}
		for _, set := range playSets[:195] {
			broken := record
			broken.Actions = append(record.Actions, president.Play(0, set), president.Play(0, set))
			transcript, err := broken.For(viewer)
			require.ErrorIs(t, err, president.ErrNotYours)
			require.Zero(t, cardsIn(err.Error()))
			if len(transcript.Observations) == 5 { // the first play was rejected
				texts[fmt.Sprintf("%+v %#v", err, err)+marshalJSON(t, transcript.Observations)] = true
			}
		}
		require.Len(t, texts, 1)
	}
	broken := record
	broken.Actions = append(record.Actions, president.Pass(0))
	_, err := broken.For(0)
	require.ErrorIs(t, err, president.ErrLeadPass)
}

// The cards left in the last place's hand stay hidden from the others after the match ends (P18, P27).
func TestLeftoverCardsStayHidden(t *testing.T) {
	random := rand.New(rand.NewPCG(18, 5))
	for n := president.MinPlayers; n <= president.MaxPlayers; n++ {
		record := presidenttest.Random(president.Rules{Players: n, Rounds: 2, Revolution: true}, random.IntN)
		states := statesOf(t, record)
		s := states[len(states)-1]
		last := s.Places().At(n)
		require.NotZero(t, s.Hand(last))
		for _, viewer := range viewersOf(record.Rules) {
			v := s.View(viewer)
			require.Equal(t, s.Hand(last).Len(), v.Count(last))
			if viewer != last {
				require.Zero(t, v.Hand()&s.Hand(last))
				exchanged := v.Gave() | v.Got()
				require.Zero(t, cardsIn(v.String()+marshalJSON(t, v))&s.Hand(last)&^exchanged)
			}
		}
	}
}
