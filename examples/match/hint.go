package match

import (
	"errors"

	"github.com/cardverse/rules/ai"
)

// Question holds the options for [Look.Hint]. The zero value is valid.
type Question struct {
	// Against is the opponent's assumed level, in CORE7; 0 means Easy.
	Against ai.Level
	// Worlds is the maximum number of determinizations (random deals of the unseen cards); 0 means the default.
	Worlds int
	// Pick returns a random number in [0, n) for sampling. Nil acts as a function that always returns 0. Asking again then
	// repeats the same estimate, with the same sampling error.
	Pick func(n int) int
}

// Hint lists a seat's choices with their expected values. The best is first, but the values need not descend.
type Hint struct {
	Choices []Choice
	Against ai.Level // the opponent level actually assumed; 0 if the game assumes none
}

// Choice is an action with its expected value, Worth. In President, that is points in the current round. In CORE7, it
// is the match outcome, where a win is 1, a draw 0 and a loss -1.
type Choice struct {
	Action    Action
	Known     bool // the action was evaluated, so Worth is valid
	Worth     float64
	Exact     bool    // Worth is exact rather than estimated
	Low, High float64 // 95% confidence interval, for sampling error only; both equal Worth if Exact
	Chance    float64 // the probability that Expert takes this action, in CORE7
}

// ErrUnknown is returned by [Look.Hint] for a game without hints.
var ErrUnknown = errors.New("match: this game has no hints, because it does not supply Definition.Assess")
