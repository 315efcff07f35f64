package core7

import (
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/notation"
)

// NumSeats is the number of players: seats 0 and 1 (C1).
const NumSeats = 2

// HandSize is the number of cards that each player chooses (C3).
const HandSize = 7

// winsNeeded is the number of Round Wins that ends a match at once (C10).
const winsNeeded = 3

// Rules are the options of a match. The zero Rules are the default ones.
type Rules struct {
	Cycle Cycle // which cycle color beats which

	// FewerGrays adds the tiebreak of the official rules 1.1.0: a match that would be a draw goes to the seat that chose
	// fewer grays (C15).
	FewerGrays bool
}

// Cycle is the direction in which the cycle colors beat each other (C2). It works with flag.TextVar.
type Cycle uint8

const (
	// RedGreenBlue, the default and the official cycle: red beats green, green beats blue, blue beats red.
	RedGreenBlue Cycle = iota
	// RedBlueGreen: red beats blue, blue beats green, green beats red.
	RedBlueGreen

	numCycles
)

var (
	cycleText = [numCycles]string{"RGB", "RBG"}
	cycleName = [numCycles]string{"red-green-blue", "red-blue-green"}
)

// String returns the name of the cycle, as in red-green-blue: each beats the next.
func (c Cycle) String() string {
	if c >= numCycles {
		return "unknown"
	}
	return cycleName[c]
}

// ParseCycle returns the cycle with the given name, in any letter case. The error is a *[ParseError].
func ParseCycle(name string) (Cycle, error) {
	c, err := notation.ReadName(name, RedGreenBlue, numCycles-1)
	return c, notation.Locate(err, name)
}

// Default returns the default rules, which are the official rules 1.0.0: [RedGreenBlue], without FewerGrays.
func Default() Rules { return Rules{} }

// Validate reports [ErrCycle] for an unknown cycle.
func (r Rules) Validate() error {
	if r.Cycle >= numCycles {
		return ErrCycle
	}
	return nil
}

// MaxActions returns the largest number of actions that a match can have: two choices of a hand, then one for each card
// that is locked or discarded.
func (r Rules) MaxActions() int { return NumSeats + NumSeats*HandSize }

// Beats reports whether color a wins a round against color b (C5): both are cycle colors, and b is the next one
// along the cycle. Gray beats nothing and is beaten by nothing.
func (r Rules) Beats(a, b Color) bool { // C2, C5
	if r.Cycle == RedBlueGreen {
		a, b = b, a
	}
	return a != Gray && b != Gray && a.Valid() && b.Valid() && (a%3)+1 == b
}

// other returns the opponent's seat.
func other(seat cards.Seat) cards.Seat { return 1 - seat }

// Clause names a clause of the rules, as in C7. The zero Clause means none.
type Clause uint8

// The clauses. README.md in this directory states each one.
const (
	C1 Clause = 1 + iota
	C2
	C3
	C4
	C5
	C6
	C7
	C8
	C9
	C10
	C11
	C12
	C13
	C14
	C15
	C16
	C17
	C18
	C19
)

var clauseText = [...]string{"-", "C1", "C2", "C3", "C4", "C5", "C6", "C7", "C8", "C9", "C10", "C11", "C12", "C13",
	"C14", "C15", "C16", "C17", "C18", "C19"}

// String returns the name of the clause, as in C7, and "-" for none.
func (c Clause) String() string {
	if int(c) >= len(clauseText) {
		return clauseText[0]
	}
	return clauseText[c]
}
