package main

// These tests check that the client loses no match or result without saying so, and that Undo restores what it names.

import (
	"fmt"
	"net/http"
	"strings"
	"sync"
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"

	site "github.com/cardverse/rules/examples/web/page"
	"github.com/cardverse/rules/president"
)

const (
	undoButton        = "#notice button"
	closeNoticeButton = "#notice p:last-child button:last-child"
	exportButton      = ".scores .buttons button"
	deleteAllButton   = ".scores .buttons button:last-child"
)

// noServiceWorker makes every page load fetch its files from the profile's server.
const noServiceWorker = `delete Navigator.prototype.serviceWorker`

// storeMatches saves a match under each ID, in which the player has acted. After a reload, they are listed in that order.
func (b *browser) storeMatches(ids ...string) {
	b.Helper()
	record := findRecord(b.T, 3, func(s president.State) bool { return s.Turn() == 0 && s.Shown(0).Len() > 0 })
	b.settle() // the worker has created the database
	eval[any](b, fmt.Sprintf(`new Promise((done) => {
		indexedDB.open("cardverse matches").onsuccess = ({ target: { result } }) => {
			const transaction = result.transaction("playing", "readwrite");
			%s.forEach((id, i) => transaction.objectStore("playing").put({
				id, game: "president", seats: ["person", "easy", "easy"], names: ["Player", "Ann", "Ben"], seed: "1", record: %q, changed: Date.now() - 1000 * i,
			}));
			transaction.oncomplete = () => done(result.close());
		};
	})`, jsArray(ids), record.Notation()))
}

// storedIDs waits until the page is idle, and returns the sorted IDs in an object store, separated by spaces.
func (b *browser) storedIDs(store string) string {
	b.Helper()
	b.settle()
	return eval[string](b, storedRows(store)+`.then((rows) => rows.map(({ id }) => id).join(" "))`)
}

// reloadWithoutEngine reloads the page, whose download of the engine then waits until release is called.
func (b *browser) reloadWithoutEngine() (release func()) {
	dir, err := builtClient()
	require.NoError(b, err)
	released := make(chan struct{})
	release = sync.OnceFunc(func() { close(released) })
	b.Cleanup(release)
	b.override(map[string]http.HandlerFunc{"/engine.bin": func(w http.ResponseWriter, r *http.Request) {
		<-released
		site.Handler(dir).ServeHTTP(w, r)
	}})
	b.reload()
	return release
}

// openWithoutEngine opens the client without loading the engine, which keeps it out of the browser's caches.
func openWithoutEngine(t *testing.T) *browser {
	p := newProfile(t, phone, *seed)
	p.override(map[string]http.HandlerFunc{"/engine.bin": http.NotFound})
	return p.tab("/")
}

// resultsFile returns a file of exported results with the given IDs.
func resultsFile(ids ...string) string {
	var results []string
	for _, id := range ids {
		results = append(results, fmt.Sprintf(`{"id":%q,"game":"core7","seats":["person","easy"],"names":[],"changed":1,"won":false}`, id))
	}
	return `{"v":1,"type":"cardverse results","results":[` + strings.Join(results, ",") + `]}`
}

// exportedIDs exports the results and returns their sorted IDs. The tab must run captureDownloads.
func (b *browser) exportedIDs() []string {
	b.Helper()
	b.click(exportButton)
	b.settle()
	return eval[[]string](b, `saved.text().then((text) => JSON.parse(text).results.map(({ id }) => id).sort())`)
}

func TestRemove_DoubleTap(t *testing.T) {
	t.Parallel()
	b := open(t, phone)
	b.storeMatches("a", "b", "c")
	b.reload()
	b.awaitEngine()
	call(b, emulation.SetTouchEmulationEnabled, emulation.SetTouchEmulationEnabledParams{Enabled: true})
	// tapTwice taps where two elements are now. The page is redrawn between the taps.
	tapTwice := func(first, second string, seconds input.TimeSinceEpoch) {
		b.settle()
		at := b.center(second)
		b.tap(first)
		b.settle()
		b.touchAtTime(b.lastInput+seconds, "touchStart", at)
		b.touch("touchEnd")
	}
	const secondRow, lastRow = ".kept li:nth-child(2) button:last-child", ".kept li:last-child button:last-child"
	for _, c := range []struct {
		first, second string
		seconds       input.TimeSinceEpoch
		left          string
	}{
		{removeMatchButton, removeMatchButton, 0.05, "b c"},
		{removeMatchButton, removeMatchButton, 0.4, "b c"},
		{removeMatchButton, secondRow, 0.25, "b c"},
		{lastRow, lastRow, 0.25, "a b"}, // the puzzle moves there
	} {
		tapTwice(c.first, c.second, c.seconds)
		require.Equal(t, c.left, b.storedIDs("playing"), c)
		require.Empty(t, eval[string](b, `location.hash`), c)
		b.click(undoButton)
		require.Equal(t, "a b c", b.storedIDs("playing"), c)
		require.Empty(t, b.storedIDs("results"), c)
		eval[any](b, `scrollTo(0, 0)`)
	}

	tapTwice(removeMatchButton, removeMatchButton, 0.6)
	b.until(`document.querySelectorAll(".kept li").length === 1`)
	b.click(undoButton)
	require.Equal(t, "b c", b.storedIDs("playing"))

	b.click(removeMatchButton)
	b.settle()
	eval[any](b, fmt.Sprintf(`scrollBy(0, %f)`, b.center(removeMatchButton).Y-b.center(closeNoticeButton).Y))
	tapTwice(removeMatchButton, removeMatchButton, 0.2) // Close now covers it
	require.Equal(t, "c", b.storedIDs("playing"), "closing the notice changes no match")
	require.Empty(t, b.text("#notice"))
}

// clickWithoutPointer activates an element as Firefox does for a screen reader, some seconds after the last input: with
// mouse events whose detail is 1, but no pointer events. It reports whether the page accepted them.
func (b *browser) clickWithoutPointer(selector string, seconds input.TimeSinceEpoch) bool {
	b.Helper()
	b.settle()
	b.lastInput += seconds
	at := b.center(selector)
	return eval[bool](b, fmt.Sprintf(`["mousedown", "mouseup", "click"].map((type) => {
		const event = new MouseEvent(type, { bubbles: true, cancelable: true, detail: 1, clientX: %f, clientY: %f });
		Object.defineProperty(event, "timeStamp", { value: %f - performance.timeOrigin });
		return document.querySelector(%q).dispatchEvent(event);
	}).every(Boolean)`, at.X, at.Y, float64(b.lastInput)*1000, selector))
}

// The guard against a double tap expires for a press without pointer events too, whatever came before it.
func TestRemove_ThenScreenReader(t *testing.T) {
	t.Parallel()
	// tapAndTouch taps ✕, and soon afterwards touches the same place again.
	tapAndTouch := func(fingers int, end input.DispatchTouchEventType) func(*browser) {
		return func(b *browser) {
			b.tap(removeMatchButton)
			b.settle()
			at := b.center(removeMatchButton)
			points := []*input.TouchPoint{{X: at.X, Y: at.Y, ID: new(0.0)}, {X: at.X - 20, Y: at.Y, ID: new(1.0)}}
			b.touchAtTime(b.lastInput+0.25, "touchStart", points[:fingers]...)
			b.touch(end)
		}
	}
	for name, remove := range map[string]func(*browser){
		"a tap":                            func(b *browser) { b.tap(removeMatchButton) },
		"a double tap":                     tapAndTouch(1, "touchEnd"),
		"a tap and a canceled touch":       tapAndTouch(1, "touchCancel"),
		"a tap and a tap with two fingers": tapAndTouch(2, "touchEnd"),
		"a click and a right click": func(b *browser) {
			call(b, emulation.SetTouchEmulationEnabled, emulation.SetTouchEmulationEnabledParams{})
			b.click(removeMatchButton)
			b.settle()
			at := b.center(removeMatchButton)
			b.do(chromedp.MouseClickXY(at.X, at.Y, chromedp.ButtonRight, func(p *input.DispatchMouseEventParams) { p.Timestamp = b.lastInput + 0.25 }))
		},
		"a double press without a pointer": func(b *browser) {
			b.timestamp()
			require.True(b, b.clickWithoutPointer(removeMatchButton, 0))
			require.False(b, b.clickWithoutPointer(removeMatchButton, 0.25))
		},
	} {
		t.Run(name, func(t *testing.T) {
			b := open(t, phone)
			b.storeMatches("a", "b", "c")
			b.reload()
			b.awaitEngine()
			call(b, emulation.SetTouchEmulationEnabled, emulation.SetTouchEmulationEnabledParams{Enabled: true})
			b.settle()
			remove(b)
			require.Equal(t, "b c", b.storedIDs("playing"))
			require.True(t, b.clickWithoutPointer(resumeMatchButton, 0.6))
			b.text(".hand")
		})
	}
}

// While the engine loads, a removed match stays listed, so the player taps it again or continues a match.
func TestRemove_WhileEngineLoads(t *testing.T) {
	t.Parallel()
	for _, resume := range []string{resumeMatchButton, ".kept li:last-child button"} {
		b := openWithoutEngine(t)
		b.storeMatches("a", "b")
		release := b.reloadWithoutEngine()
		b.click(removeMatchButton)
		b.click(removeMatchButton)
		b.click(resume)
		release()
		require.Equal(t, "b", b.storedIDs("playing"))
		require.Contains(t, b.text("#notice"), "You resigned")
		b.click(undoButton)
		require.Equal(t, "a b", b.storedIDs("playing"))
		require.Empty(t, b.storedIDs("results"))
	}
}

func TestAbandonedStartDoesNotReplaceMatch(t *testing.T) {
	t.Parallel()
	b := openWithoutEngine(t)
	b.storeMatches("older")
	release := b.reloadWithoutEngine()
	b.click(".start")
	b.click(backButton)
	b.click(resumeMatchButton)
	release()
	before := b.savedMatch()
	b.act()
	require.Equal(t, "older", before.ID)
	require.Greater(t, len(b.savedMatch().Record), len(before.Record))
}

func TestResults_ChangedInAnotherTab(t *testing.T) {
	t.Parallel()
	b := open(t, phone, captureDownloads)
	b.click(".scores summary")
	b.importResults(resultsFile("a"))
	b.text(exportButton)
	other := b.tab("/")
	other.importResults(resultsFile("b", "c"))
	other.until(`document.querySelector(".scores").textContent.includes("3 matches")`)
	require.Equal(t, []string{"a", "b", "c"}, b.exportedIDs())

	const puzzles = `localStorage["cardverse puzzles"]`
	eval[any](b, puzzles+` = '{"3":[3,1]}', probe.hold("clear results")`)
	b.click(deleteAllButton)
	b.click(deleteAllButton)
	eval[any](b, `probe.release()`)
	require.Empty(t, b.storedIDs("results"))
	b.click(undoButton)
	require.Equal(t, "a b c", b.storedIDs("results"))
	require.Equal(t, `{"3":[3,1]}`, eval[string](b, puzzles))
}

func TestStorageFailure(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ language, warning, workerScript string }{
		"full":    {"en", "could not be saved", `IDBObjectStore.prototype.put = IDBObjectStore.prototype.add = function () { this.transaction.abort(); return {}; };`},
		"blocked": {"th", "บันทึกข้อมูลไม่ได้", `indexedDB.open = () => { throw new DOMException("denied", "SecurityError"); };`},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			d := phone
			d.language = c.language
			b := open(t, d, captureDownloads, noServiceWorker)
			b.storeMatches("older")
			b.workerScript.Store(c.workerScript)
			b.reload()
			b.settle()
			require.Empty(t, b.text("#notice"), "nothing has been written yet")

			b.importResults(resultsFile("a"))
			b.text(exportButton)
			require.Contains(t, b.text("#notice"), c.warning)
			if name == "full" { // the stored match can still be removed, restored and continued
				b.visit("#match=older")
				b.act()
				b.click(backButton)
				b.text(removeMatchButton)
				b.press(removeMatchButton) // the warning may cover it
				b.text("#notice p + p")
				b.requireVisible("#notice button")
				require.Zero(t, eval[int](b, `document.querySelector("#page").offsetTop - document.querySelector("#loading").offsetTop`), "notices move nothing")
				b.checkScreen("unsaved-with-undo")
				b.click(undoButton)
				b.text(resumeMatchButton)
			}
			b.checkScreen("unsaved-" + name)
			b.click(closeNoticeButton)

			b.click("input[value=core7]")
			b.click(".start")
			b.finish()
			b.settle()
			require.Empty(t, b.text("#notice"), "the warning appears once")
			b.click(backButton)
			b.click(".scores summary")
			require.Len(t, b.exportedIDs(), 2)
		})
	}
}

// A tab that could not save a match keeps a copy, which must not replace the result that another tab has stored since.
func TestStorageFailure_KeepsOtherResult(t *testing.T) {
	t.Parallel()
	p := newProfile(t, phone, *seed)
	p.workerScript.Store(`{
		const store = IDBObjectStore.prototype, put = store.put;
		store.put = () => { store.put = put; throw new DOMException("full", "QuotaExceededError"); };
	}`)
	b := p.tab("/", noServiceWorker)
	b.storeMatches("a")
	b.visit("#match=a")
	b.click(closeNoticeButton)
	b.click(backButton)
	b.text(removeMatchButton)
	eval[any](b, `new Promise((done) => {
		indexedDB.open("cardverse matches").onsuccess = ({ target: { result } }) => {
			const transaction = result.transaction(["playing", "results"], "readwrite");
			transaction.objectStore("playing").delete("a");
			transaction.objectStore("results").put({ ...`+resultsFile("a")+`.results[0], record: "finished" });
			transaction.oncomplete = () => done(result.close());
		};
	})`)
	b.click(removeMatchButton)
	b.until(`!document.querySelector(".kept")`)
	require.Equal(t, "finished", eval[[]storedMatch](b, storedRows("results"))[0].Record)
}
