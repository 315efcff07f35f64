package president

import (
	"math/bits"

	"github.com/cardverse/rules/cards"
)

// house packs the house rules of a match (H1 to H6) into bit fields. It is 0 under the official rules, so one comparison
// skips all house-rule code.
type house uint32

// These constants are the mask of each house rule's field and, for houseSkip, houseExchangeOne and houseExchangeNone, a
// value within a field. A zero field is the official rule. In an enumerated field, the largest value is invalid.
const (
	houseEnders       house = (1 << 16) - 1 // Rules.Enders: bit r-1 is set if rank r ends a trick
	houseOpener       house = 3 << 16
	houseReenter      house = 1 << 18
	houseEqual        house = 3 << 19 // a set of equal rank may follow
	houseSkip         house = 2 << 19 // and skips a seat
	housePenalty      house = 1 << 21
	houseExchange     house = 3 << 22
	houseExchangeOne  house = 1 << 22
	houseExchangeNone house = 2 << 22
)

// options lists the house rules by their names in text and JSON, in canonical order.
var options = [...]option{
	{"opener", houseOpener, openerName[:]},
	{"reenter", houseReenter, nil},
	{"equal", houseEqual, equalName[:]},
	{"enders", houseEnders, nil},
	{"penalty", housePenalty, nil},
	{"exchange", houseExchange, exchangeName[:]},
}

// houseOf packs the house rules of r.
func houseOf(r Rules) house {
	return house(r.Enders) |
		packField(houseOpener, int(r.Opener)) |
		packField(houseReenter, boolToInt(r.Reenter)) |
		packField(houseEqual, int(r.Equal)) |
		packField(housePenalty, boolToInt(r.Penalty)) |
		packField(houseExchange, int(r.Exchange))
}

// unpack unpacks the house rules into r.
func (h house) unpack(r *Rules) {
	r.Opener = Opener(h.value(houseOpener))
	r.Reenter = h.has(houseReenter)
	r.Equal = Equal(h.value(houseEqual))
	r.Enders = cards.Ranks(h.value(houseEnders))
	r.Penalty = h.has(housePenalty)
	r.Exchange = Exchange(h.value(houseExchange))
}

// has reports whether any bit of a mask is set.
func (h house) has(mask house) bool { return h&mask != 0 }

// value returns the number in the field with the given mask.
func (h house) value(mask house) int {
	return int((h & mask) >> bits.TrailingZeros32(uint32(mask)))
}

// packField shifts a value into the field with the given mask. A value that is too large becomes the invalid one.
func packField(mask house, value int) house {
	low := bits.TrailingZeros32(uint32(mask))
	return house(min(value, int(mask>>low))) << low
}

// threeOfClubs, the lowest card, opens a match with [OpenerThree].
const threeOfClubs cards.Set = 1 << 4

// mustOpenWithThree reports whether the next set opens the match and must contain the 3 of clubs.
func (b *board) mustOpenWithThree(phase Phase, played cards.Set) bool { // H1
	return b.house.has(houseOpener) && b.round == 1 && phase == Playing && played == 0
}

// endsTrick reports whether a set ends the trick at once. The low bits of house are Rules.Enders. The empty set of a
// pass has rank 0, so its shift count wraps around to 255, and the result is false.
func (b *board) endsTrick(set cards.Set) bool { // H4
	return b.house != 0 && (b.house>>(set.Lowest().Rank()-1))&1 != 0
}

// causesSkip reports whether the last set skips a seat. previousTop is the set before it, or 0 if it led the trick.
func (s *State) causesSkip(previousTop cards.Set) bool { // H3
	return s.house.has(houseSkip) && previousTop&laneOf(s.top) != 0
}

// applySkip marks and returns the next eligible seat if the last set skips it. Otherwise it returns 0.
func (s *State) applySkip(previousTop cards.Set) seatBits { // H3
	eligible := s.eligible()
	if eligible == 0 || !s.causesSkip(previousTop) {
		return 0
	}
	s.skipped = bit(eligible.next(s.owner))
	return s.skipped
}

// place returns the place of a seat that goes out with a set: the best free one, unless a penalty applies.
func (b *board) place(set cards.Set, reversed bool) int { // P17
	if b.house.has(housePenalty) {
		return b.placeWithPenalty(set, reversed)
	}
	return b.places.Len() + 1
}

// placeWithPenalty returns the worst free place if set has the highest rank or a rank that ends tricks. Otherwise it
// returns the best free place. reversed is the order before the set was played.
func (b *board) placeWithPenalty(set cards.Set, reversed bool) int { // H5
	highest := cards.Two
	if reversed {
		highest = cards.Three
	}
	place, step := 1, 1
	if b.endsTrick(set) || set.OfRank(highest) != 0 {
		place, step = int(b.players), -1
	}
	for b.places.At(place) != cards.Nobody {
		place += step
	}
	return place
}
