package main

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// TestScreens checks that every screen fits, in both languages and themes. With -screenshots it also writes them.
func TestScreens(t *testing.T) {
	t.Parallel()
	for name, d := range map[string]display{
		"phone-en-light":   {width: 390, height: 844, language: "en", theme: "light", reducedMotion: true, rounds: 1},
		"phone-th-dark":    {width: 360, height: 740, language: "th", theme: "dark", reducedMotion: true, rounds: 1},
		"desktop-en-dark":  {width: 1280, height: 800, language: "en", theme: "dark", reducedMotion: true, rounds: 1},
		"desktop-th-light": {width: 1280, height: 800, language: "th", theme: "light", reducedMotion: true, rounds: 1},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			b := open(t, d)
			letter := 'a' // sorts the screenshots in the order taken
			check := func(screen string) {
				b.checkScreen(name + "-" + string(letter) + "-" + screen)
				letter++
			}
			b.awaitEngine()
			check("home")
			require.Equal(t, 1, eval[int](b, `{ const text = new Range(); text.selectNodeContents(document.querySelector(".offer b")); text.getClientRects().length }`), "the puzzle's title wraps")
			b.click("[aria-keyshortcuts='?']")
			b.text("dialog .rules")
			check("rules")
			b.click(closeDialogButton)
			b.click(settingsButton)
			check("settings")
			b.click(closeDialogButton)
			b.click(".open summary")
			b.do(chromedp.SendKeys("textarea", "1. e4 e5"))
			b.click(".open [type=submit]")
			b.until(`document.querySelector("#notice button")`)
			check("open")
			b.click("#notice button")
			b.click(".open summary")
			b.click("summary")
			check("options")
			b.click(".start")
			b.until(`document.querySelector(".me .turn")`)
			check("lead")
			b.requireVisible(".guide", lastLogLine)
			b.playUntil(`document.querySelector(".pile .set") && document.querySelector(".hand .cannot")`)
			check("follow")
			b.click(".hand .cannot")
			b.until(`document.querySelector(".prompt.why")`)
			check("why")
			b.click("[aria-keyshortcuts=H]")
			b.until(`document.querySelector(".hints:not(.guide)")`)
			check("hint")
			b.click("[aria-keyshortcuts=B]")
			check("back")
			b.click("[aria-keyshortcuts=B]")
			b.finish()
			check("result")
			b.click(".result button:not(.main)") // opens the replay
			b.until(`document.querySelector(".controls")`)
			eval[any](b, `(document.querySelector(".controls input").value = 12, document.querySelector(".controls input").dispatchEvent(new Event("input")))`)
			b.click(".analysis button")
			b.until(`document.querySelectorAll(".decision").length > 3`)
			check("replay")
			b.click(backButton)
			b.click("input[value=core7]")
			b.click(".start")
			b.awaitTurn()
			for _, color := range []string{"red", "red", "green", "blue"} {
				b.click("[data-card=" + color + "]")
			}
			check("choose")
			b.click("[aria-keyshortcuts=H]")
			b.until(`document.querySelector(".hints:not(.guide)")`)
			check("advice")
			for range 3 {
				b.click("[data-card=gray]")
			}
			b.act()
			b.until(`document.querySelector(".hand.locking .can")`)
			check("lock")
			b.playUntil(`document.querySelector(".rounds")`)
			b.until(`document.querySelector(".me .turn")`)
			b.click("[aria-keyshortcuts=H]")
			b.until(`document.querySelector(".hints:not(.guide)")`)
			check("duel")
			require.Contains(t, b.text(".cycle"), map[string]string{"en": "beats", "th": "ชนะ"}[d.language])
			b.finish()
			check("won")
			require.NotRegexp(t, `Player|[Yy]ou (wins|plays)`, b.text("#page"))
			b.click(".result button:not(.main)") // opens the replay
			b.until(`document.querySelector(".controls")`)
			b.click(".analysis button")
			b.until(`document.querySelector(".decision")`)
			check("studied")
			if d.width > 960 {
				b.key(kb.End)
				b.text(".result")
				check("last-step")
				b.requireVisible(".controls label", ".controls button")
			}
		})
	}
}

// These screens of President rarely occur in random play: the exchange with the largest hand, a change of role, and a
// revolution among six players with long names.
func TestScreens_LargestExchangeAndRevolution(t *testing.T) {
	t.Parallel()
	for name, d := range map[string]display{
		"phone-en-light":  {width: 320, height: 568, language: "en", theme: "light", reducedMotion: true, rounds: 1},
		"desktop-th-dark": {width: 1280, height: 800, language: "th", theme: "dark", reducedMotion: true, rounds: 1},
	} {
		t.Run(name, func(t *testing.T) {
			b := open(t, d)
			b.awaitEngine()
			b.resumeAsSeat0(findRecord(t, 3, func(s president.State) bool {
				return s.Phase() == president.Returning && s.Pending().Has(0) && s.Hand(0).Len() == 20
			}))
			b.checkScreen(name + "-x-exchange")
			require.False(t, eval[bool](b, `document.querySelector(".pile .set") !== null`), "the previous round's trick is still shown")
			b.click(".hand .card")
			b.click(".hand .card:nth-child(2)")
			require.Equal(t, 2, eval[int](b, `document.querySelectorAll(".hand [aria-pressed=true]").length`))
			b.checkScreen(name + "-x-give")
			b.click(".mine .buttons .main")
			b.awaitTurn()
			require.Len(t, b.hand(), 18)
			b.checkScreen(name + "-x-given")
			b.playUntil(`document.querySelector(".result")`)
			b.checkScreen(name + "-x-round")
			b.savedMatch()
			require.Greater(t, eval[int](b, `document.querySelector(".standing .me").clientHeight`), 9, "the player's row of the standings is collapsed")
			b.reload()
			b.until(`document.querySelector(".result")`)
			b.settle()
			require.True(t, eval[bool](b, `document.querySelector(".result .main") !== null`), "the next round must wait for the player")
			var first cards.Seat
			b.resumeAsSeat0(findRecord(t, 4, func(s president.State) bool {
				first = s.Places().At(1)
				return s.Turn() == 0 && s.Round() == 2 && s.Places().Len() == 1 && s.Role(first) == president.Ass
			}))
			b.checkScreen(name + "-x-rise")
			require.Empty(t, eval[string](b, fmt.Sprintf(`document.querySelector("#seat-%d .role").textContent`, first)), "a player who has gone out must not show the previous round's role")
			b.resumeAsSeat0(findRecord(t, 6, func(s president.State) bool {
				top, _ := s.Top()
				return s.Reversed() && s.Turn() == 0 && top.Len() == 1 && s.Hand(0).Len() > 4
			}))
			b.checkScreen(name + "-y-revolution")
			b.resumeAsSeat0(findRecord(t, 6, func(s president.State) bool {
				top, _ := s.Top()
				return s.Reversed() && s.Turn() == 0 && top.Len() == 4
			}))
			b.checkScreen(name + "-y-four")
		})
	}
}

// A card selected for the exchange stays selected when another player returns cards.
func TestExchange_SelectionSurvivesOtherReturn(t *testing.T) {
	t.Parallel()
	b := open(t, phone, `localStorage.setItem("cardverse settings", '{"language":"en","pace":"slow"}')`)
	b.awaitEngine()
	eval[any](b, `probe.hold("run")`)
	b.resumeAsSeat0(findRecord(t, 4, func(s president.State) bool {
		return s.Phase() == president.Returning && s.Pending().Has(0) && s.Pending().Len() == 2
	}))
	b.click(".hand .card")
	require.NotContains(t, b.text(matchLog), " returns ")
	eval[any](b, `probe.release()`)
	b.until(`document.querySelector(".story").textContent.includes(" returns ")`)
	require.True(t, eval[bool](b, `document.querySelector(".hand .card").ariaPressed === "true"`))

	// A player who had to give up the best cards sees the received ones highlighted, with a tip.
	b.resumeAsSeat0(findRecord(t, 4, func(s president.State) bool {
		return s.Phase() == president.Playing && s.Turn() == 0 && s.Role(0) == president.Ass && s.Hand(0).Len() == 13
	}))
	require.Contains(t, eval[string](b, `document.querySelector(".guide p")?.textContent ?? ""`), "blue")
	require.Equal(t, 2, eval[int](b, `document.querySelectorAll(".hand .got").length`))
}

// findRecord plays seeded random matches of five rounds until a state satisfies want, and returns the record up to there.
func findRecord(t *testing.T, players int, want func(president.State) bool) president.Record {
	rules := president.Default(players)
	rules.Rounds = 5
	return findRecordWithRules(t, rules, want)
}

// findRecordWithRules is like findRecord with explicit rules.
func findRecordWithRules(t *testing.T, rules president.Rules, want func(president.State) bool) president.Record {
	for seed := range uint64(20000) {
		random := rand.New(rand.NewPCG(seed, 0))
		match, err := president.NewHost(rules)
		require.NoError(t, err)
		for s := match.State(); s.Phase() != president.Over; s = match.State() {
			if want(s) {
				return president.RecordOf(match)
			}
			actions := s.Shuffled(random.IntN)
			if len(actions) == 0 {
				legal := s.AppendDistinct(nil, s.Pending().First())
				actions = legal[random.IntN(len(legal)):][:1]
			}
			_, err := match.Apply(actions...)
			require.NoError(t, err)
		}
	}
	t.Fatal("no such state")
	return president.Record{}
}

// resumeAsSeat0 opens an unfinished match of President, with the player in seat 0 and long names for all seats.
func (b *browser) resumeAsSeat0(record president.Record) {
	b.Helper()
	record.Tags.Players = longNames[:record.Rules.Players]
	b.resumeStored("president", record.Tags.Players, record.Notation())
}

var longNames = []string{"Maximiliana", "Bartholomew the Great", "Ann", "Wilhelmina von S.", "Ben", "Konstantinopolis"}

// resumeStored stores a match against bots in the browser, opens it and waits for the turn of seat 0.
func (b *browser) resumeStored(game string, names []string, notation string) {
	b.Helper()
	levels := []string{"person", "normal", "normal", "normal", "normal", "normal"}[:len(names)]
	eval[any](b, fmt.Sprintf(`new Promise((done) => {
		const id = "sat" + history.length;
		indexedDB.open("cardverse matches").onsuccess = ({ target: { result } }) => {
			const transaction = result.transaction("playing", "readwrite");
			transaction.objectStore("playing").put({ id, game: %q, seats: %s, names: %s, seed: "1", record: %q, changed: 1 });
			transaction.oncomplete = () => {
				result.close();
				addEventListener("popstate", () => done(), { once: true }); // by then the previous screen is gone
				location.hash = "match=" + id;
			};
		};
	})`, game, jsArray(levels), jsArray(names), notation))
	b.until(`document.querySelector(".me .turn") && document.querySelector(".me .name").textContent === "Maximiliana"`)
}

// jsArray returns a JavaScript expression for an array of the words.
func jsArray(words []string) string { return fmt.Sprintf("%q.split('|')", strings.Join(words, "|")) }
