package main

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/examples/match"
	"github.com/cardverse/rules/examples/narrate"
	"github.com/cardverse/rules/examples/terminal/paint"
	"github.com/cardverse/rules/president"
)

// TestPlay_President plays a whole match by keyboard, in both languages and in ASCII mode, and compares the player's
// final view with the table's match.
func TestPlay_President(t *testing.T) {
	for _, c := range []struct {
		lang  narrate.Language
		args  []string
		width int
	}{
		{narrate.English, nil, 80},
		{narrate.Thai, []string{"-rounds", "2", "-players", "6"}, 80},
		{narrate.English, []string{"-ascii", "-players", "3", "-rounds", "2"}, 120},
	} {
		t.Run(fmt.Sprint(c.lang, c.args), func(t *testing.T) {
			o := parseOptions(t, c.lang, c.args...)
			p, stop := presidentPlayer(t, o)
			d := drive(t, p, p.style.Pen, c.width, 24)
			for p.pending() != 0 {
				d.until("a turn", func() bool { return p.toAct() || p.betweenRounds || p.pending() == 0 })
				if p.betweenRounds {
					require.Contains(t, d.text(), p.style.Pen.Finish(p.words().RoundOver))
					d.keys("enter")
					continue
				}
				if !p.toAct() {
					break
				}
				require.Contains(t, d.text(), p.style.Pen.Finish(p.words().YourTurn))
				if p.me.View().(president.View).Phase() == president.Returning {
					for range p.me.Choices()[0].(president.Action).Cards().Len() {
						d.keys("right", "space")
					}
					a, _ := p.picker.Choice()
					require.Equal(t, president.KindReturn, a.(president.Action).Kind())
					require.Contains(t, d.text(), p.style.Pen.Finish(fmt.Sprintf(p.words().EnterDoes, p.game.Label(a))))
				}
				a, ok := p.picker.Choice()
				require.True(t, ok)
				key := "enter"
				if p.me.Check(a) != nil {
					key = "p"
				}
				lastStep := p.tape.End()
				d.keys(key)
				require.True(t, p.actionSent, "%v", a)
				d.until("the next step", func() bool { return p.tape.End() > lastStep })
			}
			d.until("the end", func() bool { return p.tableClosed })
			require.Contains(t, d.text(), p.words().Over)
			require.Equal(t, stop().Look(0), p.me)
			if o.ascii {
				for _, r := range d.text() {
					require.Less(t, r, rune(0x80))
				}
			}
		})
	}
}

// TestPlay_Core7 chooses a hand, then plays the whole match, including discards.
func TestPlay_Core7(t *testing.T) {
	for _, lang := range narrate.Languages() {
		o := parseOptions(t, lang, "-bots", "random")
		p, stop := core7Player(t, o)
		d := drive(t, p, p.style.Pen, 80, 24)
		d.keys("up", "up", "right", "up", "up", "right", "up", "up", "up", "down", "right")
		d.keys("enter")
		require.Contains(t, d.text(), p.style.Lang.Core7Reason(core7.ErrHandSize)+" (C3)", "six cards are rejected with a reason")
		require.False(t, p.actionSent)
		d.keys("up", "enter")
		require.True(t, p.actionSent)
		for p.pending() != 0 {
			d.until("a turn", func() bool { return p.toAct() || p.pending() == 0 })
			if p.toAct() {
				d.keys("right", "enter")
				require.True(t, p.actionSent)
			}
		}
		d.until("the end", func() bool { return p.tableClosed })
		end, _ := p.me.View().(core7.View).Result()
		d.keys("x")
		require.Contains(t, d.text(), end.By.String()+": ", "the result is explained by its clause")
		d.keys("x")
		m := stop()
		require.Equal(t, m.Look(1), p.me)
		result, over := p.me.View().(core7.View).Result()
		require.True(t, over)
		require.Contains(t, d.text(), lang.Core7Result(result, p.style.Names...)[:20])
		var chosen core7.Hand
		for _, action := range m.Actions() {
			if a := action.(core7.Action); a.Kind() == core7.KindChoose && a.Seat() == 1 {
				chosen = a.Hand()
			}
		}
		require.Equal(t, core7.HandOf(core7.Red, core7.Red, core7.Green, core7.Green, core7.Blue, core7.Blue, core7.Gray), chosen)
	}
}

// TestPlay_OpponentHandIsHidden checks that two matches that differ only in the opponent's hand render the same screen.
func TestPlay_OpponentHandIsHidden(t *testing.T) {
	screen := func(other string) []string {
		o := parseOptions(t, narrate.English, "-game", core7Game)
		hand, err := core7.ParseHand(other)
		require.NoError(t, err)
		p, _ := core7Player(t, o, core7.Choose(0, hand), core7.Choose(1, core7.HandOf(1, 1, 2, 2, 3, 3, 4)),
			core7.Lock(0, core7.Blue), core7.Lock(1, core7.Blue))
		return drive(t, p, paint.Pen{}, 80, 24).lines
	}
	require.Equal(t, screen("RRRRRBX"), screen("GGBBXXX"))
}

// TestPlay_Hint requests a hint in both games, cancels a search, and checks that keys work during one.
func TestPlay_Hint(t *testing.T) {
	p, _ := presidentPlayer(t, parseOptions(t, narrate.English))
	d := drive(t, p, p.style.Pen, 80, 24)
	d.until("a turn", p.toAct)
	d.keys("h")
	require.Contains(t, d.text(), "Expert is thinking")
	d.keys("esc")
	require.NotContains(t, d.text(), "Expert is thinking")
	d.keys("h", "right", "up") // keys work while Expert thinks
	d.until("a hint", func() bool { return p.hint != nil })
	require.Contains(t, d.text(), "1. play")
	require.Len(t, p.hint.Rows, len(p.me.Choices()))
	d.keys("h")
	require.Nil(t, p.hint)

	q, _ := core7Player(t, parseOptions(t, narrate.Thai))
	e := drive(t, q, q.style.Pen, 80, 24)
	e.keys("up", "up", "up", "up", "up", "up", "up", "enter")
	e.until("a lock", func() bool { return q.toAct() && q.me.View().(core7.View).Locked(0) })
	e.keys("h")
	e.until("a hint", func() bool { return q.hint != nil })
	require.Contains(t, e.text(), q.words().HintEasy)
	require.Contains(t, e.text(), "100%", "there is one card to lock")
}

// In the smallest window, a hint shows every choice or says how many it omits.
func TestPlay_HintOverflow(t *testing.T) {
	p, _ := core7Player(t, parseOptions(t, narrate.English))
	d := drive(t, p, p.style.Pen, 80, 24)
	requireHint := func(choices int) {
		d.keys("h")
		d.until("a hint", func() bool { return p.hint != nil })
		require.Len(t, p.hint.Rows, choices)
		shown := strings.Count(d.text(), "%")
		require.Positive(t, shown)
		require.Less(t, shown, choices, "the test needs more choices than fit")
		require.Contains(t, d.text(), fmt.Sprintf("+ %d more", choices-shown))
		d.keys("h")
	}
	d.until("the opponent's choice", func() bool { return p.toAct() && p.me.View().(core7.View).Chosen(0) })
	requireHint(120)                                                                     // every possible hand
	d.keys("up", "up", "right", "up", "up", "right", "up", "up", "right", "up", "enter") // RRGGBBX
	d.until("a lock", func() bool { return p.toAct() && p.me.View().(core7.View).Locked(0) })
	requireHint(4) // one choice per color
}

// TestPlay_Keys covers the help, the history, card selection, resizing and quitting.
func TestPlay_Keys(t *testing.T) {
	p, _ := presidentPlayer(t, parseOptions(t, narrate.English))
	d := drive(t, p, p.style.Pen, 80, 24)
	d.until("a turn", p.toAct)
	d.keys("?")
	require.Contains(t, d.text(), "look back through the match")
	var rules string // the text of all rule pages
	for range 3 {
		d.keys("right")
		rules += d.text()
	}
	for _, r := range p.game.Rules(p.me.View()) {
		require.Contains(t, rules, strings.Fields(r.Clauses)[0])
		require.Contains(t, strings.Join(strings.Fields(rules), " "), r.Text)
	}
	d.keys("esc", "u", "left", "left")
	require.Contains(t, d.text(), "History: step 2 of 4")
	d.keys("enter")
	require.False(t, p.actionSent, "Enter must not play in the history view")
	d.keys("x")
	require.Contains(t, d.text(), "P3: ", "the deal is explained")
	d.keys("x", "home")
	require.Contains(t, d.text(), "step 0")
	d.keys("u")
	require.NotContains(t, d.text(), "History")

	hand := p.me.View().(president.View).Hand()
	d.keys("left", "up")
	a, _ := p.picker.Choice()
	require.Equal(t, president.Play(0, cards.SetOf(hand.Lowest())), a)
	d.keys("down", "space", "space")
	all, _ := p.picker.Choice()
	require.Equal(t, president.Play(0, hand.OfRank(hand.Lowest().Rank())), all, "with no card raised, the whole rank is played")
	d.keys("p")
	require.Contains(t, d.text(), "You cannot pass when you lead. (P7)")

	d.resize(60, 10)
	require.Contains(t, d.text(), "enlarge the terminal to 80 x 24")
	d.keys("enter", "space", "u", "?")
	require.False(t, p.actionSent || p.reviewing || p.help > 0, "keys are ignored while the terminal is too small")
	d.resize(200, 60)
	require.Contains(t, d.text(), "Your turn")
	d.resize(1, 1)
	d.resize(80, 24)
	d.keys("ย") // p, on a Thai keyboard
	require.Contains(t, d.text(), "You cannot pass when you lead. (P7)")
	d.keys("left", "P")
	require.Contains(t, d.text(), "You cannot pass when you lead. (P7)", "keys are case-insensitive")
	d.resize(79, 24)
	d.keys("Q")
	d.until("the end", func() bool { return d.quit })
}

// TestPlay_Revolution checks that a revolution reverses the rank order arrow.
func TestPlay_Revolution(t *testing.T) {
	hands := make([]cards.Set, 4)
	hands[0] = cards.Deck.OfRank(cards.Three)
	seat := 0
	for c := range (cards.Deck &^ hands[0]).All() {
		for hands[seat].Len() == 13 {
			seat++
		}
		hands[seat] = hands[seat].With(c)
	}
	var deal []match.Action
	for seat, hand := range hands {
		deal = append(deal, president.Deal(cards.Seat(seat), hand))
	}
	p, _ := presidentPlayer(t, parseOptions(t, narrate.English), deal...)
	d := drive(t, p, p.style.Pen, 80, 24)
	require.Contains(t, d.lines[1], "low ━━━ 3")
	require.Contains(t, d.lines[1], "2 ━━━▶ high")
	d.keys("enter") // all four threes
	d.until("a revolution", func() bool { return p.me.View().(president.View).Reversed() })
	require.Contains(t, d.lines[1], "high ◀━━━ 3")
	require.Contains(t, d.lines[1], "REVOLUTION")
	require.Contains(t, d.text(), "revolution: 2 is now lowest")
}
