package ai

import "github.com/cardverse/rules/cards/notation"

// Level is a bot's difficulty; ai/README.md describes each one. The zero Level
// means none.
type Level uint8

// The levels, weakest first. Random plays a random legal action and serves as a baseline.
const (
	Random Level = 1 + iota
	Easy
	Normal
	Hard
	Expert
)

var levelName = [...]string{"none", "random", "easy", "normal", "hard", "expert"}

// Levels lists all levels, weakest first.
func Levels() []Level { return []Level{Random, Easy, Normal, Hard, Expert} }

// String returns the name of the level, as in hard.
func (l Level) String() string {
	if int(l) >= len(levelName) {
		return levelName[0]
	}
	return levelName[l]
}

// ParseLevel returns the level with the given name. The error is a *[cards.ParseError].
func ParseLevel(name string) (Level, error) { return notation.ParseName(name, Random, Expert) }

// MarshalText returns the name, or "none" for the zero Level. An unknown level is an error.
func (l Level) MarshalText() ([]byte, error) { return notation.MarshalName(l, 0, Expert) }

// UnmarshalText parses the output of MarshalText, so that a Level can be a flag; see flag.TextVar. The error is a
// *[cards.ParseError].
func (l *Level) UnmarshalText(text []byte) error { return notation.UnmarshalName(l, text, 0, Expert) }
