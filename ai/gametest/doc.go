// Package gametest is a reusable test suite for any game that implements the
// interfaces of package [game]. It depends on no test framework: the caller
// generates matches with rapid, a fuzzer or math/rand. The package example uses
// a third game, Goofspiel.
//
// # Rules and hidden information
//
// Describe the game with a [Game] value. Then:
//   - [Game.Play] checks state machine invariants and compares with an optional
//     reference model.
//   - [Game.Alike] checks non-interference: hidden cards do not affect what a
//     seat sees.
//   - [Game.Discreet] checks that printing and logging leak no hidden cards.
//   - [Game.Playthrough] renders a match for a readable golden file.
//   - [Conformance] generates JSON vectors for ports to other languages.
//
// [Walk] checks an invariant at every node of a game tree. [Minimize] shrinks a
// failing match, and [Differential] compares another engine with a game.
//
// # Serialization
//
// [Readers] tests parsers with mutated, malformed and very long input.
// [Records] tests replay, [RoundTrip] and [Names] test encoding, and [Released]
// checks data written by earlier releases.
//
// # API and documentation
//
// [Calls] checks that nothing panics, and [Uncalled] lists the API that it
// missed. [Golden] and [Frozen] compare text, such as the output of
// [Constants], with a file. [Clauses] checks the index from rules to code and
// tests. [Options] helps find code that does not handle a new rule option.
package gametest
