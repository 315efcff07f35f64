package board

import (
	"errors"
	"fmt"
	"strings"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/examples/match"
	"github.com/cardverse/rules/examples/terminal/paint"
	"github.com/cardverse/rules/examples/terminal/words"
)

// Core7 implements [Game] for CORE7.
type Core7 struct{ *Style }

// Column widths in the face-up pile: the name, and each round.
const (
	core7LabelWidth = 15
	core7RoundWidth = 9
)

// Draw shows the color cycle, the opponent, the face-up pile by round, and the viewer. A spectator sees seat 0 at the
// bottom.
func (b Core7) Draw(l Look, width int) []string {
	v, w := l.Eye.(core7.View), b.words()
	bottomSeat := max(v.Seat(), 0)
	topSeat := 1 - bottomSeat
	round := ""
	if n := b.Round(v); n > 0 {
		round = fmt.Sprintf(w.Round, n)
	}
	lines := []string{" " + b.Pen.Ink(paint.Strong, "CORE7") + "  " + b.Pen.Fit(round, 11) + b.cycle(v.Rules()), b.tiebreak(v.Rules())}
	lines = append(lines, b.player(l, topSeat)...)
	lines = append(lines, "", b.roundHeadings(v))
	lines = append(lines, b.pile(v, topSeat, false), b.pile(v, topSeat, true), b.winners(v, bottomSeat))
	lines = append(lines, b.pile(v, bottomSeat, false), b.pile(v, bottomSeat, true), "")
	self := b.player(l, bottomSeat)
	if l.Below {
		self = self[:1]
	}
	return append(lines, self...)
}

// cycle shows which color beats which.
func (b Core7) cycle(r core7.Rules) string {
	w := b.words()
	second, third := core7.Green, core7.Blue
	if r.Beats(core7.Red, core7.Blue) {
		second, third = core7.Blue, core7.Green
	}
	arrow := " ▶ "
	return b.chip(core7.Red) + arrow + b.chip(second) + arrow + b.chip(third) + arrow + b.chip(core7.Red) +
		b.Pen.Ink(paint.Quiet, "  "+w.Tie)
}

// player shows a player in two lines: Round Wins, card count and lock, then the hand.
func (b Core7) player(l Look, seat cards.Seat) []string {
	v, w := l.Eye.(core7.View), b.words()
	wins := strings.Repeat("●", v.Wins(seat)) + strings.Repeat("○", max(3-v.Wins(seat), 0))
	mark := " "
	if v.Pending().Has(seat) {
		mark = b.Pen.Ink(paint.Accent, "▶")
	}
	state := ""
	switch lock := b.lock(l, seat); {
	case lock != 0:
		state = fmt.Sprintf(w.LockedCard, b.chip(lock))
	case v.Locked(seat):
		state = b.Pen.Ink(paint.Accent, w.Locked)
	case v.Phase() == core7.Choosing && v.Chosen(seat):
		state = b.Pen.Ink(paint.Accent, w.Chosen)
	}
	line := mark + b.Pen.Ink(paint.Strong, b.Pen.Fit(b.Name(seat), core7LabelWidth-2)) + " " + b.Pen.Fit(b.kind(seat), 10) +
		w.Wins + " " + b.Pen.Ink(paint.Good, wins) + "   " + b.Pen.Fit(b.count(v.Count(seat)), 10) + state
	return []string{line, " " + b.Pen.Fit(w.Hand, core7LabelWidth-1) + b.hand(l, seat)}
}

// ownView returns a seat's own view, and whether the viewer has access to it.
func (b Core7) ownView(l Look, seat cards.Seat) (core7.View, bool) {
	if int(seat) < len(l.Open) {
		return l.Open[seat].(core7.View), true
	}
	return l.Eye.(core7.View), l.Eye.Seat() == seat
}

func (b Core7) lock(l Look, seat cards.Seat) core7.Color {
	if v, ok := b.ownView(l, seat); ok {
		return v.Lock()
	}
	return 0
}

// hand shows a seat's cards, face up if they are known and otherwise face down.
func (b Core7) hand(l Look, seat cards.Seat) string {
	v, open := b.ownView(l, seat)
	list := make([]string, 0, core7.HandSize)
	if open {
		for c := range v.Hand().All() {
			list = append(list, b.chip(c))
		}
	} else {
		for range v.Count(seat) {
			list = append(list, b.Pen.Ink(paint.HiddenCard, "▒▒▒▒▒▒▒"))
		}
	}
	if len(list) == 0 {
		return b.Pen.Ink(paint.Quiet, b.words().Empty)
	}
	return strings.Join(list, "  ")
}

// chipWidth fits the names of all colors in all languages.
const chipWidth = 7

// chip draws a card on one line.
func (b Core7) chip(c core7.Color) string {
	if !c.Valid() {
		c = 0 // its name is "?"
	}
	return b.Pen.Ink(core7Ink(c), b.Pen.Center(b.words().Short[c], chipWidth))
}

func core7Ink(c core7.Color) paint.Ink {
	switch c {
	case core7.Red:
		return paint.RedCard
	case core7.Green:
		return paint.GreenCard
	case core7.Blue:
		return paint.BlueCard
	case core7.Gray:
		return paint.GrayCard
	}
	return paint.Quiet
}

// roundHeadings returns the column headings of the pile.
func (b Core7) roundHeadings(v core7.View) string {
	line := strings.Repeat(" ", core7LabelWidth)
	for n := range core7.HandSize {
		ink := paint.Quiet
		if n == v.NumRounds() && v.Phase() != core7.Over {
			ink = paint.Accent
		}
		line += b.Pen.Fit(b.Pen.Ink(ink, b.Pen.Center(fmt.Sprint(n+1), chipWidth)), core7RoundWidth)
	}
	return line
}

// pile shows what a seat has played, or discarded, round by round.
func (b Core7) pile(v core7.View, seat cards.Seat, discarded bool) string {
	w := b.words()
	label := b.Name(seat)
	if discarded {
		label = b.Pen.Ink(paint.Quiet, w.Discarded)
	}
	line := " " + b.Pen.Fit(label, core7LabelWidth-1)
	for r := range v.Rounds() {
		card := ""
		switch {
		case !discarded:
			card = b.chip(r.Played[seat])
		case r.Discarded != 0 && r.Winner == 1-seat:
			card = b.chip(r.Discarded)
		}
		line += b.Pen.Fit(card, core7RoundWidth)
	}
	return line
}

// winners draws an arrow for each round, pointing up or down to its winner.
func (b Core7) winners(v core7.View, bottomSeat cards.Seat) string {
	line := strings.Repeat(" ", core7LabelWidth)
	for r := range v.Rounds() {
		sign := b.Pen.Ink(paint.Quiet, b.Pen.Center("=", chipWidth))
		switch r.Winner {
		case bottomSeat:
			sign = b.Pen.Ink(paint.Good, b.Pen.Center("▼", chipWidth))
		case 1 - bottomSeat:
			sign = b.Pen.Ink(paint.Alert, b.Pen.Center("▲", chipWidth))
		}
		line += b.Pen.Fit(sign, core7RoundWidth)
	}
	return line
}

// Hand returns nil, because Draw includes the hand.
func (b Core7) Hand(match.View) []string { return nil }

// Say narrates an observation. It returns "" if there is nothing to report.
func (b Core7) Say(o match.Document) string { return b.Lang.Core7(o.(core7.Observation), b.Names...) }

// Actor returns the acting seat of an observation.
func (b Core7) Actor(o match.Document) cards.Seat { return o.(core7.Observation).Seat }

// Clause returns the clause that explains an observation.
func (b Core7) Clause(observed match.Document) string {
	switch o := observed.(core7.Observation); {
	case o.Kind == core7.Chosen:
		return core7.C3.String()
	case o.Kind == core7.Locked:
		return core7.C4.String()
	case o.Kind == core7.Discarded:
		return core7.C8.String()
	case o.Kind == core7.Ended:
		return o.Result.By.String()
	case o.Kind == core7.Revealed && o.Round.Winner == cards.Nobody:
		return core7.C9.String()
	case o.Kind == core7.Revealed:
		return core7.C7.String()
	}
	return ""
}

// Rules returns a summary of the rules in force.
func (b Core7) Rules(v match.View) []words.Rule {
	view, _ := v.(core7.View) // nil selects the default rules
	return summary(b.Lang.Core7Rules(view.Rules()))
}

// Label returns a short description of an action.
func (b Core7) Label(action match.Action) string {
	w := b.words()
	switch a := action.(core7.Action); a.Kind() {
	case core7.KindChoose:
		return fmt.Sprintf(w.DoChoose, b.Lang.Core7Hand(a.Hand()))
	case core7.KindLock:
		return fmt.Sprintf(w.DoLock, b.Lang.Color(a.Color()))
	case core7.KindDiscard:
		return fmt.Sprintf(w.DoDiscard, b.Lang.Color(a.Color()))
	}
	return action.String()
}

// Cards formats a hand as a count per color.
func (b Core7) Cards(h core7.Hand) string {
	var list []string
	for c := core7.Red; c <= core7.Gray; c++ {
		if n := h.Count(c); n > 0 {
			list = append(list, fmt.Sprintf("%s×%d", b.words().Short[c], n))
		}
	}
	return strings.Join(list, " ")
}

// Parse returns the action for a typed move, even if it is illegal; see [core7.View.ParseMove].
func (b Core7) Parse(v match.View, text string) (match.Action, error) {
	a, err := v.(core7.View).ParseMove(text)
	if illegal, ok := errors.AsType[*core7.IllegalError](err); ok {
		return illegal.Action, nil
	}
	return a, err
}

// Round returns the current round number.
func (b Core7) Round(view match.View) int {
	v := view.(core7.View)
	n := v.NumRounds()
	if v.Phase() == core7.Locking {
		n++
	}
	return n
}
