package core7

import "iter"

// Hand is a multiset of cards: it counts how many there are of each color. It is comparable. The zero Hand is empty. A
// Hand holds at most 15 cards of a color, far more than a match has.
type Hand struct {
	// n packs a 4-bit count for each color, with red in the lowest bits, so one operation can process all counts.
	n uint16
}

const maxCount = 15

// one returns the bits of a hand with a single card of the color, or 0 for an invalid color.
func (c Color) one() uint16 {
	if !c.Valid() {
		return 0
	}
	return 1 << (4*c - 4)
}

// oneOf is Color.one as a table, for parsers, in which its branch would be unpredictable.
var oneOf = [8]uint16{Red: 1, Green: 1 << 4, Blue: 1 << 8, Gray: 1 << 12}

// HandOf makes a hand of the given colors, in any order. It ignores values that are not colors.
func HandOf(colors ...Color) Hand {
	var h Hand
	for _, c := range colors {
		h = h.With(c)
	}
	return h
}

// Count returns the number of cards of the color.
func (h Hand) Count(c Color) int {
	if !c.Valid() {
		return 0
	}
	return int((h.n >> (4*c - 4)) & maxCount)
}

// Has reports whether the hand holds a card of the color.
func (h Hand) Has(c Color) bool { return h.Count(c) > 0 }

// Len counts the cards.
func (h Hand) Len() int {
	pairs := (h.n & 0x0f0f) + ((h.n >> 4) & 0x0f0f)
	return int((pairs & 0xff) + (pairs >> 8))
}

// colorMask returns a mask in which the lowest bit of each nonzero count is set.
func (h Hand) colorMask() uint16 { return (h.n | h.n>>1 | h.n>>2 | h.n>>3) & 0x1111 }

// With returns the hand with one more card of the color. It ignores a value that is not a color, and a 16th card of a
// color.
func (h Hand) With(c Color) Hand {
	if h.Count(c) < maxCount {
		h.n += c.one()
	}
	return h
}

// Without returns the hand without one card of the color; a hand that holds none stays as it is.
func (h Hand) Without(c Color) Hand {
	if h.Has(c) {
		h.n -= c.one()
	}
	return h
}

// All yields the cards of the hand, red first, then green, blue and gray.
func (h Hand) All() iter.Seq[Color] {
	return func(yield func(Color) bool) {
		for c := Red; c <= Gray; c++ {
			for range h.Count(c) {
				if !yield(c) {
					return
				}
			}
		}
	}
}

// Hands yields every hand of the given size, sorted by notation with the letters in the order R, G, B, X. There are
// (size+1)(size+2)(size+3)/6 of them, which is 120 for 7 cards. It yields none for a size below 0 or above [HandSize].
func Hands(size int) iter.Seq[Hand] {
	return func(yield func(Hand) bool) {
		for k := range numHands(size) {
			if !yield(hands[firstHand(size)+k]) {
				return
			}
		}
	}
}

// hands lists all hands of up to HandSize cards, ordered by size.
var hands = listHands()

// numHands returns the number of distinct hands of a size.
func numHands(size int) int {
	if size < 0 || size > HandSize {
		return 0
	}
	return (size + 1) * (size + 2) * (size + 3) / 6
}

// firstHand returns the index in hands of the first hand of a size. The formula is the sum of numHands over all
// smaller sizes.
func firstHand(size int) int { return size * (size + 1) * (size + 2) * (size + 3) / 24 }

// totalHands is the number of hands of up to HandSize cards, which is firstHand(HandSize + 1).
const totalHands = 330

func listHands() (list [totalHands]Hand) {
	k := 0
	for size := range HandSize + 1 {
		for red := size; red >= 0; red-- {
			for green := size - red; green >= 0; green-- {
				for blue := size - red - green; blue >= 0; blue-- {
					gray := size - red - green - blue
					list[k] = Hand{uint16(red | green<<4 | blue<<8 | gray<<12)}
					k++
				}
			}
		}
	}
	return list
}
