package core7_test

import (
	"errors"
	"math/rand/v2"
	"regexp"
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

	body    string // the last text, without its verb and decoration
	letterX bool   // the last text has gray as X, and no multiplication sign
}

func (w *typist) oneOf(list ...string) string { return list[w.pick(len(list))] }

// group writes the cards of one color.
func (w *typist) group(color string, n int, habit string) string {
	w.habits[habit]++
	count, gap := strconv.Itoa(n), w.oneOf("", " ")
	word := []string{1: "one", "two", "three", "four", "five", "six", "seven", "eight", "nine"}[n]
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
		"red green blue silver", "แดง เขียว ฟ้า เงิน", "สีแดง สีเขียว สีน้ำเงิน สีเงิน",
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
	w.body, w.letterX = strings.Join(groups, separator), colors[0] == "R" && hand.Has(core7.Gray) && strings.HasPrefix(habit, "count")
	text := w.oneOf("", "play ", a.Kind().String()+" ") + w.body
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

var (
	// releasedSyntax matches the texts that version 1.3 read, which keep their meaning.
	releasedSyntax = regexp.MustCompile(`(?i)^((\d+ +)?((red|green|blue|gr[ae]y)s?|[rgbx]+) +)+$`)
	// timesOrGray matches text whose only count is next to an X, which is read as a multiplication sign: R X6.
	timesOrGray = regexp.MustCompile(`^[RGB ,+\nand]*(X ?[^RGBX ,]+|[^RGBX ,]+ ?X)[RGB ,+\nand]*$`)
)

// A legal move that is written in one style is read as intended, or is refused: with a suggestion that is the intended
// move, or for its size if a gray X looks like a multiplication sign.
func TestParseMove_IntendedOrRefusedInOneStyle(t *testing.T) {
	seen := map[string]int{}
	rapid.Check(rapidtest.Checks(t, 200), func(t *rapid.T) {
		pick := rand.New(rand.NewPCG(rapid.Uint64().Draw(t, "seed"), 0)).IntN
		w := typist{pick: pick, habits: seen}
		for step, err := range core7test.Random(core7.Default(), pick).Replay() {
			require.NoError(t, err)
			for seat := range cards.Seat(core7.NumSeats) {
				v := step.State.View(seat)
				legal := v.AppendLegal(nil)
				for range (len(legal) + 1) / 2 {
					want := legal[pick(len(legal))]
					text := w.write(want)
					got, err := v.ParseMove(text)
					ok := got == want || w.letterX && timesOrGray.MatchString(w.body) && errors.Is(err, core7.ErrHandSize)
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

// An illegal move is refused, even if its text has a far-fetched reading that is legal.
func TestParseMove_IllegalMoveIsRefused(t *testing.T) {
	seen := map[core7.Kind]int{}
	plain := strings.NewReplacer("\ufe0f", "", "\u20e3", "", " and ", " ", "+", " ", ",", " ", "\n", " ")
	rapid.Check(rapidtest.Checks(t, 200), func(t *rapid.T) {
		pick := rand.New(rand.NewPCG(rapid.Uint64().Draw(t, "seed"), 0)).IntN
		w := typist{pick: pick, habits: map[string]int{}}
		for step, err := range core7test.Random(core7.Default(), pick).Replay() {
			require.NoError(t, err)
			for seat := range cards.Seat(core7.NumSeats) {
				v := step.State.View(seat)
				legal := v.AppendLegal(nil)
				for range len(legal) {
					var hand core7.Hand
					color := core7.Red + core7.Color(pick(4))
					want := core7.Lock(seat, color)
					switch legal[0].Kind() {
					case core7.KindDiscard:
						want = core7.Discard(seat, color)
					case core7.KindChoose:
						for range 1 + pick(9) {
							if hand = hand.With(color); pick(3) == 0 {
								color = core7.Red + core7.Color(pick(4))
							}
						}
						want = core7.Choose(seat, hand)
					}
					text := w.write(want)
					if v.Check(want) == nil || releasedSyntax.MatchString(plain.Replace(w.body)+" ") || w.letterX && timesOrGray.MatchString(w.body) {
						continue
					}
					if got, err := v.ParseMove(text); err == nil {
						t.Fatalf("%q for the illegal %v: got %v", text, want, got)
					}
					seen[want.Kind()]++
				}
			}
		}
	})
	require.Len(t, seen, 3)
}

// A player may write each color in another way, provided that it shows which color a count belongs to.
func TestParseMove_MixedStyles(t *testing.T) {
	s, err := core7.New(core7.Default())
	require.NoError(t, err)
	attached := []string{"C", "NC", "CN", "C: N", "C:N", "C xN", "Nx C", "C ×N", "N× C"}
	apart := []string{"N C", "C N", "N x C", "C x N", "C Nx", "xN C"}
	seen := map[string]bool{}
	check := func(t *rapid.T, w typist) {
		var hand core7.Hand
		for range []int{7, 7, 1 + w.pick(12)}[w.pick(3)] {
			hand = hand.With(core7.Red + core7.Color(w.pick(4)))
		}
		colors, separator, styles := strings.Fields(w.oneOf("red green blue gray", "🔴 🟢 🔵 ⚪")), w.oneOf(" ", ", "), attached
		if separator != " " {
			styles = slices.Concat(attached, apart)
		}
		var groups []string
		for i, color := range colors {
			if n, style := hand.Count(core7.Red+core7.Color(i)), w.oneOf(styles...); n > 0 {
				if seen[style] = true; style == "C" {
					style += strings.Repeat(" C", n-1)
				}
				groups = slices.Insert(groups, w.pick(len(groups)+1), strings.NewReplacer("C", color, "N", strconv.Itoa(n)).Replace(style))
			}
		}
		text := strings.Join(groups, separator)
		got, err := s.View(0).ParseMove(text)
		if hand.Len() == core7.HandSize {
			require.True(t, got.Hand() == hand || slices.Contains(suggestions(err), hand.String()), "%q: got %v, %v", text, got, err)
		} else if !releasedSyntax.MatchString(strings.ReplaceAll(text, ",", "") + " ") {
			require.Error(t, err, "%q: got %v", text, got)
		}
	}
	rapid.Check(t, func(t *rapid.T) {
		pick := rand.New(rand.NewPCG(rapid.Uint64().Draw(t, "seed"), 0)).IntN
		for range 200 {
			check(t, typist{pick: pick})
		}
	})
	require.Len(t, seen, len(attached)+len(apart))
}
