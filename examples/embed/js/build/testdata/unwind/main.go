// Command unwind exercises the parts of the runtime that read the function tables.
package main

import "runtime"

type box[T any] struct{ value T }

func (b box[T]) get() T { return b.value }

var nilBox interface{ get() int } = (*box[int])(nil)

func stop(int) { _ = recover() }

func indirect(n int) { stop(n) }

func panics(f func()) (did bool) {
	defer func() { did = recover() != nil }()
	f()
	return false
}

func inlined() { runtime.GC() }

func grow(depth int) int {
	if depth == 0 {
		inlined()
		runtime.Stack(make([]byte, 1<<16), true)
		return nilBox.get()
	}
	return grow(depth-1) + 1
}

func main() {
	println(
		panics(func() { grow(5000) }),
		panics(func() { defer stop(1); panic("recovered") }),
		panics(func() { defer indirect(1); panic("not recovered") }),
	)
}
