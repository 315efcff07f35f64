package gametest_test

//lint:file-ignore SA1019 deprecated functions must not panic either

import (
	"context"
	"errors"
	"go/parser"
	"go/token"
	"io"
	"io/fs"
	"math"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/arena"
	"github.com/cardverse/rules/ai/core7bot"
	"github.com/cardverse/rules/ai/core7bot/exploit"
	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/ai/presidentbot"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/archive"
	"github.com/cardverse/rules/cards/compact"
	"github.com/cardverse/rules/cards/game"
	"github.com/cardverse/rules/cards/notation"
	"github.com/cardverse/rules/cards/sqljson"
	"github.com/cardverse/rules/cards/wire"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/core7/core7test"
	"github.com/cardverse/rules/examples/goofspiel"
	"github.com/cardverse/rules/examples/house"
	"github.com/cardverse/rules/examples/match"
	"github.com/cardverse/rules/examples/narrate"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// packages lists, for each library package of the module, its exported functions and values of its exported types.
// TestNothingPanics fails if one is missing. Most generic ones are instantiated for Goofspiel. The field uncalled names
// the exports that are tested in another way, or not at all.
var packages = map[string]struct {
	values   []any
	uncalled []string
}{
	"core7":     {}, // these two have their own TestNothingPanics
	"president": {},
	"cards": {values: []any{
		cards.CardOf, cards.ParseCard, cards.ParseSeat, cards.SeatsOf, cards.SetOf, cards.ParseSet, cards.ParseSorted, cards.Pick, cards.Shuffle,
		cards.ParseRanks, cards.RanksOf, cards.Ranks(0), ^cards.Ranks(0), cards.ValidName, cards.Card(0), cards.Card(5), cards.Card(255), cards.Set(0), cards.Deck, ^cards.Set(0), cards.Seats(0), ^cards.Seats(0),
		cards.Rank(0), cards.Ace, cards.Rank(255), cards.Suit(0), cards.Suit(255), cards.Seat(-128), cards.Chance, cards.Seat(127),
		cards.Canceled, cards.Cause("?"), cards.Termination{}, cards.Termination{Cause: cards.Resigned, Seat: -9}, cards.Comments{{Action: -1}},
		cards.ParseError{}, cards.ParseError{Offset: math.MinInt, Line: -1}, cards.Tags{}, cards.Tags{Players: []string{"\xff"}, Extra: make([]cards.Tag, 2)},
	}},
	"cards/archive": {values: []any{archive.Split, archive.Read[core7.Record], archive.Decode[core7.Record], archive.Entry{}}},
	"cards/compact": {values: []any{compact.GameOf, compact.Codec[core7.State, core7.Action]{}}},
	"cards/sqljson": {values: []any{sqljson.Column[core7.Record]{}, &sqljson.Column[core7.Record]{}}},
	"cards/game": {values: []any{
		game.NewHost[state, view, action, goofspiel.Event, observation], game.Resume[state, view, action, goofspiel.Event, observation], game.ErrAhead, game.Refusal(""),
		game.Load[state, view, action, goofspiel.Event, observation], game.Replay[state, view, action, goofspiel.Event], game.Views[view, goofspiel.Event, observation],
		host{}, game.NewHost(goofspiel.New(), 2), game.NewHost(goofspiel.New(), math.MinInt), game.NewHost(state{}, math.MaxInt),
		game.Client[view, observation]{}, game.Update[view, observation]{}, game.Update[view, observation]{Cursor: "1", View: new(view), Observations: make([]observation, 2)},
	}},
	"cards/notation": {values: []any{
		notation.AppendHead, notation.CutHead, notation.ParseName[cards.Rank], notation.MarshalName[cards.Rank], notation.UnmarshalName[cards.Rank],
		notation.ShiftOffset, notation.Locate, notation.ParseNumber, notation.CutFields, notation.ParseActions[cards.Card], notation.TooMany,
		notation.AppendTag, notation.CutTag, notation.AppendText[cards.Card], notation.UnmarshalText[cards.Card],
		notation.GameOf, notation.PlaceOf, notation.Read[cards.Card], notation.ReadAction[cards.Rank], notation.ReadActions[cards.Card], notation.ReadFields,
		notation.AppendRecord[core7.Action], notation.ReadRecord[cards.Card], notation.ReadRecordWithRevision[cards.Card], notation.ReadHead, notation.ReadName[cards.Rank], notation.Skip,
		notation.ReadMove[core7.Action], notation.ResolveMove[core7.Action], notation.Word{},
	}},
	"cards/wire": {values: []any{
		//lint:ignore SA1019 deprecated functions must not panic either
		wire.Document, wire.Unmarshal[int], wire.Name[cards.Rank], wire.NameAt[cards.Rank], wire.Locate, wire.Member[int], wire.Actions[int], wire.Head, wire.Marshal[int],
		wire.MarshalBSON, wire.UnmarshalYAML, wire.Document(nil), document, []wire.Value{{}, document.Value("a")}, wire.Value{}, document.Value("a"), new(writer),
		wire.Form[int]{Read: func(o *wire.Object) (int, error) { return 0, o.Close() }, List: true},
	}, uncalled: []string{"Writer"}},
	"core7/core7test": {values: []any{
		core7test.Case, core7test.Minimize, core7test.Comparison{}, core7test.Late, core7test.Random, core7test.Ending, core7test.Match, core7test.NewModel, core7test.Model{},
	}, uncalled: []string{"Perft", "Vectors", "Walk"}},
	"president/presidenttest": {values: []any{
		presidenttest.Case, presidenttest.Minimize, presidenttest.Comparison{},
		presidenttest.Late, presidenttest.Rules, presidenttest.Random, presidenttest.Match, presidenttest.NewModel, presidenttest.Situations, presidenttest.Situated,
		presidenttest.Situation(0), presidenttest.Situation(200), presidenttest.Model{}, presidenttest.Position{},
		presidenttest.Position{Rules: president.Default(3), Hands: make([]cards.Set, 3), Turn: -5, Out: make([]cards.Seat, 9)},
		presidenttest.Position{
			Rules: president.Rules{Players: 3, Rounds: 9}, Hands: []cards.Set{1 << 5, 1 << 8, 1 << 12}, Top: 1 << 20, Owner: 1, Passed: make([]cards.Seat, 9),
			Before: make([]cards.Seat, 3), Round: 9, Points: []int{math.MinInt, -1, math.MaxInt},
		},
	}, uncalled: []string{"Perft", "PerftPlays", "Vectors", "Walk"}},
	"ai": {values: []any{
		ai.Levels, ai.ParseLevel, ai.NewRace, ai.Race{}, ai.BotError{}, ai.Level(0), ai.Level(200), ai.Move[state, action, goofspiel.Event]{},
		ai.Func[view, observation, action](nil), search{}, newSearchBot(nil), table{}, table{Bots: []player{nil, newSearchBot(nil)}},
	}},
	"ai/arena": {values: []any{
		arena.Merge, arena.Report{}, arena.Report{Deals: math.MaxInt, Lines: []arena.Line{{Name: "a", Seats: -1, Points: math.MaxInt}, {}}},
		arena.Line{}, arena.Line{Took: 1, Decisions: math.MaxInt}, arena.Arena[state, view, action, goofspiel.Event, observation]{},
		arena.Arena[state, view, action, goofspiel.Event, observation]{Deals: 1, Seats: make([]arena.Entrant[view, observation, action], 20)},
	}},
	"ai/core7bot":         {values: []any{core7bot.Assess, core7bot.New, core7bot.Policy, core7bot.Bot{}}},
	"ai/core7bot/exploit": {values: []any{exploit.Best, exploit.From, exploit.Choices, exploit.Meet, exploit.Outcome{}, exploit.Answer{}}},
	"ai/gametest": {values: []any{
		gametest.Holds, gametest.Options[core7.Rules], gametest.Text[cards.Card], gametest.Match[state, action]{}, gametest.Match[state, action]{Players: math.MaxInt},
		gametest.Match[state, action]{Players: math.MinInt}, gametest.WalkError[action]{},
		gametest.Minimize[state, action], gametest.Differential[state, action]{}, gametest.Difference{}, gametest.EventsOutput[int, int],
	}, uncalled: []string{ // most of these take a T and report failures to it
		"Calls", "Clauses", "Conformance", "Constants", "Document", "Frozen", "Game", "Golden", "Names", "Readers", "Records", "Released", "RoundTrip", "Uncalled", "Undocumented",
		"Walk", // called through core7test and presidenttest below
	}},
	"ai/presidentbot": {values: []any{presidentbot.New, presidentbot.NewWith, presidentbot.DefaultBudget, presidentbot.Bot{}}},
	"examples/goofspiel": {values: []any{
		goofspiel.New, goofspiel.Game, goofspiel.Bid, state{}, goofspiel.New(), view{}, action{}, goofspiel.Event{}, observation{}, observation{Seat: 9, Bids: [2]int{1, 0}},
	}},
	"examples/house": {values: []any{
		house.Game[house.Sheet], house.New[house.Sheet], house.Sheet{}, &house.Reason{}, (*house.Reason)(nil), &house.Refusal{}, (*house.Refusal)(nil),
		house.State[house.Sheet]{}, house.View[house.Sheet]{}, matchOf(house.Game[house.Sheet]().New(3, nil)),
	}},
	"examples/match": {values: []any{
		match.NewCore7, match.NewPresident, match.Core7, match.President, match.PresidentDefinition, match.Read, match.NameOf, match.ParseMove, match.Define[state, view, action, goofspiel.Event, observation],
		match.Bots{}, match.League{}, match.Question{}, match.Hint{}, match.Choice{}, match.Refusal{}, match.Fault{}, match.Core7(), goofspiel.Game(),
		match.Definition[state, view, action, goofspiel.Event, observation]{}, matchOf(match.NewCore7(core7.Default())), matchOf(goofspiel.Game().New(2, nil)),
		matchOf(match.NewPresident(president.Default(3))), matchOf(match.NewCore7(core7.Default())).Look(0), matchOf(goofspiel.Game().New(2, nil)).Look(5),
	}},
	"examples/records": {}, // writes files
	"examples/narrate": {values: []any{narrate.Languages, narrate.ParseLanguage, narrate.Card, narrate.Printable, narrate.MarkPenalty, narrate.Language(0), narrate.Language(200)}},
}

// matchOf returns m and drops the error.
func matchOf(m match.Match, _ error) match.Match { return m }

type host = game.Host[state, view, action, goofspiel.Event, observation]

// writer is a wire.Writer whose List takes a small count, so that it finishes with any argument.
type writer struct{ wire.Writer }

func (w *writer) List(n uint8, item func(i int)) { w.Writer.List(int(n), item) }

var document = wire.Document([]byte(`{"a":[1,{}],"":"x","b":{}}`))

// edgeCaseArguments returns arguments for the functions in packages, most of them invalid.
func edgeCaseArguments(t *testing.T) []any {
	canceled, cancel := context.WithCancel(t.Context())
	cancel()
	hand := core7.HandOf(1, 1, 2, 2, 3, 3, 4)
	core7State, err := core7.New(core7.Default())
	require.NoError(t, err)
	chosen := core7State
	for seat := range cards.Seat(2) {
		chosen, err = chosen.Next(core7.Choose(seat, hand))
		require.NoError(t, err)
	}
	presidentState, err := president.New(president.Default(3))
	require.NoError(t, err)
	for _, a := range presidentState.Shuffled(nil) {
		presidentState, err = presidentState.Next(a)
		require.NoError(t, err)
	}
	first := exploit.Policy{Moves: func(v core7.View) []exploit.Share {
		return []exploit.Share{{Action: v.AppendLegal(nil)[0], Weight: math.MaxInt64}}
	}}
	list := []any{
		nil, true, byte(7), uint64(math.MaxUint64), 1.5, time.Duration(-1), errors.New("x"), io.Discard, canceled, new(int), new(cards.Card), new(cards.Rank),
		[]int{-1, 5}, []int64{1}, []int64{-1, math.MaxInt64}, []string(nil), []string{"a", "\xff"}, cards.CodeEnd, cards.Code(""), &cards.ParseError{Offset: -5},
		[]cards.Card(nil), []cards.Card{0, 5, 200}, []cards.Seat{-9, 3}, []cards.Rank{cards.Ace, 0, 200}, []cards.Set(nil), []cards.Set{1 << 5, 1 << 8, 1 << 12}, cards.Tag{}, cards.Tag{Name: "x", Value: "\xff"},
		cards.Tags{}, cards.Tags{Players: []string{"a"}, Extra: make([]cards.Tag, 2)}, notation.Record, notation.Form(""),
		cards.Comments(nil), cards.Comments{{Action: -1}, {Text: "x"}}, cards.Termination{}, cards.Termination{Cause: cards.EndedEarly},
		cards.Termination{Cause: cards.Resigned, Seat: -9}, (func(goofspiel.Event))(nil), (func(view, []observation) (view, []goofspiel.Event))(nil),
		strings.NewReader("[{"), archive.Entry{}, archive.Entry{Data: []byte("{"), Line: -1}, compact.Header{}, president.Event{},
		(func(compact.Header) (core7.State, int, int, error))(nil),
		core7.ParseAction, (func(string) (core7.Action, error))(nil), (func([]notation.Word) (core7.Action, error))(nil),
		func([]notation.Word) ([]core7.Action, error) { return nil, nil }, core7.View{}.Check, core7.Action.String,
		func([]notation.Word) (core7.Action, error) { return core7.Action{}, errors.New("no") },
		make([]core7.Action, 1), (func(string) (int, int, error))(nil), (func(string) error)(nil),
		(func(string) (int, int, string, error))(nil), func(string) (int, int, string, error) { return 2, 16, "1.0.0", nil },

		core7.State{}, core7State, core7.View{}, core7State.View(0), chosen.View(1), core7.Action{}, core7.Lock(0, 1), core7.Choose(1, hand), core7.Rules{}, core7.Rules{Cycle: 99},
		core7.Observation{}, make([]core7.Observation, 1), core7.Result{}, core7.Reason(0), core7.Reason(222), core7.Clause(200), core7.C10, core7.Color(77), core7.Hand{}, hand,
		[2]core7.Hand{hand, {}}, []core7.State{core7State, {}}, []core7.State{chosen}, exploit.Policy{}, first,

		president.State{}, presidentState, president.View{}, presidentState.View(0), president.Action{}, president.Pass(0), president.Deal(0, 1<<20), president.Rules{}, president.Default(3),
		president.Rules{Players: math.MaxInt, Rounds: math.MinInt}, president.Observation{}, make([]president.Observation, 1), make([]president.Action, 1), president.Result{}, president.Reason(200), president.H4, president.Clause(255),
		president.Role(200), presidenttest.Situation(1), presidenttest.Situation(99), presidentbot.Budget{}, presidentbot.Budget{Worlds: 3, Nodes: 5},

		state{}, goofspiel.New(), view{}, goofspiel.New().View(0), action{}, goofspiel.Bid(1, 2), []action(nil), []action{goofspiel.Bid(0, 1), goofspiel.Bid(9, 9)}, goofspiel.Event{}, observation{}, []observation(nil), make([]observation, 1),
		game.Update[view, observation]{}, game.Update[view, observation]{Cursor: "1"}, game.Update[view, observation]{Cursor: "1", View: new(view), Observations: make([]observation, 2)},
		(*host)(nil), game.NewHost(goofspiel.New(), 2), game.ErrAhead, game.Refusal("x"), ai.Level(0), ai.Easy, ai.Level(200), arena.Report{}, arena.Report{Lines: make([]arena.Line, 1)},
		func(a, b int) bool { return a == b },
		(func() func(int) int)(nil), func() func(int) int { return nil }, func() func(int) int { return func(n int) int { return n } },

		[]match.Game(nil), []match.Game{match.Core7(), nil}, []match.Action{core7.Lock(0, 1)}, match.Bots{}, match.Bots{Levels: []ai.Level{ai.Easy, 200}},
		matchOf(match.NewCore7(core7.Default())).Look(0), matchOf(goofspiel.Game().New(2, nil)).Look(5),
		match.League{}, match.League{Levels: []ai.Level{ai.Easy, ai.Easy}, Deals: 1}, match.Question{}, match.Question{Against: 200, Worlds: -1}, narrate.Thai,
		match.Definition[state, view, action, goofspiel.Event, observation]{},

		gametest.Match[state, action]{Start: goofspiel.New(), Actions: []action{goofspiel.Bid(0, 1), {}}}, func(gametest.Match[state, action]) bool { return true },
		(func(gametest.Match[state, action], func(gametest.Match[state, action]) bool))(nil),
		core7.Record{}, core7.Record{Start: core7State}, func(core7.Record) bool { return true }, (func(core7.Record) bool)(nil), []core7test.Option{9},
		president.Record{}, president.Record{Rules: president.Default(3)}, func(president.Record) bool { return true }, (func(president.Record) bool)(nil), []presidenttest.Option{9},

		cards.ParseCard, func(string) (cards.Card, error) { return 200, nil }, cards.Card.String, (func(string) (int, error))(nil),
		func(string) (int, error) { return -5, nil }, func(string) (int, error) { return 0, errors.New("no") },
		document, []wire.Value{{}, document.Value("a")}, wire.Value{}, document.Value("a"), func(o *wire.Object) (int, error) { return 0, o.Close() }, func(n int, w *wire.Writer) { w.Int(n) }, func(int) {},
	}
	for n := range 256 {
		list = append(list, cards.Card(n), cards.Rank(n), cards.Suit(n))
	}
	for _, bits := range []uint64{0, 1, 1 << 4, 1<<9 | 1<<20, uint64(cards.Deck), 1 << 63, math.MaxUint64} {
		list = append(list, cards.Set(bits), cards.Seats(bits))
	}
	return list
}

// No exported function of the module panics on any of the arguments, and packages omits none.
func TestNothingPanics(t *testing.T) {
	odd, found := edgeCaseArguments(t), 0
	err := filepath.WalkDir("../..", func(path string, entry fs.DirEntry, err error) error {
		name := filepath.ToSlash(strings.TrimPrefix(path, filepath.Join("..", "..")+string(filepath.Separator)))
		switch _, module := os.Stat(filepath.Join(path, "go.mod")); {
		case err != nil || !entry.IsDir() || path == "../..":
			return err
		case strings.HasPrefix(entry.Name(), ".") || entry.Name() == "internal" || entry.Name() == "testdata" || module == nil:
			return filepath.SkipDir
		}
		files, err := filepath.Glob(filepath.Join(path, "[^.]*.go"))
		files = slices.DeleteFunc(files, func(file string) bool { return strings.HasSuffix(file, "_test.go") })
		if err != nil || len(files) == 0 {
			return err
		}
		file, err := parser.ParseFile(token.NewFileSet(), files[0], nil, parser.PackageClauseOnly)
		if err != nil || file.Name.Name == "main" {
			return err
		}
		p, ok := packages[name]
		require.True(t, ok, "add %s to the packages map in this file", name)
		if found++; p.values != nil {
			gametest.Calls(t, odd, p.values...)
			for _, value := range p.values {
				if kind := reflect.TypeOf(value); kind.Kind() == reflect.Struct {
					gametest.Calls(t, odd, reflect.Zero(reflect.PointerTo(kind)).Interface())
				}
			}
			require.ElementsMatch(t, p.uncalled, gametest.Uncalled(t, path, p.values...), "%s: add new exports to the packages map in this file", name)
		}
		return nil
	})
	require.NoError(t, err)
	require.Equal(t, len(packages), found)

	// These would not finish with arbitrary arguments.
	for _, depth := range []int{math.MinInt, 0, 1, 2, math.MaxInt} {
		core7test.Perft(core7.State{}, depth)
		presidenttest.Perft(president.State{}, depth)
		presidenttest.PerftPlays(president.State{}, depth)
	}
	_, err = core7test.Walk(core7.State{}, nil)
	require.ErrorIs(t, err, core7.ErrInvalid)
	_, err = presidenttest.Walk(president.State{}, nil)
	require.ErrorIs(t, err, president.ErrInvalid)
}
