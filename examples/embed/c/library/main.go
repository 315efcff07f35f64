// Command library exports the JSON API and the training environment as a C shared library; see cardverse.h. The command
// in the parent directory builds it.
package main

// #include <stdlib.h>
import "C"

import (
	"context"
	"crypto/rand"
	"unsafe"

	"github.com/cardverse/rules/examples/embed/border"
)

var engine = newEngine()

func newEngine() *border.Border {
	b := border.New(border.Core7(), border.President())
	b.Entropy = rand.Reader
	return b
}

//export cardverse_call
func cardverse_call(request *C.char) *C.char {
	return C.CString(string(engine.Call(context.Background(), textOf(request))))
}

//export cardverse_free
func cardverse_free(response *C.char) { C.free(unsafe.Pointer(response)) }

func main() {}
