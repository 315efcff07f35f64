package main

import (
	"encoding/base64"
	"math/rand/v2"
	"strconv"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// TestBinaryLink opens, replays and shares a record with a start position, a comment and a termination.
func TestBinaryLink(t *testing.T) {
	t.Parallel()
	whole := presidenttest.Random(president.Default(3), rand.New(rand.NewPCG(1, 2)).IntN)
	start, err := president.Record{Rules: whole.Rules, Actions: whole.Actions[:4]}.State() // the deal and the lead
	require.NoError(t, err)
	const comment = "<b>bold</b> move"
	record := president.Record{
		Rules: whole.Rules, Start: start, Actions: whole.Actions[4:9], Comments: cards.Comments{{Action: 0, Text: comment}},
		Tags: cards.Tags{
			Players:     []string{"Ann", "Ben", "Cleo"},
			Termination: cards.Termination{Cause: cards.Resigned, Seat: 1},
			Prior:       cards.Counters{Observed: 5, Made: []int{1, 0, 0}},
		},
	}
	// Find a record that ends in a character that chat programs drop.
	var link string
	for n := 0; !strings.HasSuffix(link, "_A"); n++ {
		require.Less(t, n, 10_000)
		record.Tags.Event = strconv.Itoa(n) + strings.Repeat("x", n%3)
		data, err := record.MarshalBinary()
		require.NoError(t, err)
		link = "#record=2." + base64.RawURLEncoding.EncodeToString(data) + "A"
	}

	b := newProfile(t, phone, *seed).tab("/"+link[:40]+"%0A"+link[40:]+").", captureDownloads)
	require.Contains(t, b.text(".record-notes"), "saved position")
	require.Len(t, b.texts(".pile .set"), 1, "the set to beat")
	require.Zero(t, eval[int](b, `document.querySelectorAll(".story p").length`))
	b.key(kb.ArrowRight)
	b.until(`document.querySelector(".record-notes")?.textContent === ` + strconv.Quote(comment))
	b.checkScreen("comment")
	b.key(kb.End)
	b.until(`document.querySelector(".record-notes")?.textContent === "Ben resigned."`)

	b.click(saveRecordButton)
	require.Equal(t, record.Notation(), eval[string](b, `saved.text()`))
	eval[any](b, `void (globalThis.shared = new Promise((done) => (navigator.share = async ({ url }) => done(new URL(url).hash))))`)
	b.click(shareRecordButton)
	require.Equal(t, link, eval[string](b, `shared`))

	// A space may come from a line break within the link, or separate the link from text that follows it.
	for _, damaged := range []string{
		link[:40] + " " + link[40:], link[:4] + " " + link[4:10] + "%09" + link[10:60] + "%0D%0A  " + link[60:],
		link + " look at this", link[:40] + "%C2%A0" + link[40:] + " a b, c",
	} {
		b.visit("#puzzle= 3 4")
		require.Contains(t, b.text(".puzzle header"), "December 2")
		b.visit(damaged)
		b.text(".record-notes")
		b.until(`location.hash === ` + strconv.Quote(link))
	}

	b.visit(link[:40] + " " + link[40:len(link)-9])
	b.until(`document.querySelector("#notice").textContent.includes("incomplete")`)

	// Returning from a match does not repeat the error.
	playAndReturn := func() {
		t.Helper()
		b.click(".start")
		b.awaitTurn()
		b.click(backButton)
		b.text(".start")
		b.settle()
		require.Empty(t, b.text("#notice"))
	}
	playAndReturn()
	b.visit("#record=3.x")
	require.Contains(t, b.text("#notice p"), "newer version")
	require.Equal(t, "#record=3.x", eval[string](b, `location.hash`), "the reload needs the link")
	playAndReturn()
}

// TestCanceledRecord opens a canceled match whose record also has a misspelled Status tag.
func TestCanceledRecord(t *testing.T) {
	t.Parallel()
	record := presidenttest.Random(president.Default(3), rand.New(rand.NewPCG(1, 2)).IntN)
	record.Actions = record.Actions[:5]
	record.Tags = cards.Tags{
		Termination: cards.Termination{Cause: cards.Canceled}, Extra: []cards.Tag{{Name: "status", Value: "resigned 1"}},
	}
	data, err := record.MarshalBinary()
	require.NoError(t, err)
	b := newProfile(t, phone, *seed).tab("/#record=2." + base64.RawURLEncoding.EncodeToString(data) + "A")
	require.Equal(t, "The tag status has no effect. The standard tag is spelled Status.", b.text(".record-notes"))
	b.key(kb.End)
	b.until(`document.querySelector(".record-notes")?.textContent === "The match was called off."`)
}

// TestBinaryFile opens a file whose record starts after one seat has gone out. Of the next two, one is penalized (H5).
func TestBinaryFile(t *testing.T) {
	t.Parallel()
	rules := president.Default(4)
	rules.Penalty = true
	var record president.Record
	var places []int
	for pick := rand.New(rand.NewPCG(1, 2)).IntN; len(places) < 3 || [3]int(places) != [3]int{1, 2, 4}; {
		whole := presidenttest.Random(rules, pick)
		places = nil
		for step := range whole.Replay() {
			for _, e := range step.Events {
				if o := e.For(cards.Spectator); o.Kind == president.WentOut {
					places = append(places, o.Number)
					if len(places) == 1 {
						record = president.Record{Tags: whole.Tags, Rules: rules, Start: step.State, Actions: whole.Actions[step.Index+1:]}
					}
				}
			}
		}
	}
	data, err := record.MarshalBinary()
	require.NoError(t, err)
	b := open(t, phone)
	b.awaitEngine()
	eval[any](b, `{
		const input = document.querySelector(".open input[type=file]"), chosen = new DataTransfer();
		chosen.items.add(new File([Uint8Array.from(atob("`+base64.StdEncoding.EncodeToString(data)+`"), (c) => c.charCodeAt(0))], "r.bin"));
		input.files = chosen.files;
		input.dispatchEvent(new Event("change"));
	}`)
	require.Contains(t, b.text(".record-notes"), "saved position")
	b.key(kb.End)
	b.text("p.penalty")
	require.Len(t, b.texts("p.penalty"), 1)
}
