package core7

import "github.com/cardverse/rules/cards"

// packedRules is valid Rules in one byte, as a State stores them. A second field in the state would slow Next down.
type packedRules uint8

// Boolean options take the highest bits, and the cycle the rest, so that Validate rejects every unused value.
const (
	fewerGraysBit packedRules = 1 << 7
	cycleBits                 = fewerGraysBit - 1
)

func (r Rules) pack() packedRules {
	p := packedRules(r.Cycle)
	if r.FewerGrays {
		p |= fewerGraysBit
	}
	return p
}

func (p packedRules) unpack() Rules {
	return Rules{Cycle: Cycle(p & cycleBits), FewerGrays: p&fewerGraysBit != 0}
}

// winner returns the seat that wins a round by color, or Nobody for a tie.
func (p packedRules) winner(played [NumSeats]Color) cards.Seat { // C5
	return p.winnerOf(played[0], played[1])
}

// winnerOf is like winner, but its arguments stay in registers, which an array does not. p&1 is the cycle without the
// options. The masks keep each index within the table, so the compiler omits the bounds checks.
func (p packedRules) winnerOf(first, second Color) cards.Seat { return winners[p&1][first&7][second&7] }

// loser returns the seat that loses a round by color, or Nobody for a tie.
func (p packedRules) loser(played [NumSeats]Color) cards.Seat {
	return winners[p&1][played[1]&7][played[0]&7]
}

// winners is a lookup table, built from Beats, of the winner of a round by cycle and by both seats' colors.
var winners = listWinners()

func listWinners() (list [numCycles][8][8]cards.Seat) {
	for cycle := range numCycles {
		for first := range Color(8) {
			for second := range Color(8) {
				list[cycle][first][second] = cards.Nobody
				if (Rules{Cycle: cycle}).Beats(first, second) {
					list[cycle][first][second] = 0
				}
				if (Rules{Cycle: cycle}).Beats(second, first) {
					list[cycle][first][second] = 1
				}
			}
		}
	}
	return list
}
