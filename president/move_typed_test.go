package president_test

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
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// typist writes actions as people do in chat, independently of the parser's tables.
type typist struct {
	pick   func(n int) int
	habits map[string]int // how often each habit was used

	named cards.Set // the cards whose suits the last text names
	kept  bool      // the last text could be mistaken for plain ranks or full cards, which keep their meaning
}

func (w *typist) oneOf(list ...string) string { return list[w.pick(len(list))] }

func (w *typist) rank(r cards.Rank, style int) string {
	word := strings.Fields("three four five six seven eight nine ten jack queen king ace two")[r-1]
	short := strings.NewReplacer("V", "J", "D", "Q", "R", "K").Replace(r.String())
	switch digit := r < cards.Ten || r == cards.Two; {
	case style == 0:
		return word
	case style == 1:
		return r.String()
	case style == 2 && digit:
		w.habits["emoji"]++
		return w.oneOf(short+"\ufe0f\u20e3", ":"+word+":")
	}
	return short
}

func (w *typist) suit(s cards.Suit, style int) string {
	name := []string{"club", "diamond", "heart", "spade"}[s]
	return []string{s.String(), string([]rune("♣♦♥♠")[s]) + w.oneOf("", "\ufe0f"), name + "s", ":" + name + w.oneOf("s:", "_suit:")}[style]
}

// group writes the cards of one rank.
func (w *typist) group(set cards.Set, rankStyle, suitStyle int) string {
	rank, n := w.rank(set.Lowest().Rank(), rankStyle), set.Len()
	count := w.oneOf(strconv.Itoa(n), []string{1: "one", "two", "three", "four"}[n])
	plural := rank
	if n > 1 {
		plural = strings.Replace(rank+w.oneOf("s", "s", "'s"), "sixs", "sixes", 1)
	}
	gap := w.oneOf("", " ")
	if rankStyle == 0 || suitStyle == 2 {
		gap = " "
	}
	each := func(spell func(suit string) string) string {
		var list []string
		for card := range set.All() {
			list = append(list, spell(w.suit(card.Suit(), suitStyle)))
		}
		return strings.Join(list, w.oneOf(" ", ", ", " and "))
	}
	habit := w.oneOf("count before", "count after", "times", "article", "plural", "repeated", "suit first", "suit last", "suit list")
	w.habits[habit]++
	switch habit {
	case "count before":
		return count + " " + w.oneOf(plural, plural, rank)
	case "count after":
		return w.oneOf(plural, rank) + " " + count
	case "times":
		x, count := w.oneOf("x", "×", "*"), strconv.Itoa(n)
		return w.oneOf(count+x+" "+rank, count+" "+x+" "+plural, rank+" "+x+count, rank+" "+x+" "+count, rank+" "+count+x)
	case "article":
		return []string{1: w.oneOf("a ", "an ", "the "), w.oneOf("a pair of ", "both "), "triple ", "quad "}[n] + plural
	case "plural":
		return w.oneOf("", "the ", "my ") + plural
	case "repeated":
		return each(func(string) string { return rank })
	}
	w.named |= set
	switch habit {
	case "suit first":
		return each(func(suit string) string { return suit + gap + rank })
	case "suit list":
		return rank + " " + each(func(suit string) string { return suit })
	}
	gap = w.oneOf(gap, gap, " of ")
	return each(func(suit string) string { return rank + gap + suit })
}

func (w *typist) write(a president.Action) string {
	w.named = 0
	var groups []string
	rankStyle, suitStyle := w.pick(5), w.pick(4)
	for r := cards.Three; r <= cards.Two; r++ {
		if set := a.Cards().OfRank(r); set != 0 {
			groups = slices.Insert(groups, w.pick(len(groups)+1), w.group(set, rankStyle, suitStyle))
		}
	}
	text := strings.Join(groups, w.oneOf(" ", ", ", " and ", " + "))
	w.kept = keepsMeaning(text) || text == "hA" // "ha" is refused on purpose
	switch a.Kind() {
	case president.KindPass:
		text = w.oneOf("pass", "I pass", "ผ่าน", "ผ่านครับ")
	case president.KindPlay:
		text = w.oneOf("", "play ") + text
	default:
		text = w.oneOf("", "give ", "return ") + text
	}
	if !strings.Contains(" "+text, " a ") { // otherwise, only the case distinguishes the article from the ace
		text = w.oneOf(text, text, strings.ToLower(text), strings.ToUpper(text))
	}
	return w.oneOf(text, text, text+".", text+"!", text+" please", "*"+text+"*", "`"+text+"`", text+"\u034f", "\u200e"+text+" \U000e0000")
}

// keepsMeaning reports whether a text has only full cards, or only ranks from one alphabet.
func keepsMeaning(text string) bool {
	text = strings.NewReplacer(" and ", " ", "+", " ", ",", " ", "\ufe0f", "", "\u20e3", "", "10", "T").Replace(text)
	full := true
	for word := range strings.FieldsSeq(text) {
		_, err := cards.ParseCard(word)
		full = full && err == nil
	}
	text = strings.ToUpper(text)
	return full || strings.Trim(text, "23456789TAJQK ") == "" || strings.Trim(text, "23456789TAVDR ") == ""
}

// suggestions returns the spellings in the message of an ambiguous move.
func suggestions(err error) []string {
	if p, ok := errors.AsType[*president.ParseError](err); ok && p.Code == cards.CodeUnknown {
		if _, list, found := strings.Cut(p.Msg, "ambiguous: write "); found {
			return strings.Split(strings.ReplaceAll(list, `"`, ""), " or ")
		}
	}
	return nil
}

// Text becomes the move that the player meant, or is refused without a false reason.
func TestParseMove_NeverAnotherMove(t *testing.T) {
	seen := map[string]int{}
	rapid.Check(rapidtest.Checks(t, 40), func(t *rapid.T) {
		pick := rand.New(rand.NewPCG(rapid.Uint64().Draw(t, "seed"), 0)).IntN
		w := typist{pick: pick, habits: seen}
		rules := president.Default(3 + pick(2))
		rules.Rounds = 2
		for step, err := range presidenttest.Match(rules, pick).Replay() {
			require.NoError(t, err)
			for seat := range cards.Seat(rules.Players) {
				v := step.State.View(seat)
				legal := v.AppendLegal(nil)
				for range min(len(legal)/2, 20) {
					want := legal[pick(len(legal))]
					text := w.write(want)
					if w.kept && want.Kind() != president.KindPass {
						continue
					}
					meant := func(a president.Action) bool {
						for r := cards.Three; r <= cards.Two; r++ {
							if a.Cards().OfRank(r).Len() != want.Cards().OfRank(r).Len() {
								return false
							}
						}
						return a.Kind() == want.Kind() && w.named&^a.Cards() == 0
					}
					got, err := v.ParseMove(text)
					ok := err == nil && meant(got)
					for _, spelling := range suggestions(err) {
						seen["ambiguous"]++
						a, err := v.ParseMove(spelling)
						require.NoError(t, err, "%q suggests %q", text, spelling)
						ok = ok || meant(a)
					}
					if !ok {
						t.Fatalf("%q for %v, holding %v: got %v, %v", text, want, v.Hand(), got, err)
					}
					seen[want.Kind().String()+strconv.Itoa(want.Cards().Len())]++
				}
			}
		}
	})
	for _, want := range []string{
		"count before", "count after", "times", "article", "plural", "repeated", "suit first", "suit last", "suit list", "emoji",
		"ambiguous", "pass0", "play1", "play2", "play3", "play4", "return1", "return2",
	} {
		require.Positive(t, seen[want], want)
	}
}
