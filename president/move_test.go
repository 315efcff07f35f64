package president_test

import (
	"errors"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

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
		"King king": "0:play=RcRd", "queen": "0:play=Dc", "ace": "0:play=As", "jack": "not_held",

		"dd": "unknown_value", "DD": "unknown_value", "aces": "unknown_value", "1": "unknown_value", "5x": "unknown_value",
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
	for _, seed := range []string{"play 5 5d", "dd", "0:pass", "5♦️,\xff"} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) { typed(t, v, text) })
}
