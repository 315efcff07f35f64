// Package game defines the interfaces that every game implements, and [Host],
// which runs one match and keeps its history.
//
// # Running a match
//
// Each game instantiates Host with its own types and provides functions to
// start and resume a match. Random events are actions too: when the chance
// seat, cards.Chance, is pending, the caller must apply a deal.
//
//	match, err := president.NewHost(president.Default(4)) // or core7.NewHost
//	match.Pending()                                  // the seats that may act
//	match.Apply(match.State().Shuffled(pick)...)     // deal
//	match.Apply(action)                              // a trusted action, such as a bot's
//	match.Submit(seat, made, action)                 // a client's action; safe to retry
//	match.SubmitText(seat, made, "5 5")              // the same for a typed move
//	match.Update(seat, cursor)                       // send this to a player; see Client
//	match.Undo(n)                                    // take back the last n actions
//	president.RecordOf(match)                        // store this; Record.Host resumes it
//
// The Table examples in both games are small servers. To run bots on a Host,
// use ai.Table.
//
// # Writing a game
//
// A game consists of types that implement [State], [View], [Action] and
// [Event], plus an observation type: the part of an event that one seat sees.
// The other interfaces are optional. See "Adding a game" in examples/README.md.
package game
