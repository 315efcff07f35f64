package build

// This file shrinks the runtime's table of function names. Stack traces still name every function that they show.

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"strings"
)

// shareWrapperNames gives all wrappers of pointer methods one name, which leaves the others unused. Stack traces omit
// wrappers, but the runtime needs a name of that form for its message about a nil receiver.
func (t *symbolTable) shareWrapperNames() {
	var first *function
	for _, fn := range t.functions {
		if t.isPointerWrapper(fn) {
			first = cmp.Or(first, fn)
			fn.NameOff = first.NameOff
		}
	}
}

func (t *symbolTable) isPointerWrapper(fn *function) bool {
	name := t.funcnametab.name(fn.NameOff)
	return fn.isSpecial() && strings.Contains(name, ".(*") && !strings.HasPrefix(name, "runtime.")
}

// dropUnusedNames clears the names that no function has.
func (t *symbolTable) dropUnusedNames() {
	used := map[nameOffset]bool{}
	for _, fn := range t.functions {
		used[fn.NameOff] = true
	}
	for at, name := range t.funcnametab.all() {
		if !used[at] {
			clear(name)
		}
	}
}

// dropTypeArguments shortens each name in place to the form that the runtime prints, F[...].
func (t *symbolTable) dropTypeArguments() {
	const elided = "[..."
	for _, name := range t.funcnametab.all() {
		first, last := bytes.IndexByte(name, '['), bytes.LastIndexByte(name, ']')
		if first >= 0 && last-first > len(elided) {
			n := first + copy(name[first:], elided)
			n += copy(name[n:], name[last:])
			clear(name[n:])
		}
	}
}

// dropShapes overwrites the type arguments in type names, which appear only in panic messages. Each name is preceded by its
// length and followed by the flags of the next name; see Name in internal/abi/type.go.
func dropShapes(memory []byte) {
	const maxNameLength = 1 << 13
	for {
		at := bytes.Index(memory, []byte("go.shape."))
		if at < 0 {
			return
		}
		end := at + bytes.IndexFunc(memory[at:], func(r rune) bool { return r < ' ' })
		for start := at - 1; start >= max(0, at-maxNameLength); start-- {
			if length, n := binary.Uvarint(memory[start:]); n > 0 && start+n+int(length) == end {
				copy(memory[at:], bytes.Repeat([]byte("."), end-at))
				break
			}
		}
		memory = memory[max(end, at+1):]
	}
}
