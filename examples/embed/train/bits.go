package train

import (
	"encoding/binary"
	"math/bits"
)

// Rows are written eight bytes at a time, mostly from lookup tables. Excess bytes are overwritten by the next field.

// actionSet is a set of action numbers, up to 128 of them.
type actionSet struct{ low, high uint64 }

// has reports whether a number is in the set. It accepts any number.
func (s actionSet) has(n int64) bool {
	if n >= 64 {
		s.low, n = s.high, n-64
	}
	return uint64(n) < 64 && s.low>>n&1 != 0
}

func (s actionSet) len() int { return bits.OnesCount64(s.low) + bits.OnesCount64(s.high) }

// at returns the nth smallest element, counting from 0.
func (s actionSet) at(n int) int64 {
	first, word := int64(0), s.low
	if lowCount := bits.OnesCount64(word); n >= lowCount {
		first, word = 64, s.high
		n -= lowCount
	}
	for ; n > 0; n-- {
		word &= word - 1
	}
	return first + int64(bits.TrailingZeros64(word))
}

// bitsToBytes expands each bit of its index to a byte.
var bitsToBytes = func() (list [256]uint64) {
	for i := range list {
		for bit := range 8 {
			list[i] |= uint64(i) >> bit & 1 << (8 * bit)
		}
	}
	return list
}()

// put writes x in little-endian order.
func put(row *[8]byte, x uint64) { binary.LittleEndian.PutUint64(row[:], x) }

// put52 writes 52 bits as one byte each, followed by four excess bytes.
func put52(row *[56]byte, x uint64) {
	binary.LittleEndian.PutUint64(row[0:], bitsToBytes[uint8(x)])
	binary.LittleEndian.PutUint64(row[8:], bitsToBytes[uint8(x>>8)])
	binary.LittleEndian.PutUint64(row[16:], bitsToBytes[uint8(x>>16)])
	binary.LittleEndian.PutUint64(row[24:], bitsToBytes[uint8(x>>24)])
	binary.LittleEndian.PutUint64(row[32:], bitsToBytes[uint8(x>>32)])
	binary.LittleEndian.PutUint64(row[40:], bitsToBytes[uint8(x>>40)])
	binary.LittleEndian.PutUint64(row[48:], bitsToBytes[x>>48&15])
}

// rankCounts packs an 8-bit counter for each rank.
type rankCounts [2]uint64

// add adds n to the counter of a zero-based rank.
func (r *rankCounts) add(rank, n uint8) { r[rank>>3&1] += uint64(n) << (8 * (rank & 7)) }

// put writes the 13 counters, followed by three excess bytes.
func (r *rankCounts) put(row *[16]byte) {
	binary.LittleEndian.PutUint64(row[0:], r[0])
	binary.LittleEndian.PutUint64(row[8:], r[1])
}

// put writes the set as a row of zeros and ones. It has a fast path for President, where usually only the low bits are set.
func (s actionSet) put(row []byte) {
	if len(row) == presidentActions && s.high|s.low>>56 == 0 {
		row := (*[presidentActions]byte)(row)
		put((*[8]byte)(row[48:]), bitsToBytes[uint8(s.low>>48)])
		put((*[8]byte)(row[40:]), bitsToBytes[uint8(s.low>>40)])
		put((*[8]byte)(row[32:]), bitsToBytes[uint8(s.low>>32)])
		put((*[8]byte)(row[24:]), bitsToBytes[uint8(s.low>>24)])
		put((*[8]byte)(row[16:]), bitsToBytes[uint8(s.low>>16)])
		put((*[8]byte)(row[8:]), bitsToBytes[uint8(s.low>>8)])
		put((*[8]byte)(row[0:]), bitsToBytes[uint8(s.low)])
		*(*[49]byte)(row[56:]) = [49]byte{}
		return
	}
	clear(row)
	for at, word := 0, s.low; at < len(row); at, word = at+64, s.high {
		for ; word != 0; word &= word - 1 {
			row[at+bits.TrailingZeros64(word)] = 1
		}
	}
}
