package main

import (
	"strings"
	"unicode"

	"charm.land/bubbletea/v2"

	"github.com/cardverse/rules/examples/narrate"
)

// kedmanee maps characters of the Thai Kedmanee layout to the US keys in the same positions, so that players need not
// switch layouts. Thai numerals map to their values.
var kedmanee = strings.NewReplacer(
	"ๅ", "1", "/", "2", "-", "3", "ภ", "4", "ถ", "5", "ุ", "6", "ึ", "7", "ค", "8", "ต", "9", "จ", "0", "ข", "-",
	"ๆ", "q", "พ", "r", "ั", "y", "ี", "u", "น", "o", "ย", "p", "บ", "[", "ล", "]",
	"ห", "s", "เ", "g", "้", "h", "ป", "x", "แ", "c", "ิ", "b", "ื", "n", "ฦ", "?",
	"๐", "0", "๑", "1", "๒", "2", "๓", "3", "๔", "4", "๕", "5", "๖", "6", "๗", "7", "๘", "8", "๙", "9",
)

// keyName returns the lowercase US name of a key, such as enter, ctrl+c or p, on a Latin or Thai layout.
func keyName(msg tea.KeyPressMsg) string {
	name := strings.ToLower(msg.String())
	switch name {
	case "-": // Kedmanee's 3 key, but also a shortcut; see viewer.typeRound
		return name
	case "๙": // in the position of +
		return "+"
	}
	return kedmanee.Replace(name)
}

// latin translates a line of input typed on a Thai layout. Kedmanee's 2 and 3 keys produce ASCII punctuation, which is
// translated only if the line or the interface is Thai.
func latin(line string, lang narrate.Language) string {
	if lang == narrate.Thai || strings.ContainsFunc(line, func(r rune) bool { return unicode.Is(unicode.Thai, r) }) {
		return kedmanee.Replace(line)
	}
	return line
}

// asciiDigit converts a Thai numeral to its ASCII digit, and returns any other character unchanged.
func asciiDigit(r rune) rune {
	if '๐' <= r && r <= '๙' {
		return '0' + (r - '๐')
	}
	return r
}
