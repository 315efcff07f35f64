package build

import (
	"bytes"
	"encoding/binary"
)

// dropLines clears the file and line tables. They are a tenth of the compressed engine and serve only stack traces.
// It also drops other details of stack traces; see names.go. It returns the names of all functions, in order.
//
// The layout is that of pcHeader, _func and pcvalue in the runtime of Go 1.20 to 1.27. Other layouts are left
// unchanged.
func dropLines(memory []byte) (all []string) {
	start := bytes.Index(memory, []byte{0xf1, 0xff, 0xff, 0xff, 0, 0, 1, 8})
	if start < 0 {
		return nil
	}
	memory = memory[start:]
	head := func(i int) int { return int(binary.LittleEndian.Uint64(memory[8+8*i:])) }
	functions, units, tables, list := head(0), head(4), memory[head(6):head(7)], memory[head(7):]
	word := func(at int) int { return int(binary.LittleEndian.Uint32(list[at:])) }
	needed, spare := map[int]bool{}, map[int]int{} // keyed by table offset; spare maps removable tables to their ends
	for i := range functions {
		f := word(8*i + 4)
		file, line := word(f+20), word(f+24)
		fileEnd, files := follow(tables, file)
		lineEnd, lines := follow(tables, line)
		if word(f) != word(8*i) || files != lines {
			return nil
		}
		name, _, _ := bytes.Cut(memory[head(3)+word(f+4):], []byte{0})
		all = append(all, string(name))
		spare[file], spare[line], needed[word(f+16)] = fileEnd, lineEnd, true
		for n := range word(f + 28) {
			table := word(f + 44 + 4*n)
			spare[table], _ = follow(tables, table)
		}
	}
	names := memory[head(3):units]
	shareWrapperNames(names, list, functions)
	dropInlining(names, tables, list, functions)
	dropTypeArguments(names)
	for i := range functions {
		f := word(8*i + 4)
		dropArguments(list[f+44:], word(f+28), int(list[f+43]))
		for n := range word(f + 28) {
			needed[word(f+44+4*n)] = true
		}
		clear(list[f+20 : f+28]) // 0 means no table
		clear(list[f+32 : f+40]) // cuOffset and startLine
	}
	for at, end := range spare {
		if !needed[at] {
			clear(tables[at:end])
		}
	}
	clear(memory[units:head(6)])
	return all
}

// dropArguments clears a function's references to tables that WebAssembly does not need: those for printing arguments in
// a stack trace, and for asynchronous preemption. The offsets of its pcdata come first, then those of its funcdata.
func dropArguments(offsets []byte, pcdata, funcdata int) {
	for _, n := range []int{0, 3} { // PCDATA_UnsafePoint, PCDATA_ArgLiveIndex
		if n < pcdata {
			clear(offsets[4*n:][:4])
		}
	}
	for _, n := range []int{5, 6} { // FUNCDATA_ArgInfo, FUNCDATA_ArgLiveInfo
		if n < funcdata {
			copy(offsets[4*(pcdata+n):], "\xff\xff\xff\xff")
		}
	}
}

// follow returns the end offset of a table and the number of instructions it covers. A table is a sequence of varint pairs: a
// value delta and an instruction count. A delta of 0 ends it, except in the first pair.
func follow(tables []byte, at int) (end, covered int) {
	for first := true; 0 < at && at < len(tables); first = false {
		change, n := binary.Uvarint(tables[at:])
		at += max(n, 1)
		if change == 0 && !first {
			break
		}
		count, n := binary.Uvarint(tables[at:])
		at += max(n, 1)
		covered += int(count)
	}
	return at, covered
}

// coarsenIndex makes the runtime's findfunctab more compressible. For each function it has 16 buckets with the number at
// which a linear search starts, so any lower number works too.
func coarsenIndex(memory []byte) {
	const step = 16
	buckets := func(function uint32) []byte {
		return bytes.Repeat(append(binary.LittleEndian.AppendUint32(nil, function), make([]byte, 16)...), 16)
	}
	at := bytes.Index(memory, append(buckets(step), buckets(step+1)...))
	for function := uint32(step); at >= 0 && bytes.HasPrefix(memory[at:], buckets(function)); function++ {
		at += copy(memory[at:], buckets(function/step*step))
	}
}
