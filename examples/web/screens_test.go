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
	for name, l := range map[string]look{
		"phone-en-light": {390, 844, "en", "light", true, 1}, "phone-th-dark": {360, 740, "th", "dark", true, 1},
		"desktop-en-dark": {1280, 800, "en", "dark", true, 1}, "desktop-th-light": {1280, 800, "th", "light", true, 1},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			b := open(t, l)
			n := 'a'
			shoot := func(what string) { b.shoot(name + "-" + string(n) + "-" + what); n++ }
			b.loaded()
			shoot("home")
			require.Equal(t, 1, ask[int](b, `{ const text = new Range(); text.selectNodeContents(document.querySelector(".offer b")); text.getClientRects().length }`), "the puzzle's title wraps")
			b.click("[aria-keyshortcuts='?']")
			b.text("dialog .rules")
			shoot("rules")
			b.click("dialog header button")
			b.click("#bar button:last-child")
			shoot("settings")
			b.click("dialog header button")
			b.click(".open summary")
			b.do(chromedp.SendKeys("textarea", "1. e4 e5"))
			b.click(".open [type=submit]")
			b.until(`document.querySelector("#notice button")`)
			shoot("open")
			b.click("#notice button")
			b.click(".open summary")
			b.click("summary")
			shoot("options")
			b.click(".start")
			b.until(`document.querySelector(".me .turn")`)
			shoot("lead")
			b.visible(".guide", ".story p:last-child")
			b.playUntil(`document.querySelector(".pile .set") && document.querySelector(".hand .cannot")`)
			shoot("follow")
			b.click(".hand .cannot")
			b.until(`document.querySelector(".prompt.why")`)
			shoot("why")
			b.click("[aria-keyshortcuts=H]")
			b.until(`document.querySelector(".hints:not(.guide)")`)
			shoot("hint")
			b.click("[aria-keyshortcuts=B]")
			shoot("back")
			b.click("[aria-keyshortcuts=B]")
			b.finish()
			shoot("result")
			b.click(".result button:not(.main)")
			b.until(`document.querySelector(".controls")`)
			ask[any](b, `(document.querySelector(".controls input").value = 12, document.querySelector(".controls input").dispatchEvent(new Event("input")))`)
			b.click(".analysis button")
			b.until(`document.querySelectorAll(".decision").length > 3`)
			shoot("replay")
			b.click("#bar button")
			b.click("input[value=core7]")
			b.click(".start")
			b.next()
			for _, color := range []string{"red", "red", "green", "blue"} {
				b.click("[data-card=" + color + "]")
			}
			shoot("choose")
			b.click("[aria-keyshortcuts=H]")
			b.until(`document.querySelector(".hints:not(.guide)")`)
			shoot("advice")
			for range 3 {
				b.click("[data-card=gray]")
			}
			b.act()
			b.until(`document.querySelector(".hand.locking .can")`)
			shoot("lock")
			b.playUntil(`document.querySelector(".rounds")`)
			b.until(`document.querySelector(".me .turn")`)
			b.click("[aria-keyshortcuts=H]")
			b.until(`document.querySelector(".hints:not(.guide)")`)
			shoot("duel")
			require.Contains(t, b.text(".cycle"), map[string]string{"en": "beats", "th": "ชนะ"}[l.language])
			b.finish()
			shoot("won")
			require.NotRegexp(t, `Player|[Yy]ou (wins|plays)`, b.text("#page"))
			b.click(".result button:not(.main)")
			b.until(`document.querySelector(".controls")`)
			b.click(".analysis button")
			b.until(`document.querySelector(".decision")`)
			shoot("studied")
			if l.width > 960 {
				b.key(kb.End)
				b.text(".result")
				shoot("last-step")
				b.visible(".controls label", ".controls button")
			}
		})
	}
}

// TestRare shows what seldom comes up in President: the exchange with the most cards there are, and a revolution among six
// players with long names.
func TestRare(t *testing.T) {
	t.Parallel()
	for name, l := range map[string]look{
		"phone-en-light": {320, 568, "en", "light", true, 1}, "desktop-th-dark": {1280, 800, "th", "dark", true, 1},
	} {
		t.Run(name, func(t *testing.T) {
			b := open(t, l)
			b.loaded()
			b.sit(find(t, 3, func(s president.State) bool {
				return s.Phase() == president.Returning && s.Pending().Has(0) && s.Hand(0).Len() == 20
			}))
			b.shoot(name + "-x-exchange")
			require.False(t, ask[bool](b, `document.querySelector(".pile .set") !== null`), "a trick of the round before")
			b.click(".hand .card")
			b.click(".hand .card:nth-child(2)")
			require.Equal(t, 2, ask[int](b, `document.querySelectorAll(".hand [aria-pressed=true]").length`))
			b.shoot(name + "-x-give")
			b.click(".mine .buttons .main")
			b.next()
			require.Len(t, b.hand(), 18)
			b.shoot(name + "-x-given")
			b.playUntil(`document.querySelector(".result")`)
			b.shoot(name + "-x-round")
			b.saved()
			require.Greater(t, ask[int](b, `document.querySelector(".standing .me").clientHeight`), 9, "the player is not in the table")
			b.reload()
			b.until(`document.querySelector(".result")`)
			b.settle()
			require.True(t, ask[bool](b, `document.querySelector(".result .main") !== null`), "the next round does not wait")
			var first cards.Seat
			b.sit(find(t, 4, func(s president.State) bool {
				first = s.Places().At(1)
				return s.Turn() == 0 && s.Round() == 2 && s.Places().Len() == 1 && s.Role(first) == president.Ass
			}))
			b.shoot(name + "-x-rise")
			require.Empty(t, ask[string](b, fmt.Sprintf(`document.querySelector("#seat-%d .role").textContent`, first)), "it has another role now")
			b.sit(find(t, 6, func(s president.State) bool {
				top, _ := s.Top()
				return s.Reversed() && s.Turn() == 0 && top.Len() == 1 && s.Hand(0).Len() > 4
			}))
			b.shoot(name + "-y-revolution")
			b.sit(find(t, 6, func(s president.State) bool {
				top, _ := s.Top()
				return s.Reversed() && s.Turn() == 0 && top.Len() == 4
			}))
			b.shoot(name + "-y-four")
		})
	}
}

// TestTogether picks up a card for the exchange while somebody else still thinks about theirs. It stays picked up.
func TestTogether(t *testing.T) {
	t.Parallel()
	b := open(t, phone, `localStorage.setItem("cardverse settings", '{"language":"en","pace":"slow"}')`)
	b.loaded()
	ask[any](b, `probe.hold("run")`)
	b.sit(find(t, 4, func(s president.State) bool {
		return s.Phase() == president.Returning && s.Pending().Has(0) && s.Pending().Len() == 2
	}))
	b.click(".hand .card")
	require.NotContains(t, b.text(".story"), " returns ")
	ask[any](b, `probe.release()`)
	b.until(`document.querySelector(".story").textContent.includes(" returns ")`)
	require.True(t, ask[bool](b, `document.querySelector(".hand .card").ariaPressed === "true"`))

	// Whoever had to give the best cards learns where they are.
	b.sit(find(t, 4, func(s president.State) bool {
		return s.Phase() == president.Playing && s.Turn() == 0 && s.Role(0) == president.Ass && s.Hand(0).Len() == 13
	}))
	require.Contains(t, ask[string](b, `document.querySelector(".guide p")?.textContent ?? ""`), "blue")
	require.Equal(t, 2, ask[int](b, `document.querySelectorAll(".hand .got").length`))
}

// find plays at random until seat 0 is to decide in such a state.
func find(t *testing.T, players int, such func(president.State) bool) president.Record {
	rules := president.Default(players)
	rules.Rounds = 5
	return findUnder(t, rules, such)
}

// findUnder is like find with explicit rules.
func findUnder(t *testing.T, rules president.Rules, such func(president.State) bool) president.Record {
	for seed := range uint64(20000) {
		random := rand.New(rand.NewPCG(seed, 0))
		match, err := president.NewHost(rules)
		require.NoError(t, err)
		for s := match.State(); s.Phase() != president.Over; s = match.State() {
			if such(s) {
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

// sit goes on with a match on seat 0, at its address.
func (b *browser) sit(record president.Record) {
	b.Helper()
	record.Tags.Players = longNames[:record.Rules.Players]
	b.resumeStored("president", record.Tags.Players, record.Notation())
}

var longNames = []string{"Maximiliana", "Bartholomew the Great", "Ann", "Wilhelmina von S.", "Ben", "Konstantinopolis"}

// resumeStored stores a match against bots in the browser, opens it and waits for the turn of seat 0.
func (b *browser) resumeStored(game string, names []string, notation string) {
	b.Helper()
	levels := []string{"person", "normal", "normal", "normal", "normal", "normal"}[:len(names)]
	ask[any](b, fmt.Sprintf(`new Promise((done) => {
		const id = "sat" + history.length;
		indexedDB.open("cardverse matches").onsuccess = ({ target: { result } }) => {
			const change = result.transaction("playing", "readwrite");
			change.objectStore("playing").put({ id, game: %q, seats: %s, names: %s, seed: "1", record: %q, changed: 1 });
			change.oncomplete = () => {
				result.close();
				addEventListener("popstate", () => done(), { once: true }); // what was shown before is gone then
				location.hash = "match=" + id;
			};
		};
	})`, game, list(levels), list(names), notation))
	b.until(`document.querySelector(".me .turn") && document.querySelector(".me .name").textContent === "Maximiliana"`)
}

func list(words []string) string { return fmt.Sprintf("%q.split('|')", strings.Join(words, "|")) }
