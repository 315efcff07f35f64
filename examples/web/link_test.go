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
	require.Zero(t, ask[int](b, `document.querySelectorAll(".story p").length`))
	b.key(kb.ArrowRight)
	b.until(`document.querySelector(".record-notes")?.textContent === ` + strconv.Quote(comment))
	b.shoot("comment")
	b.key(kb.End)
	b.until(`document.querySelector(".record-notes")?.textContent === "Ben resigned."`)

	b.click(".controls label + button") // saves the record
	require.Equal(t, record.Notation(), ask[string](b, `saved.text()`))
	ask[any](b, `void (globalThis.shared = new Promise((done) => (navigator.share = async ({ url }) => done(new URL(url).hash))))`)
	b.click(".controls button + button")
	require.Equal(t, link, ask[string](b, `shared`))

	b.visit(link[:len(link)-9])
	b.until(`document.querySelector("#notice").textContent.includes("incomplete")`)
}
