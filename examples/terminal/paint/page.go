package paint

import (
	"slices"
	"strings"
)

// The minimum terminal size for a readable page.
const (
	MinWidth  = 80
	MinHeight = 24
)

// Page is a screen layout. Top and Bottom have priority; the last lines of Middle fill the remaining space.
type Page struct {
	Top, Middle, Bottom []string
}

// Render returns exactly height lines of exactly width columns. If the page is too tall, it drops lines from the start
// of Middle, then from Bottom: first the empty lines, then from the start.
func (p Pen) Render(page Page, width, height int) string {
	overflow := len(page.Top) + len(page.Bottom) - height
	page.Bottom = slices.DeleteFunc(slices.Clone(page.Bottom), func(line string) bool {
		drop := overflow > 0 && strings.TrimSpace(line) == ""
		if drop {
			overflow--
		}
		return drop
	})
	page.Bottom = page.Bottom[min(max(overflow, 0), len(page.Bottom)):]
	room := max(height-len(page.Top)-len(page.Bottom), 0)
	middle := page.Middle
	if len(middle) > room {
		middle = middle[len(middle)-room:]
	}
	lines := append([]string{}, page.Top...)
	lines = append(lines, middle...)
	for len(lines) < height-len(page.Bottom) {
		lines = append(lines, "")
	}
	lines = append(lines, page.Bottom...)
	lines = lines[:min(len(lines), height)]
	for i := range lines {
		lines[i] = p.Fit(lines[i], width)
	}
	return p.Finish(strings.Join(lines, "\n"))
}

// Columns arranges short texts in as many columns as fit, in column-major order, and returns at most rows lines.
func (p Pen) Columns(texts []string, width, rows int) []string {
	if len(texts) == 0 || rows < 1 {
		return nil
	}
	columnWidth := 0
	for _, text := range texts {
		columnWidth = max(columnWidth, p.Width(text)+2)
	}
	columns := min(max(width/columnWidth, 1), (len(texts)+rows-1)/rows)
	rows = min(rows, (len(texts)+columns-1)/columns)
	lines := make([]string, rows)
	for i, text := range texts[:min(len(texts), rows*columns)] {
		lines[i%rows] += p.Fit(text, columnWidth)
	}
	return lines
}
