package main

import (
	"context"
	"fmt"
	"strconv"
	"strings"
	"time"

	"charm.land/bubbletea/v2"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/examples/terminal/board"
	"github.com/cardverse/rules/examples/terminal/paint"
	"github.com/cardverse/rules/examples/terminal/table"
)

// viewer is the screen of the watch and replay commands. It can show every viewpoint.
type viewer struct {
	stage
	pace        time.Duration
	paused      bool
	timerID     int    // the ID of the current timer; ticks of older ones are ignored
	awaiting    bool   // a step has been requested and has not arrived yet
	tableClosed bool   // the table has no more steps
	jumpTo      string // the round number being typed, if jumping is set
	recordErr   string // error that follows the record's last valid step

	jumping bool // the prompt for a round number is open
}

// allViewpoints returns a viewer's viewpoints: the spectator, then each seat.
func allViewpoints(players int) []cards.Seat {
	list := []cards.Seat{cards.Spectator}
	for seat := range cards.Seat(players) {
		list = append(list, seat)
	}
	return list
}

type tickMsg struct{ timerID int }

// newViewer returns a viewer that starts at the first step, from the viewpoint of seat.
func newViewer(ctx context.Context, style *board.Style, game board.Game, tape *table.Tape, seat cards.Seat, showAllHands bool, pace time.Duration) *viewer {
	tape.Show(0)
	return &viewer{stage: stage{ctx: ctx, style: style, game: game, tape: tape, viewpoint: int(max(seat, cards.Spectator)) + 1, showAllHands: showAllHands}, pace: pace}
}

// Init starts playback, unless the viewer is paused.
func (v *viewer) Init() tea.Cmd {
	if v.paused {
		return nil
	}
	return v.forward()
}

// startTimer starts a timer for the current step's display time, superseding any earlier timer.
func (v *viewer) startTimer() tea.Cmd {
	v.timerID++
	timerID, pace := v.timerID, v.pace
	if v.tape.Dealing(v.tape.At()) && !v.roundEnded(v.tape.At()) {
		pace = 0
	}
	if pace == 0 {
		return func() tea.Msg { return tickMsg{timerID} }
	}
	return tea.Tick(pace, func(time.Time) tea.Msg { return tickMsg{timerID} })
}

// forward shows the next step, or waits for it.
func (v *viewer) forward() tea.Cmd {
	switch {
	case !v.atEnd():
		v.tape.Show(v.tape.At() + 1)
		return v.startTimer()
	case v.steps == nil || v.tableClosed:
		v.paused = true
		return nil
	case v.awaiting: // commands run concurrently, so a second request could overtake the first
		return nil
	}
	v.awaiting = true
	return v.awaitStep
}

// Update handles a message.
func (v *viewer) Update(msg tea.Msg) (tea.Model, tea.Cmd) {
	if v.resize(msg) {
		return v, nil
	}
	switch msg := msg.(type) {
	case stepMsg:
		v.awaiting = false
		if !msg.ok {
			v.tableClosed, v.paused = true, true
			return v, nil
		}
		v.tape.Add(msg.step, v.atEnd())
		if !v.paused {
			return v, v.startTimer()
		}
	case tickMsg:
		if msg.timerID == v.timerID && !v.paused {
			return v, v.forward()
		}
	case tea.KeyPressMsg:
		return v, v.key(keyName(msg))
	}
	return v, nil
}

func (v *viewer) key(key string) tea.Cmd {
	switch {
	case key == "ctrl+c" || key == "q" && v.tooSmall():
		return tea.Quit
	case v.tooSmall() || v.helpKey(key):
	case v.jumping:
		v.typeRound(key)
	case key == "q":
		return tea.Quit
	case key == "space":
		v.paused = !v.paused
		if !v.paused {
			return v.startTimer()
		}
	case key == "right" && v.atEnd() && v.steps != nil && !v.tableClosed:
		if v.paused {
			return v.forward()
		}
		v.paused = true
	case v.seekKey(key):
		v.paused = true
	case key == "g":
		v.jumping = true
		v.jumpTo = ""
		v.paused = true
	case v.viewpointKey(key):
	case key == "x":
		v.explaining = !v.explaining
	case key == "+":
		v.pace /= 2
		if v.pace < 30*time.Millisecond {
			v.pace = 0
		}
	case key == "-":
		v.pace = min(max(2*v.pace, 60*time.Millisecond), 10*time.Second)
	}
	return nil
}

// typeRound handles the keys while a round number is being typed.
func (v *viewer) typeRound(key string) {
	switch key { // these shortcuts are digits on a Thai layout
	case "-":
		key = "3"
	case "+":
		key = "9"
	}
	switch {
	case len(key) == 1 && key[0] >= '0' && key[0] <= '9' && len(v.jumpTo) < 4:
		v.jumpTo += key
	case key == "backspace" && v.jumpTo != "":
		v.jumpTo = v.jumpTo[:len(v.jumpTo)-1]
	case key == "enter":
		if round, err := strconv.Atoi(v.jumpTo); err == nil {
			v.jump(round)
		}
		v.jumping = false
	case key == "esc":
		v.jumping = false
	}
}

// View draws the screen.
func (v *viewer) View() tea.View { return v.render(v.page) }

func (v *viewer) page() paint.Page {
	w, pen := v.words(), v.style.Pen
	var bottom []string
	if v.explaining {
		bottom = append(bottom, v.explain()...)
	}
	if v.recordErr != "" && v.atEnd() {
		for _, line := range pen.Wrap(v.recordErr, v.width-2, 2) {
			bottom = append(bottom, " "+pen.Ink(paint.Alert, line))
		}
	}
	if !v.showAllHands {
		bottom = append(bottom, v.game.Hand(v.view())...)
	}
	keys := w.KeysReplay
	if v.steps != nil {
		keys = w.KeysWatch
	}
	page := paint.Page{Top: v.game.Draw(v.look(), v.width), Bottom: append(bottom, v.status(), v.keysLine(keys))}
	page.Middle = v.middle(v.height-len(page.Top)-len(page.Bottom), v.log)
	return page
}

// status returns the status line: step, viewpoint and speed.
func (v *viewer) status() string {
	w, pen := v.words(), v.style.Pen
	if v.jumping {
		return " " + pen.Ink(paint.Accent, fmt.Sprintf(w.Jump, v.jumpTo))
	}
	parts := []string{fmt.Sprintf(w.Step, v.tape.At(), v.tape.End()), v.viewpointLabel()}
	switch {
	case v.atEnd() && (board.Pending(v.view()) == 0 || v.terminated()):
		parts = append(parts, w.Over)
	case v.paused:
		parts = append(parts, w.Paused)
	default:
		parts = append(parts, fmt.Sprintf(w.Speed, v.pace))
	}
	return " " + pen.Ink(paint.Accent, strings.Join(parts, "   "))
}
