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

// yieldInterval is how long bots search before yielding to the event loop, so that a message such as a stop can arrive.
const yieldInterval = 30 * time.Millisecond

// entropy reads from JavaScript's random source. Go's crypto/rand would need 32 MB of memory.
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
	// Concurrent bots must all block here, because JavaScript cannot run while any goroutine is runnable.
	var yieldMutex sync.Mutex
	lastYield, resumed := time.Now(), make(chan bool, 1)
	resume := js.FuncOf(func(js.Value, []js.Value) any {
		resumed <- true
		return nil
	})
	b.Pause = func() {
		yieldMutex.Lock()
		defer yieldMutex.Unlock()
		if time.Since(lastYield) > yieldInterval {
			js.Global().Call("setTimeout", resume)
			<-resumed
			lastYield = time.Now()
		}
	}
	// The arguments are a request and a callback for the response. Short requests invoke the callback before returning.
	call := js.FuncOf(func(_ js.Value, args []js.Value) any {
		go func() { args[1].Invoke(string(b.Call(ctx, []byte(args[0].String())))) }()
		return nil
	})
	shutDown := js.FuncOf(func(js.Value, []js.Value) any {
		cancel()
		return nil
	})
	js.Global().Get("cardverse").Invoke(call, shutDown)
	select {} // exiting would make the program's pending JavaScript timers fail
}
