package main

import (
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/stretchr/testify/require"
)

// horizontalOverflows evaluates to a list of overflows: of the page beyond the window, and of text beyond an ancestor. It
// checks a second time with the spacing of WCAG 1.4.12, which is wider than any text font, so that the result does not
// depend on the installed fonts.
const horizontalOverflows = `(() => {
	const found = [], sheet = new CSSStyleSheet(), page = document.documentElement;
	document.adoptedStyleSheets.push(sheet);
	for (const style of ["", "* { letter-spacing: 0.12em !important; word-spacing: 0.16em !important; }"]) {
		sheet.replaceSync(style);
		if (page.scrollWidth > page.clientWidth) found.push("the page, by " + (page.scrollWidth - page.clientWidth));
		const texts = document.createTreeWalker(document.querySelector("dialog[open]") ?? document.body, NodeFilter.SHOW_TEXT);
		while (texts.nextNode()) {
			const text = texts.currentNode, ancestors = [];
			for (let box = text.parentElement; box && !box.matches(".decisions"); box = box.parentElement) // .decisions scrolls horizontally
				ancestors.push([box, getComputedStyle(box)]);
			if (!text.parentElement.checkVisibility({ visibilityProperty: true }) || text.parentElement.closest("svg, select") ||
				ancestors.some(([, { clipPath, textOverflow }]) => clipPath !== "none" || textOverflow === "ellipsis")) continue;
			const range = document.createRange();
			range.selectNodeContents(text);
			const { left, right, width } = range.getBoundingClientRect();
			const box = width > 0 && ancestors.find(([box, { display }]) => {
				const outer = box.getBoundingClientRect();
				return !["inline", "contents"].includes(display) && (left < outer.left - 1 || right > outer.right + 1);
			});
			if (box) found.push(text.data + " in " + box[0].outerHTML.slice(0, 60));
		}
	}
	document.adoptedStyleSheets.pop();
	return found;
})()`

// requireFits checks that nothing overflows horizontally at several window widths. The narrowest, 160 px, is the smallest
// phone zoomed to 200%.
func (b *browser) requireFits(screen string) {
	b.Helper()
	for _, width := range []int64{160, 320, 390, 640, 960, b.display.width} {
		b.resize(width)
		require.Empty(b, eval[[]string](b, horizontalOverflows), "%s is too wide for %d px", screen, width)
	}
}

func (b *browser) resize(width int64) {
	b.Helper()
	call(b, emulation.SetDeviceMetricsOverride, emulation.SetDeviceMetricsOverrideParams{
		Width: width, Height: b.display.height, DeviceScaleFactor: 1, Mobile: b.display.width < 600,
	})
}

// fakeLobbyScript replaces fetch with a game server that lists one table with free seats. The data-server attribute
// enables the client's online features.
const fakeLobbyScript = `(() => {
	const names = ["Wilhelmina von Sachsen", "Konstantinopolissimus", "", ""];
	const event = {
		type: "table", table: "one", state: "waiting", match: 0, seat: -1, left: 0, made: 0, observed: 0, from: 0, observations: [], sentences: [], commitments: [],
		options: { game: "president", rules: { players: 4, rounds: 3, enders: ["8"] } }, seats: names.map((name) => ({ name, person: name !== "", here: true })),
	};
	const realFetch = fetch;
	globalThis.fetch = async (url, ...more) => {
		if (url === "api/tables") return Response.json({ tables: [event] });
		if (!String(url).startsWith("api/")) return realFetch(url, ...more);
		return new Response(new ReadableStream({ start: (stream) => stream.enqueue(new TextEncoder().encode("id: 1\ndata: " + JSON.stringify(event) + "\n\n")) }));
	};
	document.addEventListener("readystatechange", () => (document.documentElement.dataset.server = "api/"));
})()`

// The list of online tables and the waiting screen show the rules, and fit every width despite long names.
func TestLobby(t *testing.T) {
	t.Parallel()
	b := open(t, phone, fakeLobbyScript)
	b.awaitEngine()
	b.until(`document.querySelector(".tables")`)
	require.Contains(t, eval[string](b, `document.querySelector(".tables").textContent`), "8 ends the trick", "the list must show the rules before a player joins")
	b.checkScreen("phone-en-light-z-tables")
	b.click(".tables button")
	b.until(`document.querySelector(".waiting .join button")`)
	require.Contains(t, eval[string](b, `document.querySelector(".waiting").textContent`), "An 8 ends the trick at once.")
	b.checkScreen("phone-en-light-z-waiting")
}
