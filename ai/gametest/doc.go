// Package gametest is the test suite that every game passes: the two games of this module, and yours if it has the
// methods of package cards/game. It needs no testing library and no random numbers of its own: you pass in matches,
// generated with rapid, a fuzzer or math/rand.
//
// A game describes itself once, as a [Game], and gets from it
//
//   - [Game.Play]: the state machine keeps its promises along a match, and a second implementation of the rules, if
//     there is one, agrees with it at every step
//   - [Game.Alike]: a seat cannot tell two matches apart that differ only in what it may not know
//   - [Game.Discreet]: no way of printing a value shows what is hidden
//   - [Game.Playthrough]: a match with every answer, for a golden file that a person can read
//   - [Conformance]: cases and whole matches as JSON, for ports to other languages
//
// [Readers] tests the parsers of text and JSON with inputs that are nearly right, wrong in a known place, or very long,
// and [Records] what the record of a match promises. The other functions need no game: [RoundTrip] and [Names] test
// writing and reading, [Calls] that nothing panics, where [Uncalled] finds what was forgotten, and [Clauses] the table
// that leads from each rule to its code and its test. [Golden] and [Frozen] compare text with a file, such as the list
// that [Constants] returns. [Released] reads what released versions have stored. [Walk] checks an invariant at
// every node of a game tree.
//
// The example is a whole game: its rules, its types and its texts. [Options] helps to find every place that must know a
// new option of the rules.
package gametest
