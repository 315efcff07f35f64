package main

import (
	"io"
	"os"
	"regexp"

	"github.com/cardverse/rules/core7"
)

// palette styles text with ANSI escape sequences. If false, it leaves text unchanged.
type palette bool

// colorful reports whether output to w should be colored: w is a terminal that supports color, and the environment does
// not disable it (see no-color.org).
func colorful(w io.Writer) bool {
	file, ok := w.(*os.File)
	if !ok {
		return false
	}
	if os.Getenv("NO_COLOR") != "" || os.Getenv("TERM") == "dumb" {
		return false
	}
	return interpretsEscapes(file)
}

// Styles, as parameters of the escape sequence.
const (
	bold = "1"
	dim  = "2"
	red  = "31"
)

func (p palette) style(style, text string) string {
	if !p || style == "" {
		return text
	}
	return "\x1b[" + style + "m" + text + "\x1b[0m"
}

// phrase applies a style to text. If style is "", it colors the cards in text by suit.
func (p palette) phrase(style, text string) string {
	if !p || style != "" {
		return p.style(style, text)
	}
	return redCards.ReplaceAllString(text, "\x1b["+red+"m$0\x1b[0m")
}

// redCards matches hearts and diamonds in narration.
var redCards = regexp.MustCompile(`(10|[2-9VDRA])[♥♦]`)

// chips renders chips side by side, each in its own style.
func (p palette) chips(list []chip) string {
	text := ""
	for i, c := range list {
		switch {
		case bool(p):
			text += p.style(c.style, " "+c.letter+" ")
		case i == 0:
			text += c.letter
		default:
			text += " " + c.letter
		}
	}
	return text
}

// chip is a card on the screen. It has a letter, so that it is recognizable without color.
type chip struct{ letter, style string }

var (
	hiddenChip = chip{"?", dim} // a card that the viewer does not know
	spentChip  = chip{"·", dim} // a card that has left the hand
	noChip     = chip{" ", ""}  // a blank as wide as a card
)

var core7Styles = [...]string{
	core7.Red:   "1;97;41",
	core7.Green: "1;30;42",
	core7.Blue:  "1;97;44",
	core7.Gray:  "1;97;100",
}

// core7Chip returns a face-up CORE7 card.
func core7Chip(c core7.Color) chip {
	if !c.Valid() {
		return hiddenChip
	}
	return chip{string(c.Letter()), core7Styles[c]}
}
