// Package cards defines the types that all games share: ranks, suits, cards,
// seats, sets of these, and parse errors. It also provides a reproducible
// shuffle.
//
// A [Card] is one byte, a [Set] is a 64-bit set of cards, and [Seats] is a set
// of seats. They are comparable values and safe for concurrent use; only their
// Unmarshal methods modify the receiver. Methods accept any bit pattern without
// panicking and ignore bits that represent no card or seat.
//
// Cards sort in President's order of play (clauses P2, P6 and P23 in
// president/README.md): three is the lowest rank and two the highest. Within a
// rank, clubs are lowest and spades highest.
//
// # Notation
//
// A card is written as a rank (3 4 5 6 7 8 9 10 V D R A 2) followed by a suit
// (c d h s), as in 3c or 10h. V, D and R are the jack, queen and king (French
// valet, dame, roi). [ParseCard], [ParseSet] and [ParseRanks] ignore case and also accept J, Q, K and T.
//
// # Randomness
//
// The caller supplies all randomness as a function pick(n int) int that returns
// a number in [0, n). It is usually IntN from math/rand/v2; see [Pick]. In a fuzz
// test, seed that generator with a hash of the input. Choices that are read from
// the input, directly or through rapid.MakeFuzz, run out before a match ends.
package cards
