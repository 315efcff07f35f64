package main

// #include <stdint.h>
import "C"

import (
	"unsafe"

	"github.com/cardverse/rules/examples/embed/internal/fast"
)

var fastGames = [...]fast.Game{fast.Core7(), fast.President()}

// cardverse_internal_reduce serves python/cardverse/_fast.py. It is not part of the C API, and trusts its arguments.
// The low byte of request is the operation, and the rest is an index into fastGames.
//
//export cardverse_internal_reduce
func cardverse_internal_reduce(request, arg C.int32_t, state, buffer unsafe.Pointer) C.int32_t {
	if fastGames[request>>8].Call(uint32(request&255), int32(arg), (*fast.State)(state), (*fast.Buffer)(buffer)) {
		return 1
	}
	return 0
}
