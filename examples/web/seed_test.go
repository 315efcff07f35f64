package main

import (
	"flag"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

var seed = flag.Uint64("seed", 1, "seed for deals, bots and the tests' own choices")

// today is the time in the browser when a test starts. The browser's time zone is UTC.
var today = time.Date(2026, time.December, 14, 12, 0, 0, 0, time.UTC)

// seedRandomAndClock is a JavaScript function that seeds the random numbers of a page or worker and shifts its clock.
// Each request size has its own sequence, because the engine's startup races with the start of the first match.
const seedRandomAndClock = `(({ seed, shift }) => {
	const states = new Map();
	const random = (stream) => {
		let x = states.get(stream) ?? [...seed + "/" + stream].reduce((hash, c) => Math.imul(hash ^ c.charCodeAt(0), 16777619), 2166136261);
		states.set(stream, x = x + 0x9e3779b9 | 0); // SplitMix32
		x = Math.imul(x ^ x >>> 16, 0x21f0aaad);
		x = Math.imul(x ^ x >>> 15, 0x735a2d97);
		return (x ^ x >>> 15) >>> 0;
	};
	crypto.getRandomValues = (array) => {
		array.set(array.map(() => random(array.constructor.name + array.length)));
		return array;
	};
	Math.random = () => random("Math") / 2 ** 32;
	globalThis.Date = class extends Date {
		static now() { return super.now() + shift; }
		constructor(...args) { super(...(args.length > 0 ? args : [Date.now()])); }
	};
})`

// seedPage applies seedRandomAndClock to a page and passes its argument on as the name of each worker.
// Every page load and worker gets its own sequence, so that match IDs stay unique.
const seedPage = `(({ seed, shift }) => {
	seed += "/" + (sessionStorage.loads = Number(sessionStorage.loads ?? 0) + 1);
	` + seedRandomAndClock + `({ seed, shift });
	let workers = 0;
	globalThis.Worker = class extends Worker {
		constructor(url, options) { super(url, { ...options, name: JSON.stringify({ seed: seed + "/" + ++workers, shift }) }); }
	};
})`

// seedWorker is served at the start of worker.js.
const seedWorker = seedRandomAndClock + `(JSON.parse(self.name));`

// TestSeed checks that the seed determines every action of a match, and that the date is fixed in both threads.
func TestSeed(t *testing.T) {
	t.Parallel()
	play := func(seed uint64) (records []string) {
		b := newProfile(t, phone, seed).tab("/")
		for _, game := range []string{"president", "core7"} {
			b.click("input[value=" + game + "]")
			b.click("input[value=normal]")
			b.click(".start")
			b.finish()
			b.click(backButton)
			b.until(`document.querySelector(".start")`)
			b.settle()
			result := eval[storedMatch](b, storedRows("results")+`.then((all) => all.find(({ game }) => game === "`+game+`"))`)
			require.WithinRange(t, time.UnixMilli(result.Changed), today, today.Add(time.Hour))
			records = append(records, result.Record)
		}
		require.Contains(t, b.text(puzzleOffer), "December 14")
		return records
	}
	first := play(*seed)
	require.Equal(t, first, play(*seed))
	for i, record := range play(*seed + 1) {
		require.NotEqual(t, first[i], record)
	}
}
