package main

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/president"
)

// TestLayout checks that the hand panel covers neither the table, a result nor the log, and that the tip and the rule
// summary agree with the table.
func TestLayout(t *testing.T) {
	t.Parallel()
	rules := president.Default(6)
	rules.Rounds = 2
	rules.Opener = president.OpenerThree
	rules.Leader = president.LeaderPresident
	lastCard := func(round int, next president.Phase) president.Record {
		return findRecordWithRules(t, rules, func(s president.State) bool {
			if s.Round() != round || s.Turn() != 0 || s.Hand(0).Len() != 1 {
				return false
			}
			end, err := s.Next(president.Play(0, s.Hand(0)))
			return err == nil && end.Phase() == next
		})
	}
	endsRound, endsMatch := lastCard(1, president.Dealing), lastCard(2, president.Over)
	// The player got cards in the exchange, and none of them beats the set on the table.
	afterExchange := findRecordWithRules(t, rules, func(s president.State) bool {
		top, _ := s.Top()
		return s.Round() == 2 && s.Turn() == 0 && s.Role(0) == president.Ass && s.Shown(0).Len() == 0 &&
			top.Len() == 1 && top.Lowest().Rank() == cards.Two && !s.Reversed()
	})
	for _, d := range []display{
		{width: 1280, height: 800, language: "en", theme: "light", reducedMotion: true, rounds: 1},
		{width: 1366, height: 650, language: "th", theme: "dark", reducedMotion: true, rounds: 1},
		{width: 1366, height: 768, language: "en", theme: "light", reducedMotion: true, rounds: 1},
		{width: 390, height: 844, language: "th", theme: "light", reducedMotion: true, rounds: 1},
		{width: 360, height: 740, language: "en", theme: "dark", reducedMotion: true, rounds: 1},
		shortPhone,
	} {
		name := fmt.Sprintf("%dx%d-%s", d.width, d.height, d.language)
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			b := open(t, d)
			b.awaitEngine()
			check := func(screen string, selectors ...string) {
				t.Helper()
				b.screenshot(name + "-" + screen)
				require.Empty(t, eval[[]string](b, underHand), screen)
				if d.width > 960 {
					b.requireVisible(append(selectors, lastLogLine)...)
				}
			}
			opener, leader := "3♣", map[string]string{"en": "the President leads", "th": "ประธานเปิดรอบ"}[d.language]

			b.resumeAsSeat0(afterExchange)
			b.text(".guide[data-topic=given]")
			require.Len(t, b.texts(".hand .got.cannot"), 2) // received cards that cannot be played
			require.Equal(t, b.texts(".hand .got"), eval[[]string](b, blueCards))
			require.NotContains(t, b.text(".middle"), opener)
			require.Contains(t, b.text(".middle"), leader)
			require.Regexp(t, `^Maximiliana .*[♣♦♥♠] .*[♣♦♥♠]`, strings.Join(b.texts(".gave"), ""))
			b.screenshot(name + "-given-tip")
			b.requireVisible(".gave", ".guide", lastLogLine)
			if d.width < 960 {
				b.requireVisible(".pile .set:last-of-type")
			}
			b.click(".guide button")
			check("given", ".pile .set:last-of-type", ".hand .card")

			b.resumeAsSeat0(endsRound)
			require.Contains(t, b.text(".middle"), opener)
			require.NotContains(t, b.text(".middle"), leader)
			b.playUntil(`document.querySelector(".result")`)
			check("round", ".result")

			b.resumeAsSeat0(endsMatch)
			b.finish()
			check("end", ".result")
		})
	}
}

// windowSizes are common browser windows, and tight ones near the style sheet's breakpoints.
var windowSizes = [][2]int64{
	{1366, 650}, {1366, 768}, {1280, 600}, {1280, 720}, {1280, 800}, {1536, 730}, {1440, 900}, {1920, 950}, {961, 600}, {961, 768},
	{390, 664}, {360, 640}, {390, 673}, {360, 740}, {390, 769}, {390, 833}, {390, 844}, {412, 897}, {768, 1024},
}

// TestLayout_Core7 checks that the whole table is visible without scrolling, and that gray is explained while a hand is chosen.
func TestLayout_Core7(t *testing.T) {
	t.Parallel()
	for language, gray := range map[string]string{"en": "Gray ties", "th": "สีเทารอบนั้นเสมอ"} {
		for variant, rules := range map[string]core7.Rules{"default": {}, "fewergrays": {FewerGrays: true}} {
			t.Run(language+"-"+variant, func(t *testing.T) {
				t.Parallel()
				d := desktop
				d.language = language
				b := open(t, d)
				b.awaitEngine()
				resume := func(actions []core7.Action) {
					record := core7.Record{Tags: core7.Tags{Players: longNames[:core7.NumSeats]}, Rules: rules, Actions: actions}
					b.resumeStored("core7", record.Tags.Players, record.Notation())
					b.awaitTurn()
				}
				check := func(screen, selector string) {
					b.visibleInWindows(windowSizes, "core7-"+language+"-"+variant+"-"+screen, selector)
				}
				const table = ".cycle, .duel, .rounds td, .hand .card"

				resume(nil)
				b.text(".guide")
				require.Contains(t, b.text(".middle .quiet"), gray)
				check("choosing", ".cycle, .middle .quiet, .guide, .hand .card")

				resume(bothDiscard())
				b.text(".guide")
				check("tip", table)
				b.click(".guide button")
				check("discards", table)

				ties := sevenTies(core7.Gray).Actions
				resume(ties[:len(ties)-core7.NumSeats])
				check("last-round", table)

				b.finish()
				b.until(`!document.querySelector(".turning").textContent.endsWith("…")`) // wait for the analysis, which can make the result taller
				require.Len(t, b.texts(".rounds td"), core7.NumSeats*core7.HandSize)
				check("end", ".result, .rounds td")
			})
		}
	}
}

// TestCore7Hand checks the hand where it cannot be played: while the opponent chooses, in History and in the review.
func TestCore7Hand(t *testing.T) {
	const sizes = `[...document.querySelectorAll(".hand .card")].map((card) => card.offsetWidth + "x" + card.offsetHeight)`
	const focusCard = `document.querySelector(".hand .card").focus()`
	onPhones(t, func(b *browser, name string) {
		// The bot is held back, like a slow person online. Its pending request blocks the screen, so the match is reopened.
		eval[any](b, `probe.hold("run")`)
		b.click("input[value=core7]")
		b.click(".start")
		b.until(`probe.awaits("run")`)
		for _, color := range []string{"red", "red", "green", "green", "blue", "blue", "gray"} {
			b.click(".stock [data-card=" + color + "]")
		}
		b.click(".at-play")
		b.until(`probe.sent.act === 1 && !probe.awaits("act")`)
		b.click(backButton)
		b.click(resumeMatchButton)
		b.text(".hand.choosing > .card")
		b.checkScreen("ready-" + name)
		assert.Contains(b, b.text(".at-play"), "7/7")
		waiting := eval[[]string](b, sizes)
		eval[any](b, `probe.release()`)
		b.awaitTurn()
		playable := eval[[]string](b, sizes)
		assert.Equal(b, playable, waiting, "while the opponent chooses")

		b.act()
		b.click(".at-back")
		assert.Equal(b, "1", eval[string](b, `getComputedStyle(document.querySelector(".hand .card:not(.up)")).opacity`), "History dims the hand")
		// ".looking p" is the step counter of History.
		step := b.text(".looking p")
		eval[any](b, focusCard)
		b.key(kb.ArrowLeft)
		assert.NotEqual(b, step, b.text(".looking p"), "← on a card")
		b.key(kb.ArrowRight)
		assert.Equal(b, step, b.text(".looking p"), "→ on a card")
		assert.Equal(b, 1, eval[int](b, `{
			const counter = document.querySelector(".looking p"), text = new Range();
			counter.textContent = "888/888";
			text.selectNodeContents(counter);
			text.getClientRects().length;
		}`), "lines of the counter")
		b.checkScreen("history-" + name)

		b.click(backButton)
		b.text(".scores")
		b.openResult("easy", core7Match(b.T, core7.Rules{}, "XXRGBRX", "XXGRGGR"))
		b.click(".result .buttons button:not(.main)") // opens the replay
		b.text(".dock")
		b.key(kb.ArrowRight)
		b.text(".hand.choosing > .card")
		assert.Equal(b, playable, eval[[]string](b, sizes), "in step 1 of the review")
		b.checkScreen("review-" + name)
		eval[any](b, focusCard)
		b.key(kb.ArrowRight)
		b.settle()
		assert.Len(b, b.texts(".hand.locking"), 1, "→ on a card in the review")
	})
}

// bothDiscard returns the actions of two rounds in which each seat loses once and discards.
func bothDiscard() []core7.Action {
	red, green := core7.Red, core7.Green
	hand := core7.HandOf(red, red, red, green, green, core7.Blue, core7.Gray)
	return []core7.Action{
		core7.Choose(0, hand), core7.Choose(1, hand),
		core7.Lock(0, red), core7.Lock(1, green), core7.Discard(1, red),
		core7.Lock(0, green), core7.Lock(1, red), core7.Discard(0, red),
	}
}

// visibleInWindows checks that, at each window size, the matching elements are visible and the table does not scroll.
func (b *browser) visibleInWindows(sizes [][2]int64, screen, selector string) {
	b.Helper()
	const overflow = `(({ scrollHeight, clientHeight }) => scrollHeight - clientHeight)(document.querySelector(".middle"))`
	for _, size := range sizes {
		name := fmt.Sprintf("%dx%d-%s", size[0], size[1], screen)
		b.display.width, b.display.height = size[0], size[1]
		b.resize(b.display.width)
		assert.Empty(b, b.hiddenTexts(selector), "%s: hidden elements", name)
		assert.Zero(b, eval[int](b, overflow), "%s: overflow in pixels", name)
		b.screenshot(name)
	}
}

// underHand lists the parts of the table that the hand panel overlaps, with the page scrolled to the top.
const underHand = `(() => {
	scrollTo(0, 0);
	const { top, height } = document.querySelector(".mine").getBoundingClientRect();
	return [".middle", ".story"].filter((part) => height > 0 && document.querySelector(part).getBoundingClientRect().bottom > top + 1);
})()`

// blueCards lists the cards of the hand that are clearly blue.
const blueCards = `[...document.querySelectorAll(".hand .card")].filter((card) => {
	const canvas = new OffscreenCanvas(1, 1).getContext("2d");
	canvas.fillStyle = getComputedStyle(card.querySelector(".paper")).fill;
	canvas.fillRect(0, 0, 1, 1);
	const [red, , blue] = canvas.getImageData(0, 0, 1, 1).data;
	return blue > red + 30;
}).map((card) => card.textContent)`

// Two rows of seats and a long list of house rules leave the least room for the pile.
func TestLayout_CrowdedTable(t *testing.T) {
	t.Parallel()
	b := open(t, phone)
	b.awaitEngine()
	for _, players := range []int{6, 5} {
		rules, err := president.ParseRules(fmt.Sprintf("%dx3+last,opener=3c,reenter,equal=skips,enders=8,penalty", players))
		require.NoError(t, err)
		b.resumeAsSeat0(findRecordWithRules(t, rules, func(s president.State) bool {
			top, _ := s.Top()
			return s.Round() == 1 && s.Turn() == 0 && top.Len() > 1 && s.Hand(0).Len() > 7
		}))
		b.click(".guide button")
		for _, size := range [][2]int64{{450, 715}, {375, 667}, {390, 715}, {430, 769}} {
			name := fmt.Sprintf("%dx%d-crowded-%d", size[0], size[1], players)
			b.display.width, b.display.height = size[0], size[1]
			b.resize(b.display.width)
			assert.Empty(t, b.hiddenTexts(".pile .set:last-of-type :is(.face, .by)"), name)
			b.screenshot(name)
		}
	}
}

// In a window of medium width, cards are large only where two rows of them leave room for the pile.
func TestLayout_LargeCards(t *testing.T) {
	t.Parallel()
	b := open(t, phone)
	b.awaitEngine()
	b.resumeAsSeat0(findRecordWithRules(t, president.Default(4), func(s president.State) bool {
		top, _ := s.Top()
		return s.Turn() == 0 && top.Len() > 0 && s.Hand(0).Len() > 10
	}))
	sizes := [][2]int64{{900, 700}, {768, 730}, {900, 800}, {900, 864}, {768, 1024}}
	const table = ".pile .set:last-of-type :is(.face, .by), .hand .card"
	b.text(".guide")
	b.visibleInWindows(sizes, "large-cards-tip", table)
	b.click(".guide button")
	b.visibleInWindows(sizes, "large-cards", table)
}
