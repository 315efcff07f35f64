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

// Secrecy is tested as non-interference: two matches that differ only in what a viewer cannot know must give that
// viewer the same answer to every question. The two matches are records of the same public part. In the second one,
// others were dealt other hands, in every round, and exchanged other cards.

func TestNonInterference(t *testing.T) { rapid.Check(rapidtest.Checks(t, 25), nonInterference) }
func FuzzNonInterference(f *testing.F) { rapidtest.FuzzLong(f, rapid.MakeFuzz(nonInterference)) }
func FuzzOutputHasNoHiddenCards(f *testing.F) {
	rapidtest.FuzzLong(f, rapid.MakeFuzz(outputHasNoHiddenCards))
}

// withOtherHiddenCards returns a match of the same public part in which everybody but the viewer has other cards. For each round it
// takes a world of the viewer's at the end of that round, or now, and makes the deals and returns that lead there. The
// plays are public, so they stay.
func withOtherHiddenCards(t require.TestingT, w history, viewer cards.Seat, pick func(n int) int) history {
	record := w.record.Clone()
	record.Tags.Finished = w.record.Tags.Finished
	for first := 0; first < len(record.Actions); {
		last := first // the last state of the round that begins with the action first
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

// startsRound reports whether the first hand of a round is to be dealt.
func startsRound(s president.State) bool {
	return s.Phase() == president.Dealing && undealtCards(s) == cards.Deck
}

// continueBoth plays both worlds further, as far as it can with one public part. Who is hidden from the viewer does the same
// where that becomes public, and where it does not, whatever it can.
func continueBoth(t require.TestingT, viewer cards.Seat, a, b *history, steps int, pick func(n int) int) {
	for range steps {
		if a.last().Phase() == president.Over {
			return
		}
		if a.last().Phase() == president.Dealing {
			deal := a.last().Shuffled(pick)[0]
			if !startsRound(a.last()) && b.last().Check(deal) != nil {
				return // hands that were dealt already differ, so the rest does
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
			return // what comes now would be the first difference that the viewer may see
		}
		x := common[cards.Pick(pick, len(common))]
		a.apply(t, x)
		b.apply(t, x)
	}
}

// nonInterference: from any moment of a match, for every viewer.
func nonInterference(t *rapid.T) {
	record := drawMatch(t)
	pick := rapidPick(t)
	record.Actions = record.Actions[:pickStateIndex(statesOf(t, record), pick)]
	whole := historyOf(t, record)
	for _, viewer := range append(viewersOf(record.Rules), nonPlayerSeats[pick(len(nonPlayerSeats))]) {
		a := whole.clone()
		b := withOtherHiddenCards(t, a, viewer, pick)
		if viewer == cards.Spectator {
			game.Discreet(t, a.match(), b.match())
		}
		continueBoth(t, viewer, &a, &b, 60, pick)
		game.Alike(t, viewer, a.match(), b.match())
	}
}

// TestNonInterferenceIsNotVacuous: the two worlds of nonInterference really are two, in every phase: hands differ, and so does what
// others have exchanged. Otherwise that property would prove nothing.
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

// TestExchangesAndDealsPrintAlike: the events that hide something, and the states with an exchange, one by one; random
// moments seldom are these.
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

// outputHasNoHiddenCards: whatever a viewer gets to read at any moment names only cards that it holds or held in the
// round, that were played, or that it gave or got in the exchange.
func outputHasNoHiddenCards(t *rapid.T) {
	record := drawMatch(t)
	pick := rapidPick(t)
	states := statesOf(t, record)
	for _, viewer := range append(viewersOf(record.Rules), nonPlayerSeats[pick(len(nonPlayerSeats))]) {
		own := cards.Set(0) // what the viewer has had in the round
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
						require.Fail(t, "an observation names a card", "seat %v: %v", viewer, o)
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
				require.Fail(t, "a view names a card", "seat %v at %v: %v", viewer, s.Notation(), foreign)
			}
			for seat := range cards.Seat(record.Rules.Players) { // what is known to lie somewhere lies there
				require.Zero(t, v.Known(seat)&^s.Hand(seat), "seat %v of %v at %v", viewer, seat, s.Notation())
			}
		}
	}
}

// TestExchangeIsPrivate: of every exchange, giver and receiver see the cards, everybody else their number, in
// events, transcripts and documents, also when the match is over.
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

// TestTranscriptHidesIllegalAction: a transcript that ends where its record breaks says why to the seat that acted alone:
// what was tried, and why it failed, may tell of a card that the seat holds or does not hold.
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
			if len(transcript.Observations) == 5 { // the first play was refused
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

// TestLeftoverCardsStayHidden: the last place keeps cards that nobody else sees, after the end too (P18, P26). Worlds
// with other cards left look the same to the others.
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
