package board

import (
	"cmp"
	"context"
	"fmt"
	"math/rand/v2"
	"slices"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/examples/match"
	"github.com/cardverse/rules/examples/terminal/paint"
)

// Hint is a table that evaluates a player's choices, one per row, with the recommended choice first.
type Hint struct {
	Title  []string // column headings, or a single title
	Rows   [][]string
	widths []int
}

// Line aligns cells in the hint's columns.
func (h Hint) Line(pen paint.Pen, cells []string) string {
	if len(cells) == 1 {
		return cells[0]
	}
	line := pen.Fit(cells[0], h.widths[0])
	for i, cell := range cells[1:] {
		line += pen.Right(cell, h.widths[i+1])
	}
	return line
}

// Hint returns each choice's expected value against a random opponent, and against Hard while the opponent's play is
// consistent with Hard.
func (b Core7) Hint(ctx context.Context, me match.Look) (Hint, error) {
	w := b.words()
	easy, err := me.Hint(ctx, match.Question{Against: ai.Easy})
	if err != nil {
		return Hint{}, err
	}
	hard, err := me.Hint(ctx, match.Question{Against: ai.Hard})
	if err != nil {
		return Hint{}, err
	}
	valueAgainstHard := map[match.Action]string{}
	for _, c := range hard.Choices {
		valueAgainstHard[c.Action] = "-"
		if hard.Against == ai.Hard {
			valueAgainstHard[c.Action] = fmt.Sprintf("%+.3f", c.Worth)
		}
	}
	// Expert's most likely choice comes first, regardless of its value against this opponent.
	list := easy.Choices
	slices.SortStableFunc(list, func(a, b match.Choice) int { return cmp.Compare(b.Chance, a.Chance) })
	slices.SortStableFunc(list[1:], func(a, b match.Choice) int { return cmp.Compare(b.Worth, a.Worth) })
	h := Hint{Title: []string{w.HintCore7, w.Kinds["expert"], w.HintEasy, w.HintHard}, widths: []int{43, 8, 13, 11}}
	for _, c := range list {
		label := b.Label(c.Action)
		if a := c.Action.(core7.Action); a.Kind() == core7.KindChoose {
			label = b.Cards(a.Hand())
		}
		h.Rows = append(h.Rows, []string{label, fmt.Sprintf("%.0f%%", 100*c.Chance), fmt.Sprintf("%+.3f", c.Worth), valueAgainstHard[c.Action]})
	}
	return h, nil
}

// Hint returns Expert's estimate of the points that each choice earns in this round.
func (b President) Hint(ctx context.Context, me match.Look) (Hint, error) {
	found, err := me.Hint(ctx, match.Question{Pick: rand.IntN})
	if err == nil {
		err = ctx.Err() // a partial result is too inaccurate to show
	}
	if err != nil {
		return Hint{}, err
	}
	h := Hint{Title: []string{b.words().HintPresident}, widths: []int{26, 10}}
	for i, c := range found.Choices {
		value := "-"
		if c.Known {
			// One end of the interval may be cut off at the lowest or highest possible score.
			value = fmt.Sprintf("%4.2f ±%.2f", c.Worth, max(c.High-c.Worth, c.Worth-c.Low))
		}
		h.Rows = append(h.Rows, []string{fmt.Sprintf("%2d. ", i+1) + b.Label(c.Action), value})
	}
	return h, nil
}
