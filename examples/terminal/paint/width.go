package paint

import (
	"strings"

	"charm.land/lipgloss/v2"
	"github.com/charmbracelet/x/ansi"
)

// Width returns the width of one line of text, in columns.
//
// Most terminals measure code points: Thai tone marks and vowels above or below have no width, and SARA AM (U+0E33), as
// in น้ำ, takes a column. lipgloss measures grapheme clusters and treats น้ำ as one, so its width and padding are off
// by a column. It is correct only for terminals that also measure clusters.
func (p Pen) Width(text string) int {
	if p.Clusters {
		return lipgloss.Width(text)
	}
	return ansi.StringWidthWc(text)
}

// Fit makes one line of text exactly width columns wide, by padding on the right or truncating between grapheme
// clusters.
func (p Pen) Fit(text string, width int) string {
	if width <= 0 {
		return ""
	}
	if p.Width(text) > width {
		text = p.truncate(text, width-1)
	}
	return text + strings.Repeat(" ", max(width-p.Width(text), 0))
}

// truncate truncates text to the clusters that fit in width columns, followed by a truncation mark. It keeps all color
// sequences, so that no color leaks into later text.
func (p Pen) truncate(text string, width int) string {
	decode := ansi.DecodeSequenceWc[string]
	if p.Clusters {
		decode = ansi.DecodeSequence[string]
	}
	var out strings.Builder
	state, room := byte(0), width
	for text != "" {
		part, columns, n, next := decode(text, state, nil)
		text, state = text[n:], next
		switch {
		case columns == 0 || room >= columns:
			out.WriteString(part)
			room -= columns
		case room >= 0:
			out.WriteString("…")
			room = -1 // the mark is written; drop all further visible text
		}
	}
	return out.String()
}

// Right is like Fit, but aligns the text to the right.
func (p Pen) Right(text string, width int) string {
	return strings.Repeat(" ", max(width-p.Width(text), 0)) + p.Fit(text, min(p.Width(text), width))
}

// Center is like Fit, but centers the text.
func (p Pen) Center(text string, width int) string {
	left := max(width-p.Width(text), 0) / 2
	return p.Fit(strings.Repeat(" ", left)+text, width)
}

// Wrap breaks text into lines of at most width columns, at spaces if possible. Lines after the first are indented.
func (p Pen) Wrap(text string, width, indent int) []string {
	if p.Width(text) <= width {
		return []string{text}
	}
	wrap := ansi.WrapWc
	if p.Clusters {
		wrap = ansi.Wrap
	}
	lines := strings.Split(wrap(text, max(width-indent, 1), ""), "\n")
	for i := range lines {
		lines[i] = strings.TrimRight(lines[i], " ")
		if i > 0 {
			lines[i] = strings.Repeat(" ", indent) + lines[i]
		}
	}
	return lines
}
