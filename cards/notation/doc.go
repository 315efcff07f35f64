// Package notation provides building blocks for the games' text formats: record
// headers, actions, positions, names and numbers. It is for game authors. Other
// programs need at most [GameOf], to choose a game's parser.
//
// As in chess PGN, output is canonical and input is lenient. Parsers accept any
// line ending, extra whitespace, a byte order mark, either letter case, and
// tags or set elements in any order. Ambiguous input is rejected with a
// *[cards.ParseError].
//
// Wrap each exported parser in [Read]. Inside it, use [ReadRecord] for a record,
// [ReadAction] for an action and [ReadFields] for a position. All functions are
// safe for concurrent use.
package notation
