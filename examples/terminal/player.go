package main

import (
	"context"
	"fmt"
	"time"

	"charm.land/bubbletea/v2"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/examples/match"
	"github.com/cardverse/rules/examples/terminal/board"
	"github.com/cardverse/rules/examples/terminal/paint"
	"github.com/cardverse/rules/examples/terminal/table"
)

// player is the screen of the play command. It receives only what the player's seat may know.
type player struct {
	stage
	acts chan<- match.Action
	pace time.Duration

	me      match.Look // always the latest, even while reviewing earlier steps
	picker  board.Picker
	sent    bool   // an action has been sent but not yet applied
	closed  bool   // the table has no more steps
	looking bool   // reviewing earlier steps
	halted  bool   // a round is over, and the next one waits for a key
	said    string // the message for a rejected action or a missing hint
	hint    *board.Hint
	stop    context.CancelFunc // cancels the hint search; nil if none is running
	asked   int                // the ID of that search
	spin    int
}

// newPlayer returns the play screen. Both me and tape must be from the player's viewpoint.
func newPlayer(style *board.Style, game board.Game, me match.Look, tape *table.Tape, t *table.Table, pace time.Duration) *player {
	p := &player{
		stage: stage{ctx: t.Context(), news: t.Steps(), style: style, game: game, tape: tape},
		acts:  t.Acts(), pace: pace, me: me, picker: game.Picker(),
	}
	p.picker.Look(p.me.View())
	return p
}

// pending returns the seats that may act now.
func (p *player) pending() cards.Seats { return board.Pending(p.me.View()) }

// toAct reports whether the player is to act.
func (p *player) toAct() bool {
	return !p.sent && !p.closed && p.pending().Has(p.me.View().Seat())
}

// The messages that commands return.
type (
	turnMsg struct{} // the last step's display delay has elapsed
	spinMsg struct{ asked int }
	hintMsg struct {
		asked int
		hint  board.Hint
		err   error
	}
)

// Init waits for the first step. Waiting and searching run as commands, so they never block input.
func (p *player) Init() tea.Cmd { return p.listen }

// send submits an action to the table.
func (p *player) send(a match.Action) tea.Cmd {
	return func() tea.Msg {
		select {
		case p.acts <- a:
		case <-p.ctx.Done():
		}
		return nil
	}
}

// Update handles a message.
func (p *player) Update(msg tea.Msg) (tea.Model, tea.Cmd) {
	if p.resize(msg) {
		return p, nil
	}
	switch msg := msg.(type) {
	case newsMsg:
		if !msg.ok {
			p.closed = true
			return p, nil
		}
		p.take(msg.step)
		last := p.tape.End()
		switch {
		case p.roundEnded(last):
			p.halted = true // wait for a key, so that the player sees how the round ended
			return p, nil
		case p.pace == 0 || p.tape.Dealing(last):
			return p, p.listen
		}
		return p, tea.Tick(p.pace, func(time.Time) tea.Msg { return turnMsg{} })
	case turnMsg:
		return p, p.listen
	case hintMsg:
		if msg.asked == p.asked && p.stop != nil {
			p.unask()
			p.hint = &msg.hint
			if msg.err != nil {
				p.hint, p.said = nil, p.words().HintNone
			}
		}
	case spinMsg:
		if msg.asked == p.asked && p.stop != nil {
			p.spin++
			return p, p.spinner()
		}
	case tea.KeyPressMsg:
		return p, p.key(keyName(msg))
	}
	return p, nil
}

// take displays a step.
func (p *player) take(step table.Step) {
	p.tape.Add(step, !p.looking)
	p.me = step.Me
	if step.By == p.me.View().Seat() {
		p.sent = false // others may have acted in between
	}
	p.said, p.hint = "", nil
	p.unask()
	p.picker.Look(p.me.View())
}

func (p *player) key(key string) tea.Cmd {
	switch {
	case key == "ctrl+c" || key == "q" && p.hidden():
		return tea.Quit
	case p.hidden() || p.helpKey(key):
		return nil
	case key == "q":
		return tea.Quit
	case key == "u" || p.looking && key == "esc":
		p.looking = !p.looking
		p.tape.Show(p.tape.End())
		return nil
	case key == "x" && (p.looking || p.pending() == 0):
		p.explaining = !p.explaining
		return nil
	case p.looking:
		p.move(key)
		return nil
	case p.halted && (key == "enter" || key == "space"):
		p.halted = false
		return p.listen
	case key == "h":
		return p.ask()
	case key == "esc" && (p.stop != nil || p.hint != nil):
		p.unask()
		p.hint = nil
		return nil
	}
	p.said = ""
	a, ok := p.picker.Key(key)
	if !ok || p.sent || p.closed {
		return nil
	}
	if err := p.me.Check(a); err != nil {
		sentence, clause := p.style.Refusal(err)
		p.said = fmt.Sprintf(p.words().Refused, sentence, clause)
		return nil
	}
	p.sent = true
	p.hint = nil
	p.unask()
	return p.send(a)
}

// ask starts a hint search, or dismisses the hint.
func (p *player) ask() tea.Cmd {
	if p.hint != nil || p.stop != nil {
		p.hint = nil
		p.unask()
		return nil
	}
	if !p.toAct() {
		p.said = p.words().HintNone
		return nil
	}
	ctx, stop := context.WithCancel(p.ctx)
	p.stop, p.said = stop, ""
	p.asked++
	asked, me := p.asked, p.me
	search := func() tea.Msg {
		h, err := p.game.Hint(ctx, me)
		return hintMsg{asked, h, err}
	}
	return tea.Batch(search, p.spinner())
}

// unask cancels the hint search.
func (p *player) unask() {
	if p.stop != nil {
		p.stop()
		p.stop = nil
	}
}

var spinner = []string{"-", "\\", "|", "/"}

func (p *player) spinner() tea.Cmd {
	asked := p.asked
	return tea.Tick(120*time.Millisecond, func(time.Time) tea.Msg { return spinMsg{asked} })
}

// View draws the screen.
func (p *player) View() tea.View { return p.render(p.page) }

func (p *player) page() paint.Page {
	look := p.look()
	look.Below = !p.looking && p.pending() != 0
	page := paint.Page{Top: p.game.Draw(look, p.width), Bottom: p.bottom()}
	room := p.height - len(page.Top) - len(page.Bottom)
	fill := p.log
	if p.hint != nil && !p.looking {
		fill = p.hintLines
	}
	page.Middle = p.middle(room, fill)
	return page
}

// hintLines formats the hint in at most rows lines.
func (p *player) hintLines(rows int) []string {
	pen := p.style.Pen
	var list []string
	for _, row := range p.hint.Rows {
		list = append(list, p.hint.Line(pen, row))
	}
	title, width := p.hint.Line(pen, p.hint.Title), p.width-1
	rows = max(rows-1, 0)
	// All rows of a hint are equally wide.
	if room := rows * max(width/(pen.Width(list[0])+2), 1); room < len(list) {
		// The count of omitted choices replaces the last row, unless that is the best choice.
		shown := max(room-1, min(room, 1))
		more := fmt.Sprintf(p.words().HintMore, len(list)-shown)
		list = append(list[:shown], more)
		if room < 2 {
			title = more + "  " + title
		}
	}
	lines := append([]string{pen.Ink(paint.Accent, title)}, pen.Columns(list, width, rows)...)
	for i := range lines {
		lines[i] = " " + lines[i]
	}
	return lines
}

// bottom returns the prompt, the hand and the key bar.
func (p *player) bottom() []string {
	w, pen := p.words(), p.style.Pen
	var lines []string
	if p.looking || p.pending() == 0 {
		head, keys := pen.Ink(paint.Strong, w.Over), w.KeysOver
		if p.looking {
			head, keys = pen.Ink(paint.Accent, fmt.Sprintf(w.Back, p.tape.At(), p.tape.End())), w.KeysBack
		}
		if p.explaining {
			lines = p.explain()
		}
		lines = append(lines, " "+head)
		lines = append(lines, p.game.Hand(p.view())...)
		return append(lines, p.keysLine(keys))
	}
	task, choice, keys := "", "", w.KeysWait
	switch {
	case p.halted:
		// Without the hand, the log has room for the whole end of the round.
		return []string{" " + pen.Ink(paint.Accent, w.RoundOver), p.keysLine(keys)}
	case p.closed:
		task = pen.Ink(paint.Alert, w.Interrupted)
	case !p.toAct():
		task = pen.Ink(paint.Quiet, fmt.Sprintf(w.Wait, p.style.Name(p.pending().First())))
	default:
		task = pen.Ink(paint.Accent, w.YourTurn)
		if p.hint == nil { // a hint needs the room
			task += " " + p.picker.Task()
		}
		choice = p.choice()
		keys = p.picker.Keys()
	}
	switch {
	case p.stop != nil:
		choice = pen.Ink(paint.Accent, spinner[p.spin%len(spinner)]+" "+w.Thinking)
	case p.said != "":
		choice = pen.Ink(paint.Alert, p.said)
	}
	for _, line := range append(pen.Wrap(task, p.width-2, 0), pen.Wrap(choice, p.width-2, 0)...) {
		lines = append(lines, " "+line)
	}
	lines = append(lines, p.picker.Draw()...)
	return append(lines, p.keysLine(keys))
}

// choice describes the action that Enter would submit, or why it is illegal.
func (p *player) choice() string {
	w, pen := p.words(), p.style.Pen
	a, ok := p.picker.Choice()
	if !ok {
		return ""
	}
	does := fmt.Sprintf(w.EnterDoes, p.game.Label(a))
	if err := p.me.Check(a); err != nil {
		sentence, clause := p.style.Refusal(err)
		refused := fmt.Sprintf(w.Refused, sentence, clause)
		if pen.Width(does+refused)+4 > p.width {
			return refused
		}
		return pen.Ink(paint.Quiet, does+"  ") + refused
	}
	return pen.Ink(paint.Good, does)
}
