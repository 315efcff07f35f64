package main

import (
	"encoding/json"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/president"
)

// listen notes everything that crosses the border to the worker, in both directions.
const listen = `
	globalThis.crossed = [];
	globalThis.Worker = class extends Worker {
		constructor(...args) {
			super(...args);
			globalThis.worker = this;
			this.addEventListener("message", ({ data }) => crossed.push(data));
		}
		postMessage(data, ...more) {
			crossed.push(data);
			super.postMessage(data, ...more);
		}
	};`

// TestSecrecy looks for cards wherever the page has something: in what it shows, in what it keeps, and in what it gets
// from the worker. There are none but those that the player knows, until the match is over.
func TestSecrecy(t *testing.T) {
	t.Parallel()
	b := open(t, phone, listen)
	b.loaded()
	b.click(".start")
	b.until(`document.querySelector(".me .turn")`)
	b.click("#bar button") // and come back
	b.until(`document.querySelector(".kept")`)
	b.click(".kept .main")
	b.until(`document.querySelector(".me .turn")`)
	// A hint lists a seat's cards, so the worker refuses one for a bot.
	ask[bool](b, `(worker.postMessage({ number: -1, request: { v: 1, type: "hint", seat: 1,
		match: crossed.findLast(({ answer }) => answer?.type === "taken").answer.match } }), true)`)
	const response = `crossed.find(({ number, answer }) => number === -1 && answer)`
	b.until(response)
	require.Equal(t, "hidden", ask[string](b, response+`.answer.code ?? "no error"`))

	type look struct {
		Page, Kept, Crossed string
		Actions             int
	}
	var looks []look
	for b.next() != "over" {
		looks = append(looks, ask[look](b, `({
			Page: document.documentElement.outerHTML.replaceAll(/ d="[^"]*"/g, ""), Kept: JSON.stringify([{ ...localStorage }, { ...sessionStorage }, document.cookie]),
			Crossed: JSON.stringify(crossed), Actions: crossed.flatMap(({ answer }) => answer?.actions && answer.view ? [answer.actions] : []).at(-1) })`))
		b.step((*browser).click)
	}
	require.Greater(t, len(looks), 5)
	require.NotContains(t, looks[len(looks)-1].Crossed, "seed", "from which all cards follow")

	// Now the page can have the record, which says what the player knew at each time.
	b.click(".result button:not(.main)")
	b.until(`document.querySelector(".controls")`)
	var record president.Record
	require.NoError(t, json.Unmarshal([]byte(ask[string](b, `JSON.stringify(crossed.map(({ answer }) => answer?.record).find((record) => record))`)), &record))
	card := regexp.MustCompile(`\b(10|[2-9VDRA])[cdhs]\b`)
	for _, l := range looks {
		part := record.Clone()
		part.Actions, part.Tags.Finished = part.Actions[:l.Actions], false
		known, err := part.For(0)
		require.NoError(t, err)
		text, err := json.Marshal(known)
		require.NoError(t, err)
		allowed := map[string]bool{}
		for _, c := range card.FindAllString(string(text), -1) {
			allowed[c] = true
		}
		require.Less(t, len(allowed), 52)
		require.Regexp(t, card, l.Page, "the search must find the player's own cards")
		require.Regexp(t, card, l.Crossed)
		for place, found := range map[string]string{"page": l.Page, "storage": l.Kept, "worker": l.Crossed} {
			for _, c := range card.FindAllString(strings.ReplaceAll(found, "As many cards", ""), -1) { // words, and no ace
				require.True(t, allowed[c], "%s in the %s after %d actions", c, place, l.Actions)
			}
		}
	}
}
