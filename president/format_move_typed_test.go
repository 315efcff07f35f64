package president_test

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
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// typist writes actions as people do in chat, independently of the parser's tables.
type typist struct {
	pick   func(n int) int
	habits map[string]int // how often each habit was used

	named cards.Set // the cards whose suits the last text names
	kept  bool      // the last text could be mistaken for plain ranks or full cards, which keep their meaning
	body  string    // the last text, without its verb and decoration
	used  []string  // the habits in the last text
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
	w.used = append(w.used, habit)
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
		return rank + gap + each(func(suit string) string { return suit })
	}
	gap = w.oneOf(gap, gap, " of ")
	return each(func(suit string) string { return rank + gap + suit })
}

func (w *typist) write(a president.Action) string {
	w.named, w.used = 0, nil
	var groups []string
	rankStyle, suitStyle := w.pick(5), w.pick(4)
	for r := cards.Three; r <= cards.Two; r++ {
		if set := a.Cards().OfRank(r); set != 0 {
			groups = slices.Insert(groups, w.pick(len(groups)+1), w.group(set, rankStyle, suitStyle))
		}
	}
	text := strings.Join(groups, w.oneOf(" ", ", ", " and ", " + "))
	w.body = text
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

// meant reports whether a differs from want, the last action written, only in suits that the text does not name.
func (w *typist) meant(want, a president.Action) bool {
	for r := cards.Three; r <= cards.Two; r++ {
		if a.Cards().OfRank(r).Len() != want.Cards().OfRank(r).Len() {
			return false
		}
	}
	return a.Kind() == want.Kind() && w.named&^a.Cards() == 0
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
		if _, spelling, found := strings.Cut(p.Msg, "has several meanings: if you mean "); found {
			return []string{strings.TrimSuffix(spelling, ", write that")}
		}
	}
	return nil
}

// A legal move in one of the typist's styles is read as intended, or is refused with a suggestion that is. The exception is
// a text that is also a list of cards or ranks, such as "Ks" for several kings, which is read literally.
func TestParseMove_IntendedOrRefusedUnlessLiteral(t *testing.T) {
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
					got, err := v.ParseMove(text)
					ok := err == nil && w.meant(want, got)
					for _, spelling := range suggestions(err) {
						seen["ambiguous"]++
						a, err := v.ParseMove(spelling)
						require.NoError(t, err, "%q suggests %q", text, spelling)
						ok = ok || w.meant(want, a)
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

var (
	// releasedSyntax matches the cards, ranks and names that version 1.3 read, which keep their meaning.
	releasedSyntax = regexp.MustCompile(`(?i)^((jack|queen|king|ace|((10|[2-9tjqkavdr])[cdhs♣♦♥♠]?)+) +)+$`)
	// countFirst matches text in which a rank can be the count of the next one.
	countFirst = regexp.MustCompile(`(?i)\b([2-4a]|two|three|four):? ([x×*] )?:?[0-9a-z]`)
	// countLast matches text in which the rank before a count can be a suit or a spade: d three, 4s four.
	countLast = regexp.MustCompile(`(?i)^(d|([2-4]|:[a-z]+:)s) `)
)

// An illegal move is refused, even if its text has a far-fetched reading that is legal.
func TestParseMove_IllegalMoveIsRefused(t *testing.T) {
	seen := map[string]int{}
	plain := strings.NewReplacer("\ufe0f", "", "\u20e3", "", " and ", ", ", " + ", ", ", " of ", "_")
	rapid.Check(rapidtest.Checks(t, 20), func(t *rapid.T) {
		pick := rand.New(rand.NewPCG(rapid.Uint64().Draw(t, "seed"), 0)).IntN
		w := typist{pick: pick, habits: map[string]int{}}
		rules := president.Default(3 + pick(2))
		rules.Rounds = 2
		for step, err := range presidenttest.Match(rules, pick).Replay() {
			require.NoError(t, err)
			for seat := range cards.Seat(rules.Players) {
				v := step.State.View(seat)
				legal := v.AppendLegal(nil)
				for range min(2*len(legal), 300) {
					// The move has any cards of one rank or, in the exchange, one card each of two ranks.
					ofRank := func(n int) (set cards.Set) {
						lane := slices.Collect(cards.Deck.OfRank(cards.Three + cards.Rank(pick(cards.NumRanks))).All())
						for set.Len() < n {
							set = set.With(lane[pick(len(lane))])
						}
						return set
					}
					want := president.Play(seat, ofRank(1+pick(4)))
					if step.State.Phase() == president.Returning {
						first, second := ofRank(1), ofRank(1)
						want = president.Return(seat, []cards.Set{want.Cards(), first | second}[pick(2)])
					}
					text := w.write(want)
					body := plain.Replace(w.body)
					got, err := v.ParseMove(text)
					switch {
					case slices.ContainsFunc(legal, func(a president.Action) bool { return w.meant(want, a) }):
					case w.kept, releasedSyntax.MatchString(strings.ReplaceAll(body, ",", " ") + " "):
					case slices.Contains(w.used, "plural"): // the text has no count
					// In the next three cases, the likeliest reading is not the intended one: 2 king, king two, 6 ♥ 10.
					case countFirst.MatchString(body) && (len(w.used) > 1 || w.used[0] != "count before" && w.used[0] != "article"):
					case slices.Contains(w.used, "count after") && (want.Kind() == president.KindReturn || countLast.MatchString(body)):
					case len(w.used) > 1 && slices.Contains(w.used, "suit first") && !strings.Contains(body, ","):
					case err == nil:
						t.Fatalf("%q for the illegal %v, holding %v: got %v", text, want, v.Hand(), got)
					default:
						seen[v.Check(want).(president.Reason).Code()]++
					}
				}
			}
		}
	})
	for _, want := range []string{"not_held", "wrong_count", "too_low", "return_size"} {
		require.Positive(t, seen[want], want)
	}
}
