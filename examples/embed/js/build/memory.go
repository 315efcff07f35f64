package build

import (
	"bytes"
	"encoding/binary"
)

// shrinkModule rewrites a WebAssembly module so that it compresses better.
//
// The linker starts a new data segment after each run of eight zeros. Segment addresses compress poorly and zeros
// compress well, so shrinkModule merges the segments into a few long ones.
func shrinkModule(program []byte) []byte {
	kinds, sections := sectionsOf(program)
	code, data := bytes.IndexByte(kinds, codeSection), bytes.IndexByte(kinds, dataSection)
	if code < 0 || data < 0 {
		return program
	}
	memory := memoryOf(sections[data])
	sections[code] = dropUnused(sections[code], dropTraceDetails(memory))
	dropShapes(memory)
	coarsenIndex(memory)
	sections[data] = segmentsOf(memory)
	smaller := bytes.Clone(program[:headerSize])
	for i, section := range sections {
		smaller = append(binary.AppendUvarint(append(smaller, kinds[i]), uint64(len(section))), section...)
	}
	return smaller
}

const headerSize = len("\x00asm\x01\x00\x00\x00")

// sectionsOf returns the ID and the content of each section of a module.
func sectionsOf(program []byte) (kinds []byte, sections [][]byte) {
	for rest := program[headerSize:]; len(rest) > 0; {
		size, n := binary.Uvarint(rest[1:])
		content := rest[1+n:]
		kinds = append(kinds, rest[0])
		sections = append(sections, content[:size])
		rest = content[size:]
	}
	return kinds, sections
}

// Section IDs and opcodes of the WebAssembly binary format. A data segment is a 0, an address expression and its bytes.
const (
	codeSection = 10
	dataSection = 11
	opI32Const  = 0x41
	opEnd       = 0x0b
)

// memoryOf decodes a data section into the initial memory image.
func memoryOf(segments []byte) (memory []byte) {
	next := func() int {
		x, n := binary.Uvarint(segments)
		segments = segments[n:]
		return int(x)
	}
	for range next() {
		segments = segments[len([]byte{0, opI32Const}):]
		at := next()
		segments = segments[len([]byte{opEnd}):]
		size := next()
		memory = append(memory, make([]byte, max(0, at+size-len(memory)))...)
		copy(memory[at:], segments[:size])
		segments = segments[size:]
	}
	return memory
}

// minSegmentGap is the minimum run of zeros that separates two segments.
const minSegmentGap = 64

// segmentsOf encodes a memory image as a data section.
func segmentsOf(memory []byte) []byte {
	var segments []byte
	count := 0
	zeros := make([]byte, minSegmentGap)
	for at := 0; at < len(memory); at++ {
		if memory[at] == 0 {
			continue
		}
		part := memory[at:]
		if n := bytes.Index(part, zeros); n >= 0 {
			part = part[:n]
		}
		segments = binary.AppendUvarint(append(segments, 0, opI32Const), uint64(at))
		if last := len(segments) - 1; segments[last]&0x40 != 0 { // addresses are signed LEB128
			segments[last] |= 0x80
			segments = append(segments, 0)
		}
		segments = binary.AppendUvarint(append(segments, opEnd), uint64(len(part)))
		segments = append(segments, part...)
		count++
		at += len(part)
	}
	return append(binary.AppendUvarint(nil, uint64(count)), segments...)
}
