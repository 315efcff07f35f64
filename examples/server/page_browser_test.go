package main

import (
	"context"
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"
)

// playStep is a script that clicks the first available control and returns "played", "waits" or "over".
const playStep = `(() => {
	if (document.querySelector(".result.over")) return "over";
	const button = document.querySelector(".mine .buttons .main:enabled");
	const card = document.querySelector(".me .turn") && (document.querySelector(".hand .can:not([aria-disabled=true], [aria-pressed=true])") ?? document.querySelector(".at-pass[aria-disabled=false]"));
	(button ?? card)?.click();
	return button || card ? "played" : "waits";
})()`

// browserTab is one player's tab.
type browserTab struct {
	*testing.T
	ctx context.Context
}

func (p browserTab) do(steps ...chromedp.Action[chromedp.Void]) {
	p.Helper()
	ctx, cancel := context.WithTimeout(p.ctx, 30*time.Second)
	defer cancel()
	require.NoError(p, chromedp.Do(ctx, steps...))
}

func (p browserTab) eval(expression string) string {
	p.Helper()
	ctx, cancel := context.WithTimeout(p.ctx, 30*time.Second)
	defer cancel()
	result, err := chromedp.Run(ctx, chromedp.Evaluate[string](expression))
	require.NoError(p, err)
	return result
}

// wait waits until an expression is true.
func (p browserTab) wait(expression string) {
	p.Helper()
	for end := time.Now().Add(30 * time.Second); p.eval("String(Boolean("+expression+"))") != "true"; time.Sleep(20 * time.Millisecond) {
		require.True(p, time.Now().Before(end), expression)
	}
}

// shows waits until a displayed element that matches selector contains text.
func (p browserTab) shows(selector, text string) {
	p.Helper()
	p.wait(findDisplayed(selector, text))
}

// tap waits for a displayed button with a label, and clicks it.
func (p browserTab) tap(label string) {
	p.Helper()
	p.wait(`((button) => (button?.click(), button))(` + findDisplayed("button", label) + `)`)
}

// findDisplayed returns an expression for the first displayed element that matches selector and contains text.
func findDisplayed(selector, text string) string {
	return fmt.Sprintf(`[...document.querySelectorAll(%q)].find((element) => element.checkVisibility() && element.textContent.includes(%q))`, selector, text)
}

// text returns the text of the first element that matches selector, or "" if there is none.
func (p browserTab) text(selector string) string {
	p.Helper()
	return p.eval(fmt.Sprintf(`document.querySelector(%q)?.textContent ?? ""`, selector))
}

// addScript adds a script that runs before those of each later page.
func (p browserTab) addScript(source string) {
	p.Helper()
	_, err := chromedp.Call(p.ctx, page.AddScriptToEvaluateOnNewDocument, page.AddScriptToEvaluateOnNewDocumentParams{Source: source})
	require.NoError(p, err)
}

// noEngine is a script that saves the time of loading the engine, without which an online match is still playable.
const noEngine = `globalThis.Worker = class extends EventTarget { postMessage() {} terminate() {} }`

// pageClock starts the page's clock on a fixed day, because the home page depends on the date.
const pageClock = `{
	const shift = new Date(2026, 11, 14, 12) - Date.now();
	globalThis.Date = class extends Date {
		static now() { return super.now() + shift; }
		constructor(...args) { super(...(args.length > 0 ? args : [Date.now()])); }
	};
}`

// startChromium starts the browser process that all profiles share.
func startChromium(t *testing.T, path string) context.Context {
	alloc, stop := chromedp.NewExecAllocator(context.Background(), append(chromedp.DefaultExecAllocatorOptions[:],
		chromedp.ExecPath(path), chromedp.NoSandbox, chromedp.DisableGPU,
		// Even when headless, each window would start an extra renderer for its toolbar and address bar.
		chromedp.Flag("disable-features", "Translate,InitialWebUI,PreloadTopChromeWebUI,WebUIOmniboxPopup,WebUIOmniboxAimPopup,WebUIReloadButton"))...)
	t.Cleanup(stop)
	ctx, cancel := chromedp.NewContext(alloc)
	t.Cleanup(cancel)
	require.NoError(t, chromedp.Do(ctx))
	return ctx
}

// openProfile opens a tab in a new profile.
func openProfile(t *testing.T, browser context.Context) browserTab {
	return openTab(t, browser, chromedp.WithNewBrowserContext())
}

// openTab opens a tab in which an uncaught exception fails the test. The client makes no random choices at an online
// table, but the server's deals cannot be seeded, so a failed test logs the tab's hand and text.
func openTab(t *testing.T, parent context.Context, opts ...chromedp.ContextOption) browserTab {
	tab, cancel := chromedp.NewContext(parent, opts...)
	p := browserTab{t, tab}
	var mu sync.Mutex
	var exceptions []error
	t.Cleanup(func() {
		defer cancel()
		mu.Lock()
		for _, err := range exceptions {
			t.Error(err)
		}
		mu.Unlock()
		if t.Failed() {
			t.Log(p.eval(`[...document.querySelectorAll(".hand [data-card]")].map(({ dataset }) => dataset.card) + " " + document.body.textContent`))
		}
	})
	require.NoError(t, chromedp.Listen(tab, func(event any) {
		if e, ok := event.(*runtime.EventExceptionThrown); ok {
			mu.Lock()
			defer mu.Unlock()
			exceptions = append(exceptions, &chromedp.ExceptionError{ExceptionDetails: e.ExceptionDetails})
		}
	}))
	p.addScript(pageClock)
	return p
}
