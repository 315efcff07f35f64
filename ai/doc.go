// Package ai defines the [Bot] interface and runs bots in any game that
// implements the interfaces of package [game].
//
// A [Table] plays a match with bots and handles timeouts, panics and illegal
// moves. [Search] is a generic bot that uses Monte Carlo search over
// determinizations: complete states sampled to be consistent with a seat's
// view, called worlds in this API. [Race] compares actions across such samples.
// Packages core7bot and presidentbot provide a bot for each [Level], and
// non-generic aliases named Player, Func and Table.
//
// A bot receives only its seat's view and observations, so it cannot see hidden
// cards (clauses P28 and C19). The bots in this module are stateless. Unless a
// search is cut short, the same input and random numbers produce the same move
// on every machine, so any process can resume a seat at any time.
//
// See ai/README.md for how each level plays and how strong it is.
package ai
