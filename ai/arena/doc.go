// Package arena measures the strength of bots in duplicate tournaments.
//
// To reduce variance, each deal is played once for every rotation of the bots
// around the seats. [Report.Mean] returns a bot's mean score and
// [Report.Difference] the paired difference between two bots, both with
// confidence intervals over deals. Rotation alone leaves each bot its neighbors:
// to rank bots in a game of three or more seats, set [Arena.ShuffleSeats].
//
// Results do not depend on the number of workers: random streams are derived
// from the seed, deal and seat, and all sums are integers. [Merge] combines
// reports, so a run can be split across machines or resumed.
package arena
