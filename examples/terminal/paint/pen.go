package paint

import (
	"strings"

	"charm.land/lipgloss/v2"
)

// Pen draws and measures text according to a terminal's capabilities.
type Pen struct {
	ASCII    bool // no Unicode
	Clusters bool // the terminal measures text by grapheme clusters (mode 2027), not by code points as most do
	Plain    bool // no colors and no other attributes: for pipes and files
}

// Ink is a text style, readable on both dark and light backgrounds. Color only repeats what suits, letters and markers
// already show.
type Ink uint8

// The inks.
const (
	Text Ink = iota
	Strong
	Quiet  // secondary or unplayable
	Accent // the current turn or selection
	Alert  // a revolution, a refusal
	Good   // a win, a finishing place or a legal choice
	RedSuit
	RedCard
	GreenCard
	BlueCard
	GrayCard
	HiddenCard
	Keys // the name of a key
)

// The numbers index the 256-color palette, and are chosen for a contrast of about 4:1 or more against both black and
// white. Card backgrounds set their own foreground.
var inks = [...]lipgloss.Style{
	Text:       lipgloss.NewStyle(),
	Strong:     lipgloss.NewStyle().Bold(true),
	Quiet:      lipgloss.NewStyle().Foreground(lipgloss.Color("244")),
	Accent:     lipgloss.NewStyle().Foreground(lipgloss.Color("32")).Bold(true),
	Alert:      lipgloss.NewStyle().Foreground(lipgloss.Color("166")).Bold(true),
	Good:       lipgloss.NewStyle().Foreground(lipgloss.Color("29")).Bold(true),
	RedSuit:    lipgloss.NewStyle().Foreground(lipgloss.Color("161")),
	RedCard:    cardStyle("160"),
	GreenCard:  cardStyle("28"),
	BlueCard:   cardStyle("26"),
	GrayCard:   cardStyle("240"),
	HiddenCard: lipgloss.NewStyle().Foreground(lipgloss.Color("244")),
	Keys:       lipgloss.NewStyle().Bold(true),
}

func cardStyle(background string) lipgloss.Style {
	return lipgloss.NewStyle().Foreground(lipgloss.Color("231")).Background(lipgloss.Color(background)).Bold(true)
}

// Ink applies a style to one line of text.
func (p Pen) Ink(ink Ink, text string) string {
	if p.Plain || ink == Text || int(ink) >= len(inks) || text == "" {
		return text
	}
	return inks[ink].Render(text)
}

// Finish returns text unchanged unless p.ASCII is set. Then it replaces each non-ASCII character with a similar ASCII
// character, or with "?".
func (p Pen) Finish(text string) string {
	if !p.ASCII {
		return text
	}
	return strings.Map(func(r rune) rune {
		if r < 0x80 {
			return r
		}
		if fallback, ok := asciiFallbacks[r]; ok {
			return fallback
		}
		return '?'
	}, text)
}

var asciiFallbacks = map[rune]rune{
	'♣': 'c', '♦': 'd', '♥': 'h', '♠': 's',
	'╭': '+', '╮': '+', '╰': '+', '╯': '+', '─': '-', '│': '|', '├': '+', '┤': '+',
	'▲': '^', '▼': 'v', '◀': '<', '▶': '>', '←': '<', '→': '>', '↑': '^', '↓': 'v', '●': '*', '○': 'o', '·': '.',
	'▒': '#', '░': '#', '▮': '|', '━': '=', '…': '.', '—': '-', '–': '-', '±': '~', '×': 'x', '≈': '~', '−': '-',
	'’': '\'', '“': '"', '”': '"', '⟲': '@', '✓': '*',
}
