package board

import (
	"errors"
	"fmt"
	"strings"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/examples/match"
	"github.com/cardverse/rules/examples/narrate"
	"github.com/cardverse/rules/examples/terminal/paint"
	"github.com/cardverse/rules/examples/terminal/words"
	"github.com/cardverse/rules/president"
)

// President implements [Game] for President.
type President struct{ *Style }

// Draw shows the rank order, a line for each player, and the set to beat. After the match it shows the result (P21).
func (b President) Draw(l Look, width int) []string {
	v, w := l.Eye.(president.View), b.words()
	lines := []string{
		" " + b.Pen.Ink(paint.Strong, "PRESIDENT") + "  " + fmt.Sprintf(w.RoundOf, v.Round(), v.Rules().Rounds) +
			"    " + b.Pen.Ink(paint.Quiet, b.labels().faces),
		b.order(v),
		"",
	}
	if result, over := v.Result(); over {
		return append(lines[:1], b.result(l, result)...)
	}
	for seat := range cards.Seat(v.Rules().Players) {
		lines = append(lines, b.player(l, seat, width))
	}
	return append(lines, b.table(v)...)
}

// order shows the ranks and an arrow toward the high end, which a revolution reverses.
func (b President) order(v president.View) string {
	w := b.words()
	var ranks []string
	for r := cards.Three; r <= cards.Two; r++ {
		ranks = append(ranks, r.String())
	}
	list := strings.Join(ranks, " ")
	if v.Reversed() {
		return " " + b.Pen.Ink(paint.Alert, w.High+" ◀━━━ "+list+" ━━━ "+w.Low+"   "+w.Reversed)
	}
	return " " + b.Pen.Ink(paint.Quiet, w.Low) + " ━━━ " + list + " ━━━▶ " + b.Pen.Ink(paint.Quiet, w.High)
}

// Columns of a player's line: name, kind, cards, a bar of cards, place or passed, role; points follow.
var presidentColumns = []int{12, 9, 9, 14, 10, 15}

// presidentLabelWidth is the width of the label before the cards on the table.
const presidentLabelWidth = 15

// player shows a player on one line, with its cards if all hands are shown and otherwise with their number.
func (b President) player(l Look, seat cards.Seat, width int) string {
	v, w := l.Eye.(president.View), b.words()
	mark, name := " ", b.Pen.Fit(b.Name(seat), presidentColumns[0]-1)
	if v.Pending().Has(seat) {
		mark, name = b.Pen.Ink(paint.Accent, "▶"), b.Pen.Ink(paint.Accent, name)
	}
	state := ""
	if place := v.Places().Of(seat); place > 0 {
		state = b.Pen.Ink(paint.Good, fmt.Sprintf(w.Place, place))
	} else if v.Passed().Has(seat) {
		state = b.Pen.Ink(paint.Quiet, w.Passed)
	} else if v.Skipped() == seat {
		state = b.Pen.Ink(paint.Quiet, w.Skipped)
	}
	if int(seat) < len(l.Open) {
		cards := b.cards(l.Open[seat].(president.View).Hand())
		line := mark + name + b.Pen.Fit(state, 10) + cards
		points := "  " + fmt.Sprintf(w.Points, v.Points(seat))
		switch overflow := b.Pen.Width(line) - width; {
		case overflow > 0:
			return mark + name + cards // a hand of twenty cards, during the exchange, needs the whole line
		case overflow+b.Pen.Width(points) > 0:
			return line
		}
		return line + b.Pen.Ink(paint.Quiet, points)
	}
	role := ""
	if r := v.Role(seat); r != 0 {
		role = b.Lang.Role(r)
	}
	n := v.Count(seat)
	barWidth := presidentColumns[3] - 1
	return mark + name + b.row(presidentColumns[1:], b.Pen.Ink(paint.Quiet, b.kind(seat)), b.count(n),
		b.Pen.Ink(paint.HiddenCard, strings.Repeat("▮", min(n, barWidth))), state, role) + fmt.Sprintf(w.Points, v.Points(seat))
}

// cards formats cards in their suit colors, lowest first.
func (b President) cards(set cards.Set) string {
	var list []string
	for c := range set.All() {
		list = append(list, b.Pen.Ink(suitInk(c), narrate.Card(c)))
	}
	return strings.Join(list, " ")
}

// table shows the set to beat and its owner.
func (b President) table(v president.View) []string {
	w := b.words()
	top, owner := v.Top()
	if top == 0 {
		lines := make([]string, paint.FanHeight)
		lines[2] = " " + b.Pen.Fit(w.OnTable, presidentLabelWidth) + b.Pen.Ink(paint.Quiet, w.NoTrick) // level with the card faces
		return lines
	}
	var list []paint.FanCard
	for c := range top.All() {
		list = append(list, paint.FanCard{Face: narrate.Card(c), Ink: suitInk(c)})
	}
	lines := b.Pen.Fan(list)
	for i := range lines {
		label := ""
		switch i {
		case 2: // the card faces
			label = w.OnTable
		case 3: // the bottom edge of the cards
			label = fmt.Sprintf(w.By, b.Name(owner))
		}
		lines[i] = " " + b.Pen.Fit(label, presidentLabelWidth) + lines[i]
	}
	return lines
}

func suitInk(c cards.Card) paint.Ink {
	if c.Suit() == cards.Hearts || c.Suit() == cards.Diamonds {
		return paint.RedSuit
	}
	return paint.Text
}

// Hand shows the viewer's cards.
func (b President) Hand(v match.View) []string {
	var list []paint.FanCard
	for c := range v.(president.View).Hand().All() {
		list = append(list, paint.FanCard{Face: narrate.Card(c), Ink: suitInk(c)})
	}
	lines := b.Pen.Fan(list)
	for i := range lines {
		lines[i] = " " + lines[i]
	}
	return lines
}

// Say narrates an observation. It returns "" if there is nothing to report.
func (b President) Say(observed match.Document) string {
	o := observed.(president.Observation)
	if o.Kind == president.Dealt && o.Cards == 0 {
		return ""
	}
	return b.Lang.President(o, b.Names...)
}

// Actor returns the seat that knows most about an observation: the one that was dealt, gave, returned or played the
// cards.
func (b President) Actor(o match.Document) cards.Seat { return o.(president.Observation).Seat }

// Clause returns the clause that explains an observation.
func (b President) Clause(observed match.Document) string {
	o := observed.(president.Observation)
	switch {
	case o.Kind == president.Began && o.Number > 1:
		return president.P5.String()
	case o.Kind == president.WentOut && o.Cards != 0: // set by narrate.MarkPenalty
		return president.H5.String()
	case o.Kind == president.TrickEnded && o.Cards != 0:
		return president.H4.String()
	}
	if int(o.Kind) < len(presidentClauses) && presidentClauses[o.Kind] != 0 {
		return presidentClauses[o.Kind].String()
	}
	return ""
}

var presidentClauses = [...]president.Clause{
	president.Dealt: president.P3, president.Gave: president.P22, president.Returned: president.P24,
	president.Began: president.P4, president.Played: president.P8, president.Passed: president.P9,
	president.Revolution: president.P13, president.WentOut: president.P17, president.TrickEnded: president.P10,
	president.RoundEnded: president.P18, president.Ended: president.P21, president.Skipped: president.H3,
}

// Rules returns a summary of the rules in force.
func (b President) Rules(v match.View) []words.Rule {
	return summary(b.Lang.PresidentRules(v.(president.View).Rules()))
}

// Label returns a short description of an action.
func (b President) Label(action match.Action) string {
	w := b.words()
	switch a := action.(president.Action); a.Kind() {
	case president.KindPass:
		return w.DoPass
	case president.KindPlay:
		return fmt.Sprintf(w.DoPlay, b.Lang.PresidentCards(a.Cards()))
	case president.KindReturn:
		return fmt.Sprintf(w.DoReturn, b.Lang.PresidentCards(a.Cards()))
	}
	return action.String()
}

// Parse returns the action for a typed move, even if it is illegal; see [president.View.ParseMove].
func (b President) Parse(v match.View, text string) (match.Action, error) {
	a, err := v.(president.View).ParseMove(text)
	if illegal, ok := errors.AsType[*president.IllegalError](err); ok {
		return illegal.Action, nil
	}
	return a, err
}

// Round returns the current round number.
func (b President) Round(v match.View) int { return v.(president.View).Round() }
