package match

import (
	"context"
	"math/rand/v2"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/cards"
)

// Bots assigns bots to seats for [Match.Step]. With the zero value, Step only deals.
type Bots struct {
	// Levels holds each seat's bot level. A zero or missing entry means a human player.
	Levels []ai.Level
	// Pick returns the random source for the next decision of a bot or of cards.Chance: a function that returns a number
	// in [0, n). If Pick is nil, the global generator of math/rand/v2 is used. If it returns nil, or a new generator with
	// the same seed each time, every deal is the same and the bots are predictable.
	Pick func(by cards.Seat) func(n int) int
	// Watch, if set, is called after each action. A deal is several actions.
	Watch func(by cards.Seat)
}

func (b Bots) pick(by cards.Seat) func(n int) int {
	if b.Pick == nil {
		return rand.IntN
	}
	return b.Pick(by)
}

func (m *match[S, V, A, E, O]) Step(ctx context.Context, b Bots) (acted bool, err error) {
	t := ai.Table[S, V, A, E, O]{Bots: make([]ai.Bot[V, O, A], m.Players())}
	if m.game.Definition.Deal != nil {
		t.Deal = func(s S) []A { return m.game.Definition.Deal(s, b.pick(cards.Chance)) }
	}
	for seat, level := range b.Levels[:min(len(b.Levels), m.Players())] {
		if level != 0 {
			t.Bots[seat] = ai.Func[V, O, A](func(ctx context.Context, v V, past []O) (A, error) {
				return m.game.choose(ctx, v, past, level, b.pick(v.Seat()))
			})
		}
	}
	if b.Watch != nil {
		t.Watch = func(move ai.Move[S, A, E]) { b.Watch(move.By) }
	}
	acted, err = t.Step(ctx, m.host())
	if m.Pending().Has(cards.Chance) {
		err = m.game.withCause(err)
	}
	return acted, err
}

// choose returns a bot's action. If ctx is canceled, it returns an error even if the bot has a partial result.
func (g *typedGame[S, V, A, E, O]) choose(ctx context.Context, v V, past []O, level ai.Level, pick func(n int) int) (a A, err error) {
	bot, err := g.bot(level, pick)
	if err != nil {
		return a, err
	}
	if a, err = bot.Choose(ctx, v, past); err == nil && ctx != nil {
		err = ctx.Err()
	}
	return a, err
}

// bot returns a bot of the given level, or a random player if the game defines no bots.
func (g *typedGame[S, V, A, E, O]) bot(level ai.Level, pick func(n int) int) (ai.Bot[V, O, A], error) {
	if g.Bot != nil {
		return g.Bot(level, pick)
	}
	return ai.Func[V, O, A](func(_ context.Context, v V, _ []O) (a A, err error) {
		legal := v.AppendLegal(nil)
		if len(legal) == 0 {
			return a, ai.ErrNothing
		}
		return legal[cards.Pick(pick, len(legal))], nil
	}), nil
}
