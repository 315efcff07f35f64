package build

import (
	"encoding/binary"
	"regexp"
)

// unusedFunctions matches functions that the linker keeps although the engine never runs them.
var unusedFunctions = regexp.MustCompile(`^(` +
	// Time formatting and parsing: context.Context refers to time.Time, whose methods share names with ones the engine calls.
	`time\.(parse|Parse|append|nextStdChunk|quote|atoi|getnum|skip|tz|Date|FixedZone|initLocal|\(\*(Location|ParseError)\)|` +
	`(Time|\(\*Time\))\.(String|Format|[aA]ppend|Marshal|Unmarshal)|Duration\.format)` +
	// The execution tracer, metrics, bisection and the collector's self-checks: nothing starts them, and the engine has no GODEBUG.
	`|runtime\.(trace(Locker\.[A-Z]|Locker\.e|Writer|Advance|ReadCPU|SyncBatch|Stack|Register)|\(\*trace(Map|RegionAlloc|\w+Table)\)|` +
	`makeTraceFrames|schedtrace|initMetrics|checkFinalizersAndCleanups|(run|set|start|end)Checkmark|printScavTrace)` +
	`|internal/bisect\.(New|Hash|printStack|PrintMarker|\(\*Matcher\)\.stack|\(\*dedup\)))`)

// dropUnused returns a code section in which the unused functions only trap. It returns the section unchanged unless
// there is one name for each function.
func dropUnused(code []byte, names []string) []byte {
	const trap = "\x03\x00\x00\x0b" // the size, no locals, unreachable, end
	count, at := binary.Uvarint(code)
	if int(count) != len(names) {
		return code
	}
	smaller := binary.AppendUvarint(nil, count)
	for _, name := range names {
		size, n := binary.Uvarint(code[at:])
		body := code[at : at+n+int(size)]
		if unusedFunctions.MatchString(name) {
			smaller = append(smaller, trap...)
		} else {
			smaller = append(smaller, body...)
		}
		at += n + int(size)
	}
	return smaller
}
