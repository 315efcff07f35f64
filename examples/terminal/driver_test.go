package main

import (
	"context"
	"strings"
	"testing"
	"time"

	"charm.land/bubbletea/v2"
	"github.com/charmbracelet/x/ansi"
	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/examples/match"
	"github.com/cardverse/rules/examples/narrate"
	"github.com/cardverse/rules/examples/terminal/board"
	"github.com/cardverse/rules/examples/terminal/paint"
	"github.com/cardverse/rules/examples/terminal/table"
)

// driver simulates a terminal for a model: it sends keys, runs commands as Bubble Tea does, and captures the screen.
type driver struct {
	t      *testing.T
	model  tea.Model
	msgs   chan tea.Msg
	quit   bool
	lines  []string // the last screen, without colors
	pen    paint.Pen
	width  int
	height int
}

func drive(t *testing.T, m tea.Model, pen paint.Pen, width, height int) *driver {
	t.Helper()
	d := &driver{t: t, model: m, msgs: make(chan tea.Msg, 100), pen: pen}
	d.run(m.Init())
	d.resize(width, height)
	return d
}

// run runs cmd in a new goroutine and queues the resulting message.
func (d *driver) run(cmd tea.Cmd) {
	if cmd == nil {
		return
	}
	go func() {
		switch msg := cmd().(type) {
		case nil:
		case tea.BatchMsg:
			for _, c := range msg {
				d.run(c)
			}
		default:
			select {
			case d.msgs <- msg:
			case <-d.t.Context().Done():
			}
		}
	}()
}

// send passes a message to the model and checks that the rendered screen has exactly the terminal's size.
func (d *driver) send(msg tea.Msg) {
	d.t.Helper()
	if _, ok := msg.(tea.QuitMsg); ok {
		d.quit = true
		return
	}
	m, cmd := d.model.Update(msg)
	d.model = m
	d.run(cmd)
	d.lines = strings.Split(ansi.Strip(m.View().Content), "\n")
	if d.height > 0 {
		require.Len(d.t, d.lines, d.height)
		for _, line := range d.lines {
			require.Equal(d.t, d.width, d.pen.Width(line), "%q", line)
		}
	}
}

func (d *driver) resize(width, height int) {
	d.t.Helper()
	d.width, d.height = width, height
	d.send(tea.WindowSizeMsg{Width: width, Height: height})
}

var keyCodes = map[string]rune{
	"left": tea.KeyLeft, "right": tea.KeyRight, "up": tea.KeyUp, "down": tea.KeyDown, "enter": tea.KeyEnter,
	"esc": tea.KeyEscape, "tab": tea.KeyTab, "home": tea.KeyHome, "end": tea.KeyEnd, "backspace": tea.KeyBackspace,
}

// keys presses the named keys.
func (d *driver) keys(names ...string) {
	d.t.Helper()
	for _, name := range names {
		key := tea.KeyPressMsg{Code: []rune(name)[0], Text: name}
		switch code, ok := keyCodes[name]; {
		case ok:
			key = tea.KeyPressMsg{Code: code}
		case name == "space":
			key = tea.KeyPressMsg{Code: tea.KeySpace, Text: " "}
		case name == "ctrl+c":
			key = tea.KeyPressMsg{Code: 'c', Mod: tea.ModCtrl}
		}
		require.Equal(d.t, name, key.String())
		d.send(key)
	}
}

// until delivers queued messages until done returns true or the model quits.
func (d *driver) until(description string, done func() bool) {
	d.t.Helper()
	timeout := time.After(30 * time.Second)
	for !done() && !d.quit {
		select {
		case msg := <-d.msgs:
			d.send(msg)
		case <-timeout:
			require.Fail(d.t, "timed out", "%s:\n%s", description, d.text())
		}
	}
}

func (d *driver) text() string { return strings.Join(d.lines, "\n") }

// parseOptions parses args into match options, by default with a fixed seed and no delay between steps.
func parseOptions(t *testing.T, lang narrate.Language, args ...string) *options {
	t.Helper()
	var o options
	c := &console{env: func(string) string { return "" }}
	flags := o.flagSet(c, "test")
	o.matchFlags(flags, "hard")
	o.paceFlag(flags, 0)
	o.viewpointFlag(flags, "")
	_, err := o.parse(c, flags, append([]string{"-seed", "7"}, args...), 0)
	require.NoError(t, err)
	if !o.ascii {
		o.lang = lang
	}
	return &o
}

// core7Player starts CORE7 with the human player on seat 1. The returned function stops the table and returns the match.
func core7Player(t *testing.T, o *options, before ...match.Action) (*player, func() match.Match) {
	t.Helper()
	o.game, o.seat = core7Game, 1
	return startPlayer(t, o, before)
}

// presidentPlayer is like core7Player, but for President and seat 0.
func presidentPlayer(t *testing.T, o *options, before ...match.Action) (*player, func() match.Match) {
	t.Helper()
	o.seat = 0
	return startPlayer(t, o, before)
}

// startPlayer applies the actions in before to a new match, and continues it with the human player on o.seat.
func startPlayer(t *testing.T, o *options, before []match.Action) (*player, func() match.Match) {
	require.NoError(t, o.check(true))
	m, err := o.start(o.seat)
	require.NoError(t, err)
	require.NoError(t, m.Apply(before...))
	style := o.style(m, false)
	game := board.New(m.Game(), style)
	me, tape := m.Look(o.seat), table.NewTape(m, game.Round, o.seat)
	served := table.Serve(context.Background(), m, levelsOf(style.Kinds), o.source(m).IntN, func() {})
	t.Cleanup(func() { _ = served.Stop() })
	return newPlayer(style, game, me, tape, served, o.pace), func() match.Match {
		require.NoError(t, served.Stop())
		return m
	}
}
