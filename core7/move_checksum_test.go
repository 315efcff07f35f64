package core7_test

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/gametest/testdata/movetest"
	"github.com/cardverse/rules/core7"
)

var chatVocabulary = movetest.Vocabulary{
	Verbs:  strings.Fields("play choose lock discard"),
	Common: strings.Fields("1 2 2 2 3 3 4 5 r g b x x x red green blue gray 🔴"),
	Rare: strings.Fields(`0 6 7 20 256 ２ a zero one two three four five six seven eight nine ten × * ✖ x2 2x : x: red: rg rrg xx
		reds greens blues grays grey greys white grab card cards the my แดง เขียว น้ำเงิน เทา สี การ์ด ใบ 🟥 🟢 🟩 🔵 🟦 ⚪ ⬜ ⚫ ⬛
		:red_circle: :large_blue_circle: :green_square: :white_large_square: :black_circle: :two: :a: :x: :card:`),
}

// chatViews returns views in which different readings of a text are legal.
func chatViews(t *testing.T) []core7.View {
	choosing := newState(t).View(0) // repeated, because hands have the most readings
	return []core7.View{
		choosing, choosing, choosing, choosing,
		parseState(t, oneChosen).View(0), parseState(t, allChosen).View(1), parseState(t, discardDue).View(1),
	}
}

// Every text keeps the action, error code or reason that it has in release v1.4, which produced the checksum.
func TestParseMove_Checksum(t *testing.T) {
	pick := rand.New(rand.NewPCG(1, 4)).IntN
	views, sum, seen := chatViews(t), sha256.New(), map[string]int{}
	for range 100_000 {
		view, text := views[pick(len(views))], chatVocabulary.Text(8, pick)
		action, err := view.ParseMove(text)
		outcome := action.Kind().String()
		if illegal, ok := errors.AsType[*core7.IllegalError](err); ok {
			action, outcome = illegal.Action, illegal.Reason.Code()
		} else if suggestions(err) != nil {
			outcome = "ambiguous"
		} else if invalid, ok := errors.AsType[*core7.ParseError](err); ok {
			outcome = string(invalid.Code)
		}
		seen[outcome]++
		fmt.Fprintln(sum, outcome, action, suggestions(err))
	}
	for _, outcome := range []string{
		"choose", "lock", "discard", "ambiguous", "unknown_value", "out_of_range", "hand_size", "already_chosen", "not_held",
	} {
		require.Greater(t, seen[outcome], 10, outcome)
	}
	require.Equal(t, "836a82a1ee68dee3", fmt.Sprintf("%.8x", sum.Sum(nil)))
}
