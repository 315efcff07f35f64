// Package presidentbot provides bots that play President under any house rules.
//
// [New] returns a [Bot], which chooses actions ([Bot.Choose]) and estimates
// their values for hints ([Bot.Assess]). It uses only its seat's view, its
// observations and its random source (P28). There are five levels:
//   - Random chooses uniformly from [president.View.AppendDistinct].
//   - Easy (P29) plays its lowest cards and passes only when it must.
//   - Normal (P30) saves 2s and fours of a kind and avoids breaking sets. With
//     only one other rank left, it plays its 2s first.
//   - Hard (P31) counts cards and scores moves with a neural network trained by
//     self-play. It solves small two-player endgames.
//   - Expert runs a determinized Monte Carlo search, guided by Hard, within a
//     [Budget]. It solves two-player endgames exactly.
//
// See ai/README.md for the algorithms, measured strength and limits, and for
// where each is in the code.
package presidentbot
