// Package core7test generates matches and positions of CORE7, for tests of bots, servers and user interfaces, and of
// other engines. It works with any testing library and imports none.
//
// # Overview
//
// To test code that is given matches, such as a user interface, a server or a bot, generate them and range over
// core7.Record.Replay:
//
//   - [Case] is for property tests: rules and a match in which rules interact. [Minimize] shrinks one that fails
//   - [Match] is a match under your rules, biased toward rare endings
//   - [Random] is a match of random legal actions
//   - [Ending] is a match decided by a clause of your choice, such as Final Gray (C14)
//   - [Late] builds a late position from the cards left and the winners of the rounds so far
//   - [Walk] checks your invariant in every match, or in every continuation of a position
//
// To test another engine, in Go or not:
//
//   - [Comparison] plays cases on it, tries illegal actions, and returns the first difference, minimized; the command
//     examples/compare runs it on an engine in any language
//   - [Vectors] writes fresh cases as JSON, for an engine in another language
//   - [Model] is a simple reference implementation, written directly from the clauses
//   - [Perft] counts action sequences, for comparing move generators; testdata/perft.txt has tables
//   - testdata/conformance of package core7 has cases of every clause, and whole matches, as JSON
//
// All generators respect the Rules passed to them.
//
// # Exhaustive verification
//
//	go test ./core7/core7test -run '^TestExhaustive$' -exhaustive
//
// walks all 843,185,689 nodes and 239,500,096 matches of the default rules, with the lower seat acting first. It checks
// card conservation at every node, the result of every match against an independent statement of C10 to C16, and the
// number of matches that each clause decides against a combinatorial count. With or without the flag, it checks the
// 991,552 matches that open with two rounds of gray against gray, under the default rules and under each option; with
// -short, those that open with three.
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
package core7test
