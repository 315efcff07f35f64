package ai_test

import (
	"context"
	"encoding/xml"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io"
	"maps"
	"math"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/arena"
	"github.com/cardverse/rules/ai/core7bot"
	"github.com/cardverse/rules/ai/core7bot/exploit"
	"github.com/cardverse/rules/ai/presidentbot"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/game"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/core7/core7test"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

type (
	core7Arena   = arena.Arena[core7.State, core7.View, core7.Action, core7.Event, core7.Observation]
	core7Entrant = arena.Entrant[core7.View, core7.Observation, core7.Action]
)

// edgeCaseCalls calls the exported functions of ai and the bot packages with edge cases: zero values, nil, seats that
// are not in the match, views from any phase and corrupt observations. ctx is nil.
var edgeCaseCalls = map[string]func(ctx context.Context, pick func(int) int){
	"ai.Func.Choose": func(ctx context.Context, _ func(int) int) {
		_, _ = presidentFunc(nil).Choose(ctx, president.View{}, nil)
	},
	"ai.BotError.Error":  func(context.Context, func(int) int) { _ = new(ai.BotError).Error() },
	"ai.BotError.Unwrap": func(context.Context, func(int) int) { _ = new(ai.BotError).Unwrap() },
	"ai.BotError.Stack":  func(context.Context, func(int) int) { _ = new(ai.BotError).Stack() },
	"ai.BotError.UnmarshalYAML": func(context.Context, func(int) int) {
		_ = new(ai.BotError).UnmarshalYAML(func(any) error { return nil })
	},
	"ai.BotError.UnmarshalXML": func(context.Context, func(int) int) { _ = xml.Unmarshal([]byte("<e/>"), new(ai.BotError)) },
	"ai.Move.Format": func(context.Context, func(int) int) {
		_ = fmt.Sprint(ai.Move[president.State, president.Action, president.Event]{}, ai.Move[any, any, error]{Events: []error{nil}})
	},
	"ai.NewRace":       func(context.Context, func(int) int) { ai.NewRace(-1) },
	"ai.Race.Best":     func(context.Context, func(int) int) { new(ai.Race).Best() },
	"ai.Race.Estimate": func(_ context.Context, pick func(int) int) { ai.NewRace(2).Estimate(pick(5) - 2) },
	"ai.Race.GiveUp":   func(_ context.Context, pick func(int) int) { ai.NewRace(2).GiveUp(pick(5) - 2) },
	"ai.Race.Run": func(ctx context.Context, pick func(int) int) {
		ai.NewRace(2).Run(ctx, 3, nil)
		ai.NewRace(2).Run(ctx, 3, func() func(int) int { return nil })
		new(ai.Race).Run(ctx, 3, func() func(int) int { return pick })
	},
	"ai.Search.Choose": func(ctx context.Context, pick func(int) int) {
		_, _ = core7Search{}.Choose(ctx, randomCore7View(pick), nil)
		search := newCore7Search(1, 3)
		search.Pick = nil
		_, _ = search.Choose(ctx, randomCore7View(pick), nil)
	},
	"ai.Table.Play": func(ctx context.Context, _ func(int) int) {
		_ = new(presidentTable).Play(ctx, nil)
		_ = new(presidentTable).Play(ctx, new(president.Host))
		_ = new(presidentTable).Play(ctx, game.NewHost(president.State{}, -1))
		match, _ := core7.NewHost(core7.Default())
		_ = (&core7Table{Bots: []core7Bot{nil, core7bot.Bot{}, nil}, Fallback: core7bot.Func(nil)}).Play(ctx, match)
	},
	"ai.Table.Step": func(ctx context.Context, _ func(int) int) {
		_, _ = new(presidentTable).Step(ctx, nil)
		match, _ := president.NewHost(president.Default(3))
		_, _ = (&presidentTable{Deal: func(president.State) []president.Action { panic("no cards") }}).Step(ctx, match)
	},

	"arena.Arena.Run": func(ctx context.Context, pick func(int) int) {
		start, _ := core7.New(core7.Default())
		valid := core7Entrant{New: func(pick func(int) int) ai.Bot[core7.View, core7.Observation, core7.Action] {
			bot, _ := core7bot.New(ai.Easy, pick)
			return bot
		}}
		for _, a := range []core7Arena{
			{},
			{Start: start, Deals: 1, Seats: []core7Entrant{valid, valid}, Score: func(core7.State) []arena.Score { return nil }},
			{Start: start, Deals: 1, Seats: []core7Entrant{valid, valid}, Score: func(core7.State) []arena.Score { panic("no score") }},
			{Start: start, Deals: 1, Seats: []core7Entrant{valid, valid}, Score: func(core7.State) []arena.Score {
				return []arena.Score{{Place: math.MaxInt}, {Place: -1}}
			}},
			{Start: start, Deals: 1, Seats: []core7Entrant{valid, valid}, Progress: func(int) { panic("no progress") },
				Score: func(core7.State) []arena.Score { return make([]arena.Score, 2) }},
			{Start: start, Deals: 1, Seats: []core7Entrant{valid, {New: func(func(int) int) core7Bot { return nil }}},
				Score: func(core7.State) []arena.Score { return make([]arena.Score, 2) }},
			{Start: start, Deals: 1, Seats: []core7Entrant{valid, {New: func(func(int) int) core7Bot { panic("no bot") }}},
				Score: func(core7.State) []arena.Score { return make([]arena.Score, 2) }},
		} {
			_, _ = a.Run(ctx)
		}
	},
	"arena.Merge": func(context.Context, func(int) int) {
		_, _ = arena.Merge(arena.Report{}, arena.Report{Lines: make([]arena.Line, 2)})
	},
	"arena.Report.Mean": func(_ context.Context, pick func(int) int) {
		arena.Report{Deals: 3, Lines: make([]arena.Line, 2)}.Mean(pick(5) - 2)
	},
	"arena.Report.Difference": func(_ context.Context, pick func(int) int) {
		arena.Report{Deals: pick(3), Lines: make([]arena.Line, 2)}.Difference(pick(5)-2, pick(5)-2)
	},
	"arena.Line.PerSecond": func(context.Context, func(int) int) { arena.Line{}.PerSecond() },
	"arena.Report.WriteCSV": func(context.Context, func(int) int) {
		_ = arena.Report{Lines: make([]arena.Line, 2)}.WriteCSV(io.Discard)
	},

	"core7bot.New":       func(_ context.Context, pick func(int) int) { _, _ = core7bot.New(ai.Level(pick(9)), nil) },
	"core7bot.Bot.Level": func(context.Context, func(int) int) { core7bot.Bot{}.Level() },
	"core7bot.Bot.Choose": func(ctx context.Context, pick func(int) int) {
		bot, _ := core7bot.New(ai.Level(pick(7)), nil)
		_, _ = bot.Choose(ctx, randomCore7View(pick), nil)
	},
	"core7bot.Policy": func(_ context.Context, pick func(int) int) {
		if policy, err := core7bot.Policy(ai.Level(pick(7))); err == nil {
			policy.Moves(randomCore7View(pick))
			policy.Recall(randomCore7View(pick))
		}
	},
	"core7bot.Assess": func(ctx context.Context, pick func(int) int) {
		if view := randomCore7View(pick); view.Hand().Len() < 5 {
			_, _ = core7bot.Assess(ctx, ai.Level(pick(7)), view)
		}
	},

	"exploit.Best": func(ctx context.Context, _ func(int) int) {
		_, _ = exploit.Best(ctx, core7.Default(), exploit.Policy{})
	},
	"exploit.From": func(ctx context.Context, pick func(int) int) {
		policy, _ := core7bot.Policy(ai.Hard)
		s := randomCore7State(pick)
		if s.Hand(0).Len() > 4 {
			s = core7.State{}
		}
		for _, p := range []exploit.Policy{{}, policy, {Moves: policy.Moves}} {
			_, _, _ = exploit.From(ctx, p, []core7.State{s}, []int64{1})
			_, _, _ = exploit.From(ctx, p, []core7.State{s, s}, []int64{1 << 62, 1 << 62})
		}
	},
	"exploit.Meet": func(ctx context.Context, _ func(int) int) {
		policy, _ := core7bot.Policy(ai.Hard)
		_, _ = exploit.Meet(ctx, core7.Default(), policy, exploit.Policy{})
	},
	"exploit.Choices": func(ctx context.Context, pick func(int) int) {
		if view := randomCore7View(pick); view.Hand().Len() < 4 {
			_, _ = exploit.Choices(ctx, exploit.Policy{}, view)
		}
	},
	"exploit.Outcome.Gain": func(context.Context, func(int) int) { exploit.Outcome{}.Gain() },
	"exploit.Answer.Line":  func(context.Context, func(int) int) { _, _ = new(exploit.Answer).Line() },
	"exploit.Answer.Reply": func(_ context.Context, pick func(int) int) { new(exploit.Answer).Reply().Moves(randomCore7View(pick)) },

	"presidentbot.DefaultBudget": func(context.Context, func(int) int) { _ = presidentbot.DefaultBudget() },
	"presidentbot.New":           func(_ context.Context, pick func(int) int) { _, _ = presidentbot.New(ai.Level(pick(9)), nil) },
	"presidentbot.NewWith": func(_ context.Context, pick func(int) int) {
		_, _ = presidentbot.NewWith(ai.Level(pick(9)), nil, presidentbot.Budget{Worlds: pick(3) - 1, Nodes: pick(3) - 1})
	},
	"presidentbot.Bot.Level": func(context.Context, func(int) int) { presidentbot.Bot{}.Level() },
	"presidentbot.Bot.Choose": func(ctx context.Context, pick func(int) int) {
		bot, _ := presidentbot.NewWith(ai.Level(pick(7)), nil, presidentbot.Budget{Worlds: 2, Nodes: 10})
		view, past := randomPresidentView(pick)
		_, _ = bot.Choose(ctx, view, past)
	},
	"presidentbot.Bot.Assess": func(ctx context.Context, pick func(int) int) {
		bot, _ := presidentbot.NewWith(ai.Expert, nil, presidentbot.Budget{Worlds: 2, Nodes: 10, Time: time.Duration(pick(2))})
		view, past := randomPresidentView(pick)
		_, _ = bot.Assess(ctx, view, past)
		_, _ = presidentbot.Bot{}.Assess(ctx, view, past)
	},
}

var testSeats = []cards.Seat{0, 1, 2, 5, cards.MaxSeat, cards.Spectator, cards.Chance, cards.Nobody, -100}

// randomCore7State returns a random CORE7 position, or occasionally the zero State.
func randomCore7State(pick func(int) int) (s core7.State) {
	record := core7test.Match(core7.Default(), pick)
	stop := pick(len(record.Actions) + 1)
	for step := range record.Replay() {
		if s = step.State; stop == 0 {
			break
		}
		stop--
	}
	if pick(20) == 0 {
		return core7.State{}
	}
	return s
}

func randomCore7View(pick func(int) int) core7.View {
	return randomCore7State(pick).View(testSeats[pick(len(testSeats))])
}

// randomPresidentView returns a random President view, and observations that are often inconsistent with it.
func randomPresidentView(pick func(int) int) (president.View, []president.Observation) {
	rules := president.Default(3 + pick(4))
	rules.Rounds = 1 + pick(2)
	record := presidenttest.Match(rules, pick)
	record.Actions = record.Actions[:pick(len(record.Actions)+1)]
	match, _ := record.Host()
	seat := testSeats[pick(len(testSeats))]
	if turn := match.Pending().First(); pick(3) > 0 {
		seat = turn
	}
	past := slices.Clone(match.Observations(seat, 0))
	for range pick(4) {
		if len(past) > 0 {
			o := &past[len(past)-1-pick(min(len(past), 12))]
			o.Seat, o.Kind = testSeats[pick(len(testSeats))], president.EventKind(pick(14))
			o.Cards = cards.Set(pick(1<<30)) << pick(40)
		}
	}
	if pick(4) == 0 { // attribute one seat's actions to another
		from, to := cards.Seat(pick(rules.Players)), testSeats[pick(len(testSeats))]
		for i := range past {
			if past[i].Seat == from {
				past[i].Seat = to
			}
		}
	}
	return match.View(seat), past
}

// No function in edgeCaseCalls panics, and the map covers every exported function of these packages outside level.go.
func TestEdgeCasesDoNotPanic(t *testing.T) {
	pick := seededPick(21)
	for _, name := range slices.Sorted(maps.Keys(edgeCaseCalls)) {
		for range 200 {
			require.NotPanics(t, func() { edgeCaseCalls[name](nil, pick) }, name)
		}
	}
	for _, folder := range []string{".", "arena", "core7bot", "core7bot/exploit", "presidentbot"} {
		files, err := filepath.Glob(folder + "/[^.]*.go")
		require.NoError(t, err)
		require.NotEmpty(t, files, folder)
		for _, path := range files {
			if strings.HasSuffix(path, "_test.go") || path == "level.go" {
				continue
			}
			file, err := parser.ParseFile(token.NewFileSet(), path, nil, 0)
			require.NoError(t, err)
			for _, declaration := range file.Decls {
				if f, ok := declaration.(*ast.FuncDecl); ok && f.Name.IsExported() && ast.IsExported(receiverPrefix(f)+"F") {
					require.Contains(t, edgeCaseCalls, file.Name.Name+"."+receiverPrefix(f)+f.Name.Name)
				}
			}
		}
	}
}

// receiverPrefix returns the name of a method's receiver type followed by a dot, or "" for a function.
func receiverPrefix(f *ast.FuncDecl) string {
	if f.Recv == nil {
		return ""
	}
	e := f.Recv.List[0].Type
	for {
		switch x := e.(type) {
		case *ast.StarExpr:
			e = x.X
		case *ast.IndexListExpr:
			e = x.X
		case *ast.IndexExpr:
			e = x.X
		case *ast.Ident:
			return x.Name + "."
		}
	}
}
