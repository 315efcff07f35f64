package main

import (
	"bytes"
	"compress/flate"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/evanw/esbuild/pkg/api"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// fakeClockScript makes new Date() return the local time in the global clock, such as "2026-12-14T23:58".
const fakeClockScript = `
	globalThis.clock ??= "2026-12-14T23:58";
	globalThis.Date = class extends Date {
		constructor(...args) { super(...(args.length > 0 ? args : [clock])); }
	};`

// TestPuzzle opens a puzzle before midnight and solves it afterward. The solution is checked against that puzzle and
// counts for its day, while the tab also offers the new one. The test then opens share links.
func TestPuzzle(t *testing.T) {
	t.Parallel()
	lines, err := os.ReadFile("page/src/puzzles.txt")
	require.NoError(t, err)
	choices := strings.Fields(strings.Split(string(lines), "\n")[14])[1:] // the continuations of puzzle 15, for December 14
	toLabel := strings.NewReplacer("-", "Pass", "T", "10", "V", "J", "D", "Q", "R", "K")
	label := func(line string) string {
		set, _, _ := strings.Cut(line, ".")
		return toLabel.Replace(strings.Join(strings.Split(set, ""), " "))
	}
	b := open(t, phone, fakeClockScript, `navigator.share = async (shared) => { globalThis.shared = shared; }`)
	b.awaitEngine()
	b.checkScreen("puzzle-offer")
	b.click(puzzleOffer)
	choose := func(line string) {
		b.Helper()
		eval[any](b, fmt.Sprintf(`[...document.querySelectorAll(".choices button")].find((button) => button.textContent === %q).click()`, label(line)))
	}
	b.until(`document.querySelector(".choices")`)
	b.checkScreen("puzzle-open")
	choose(choices[1])
	require.Contains(t, eval[string](b, `document.querySelector(".verdict").textContent`), "loses")
	b.checkScreen("puzzle-wrong")
	eval[any](b, `void (clock = "2026-12-15T00:02", document.dispatchEvent(new Event("visibilitychange")))`)
	require.Equal(t, "15", eval[string](b, `document.querySelector(".today b").textContent`))
	choose(choices[0])
	require.Contains(t, eval[string](b, `document.querySelector(".verdict").textContent`), "is right")
	b.checkScreen("puzzle-solved")
	require.Equal(t, `{"15":[16,2]}`, eval[string](b, `localStorage["cardverse puzzles"]`))
	b.click(".verdict .buttons button")
	require.Equal(t, b.server.URL+"/#puzzle=15", eval[string](b, `shared.url`))
	b.click(".verdict .buttons button:last-child")
	b.until(`document.querySelector(".me .turn")`)
	b.do(chromedp.NavigateBack())
	b.until(`document.querySelector(".puzzle")`)
	b.click(backButton)
	b.until(`document.querySelector(".offer .go")`)
	require.Contains(t, eval[string](b, `document.querySelector(".offer").textContent`), "December 15 · 1 day in a row")

	// Share links open a puzzle or a record.
	visit := func(fragment, condition string) {
		b.Helper()
		eval[any](b, fmt.Sprintf(`void (location.hash = %q)`, fragment))
		b.until(condition)
	}
	visit("puzzle=3", `document.querySelector(".puzzle header")?.textContent.includes("December 2")`)
	record := findRecord(t, 3, func(s president.State) bool { return s.Phase() == president.Playing && s.Round() == 2 })
	record.Tags.Players = []string{"<img src=x onerror=alert(1)>", "Ann", "Ben"}
	var packed bytes.Buffer
	zip, err := flate.NewWriter(&packed, flate.BestCompression)
	require.NoError(t, err)
	_, err = zip.Write([]byte(record.Notation()))
	require.NoError(t, errors.Join(err, zip.Close()))
	link := "record=1." + base64.RawURLEncoding.EncodeToString(packed.Bytes())
	visit(link, `document.querySelector(".controls")`)
	b.reload()
	b.until(`document.querySelector(".controls")`)
	require.True(t, eval[bool](b, `document.querySelector("img") === null && document.querySelector("option").textContent.startsWith("<img")`))
	// Chat programs append punctuation and parameters, encode characters and wrap lines.
	for _, suffix := range []string{".", "),", "?utm_source=chat", "นะ"} {
		visit("puzzle%3D3"+suffix, `document.querySelector(".puzzle header")?.textContent.includes("December 2")`)
		visit(link[:40]+"%0A"+link[40:]+suffix, `document.querySelector(".controls")`)
		require.Equal(t, "#"+link, eval[string](b, `location.hash`))
	}
	visit("puzzle=3", `document.querySelector(".puzzle header")`)
	visit(link[:40]+" "+link[40:]+" have a look", `document.querySelector(".controls")`)
	// Chat programs also drop a final "_". This link ends in one for one of every three name lengths.
	for range 3 {
		if !strings.HasSuffix(link, "_") {
			record.Tags.Players[1] += "e"
			text := record.Notation()
			// One uncompressed block, then the empty final block, which ends in 0xff.
			n := uint16(len(text))
			link = "record=1." + base64.RawURLEncoding.EncodeToString(append([]byte{0, byte(n), byte(n >> 8), byte(^n), byte(^n >> 8)}, text+"\x01\x00\x00\xff\xff"...))
		}
	}
	link, cut := strings.CutSuffix(link, "_")
	require.True(t, cut)
	visit(link, `document.querySelector(".controls")?.textContent.includes("Anne")`)
	visit(link[:len(link)/2], `document.querySelector("#notice").textContent.includes("incomplete")`)
	visit("record=3.x", `document.querySelector("#notice").textContent.includes("newer version")`)
}

// The home page distinguishes a solved puzzle from a revealed one, and exports puzzles before any match is played.
func TestPuzzle_Home(t *testing.T) {
	texts := map[string]struct{ revealed, solved string }{"en": {"Solution seen", "✓ Solved"}, "th": {"ดูเฉลยแล้ว", "✓ แก้ได้แล้ว"}}
	onPhones(t, func(b *browser, name string) {
		want := texts[b.display.language]
		require.Empty(b, b.texts(".scores button"))
		b.click(puzzleOffer)
		b.click(".choices button:last-child")
		b.click(".verdict p button") // shows the solution
		b.click(backButton)
		assert.Equal(b, want.revealed, b.text(".offer .go"))
		b.click(".scores summary")
		b.checkScreen("puzzle-revealed-" + name)

		const puzzles = `{"15":[15,2]}`
		eval[any](b, `void (localStorage["cardverse puzzles"] = '`+puzzles+`')`)
		b.reload()
		require.Equal(b, want.solved, b.text(".offer .go"))
		require.Len(b, b.texts(".scores button"), 2, "Export and Delete")
		eval[any](b, `void (`+captureDownloads+`)`)
		b.click(".scores summary")
		b.click(".scores button")
		b.until(`globalThis.saved`)
		require.Equal(b, puzzles, eval[string](b, `saved.text().then((text) => JSON.stringify(JSON.parse(text).puzzles))`))
	})
}

// runPuzzleScript is like runScript, with the client's puzzle functions already imported.
func runPuzzleScript(t *testing.T, script string) string {
	return runScript(t, `import { dayOf, numberOf, puzzleOf, solve, streak } from "./daily.ts"; import { cardsOf, recordOf } from "./ending.ts";`+script)
}

// runScript runs a script that imports the client's modules in Node.js, and returns what it prints.
func runScript(t *testing.T, script string) string {
	requireProgram(t, "node")
	result := api.Build(api.BuildOptions{
		Stdin:  &api.StdinOptions{Contents: script, ResolveDir: "page/src"},
		Bundle: true, Format: api.FormatESModule, Target: api.ES2022,
		Banner: map[string]string{"js": fakeClockScript},
	})
	require.Empty(t, result.Errors)
	cmd := exec.Command("node", "--input-type=module")
	cmd.Stdin = strings.NewReader(string(result.OutputFiles[0].Contents))
	text, err := cmd.CombinedOutput()
	require.NoError(t, err, "%s", text)
	return string(text)
}

// TestStreak checks puzzle dates and streaks across daylight saving changes and travel between time zones.
func TestStreak(t *testing.T) {
	t.Parallel()
	require.Equal(t, "5 29 7 7\n", runPuzzleScript(t, `
		const travelTo = (zone, time) => { process.env.TZ = zone; globalThis.clock = time; return numberOf(new Date()); };
		const results = [];
		for (const day of ["05", "06", "07", "08", "09"]) solve(travelTo("America/New_York", "2027-11-" + day + "T19:30"), 1);
		results.push(streak());
		results.push(dayOf(travelTo("Europe/Berlin", "2027-03-29T00:30")).getDate());
		solve(travelTo("America/Los_Angeles", "2027-11-10T21:00"), 1);
		const today = travelTo("Asia/Bangkok", "2027-11-12T09:00");
		solve(today - 1, 1);
		results.push(streak()); // today's puzzle is still unsolved
		travelTo("America/Los_Angeles", "2027-11-11T20:00");
		results.push(streak());
		console.log(...results);`))
}

var update = flag.Bool("update", false, "add the puzzles of later days to testdata/puzzles.txt")

// TestSamePuzzle compares each day's puzzle with its recorded hash, so that all versions of the client show the same one.
func TestSamePuzzle(t *testing.T) {
	t.Parallel()
	var current strings.Builder
	for line := range strings.Lines(runPuzzleScript(t, `
		for (let number = 1, puzzle; (puzzle = puzzleOf(number)); number++) {
			const { mine, anns, top, lines } = puzzle;
			if (numberOf(dayOf(number)) !== number) throw new Error("the day of " + number);
			console.log(dayOf(number).toDateString(), JSON.stringify([mine, anns, top, lines[0][0]]));
		}`)) {
		day, puzzle := line[:15], line[16:] // a date such as "Mon Dec 14 2026" has 15 characters
		fmt.Fprintf(&current, "%s %.6x\n", day, sha256.Sum256([]byte(puzzle)))
	}
	const name = "testdata/puzzles.txt"
	recorded, err := os.ReadFile(name)
	if *update && strings.HasPrefix(current.String(), string(recorded)) {
		require.NoError(t, os.WriteFile(name, []byte(current.String()), 0o644))
		return
	}
	require.NoError(t, err)
	require.Greater(t, strings.Count(string(recorded), "\n"), 500)
	require.True(t, strings.HasPrefix(current.String(), string(recorded)), "a puzzle has changed")
	require.Equal(t, len(recorded), current.Len(), "new puzzles are not recorded: run with -args -update")
}

// To let the player play a puzzle out, the client builds a record. Each must be legal and end in the puzzle's position.
func TestPuzzleRecordsReplay(t *testing.T) {
	t.Parallel()
	type endgame struct {
		Cards  struct{ Mine, Anns, Top cards.Set }
		Record string
		Ann    cards.Seat
	}
	n := 0
	for line := range strings.Lines(runPuzzleScript(t, `
		for (let number = 1, puzzle; (puzzle = puzzleOf(number)); number++) console.log(JSON.stringify({ cards: cardsOf(puzzle), ...recordOf(puzzle, ["Sam", "Ann", "Ben"]) }));`)) {
		var e endgame
		require.NoError(t, json.Unmarshal([]byte(line), &e))
		record, err := president.ParseRecord(e.Record)
		require.NoError(t, err, e.Record)
		state, err := record.State()
		require.NoError(t, err, e.Record)
		top, _ := state.Top()
		require.Equal(t, []any{cards.Seat(0), e.Cards.Mine, e.Cards.Anns, e.Cards.Top, 1}, []any{state.Turn(), state.Hand(0), state.Hand(e.Ann), top, state.Places().Len()}, e.Record)
		n++
	}
	require.Greater(t, n, 500)
}
