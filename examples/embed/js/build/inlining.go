package build

import "encoding/binary"

// dropInlining clears the inline trees. Wrappers and the runtime's special functions keep theirs, without names, because
// recover counts the calls that are inlined into a wrapper.
//
// If any call does not have the known layout, it changes nothing and reports false.
func (t *symbolTable) dropInlining() bool {
	isNeeded := map[funcdataOffset]bool{} // has an entry for every inlined call; functions can share a tree
	for _, fn := range t.functions {
		for _, at := range t.inlinedCalls(fn) {
			isNeeded[at] = isNeeded[at] || fn.isSpecial()
		}
	}
	funcdata, ok := t.findFuncdata(isNeeded)
	if !ok {
		return false
	}
	for at, needed := range isNeeded {
		var call inlinedCall
		if needed {
			call, _ = t.readCall(funcdata, at) // findFuncdata has checked it
			call.NameOff = noName
		}
		copy(funcdata[at:], encode(call))
	}
	for _, fn := range t.functions {
		if fn.hasInlineSlots() && !fn.isSpecial() {
			fn.setPcdata(inlineTreeIndex, noTable)
			fn.setFuncdata(inlineTree, noFuncdata)
		}
	}
	return true
}

func (fn *function) hasInlineSlots() bool {
	return fn.hasPcdataSlot(inlineTreeIndex) && fn.hasFuncdataSlot(inlineTree)
}

// inlinedCalls returns the offsets of the calls in a function's inline tree. The tree's length is not stored, but follows
// from the highest index that an instruction has.
func (t *symbolTable) inlinedCalls(fn *function) (calls []funcdataOffset) {
	if !fn.hasInlineSlots() {
		return nil
	}
	for i := range t.pctab.read(fn.pcdata[inlineTreeIndex]).maxValue + 1 {
		calls = append(calls, fn.funcdata[inlineTree]+funcdataOffset(i*binary.Size(inlinedCall{})))
	}
	return calls
}

// findFuncdata returns the memory to which funcdataOffsets refer. The linker puts it after the last function and some
// padding (cmd/link/internal/ld/pcln.go), so it starts at the first position there at which all calls are plausible.
func (t *symbolTable) findFuncdata(calls map[funcdataOffset]bool) ([]byte, bool) {
	const alignment, maxPadding = 4, 64
	last := t.functions[len(t.functions)-1]
	rest := t.pclntable[last.offset+len(last.encode()):]
	for padding := 0; padding <= min(maxPadding, len(rest)); padding += alignment {
		if t.containsCalls(rest[padding:], calls) {
			return rest[padding:], true
		}
	}
	return nil, false
}

func (t *symbolTable) containsCalls(funcdata []byte, calls map[funcdataOffset]bool) bool {
	for at := range calls {
		if _, ok := t.readCall(funcdata, at); !ok {
			return false
		}
	}
	return true
}

// readCall decodes an inlined call, and reports whether it is plausible.
func (t *symbolTable) readCall(funcdata []byte, at funcdataOffset) (call inlinedCall, ok bool) {
	ok = decode(funcdata, int(at), &call) && call.Pad == inlinedCall{}.Pad && t.funcnametab.startsName(call.NameOff)
	return call, ok
}
