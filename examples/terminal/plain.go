package main

import (
	"context"
	"fmt"
	"strconv"
	"strings"

	"github.com/cardverse/rules/examples/match"
	"github.com/cardverse/rules/examples/terminal/board"
)

// plainWidth is the line width when there is no terminal.
const plainWidth = 100

// plainChoices is the maximum number of choices listed. Only CORE7's 120 hands exceed it; a President exchange has at
// most 91 pairs of ranks.
const plainChoices = 100

// playPlain plays in line mode: it narrates events, lists the choices and reads one per line, by number or as a
// typed move. It returns at the end of the match or of the input.
func playPlain(ctx context.Context, c *console, p *player) {
	pen := p.style.Pen
	p.width = plainWidth
	c.print(pen, p.words().PlainHelp)
	for {
		for p.toAct() {
			a, ok := readChoice(ctx, c, p)
			if !ok {
				return
			}
			p.actionSent = true
			go p.send(a)() // the table may have other seats' steps to deliver first
		}
		msg, _ := p.awaitStep().(stepMsg)
		if !msg.ok {
			return
		}
		p.showStep(msg.step)
		c.print(pen, p.narrateStep(p.tape.At())...)
		if p.pending() == 0 {
			c.print(pen, "")
			c.print(pen, p.game.Draw(p.look(), plainWidth)...)
		}
	}
}

// readChoice lists the choices and reads lines until one is legal. It returns false if the player quits.
func readChoice(ctx context.Context, c *console, p *player) (a match.Action, ok bool) {
	w := p.words()
	pen := p.style.Pen
	view := p.me.View()
	choices, unlistedPrompt := p.me.Choices(), ""
	c.print(pen, "")
	c.print(pen, p.game.Draw(p.look(), plainWidth)...)
	c.print(pen, p.game.Hand(view)...)
	c.print(pen, pen.Wrap(w.YourTurn+" "+p.picker.Task(), plainWidth, 0)...)
	if n := len(choices); n > plainChoices {
		_, example, _ := strings.Cut(choices[n/2].String(), "=")
		unlistedPrompt, choices = fmt.Sprintf(w.PlainMany, n, example), nil // unlisted choices cannot be selected by number
		c.print(pen, unlistedPrompt)
	} else {
		var list []string
		for i, a := range choices {
			list = append(list, fmt.Sprintf("%2d %s", i+1, p.game.Label(a)))
		}
		c.print(pen, pen.Columns(list, plainWidth, (n+2)/3)...) // up to three columns
	}
	for {
		fmt.Fprint(c.out, w.PlainPick+" ")
		text, ok := c.line(ctx)
		fmt.Fprintln(c.out)
		if !ok {
			return nil, false
		}
		keys := latin(text, p.style.Lang)
		switch strings.ToLower(keys) {
		case "":
			continue
		case "q":
			return nil, false
		case "?":
			for _, r := range p.game.Rules(view) {
				c.print(pen, pen.Wrap(r.Text+" ("+r.Clauses+")", plainWidth, 2)...)
			}
			continue
		case "h":
			plainHint(ctx, c, p)
			continue
		}
		n, err := strconv.Atoi(keys)
		switch {
		case err == nil && unlistedPrompt != "":
			c.print(pen, unlistedPrompt)
			continue
		case err == nil && n >= 1 && n <= len(choices):
			return choices[n-1], true
		case err == nil: // a mistyped number must not play cards
			c.print(pen, w.PlainHelp)
			continue
		}
		a, err := parseMove(p, text)
		if err == nil {
			err = p.me.Check(a)
		}
		if err == nil {
			return a, true
		}
		sentence, clause := p.style.Refusal(err)
		c.print(pen, strings.TrimSuffix(fmt.Sprintf(w.Refused, sentence, clause), " ()"))
	}
}

// parseMove reads a move as typed, since it may contain Thai words, or else as Latin keys pressed on a Thai layout.
// The error describes the first reading.
func parseMove(p *player, text string) (match.Action, error) {
	view := p.me.View()
	a, typedErr := p.game.Parse(view, strings.Map(asciiDigit, text))
	if typedErr == nil {
		return a, nil
	}
	if a, err := p.game.Parse(view, latin(text, p.style.Lang)); err == nil {
		return a, nil
	}
	return nil, typedErr
}

func plainHint(ctx context.Context, c *console, p *player) {
	pen := p.style.Pen
	h, err := p.game.Hint(ctx, p.me)
	if err != nil {
		c.print(pen, p.words().HintNone)
		return
	}
	c.print(pen, h.Line(pen, h.Title))
	const maxRows = 20
	for _, row := range h.Rows[:min(len(h.Rows), maxRows)] {
		c.print(pen, h.Line(pen, row))
	}
	if more := len(h.Rows) - maxRows; more > 0 {
		c.print(pen, fmt.Sprintf(p.words().HintMore, more))
	}
}

// watchPlain narrates a match without delays and prints the final position.
func watchPlain(ctx context.Context, c *console, v *viewer) error {
	v.width = plainWidth
	for step := range v.steps {
		v.tape.Add(step, true)
		c.print(v.style.Pen, v.narrateStep(v.tape.At())...)
	}
	if ctx.Err() != nil {
		return ctx.Err()
	}
	c.print(v.style.Pen, "")
	c.print(v.style.Pen, v.game.Draw(v.look(), plainWidth)...)
	return nil
}

// replayPlain narrates a record, then prints the final position and the rule that ended the match.
func replayPlain(c *console, v *viewer) {
	v.width = plainWidth
	c.print(v.style.Pen, v.narrateStep(v.tape.At())...)
	if v.notes.restored && v.tape.At() == 0 && !v.atEnd() {
		c.print(v.style.Pen, v.game.Draw(v.look(), plainWidth)...)
		if !v.showAllHands {
			c.print(v.style.Pen, v.game.Hand(v.view())...)
		}
	}
	for !v.atEnd() {
		v.tape.Show(v.tape.At() + 1)
		c.print(v.style.Pen, v.narrateStep(v.tape.At())...)
	}
	c.print(v.style.Pen, "")
	c.print(v.style.Pen, v.game.Draw(v.look(), plainWidth)...)
	if v.recordErr == "" && board.Pending(v.view()) == 0 {
		c.print(v.style.Pen, append([]string{""}, v.explain()...)...)
	}
}
