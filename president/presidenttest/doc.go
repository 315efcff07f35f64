// Package presidenttest generates matches and positions of President, for tests of bots, servers and user interfaces,
// and of other engines. It works with any testing library and imports none.
//
// # Overview
//
// To test code that is given matches, such as a user interface, a server or a bot, generate them and range over
// president.Record.Replay:
//
//   - [Case] is for property tests: rules and a match in which rules interact. [Minimize] shrinks one that fails
//   - [Match] is a match under your rules, biased toward rare events
//   - [Random] is a match of random legal actions
//   - [Rules] generates rules for any of these, house rules included
//   - [Situated] is a match in which a [Situation] of your choice comes up, such as a counter-revolution or ties among
//     the best cards
//   - [Late] builds a late position from the hands that are left
//   - [Position] describes a position in detail: the set to beat, passes, rank order, places, points and round
//   - [Walk] checks your invariant in every continuation of a position
//
// To test another engine, in Go or not:
//
//   - [Comparison] plays cases on it, tries illegal actions, and returns the first difference, minimized; the command
//     examples/compare runs it on an engine in any language
//   - [Vectors] writes fresh cases as JSON, for an engine in another language
//   - [Model] is a simple reference implementation, written directly from the clauses
//   - [Perft] counts action sequences, for comparing move generators; testdata/perft.txt has tables
//   - testdata/conformance of package president has cases of every clause, and whole matches, as JSON
//
// All generators respect the Rules passed to them.
//
// # Exhaustive verification
//
//	go test ./president/presidenttest -run '^TestExhaustive$' -exhaustive
//
// compares the positions and legal actions of the engine with those of the [Model] throughout 19,800 endgames:
//
//   - Hands: every deal, ignoring suits, of at most four cards in total of the ranks 3, 8 and 2 to three or four
//     players, with no hand empty; and five fixed deals with pairs, sets of four, and five or six players. Seat 0 leads.
//   - Rules: all 36 combinations of H2, H3, H5 and H4 (no rank, 8 or 2), with revolution on, in both rank orders.
//
// H1 and H6 do not affect endgames. For each of their settings and each number of players, the test checks all
// sequences of two actions after both deals of one seeded match. Without the flag, the bounds are three cards and one
// action, and the fixed deals are left out.
//
// # Choices
//
// Every generator takes its choices from a function pick func(n int) int, which returns a number from 0 to n-1. It is
// called only where there is a choice, so n is 2 or more. All of these work:
//
//	rand.New(rand.NewPCG(1, 2)).IntN                      the same seed gives the same match
//	rand.New(rand.NewChaCha8(sha256.Sum256(data))).IntN   go test -fuzz; copy the example Fuzzing
//	rapid.IntRange(0, n-1).Draw(t, "pick")                rapid.Check, with the limits below
//	nil                                                   always the first choice: the simplest match
//
// Numbers out of range are clamped; see cards.Pick.
//
// Do not use a pick that draws from rapid with rapid.MakeFuzz. It skips an input that is too short for its draws, as
// nearly all are, so the fuzz test passes without checking a match.
//
// Do not give such a pick to the bots or the Deal of an ai.Table either. rapid steers with panics, which a Table
// recovers, so every failure becomes "panic: no text". Draw a seed instead, and pass rand.New(rand.NewPCG(seed, 0)).IntN.
//
// # Hidden information
//
// States, records and models hold every hidden card, so they are for trusted code only. The package keeps no state: its
// functions are safe for concurrent use if the pick functions are.
package presidenttest
