package core7

import "github.com/cardverse/rules/cards"

// Sample returns a determinization: a random State w for which w.View(v.Seat()) == v. With a uniform pick, all such
// states are equally likely; earlier plays do not constrain the remaining colors. The zero View yields the zero State.
// Sample does not allocate.
//
// With a nil pick, every call returns the same State, so a search sees only one guess at the hidden cards.
func (v View) Sample(pick func(n int) int) State {
	s := State{board: v.board}
	for seat := range cards.Seat(NumSeats) {
		hand, lock := v.hand, v.lock
		if seat != v.seat {
			hand, lock = v.sample(seat, pick)
		}
		s.holding = s.holding.withHand(seat, hand).withLock(seat, lock)
	}
	return s
}

// sample returns a random hand and lock for a seat other than the viewer. Each combination of a locked color and a
// remaining hand is a distinct determinization, so choosing the two independently is uniform.
func (v View) sample(seat cards.Seat, pick func(n int) int) (Hand, Color) {
	size := int(v.sizes[seat])
	if !v.Locked(seat) {
		return sampleHand(size, pick), 0
	}
	lock := Red + Color(cards.Pick(pick, NumColors))
	return sampleHand(size-1, pick).With(lock), lock
}

// sampleHand returns a random hand of the given size.
func sampleHand(size int, pick func(n int) int) Hand {
	if size < 0 || size > HandSize {
		return Hand{}
	}
	return hands[firstHand(size)+cards.Pick(pick, numHands(size))]
}
