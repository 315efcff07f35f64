package main

import (
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/stretchr/testify/require"
)

// tooWide lists what sticks out to the side: of the page, or a text of what it stands in. It looks twice, the second time
// with letters as far apart as people may set them (WCAG 1.4.12), which is wider than any font for reading. So what it
// finds does not depend on the fonts of the machine.
const tooWide = `(() => {
	const found = [], sheet = new CSSStyleSheet(), page = document.documentElement;
	document.adoptedStyleSheets.push(sheet);
	for (const style of ["", "* { letter-spacing: 0.12em !important; word-spacing: 0.16em !important; }"]) {
		sheet.replaceSync(style);
		if (page.scrollWidth > page.clientWidth) found.push("the page, by " + (page.scrollWidth - page.clientWidth));
		const texts = document.createTreeWalker(document.querySelector("dialog[open]") ?? document.body, NodeFilter.SHOW_TEXT);
		while (texts.nextNode()) {
			const text = texts.currentNode, around = [];
			for (let box = text.parentElement; box && !box.matches(".decisions"); box = box.parentElement) // which scrolls to the side
				around.push([box, getComputedStyle(box)]);
			if (!text.parentElement.checkVisibility({ visibilityProperty: true }) || text.parentElement.closest("svg, select") ||
				around.some(([, { clipPath, textOverflow }]) => clipPath !== "none" || textOverflow === "ellipsis")) continue;
			const range = document.createRange();
			range.selectNodeContents(text);
			const { left, right, width } = range.getBoundingClientRect();
			const box = width > 0 && around.find(([box, { display }]) => {
				const outer = box.getBoundingClientRect();
				return !["inline", "contents"].includes(display) && (left < outer.left - 1 || right > outer.right + 1);
			});
			if (box) found.push(text.data + " in " + box[0].outerHTML.slice(0, 60));
		}
	}
	document.adoptedStyleSheets.pop();
	return found;
})()`

// fits checks that nothing sticks out to the side, from the smallest phones on. A page of 160 px is what such a phone shows
// to people who have set its text twice as large.
func (b *browser) fits(what string) {
	b.Helper()
	for _, width := range []int64{160, 320, 390, 640, 960, b.look.width} {
		b.resize(width)
		require.Empty(b, ask[[]string](b, tooWide), "%s is too wide for %d px", what, width)
	}
}

func (b *browser) resize(width int64) {
	b.Helper()
	call(b, emulation.SetDeviceMetricsOverride, emulation.SetDeviceMetricsOverrideParams{
		Width: width, Height: b.look.height, DeviceScaleFactor: 1, Mobile: b.look.width < 600,
	})
}

// table is a server that has a table at which somebody waits. The page of a server differs from others in its address.
const table = `(() => {
	const names = ["Wilhelmina von Sachsen", "Konstantinopolissimus", "", ""];
	const look = {
		type: "table", table: "one", state: "waiting", match: 0, seat: -1, left: 0, made: 0, observed: 0, from: 0, observations: [], sentences: [], commitments: [],
		options: { game: "president", rules: { players: 4, rounds: 3, enders: ["8"] } }, seats: names.map((name) => ({ name, person: name !== "", here: true })),
	};
	const others = fetch;
	globalThis.fetch = async (url, ...more) => {
		if (url === "api/tables") return Response.json({ tables: [look] });
		if (!String(url).startsWith("api/")) return others(url, ...more);
		return new Response(new ReadableStream({ start: (stream) => stream.enqueue(new TextEncoder().encode("id: 1\ndata: " + JSON.stringify(look) + "\n\n")) }));
	};
	document.addEventListener("readystatechange", () => (document.documentElement.dataset.server = "api/"));
})()`

// TestTables looks at what only the page of a server has: tables that wait for people, and such a table.
func TestTables(t *testing.T) {
	t.Parallel()
	b := open(t, phone, table)
	b.loaded()
	b.until(`document.querySelector(".tables")`)
	require.Contains(t, ask[string](b, `document.querySelector(".tables").textContent`), "8 ends the trick", "one reads the rules before one sits down")
	b.shoot("phone-en-light-z-tables")
	b.click(".tables button")
	b.until(`document.querySelector(".waiting li button")`)
	require.Contains(t, ask[string](b, `document.querySelector(".waiting").textContent`), "An 8 ends the trick at once.")
	b.shoot("phone-en-light-z-waiting")
}
