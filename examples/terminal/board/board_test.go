package board_test

import (
	"math/rand/v2"
	"testing"

	"github.com/charmbracelet/x/ansi"
	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/core7/core7test"
	"github.com/cardverse/rules/examples/match"
	"github.com/cardverse/rules/examples/narrate"
	"github.com/cardverse/rules/examples/terminal/board"
	"github.com/cardverse/rules/examples/terminal/paint"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// boardHeight is the height available for the board on the smallest terminal. The rest is reserved for the prompt (two lines),
// the key bar (one) and the log (at least two).
const boardHeight = paint.MinHeight - 5

// requireFits checks that parts, stacked vertically, fit the smallest terminal.
func requireFits(t *testing.T, pen paint.Pen, parts ...[]string) {
	t.Helper()
	n := 0
	for _, part := range parts {
		for _, line := range part {
			require.LessOrEqual(t, pen.Width(line), paint.MinWidth, "%s", ansi.Strip(line))
			n++
		}
	}
	require.LessOrEqual(t, n, boardHeight)
}

var names = []string{"ก้องเกียรติยศยิ่งใหญ่", "Ben", "Cleo", "Dan", "Eve", "Finn"}

func style(lang narrate.Language, players int) *board.Style {
	return &board.Style{Lang: lang, Names: names[:players], Kinds: []string{"person", "expert", "normal", "random", "easy", "hard"}[:players]}
}

func TestCore7_Fits(t *testing.T) {
	for _, lang := range narrate.Languages() {
		g := board.Core7{Style: style(lang, 2)}
		for seed := range uint64(4) {
			rules := core7.Rules{Cycle: core7.Cycle(seed % 2), FewerGrays: seed >= 2}
			for step := range core7test.Random(rules, rand.New(rand.NewPCG(seed, 1)).IntN).Replay() {
				allViews := []match.View{step.State.View(0), step.State.View(1)}
				for seat := cards.Spectator; seat < 2; seat++ {
					v := step.State.View(seat)
					requireFits(t, g.Pen, g.Draw(board.Look{Eye: v}, 80), g.Hand(v))
					requireFits(t, g.Pen, g.Draw(board.Look{Eye: v, Open: allViews}, 80))
					p := g.Picker()
					p.Look(v)
					requireFits(t, g.Pen, g.Draw(board.Look{Eye: v, Below: true}, 80), p.Draw())
					require.NotEmpty(t, p.Task())
					for _, e := range step.Events {
						require.NotEmpty(t, g.Say(e.For(seat)))
						require.NotEmpty(t, g.Clause(e.For(seat)))
					}
				}
			}
		}
	}
}

func TestCore7_ShowsEveryOption(t *testing.T) {
	for _, lang := range narrate.Languages() {
		draw := func(r core7.Rules) []string {
			start, err := core7.New(r)
			require.NoError(t, err)
			return board.Core7{Style: style(lang, 2)}.Draw(board.Look{Eye: start.View(0)}, 80)
		}
		for name, r := range gametest.Options(core7.Default()) {
			require.NotEqual(t, draw(core7.Default()), draw(r), "the board does not show Rules.%s", name)
		}
	}
}

func TestPresident_Fits(t *testing.T) {
	for players, lang := range map[int]narrate.Language{3: narrate.Thai, 6: narrate.English} {
		g := board.President{Style: style(lang, players)}
		rules := president.Default(players)
		rules.Rounds = 2
		for step := range presidenttest.Random(rules, rand.New(rand.NewPCG(uint64(players), 1)).IntN).Replay() {
			var allViews []match.View
			for seat := range cards.Seat(players) {
				allViews = append(allViews, step.State.View(seat))
			}
			for seat := cards.Spectator; int(seat) < players; seat++ {
				v := step.State.View(seat)
				requireFits(t, g.Pen, g.Draw(board.Look{Eye: v}, 80), g.Hand(v))
				requireFits(t, g.Pen, g.Draw(board.Look{Eye: v, Open: allViews}, 80))
				p := g.Picker()
				p.Look(v)
				requireFits(t, g.Pen, g.Draw(board.Look{Eye: v, Below: true}, 80), p.Draw())
				require.NotEmpty(t, p.Task())
				for _, e := range step.Events {
					require.NotEmpty(t, g.Clause(e.For(seat)))
				}
			}
		}
	}
}

// TestPicker presses random keys. Both pickers must submit legal as well as illegal actions and keep a constant height.
// President's actions must belong to the player's seat.
func TestPicker(t *testing.T) {
	random := rand.New(rand.NewPCG(5, 6))
	keys := []string{"left", "right", "right", "up", "down", "space", "enter", "esc", "p", "x", ""}
	g := board.President{Style: style(narrate.English, 4)}
	p := g.Picker()
	legal, illegal := 0, 0
	for step := range presidenttest.Random(president.Default(4), random.IntN).Replay() {
		v := step.State.View(2)
		p.Look(v)
		for range 20 {
			a, ok := p.Key(keys[random.IntN(len(keys))])
			if !ok {
				continue
			}
			require.Equal(t, cards.Seat(2), a.By())
			if v.Check(a.(president.Action)) == nil {
				legal++
			} else {
				illegal++
			}
		}
		require.Len(t, p.Draw(), paint.FanHeight+1)
	}
	require.Positive(t, legal)
	require.Positive(t, illegal)

	c := board.Core7{Style: style(narrate.Thai, 2)}
	q := c.Picker()
	legal, illegal = 0, 0
	for step := range core7test.Random(core7.Default(), random.IntN).Replay() {
		v := step.State.View(0)
		q.Look(v)
		for range 40 {
			a, ok := q.Key(keys[random.IntN(len(keys))])
			if ok && v.Check(a.(core7.Action)) == nil {
				legal++
			} else if ok {
				illegal++
			}
		}
		require.Len(t, q.Draw(), 4)
	}
	require.Positive(t, legal)
	require.Positive(t, illegal)
}

// TestPicker_DefaultChoice checks that Enter passes only if nothing is playable, and leads all cards of the lowest rank.
func TestPicker_DefaultChoice(t *testing.T) {
	g := board.President{Style: style(narrate.English, 4)}
	passes, leads := 0, 0
	for step := range presidenttest.Random(president.Default(4), rand.New(rand.NewPCG(3, 3)).IntN).Replay() {
		for seat := range cards.Seat(4) {
			v := step.State.View(seat)
			if !v.Pending().Has(seat) {
				continue
			}
			p := g.Picker()
			p.Look(v)
			a, ok := p.Choice()
			require.True(t, ok)
			require.NoError(t, v.Check(a.(president.Action)), "the default choice must be legal")
			top, _ := v.Top()
			played := a.(president.Action)
			switch {
			case played.Kind() == president.KindPass:
				passes++
				require.Len(t, v.AppendDistinct(nil), 1)
			case top == 0:
				leads++
				require.Equal(t, v.Hand().OfRank(v.Hand().Lowest().Rank()), played.Cards())
			default:
				require.Equal(t, top.Len(), played.Cards().Len())
			}
		}
	}
	require.Positive(t, passes)
	require.Positive(t, leads)
}
