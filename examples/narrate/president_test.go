package narrate_test

import (
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/cardverse/rules/ai/gametest/testdata/optiontest"
	"github.com/cardverse/rules/ai/gametest/testdata/rapidtest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/examples/narrate"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

var sixNames = []string{"Ann", "Ben", "Cid", "Dee", "Eve", "Fay"}

// observationOf returns an observation with one seat and no cards.
func observationOf(kind president.EventKind, seat cards.Seat, number int) president.Observation {
	return president.Observation{Kind: kind, Seat: seat, To: cards.Nobody, Number: number}
}

// cardObservation returns an observation of count cards. text lists them, or is "-" if they are hidden from the
// observer.
func cardObservation(t *testing.T, kind president.EventKind, seat, to cards.Seat, count int, text string) president.Observation {
	t.Helper()
	set, err := cards.ParseSet(text, " ")
	require.NoError(t, err)
	return president.Observation{Kind: kind, Seat: seat, To: to, Count: count, Cards: set}
}

// placesOf returns the Places of a round that ends with the seats in the given order. It plays random rounds until one
// does.
func placesOf(t *testing.T, order ...cards.Seat) president.Places {
	t.Helper()
	pick := rand.New(rand.NewPCG(1, 2)).IntN
	for range 100_000 {
		for step := range presidenttest.Random(president.Default(len(order)), pick).Replay() {
			places := step.State.Places()
			if places.Len() == len(order) && !slices.ContainsFunc(order, func(seat cards.Seat) bool {
				return places.Of(seat) != slices.Index(order, seat)+1
			}) {
				return places
			}
		}
	}
	require.Fail(t, "no random round ended in this order")
	return president.Places{}
}

// resultOf returns a result with the given points, by seat.
func resultOf(points ...int) president.Result {
	r := president.Result{By: president.P21, Players: len(points)}
	copy(r.Points[:], points)
	return r
}

func TestPresidentSentences(t *testing.T) {
	none := cards.Nobody
	for _, c := range []struct {
		name        string
		observation president.Observation
		en, thai    string
	}{
		{"another seat's hand", cardObservation(t, president.Dealt, 0, none, 13, "-"),
			"Ann is dealt 13 cards.",
			"Ann ได้รับแจกไพ่ 13 ใบ"},
		{"the viewer's hand", cardObservation(t, president.Dealt, 1, none, 4, "3c 10h Vs 2d"),
			"Ben is dealt 3♣ 10♥ V♠ 2♦.",
			"Ben ได้รับแจกไพ่ 3♣ 10♥ V♠ 2♦"},
		{"a gift between others", cardObservation(t, president.Gave, 1, 0, 2, "-"),
			"Ben gives Ann two cards.",
			"Ben ให้ไพ่สองใบแก่ Ann"},
		{"a gift of one card", cardObservation(t, president.Gave, 2, 3, 1, "-"),
			"Cid gives Dee one card.",
			"Cid ให้ไพ่หนึ่งใบแก่ Dee"},
		{"a visible gift", cardObservation(t, president.Gave, 1, 0, 2, "As 2h"),
			"Ben gives Ann A♠ 2♥.",
			"Ben ให้ไพ่ A♠ 2♥ แก่ Ann"},
		{"a return between others", cardObservation(t, president.Returned, 0, 1, 2, "-"),
			"Ann returns two cards to Ben.",
			"Ann คืนไพ่สองใบแก่ Ben"},
		{"a visible return", cardObservation(t, president.Returned, 3, 2, 1, "3d"),
			"Dee returns 3♦ to Cid.",
			"Dee คืนไพ่ 3♦ แก่ Cid"},
		{"a round begins", observationOf(president.Began, 4, 2),
			"Round 2 begins, and Eve leads.",
			"เริ่มรอบที่ 2 โดย Eve เปิดตาแรก"},
		{"a play", cardObservation(t, president.Played, 5, none, 2, "Rd Rh"),
			"Fay plays R♦ R♥.",
			"Fay ลง R♦ R♥"},
		{"a pass", observationOf(president.Passed, 0, 0),
			"Ann passes.",
			"Ann ผ่าน"},
		{"a revolution", president.Observation{Kind: president.Revolution, Seat: 1, To: none, Reversed: true},
			"Ben's four of a kind is a revolution: 2 is now lowest, 3 highest.",
			"โฟร์การ์ดของ Ben คือการปฏิวัติ: จากนี้ 2 ต่ำสุดและ 3 สูงสุด"},
		{"a counter-revolution", president.Observation{Kind: president.Revolution, Seat: 1, To: none},
			"Ben's four of a kind reverses the order again: 3 is now lowest, 2 highest.",
			"โฟร์การ์ดของ Ben กลับลำดับอีกครั้ง: จากนี้ 3 ต่ำสุดและ 2 สูงสุด"},
		{"out first", observationOf(president.WentOut, 2, 1),
			"Cid has no cards left and takes first place.",
			"Cid ไพ่หมดมือ ได้อันดับที่ 1"},
		{"out with a penalty", president.Observation{Kind: president.WentOut, Seat: 2, Number: 4, Cards: cards.Deck.OfRank(cards.Two)},
			"Cid goes out on 2♣ 2♦ 2♥ 2♠ and drops to fourth place as a penalty.",
			"Cid หมดมือด้วย 2♣ 2♦ 2♥ 2♠ จึงถูกลงโทษให้ตกไปอยู่อันดับที่ 4"},
		{"out fifth", observationOf(president.WentOut, 2, 5),
			"Cid has no cards left and takes fifth place.",
			"Cid ไพ่หมดมือ ได้อันดับที่ 5"},
		{"a trick whose winner leads", president.Observation{Kind: president.TrickEnded, Seat: 3, To: 3},
			"Dee wins the trick and leads.",
			"Dee ชนะตานี้และเปิดตาใหม่"},
		{"a trick whose winner is out", president.Observation{Kind: president.TrickEnded, Seat: 3, To: 0},
			"Dee wins the trick but has no cards left, so Ann leads.",
			"Dee ชนะตานี้แต่ไพ่หมดแล้ว Ann จึงเปิดตาใหม่"},
		{"a rank ends the trick", cardObservation(t, president.TrickEnded, 1, 1, 2, "8c 8h"),
			"Ben ends the trick with 8♣ 8♥ and leads.",
			"Ben จบตานี้ด้วย 8♣ 8♥ และเปิดตาใหม่"},
		{"a rank ends the trick, and the winner is out", cardObservation(t, president.TrickEnded, 1, 3, 1, "2s"),
			"Ben ends the trick with 2♠ but has no cards left, so Dee leads.",
			"Ben จบตานี้ด้วย 2♠ แต่ไพ่หมดแล้ว Dee จึงเปิดตาใหม่"},
		{"an equal set skips a seat", observationOf(president.Skipped, 0, 0),
			"Ann is skipped because the ranks are equal.",
			"Ann ถูกข้าม เพราะอันดับเท่ากัน"},
		{"a round of five ends", president.Observation{
			Kind: president.RoundEnded, Seat: none, To: none, Number: 1, Places: placesOf(t, 3, 1, 0, 4, 2)},
			"Round 1 ends: Dee is President, Ben is Vice-President, Ann is Neutral, Eve is Vice-Ass, Cid is Ass.",
			"จบรอบที่ 1: Dee เป็นประธาน · Ben เป็นรองประธาน · Ann เป็นคนธรรมดา · Eve เป็นรองตูด · Cid เป็นตูด"},
		{"a round of three ends", president.Observation{
			Kind: president.RoundEnded, Seat: none, To: none, Number: 12, Places: placesOf(t, 1, 2, 0)},
			"Round 12 ends: Ben is President, Cid is Vice-President, Ann is Ass.",
			"จบรอบที่ 12: Ben เป็นประธาน · Cid เป็นรองประธาน · Ann เป็นตูด"},
		{"the match ends", president.Observation{Kind: president.Ended, Seat: none, To: none, Result: resultOf(3, 7, 2)},
			"Ben wins the match with 7 points.",
			"จบรอบสุดท้ายแล้ว Ben มีคะแนนสะสมสูงสุด 7 คะแนน"},
		{"the match ends in a two-way tie", president.Observation{
			Kind: president.Ended, Seat: none, To: none, Result: resultOf(7, 2, 7, 4)},
			"Ann and Cid tie for first place with 7 points each.",
			"จบรอบสุดท้ายแล้ว Ann และ Cid มีคะแนนสะสมสูงสุดเท่ากัน คนละ 7 คะแนน"},
		{"the match ends in a six-way tie", president.Observation{
			Kind: president.Ended, Seat: none, To: none, Result: resultOf(21, 21, 21, 21, 21, 21)},
			"Ann, Ben, Cid, Dee, Eve and Fay tie for first place with 21 points each.",
			"จบรอบสุดท้ายแล้ว Ann Ben Cid Dee Eve และ Fay มีคะแนนสะสมสูงสุดเท่ากัน คนละ 21 คะแนน"},

		{"no event", president.Observation{Cards: cards.Deck},
			"Something happens at the table.", "มีบางอย่างเกิดขึ้นที่โต๊ะ"},
		{"an unknown event", president.Observation{Kind: 99}, "Something happens at the table.", "มีบางอย่างเกิดขึ้นที่โต๊ะ"},
		{"an empty hand", cardObservation(t, president.Dealt, 0, none, 0, "-"),
			"Ann is dealt no cards.", "Ann ได้รับแจกไม่มีไพ่"},
		{"a negative count", cardObservation(t, president.Gave, 0, none, -7, "-"),
			"Ann gives Somebody no cards.", "Ann ให้ไม่มีไพ่แก่ ใครคนหนึ่ง"},
		{"a play without cards", observationOf(president.Played, 0, 0), "Ann plays.", "Ann ลงไพ่"},
		{"a play of invalid cards", president.Observation{Kind: president.Played, Cards: ^cards.Deck},
			"Ann plays.", "Ann ลงไพ่"},
		{"a pass without a seat", observationOf(president.Passed, none, 0), "Somebody passes.", "ใครคนหนึ่ง ผ่าน"},
		{"out in place 0", observationOf(president.WentOut, 2, 0), "Cid has no cards left.", "Cid ไพ่หมดมือแล้ว"},
		{"out in place 7", observationOf(president.WentOut, 2, 7), "Cid has no cards left.", "Cid ไพ่หมดมือแล้ว"},
		{"out in a negative place", observationOf(president.WentOut, 2, -1), "Cid has no cards left.", "Cid ไพ่หมดมือแล้ว"},
		{"a trick after which nobody leads", observationOf(president.TrickEnded, 1, 0), "Ben wins the trick.", "Ben ชนะตานี้"},
		{"a round without places", observationOf(president.RoundEnded, none, 3), "Round 3 ends.", "จบรอบที่ 3"},
		{"a result without a clause", president.Observation{Kind: president.Ended, Result: president.Result{Players: 4}},
			"The match has ended.", "เกมจบแล้ว"},
		{"a result by another clause", president.Observation{
			Kind: president.Ended, Result: president.Result{By: president.P18, Players: 4}},
			"The match has ended.", "เกมจบแล้ว"},
		{"a result of two players", president.Observation{Kind: president.Ended, Result: resultOf(1, 2)},
			"The match has ended.", "เกมจบแล้ว"},
		{"a result of seven players", president.Observation{
			Kind: president.Ended, Result: president.Result{By: president.P21, Players: 7}},
			"The match has ended.", "เกมจบแล้ว"},
	} {
		t.Run(c.name, func(t *testing.T) {
			require.Equal(t, c.en, narrate.English.President(c.observation, sixNames...))
			require.Equal(t, c.thai, narrate.Thai.President(c.observation, sixNames...))
		})
	}
}

func TestRole(t *testing.T) {
	for i, want := range [][2]string{
		{"no role", "ไม่มีตำแหน่ง"}, {"President", "ประธาน"}, {"Vice-President", "รองประธาน"}, {"Neutral", "คนธรรมดา"},
		{"Vice-Ass", "รองตูด"}, {"Ass", "ตูด"}, {"no role", "ไม่มีตำแหน่ง"},
	} {
		require.Equal(t, want, [2]string{narrate.English.Role(president.Role(i)), narrate.Thai.Role(president.Role(i))})
	}
	for r := president.President; r <= president.Ass; r++ {
		require.Equal(t, r.String(), strings.ToLower(narrate.English.Role(r)), "English names match the engine's")
	}
	require.Equal(t, "no role", narrate.English.Role(255))
}

func TestCard(t *testing.T) {
	signs := strings.NewReplacer("c", "♣", "d", "♦", "h", "♥", "s", "♠")
	for c := range cards.Deck.All() {
		require.Equal(t, signs.Replace(c.String()), narrate.Card(c), "Card matches Card.String, with a suit symbol")
	}
	require.Equal(t, "10♥", narrate.Card(cards.CardOf(cards.Ten, cards.Hearts)))
	for _, c := range []cards.Card{0, 1, 3, 56, 255} {
		require.Equal(t, "?", narrate.Card(c))
	}
}

func TestPresidentCards(t *testing.T) {
	require.Equal(t, "no cards", narrate.English.PresidentCards(0))
	require.Equal(t, "ไม่มีไพ่", narrate.Thai.PresidentCards(0))
	require.Equal(t, "no cards", narrate.English.PresidentCards(^cards.Deck), "bits that stand for no card")
	set, err := cards.ParseSet("2s 10h 3d 3c", " ")
	require.NoError(t, err)
	for _, l := range narrate.Languages() {
		require.Equal(t, "3♣ 3♦ 10♥ 2♠", l.PresidentCards(set))
		require.Equal(t, "3♣ 3♦ 10♥ 2♠", l.PresidentCards(set|^cards.Deck))
		require.Len(t, strings.Fields(l.PresidentCards(cards.Deck)), 52)
	}
}

// cardPattern matches a card in a sentence.
var cardPattern = regexp.MustCompile(`(10|[2-9VDRA])[♣♦♥♠]`)

// namedCards returns the cards that a sentence names.
func namedCards(t require.TestingT, sentence string) cards.Set {
	letters := strings.NewReplacer("♣", "c", "♦", "d", "♥", "h", "♠", "s")
	var set cards.Set
	for _, text := range cardPattern.FindAllString(sentence, -1) {
		c, err := cards.ParseCard(letters.Replace(text))
		require.NoError(t, err)
		require.False(t, set.Has(c), sentence)
		set = set.With(c)
	}
	return set
}

// In whole matches, each seat's narration and the spectator's name a card exactly when it is visible to them.
func TestPresidentHidesSecrets(t *testing.T) { rapid.Check(t, checkPresidentNarration) }

func FuzzPresidentHidesSecrets(f *testing.F) {
	rapidtest.FuzzLong(f, rapid.MakeFuzz(checkPresidentNarration))
}

func checkPresidentNarration(t *rapid.T) {
	pick := func(n int) int { return rapid.IntRange(0, n-1).Draw(t, "pick") }
	rules := optiontest.Draw(presidenttest.Rules(pick), pick) // includes house rules, which have their own events and sentences
	rules.Rounds = 1 + pick(2)
	record := presidenttest.Match(rules, pick)
	over := false
	for step, err := range record.Replay() {
		require.NoError(t, err)
		_, over = step.State.Result()
		for _, e := range step.Events {
			first, last := cards.Spectator, cards.Seat(rules.Players)
			if k := e.Kind(); k != president.Dealt && k != president.Gave && k != president.Returned {
				first = cards.Seat(pick(rules.Players+2)) - 1 // the event is public, so one viewer is enough
				last = first
			}
			for viewer := first; viewer <= last; viewer++ {
				for _, l := range narrate.Languages() {
					checkEventSentence(t, l, e, viewer)
				}
			}
		}
	}
	require.True(t, over)
}

// checkEventSentence checks the sentence that one viewer gets for an event.
func checkEventSentence(t *rapid.T, l narrate.Language, e president.Event, viewer cards.Seat) {
	sentence := l.President(e.For(viewer), sixNames...)
	require.NotContains(t, sentence, "{")
	want := e.Cards()
	switch e.Kind() {
	case president.Dealt:
		if viewer != e.Seat() {
			want = 0
		}
	case president.Gave, president.Returned:
		if viewer != e.Seat() && viewer != e.To() {
			want = 0
		}
		require.Contains(t, sentence, sixNames[e.To()])
	case president.TrickEnded:
		require.Contains(t, sentence, sixNames[e.To()])
	case president.RoundEnded:
		at := -1
		for place := 1; place <= e.Places().Len(); place++ {
			next := strings.Index(sentence, sixNames[e.Places().At(place)])
			require.Greater(t, next, at, "first to last: %s", sentence)
			at = next
			require.Contains(t, sentence, l.Role(president.RoleOf(place, e.Places().Len())))
		}
	case president.Ended:
		require.Equal(t, l.PresidentResult(e.Result(), sixNames...), sentence)
		require.NotContains(t, sentence, e.Result().By.String(), "players see no clause numbers")
		for seat := range cards.Seat(e.Result().Players) {
			require.Equal(t, e.Result().Standing(seat) == 1, strings.Contains(sentence, sixNames[seat]), sentence)
		}
	}
	require.Equal(t, want, namedCards(t, sentence), "seat %s: %s", viewer, sentence)
	if e.Seat() != cards.Nobody {
		require.Contains(t, sentence, sixNames[e.Seat()])
	}
}

// Values that the engine never produces still give a complete sentence.
func TestPresidentArbitraryValues(t *testing.T) { rapid.Check(t, checkArbitraryPresident) }

func FuzzPresidentArbitraryValues(f *testing.F) {
	rapidtest.FuzzLong(f, rapid.MakeFuzz(checkArbitraryPresident))
}

func checkArbitraryPresident(t *rapid.T) {
	drawByte := func(label string) uint8 { return uint8(rapid.IntRange(0, 255).Draw(t, label)) }
	seat := func(label string) cards.Seat { return cards.Seat(rapid.Int8().Draw(t, label)) }
	o := president.Observation{
		Kind:     president.EventKind(rapid.IntRange(0, 13).Draw(t, "kind")),
		Seat:     seat("seat"),
		To:       seat("to"),
		Cards:    cards.Set(rapid.Uint64().Draw(t, "cards")),
		Count:    rapid.Int().Draw(t, "count"),
		Number:   rapid.Int().Draw(t, "number"),
		Reversed: rapid.Bool().Draw(t, "reversed"),
		Result: president.Result{
			By: president.Clause(drawByte("by")), Players: rapid.Int().Draw(t, "players"),
			Points: [president.MaxPlayers]int{rapid.Int().Draw(t, "points"), rapid.Int().Draw(t, "points")},
		},
	}
	l := narrate.Language(drawByte("language"))
	sentence := l.President(o)
	require.NotEmpty(t, sentence)
	require.NotContains(t, sentence, "{")
	o.Result.By, o.Result.Players = president.P21, rapid.IntRange(0, 8).Draw(t, "few players")
	require.NotEmpty(t, l.PresidentResult(o.Result))
	require.NotEmpty(t, l.PresidentReason(president.Reason(drawByte("reason"))))
	require.NotEmpty(t, l.PresidentCards(o.Cards))
	require.NotEmpty(t, l.Role(president.Role(drawByte("role"))))
	require.NotEmpty(t, narrate.Card(cards.Card(drawByte("card"))))
}
