//go:build js

// Command wasm exports the JSON API as a WebAssembly module. It passes two functions to its loader, src/load.ts.
package main

import (
	"context"
	"sync"
	"syscall/js"
	"time"

	"github.com/cardverse/rules/examples/embed/border"
)

// breath is how long bots think before the event loop gets its turn, so that a message such as a stop can arrive.
const breath = 30 * time.Millisecond

// entropy is the random source of JavaScript. That of Go would need 32 MB of memory.
type entropy struct{}

func (entropy) Read(p []byte) (int, error) {
	array := js.Global().Get("Uint8Array").New(len(p))
	js.Global().Get("crypto").Call("getRandomValues", array)
	return js.CopyBytesToGo(p, array), nil
}

func main() {
	ctx, cancel := context.WithCancel(context.Background())
	b := border.New(games()...)
	b.Entropy = entropy{}
	// Bots that think together wait for each other here: as long as one of them is busy, JavaScript has no turn.
	var thinking sync.Mutex
	last, turn := time.Now(), make(chan bool, 1)
	had := js.FuncOf(func(js.Value, []js.Value) any {
		turn <- true
		return nil
	})
	b.Pause = func() {
		thinking.Lock()
		defer thinking.Unlock()
		if time.Since(last) > breath {
			js.Global().Call("setTimeout", had)
			<-turn
			last = time.Now()
		}
	}
	// The first argument is a request; the second is called with the answer. Short requests have it before the call returns.
	ask := js.FuncOf(func(_ js.Value, args []js.Value) any {
		go func() { args[1].Invoke(string(b.Call(ctx, []byte(args[0].String())))) }()
		return nil
	})
	end := js.FuncOf(func(js.Value, []js.Value) any {
		cancel()
		return nil
	})
	js.Global().Get("cardverse").Invoke(ask, end)
	select {} // a program that returns breaks the timers that JavaScript still has for it
}
