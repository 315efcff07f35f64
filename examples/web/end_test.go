package main

import (
	"encoding/base64"
	"strings"

	"github.com/stretchr/testify/require"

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
