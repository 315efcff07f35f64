package main

import (
	"encoding/json"
	"fmt"
	"math"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/core7bot"
	"github.com/cardverse/rules/ai/core7bot/exploit"
	"github.com/cardverse/rules/ai/presidentbot"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/president"
)

// Unfinished matches are listed on the home page, and each can be open in only one tab at a time.
func TestUnfinishedMatches_ResumeInOneTab(t *testing.T) {
	t.Parallel()
	b := open(t, phone)
	const listedGames = `[...document.querySelectorAll(".kept li b")].map((game) => game.textContent)`
	for _, game := range []string{"president", "core7"} {
		b.until(`document.querySelector(".start")`)
		b.click("input[value=" + game + "]")
		b.click(".start")
		b.step((*browser).click)
		b.do(chromedp.NavigateBack())
	}
	b.until(`document.querySelectorAll(".kept li").length === 2`)
	require.Equal(t, []string{"CORE7", "President"}, eval[[]string](b, listedGames))
	b.click(removeMatchButton)
	b.until(`document.querySelectorAll(".kept li").length === 1`)
	b.click("#notice button")
	b.until(`document.querySelectorAll(".kept li").length === 2`)
	require.Equal(t, []string{"CORE7", "President"}, eval[[]string](b, listedGames), "the removed match must be restored")

	// When another tab takes over the match, the first tab returns to the home page.
	b.click(".kept li:last-child button")
	b.awaitTurn()
	handSize := eval[int](b, `document.querySelectorAll(".hand .card").length`)
	other := b.tab("/")
	other.until(`document.querySelector(".kept small")?.textContent === "open in another tab"`) // the most recent match is listed first
	other.click(".kept button")
	other.awaitTurn()
	b.until(`document.querySelector("#notice").textContent.includes("in another tab") && document.querySelector(".start") !== null`)
	other.playCard()
	other.savedMatch()
	other.reload()
	other.awaitTurn()
	require.Less(t, eval[int](other, `document.querySelectorAll(".hand .card").length`), handSize)
}

// A tab that runs the first release keeps its database open, which blocks schema upgrades. The current client must still
// pick up the matches that this tab saves.
func TestFirstReleaseOpenInAnotherTab(t *testing.T) {
	t.Parallel()
	text, err := os.ReadFile("testdata/released/v1/president.json")
	require.NoError(t, err)
	b := open(t, phone)
	old := b.tab("/icon.svg") // a page of the same origin that has no scripts of its own
	saveOldMatch := `new Promise((done) => {
		const request = indexedDB.open("cardverse", 1);
		request.onupgradeneeded = () => request.result.createObjectStore("playing");
		request.onsuccess = () => {
			globalThis.held = request.result;
			const store = held.transaction("playing", "readwrite").objectStore("playing");
			store.put((` + string(text) + `).match, "match").onsuccess = () => done();
		};
	})`
	eval[any](old, saveOldMatch)
	b.reload()
	b.until(`document.querySelector(".kept")`)
	b.click(resumeMatchButton)
	b.until(`document.querySelector(".me .turn")`)
	eval[any](old, saveOldMatch) // the old tab saves its match again
	b.do(chromedp.NavigateBack())
	b.until(`document.querySelectorAll(".kept li").length === 2`)
}

// TestResults checks the statistics after finishing and resigning matches, then exports them and imports them into empty
// storage.
func TestResults(t *testing.T) {
	t.Parallel()
	b := open(t, phone, captureDownloads)
	const scores = `document.querySelector(".scores")?.textContent`
	goHome := func(wantText string) {
		t.Helper()
		b.do(chromedp.NavigateBack())
		b.until(scores + `.includes("` + wantText + `")`)
	}
	start := func(game string) {
		b.click("input[value=" + game + "]")
		b.click(".start")
		b.awaitTurn()
	}
	start("core7")
	b.finish()
	b.reload() // reopens the match, even though it is over
	b.until(`document.querySelector(".result.over")`)
	goHome("1 match,")
	start("president")
	goHome("1 match,")
	b.until(`document.querySelector(".kept")`)
	b.click(removeMatchButton) // removing a match before the first play records no result
	b.until(`!document.querySelector(".kept")`)
	require.Contains(t, eval[string](b, scores), "1 match,")
	start("president")
	b.playCard()
	goHome("1 match,")
	b.until(`document.querySelector(".kept")`)
	b.click(removeMatchButton)
	b.until(scores + `.includes("2 matches, ")`)

	const puzzles = `localStorage.getItem("cardverse puzzles")`
	eval[any](b, `void localStorage.setItem("cardverse puzzles", '{"3":[3,1]}')`)
	b.click(".scores summary")
	b.click(exportButton)
	b.settle()
	file, wantScores := eval[string](b, `saved.text()`), eval[string](b, scores)
	eval[any](b, `void localStorage.removeItem("cardverse puzzles")`)
	eval[any](b, `new Promise((done) => (indexedDB.deleteDatabase("cardverse matches").onsuccess = () => done()))`)
	app := b.tab("/", `globalThis.matchMedia = (query) => ({ matches: query.includes("standalone"), addEventListener() {} })`)
	app.until(`document.querySelector(".scores[open]")?.textContent.includes("Have you played in a browser before?")`)
	b.reload()
	b.until(scores + `.includes("No matches yet")`)
	for i := range 2 { // the second import adds nothing
		b.importResults(file)
		b.until(fmt.Sprintf(`probe.sent["add results"] === %d && probe.idle()`, i+1))
		require.Equal(t, wantScores, eval[string](b, scores))
	}
	require.Equal(t, `{"3":[3,1]}`, eval[string](b, puzzles))
	b.importResults(file[:len(file)/2])
	b.until(`document.querySelector("#notice").textContent.includes("Nothing has changed")`)
	require.Equal(t, wantScores, eval[string](b, scores))

	won := func(id string, extraFields string) string {
		return `{"id":"` + id + `","game":"president","seats":["person","easy","easy","easy"],"names":[],"changed":3e12,"won":true,"clear":true,"points":4` + extraFields + `}`
	}
	b.importResults(`{"v":1,"type":"cardverse results","results":[` + won("a", "") + `,` + won("b", `,"undone":true`) + `]}`)
	b.until(scores + `.includes("Win streak: 1. Longest streak: 1. 1 win used Undo")`)
	require.False(t, eval[bool](b, `document.querySelector(".next") !== null`))
	b.importResults(`{"v":1,"type":"cardverse results","results":[` + won("c", "") + `,` + won("d", "") + `]}`)
	b.click("input[value=president]")
	b.until(`document.querySelector(".next")`)
	b.checkScreen("phone-en-light-z-scores")
	b.click(".next")
	require.True(t, eval[bool](b, `document.querySelector("input[value=normal]").checked`))
	b.importResults(file, `document.querySelector(".start").click();`) // starts a match during the import
	b.until(`document.querySelector(".me .turn")`)
}

// Removing a match after going out is a resignation only if another round follows.
func TestRemoveAfterGoingOut(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		language             string
		rounds               int
		label, notice, score string
	}{
		{"en", 1, "Finish this match", "your result is saved", "1 match, 1 won"},
		{"th", 1, "จบเกมนี้", "บันทึกผลของคุณแล้ว", "1 เกม ชนะ 1"},
		{"en", 2, "Resign", "You resigned", "1 match, 0 won"},
	} {
		name := fmt.Sprintf("%s-%d-rounds", c.language, c.rounds)
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			rules := president.Default(4)
			rules.Rounds = c.rounds
			b := open(t, display{width: 360, height: 640, language: c.language, theme: "light", reducedMotion: true, rounds: 1})
			b.awaitEngine()
			b.resumeAsSeat0(findRecordWithRules(t, rules, func(s president.State) bool {
				_, err := s.Next(president.Play(0, s.Hand(0)))
				return err == nil && s.Round() == 1 && s.Hand(0).Len() == 1 && s.Places().Len() == 0
			}))
			b.awaitTurn()
			eval[any](b, `probe.hold("run")`)
			b.click(".hand .can")
			b.click(".at-play")
			b.until(`probe.awaits("run")`)
			b.click(backButton)
			b.text(".kept")
			label := eval[string](b, `document.querySelector(".kept button:last-child").ariaLabel`)
			b.click(removeMatchButton)
			require.Contains(t, b.text("#notice p"), c.notice)
			require.Contains(t, b.text(".scores summary"), c.score)
			require.Equal(t, c.label, label)
			require.Empty(t, b.texts(".kept li"))
			b.checkScreen("removed-" + name)
			if c.rounds == 1 {
				b.click("#notice button")
				require.Equal(t, "1", b.text(".result.over .me td"))
			}
		})
	}
}

// TestExpectedPoints compares the client's reference scores with the points of the next level in seat 0.
func TestExpectedPoints(t *testing.T) {
	t.Parallel()
	for _, levels := range []struct{ next, opponent ai.Level }{{ai.Normal, ai.Easy}, {ai.Hard, ai.Normal}} {
		for players := 3; players <= president.MaxPlayers; players++ {
			rules := president.Default(players)
			mean, standardError := pointsInSeat0(t, rules, levels.next, levels.opponent)
			reference := expectedPoints(t, "president", rules.String(), players, levels.opponent)
			require.InDelta(t, mean, reference, 3*standardError, "%v against %v, %d players", levels.next, levels.opponent, players)
		}

		next, err := core7bot.Policy(levels.next)
		require.NoError(t, err)
		opponent, err := core7bot.Policy(levels.opponent)
		require.NoError(t, err)
		outcome, err := exploit.Meet(t.Context(), core7.Default(), next, opponent)
		require.NoError(t, err)
		gain, _ := outcome.Gain().Float64()
		for _, rules := range []string{"RGB", "RBG"} {
			require.InDelta(t, gain, expectedPoints(t, "core7", rules, 2, levels.opponent), 0.005, "%v, %s", levels.opponent, rules)
		}
	}
}

// A reference score applies only to the rules and level for which it was measured. Other matches use the mean of all seats.
func TestExpectedPoints_UnmeasuredRules(t *testing.T) {
	t.Parallel()
	const meanOfAllSeats = 2.5
	for _, rules := range []string{"4x2+last", "4x10+last", "4x1-last", "4x1+last,opener=3c", "4x1+last,reenter,exchange=one"} {
		require.Equal(t, meanOfAllSeats, expectedPoints(t, "president", rules, 4, ai.Easy), rules)
	}
	require.Equal(t, meanOfAllSeats, expectedPoints(t, "president", "4x1+last", 4, ai.Expert))
	require.Zero(t, expectedPoints(t, "core7", "RGB,fewergrays", 2, ai.Easy))

	// The setup form remembers the options for later rounds, which have no effect on a single round.
	require.Equal(t, expectedPoints(t, "president", "4x1+last", 4, ai.Easy), expectedPoints(t, "president", "4x1+seat0,exchange=none", 4, ai.Easy))
}

// expectedPoints returns the client's reference score for a match against bots of one level. The rules are in notation.
func expectedPoints(t *testing.T, game, rules string, players int, opponent ai.Level) float64 {
	result, err := json.Marshal(map[string]any{
		"game": game, "points": 1, "record": fmt.Sprintf("[Game \"%s/1\"]\n[Rules %q]\n", game, rules),
		"seats": append([]string{"person"}, slices.Repeat([]string{opponent.String()}, players-1)...),
	})
	require.NoError(t, err)
	printed := runScript(t, fmt.Sprintf(`import { sums } from "./results.ts"; console.log(String(sums([%s], %q)[0].points.expected));`, result, game))
	reference, err := strconv.ParseFloat(strings.TrimSpace(printed), 64)
	require.NoError(t, err)
	return reference
}

// pointsInSeat0 returns the mean points of a bot in seat 0 over seeded deals, and their standard error.
func pointsInSeat0(t *testing.T, rules president.Rules, level, opponent ai.Level) (mean, standardError float64) {
	const deals = 3000
	pick := rand.New(rand.NewPCG(1, 2)).IntN
	table := presidentbot.Table{Deal: func(s president.State) []president.Action { return s.Shuffled(pick) }}
	for _, level := range append([]ai.Level{level}, slices.Repeat([]ai.Level{opponent}, rules.Players-1)...) {
		bot, err := presidentbot.New(level, pick)
		require.NoError(t, err)
		table.Bots = append(table.Bots, bot)
	}
	var sum, squares float64
	for range deals {
		match, err := president.NewHost(rules)
		require.NoError(t, err)
		require.NoError(t, table.Play(t.Context(), match))
		points := float64(match.State().Points(0))
		sum += points
		squares += points * points
	}
	mean = sum / deals
	return mean, math.Sqrt((squares/deals - mean*mean) / deals)
}

// captureDownloads stores the last downloaded Blob in the global variable saved.
const captureDownloads = `URL.createObjectURL = (saved) => (globalThis.saved = saved, "data:,")`

// importResults selects a file of exported results, and then runs the statements without waiting for the import.
func (b *browser) importResults(text string, statements ...string) {
	b.Helper()
	eval[any](b, fmt.Sprintf(`(() => {
		const files = new DataTransfer(), input = document.querySelector(".scores input");
		files.items.add(new File([%q], "cardverse.json"));
		input.files = files.files;
		input.dispatchEvent(new Event("change"));
		%s
	})()`, text, strings.Join(statements, "")))
}

// A storedMatch is a row of the object store "playing" or "results".
type storedMatch struct {
	ID      string   `json:"id"`
	Seats   []string `json:"seats"`
	Seed    string   `json:"seed"`
	Record  string   `json:"record"`
	Changed int64    `json:"changed"`
	Undone  bool     `json:"undone"`
}

// storedRows returns an expression for the rows of an object store.
func storedRows(store string) string {
	return fmt.Sprintf(`new Promise((done) => {
		indexedDB.open("cardverse matches").onsuccess = ({ target: { result } }) => {
			result.transaction(%[1]q).objectStore(%[1]q).getAll().onsuccess = ({ target }) => { result.close(); done(target.result); };
		};
	})`, store)
}

// savedMatch waits for the player's turn and returns the current match from the database.
func (b *browser) savedMatch() storedMatch {
	b.Helper()
	b.awaitTurn()
	return eval[storedMatch](b, storedRows("playing")+`.then((all) => all.find(({ id }) => location.hash === "#match=" + id))`)
}
