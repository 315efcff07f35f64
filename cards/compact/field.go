package compact

// This file has the numbers, strings and lists that a record consists of.

import (
	"slices"

	"github.com/cardverse/rules/cards"
)

// common lists the strings that take one byte. It is part of the format and cannot change.
var common = [16]string{
	"", "core7", "president", "1.0.0", "1.1.0", "RGB", "RBG", "3x1+last", "4x1+last", "5x1+last", "6x1+last",
	"resigned", "timeout", "abandoned", "early", "Seed",
}

const maxNumber = (1 << 31) - 1

// stream reads or writes fields through the same calls, so that the layout is stated once. Writing never modifies a
// field, and reading stops at the first error.
type stream struct {
	data    []byte
	reading bool
	at      int
	err     error
}

func (s *stream) fail(code cards.Code, msg string) {
	if s.err == nil {
		s.err = &cards.ParseError{Offset: s.at, Code: code, Msg: msg}
	}
}

// has reports whether n more bytes can be read, and fails if not.
func (s *stream) has(n int) bool {
	if n > len(s.data)-s.at {
		s.fail(cards.CodeEnd, "the binary record ends too early")
	}
	return s.err == nil
}

// number writes and returns n, or reads a number up to limit. It returns 0 on error.
func (s *stream) number(n, limit int) int {
	if !s.reading {
		rest := uint32(n)
		for ; rest >= 0x80; rest >>= 7 {
			s.data = append(s.data, byte(rest)|0x80)
		}
		s.data = append(s.data, byte(rest))
		return n
	}
	var value int64
	for shift := 0; shift < 32 && s.has(1); shift += 7 {
		b := s.data[s.at]
		value |= int64(b&0x7f) << shift
		if value > int64(limit) {
			break
		}
		s.at++
		if b < 0x80 {
			return int(value)
		}
	}
	s.fail(cards.CodeRange, "a number or length in the binary record is too large")
	return 0
}

func (s *stream) int(p *int) {
	if n := s.number(*p, maxNumber); s.reading {
		*p = n
	}
}

func (s *stream) string(p *string) {
	if !s.reading {
		if i := slices.Index(common[:], *p); i >= 0 {
			s.number(i, maxNumber)
			return
		}
		s.number(len(common)+len(*p), maxNumber)
		s.data = append(s.data, *p...)
		return
	}
	n := s.number(0, len(common)+cards.MaxTextBytes)
	if n < len(common) {
		*p = common[n]
	} else if size := n - len(common); s.has(size) {
		*p = string(s.data[s.at : s.at+size])
		s.at += size
	}
}

func list[T any](s *stream, p *[]T, element func(*T)) {
	// Each element takes at least a byte, which bounds the allocation by the size of the input.
	if n := s.number(len(*p), cards.MaxTextBytes); s.reading && n > 0 && s.has(n) {
		*p = make([]T, n)
	}
	for i := 0; i < len(*p) && s.err == nil; i++ {
		element(&(*p)[i])
	}
}

// checksum returns the CRC-32 of data. Package hash/crc32 would add its tables and package sync to every program.
func checksum(data []byte) [4]byte {
	const polynomial = 0xedb88320 // IEEE, with its bits reversed
	crc := ^uint32(0)
	for _, b := range data {
		crc ^= uint32(b)
		for range 8 {
			ifOdd := -(crc & 1) // all ones if the low bit is set, which avoids a branch
			crc = (crc >> 1) ^ (polynomial & ifOdd)
		}
	}
	crc = ^crc
	return [4]byte{byte(crc), byte(crc >> 8), byte(crc >> 16), byte(crc >> 24)}
}
