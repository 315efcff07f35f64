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
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
)

// typed returns the notation of the action for a typed move, or the code of its error.
func typed(t testing.TB, v core7.View, text string) string {
	a, err := v.ParseMove(text)
	if illegal, ok := errors.AsType[*core7.IllegalError](err); ok {
		require.Equal(t, illegal.Reason, v.Check(illegal.Action))
		return illegal.Reason.Code()
	}
	if invalid, ok := errors.AsType[*core7.ParseError](err); ok {
		require.Positive(t, invalid.Line)
		return string(invalid.Code)
	}
	require.NoError(t, err)
	require.NoError(t, v.Check(a))
	return a.String()
}

func TestParseMove(t *testing.T) {
	host, err := core7.NewHost(core7.Default())
	require.NoError(t, err)
	// Each step checks seat 1's typed moves, then applies some moves.
	for _, step := range []struct {
		want map[string]string
		then []string // by seat; "" for no move
	}{
		{map[string]string{
			"RRGGBBX": "1:choose=RRGGBBX", "xbgrbgr": "1:choose=RRGGBBX", "choose=RRRRRRR": "1:choose=RRRRRRR",
			"4 reds, 3 Grey": "1:choose=RRRRXXX", "red red gg 3 b": "1:choose=RRGGBBB", "ＲＲＲＲＲＲＸ": "1:choose=RRRRRRX",
			"red": "hand_size", "23 red": "hand_size", "lock red": "not_all_chosen", "7": "unknown_value", "": "empty",

			"red 2, green 2, blue 2, gray": "unknown_value", "2 red, green 2, blue 2, gray": "unknown_value", "R2G2B2X": "unknown_value",
			"red, 2 green, 2 blue, 2 gray": "1:choose=RGGBBXX", "3 red green 2 blue gray": "1:choose=RRRGBBX", "3r2g1b1x": "1:choose=RRRGGBX",
			"red x3, green x3, blue": "1:choose=RRRGGGB", "r x6": "hand_size", "red: 3, blue: 4": "1:choose=RRRBBBB",
			"3 red 🔴 4 🟢 green": "1:choose=RRRGGGG", "2 rgb x": "1:choose=RRGGBBX", "r g b 5 x": "hand_size", "rrr 2 g": "hand_size",
			"2 r 4 x g b": "hand_size", "4 g, x, 2 b, x": "hand_size",

			"3x red, 2x blue": "hand_size", "red x3, blue x2": "hand_size", "🔴x3 🔵x2": "hand_size", "red x6": "hand_size",
			"6x red": "hand_size", "gray x6": "hand_size", "red x 6": "hand_size", "R 6X": "hand_size", "x 6r": "1:choose=RRRRRRX",
			"red x2 5x blue": "1:choose=RRBBBBB", "red x6 5x blue": "hand_size", "4green gray 2 blue": "unknown_value",
			"x: 2, 5x r": "1:choose=RRRRRXX", "r x2, 5x b": "1:choose=RRBBBBB",
			"6 x red": "1:choose=RXXXXXX", "3r 4x": "1:choose=RRRXXXX", "2r 3x g b": "1:choose=RRGBXXX",
		}, []string{"", "3 red 4 green"}},
		{map[string]string{"red": "not_all_chosen", "7 red": "already_chosen"}, []string{"7 red"}},
		{map[string]string{
			"red": "1:lock=R", "G": "1:lock=G", "play green": "1:lock=G", "LOCK red": "1:lock=R", "lock=R": "1:lock=R", "1:lock=G": "1:lock=G",
			"blue": "not_held", "discard red": "no_discard_due", "0:lock=R": "not_your_seat",
			"red green": "out_of_range", "lock": "out_of_range", "pink": "unknown_value", "pass": "unknown_value",

			"Red!": "1:lock=R", "a red card": "1:lock=R", "red x1": "1:lock=R", "red?": "unknown_value", "not red": "unknown_value",
			":x": "unknown_value", ":x:": "unknown_value", "grab": "unknown_value",
		}, []string{"red", "green"}},
		{map[string]string{"red": "1:discard=R", "discard g": "1:discard=G", "lock red": "discard_due", "x": "not_held"}, nil},
	} {
		for text, want := range step.want {
			require.Equal(t, want, typed(t, host.View(1), text), "%q", text)
		}
		for seat, text := range step.then {
			if seat := cards.Seat(seat); text != "" {
				_, err := host.SubmitText(seat, host.Made(seat), text)
				require.NoError(t, err)
			}
		}
	}
}

func FuzzParseMove(f *testing.F) {
	s, err := core7.New(core7.Default())
	require.NoError(f, err)
	for _, seed := range []string{"choose 4 red,3 x", "RRGGBBX", "0:lock=R", "255 \xff"} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) { typed(t, s.View(0), text) })
}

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
