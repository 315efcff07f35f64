package president_test

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/gametest/testdata/movetest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// typed returns the notation of the action for a typed move, or the code of its error.
func typed(t testing.TB, v president.View, text string) string {
	a, err := v.ParseMove(text)
	if illegal, ok := errors.AsType[*president.IllegalError](err); ok {
		require.Equal(t, illegal.Reason, v.Check(illegal.Action))
		return illegal.Reason.Code()
	}
	if invalid, ok := errors.AsType[*president.ParseError](err); ok {
		require.Positive(t, invalid.Line)
		return string(invalid.Code)
	}
	require.NoError(t, err)
	require.NoError(t, v.Check(a))
	return a.String()
}

// leadingWith returns a position in which seat 0 leads with the given hand.
func leadingWith(t testing.TB, hand string) president.State {
	var hands []cards.Set
	for _, text := range []string{hand, "6c 6d 7c", "8c"} {
		set, err := cards.ParseSet(text, " ")
		require.NoError(t, err)
		hands = append(hands, set)
	}
	s, err := presidenttest.Late(president.Default(3), hands, 0)
	require.NoError(t, err)
	return s
}

func TestParseMove(t *testing.T) {
	s := leadingWith(t, "5d 5h 5s 10c 10h Qc Qd Qs Kc Kd As")
	for text, want := range map[string]string{
		"5": "0:play=5d", "5 5": "0:play=5d5h", "55": "0:play=5d5h", "5s 5": "0:play=5d5s", "5 5d": "0:play=5d5h",
		"kk": "0:play=RcRd", "R R": "0:play=RcRd", "kd": "0:play=Rd", "10 10": "0:play=10c10h", "1010": "0:play=10c10h",
		"tt": "0:play=10c10h", "5h,5s": "0:play=5h5s", " PLAY 5H 5S\n": "0:play=5h5s", "play=5h5s": "0:play=5h5s",
		"5♥️ 5♠️": "0:play=5h5s", "５　５": "0:play=5d5h", "🔟": "0:play=10c", "as": "0:play=As", "0:play=5s": "0:play=5s",
		"Dd": "0:play=Dd", "d": "0:play=Dc", "d d": "0:play=DcDd", "ddd": "0:play=DcDdDs", "qq": "0:play=DcDd",
		"King king": "0:play=RcRd", "queen": "0:play=Dc", "ace": "0:play=As", "jack": "not_held", "aces": "not_held",

		"dd": "unknown_value", "DD": "unknown_value", "1": "unknown_value", "5x": "unknown_value",
		"": "empty", " , ": "empty", "5d 5d": "card_twice", "55555": "out_of_range", "pass 5": "trailing_data",
		strings.Repeat(" ", 2000): "out_of_range",

		"pass": "leader_passes", "play": "no_cards", "5 k": "mixed_ranks", "5c": "not_held", "a a": "not_held", "9": "not_held",
		"return 5": "no_return_due", "1:pass": "not_your_seat",
	} {
		require.Equal(t, want, typed(t, s.View(0), text), "%q", text)
	}
	require.Equal(t, "not_your_turn", typed(t, s.View(1), "9"), "the turn is checked before the cards")
	require.Equal(t, "not_your_seat", typed(t, s.View(cards.Spectator), "pass"))
	require.Equal(t, "0:play=Dd", typed(t, leadingWith(t, "Qd").View(0), "dd"))
	require.Equal(t, "0:play=DcDs", typed(t, leadingWith(t, "Qc Qs").View(0), "dd"))
}

func TestParseMove_Readings(t *testing.T) {
	const fours, exchange = "4c 4d 4h 4s", "3c 5c 5h 5s 6c 6h Qc Kc Kd As 2c"
	const tens, lead = "3c 3d 3s 5c 5s 7c 10c 10h 10s Qd Kh Ac 2c 2h 2s", "3c 3d 4c 4d 4h 4s 6h 6s Jc Js Qd 2c 2s"
	for _, c := range []struct{ hand, text, want string }{
		{fours, "4 4s", "4c 4s | 4c 4d 4h 4s"},
		{fours, "four fours", "0:play=4c4d4h4s"},
		{fours, "fours", "4c 4d | 4c 4d 4h | 4c 4d 4h 4s"},
		{fours, "the 4s", "4s | 4c 4d | 4c 4d 4h | 4c 4d 4h 4s"},
		{fours, "4 4", "0:play=4c4d"},
		{fours, "4, 4s", "0:play=4c4s"},
		{fours, "4s", "0:play=4s"},
		{fours, "4s h d", "4d 4h 4s | 4d 4h"},
		{fours, "4c, h", "0:play=4c4h"},
		{fours, "4s of hearts and clubs", "0:play=4c4h"},
		{fours, "a of :spades: 4", "mixed_ranks"},
		{"Qd Qh Qs", ":three:d", "Qd Qh Qs"},
		{"Qh Qs", "D's", "0:play=DhDs"},
		{"Qh Qs", "dd and h", "Qh Qs"},
		{fours, "a ♣ 4", "4c"},
		{fours, "4hd", "0:play=4d4h"},
		{fours, "44 hs", "0:play=4h4s"},
		{fours, "4:spades:", "0:play=4s"},
		{fours, "play a 4", "0:play=4c"},
		{fours, "2 4", "mixed_ranks"},
		{fours, "jacks", "not_held"},
		{fours, "five 4's", "out_of_range"},
		{fours, "Pass.", "leader_passes"},
		{fours, "`0:pass`\u034f", "leader_passes"},
		{"4c 4s", "4 4s", "0:play=4c4s"},
		{"3c 3d 3h 3s", "3 3 3s", "0:play=3c3d3s"},
		{"2c 2d 2s", "2 2s", "0:play=2c2s"},
		{"2c 2d 2s 3c", "3 x2", "not_held"},
		{"Qc Qd Qh", "Q d", "Qc Qd | Qd"},
		{"Qc Qd Qh", "Qhd", "0:play=DdDh"},
		{"Qc Qd Qh", "D d", "0:play=DcDd"},
		{"Qc Qh", "Q d", "0:play=DcDh"},
		{"10c Kc", "ten", "0:play=10c"},
		{"10c Kc", "2 kings", "not_held"},
		{"10c Kc", "2 king", "not_held"},
		{"Kc Kd Ks", "Ks", "0:play=Rs"},
		{exchange, "give 2 5s", "5s 2c | 5c 5h"},
		{exchange, "king 2", "Rc 2c | Rc Rd"},
		{exchange, "5 D♣", "0:return=5cDc"},
		{exchange, "give a 2", "0:return=As2c"},
		{exchange, "give 2 5", "0:return=5c2c"},
		{exchange, "give 2 and 5s", "0:return=5s2c"},
		{exchange, "give 2 5h", "0:return=5h2c"},
		{exchange, "5 and 6 of hearts", "0:return=5h6h"},
		{exchange, "a 5 and a 6", "0:return=5c6c"},
		{exchange, "give a 5 and a 6", "0:return=5c6c"},
		{exchange, "give a 5 6", "unknown_value"},
		{tens, "return a three", "3c Ac"}, // refused, with this advice
		{tens, "give a ten", "10c Ac"},
		{tens, "a queen", "0:return=DdAc"},
		{tens, "give a king", "0:return=RhAc"},
		{tens, "the 3 d clubs", "3c 3d"},
		{tens, "3 of d", "return_size"},
		{tens, "the 3 of d", "return_size"},
		{tens, "three 10s", "3c 10s"},
		{tens, "two k", "Rh 2c"},
		{tens, "3, 10 ♠", "0:return=3c10s"},
		{lead, "four 3", "4c 4d 4h"},
		{lead, "four three", "4c 4d 4h"},
		{lead, "4 of 3", "4c 4d 4h"},
		{lead, "three 2", "3c 3d"},
		{lead, "4 of 2", "4c 4d"},
		{lead, "a 6", "0:play=6h"},
		{lead, "a J", "0:play=Vc"},
		{lead, "a j", "unknown_value"},
		{lead, "5 5*", "unknown_value"},
		{lead, "two 5s of spades", "unknown_value"},
	} {
		var v president.View
		if c.hand == exchange || c.hand == tens {
			v = returningWith(t, c.hand)
		} else {
			v = leadingWith(t, c.hand).View(0)
		}
		got := typed(t, v, c.text)
		if _, err := v.ParseMove(c.text); suggestions(err) != nil {
			got = strings.Join(suggestions(err), " | ")
		}
		require.Equal(t, c.want, got, "%q", c.text)
	}
	v := leadingWith(t, "5c 5d 10c Jc Qc Qd Ac Ah As 2c").View(0)
	for _, text := range []string{"pass 3 5", "pass, 3 5"} {
		_, err := v.ParseMove(text)
		require.ErrorContains(t, err, `"3" follows a pass`)
	}
	for _, text := range []string{
		"pass?", "5?", "don't pass", "not 5", "ไม่ผ่าน", "~~5~~", "Q :D", "5 xD", ":v:", ":tada:", "ha", "cat", "attack", "12", "2 cards",
		"a spade", "5-5", "hearts", "pair", "5 (2)",
	} {
		require.Equal(t, "unknown_value", typed(t, v, text), "%q", text)
	}
}

// returningWith returns a view in which seat 0 has the given cards, among others, and returns two.
func returningWith(t *testing.T, text string) president.View {
	hand, err := cards.ParseSet(text, " ")
	require.NoError(t, err)
	rules := president.Default(3)
	rules.Rounds = 2
	first := func(r cards.Rank) cards.Set { return cards.Set(0).With(hand.OfRank(r).Lowest()) }
	s, err := presidenttest.Position{Rules: rules, Hands: []cards.Set{first(cards.Three), first(cards.Ace), first(cards.Two)}}.State()
	require.NoError(t, err)
	for s.Phase() == president.Playing { // each seat goes out in turn
		s, _, err = s.Apply(s.AppendLegal(nil, s.Turn())[0])
		require.NoError(t, err)
	}
	rest := slices.Collect((cards.Deck &^ hand).All())
	for seat := range cards.Seat(rules.Players) {
		for hand.Len() < rules.HandSize(seat) {
			hand, rest = hand.With(rest[0]), rest[1:]
		}
		s, _, err = s.Apply(president.Deal(seat, hand))
		require.NoError(t, err)
		hand = 0
	}
	return s.View(0)
}

// In every phase, each legal action can be typed as its cards, and each distinct one as its ranks.
func TestParseMove_EveryLegalAction(t *testing.T) {
	rules := president.Default(4)
	rules.Rounds, rules.Opener = 2, president.OpenerThree
	kinds := map[president.Kind]bool{}
	for step, err := range presidenttest.Random(rules, nil).Replay() {
		require.NoError(t, err)
		for seat := range cards.Seat(rules.Players) {
			v := step.State.View(seat)
			check := func(actions []president.Action, spell *strings.Replacer) {
				for _, a := range actions {
					kinds[a.Kind()] = true
					require.Equal(t, a.String(), typed(t, v, spell.Replace(a.Cards().String())))
				}
			}
			check(v.AppendLegal(nil), strings.NewReplacer("-", "pass"))
			check(v.AppendDistinct(nil), strings.NewReplacer("-", "pass", "c", "", "d", "", "h", "", "s", ""))
		}
	}
	require.Len(t, kinds, 3)
}

func FuzzParseMove(f *testing.F) {
	v := leadingWith(f, "5d 5h Qc Qd").View(0)
	for _, seed := range []string{"play 5 5d", "dd", "0:pass", "5♦️,\xff", "2x q's of :hearts: d"} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) { typed(t, v, text) })
}

var chatVocabulary = movetest.Vocabulary{
	Verbs:  strings.Fields("play give return pass ลง คืน ผ่าน"),
	Common: strings.Fields("2 2 3 4 4 4 a a d d d q k s s h c ♥ x of two four king 4s dd"),
	Rare: strings.Fields(`1 5 6 7 8 9 10 0 12 t j v r 🔟 ４ 4️⃣ ♣ ♧ ♦ ♢ ♡ ❤ ♠ ♤ 's ’s × * ✖ the my : - ha cat attack Dd dh ds ddd
		three five six seven eight nine ten jack queen ace twos threes fours sixes sixs tens queens kings aces
		club clubs diamond diamonds heart hearts spade spades one an single pair pairs both double triple trip trips quad quads
		:two: :four: :keycap_ten: :one: :a: :an: :hearts: :spade: :club_suit: :tada:`),
}

// chatViews returns views in which different readings of a text are legal.
func chatViews(t *testing.T) []president.View {
	const full = "3c 3d 4c 4d 4h 4s Qc Qd Qh Kc Ks Ah As 2c 2d 2s"
	lead := leadingWith(t, full)
	return []president.View{
		lead.View(0), lead.View(1), leadingWith(t, "3h 4c 4h 6s 10h Qc Qs Kd Ad 2h").View(0),
		afterActions(t, lead, "0:play=3c3d 1:play=6c6d 2:pass").View(0),
		afterActions(t, lead, "0:play=3c 1:play=6c 2:pass").View(0),
		returningWith(t, full), returningWith(t, "3c 5h 7c 8c 9c 10s Jc Qd Kh Ac 2h"),
	}
}

// Every text keeps the action, error code or reason that it has in release v1.4, which produced the checksum.
func TestParseMove_Checksum(t *testing.T) {
	pick := rand.New(rand.NewPCG(1, 4)).IntN
	views, sum, seen := chatViews(t), sha256.New(), map[string]int{}
	for range 100_000 {
		view, text := views[pick(len(views))], chatVocabulary.Text(6, pick)
		action, err := view.ParseMove(text)
		outcome := action.Kind().String()
		if illegal, ok := errors.AsType[*president.IllegalError](err); ok {
			action, outcome = illegal.Action, illegal.Reason.Code()
		} else if suggestions(err) != nil {
			outcome = "ambiguous"
		} else if invalid, ok := errors.AsType[*president.ParseError](err); ok {
			outcome = string(invalid.Code)
		}
		seen[outcome]++
		fmt.Fprintln(sum, outcome, action, suggestions(err))
	}
	for _, outcome := range []string{
		"play", "return", "ambiguous", "unknown_value", "card_twice", "out_of_range", "trailing_data", "mixed_ranks", "not_held",
		"wrong_count", "too_low", "return_size", "not_your_turn",
	} {
		require.Greater(t, seen[outcome], 10, outcome)
	}
	require.Equal(t, "a9ad681aaf479fce", fmt.Sprintf("%.8x", sum.Sum(nil)))
}
