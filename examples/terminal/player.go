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

	me            match.Look // always the latest, even while reviewing earlier steps
	picker        board.Picker
	actionSent    bool   // an action has been sent but not yet applied
	tableClosed   bool   // the table has no more steps
	reviewing     bool   // showing earlier steps
	betweenRounds bool   // a round is over, and the next one waits for a key
	notice        string // the message for a rejected action or a missing hint
	hint          *board.Hint
	stopSearch    context.CancelFunc // cancels the hint search; nil if none is running
	hintID        int                // the ID of the latest hint search
	spinnerFrame  int
}

// newPlayer returns the play screen. Both me and tape must be from the player's viewpoint.
func newPlayer(style *board.Style, game board.Game, me match.Look, tape *table.Tape, t *table.Table, pace time.Duration) *player {
	p := &player{
		stage: stage{ctx: t.Context(), steps: t.Steps(), style: style, game: game, tape: tape},
		acts:  t.Acts(), pace: pace, me: me, picker: game.Picker(),
	}
	p.picker.Look(p.me.View())
	return p
}

// pending returns the seats that may act now.
func (p *player) pending() cards.Seats { return board.Pending(p.me.View()) }

// toAct reports whether the player is to act.
func (p *player) toAct() bool {
	return !p.actionSent && !p.tableClosed && p.pending().Has(p.me.View().Seat())
}

// The messages that commands return.
type (
	delayMsg struct{} // the last step's display delay has elapsed
	spinMsg  struct{ hintID int }
	hintMsg  struct {
		hintID int
		hint   board.Hint
		err    error
	}
)

// Init waits for the first step. Waiting and searching run as commands, so they never block input.
func (p *player) Init() tea.Cmd { return p.awaitStep }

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
	case stepMsg:
		if !msg.ok {
			p.tableClosed = true
			return p, nil
		}
		p.showStep(msg.step)
		last := p.tape.End()
		switch {
		case p.roundEnded(last):
			p.betweenRounds = true // wait for a key, so that the player sees how the round ended
			return p, nil
		case p.pace == 0 || p.tape.Dealing(last):
			return p, p.awaitStep
		}
		return p, tea.Tick(p.pace, func(time.Time) tea.Msg { return delayMsg{} })
	case delayMsg:
		return p, p.awaitStep
	case hintMsg:
		if msg.hintID == p.hintID && p.stopSearch != nil {
			p.cancelHint()
			p.hint = &msg.hint
			if msg.err != nil {
				p.hint, p.notice = nil, p.words().HintNone
			}
		}
	case spinMsg:
		if msg.hintID == p.hintID && p.stopSearch != nil {
			p.spinnerFrame++
			return p, p.spinner()
		}
	case tea.KeyPressMsg:
		return p, p.key(keyName(msg))
	}
	return p, nil
}

// showStep adds a step to the tape and updates the player's view.
func (p *player) showStep(step table.Step) {
	p.tape.Add(step, !p.reviewing)
	p.me = step.Me
	if step.By == p.me.View().Seat() {
		p.actionSent = false // only the player's own step confirms the action; other seats' steps may arrive first
	}
	p.notice, p.hint = "", nil
	p.cancelHint()
	p.picker.Look(p.me.View())
}

func (p *player) key(key string) tea.Cmd {
	switch {
	case key == "ctrl+c" || key == "q" && p.tooSmall():
		return tea.Quit
	case p.tooSmall() || p.helpKey(key):
		return nil
	case key == "q":
		return tea.Quit
	case key == "u" || p.reviewing && key == "esc":
		p.reviewing = !p.reviewing
		p.tape.Show(p.tape.End())
		return nil
	case key == "x" && (p.reviewing || p.pending() == 0):
		p.explaining = !p.explaining
		return nil
	case p.reviewing:
		p.seekKey(key)
		return nil
	case p.betweenRounds && (key == "enter" || key == "space"):
		p.betweenRounds = false
		return p.awaitStep
	case key == "h":
		return p.toggleHint()
	case key == "esc" && (p.stopSearch != nil || p.hint != nil):
		p.cancelHint()
		p.hint = nil
		return nil
	}
	p.notice = ""
	a, ok := p.picker.Key(key)
	if !ok || p.actionSent || p.tableClosed {
		return nil
	}
	if err := p.me.Check(a); err != nil {
		sentence, clause := p.style.Refusal(err)
		p.notice = fmt.Sprintf(p.words().Refused, sentence, clause)
		return nil
	}
	p.actionSent = true
	p.hint = nil
	p.cancelHint()
	return p.send(a)
}

// toggleHint starts a hint search, or dismisses the hint.
func (p *player) toggleHint() tea.Cmd {
	if p.hint != nil || p.stopSearch != nil {
		p.hint = nil
		p.cancelHint()
		return nil
	}
	if !p.toAct() {
		p.notice = p.words().HintNone
		return nil
	}
	ctx, stopSearch := context.WithCancel(p.ctx)
	p.stopSearch, p.notice = stopSearch, ""
	p.hintID++
	hintID, me := p.hintID, p.me
	search := func() tea.Msg {
		h, err := p.game.Hint(ctx, me)
		return hintMsg{hintID, h, err}
	}
	return tea.Batch(search, p.spinner())
}

// cancelHint cancels the hint search.
func (p *player) cancelHint() {
	if p.stopSearch != nil {
		p.stopSearch()
		p.stopSearch = nil
	}
}

var spinner = []string{"-", "\\", "|", "/"}

func (p *player) spinner() tea.Cmd {
	hintID := p.hintID
	return tea.Tick(120*time.Millisecond, func(time.Time) tea.Msg { return spinMsg{hintID} })
}

// View draws the screen.
func (p *player) View() tea.View { return p.render(p.page) }

func (p *player) page() paint.Page {
	look := p.look()
	look.Below = !p.reviewing && p.pending() != 0
	page := paint.Page{Top: p.game.Draw(look, p.width), Bottom: p.bottom()}
	room := p.height - len(page.Top) - len(page.Bottom)
	fill := p.log
	if p.hint != nil && !p.reviewing {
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
	const gap = 2                  // between columns, as in Pen.Columns
	rowWidth := pen.Width(list[0]) // all rows of a hint are equally wide
	columns := max(width/(rowWidth+gap), 1)
	if capacity := rows * columns; capacity < len(list) {
		// The count of omitted choices replaces the last row, unless that is the best choice.
		shown := max(capacity-1, min(capacity, 1))
		more := fmt.Sprintf(p.words().HintMore, len(list)-shown)
		list = append(list[:shown], more)
		if capacity < 2 {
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
	if p.reviewing || p.pending() == 0 {
		head, keys := pen.Ink(paint.Strong, w.Over), w.KeysOver
		if p.reviewing {
			head, keys = pen.Ink(paint.Accent, fmt.Sprintf(w.Back, p.tape.At(), p.tape.End())), w.KeysBack
		}
		if p.explaining {
			lines = p.explain()
		}
		lines = append(lines, " "+head)
		lines = append(lines, p.game.Hand(p.view())...)
		return append(lines, p.keysLine(keys))
	}
	var task, choice string
	keys := w.KeysWait
	switch {
	case p.betweenRounds:
		// Without the hand, the log has room for the whole end of the round.
		return []string{" " + pen.Ink(paint.Accent, w.RoundOver), p.keysLine(keys)}
	case p.tableClosed:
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
	case p.stopSearch != nil:
		choice = pen.Ink(paint.Accent, spinner[p.spinnerFrame%len(spinner)]+" "+w.Thinking)
	case p.notice != "":
		choice = pen.Ink(paint.Alert, p.notice)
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
	description := fmt.Sprintf(w.EnterDoes, p.game.Label(a))
	if err := p.me.Check(a); err != nil {
		sentence, clause := p.style.Refusal(err)
		refused := fmt.Sprintf(w.Refused, sentence, clause)
		if pen.Width(description+refused)+4 > p.width {
			return refused
		}
		return pen.Ink(paint.Quiet, description+"  ") + refused
	}
	return pen.Ink(paint.Good, description)
}
