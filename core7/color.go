package core7

import (
	"unicode/utf8"

	"github.com/cardverse/rules/cards/notation"
)

// Color is a card's only attribute (C1): one of three cycle colors, or gray. The zero Color means none.
type Color uint8

// The colors, in canonical order.
const (
	Red Color = 1 + iota
	Green
	Blue
	Gray
)

// NumColors is the number of colors. Colors run from 1 to NumColors.
const NumColors = 4

var colorName = [...]string{"none", "red", "green", "blue", "gray"}

const colorLetter = "?RGBX"

// Valid reports whether c is one of the four colors.
func (c Color) Valid() bool { return c-1 < NumColors }

// String returns the name of the color: red, green, blue or gray. The zero Color is "none".
func (c Color) String() string {
	if !c.Valid() {
		return colorName[0]
	}
	return colorName[c]
}

// Letter returns the letter of the color in notation: R, G, B or X. For any other value it is '?'.
func (c Color) Letter() byte {
	if !c.Valid() {
		return colorLetter[0]
	}
	return colorLetter[c]
}

// ParseColor returns the color with the given name, in any letter case. The error is a *[ParseError].
func ParseColor(name string) (Color, error) {
	c, err := notation.ReadName(name, Red, Gray)
	return c, notation.Locate(err, name)
}

// cutColor returns the color of the letter that starts text, 0 if there is none, and the length of the letter. It
// accepts the full-width letters of East Asian input methods.
func cutColor(text string) (c Color, size int) {
	letter, size := utf8.DecodeRuneInString(text)
	if 'Ａ' <= letter && letter <= 'ｚ' {
		letter += 'A' - 'Ａ'
	}
	return colorOf[min(letter, utf8.RuneSelf)], size
}

// colorOf maps a letter in either case to its color, and other bytes to 0.
var colorOf = [256]Color{'R': Red, 'r': Red, 'G': Green, 'g': Green, 'B': Blue, 'b': Blue, 'X': Gray, 'x': Gray}
