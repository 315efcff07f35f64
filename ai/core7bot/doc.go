// Package core7bot provides bots that play CORE7.
//
// [New] returns a bot of a given level, and [Policy] returns that level's exact
// action probabilities. [Assess] returns the expected value of each legal
// action, for hints and tutorials. Package [exploit] computes the best response
// to any policy.
//
// Random and Easy choose uniformly among the legal actions. Normal follows
// sensible rules but loses to a player who counts cards. Hard and Expert are
// unexploitable: no strategy beats them on average. Expert gains more from weak
// opponents, except under core7.Rules.FewerGrays, where the two play alike.
//
// See ai/README.md for the strategies and their measured strength.
package core7bot
