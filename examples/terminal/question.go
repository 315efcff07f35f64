package main

import (
	"charm.land/bubbletea/v2"

	"github.com/cardverse/rules/examples/terminal/paint"
)

// question is a yes/no screen, answered with one key. Enter means yes.
type question struct {
	text, choices, answer string
	pen                   paint.Pen
	width, height         int
}

func (q *question) Init() tea.Cmd { return nil }

func (q *question) Update(msg tea.Msg) (tea.Model, tea.Cmd) {
	switch msg := msg.(type) {
	case tea.WindowSizeMsg:
		q.width, q.height = msg.Width, msg.Height
	case tea.KeyPressMsg:
		switch key := keyName(msg); key {
		case "enter":
			q.answer = "y"
			return q, tea.Quit
		case "y", "n", "q", "esc", "ctrl+c":
			q.answer = key
			return q, tea.Quit
		}
	}
	return q, nil
}

func (q *question) View() tea.View {
	lines := append([]string{""}, q.pen.Wrap(q.text, max(q.width-2, 1), 0)...)
	lines = append(lines, "", q.pen.Ink(paint.Accent, q.choices))
	for i := range lines {
		lines[i] = " " + lines[i]
	}
	view := tea.NewView(q.pen.Render(paint.Page{Top: lines}, q.width, q.height))
	view.AltScreen = true
	return view
}
