package sim

import "math/bits"

// Normal saves the highest rank in the current order and its sets of four to regain the lead, and avoids breaking pairs
// and triples (P30).
func (r *Round) Normal() Move {
	hand := r.Hand[r.Turn]
	keep := rankCounts(13, 15)
	for fours := hand.atLeast(4); fours != 0; fours &= fours - 1 {
		keep |= rankCounts(fours.lowest(), 15)
	}
	free, smallest := hand&^keep, r.smallest()
	if r.House.Opens { // H1
		return r.Easy()
	}
	if r.Top.N == 0 {
		if free == 0 {
			free = hand
		}
		rank := free.lowest()
		if free != hand && free.atLeast(1).numRanks() == 1 {
			rank = (hand &^ free).highest()
		}
		if smallest == 1 {
			rank = free.highest()
			if sets := free.atLeast(2); sets != 0 {
				rank = sets.lowest()
			}
		}
		return Move{rank, hand.Of(rank)}
	}
	k := r.Top.N
	if whole := r.playable(free.atLeast(k) &^ free.moreThan(k)); whole != 0 {
		return Move{whole.lowest(), k}
	}
	can := r.playable(hand.atLeast(k))
	if can == 0 || smallest > 4 && hand.atLeast(1).numRanks() > 2 {
		return Move{}
	}
	if loose := r.playable(free.atLeast(k)); loose != 0 {
		return Move{loose.lowest(), k}
	}
	return Move{can.highest(), k}
}

// smallest returns the number of cards in the smallest hand of another seat.
func (r *Round) smallest() uint8 {
	smallest := uint8(52)
	for others := r.Active &^ (1 << r.Turn); others != 0; others &= others - 1 {
		smallest = min(smallest, r.Size[bits.TrailingZeros8(others)])
	}
	return smallest
}
