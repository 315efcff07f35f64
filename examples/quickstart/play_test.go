package main

import (
	"bufio"
	"bytes"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/core7/core7test"
	"github.com/cardverse/rules/examples/goofspiel"
	"github.com/cardverse/rules/examples/match"
	"github.com/cardverse/rules/examples/narrate"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// narrationOf returns the replay of a record from a seat's viewpoint, with whitespace collapsed.
func narrationOf(t *testing.T, r match.Record, lang narrate.Language, seat cards.Seat) string {
	t.Helper()
	var out bytes.Buffer
	s := &screen{out: bufio.NewWriter(&out), lang: lang}
	m := matchOf(t, r)
	m.SetTags(cards.Tags{Players: playerNames[:m.Players()]})
	require.NoError(t, show(s, options{seat: seat}, m))
	require.NoError(t, s.out.Flush())
	return strings.Join(strings.Fields(out.String()), " ")
}

// The output does not change when the other seats get different hands that are consistent with the view.
func TestOutputIgnoresHiddenCards(t *testing.T) {
	pick := rand.New(rand.NewPCG(1, 2)).IntN
	for range 50 {
		r := core7test.Match(core7.Default(), pick)
		r.Actions, r.Tags = r.Actions[:2], cards.Tags{}
		state, err := r.State()
		require.NoError(t, err)
		viewer := cards.Seat(pick(2))
		sampled := state.View(viewer).Sample(pick)
		other := slices.Clone(r.Actions)
		for i, a := range other {
			other[i] = core7.Choose(a.Seat(), sampled.Hand(a.Seat()))
		}
		for _, seat := range []cards.Seat{viewer, cards.Spectator} {
			require.Equal(t, narrationOf(t, r, 0, seat), narrationOf(t, core7.Record{Rules: r.Rules, Actions: other}, 0, seat))
		}
	}
	for range 50 {
		rules := president.Default(3 + pick(4))
		state, err := president.New(rules)
		require.NoError(t, err)
		deal := state.Shuffled(pick)
		for _, a := range deal {
			state, err = state.Next(a)
			require.NoError(t, err)
		}
		viewer := cards.Seat(pick(rules.Players))
		sampled := state.View(viewer).Sample(pick)
		var other []president.Action
		for seat := range cards.Seat(rules.Players) {
			other = append(other, president.Deal(seat, sampled.Hand(seat)))
		}
		require.NotEqual(t, deal, other)
		for _, seat := range []cards.Seat{viewer, cards.Spectator} {
			require.Equal(t, narrationOf(t, president.Record{Rules: rules, Actions: deal}, 0, seat),
				narrationOf(t, president.Record{Rules: rules, Actions: other}, 0, seat))
		}
	}
}

// In both languages, every kind of CORE7 result is narrated with its clause, and President's standings list every
// player.
func TestEveryResultIsNarrated(t *testing.T) {
	pick := rand.New(rand.NewPCG(1, 2)).IntN
	for _, lang := range narrate.Languages() {
		for _, by := range []core7.Clause{core7.C10, core7.C11, core7.C13, core7.C14, core7.C15, core7.C16} {
			r, err := core7test.Ending(core7.Default(), by, pick)
			require.NoError(t, err)
			state, err := r.State()
			require.NoError(t, err)
			result, _ := state.Result()
			text := narrationOf(t, r, lang, 0)
			require.Contains(t, text, strings.Join(strings.Fields(lang.Core7Result(result, playerNames...)), " "))
			require.Contains(t, text, "("+by.String()+")")
		}
		for seed := range 20 {
			rules := president.Rules{Players: 3, Rounds: 2, Revolution: true}
			r := presidenttest.Random(rules, rand.New(rand.NewPCG(uint64(seed), 0)).IntN)
			state, err := r.State()
			require.NoError(t, err)
			result, _ := state.Result()
			text := narrationOf(t, r, lang, 0)
			require.Contains(t, text, strings.Join(strings.Fields(lang.PresidentResult(result, playerNames...)), " "))
			for seat, name := range playerNames[:3] {
				row := []string{strconv.Itoa(result.Standing(cards.Seat(seat))), strconv.Itoa(result.Points[seat]), name, strconv.Itoa(result.Places.Of(cards.Seat(seat))), lang.Role(result.Role(cards.Seat(seat)))}
				require.Contains(t, text, strings.Join(row, " "))
			}
		}
	}
}

// The summary of a series agrees with the results printed above it.
func TestSeriesCountMatches(t *testing.T) {
	text := mustRun(t, "-game", "core7", "-seed", "11", "-matches", "200", "-seat", "spectator")
	ann, ben := strings.Count(text, "Result: Ann wins"), strings.Count(text, "Result: Ben wins")
	require.Less(t, ann+ben, 200, "there are draws")
	require.True(t, strings.HasSuffix(text, fmt.Sprintf("\n\n200 matches: Ann won %d, Ben won %d, %d drawn.\n", ann, ben, 200-ann-ben)))
	require.Contains(t, text, "\nMatch 200 of 200\n")

	text = mustRun(t, "-game", "president", "-seed", "11", "-matches", "40", "-players", "3", "-seat", "spectator")
	want := "\n\n40 matches. How often each player had the most points, including ties:\n"
	for _, name := range playerNames[:3] {
		want += fmt.Sprintf("  %s %d\n", name, len(regexp.MustCompile("(?m)^    1 +3 +"+name+" ").FindAllString(text, -1)))
	}
	require.True(t, strings.HasSuffix(text, want), want)
}

// newGenericDemo returns a generic demo for a game without a dedicated screen. It uses the game's own narration.
func newGenericDemo(s *screen, g match.Game) demo {
	words := presidentWordsIn[s.lang].words
	words.title = strings.Replace(words.title, "President", g.Name(), 1)
	return demo{
		game: g.Name(), title: g.Name(), words: &words,
		start: func() (match.Match, error) { return g.New(0, nil) },
		watch: func(v viewer) watcher { return narrationWatcher{v} },
	}
}

// narrationWatcher is a watcher that prints only narration.
type narrationWatcher struct{ viewer }

func (narrationWatcher) introduce() {}
func (narrationWatcher) flush()     {}
func (narrationWatcher) board()     {}

func (w narrationWatcher) update(me match.Look, from int) bool {
	for _, sentence := range me.Sentences(from, w.lang, w.names...) {
		w.paragraph("  ", "", phrase{text: sentence})
	}
	return false
}

func (w narrationWatcher) series(_ int, firstPlaces []int) {
	for seat, name := range w.contestants() {
		w.printLine("  %s %d", name, firstPlaces[seat])
	}
}

// TestGameWithoutDedicatedScreen plays a game that has no dedicated screen.
func TestGameWithoutDedicatedScreen(t *testing.T) {
	var out bytes.Buffer
	s := &screen{out: bufio.NewWriter(&out)}
	require.NoError(t, newGenericDemo(s, goofspiel.Game()).play(s, options{seed: seed{low: 7}, matches: 2}))
	require.NoError(t, s.out.Flush())
	require.Contains(t, out.String(), "goofspiel, seed 7\n")
	require.Equal(t, 2*8, strings.Count(out.String(), " bids"), "two matches of four rounds, each with two bids")
	require.Regexp(t, `(?s)Match 2 of 2.*Ben bids: \d against \d\.\n\n  Ann \d\n  Ben \d\n$`, out.String())
}

// TestHouseRulesAreExplained checks the introduction, and the narration of the penalty (H5).
func TestHouseRulesAreExplained(t *testing.T) {
	rules := president.Rules{Players: 4, Rounds: 4, Opener: president.OpenerThree, Reenter: true, Equal: president.EqualSkips,
		Enders: cards.RanksOf(cards.Four, cards.Eight), Penalty: true, Exchange: president.ExchangeNone}
	r := presidenttest.Random(rules, rand.New(rand.NewPCG(1, 2)).IntN)
	for _, lang := range narrate.Languages() {
		text := narrationOf(t, r, lang, 0)
		for _, rule := range lang.PresidentRules(rules) {
			if rule.Topic == "ranks" || strings.Contains(rule.Clause, "H") {
				require.Contains(t, text, rule.Text)
			}
		}
		require.Contains(t, text, lang.HouseRule(rules, president.H6))
		penalties := 0
		for step := range r.Replay() {
			for _, e := range step.Events {
				if o := e.For(0); o.Kind == president.WentOut {
					if rank := step.Action.Cards().Lowest().Rank(); rank == cards.Two || rules.Enders.Has(rank) {
						o.Cards = step.Action.Cards()
						penalties++
					}
					require.Contains(t, text, lang.President(o, playerNames...))
				}
			}
		}
		require.Positive(t, penalties)
	}
}
