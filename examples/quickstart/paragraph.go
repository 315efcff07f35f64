package main

import (
	"strings"
	"unicode"
)

// columns is the maximum width of a paragraph.
const columns = 80

// phrase is a part of a paragraph that is kept on one line if there is room.
type phrase struct{ text, style string }

// paragraph prints phrases separated by gap, wrapping as needed. Every line starts with prefix.
func (s *screen) paragraph(prefix, gap string, list ...phrase) {
	if strings.TrimSpace(prefix) != "" {
		prefix = s.paint.style(dim, prefix)
	}
	s.hangingParagraph(prefix, prefix, gap, list...)
}

// header prints phrases as the heading of a board.
func (s *screen) header(list ...phrase) {
	s.hangingParagraph(s.paint.style(dim, "    ┌ "), s.paint.style(dim, "    │ "), " · ", list...)
}

// hangingParagraph prints a paragraph whose first line starts with prefix and the others with indent. The two must be
// equally wide and already styled.
func (s *screen) hangingParagraph(prefix, indent, gap string, list ...phrase) {
	room := columns - width(indent)
	line, used := "", 0
	endLine := func() {
		if used > 0 {
			s.printLine("%s%s", prefix, line)
			prefix = indent
		}
		line, used = "", 0
	}
	add := func(separator, text, style string) {
		if used > 0 && used+width(separator)+width(text) <= room {
			line, used = line+separator, used+width(separator)
		} else {
			endLine()
		}
		line, used = line+s.paint.phrase(style, text), used+width(text)
	}
	for _, p := range list {
		if width(p.text) <= room {
			add(gap, p.text, p.style)
			continue
		}
		endLine()
		for _, word := range strings.Fields(p.text) {
			add(" ", word, p.style)
		}
	}
	endLine()
}

// width returns the width of text in terminal columns. Combining marks, as in Thai, and escape sequences have no width.
func width(text string) int {
	n, inEscape := 0, false
	for _, r := range text {
		switch {
		case r == '\x1b':
			inEscape = true
		case inEscape:
			inEscape = r != 'm'
		case !unicode.In(r, unicode.Mn, unicode.Me, unicode.Cf):
			n++
		}
	}
	return n
}

// padded pads text with spaces to a width.
func padded(text string, columns int) string {
	return text + strings.Repeat(" ", max(0, columns-width(text)))
}

// blank returns a run of spaces as wide as text.
func blank(text string) string { return strings.Repeat(" ", width(text)) }
