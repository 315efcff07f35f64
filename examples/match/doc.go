// Package match provides one non-generic API over every game, its bots and its narration. Use it to write a front end, a
// server or a bot arena.
//
//	m, err := match.NewPresident(president.Default(4))    // or NewCore7, or Read for a record
//	acted, err := m.Step(ctx, match.Bots{Levels: levels}) // deal, or let one bot act
//	me := m.Look(0)                                       // what seat 0 may know
//	me.Sentences(0, narrate.English)                      // the narration so far
//	me.Choices()                                          // its legal actions
//	m.Submit(0, me.Made(), choice)                        // apply one; safe to retry
//
// A [Match] contains every hidden card, so keep it on the server or in other trusted code. A [Look] is an immutable
// snapshot of what one seat may know, which is all that a screen, a bot or a hint needs.
//
// Views, actions and observations keep their concrete types. Game-specific code, such as a renderer, uses a type
// assertion: me.View().(president.View).
//
// Test errors with errors.Is and errors.As.
//
// [Core7] and [President] each return a [Game], which creates matches and parses that game's documents. [Define] builds
// a Game from your own types; see "Adding a game" in examples/README.md.
package match
