// Package president implements the rules of President, a shedding card game for three to six players. Players take
// turns beating a set of same-rank cards with a higher set, and the first to run out of cards wins the round. The ranks
// V, D and R are jack, queen and king.
//
// The engine performs no I/O and has no clock or random number generator. README.md in this directory states the rules
// as numbered clauses (P1 to P31, and H1 to H6 for house rules), which comments and errors cite.
//
// # Dealing
//
// [New] returns a [State] in which no cards have been dealt. Dealing is done by the chance seat, [cards.Chance], a
// pseudo-player that represents randomness. At the start of every round it is the only pending seat, and the caller
// must apply one [Deal] per player, in seat order. There are too many possible deals to list, so [State.Legal] yields
// nothing for the chance seat. Use [State.Shuffled] with your own random source, or supply fixed hands:
//
//	for _, deal := range state.Shuffled(rand.IntN) { // empty unless a deal is due
//		if state, _, err = state.Apply(deal); err != nil {
//			return err
//		}
//	}
//
// # Playing
//
// Players act with [Play], [Pass] and, in the card exchange before later rounds, [Return]. [State.Apply] takes an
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
// # Options
//
// [Default] returns the official rules, whose options are Rules.Players, Rules.Rounds and Rules.Revolution. They do not
// say who leads later rounds, so Rules.Leader selects an interpretation (P5).
//
// House rules are off by default and can be combined freely:
//
//	Rules.Opener    the 3 of clubs opens the match (H1)
//	Rules.Reenter   a pass lasts only until the next set is played (H2)
//	Rules.Equal     an equal rank may follow, and optionally skips a seat (H3)
//	Rules.Enders    selected ranks end the trick (H4)
//	Rules.Penalty   going out on the highest or a trick-ending rank takes the worst place (H5)
//	Rules.Exchange  one card is exchanged, or none (H6)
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
// Package president/presidenttest generates matches for tests, ai/presidentbot provides bots, and examples/narrate
// describes events in English and Thai.
package president
