//go:build js

package main

import (
	"unsafe"

	"github.com/cardverse/rules/examples/embed/internal/fast"
)

// These functions serve src/fast.ts. A direct call costs a hundredth of one through syscall/js, but must not block.

// shared is the memory that JavaScript reads and writes.
var shared struct {
	fast.Buffer
	states [16]fast.State
}

//go:wasmexport shared
func sharedAddress() unsafe.Pointer { return unsafe.Pointer(&shared) }

// reduce calls a game, 0 for CORE7 and 1 for President, with one of the shared states.
//
//go:wasmexport reduce
func reduce(game, op uint32, arg int32, state uint32) bool {
	return fastGames[game].Call(op, arg, &shared.states[state], &shared.Buffer)
}
