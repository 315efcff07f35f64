// Package sim contains President's bots, and the fast simulator in which they think. The section on President in
// ai/README.md describes how they play; package presidentbot adds the exchange and Expert's search.
//
// The simulator plays one round at millions of moves per second. It counts the cards of each rank and ignores suits,
// which never affect play (P2). The engine remains authoritative: it validates every move chosen here, and tests compare
// the two move by move.
//
//	counts.go, seats.go   sets of cards and of seats
//	round.go              a position and its legal moves
//	apply.go, house.go    the rules, in the same steps as package president
//	convert.go            conversion from and to the engine's types
//
// The heuristics are the levels that follow fixed rules:
//
//	easy.go, normal.go
//	saver.go              Normal's ordinary play, which is also an opponent in training
//
// The network rates the position after each move:
//
//	hard.go               Hard: the network's move, unless the solver finds a better one
//	features.go           its inputs, and how to add one
//	encoder.go            the features of a position
//	change.go             the features that a move removes and adds
//	certain.go            the rules that override it
//	policy.go, net.go     its arithmetic
//	weights.go            the trained networks and their file format
//	baseline.go           the small network that never changes, and its use in the exchange
//	reply.go              an input of the critic, which exists only in training
//
// The inference gives Expert likely hands and a playing style for each opponent:
//
//	model.go              the styles, and rollouts with them
//	history.go            the opponents' moves in this round
//	likelihood.go         how well a hand explains those moves
//	gifts.go              how well a deal explains the exchange
//	chain.go              the Markov chain that samples deals by their likelihood
//
// The solver plays two-player endgames perfectly:
//
//	endgame.go
package sim
