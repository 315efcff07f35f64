// Package train is a vectorized reinforcement learning environment for President and CORE7. It runs a batch of matches,
// one per row. Each step takes one action per row and writes directly into arrays that the caller owns.
//
//	m, err := train.NewPresident(president.Default(4), train.Options{Rows: 1024, Seed: 7})
//	err = m.Look(arrays)                // initial observations
//	err = m.Step(ctx, actions, arrays)  // in a loop
//
// The C library and the Python package, in ../c and ../python, expose the same environment.
//
// # Steps and rewards
//
// A learner is a seat that the caller controls. Bots play the other seats within a step, so every row is always waiting
// for one learner, whose observation and action mask are in [Arrays]. If any action is illegal, the step fails and
// nothing changes.
//
// Rows reset automatically. When a match ends, Over is 1, and Rewards and Final hold the reward and terminal observation
// of every seat, including seats that went out earlier. Observations, Masks and Seats already describe the next match.
//
// Rewards are 0 until a match ends. In President they are the total points of all rounds; in CORE7 they are 1 for a win,
// -1 for a loss and 0 for a draw.
//
// # Actions
//
// President has 105 actions. Suits do not affect play, so a set uses the lowest suits that the seat holds.
//
//	0           pass
//	1 + 4r + k  play k+1 cards of rank r, where r is 0 for 3 and 12 for 2
//	53 + 4r + s return the card of rank r and suit s (clubs, diamonds, hearts, spades)
//
// Returning two cards in the exchange takes two steps, in either order. Other seats do not see the first choice.
//
// CORE7 has 128 actions. Its simultaneous decisions are serialized: seat 0 acts first, and seat 1 sees only that it has
// acted.
//
//	0 to 119    choose a hand, in the order of core7.Hands
//	120 + c     lock a card of color c: red, green, blue, gray
//	124 + c     discard a card of color c
//
// Every mask allows at least one action. A finished match has no legal actions; if you need a mask for Final, allow only
// action 0, so that a masked softmax does not produce NaN.
//
// # Observations
//
// An observation is a vector of bytes whose layout is given by [Shape]. It depends only on the seat's View and on the
// passes in the seat's Observations, so it reveals no hidden information. Suits are omitted.
//
// # Determinism
//
// The same seed, rules, seats and actions produce the same arrays on every machine and with any number of threads. A row
// does not depend on the batch size, and its sequence of deals does not depend on the actions or the bots. Each round
// takes the next deal of that sequence, so the deals of later matches depend on the round in which a match is reset.
// [Matches.Record] and [Matches.Position] export a match; [Matches.Set] loads one.
package train
