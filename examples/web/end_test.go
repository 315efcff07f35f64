package main

import (
	"encoding/base64"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/examples/match"
	"github.com/cardverse/rules/president"
)

// checkEnd checks the end of a match whose analysis is delayed by probe.hold. No button may move when the analysis
// arrives, however many lines it takes, and the share link must contain the whole match.
func (b *browser) checkEnd() {
	b.Helper()
	eval[any](b, `void (globalThis.shared = new Promise((done) => (navigator.share = async ({ url }) => done(url))))`)
	positions := func() map[int64][]float64 {
		tops := map[int64][]float64{}
		for _, width := range []int64{320, 1280, b.display.width} {
			b.resize(width)
			tops[width] = eval[[]float64](b, `[...document.querySelectorAll(".result button:not(.turning *)")].map((button) => button.getBoundingClientRect().top + scrollY)`)
			require.Len(b, tops[width], 3)
		}
		return tops
	}
	const analyzing = `document.querySelector(".turning").textContent.endsWith("…")`
	b.until(`probe.awaits("hint") && ` + analyzing)
	before := positions()
	eval[any](b, `probe.release()`)
	b.until("!" + analyzing)
	require.Equal(b, before, positions(), "the analysis moved the buttons")
	eval[any](b, `document.querySelector(".turning").append(" more text".repeat(30))`)
	require.Equal(b, before, positions(), "a longer analysis would move the buttons")
	eval[any](b, `document.querySelector(".turning").lastChild.remove()`)
	b.checkScreen("end")
	b.click(shareResultButton)
	_, text, found := strings.Cut(eval[string](b, `shared`), "/#record=2.")
	require.True(b, found)
	if len(text)%4 == 1 { // the client appends "A" to a final - or _, which chat programs would drop
		text = strings.TrimSuffix(text, "A")
	}
	packed, err := base64.RawURLEncoding.DecodeString(text)
	require.NoError(b, err)
	replayed, err := match.Read(packed, match.Core7(), match.President())
	require.NoError(b, err)
	require.Equal(b, eval[[]storedMatch](b, storedRows("results"))[0].Record, replayed.Record().Notation())
	require.Zero(b, replayed.Pending(), "the shared match is not finished")
}

// followHint makes the move that Hint selects.
func (b *browser) followHint() {
	b.Helper()
	b.awaitTurn()
	b.click(".at-hint")
	b.text(".hints:not(.guide)")
	b.click(".mine .buttons .main")
}

// verdict waits for the final screen's analysis and returns it.
func (b *browser) verdict() string {
	b.Helper()
	b.until(`document.querySelector(".turning")?.textContent.endsWith("…") === false`)
	return b.text(".turning")
}

// analyze runs the replay's analysis to its end, and returns its explanation and summary.
func (b *browser) analyze() string {
	b.Helper()
	b.click(".analysis button")
	b.settle()
	require.NotEmpty(b, b.texts(".decision"))
	return b.text(".analysis")
}

const reviewButton = ".result .buttons button:nth-child(2)"

var levelNames = map[string]string{"easy": "Beginner", "normal": "Casual", "hard": "Skilled", "expert": "Master"}

// No screen calls a hinted move of CORE7 a mistake.
func TestAnalysis_Core7Hints(t *testing.T) {
	t.Parallel()
	for level, name := range levelNames {
		t.Run(level, func(t *testing.T) {
			t.Parallel()
			b := open(t, phone)
			b.awaitEngine()
			b.click("input[value=core7]")
			if level == "hard" { // one level is also tested with FewerGrays
				b.selectFewerGrays()
			}
			b.click("input[value=" + level + "]")
			b.click(".start")
			for b.awaitTurn() != "over" {
				b.followHint()
			}
			require.Equal(t, "You made no big mistakes.", b.verdict())
			b.reload()
			require.Equal(t, "You made no big mistakes.", b.verdict())
			b.click(reviewButton)
			text := b.analyze()
			require.Contains(t, text, "against a "+name)
			require.Contains(t, text, "Average loss per move: 0.00")
			require.NotContains(t, text, "assumes")
			require.Empty(t, b.texts(".decision b"))
			b.screenshot("analysis-" + level)

			// From the bot's seat, the opponent is a person of unknown level, so the analysis assumes a Beginner.
			eval[any](b, `{ const seat = document.querySelector(".controls select"); seat.value = 1; seat.dispatchEvent(new Event("change")); }`)
			b.settle()
			require.Contains(t, b.text(".analysis"), "assumes a Beginner")
		})
	}
}

// In President, expected values are estimated by sampling. Every screen must show the same estimates as Hint, even after
// an undo has changed the match's seed.
func TestAnalysis_PresidentHints(t *testing.T) {
	t.Parallel()
	b := open(t, phone, recordWorkerMessages)
	takeEstimates := func() []string {
		return eval[[]string](b, `workerMessages.splice(0).filter(({ answer }) => answer?.type === "hint").map(({ answer }) => JSON.stringify(answer))`)
	}
	b.awaitEngine()
	b.click(".start")
	b.playCard()
	b.click(".at-undo")
	for b.awaitTurn() != "over" {
		b.followHint()
	}
	require.Equal(t, "You made no big mistakes.", b.verdict())
	live := takeEstimates() // the estimates made for Hint and for the final screen
	require.NotEmpty(t, live)
	b.reload()
	require.Equal(t, "You made no big mistakes.", b.verdict())
	require.Subset(t, takeEstimates(), live)
	b.click(reviewButton)
	require.NotContains(t, b.analyze(), "assumes")
	require.Subset(t, takeEstimates(), live)
	require.Empty(t, b.texts(".decision b"))
}

// openResult stores a finished match of CORE7 against a bot of the level, and goes from the home page to its final screen.
func (b *browser) openResult(level string, record core7.Record) {
	b.Helper()
	b.importResults(fmt.Sprintf(`{"v": 1, "type": "cardverse results", "results": [{"id": %[1]q, "game": "core7",
		"seats": ["person", %[1]q], "names": ["Ann", "Ben"], "changed": 1, "won": false, "record": %q}]}`, level, record.Notation()))
	b.until(storedRows("results") + `.then((all) => all.some(({ id }) => id === "` + level + `"))`)
	b.settle()
	b.visit("match=" + level)
}

// The result names the biggest mistake, and the replay states when its analysis assumes an Easy opponent.
func TestAnalysis_Opponent(t *testing.T) {
	t.Parallel()
	record := sevenTies(core7.Red)
	b := open(t, phone)
	b.awaitEngine()
	b.openResult("easy", record)
	require.Contains(t, b.verdict(), "Your biggest mistake: 7")
	b.screenshot("analysis-blunder")
	b.click(backButton)
	b.text(".start")

	// With the gray kept until round 6, Ann still has a choice after more reds than Normal ever chooses.
	lateGray := sevenTies(core7.Gray)
	lateGray.Actions[2], lateGray.Actions[12] = lateGray.Actions[12], lateGray.Actions[2]
	b.openResult("normal", lateGray)
	b.click(reviewButton)
	require.Contains(t, b.analyze(), "no longer fit that level")

	data, err := record.MarshalBinary()
	require.NoError(t, err)
	for language, want := range map[string]string{"en": "assumes a Beginner", "th": "สมมติว่าเป็นมือใหม่"} {
		d := phone
		d.language = language
		link := newProfile(t, d, *seed).tab("/#record=2." + base64.RawURLEncoding.EncodeToString(data))
		require.Contains(t, link.text(".analysis"), want)
		link.checkScreen("analysis-link-" + language)
	}
}

// onPhones runs a test in both languages, on a small and a large phone.
func onPhones(t *testing.T, test func(b *browser, name string)) {
	t.Parallel()
	for _, language := range []string{"en", "th"} {
		for _, size := range [][2]int64{{360, 640}, {390, 844}} {
			name := fmt.Sprintf("%s-%dx%d", language, size[0], size[1])
			t.Run(name, func(t *testing.T) {
				t.Parallel()
				d := phone
				d.language = language
				d.width = size[0]
				d.height = size[1]
				b := open(t, d, recordWorkerMessages)
				b.awaitEngine()
				test(b, name)
			})
		}
	}
}

// core7Match returns the record of a match in which the seats play their cards in the given order, written as in "RRGGBBX".
// The loser of a round discards its next card.
func core7Match(t *testing.T, rules core7.Rules, orders ...string) core7.Record {
	colors := map[rune]core7.Color{'R': core7.Red, 'G': core7.Green, 'B': core7.Blue, 'X': core7.Gray}
	record := core7.Record{Tags: core7.Tags{Players: []string{"Ann", "Ben"}, Finished: true}, Rules: rules}
	state, err := core7.New(rules)
	require.NoError(t, err)
	var hands [core7.NumSeats][]core7.Color
	for seat, order := range orders {
		for _, letter := range order {
			hands[seat] = append(hands[seat], colors[letter])
		}
	}
	next := func(seat cards.Seat) core7.Action {
		if state.Phase() == core7.Choosing {
			return core7.Choose(seat, core7.HandOf(hands[seat]...))
		}
		color := hands[seat][0]
		hands[seat] = hands[seat][1:]
		if state.Phase() == core7.Discarding {
			return core7.Discard(seat, color)
		}
		return core7.Lock(seat, color)
	}
	for state.Phase() != core7.Over {
		action := next(state.Pending().First())
		record.Actions = append(record.Actions, action)
		state, err = state.Next(action)
		require.NoError(t, err)
	}
	return record
}

// "Show me" opens the replay with the mistake and the better move on screen, and needs no second analysis.
func TestAnalysis_ShowMe(t *testing.T) {
	moves := regexp.MustCompile(`^.*?: (.*?)(?:\. A better move:| น่าจะเลือก) (.*?)\.?$`)
	onPhones(t, func(b *browser, name string) {
		const current = ".decision[aria-current]"
		showMe := func(game string) {
			b.verdict()
			named := moves.FindStringSubmatch(b.text(".turning span"))
			hints := eval[int](b, `probe.sent.hint`)
			b.click(showMistakeButton)
			b.text(".dock")
			b.settle()
			require.Equal(b, []string{named[1]}, b.texts(current+" span"))
			require.Contains(b, b.text(current+" small"), named[2])
			require.Equal(b, hints, eval[int](b, `probe.sent.hint`))
			b.requireVisible(current)
			edges := eval[[2]float64](b, `(({ left, right }) => [left, innerWidth - right])(document.querySelector("`+current+`").getBoundingClientRect())`)
			require.GreaterOrEqual(b, min(edges[0], edges[1]), 0.0, "the decision is cut off at the side")
			b.screenshot("show-me-" + game + "-" + name) // taken first, because resizing scrolls the list
			b.resize(160)
			require.LessOrEqual(b, eval[int](b, `document.querySelector("`+current+`").offsetWidth`), 160, "the decision does not wrap")
			b.requireFits("show-me-" + game)
		}
		b.openResult("easy", sevenTies(core7.Red))
		showMe("core7")

		// Another seat has its own decisions.
		eval[any](b, `{ const seat = document.querySelector(".controls select"); seat.value = 1; seat.dispatchEvent(new Event("change")); }`)
		b.settle()
		require.Empty(b, b.texts(".decision"))

		// The record's random moves include a mistake, in a list that is wider than the screen.
		b.click(backButton)
		b.resumeAsSeat0(findRecordWithRules(b.T, president.Default(4), func(s president.State) bool { return s.Turn() == 0 && s.Hand(0).Len() <= 3 }))
		b.finish()
		showMe("president")
	})
}

// Only a move that costs nothing is called the best.
func TestAnalysis_Labels(t *testing.T) {
	labels := map[string]struct{ best, almost, better string }{"en": {"best", "almost best", "better: "}, "th": {"ดีที่สุด", "เกือบดีที่สุด", "ดีกว่า: "}}
	onPhones(t, func(b *browser, name string) {
		record := core7Match(b.T, core7.Rules{}, "RGBRGXB", "RGBRGXB")
		b.openResult("easy", record)
		b.verdict()
		b.click(reviewButton)
		eval[any](b, `void (workerMessages.length = 0)`)
		b.analyze()
		// Collect each hint as a map from color to expected value. Omit the first decision, which chooses the hand.
		hints := eval[[]map[string]float64](b, `workerMessages.filter(({ answer }) => answer?.type === "hint" && answer.choices.length > 1).slice(1)
			.map(({ answer }) => Object.fromEntries(answer.choices.map(({ action, worth }) => [action.color, worth])))`)
		shown, want := b.texts(".decision small")[1:], labels[b.display.language]
		require.Len(b, shown, len(hints))
		for i, played := range []string{"red", "green", "blue", "red", "green", "gray"} {
			switch cost := slices.Max(slices.Collect(maps.Values(hints[i]))) - hints[i][played]; {
			case cost == 0:
				require.Equal(b, want.best, shown[i])
			case cost <= 0.05:
				require.Equal(b, want.almost, shown[i], "a cost of %v", cost)
			default:
				require.True(b, strings.HasPrefix(shown[i], want.better), "%q at a cost of %v", shown[i], cost)
			}
		}
		require.Subset(b, shown, []string{want.best, want.almost}, "the match must cover both labels")
		b.click(fmt.Sprintf(".decisions li:nth-child(%d) button", slices.Index(shown, want.almost)+2))
		b.settle()
		b.screenshot("labels-" + name)
		b.requireFits("labels")
	})
}

// The text between the last two cards states what decided the match, unless winning that round did.
func TestLastRound(t *testing.T) {
	endings := []struct {
		name       string
		fewerGrays bool
		ann, ben   string
		en, th     string
	}{
		{"final-gray", false, "RGBRGBX", "RGBRGBR", "tie|Ben wins the match by Final Gray", "เสมอ|Ben ชนะเกมด้วยกฎ Final Gray"},
		{"three-wins", false, "RRRRRRR", "GGGGGGG", "Ann wins|red beats green", "Ann ชนะ|สีแดงชนะสีเขียว"},
		{"final-round", false, "RRRRRRR", "RRRRRRG", "Ann wins|red beats green", "Ann ชนะ|สีแดงชนะสีเขียว"},
		{"cards-left-tie", false, "RRRRRRR", "GRRRRRR", "tie|Ann wins the match by having cards left", "เสมอ|Ann ชนะเกมเพราะยังมีการ์ดเหลือ"},
		{"cards-left-won", false, "RRRRRRR", "RRRRRGR", "Ann wins the round|Ann wins the match by having cards left", "Ann ชนะรอบนี้|Ann ชนะเกมเพราะยังมีการ์ดเหลือ"},
		{"cards-left-lost", false, "RRRRRRR", "GGGGRRB", "Ben wins the round|Ann wins the match by having cards left", "Ben ชนะรอบนี้|Ann ชนะเกมเพราะยังมีการ์ดเหลือ"},
		{"earlier-round", true, "RRRRRRR", "GRBRRRR", "tie|Ben wins the match by winning round 2", "เสมอ|Ben ชนะเกมเพราะชนะรอบที่ 2"},
		{"fewer-grays", true, "XRRRRRR", "RRRRRRR", "tie|Ben wins the match with fewer grays", "เสมอ|Ben ชนะเกมเพราะเลือกสีเทาน้อยกว่า"},
		{"draw", false, "XRRRRRR", "RRRRRRR", "tie|Seven ties: the match is a draw", "เสมอ|เสมอทุกรอบ เกมจึงเสมอ"},
	}
	onPhones(t, func(b *browser, name string) {
		versus := func() string {
			b.text(".versus")
			b.settle()
			return eval[string](b, `[...document.querySelector(".versus").childNodes].map((node) => node.textContent).join("|")`)
		}
		for i, ending := range endings {
			if i > 0 && b.display.width == phone.width { // the small phone covers the other endings
				break
			}
			want := map[string]string{"en": ending.en, "th": ending.th}[b.display.language]
			record := core7Match(b.T, core7.Rules{FewerGrays: ending.fewerGrays}, ending.ann, ending.ben)
			if i == 0 { // the final screen draws the same table
				b.openResult("easy", record)
				require.Equal(b, want, versus())
				b.checkScreen("last-round-end-" + name)
			}
			data, err := record.MarshalBinary()
			require.NoError(b, err)
			b.visit("record=2." + base64.RawURLEncoding.EncodeToString(data))
			b.text(".dock")
			b.key(kb.End)
			require.Equal(b, want, versus(), ending.name)
			b.checkScreen("last-round-" + ending.name + "-" + name)
			b.key(kb.ArrowLeft)
			require.NotRegexp(b, "match|เกม", versus(), ending.name)
		}
	})
}

// CORE7's review labels discards as such, shows the hand in full color, and has a spectator's cards below their names.
func TestReview_Core7(t *testing.T) {
	texts := map[string]struct{ verdict, seatState string }{
		"en": {"Your biggest mistake: discarding red. A better move: discarding gray.", "to discard"},
		"th": {"จังหวะที่พลาดที่สุด: ทิ้งสีแดง น่าจะเลือก ทิ้งสีเทา", "ต้องทิ้งการ์ด"},
	}
	onPhones(t, func(b *browser, name string) {
		want := texts[b.display.language]
		b.openResult("easy", core7Match(b.T, core7.Rules{}, "XXRGBRX", "XXGRGGR"))
		require.Contains(b, b.verdict(), want.verdict)
		b.checkScreen("discard-end-" + name)
		b.click(showMistakeButton)
		b.text(".dock")
		b.settle()
		require.Equal(b, want.seatState, strings.TrimSpace(b.text("#seat-0 .state")))
		require.Equal(b, []string{"1", "1"}, eval[[]string](b, `[...document.querySelectorAll(".hand .card")].map((card) => getComputedStyle(card).opacity)`))
		require.True(b, eval[bool](b, `document.querySelector(".decision[aria-current]").getBoundingClientRect().right <= innerWidth`))
		b.screenshot("discard-replay-" + name)

		eval[any](b, `{ const seat = document.querySelector(".controls select"); seat.value = -1; seat.dispatchEvent(new Event("change")); }`)
		b.settle()
		require.Equal(b, []string{"Ann", "Ben"}, b.texts(".spot .by"))
		require.Contains(b, b.texts(".seats .name")[0], "Ann")
		b.checkScreen("spectator-" + name)
	})
}

// In the last round, the best move for the match can earn fewer points than another. The hint still lists it first.
func TestHint_ListStartsWithSelection(t *testing.T) {
	t.Parallel()
	const lowerFirstHint = `globalThis.Worker = class extends Worker {
		constructor(...args) {
			super(...args);
			this.addEventListener("message", ({ data: { answer } }) => answer?.type === "hint" && (answer.choices[0].worth = 0.5));
		}
	}`
	b := open(t, phone, lowerFirstHint)
	b.awaitEngine()
	b.click(".start")
	b.awaitTurn()
	b.click(".at-hint")
	require.Equal(t, "0.50", b.text(".hints li b"))
	require.Len(t, b.texts(".hints li"), 3)
	require.Equal(t, "Play "+b.text(".hints li span"), eval[string](b, `document.querySelector(".at-play").ariaLabel`))
}
