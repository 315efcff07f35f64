package build

// This file shrinks the runtime's table of function names. Stack traces still name every function that they show.

import (
	"bytes"
	"encoding/binary"
	"slices"
)

// shareWrapperNames gives all wrappers of pointer methods one name, which leaves the others unused. Stack traces omit
// wrappers, but the runtime needs a name of that form for its message about a nil receiver.
func shareWrapperNames(names, list []byte, functions int) {
	var shared []byte
	for i := range functions {
		f := list[binary.LittleEndian.Uint32(list[8*i+4:]):]
		name, _, _ := bytes.Cut(names[binary.LittleEndian.Uint32(f[4:]):], []byte{0})
		if f[40] != 0 && bytes.Contains(name, []byte(".(*")) && !bytes.HasPrefix(name, []byte("runtime.")) { // the funcID
			if shared == nil {
				shared = f[4:8]
			}
			copy(f[4:], shared)
		}
	}
}

// dropInlining clears the lists of inlined calls, and the names that no function uses. Wrappers and the runtime's special
// functions keep their lists, without names, because recover counts the calls that are inlined into a wrapper.
//
// The layout is that of inlinedCall in Go 1.26 and 1.27, where the funcdata follows the list of functions. If any entry does
// not fit that layout, nothing is changed.
func dropInlining(names, tables, list []byte, functions int) {
	const indexTable, treeData, callSize = 2, 3, 16 // PCDATA_InlTreeIndex, FUNCDATA_InlTree
	const maxPadding = 64
	word := func(at int) int { return int(int32(binary.LittleEndian.Uint32(list[at:]))) }
	last := word(8*functions - 4)
	listEnd := last + 44 + 4*(word(last+28)+int(list[last+43]))

	var calls []int        // offsets in the funcdata
	var ordinary []int     // functions whose lists can be dropped
	keep := map[int]bool{} // by call
	used := map[int]bool{}
	for i := range functions {
		f := word(8*i + 4)
		used[word(f+4)] = true
		if pcdata := word(f + 28); pcdata > indexTable && list[f+43] > treeData {
			special := list[f+40] != 0 // the funcID
			if !special {
				ordinary = append(ordinary, f)
			}
			for n := range maxValue(tables, word(f+44+4*indexTable)) + 1 {
				call := word(f+44+4*(pcdata+treeData)) + callSize*n
				calls, keep[call] = append(calls, call), keep[call] || special
			}
		}
	}
	funcdata := listEnd
	invalid := func(call int) bool {
		if call < 0 || funcdata+call+callSize > len(list) {
			return true
		}
		name := word(funcdata + call + 4)
		return word(funcdata+call)>>8 != 0 || name < 0 || name >= len(names) || name > 0 && names[name-1] != 0
	}
	for slices.ContainsFunc(calls, invalid) { // skip the linker's padding
		funcdata += 4
		if funcdata > listEnd+maxPadding {
			return
		}
	}
	for _, call := range calls {
		clear(list[funcdata+call+4:][:4]) // 0 means no name
		if !keep[call] {
			clear(list[funcdata+call:][:callSize])
		}
	}
	for _, f := range ordinary {
		clear(list[f+44+4*indexTable:][:4])
		copy(list[f+44+4*(word(f+28)+treeData):], "\xff\xff\xff\xff") // no funcdata
	}
	at := 0
	for name := range bytes.SplitSeq(names, []byte{0}) {
		if !used[at] {
			clear(name)
		}
		at += len(name) + 1
	}
}

// maxValue returns the largest value in a table, or -1 if there is no table. See [follow] for the encoding.
func maxValue(tables []byte, at int) int {
	value, largest := -1, -1
	for end, _ := follow(tables, at); at < end-1; {
		change, n := binary.Varint(tables[at:])
		at += max(n, 1)
		_, n = binary.Uvarint(tables[at:])
		at += max(n, 1)
		value += int(change)
		largest = max(largest, value)
	}
	return largest
}

// dropTypeArguments shortens each NUL-terminated name in place to the form that the runtime prints, F[...].
func dropTypeArguments(names []byte) {
	const elided = "[..."
	for name := range bytes.SplitSeq(names, []byte{0}) {
		first, last := bytes.IndexByte(name, '['), bytes.LastIndexByte(name, ']')
		if first >= 0 && last-first > len(elided) {
			n := first + copy(name[first:], elided)
			n += copy(name[n:], name[last:])
			clear(name[n:])
		}
	}
}

// dropShapes overwrites the type arguments in type names, which appear only in panic messages. Each name is preceded by its
// length and followed by the flags of the next name.
func dropShapes(memory []byte) {
	const longest = 1 << 13
	for {
		at := bytes.Index(memory, []byte("go.shape."))
		if at < 0 {
			return
		}
		end := at + bytes.IndexFunc(memory[at:], func(r rune) bool { return r < ' ' })
		for start := at - 1; start >= max(0, at-longest); start-- {
			if length, n := binary.Uvarint(memory[start:]); n > 0 && start+n+int(length) == end {
				copy(memory[at:], bytes.Repeat([]byte("."), end-at))
				break
			}
		}
		memory = memory[max(end, at+1):]
	}
}
