// Package core7 implements the rules of CORE7, a two-player card game like rock-paper-scissors with a limited hand.
// Each player chooses seven colored cards. In each round both lock (secretly commit to) one card, and the colors decide
// the round. A player wins by taking three rounds, by outlasting the opponent's hand, or by a tiebreak.
//
// The engine performs no I/O and has no clock or random number generator. README.md in this directory states the rules
// as numbered clauses (C1 to C19), which comments and errors cite. There are two options: Rules.Cycle selects which
// color beats which, and Rules.FewerGrays adds the tiebreak of the official rules 1.1.0.
//
// # Playing
//
// [New] returns the initial [State] of a match. There is no deal and no chance seat: both players [Choose] a hand and
// then [Lock] a card each round, in either order, and the loser of a round must [Discard]. [State.Apply] takes an
// [Action] and returns the next state and the resulting events:
//
//	next, events, err := state.Apply(action)
//	if err != nil {
//		return err
//	}
//	state = next
//
// An illegal action returns the state unchanged and an *[IllegalError]. [State.Pending] returns the seats that may act,
// [State.Legal] lists a seat's legal actions, and [State.Result] returns the outcome once no seat is pending. For
// search, [State.Next] applies an action without events or allocations.
//
// # Hidden information
//
// [State], [Event] and [Record] contain hidden cards and belong in trusted code, such as a server. Give players and
// bots the redacted types:
//
//	State.View(seat)  View         the current position, with the seat's legal actions
//	Event.For(seat)   Observation  one event
//	Record.For(seat)  Transcript   the match so far
//
// To prevent accidental leaks, a State or Event prints only public information and cannot be marshaled as JSON. A
// server normally keeps each match in a [Host], which records actions and observations.
//
// A client keeps its View current with [View.Advance], and steps through a match with [Transcript.Replay].
//
// # Storage
//
// [RecordOf] returns a Host's [Record], and [Record.Host] resumes it. A record has text, JSON and compact binary forms,
// and [ReadRecords] streams an archive of many. See examples/storage for databases and third-party encoders.
//
// # Values and errors
//
// A State is a small, comparable value that is safe to copy and to share between goroutines. The same rules and actions
// produce the same State on every platform. No function panics on invalid input.
//
// [ParseState], [ParseAction] and [ParseRecord] parse the text notation. Parsers accept unambiguous variations
// (whitespace and letter case in text; 1.0 for 1 and null for an omitted field in JSON) and otherwise return a
// *[ParseError].
//
// Package core7/core7test generates matches for tests, ai/core7bot provides bots, and examples/narrate describes events
// in English and Thai.
package core7
