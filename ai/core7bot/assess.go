package core7bot

import (
	"cmp"
	"context"
	"math"
	"math/big"
	"slices"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/core7bot/exploit"
	"github.com/cardverse/rules/core7"
)

// Assessment is the expected value of an action.
type Assessment struct {
	Action core7.Action
	// Gain is the expected match result: 1 for a win, 0 for a draw, -1 for a loss.
	Gain float64
	// Chance is the probability that Expert takes the action.
	Chance float64
}

// Assess returns the expected value of each legal action, best first, assuming
// that the opponent plays at the given level and the viewer continues with the
// best response. Nothing is sampled; [exploit.Choices] returns the same values
// as fractions.
//
// The error is [ErrLevel], [ErrNothing], ctx.Err(), or [exploit.ErrView] if the
// opponent has made a move that its level never makes. Random and Easy can make
// any legal move.
//
// Most calls take milliseconds. Choosing a hand against Normal, Hard or Expert,
// and the position after the first round against Random or Easy, take a few
// tenths of a second.
func Assess(ctx context.Context, against ai.Level, view core7.View) ([]Assessment, error) {
	policy, err := Policy(against)
	if err != nil {
		return nil, err
	}
	experts, total := expert.moves(view), int64(0)
	if len(experts) == 0 {
		return nil, ErrNothing
	}
	for _, share := range experts {
		total += share.Weight
	}
	var choices []exploit.Choice
	if view.NumRounds() == 0 && against <= ai.Easy {
		choices = againstEasy(view)
	} else if choices, err = exploit.Choices(ctx, policy, view); err != nil {
		return nil, err
	}
	list := make([]Assessment, len(choices))
	for i, c := range choices {
		list[i].Action = c.Action
		list[i].Gain = nearestFloat(c.Gain)
		for _, share := range experts {
			if share.Action == c.Action {
				list[i].Chance = float64(share.Weight) / float64(total)
			}
		}
	}
	slices.SortStableFunc(list, func(a, b Assessment) int { return cmp.Compare(b.Gain, a.Gain) })
	return list, nil
}

// nearestFloat returns the float64 nearest to r, for ordinary magnitudes. r.Float64
// would link fmt, about 5% of the WebAssembly engine's size.
func nearestFloat(r *big.Rat) float64 {
	shift := 62 + r.Denom().BitLen() - r.Num().BitLen()
	num, den := new(big.Int).Abs(r.Num()), new(big.Int).Set(r.Denom())
	num.Lsh(num, uint(max(shift, 0)))
	den.Lsh(den, uint(max(-shift, 0)))
	quotient, rest := num.QuoRem(num, den, new(big.Int))
	n := quotient.Int64() // 62 or 63 bits
	if rest.Sign() != 0 {
		n |= 1 // a sticky bit, to distinguish an exact half from slightly more
	}
	return math.Ldexp(float64(int64(r.Sign())*n), -shift)
}
