package compact

// This file has the range coder, which stores a choice among n in log2(n) bits without rounding up to whole bits.

import "github.com/cardverse/rules/cards"

const (
	fullWidth = 1 << 32
	minWidth  = 1 << 24
	lookahead = 3 // bytes that the decoder reads beyond those that the encoder wrote
)

type encoder struct {
	out        []byte
	low, width uint64
}

// choose encodes the interval [from, to) out of total.
func (e *encoder) choose(from, to, total int) {
	unit := e.width / uint64(total)
	e.add(unit * uint64(from))
	for e.width = unit * uint64(to-from); e.width < minWidth; e.width <<= 8 {
		e.out = append(e.out, byte(e.low>>24))
		e.low = (e.low << 8) % fullWidth
	}
}

// add raises low and carries into the output. Intervals only shrink, so a carry never passes the first byte.
func (e *encoder) add(n uint64) {
	e.low += n
	for i, carry := len(e.out)-1, e.low >= fullWidth; carry; i-- {
		e.out[i]++
		carry = e.out[i] == 0
	}
	e.low %= fullWidth
}

// hand encodes a subset of deck.
func (e *encoder) hand(hand, deck cards.Set) {
	for ; deck != 0; deck &= deck - 1 {
		if k, n := (hand & deck).Len(), deck.Len(); hand.Has(deck.Lowest()) {
			e.choose(0, k, n)
		} else {
			e.choose(k, n, n)
		}
	}
}

func (e *encoder) finish() []byte {
	e.add(minWidth - 1)
	return append(e.out, byte(e.low>>24))
}

type decoder struct {
	in          []byte
	read        int
	code, width uint64 // code is relative to the encoder's low
	invalid     bool
}

func newDecoder(in []byte) *decoder {
	d := &decoder{in: in, width: 1}
	for d.width < fullWidth {
		d.shift()
	}
	return d
}

func (d *decoder) shift() {
	d.code, d.width = d.code<<8, d.width<<8
	if d.read < len(d.in) {
		d.code |= uint64(d.in[d.read])
	}
	d.read++
	d.invalid = d.invalid || d.read > len(d.in)+lookahead
}

// peek returns a number within the next interval out of total.
func (d *decoder) peek(total int) int {
	n := d.code / (d.width / uint64(total))
	if n >= uint64(total) {
		d.invalid = true
		return 0
	}
	return int(n)
}

// choose consumes the interval that contains the result of peek.
func (d *decoder) choose(from, to, total int) {
	unit := d.width / uint64(total)
	d.code -= unit * uint64(from)
	for d.width = unit * uint64(to-from); d.width < minWidth; {
		d.shift()
	}
}

// hand decodes a subset of deck with k cards.
func (d *decoder) hand(k int, deck cards.Set) (hand cards.Set) {
	for ; deck != 0; deck &= deck - 1 {
		if n := deck.Len(); d.peek(n) < k {
			d.choose(0, k, n)
			hand, k = hand.With(deck.Lowest()), k-1
		} else {
			d.choose(k, n, n)
		}
	}
	return hand
}

// finished reports whether the input was valid and is used up.
func (d *decoder) finished() bool { return !d.invalid && d.read == len(d.in)+lookahead }
