package match

import (
	"context"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/arena"
	"github.com/cardverse/rules/cards"
)

// League configures a series of matches between bots. Fields other than Levels are as in [arena.Arena].
//
// In President, including the variants that keep its name, the seats are shuffled for each deal as by
// [arena.Arena.ShuffleSeats], so the results do not depend on the order of Levels. Other games keep that order.
type League struct {
	Levels       []ai.Level // one bot level for each seat
	First, Deals int
	Seed         uint64 // 0 is a fixed seed too: a second run repeats the deals unless Seed or First changes
	Workers      int
	Progress     func(done int)
}

// Play runs the league from the initial state of m, which it does not modify. For errors, see [arena.Arena.Run].
func (l League) Play(ctx context.Context, m Match) (arena.Report, error) {
	if m == nil {
		return arena.Report{}, ErrGame
	}
	return m.league(ctx, l)
}

func (m *match[S, V, A, E, O]) league(ctx context.Context, l League) (arena.Report, error) {
	a := arena.Arena[S, V, A, E, O]{
		Start: m.loaded().start, Deal: m.game.Definition.Deal, First: l.First, Deals: l.Deals, Seed: l.Seed, Workers: l.Workers, Progress: l.Progress,
		BotRevision:  m.game.BotRevision(),
		ShuffleSeats: m.game.Name() == presidentName,
		Score:        func(s S) []arena.Score { return m.game.scores(s.View(cards.Spectator)) },
	}
	for _, level := range l.Levels {
		if _, err := m.game.bot(level, nil); err != nil {
			return arena.Report{}, err
		}
		a.Seats = append(a.Seats, arena.Entrant[V, O, A]{Name: level.String(), New: func(pick func(n int) int) ai.Bot[V, O, A] {
			bot, _ := m.game.bot(level, pick)
			return bot
		}})
	}
	report, err := a.Run(ctx)
	if len(l.Levels) == m.Players() { // every seat has a bot, so ai.ErrSeats cannot mean a missing one
		err = m.game.withCause(err)
	}
	return report, err
}
