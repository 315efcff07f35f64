package core7_test

import (
	"errors"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/cardverse/rules/ai/gametest/testdata/rapidtest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/core7/core7test"
)

// typist writes actions as people do in chat, independently of the parser's tables.
type typist struct {
	pick   func(n int) int
	habits map[string]int // how often each habit was used
}

func (w *typist) oneOf(list ...string) string { return list[w.pick(len(list))] }

// group writes the cards of one color.
func (w *typist) group(color string, n int, habit string) string {
	w.habits[habit]++
	count, gap := strconv.Itoa(n), w.oneOf("", " ")
	word := []string{1: "one", "two", "three", "four", "five", "six", "seven"}[n]
	switch {
	case habit == "repeated", n == 1 && w.pick(2) == 0:
		return strings.TrimSpace(strings.Repeat(color+" ", n))
	case habit == "count before":
		return w.oneOf(count+gap, count+"\ufe0f\u20e3"+gap, word+" ", ":"+word+":"+gap) + color
	case habit == "count after":
		return color + w.oneOf(gap+count, " "+word, " :"+word+":")
	case habit == "times before":
		return count + gap + w.oneOf("x", "×") + " " + color
	}
	return color + " " + w.oneOf("x", "×") + gap + count
}

func (w *typist) write(a core7.Action) string {
	hand := a.Hand().With(a.Color())
	colors := strings.Fields(w.oneOf(
		"red green blue gray", "reds greens blues greys", "R G B X", "🔴 🟢 🔵 ⚪\ufe0f", "🟥 🟩 🟦 ⬜", "สีแดง สีเขียว สีน้ำเงิน สีเทา",
		":red_circle: :large_green_circle: :large_blue_circle: :white_circle:",
	))
	habits := []string{"repeated", "count before", "count after", "times before", "times after"}
	habit, separator := w.oneOf(habits...), w.oneOf(" ", ", ", " and ", "\n", " + ")
	var groups []string
	for c := core7.Red; c <= core7.Gray; c++ {
		if separator != " " && strings.HasPrefix(habit, "count") { // punctuation lets people change sides
			habit = w.oneOf(habit, habit, "count before", "count after")
		}
		if hand.Has(c) {
			groups = slices.Insert(groups, w.pick(len(groups)+1), w.group(colors[c-1], hand.Count(c), habit))
		}
	}
	text := w.oneOf("", "play ", a.Kind().String()+" ") + strings.Join(groups, separator)
	text = w.oneOf(text, text, strings.ToLower(text), strings.ToUpper(text))
	return w.oneOf(text, text, text+".", text+"!", text+" please", "*"+text+"*", "`"+text+"`", text+"\u034f", "\u200e"+text+" \U000e0000")
}

// suggestions returns the spellings in the message of an ambiguous move.
func suggestions(err error) []string {
	if p, ok := errors.AsType[*core7.ParseError](err); ok && p.Code == cards.CodeUnknown {
		if _, list, found := strings.Cut(p.Msg, "ambiguous: write "); found {
			return strings.Split(strings.ReplaceAll(list, `"`, ""), " or ")
		}
	}
	return nil
}

// Text becomes the move that the player meant, or is refused without a false reason.
func TestParseMove_NeverAnotherMove(t *testing.T) {
	seen := map[string]int{}
	rapid.Check(rapidtest.Checks(t, 200), func(t *rapid.T) {
		pick := rand.New(rand.NewPCG(rapid.Uint64().Draw(t, "seed"), 0)).IntN
		w := typist{pick, seen}
		for step, err := range core7test.Random(core7.Default(), pick).Replay() {
			require.NoError(t, err)
			for seat := range cards.Seat(core7.NumSeats) {
				v := step.State.View(seat)
				legal := v.AppendLegal(nil)
				for range (len(legal) + 1) / 2 {
					want := legal[pick(len(legal))]
					text := w.write(want)
					got, err := v.ParseMove(text)
					ok := got == want
					for _, spelling := range suggestions(err) {
						seen["ambiguous"]++
						a, err := v.ParseMove(spelling)
						require.NoError(t, err, "%q suggests %q", text, spelling)
						ok = ok || a == want
					}
					if !ok {
						t.Fatalf("%q for %v: got %v, %v", text, want, got, err)
					}
					seen[want.Kind().String()]++
				}
			}
		}
	})
	for _, want := range []string{
		"repeated", "count before", "count after", "times before", "times after", "ambiguous", "choose", "lock", "discard",
	} {
		require.Positive(t, seen[want], want)
	}
}
