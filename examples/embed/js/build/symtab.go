package build

// This file reads and writes the structures of layout.go in a program's initial memory.

import (
	"bytes"
	"encoding/binary"
	"iter"
	"slices"
)

// symbolTable contains the tables that a pcHeader describes, named as in the runtime's moduledata. They are slices of
// the program's memory, so edits take effect at once. The functions are copies, which storeFunctions writes back.
type symbolTable struct {
	funcnametab funcnametab
	cutab       []byte
	filetab     []byte
	pctab       pctab
	pclntable   []byte // up to the end of the memory, so that it includes the funcdata
	functions   []*function
}

// findSymbolTable returns the symbol table in memory. It reports false if there is none with the known layout.
func findSymbolTable(memory []byte) (*symbolTable, bool) {
	var h pcHeader
	start := bytes.Index(memory, encode(wasmSignature))
	if !decode(memory, start, &h) {
		return nil, false
	}
	memory = memory[start:]
	if !slices.IsSorted([]uint64{h.FuncnameOffset, h.CuOffset, h.FiletabOffset, h.PctabOffset, h.PclnOffset, uint64(len(memory))}) {
		return nil, false
	}
	t := &symbolTable{
		funcnametab: memory[h.FuncnameOffset:h.CuOffset],
		cutab:       memory[h.CuOffset:h.FiletabOffset],
		filetab:     memory[h.FiletabOffset:h.PctabOffset],
		pctab:       memory[h.PctabOffset:h.PclnOffset],
		pclntable:   memory[h.PclnOffset:],
	}
	for i := range int(h.Nfunc) {
		fn, ok := t.readFunction(i)
		if !ok {
			return nil, false
		}
		t.functions = append(t.functions, fn)
	}
	return t, len(t.functions) > 0
}

// readFunction decodes the function at an index. It reports false if the function's record does not have the known layout.
func (t *symbolTable) readFunction(index int) (*function, bool) {
	var entry functab
	if !decode(t.pclntable, index*binary.Size(entry), &entry) {
		return nil, false
	}
	fn := &function{offset: int(entry.Funcoff)}
	if !decode(t.pclntable, fn.offset, &fn.funcRecord) || !t.isPlausible(fn.funcRecord, entry) {
		return nil, false
	}
	fn.pcdata = make([]pctabOffset, fn.Npcdata)
	fn.funcdata = make([]funcdataOffset, fn.Nfuncdata)
	return fn, decode(t.pclntable, fn.offset+binary.Size(fn.funcRecord), fn.pcdata, fn.funcdata)
}

// isPlausible reports whether a record agrees with its entry and the other tables. It can miss a change of the
// layout, above all after Pcln.
func (t *symbolTable) isPlausible(r funcRecord, entry functab) bool {
	filesMatchLines := t.pctab.read(r.Pcfile).instructions == t.pctab.read(r.Pcln).instructions
	pcdataFits := uint(r.Npcdata) < uint(len(t.pclntable))
	return r.EntryOff == entry.Entryoff && filesMatchLines && pcdataFits && t.funcnametab.startsName(r.NameOff)
}

// storeFunctions writes the functions back to memory.
func (t *symbolTable) storeFunctions() {
	for _, fn := range t.functions {
		copy(t.pclntable[fn.offset:], fn.encode())
	}
}

// function is a funcRecord with the two arrays that follow it.
type function struct {
	funcRecord
	pcdata   []pctabOffset
	funcdata []funcdataOffset
	offset   int // in the pclntable
}

func (fn *function) encode() []byte { return encode(fn.funcRecord, fn.pcdata, fn.funcdata) }

// isSpecial reports whether fn is a wrapper or one of the runtime's special functions.
func (fn *function) isSpecial() bool { return fn.FuncID != funcIDNormal }

func (fn *function) hasPcdataSlot(i pcdataIndex) bool { return int(i) < len(fn.pcdata) }

func (fn *function) hasFuncdataSlot(i funcdataIndex) bool { return int(i) < len(fn.funcdata) }

// setPcdata replaces a reference, if fn has one with that index.
func (fn *function) setPcdata(i pcdataIndex, to pctabOffset) {
	if fn.hasPcdataSlot(i) {
		fn.pcdata[i] = to
	}
}

// setFuncdata replaces a reference, if fn has one with that index.
func (fn *function) setFuncdata(i funcdataIndex, to funcdataOffset) {
	if fn.hasFuncdataSlot(i) {
		fn.funcdata[i] = to
	}
}

// funcnametab contains NUL-terminated function names.
type funcnametab []byte

// startsName reports whether a name starts at an offset.
func (t funcnametab) startsName(at nameOffset) bool {
	return at >= 0 && int(at) < len(t) && (at == 0 || t[at-1] == 0)
}

func (t funcnametab) name(at nameOffset) string {
	name, _, _ := bytes.Cut(t[at:], []byte{0})
	return string(name)
}

// all yields the offset and the memory of each name.
func (t funcnametab) all() iter.Seq2[nameOffset, []byte] {
	return func(yield func(nameOffset, []byte) bool) {
		at := 0
		for name := range bytes.SplitSeq(t, []byte{0}) {
			if !yield(nameOffset(at), name) {
				return
			}
			at += len(name) + 1
		}
	}
}

// pctab contains tables that map a function's instructions to values, such as line numbers. Functions share equal tables.
type pctab []byte

// pcTable describes one table in the pctab.
type pcTable struct {
	memory       []byte
	instructions int // the number of instructions that the table covers
	maxValue     int // -1 if the table is empty
}

// read decodes a table as step in runtime/symtab.go does. It is a sequence of varint pairs: a signed delta of the value,
// which starts at -1, and an instruction count. A delta of 0 ends it, except in the first pair.
func (t pctab) read(start pctabOffset) pcTable {
	table := pcTable{maxValue: -1}
	if start == noTable || uint(start) >= uint(len(t)) {
		return table
	}
	rest := bytes.NewReader(t[start:])
	for value, first := -1, true; rest.Len() > 0; first = false {
		delta, _ := binary.ReadVarint(rest) // the linker writes only whole varints
		if delta == 0 && !first {
			break
		}
		count, _ := binary.ReadUvarint(rest)
		value += int(delta)
		table.maxValue = max(table.maxValue, value)
		table.instructions += int(count)
	}
	table.memory = t[start : len(t)-rest.Len()]
	return table
}

// decode reads consecutive values at an offset. It reports false if they are not within memory.
func decode(memory []byte, at int, values ...any) bool {
	if at < 0 || at > len(memory) {
		return false
	}
	for _, value := range values {
		n, err := binary.Decode(memory[at:], binary.LittleEndian, value)
		if err != nil {
			return false
		}
		at += n
	}
	return true
}

// encode returns the memory of consecutive values.
func encode(values ...any) (memory []byte) {
	for _, value := range values {
		memory, _ = binary.Append(memory, binary.LittleEndian, value) // fails only for a type without a fixed size
	}
	return memory
}
