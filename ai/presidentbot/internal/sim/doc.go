// Package sim is a fast simulator for rounds of President. It tracks card counts per rank and ignores suits, which
// never affect play (P2). A position is thus a few machine words, and it plays millions of moves per second. The
// package also contains the players that need no search, and an exact solver for two-player endgames.
//
// The engine remains authoritative: it validates every move chosen here, and tests compare the two move by move.
package sim
