package paint

import (
	"strings"

	"charm.land/lipgloss/v2"
)

// FanCard is one card drawn by [Pen.Fan]. Face is at most three columns wide; Sign is a marker below the card.
type FanCard struct {
	Face   string
	Ink    Ink // style of the face
	Frame  Ink // style of the border
	Raised bool
	Sign   string // one column wide
}

// FanHeight is the number of lines of a fan.
const FanHeight = 4

// maxUniformFan is the largest fan in which all cards are equally wide. In larger fans, each card is as wide as its face.
const maxUniformFan = 18

// faceWidth returns the width of the face of a card in a fan.
func (p Pen) faceWidth(list []FanCard, c FanCard) int {
	if len(list) <= maxUniformFan {
		return 3
	}
	return p.Width(c.Face)
}

// Fan draws overlapping cards, as in a hand: all but the last show only their left part, and raised cards are one line
// higher. If no card is raised, the first line is empty.
func (p Pen) Fan(list []FanCard) []string {
	if len(list) == 0 {
		return make([]string, FanHeight)
	}
	layers := []*lipgloss.Layer{lipgloss.NewLayer(strings.Repeat(" \n", FanHeight-1) + " ")}
	x := 0
	for i, c := range list {
		y := 1
		if c.Raised {
			y = 0
		}
		width := p.faceWidth(list, c)
		side, edge := p.Ink(c.Frame, "│"), strings.Repeat("─", width)
		box := p.Ink(c.Frame, "╭"+edge+"╮") + "\n" + side + p.Ink(c.Ink, p.Fit(c.Face, width)) + side + "\n" +
			p.Ink(c.Frame, "╰"+edge+"╯")
		layers = append(layers, lipgloss.NewLayer(box).X(x).Y(y).Z(i))
		x += 1 + width
	}
	lines := strings.Split(lipgloss.NewCompositor(layers...).Render(), "\n")
	for len(lines) < FanHeight {
		lines = append(lines, "")
	}
	return lines
}

// FanSigns returns the line of markers below a fan.
func (p Pen) FanSigns(list []FanCard) string {
	var line strings.Builder
	for _, c := range list {
		line.WriteString(" " + p.Center(c.Sign, p.faceWidth(list, c)))
	}
	return line.String()
}
