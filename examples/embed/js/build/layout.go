package build

// This file mirrors the structures of Go's runtime that the build edits, as they are in Go 1.26 and 1.27 on WebAssembly.
// Paths are relative to $GOROOT/src. Fields have the runtime's names and order, capitalized for encoding/binary, which
// derives all offsets and sizes from these declarations. It inserts no padding, so any padding must be a field.
//
// For a new Go release:
//
//  1. Compare each declaration here, and the encoding at pctab.read, with its source. Add a new field at the same position.
//     If it is a pctabOffset in funcRecord, also add it to funcRecord.tables.
//  2. Add the release to testedGo and TestTestedGo. If a declaration has changed, remove the releases that have the old
//     layout; the tests of the engine's size then fail under those.
//  3. With that release, run in examples/embed: go test ./js ./js/build

import "regexp"

// testedGo matches the Go releases that have this layout. Others get an unedited, larger engine. The checks in
// findSymbolTable and dropInlining are only a second guard, because they cannot notice every change.
var testedGo = regexp.MustCompile(`^go1\.2[67]\b`)

// pcHeader is pcHeader in runtime/symtab.go. Its offsets count from its own start, and each table ends at the next.
type pcHeader struct {
	Signature      pcSignature
	Nfunc          uint64
	Nfiles         uint64
	Unused         uint64
	FuncnameOffset uint64
	CuOffset       uint64
	FiletabOffset  uint64
	PctabOffset    uint64
	PclnOffset     uint64
}

// pcSignature contains the first fields of a pcHeader, by which it is found.
type pcSignature struct {
	Magic      uint32
	Pad1, Pad2 uint8
	MinLC      uint8
	PtrSize    uint8
}

// wasmSignature has Go120PCLnTabMagic from internal/abi/symtab.go.
var wasmSignature = pcSignature{Magic: 0xfffffff1, MinLC: 1, PtrSize: 8}

// functab is functab in runtime/symtab.go. The pclntable starts with one for each function.
type functab struct {
	Entryoff uint32
	Funcoff  uint32 // the offset of the funcRecord in the pclntable
}

// funcRecord is _func in runtime/runtime2.go. It is followed by Npcdata pctabOffsets, then Nfuncdata funcdataOffsets.
type funcRecord struct {
	EntryOff    uint32
	NameOff     nameOffset
	Args        int32
	Deferreturn uint32
	Pcsp        pctabOffset
	Pcfile      pctabOffset
	Pcln        pctabOffset
	Npcdata     uint32
	CuOffset    uint32
	StartLine   int32
	FuncID      uint8
	Flag        uint8
	Pad         uint8
	Nfuncdata   uint8
}

// tables lists the fields that refer to the pctab. A table that no function lists may be cleared.
func (r funcRecord) tables() []pctabOffset { return []pctabOffset{r.Pcsp, r.Pcfile, r.Pcln} }

// inlinedCall is inlinedCall in runtime/symtabinl.go. A function's inline tree is an array of them.
type inlinedCall struct {
	FuncID    uint8
	Pad       [3]byte
	NameOff   nameOffset
	ParentPc  int32
	StartLine int32
}

// findfuncbucket is findfuncbucket in runtime/symtab.go. Idx is the function at which a linear search starts.
type findfuncbucket struct {
	Idx        uint32
	Subbuckets [16]byte
}

// bucketsPerFunction is the range of a function's PCs (cmd/link/internal/wasm/asm.go), divided by FuncTabBucketSize in
// internal/abi/symtab.go.
const bucketsPerFunction = (1 << 16) / 4096

// The kinds of reference between these structures.
type (
	nameOffset     int32  // of a name in the funcnametab
	pctabOffset    uint32 // of a table in the pctab
	funcdataOffset int32  // from the start of the funcdata, which is moduledata.gofunc
)

// The values for a missing reference; see moduledata.funcName, pcvalue and funcdata in runtime/symtab.go.
const (
	noName     nameOffset     = 0
	noTable    pctabOffset    = 0
	noFuncdata funcdataOffset = -1
)

// The indexes into the two arrays after a funcRecord.
type (
	pcdataIndex   int
	funcdataIndex int
)

// These constants are from internal/abi/symtab.go.
const (
	unsafePoint     pcdataIndex = 0 // PCDATA_UnsafePoint
	inlineTreeIndex pcdataIndex = 2 // PCDATA_InlTreeIndex
	argLiveIndex    pcdataIndex = 3 // PCDATA_ArgLiveIndex

	inlineTree  funcdataIndex = 3 // FUNCDATA_InlTree
	argInfo     funcdataIndex = 5 // FUNCDATA_ArgInfo
	argLiveInfo funcdataIndex = 6 // FUNCDATA_ArgLiveInfo

	funcIDNormal = 0 // FuncIDNormal
)
