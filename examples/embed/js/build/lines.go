package build

import (
	"bytes"
	"slices"
)

// dropTraceDetails clears the parts of the symbol table that serve only stack traces, above all the files and lines,
// which are a tenth of the compressed engine. It returns the original names of all functions, in order. If the table has
// an unknown layout, it changes nothing and returns nil.
func dropTraceDetails(memory []byte) (names []string) {
	t, ok := findSymbolTable(memory)
	if !ok {
		return nil
	}
	for _, fn := range t.functions {
		names = append(names, t.funcnametab.name(fn.NameOff))
	}
	tablesBefore := t.usedTables()

	t.shareWrapperNames()
	if t.dropInlining() { // otherwise, inlined calls still refer to names
		t.dropUnusedNames()
	}
	t.dropTypeArguments()
	t.dropLines()
	t.dropArgumentsAndPreemption()
	t.dropUnusedTables(tablesBefore)
	t.storeFunctions()
	return names
}

// dropLines clears the names of the source files, and each function's references to files and lines.
func (t *symbolTable) dropLines() {
	clear(t.cutab)
	clear(t.filetab)
	for _, fn := range t.functions {
		fn.Pcfile, fn.Pcln = noTable, noTable
		fn.CuOffset, fn.StartLine = 0, 0
	}
}

// dropArgumentsAndPreemption clears the references to the tables for printing arguments in a stack trace, and for
// asynchronous preemption, which WebAssembly lacks.
func (t *symbolTable) dropArgumentsAndPreemption() {
	for _, fn := range t.functions {
		fn.setPcdata(argLiveIndex, noTable)
		fn.setFuncdata(argInfo, noFuncdata)
		fn.setFuncdata(argLiveInfo, noFuncdata)
		fn.setPcdata(unsafePoint, noTable)
	}
}

// usedTables returns the tables in the pctab to which a function refers.
func (t *symbolTable) usedTables() map[pctabOffset]pcTable {
	used := map[pctabOffset]pcTable{}
	for _, fn := range t.functions {
		for _, at := range slices.Concat(fn.tables(), fn.pcdata) {
			used[at] = t.pctab.read(at)
		}
	}
	return used
}

// dropUnusedTables clears those of the given tables to which no function refers any longer.
func (t *symbolTable) dropUnusedTables(tables map[pctabOffset]pcTable) {
	used := t.usedTables()
	for at, table := range tables {
		if _, ok := used[at]; !ok {
			clear(table.memory)
		}
	}
}

// coarsenIndex makes the runtime's findfunctab more compressible. A bucket only says where a linear search starts, so
// any earlier function works too. It edits only buckets that have exactly the expected content.
func coarsenIndex(memory []byte) {
	const step = 16
	buckets := func(function uint32) []byte {
		return bytes.Repeat(encode(findfuncbucket{Idx: function}), bucketsPerFunction)
	}
	at := bytes.Index(memory, append(buckets(step), buckets(step+1)...))
	for function := uint32(step); at >= 0 && bytes.HasPrefix(memory[at:], buckets(function)); function++ {
		at += copy(memory[at:], buckets(function/step*step))
	}
}
