package main

import (
	"encoding/base64"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/examples/match"
)

// checkEnd checks the end of a match whose analysis is delayed by probe.hold. No button may move when the analysis
// arrives, however many lines it takes, and the share link must contain the whole match.
func (b *browser) checkEnd() {
	b.Helper()
	ask[any](b, `void (globalThis.shared = new Promise((done) => (navigator.share = async ({ url }) => done(url))))`)
	positions := func() map[int64][]float64 {
		tops := map[int64][]float64{}
		for _, width := range []int64{320, 1280, b.look.width} {
			b.resize(width)
			tops[width] = ask[[]float64](b, `[...document.querySelectorAll(".result button:not(.turning *)")].map((button) => button.getBoundingClientRect().top + scrollY)`)
			require.Len(b, tops[width], 3)
		}
		return tops
	}
	const analyzing = `document.querySelector(".turning").textContent.endsWith("…")`
	b.until(`probe.awaits("hint") && ` + analyzing)
	before := positions()
	ask[any](b, `probe.release()`)
	b.until("!" + analyzing)
	require.Equal(b, before, positions(), "the analysis moved the buttons")
	ask[any](b, `document.querySelector(".turning").append(" more text".repeat(30))`)
	require.Equal(b, before, positions(), "a longer analysis would move the buttons")
	ask[any](b, `document.querySelector(".turning").lastChild.remove()`)
	b.shoot("end")
	b.click(".result .buttons button:nth-child(3)")
	_, text, found := strings.Cut(ask[string](b, `shared`), "/#record=2.")
	require.True(b, found)
	if len(text)%4 == 1 {
		text = strings.TrimSuffix(text, "A")
	}
	packed, err := base64.RawURLEncoding.DecodeString(text)
	require.NoError(b, err)
	replayed, err := match.Read(packed, match.Core7(), match.President())
	require.NoError(b, err)
	require.Equal(b, ask[[]storedMatch](b, stored("results"))[0].Record, replayed.Record().Notation())
	require.Zero(b, replayed.Pending(), "the shared match is not finished")
}

// followHint makes the move that Hint selects.
func (b *browser) followHint() {
	b.Helper()
	b.next()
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
			b.loaded()
			b.click("input[value=core7]")
			if level == "hard" { // one level also covers the option
				b.selectFewerGrays()
			}
			b.click("input[value=" + level + "]")
			b.click(".start")
			for b.next() != "over" {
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

			// The bot's opponent was a person.
			ask[any](b, `{ const seat = document.querySelector(".controls select"); seat.value = 1; seat.dispatchEvent(new Event("change")); }`)
			b.settle()
			require.Contains(t, b.text(".analysis"), "assumes a Beginner")
		})
	}
}

// President's values are sampled. Every screen must repeat Hint's sample, even after an undo has changed the match's seed.
func TestAnalysis_PresidentHints(t *testing.T) {
	t.Parallel()
	b := open(t, phone, listen)
	takeEstimates := func() []string {
		return ask[[]string](b, `crossed.splice(0).filter(({ answer }) => answer?.type === "hint").map(({ answer }) => JSON.stringify(answer))`)
	}
	b.loaded()
	b.click(".start")
	b.playCard()
	b.click(".at-undo")
	for b.next() != "over" {
		b.followHint()
	}
	require.Equal(t, "You made no big mistakes.", b.verdict())
	live := takeEstimates() // of Hint and the final screen
	require.NotEmpty(t, live)
	b.reload()
	require.Equal(t, "You made no big mistakes.", b.verdict())
	require.Subset(t, takeEstimates(), live)
	b.click(reviewButton)
	require.NotContains(t, b.analyze(), "assumes")
	require.Subset(t, takeEstimates(), live)
	require.Empty(t, b.texts(".decision b"))
}

// A blunder is named, and the replay states when it assumes Easy.
func TestAnalysis_Opponent(t *testing.T) {
	t.Parallel()
	record := sevenTies(core7.Red)
	b := open(t, phone)
	b.loaded()
	openResult := func(level string, record core7.Record) {
		b.importResults(fmt.Sprintf(`{"v": 1, "type": "cardverse results", "results": [{"id": %[1]q, "game": "core7",
			"seats": ["person", %[1]q], "names": ["Ann", "Ben"], "changed": 1, "won": false, "record": %q}]}`, level, record.Notation()))
		b.until(stored("results") + `.then((all) => all.some(({ id }) => id === "` + level + `"))`)
		b.settle()
		b.visit("match=" + level)
	}
	openResult("easy", record)
	require.Contains(t, b.verdict(), "Your biggest mistake: 7")
	b.screenshot("analysis-blunder")
	b.click("#bar button")
	b.text(".start")

	// With the gray kept until round 6, Ann still has a choice after more reds than Normal ever brings.
	lateGray := sevenTies(core7.Gray)
	lateGray.Actions[2], lateGray.Actions[12] = lateGray.Actions[12], lateGray.Actions[2]
	openResult("normal", lateGray)
	b.click(reviewButton)
	require.Contains(t, b.analyze(), "no longer fit that level")

	data, err := record.MarshalBinary()
	require.NoError(t, err)
	for language, want := range map[string]string{"en": "assumes a Beginner", "th": "สมมติว่าเป็นมือใหม่"} {
		l := phone
		l.language = language
		link := newProfile(t, l, *seed).tab("/#record=2." + base64.RawURLEncoding.EncodeToString(data))
		require.Contains(t, link.text(".analysis"), want)
		link.shoot("analysis-link-" + language)
	}
}
