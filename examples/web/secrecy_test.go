package main

import (
	"encoding/json"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/president"
)

// recordWorkerMessages collects the messages to and from the worker in the global workerMessages.
const recordWorkerMessages = `
	globalThis.workerMessages = [];
	globalThis.Worker = class extends Worker {
		constructor(...args) {
			super(...args);
			globalThis.worker = this;
			this.addEventListener("message", ({ data }) => workerMessages.push(data));
		}
		postMessage(data, ...more) {
			workerMessages.push(data);
			super.postMessage(data, ...more);
		}
	};`

// TestSecrecy checks that, until the match is over, no card hidden from the player appears in the DOM, web storage,
// cookies or the worker's messages.
func TestSecrecy(t *testing.T) {
	t.Parallel()
	b := open(t, phone, recordWorkerMessages)
	b.awaitEngine()
	b.click(".start")
	b.until(`document.querySelector(".me .turn")`)
	b.click(backButton) // leaves the match, to cover resuming it too
	b.until(`document.querySelector(".kept")`)
	b.click(resumeMatchButton)
	b.until(`document.querySelector(".me .turn")`)
	// A hint lists a seat's cards, so the worker refuses one for a bot. The last "taken" response
	// contains the handle of the resumed match.
	eval[bool](b, `(worker.postMessage({ number: -1, request: { v: 1, type: "hint", seat: 1,
		match: workerMessages.findLast(({ answer }) => answer?.type === "taken").answer.match } }), true)`)
	const response = `workerMessages.find(({ number, answer }) => number === -1 && answer)`
	b.until(response)
	require.Equal(t, "hidden", eval[string](b, response+`.answer.code ?? "no error"`))

	type snapshot struct {
		Page, Storage, Messages string
		Actions                 int
	}
	var snapshots []snapshot
	for b.awaitTurn() != "over" {
		// The d attributes are omitted, because SVG path data such as "4h" looks like a card.
		snapshots = append(snapshots, eval[snapshot](b, `({
			Page: document.documentElement.outerHTML.replaceAll(/ d="[^"]*"/g, ""), Storage: JSON.stringify([{ ...localStorage }, { ...sessionStorage }, document.cookie]),
			Messages: JSON.stringify(workerMessages), Actions: workerMessages.flatMap(({ answer }) => answer?.actions && answer.view ? [answer.actions] : []).at(-1) })`))
		b.step((*browser).click)
	}
	require.Greater(t, len(snapshots), 5)
	require.NotContains(t, snapshots[len(snapshots)-1].Messages, "seed", "the seed would reveal all cards")

	// The replay fetches the full record, which determines the cards that the player knew at each snapshot.
	b.click(".result button:not(.main)") // opens the replay
	b.until(`document.querySelector(".controls")`)
	var record president.Record
	require.NoError(t, json.Unmarshal([]byte(eval[string](b, `JSON.stringify(workerMessages.map(({ answer }) => answer?.record).find((record) => record))`)), &record))
	card := regexp.MustCompile(`\b(10|[2-9VDRA])[cdhs]\b`)
	for _, snap := range snapshots {
		prefix := record.Clone()
		prefix.Actions, prefix.Tags.Finished = prefix.Actions[:snap.Actions], false
		known, err := prefix.For(0)
		require.NoError(t, err)
		text, err := json.Marshal(known)
		require.NoError(t, err)
		allowed := map[string]bool{}
		for _, c := range card.FindAllString(string(text), -1) {
			allowed[c] = true
		}
		require.Less(t, len(allowed), 52)
		require.Regexp(t, card, snap.Page, "the search must find the player's own cards")
		require.Regexp(t, card, snap.Messages)
		for place, content := range map[string]string{"page": snap.Page, "storage": snap.Storage, "worker": snap.Messages} {
			for _, c := range card.FindAllString(strings.ReplaceAll(content, "As many cards", ""), -1) { // this "As" is not the ace of spades
				require.True(t, allowed[c], "%s in the %s after %d actions", c, place, snap.Actions)
			}
		}
	}
}
