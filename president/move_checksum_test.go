package president_test

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/gametest/testdata/movetest"
	"github.com/cardverse/rules/president"
)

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
