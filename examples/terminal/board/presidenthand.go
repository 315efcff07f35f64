package board

import (
	"fmt"
	"slices"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/examples/match"
	"github.com/cardverse/rules/examples/narrate"
	"github.com/cardverse/rules/examples/terminal/paint"
	"github.com/cardverse/rules/president"
)

// presidentPicker chooses cards to play, or to return in the exchange.
type presidentPicker struct {
	President
	view   president.View
	raised cards.Set // the selected cards
	cursor int
}

// Picker returns a new widget for selecting an action.
func (b President) Picker() Picker {
	return &presidentPicker{President: b}
}

// Look puts the cursor on the lowest card that can be played when a turn begins.
func (p *presidentPicker) Look(latest match.View) {
	v := latest.(president.View)
	if v.Pending().Has(v.Seat()) && !p.view.Pending().Has(v.Seat()) {
		p.cursor = 0
	}
	p.view = v
	p.raised &= v.Hand()
	p.cursor = min(p.cursor, max(v.Hand().Len()-1, 0))
	playable := p.playable()
	if list := p.cards(); playable != 0 && !playable.Has(list[p.cursor]) {
		p.cursor = slices.Index(list, playable.Lowest())
	}
}

// playable returns the cards that are in any legal action.
func (p *presidentPicker) playable() cards.Set {
	var set cards.Set
	for a := range p.view.Legal() {
		set |= a.Cards()
	}
	return set
}

func (p *presidentPicker) cards() []cards.Card { return slices.Collect(p.view.Hand().All()) }

func (p *presidentPicker) Key(key string) (match.Action, bool) {
	list := p.cards()
	if len(list) == 0 {
		return nil, false
	}
	underCursor := list[p.cursor]
	switch key {
	case "left":
		p.cursor = max(p.cursor-1, 0)
	case "right":
		p.cursor = min(p.cursor+1, len(list)-1)
	case "up":
		p.raised = p.raised.With(underCursor)
	case "down":
		p.raised = p.raised.Without(underCursor)
	case "space":
		p.raised ^= cards.SetOf(underCursor)
	case "esc":
		p.raised = 0
	case "p":
		return president.Pass(p.view.Seat()), true
	case "enter":
		return p.Choice()
	}
	return nil, false
}

// Choice returns the action that Enter would submit: playing or returning the raised cards. If none is raised, it plays
// the rank under the cursor: as many cards as are needed to follow, or all to lead. If nothing is playable, it passes.
func (p *presidentPicker) Choice() (match.Action, bool) {
	list, seat := p.cards(), p.view.Seat()
	if len(list) == 0 {
		return nil, false
	}
	if p.view.Phase() == president.Returning {
		return president.Return(seat, p.raised), true
	}
	if p.raised != 0 {
		return president.Play(seat, p.raised), true
	}
	if legal := p.view.AppendDistinct(nil); len(legal) == 1 && legal[0].Kind() == president.KindPass {
		return legal[0], true
	}
	set := p.view.Hand().OfRank(list[p.cursor].Rank())
	top, _ := p.view.Top()
	for top != 0 && set.Len() > top.Len() {
		set = set.Without(set.Highest())
	}
	return president.Play(seat, set), true
}

func (p *presidentPicker) Task() string {
	w := p.words()
	top, _ := p.view.Top()
	switch legal := p.view.AppendDistinct(nil); {
	case p.view.Phase() == president.Returning:
		return fmt.Sprintf(w.Return, numToReturn(legal), p.Name(p.view.Partner()))
	case top == 0 && p.view.Round() == 1 && p.view.Rules().Opener == president.OpenerThree &&
		p.view.Hand().Has(cards.Deck.Lowest()): // H1: the holder of the lowest card opens the match
		return p.rule("opening")
	case top == 0:
		return p.rule("lead")
	case len(legal) == 1: // passing is the only legal action
		return w.MustPass
	}
	return p.rule("follow")
}

// rule returns the text of a topic under the rules in force.
func (p *presidentPicker) rule(topic string) string {
	for _, r := range p.Lang.PresidentRules(p.view.Rules()) {
		if r.Topic == topic {
			return r.Text
		}
	}
	return ""
}

// numToReturn returns the number of cards to return in the exchange.
func numToReturn(legal []president.Action) int {
	if len(legal) == 0 {
		return 0
	}
	return legal[0].Cards().Len()
}

func (p *presidentPicker) Keys() []string {
	if p.view.Phase() == president.Returning {
		return p.words().KeysReturn
	}
	return p.words().KeysPresident
}

// Draw shows the hand as a fan. Selected cards are raised, unplayable ones are dimmed, and a line below marks the
// playable ones and the cursor.
func (p *presidentPicker) Draw() []string {
	legal := p.playable()
	var list []paint.FanCard
	for i, c := range p.cards() {
		f := paint.FanCard{Face: narrate.Card(c), Ink: suitInk(c), Raised: p.raised.Has(c)}
		if legal.Has(c) {
			f.Sign = "·"
		} else {
			f.Ink, f.Frame = paint.Quiet, paint.Quiet
		}
		if i == p.cursor {
			f.Sign = p.Pen.Ink(paint.Accent, "▲")
		}
		list = append(list, f)
	}
	lines := append(p.Pen.Fan(list), p.Pen.FanSigns(list))
	for i := range lines {
		lines[i] = " " + lines[i]
	}
	return lines
}
