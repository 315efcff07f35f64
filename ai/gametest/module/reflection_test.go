package module_test

import (
	"bytes"
	"database/sql/driver"
	"encoding"
	"encoding/gob"
	"encoding/json"
	"encoding/xml"
	"flag"
	"go/types"
	"io"
	"reflect"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/game"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/president"
)

// TestReflection checks, for each exported type, what happens when a value is encoded by reflection: with encoding/xml,
// encoding/gob and database/sql, as a JSON map key, and as JSON. A zero value that can be encoded as JSON must
// round-trip. The outcomes are:
//
//	same   the value round-trips
//	out    it can be encoded, but decoding is an error
//	error  it cannot be encoded
//
// A view used as a key is "out", because its text does not name the seat. So is an error that can wrap any other error.
// Packages that print values (text/template, expvar) use fmt, text or JSON; log/slog first calls a record's LogValue.
func TestReflection(t *testing.T) {
	core7Record := core7.Record{Rules: core7.Rules{Cycle: core7.RedBlueGreen}, Actions: []core7.Action{
		core7.Choose(0, core7.HandOf(1, 1, 1, 2, 3, 4, 4)), core7.Choose(1, core7.HandOf(1, 1, 1, 2, 3, 4, 4)), core7.Lock(0, core7.Red),
	}}
	presidentRecord := president.Record{Rules: president.Default(3)}
	deal, err := president.New(presidentRecord.Rules)
	require.NoError(t, err)
	presidentRecord.Actions = deal.Shuffled(nil)
	core7Record.Tags = cards.Tags{Players: []string{"Ann", "Bo"}, Finished: true, Extra: []cards.Tag{{Name: "Place", Value: "here"}}}
	var core7Step core7.Step
	for core7Step = range core7Record.Replay() {
	}
	var presidentStep president.Step
	for presidentStep = range presidentRecord.Replay() {
	}
	core7Transcript, err := core7Record.For(0)
	require.NoError(t, err)
	presidentTranscript, err := presidentRecord.For(0)
	require.NoError(t, err)
	places := president.Places{}
	require.NoError(t, places.UnmarshalText([]byte("201")))

	missing := exportedTypes(t, "cards", "cards/game", "core7", "president", "ai")
	for _, c := range []struct {
		value                    any
		xml, gob, sql, key, json string
	}{
		{cards.Card(5), "same", "same", "same", "same", "same"},
		{cards.SetOf(5, 9), "same", "same", "same", "same", "same"},
		{cards.Ace, "same", "same", "same", "same", "same"},
		{cards.RanksOf(cards.Eight, cards.Two), "same", "same", "same", "same", "same"},
		{cards.Hearts, "same", "same", "same", "same", "same"},
		{cards.Chance, "same", "same", "same", "same", "same"},
		{cards.SeatsOf(2, cards.Chance), "same", "same", "same", "same", "same"},
		{core7Record.Tags, "same", "same", "error", "error", "same"},
		{core7Record.Tags.Extra[0], "same", "same", "error", "error", "same"},
		{cards.Resigned, "same", "same", "same", "same", "same"},
		{cards.Termination{Cause: cards.Resigned, Seat: 1}, "same", "same", "error", "error", "same"},
		{cards.Counters{Observed: 3, Made: []int{1, 2}}, "same", "same", "error", "error", "same"},
		{cards.Comment{Action: 1, Text: "x"}, "same", "same", "error", "error", "same"},
		{cards.Comments{{Action: 1, Text: "x"}}, "same", "same", "error", "error", "same"},
		{cards.CodeEnd, "same", "same", "same", "same", "same"},
		{cards.ParseError{Offset: 3, Code: cards.CodeEnd, Msg: "early"}, "same", "same", "error", "error", "same"},
		{ai.Expert, "same", "same", "same", "same", "same"},
		{ai.Estimate{Mean: 0.5, Half: 0.25, Worlds: 3}, "same", "same", "error", "error", "same"},
		{ai.BotError{Seat: 2, Err: ai.ErrStalled}, "out", "error", "error", "error", "out"},
		{game.ErrStale, "same", "same", "same", "same", "same"},
		{game.Receipt{Action: 3, Seen: 5, Repeated: true}, "same", "same", "error", "error", "same"},

		{core7.Blue, "same", "same", "same", "same", "same"},
		{core7.RedBlueGreen, "same", "same", "same", "same", "same"},
		{core7.Locking, "same", "same", "same", "same", "same"},
		{core7.KindLock, "same", "same", "same", "same", "same"},
		{core7.Revealed, "same", "same", "same", "same", "same"},
		{core7.C7, "same", "same", "same", "same", "same"},
		{core7.ErrNotHeld, "same", "same", "same", "same", "same"},
		{core7Record.Rules, "same", "same", "error", "same", "same"},
		{core7Record.Actions[0].Hand(), "same", "same", "error", "same", "same"},
		{core7Record.Actions[0], "same", "same", "error", "same", "same"},
		{core7Record, "same", "same", "error", "error", "same"},
		{core7Step, "error", "error", "error", "error", "error"},
		{core7Step.State, "error", "error", "error", "error", "error"},
		{core7Step.Events[0], "error", "error", "error", "error", "error"},
		{core7Transcript.View, "out", "same", "error", "out", "same"},
		{core7Transcript, "error", "same", "error", "error", "same"},
		{core7Transcript.Observations[0], "error", "same", "error", "error", "same"},
		{core7.Round{Played: [2]core7.Color{1, 2}}, "error", "same", "error", "error", "same"},
		{core7.Result{By: core7.C10, Wins: [2]int{3, 1}}, "out", "same", "error", "error", "same"},
		{core7.IllegalError{Action: core7Record.Actions[2], Reason: core7.ErrLocked, Pending: 2}, "same", "same", "error", "error", "same"},
		{core7.InvalidError{Clause: core7.C7, Invariant: "x"}, "same", "same", "error", "error", "same"},
		{core7.ReplayError{Index: 3, Err: core7.ErrLocked}, "out", "error", "error", "error", "same"},

		{president.LeaderSeat0, "same", "same", "same", "same", "same"},
		{president.OpenerThree, "same", "same", "same", "same", "same"},
		{president.EqualSkips, "same", "same", "same", "same", "same"},
		{president.ExchangeOne, "same", "same", "same", "same", "same"},
		{president.Ass, "same", "same", "same", "same", "same"},
		{president.Playing, "same", "same", "same", "same", "same"},
		{president.KindPass, "same", "same", "same", "same", "same"},
		{president.TrickEnded, "same", "same", "same", "same", "same"},
		{president.P7, "same", "same", "same", "same", "same"},
		{president.ErrTooLow, "same", "same", "same", "same", "same"},
		{presidentRecord.Rules, "same", "same", "error", "same", "same"},
		{presidentRecord.Actions[0], "same", "same", "error", "same", "same"},
		{places, "same", "same", "error", "same", "same"},
		{presidentRecord, "same", "same", "error", "error", "same"},
		{presidentStep, "error", "error", "error", "error", "error"},
		{presidentStep.State, "error", "error", "error", "error", "error"},
		{presidentStep.Events[0], "error", "error", "error", "error", "error"},
		{presidentTranscript.View, "out", "same", "error", "out", "same"},
		{presidentTranscript, "out", "same", "error", "error", "same"},
		{presidentTranscript.Observations[0], "out", "same", "error", "error", "same"},
		{president.Result{By: president.P21, Players: 3, Places: places, Points: [president.MaxPlayers]int{2, 1, 3}}, "out", "same", "error", "error", "same"},
		{president.IllegalError{Action: presidentRecord.Actions[0], Reason: president.ErrNoDeal}, "same", "same", "error", "error", "same"},
		{president.InvalidError{Clause: president.P7, Invariant: "x"}, "same", "same", "error", "error", "same"},
		{president.ReplayError{Index: 3, Err: president.ErrTooLow}, "out", "error", "error", "error", "same"},
	} {
		kind := reflect.TypeOf(c.value)
		delete(missing, kind.String())
		outcome := func(value any, write func(any) ([]byte, error), read func([]byte, any) error) string {
			data, err := write(value)
			if err != nil {
				return "error"
			}
			back := reflect.New(reflect.TypeOf(value))
			if err := read(data, back.Interface()); err != nil {
				return "out"
			}
			if !reflect.DeepEqual(value, back.Elem().Interface()) {
				return "changed"
			}
			return "same"
		}
		require.Equal(t, c.xml, outcome(c.value, xml.Marshal, xml.Unmarshal), "xml of %v", kind)
		require.Equal(t, c.gob, outcome(c.value, func(value any) ([]byte, error) {
			var data bytes.Buffer
			err := gob.NewEncoder(&data).Encode(value)
			return data.Bytes(), err
		}, func(data []byte, value any) error {
			return gob.NewDecoder(bytes.NewReader(data)).Decode(value)
		}), "gob of %v", kind)

		column := "error"
		if value, err := driver.DefaultParameterConverter.ConvertValue(c.value); err == nil {
			require.Equal(t, c.value, reflect.ValueOf(value).Convert(kind).Interface())
			column = "same"
		}
		require.Equal(t, c.sql, column, "sql of %v", kind)

		key := "error"
		if kind.Comparable() {
			object := reflect.MakeMap(reflect.MapOf(kind, reflect.TypeFor[int]()))
			object.SetMapIndex(reflect.ValueOf(c.value), reflect.ValueOf(1))
			key = outcome(object.Interface(), json.Marshal, json.Unmarshal)
		}
		require.Equal(t, c.key, key, "key of %v", kind)

		require.Equal(t, c.json, outcome(c.value, json.Marshal, json.Unmarshal), "json of %v", kind)
		zero := reflect.Zero(kind).Interface()
		require.Contains(t, []string{"same", "error"}, outcome(zero, json.Marshal, json.Unmarshal), "json of %#v", zero)
	}
	delete(missing, "ai.Race") // it has no exported data
	require.Empty(t, missing)
}

// JSON preserves the index of a ReplayError whatever its cause, and the cause if that is an illegal action.
func TestReplayErrorJSON(t *testing.T) {
	for _, cause := range []error{
		io.EOF, game.ErrEnded, &cards.ParseError{Code: cards.CodeState}, &core7.InvalidError{Clause: core7.C7},
		&president.InvalidError{Clause: president.P7},
	} {
		c := throughJSON(t, core7.ReplayError{Index: 3, Err: cause})
		p := throughJSON(t, president.ReplayError{Index: 3, Err: cause})
		require.EqualError(t, &c, "action 3: core7: the cause of the error was not preserved in JSON")
		require.EqualError(t, &p, "action 3: president: the cause of the error was not preserved in JSON")
	}
	c := core7.ReplayError{Index: 3, Err: &core7.IllegalError{Action: core7.Lock(0, core7.Red), Reason: core7.ErrOver}}
	p := president.ReplayError{Index: 3, Err: &president.IllegalError{Action: president.Pass(0), Reason: president.ErrOver}}
	require.Equal(t, c, throughJSON(t, c))
	require.Equal(t, p, throughJSON(t, p))
	for _, damaged := range []string{`{"Index":3,"Err":7}`, `{"Index":3,"Err":"?"}`, `{"Index":3,"Err":{"pending":[0]}}`} {
		require.Error(t, json.Unmarshal([]byte(damaged), &c), damaged)
		require.Error(t, json.Unmarshal([]byte(damaged), &p), damaged)
	}
}

// throughJSON marshals and unmarshals a value.
func throughJSON[T any](t *testing.T, value T) (decoded T) {
	t.Helper()
	data, err := json.Marshal(value)
	require.NoError(t, err)
	require.NoError(t, json.Unmarshal(data, &decoded), "%s", data)
	return decoded
}

func TestMarshalZeroAction(t *testing.T) {
	want := &cards.ParseError{Code: cards.CodeUnknown, Msg: "cannot marshal the zero Action"}
	for _, marshal := range []func() ([]byte, error){
		core7.Action{}.MarshalText, core7.Action{}.MarshalJSON, president.Action{}.MarshalText, president.Action{}.MarshalJSON,
	} {
		_, err := marshal()
		require.Equal(t, want, err)
	}
}

// exportedTypes returns the names of the packages' exported types, except interfaces, functions, generic types and
// aliases.
func exportedTypes(t *testing.T, folders ...string) map[string]bool {
	names, s := map[string]bool{}, load(t)
	for _, folder := range folders {
		scope := s.packages[modulePath+"/"+folder].Scope()
		for _, name := range scope.Names() {
			if typeName, ok := scope.Lookup(name).(*types.TypeName); ok && typeName.Exported() && !typeName.IsAlias() && typeName.Type().(*types.Named).TypeParams() == nil {
				switch typeName.Type().Underlying().(type) {
				case *types.Interface, *types.Signature:
				default:
					names[typeName.Pkg().Name()+"."+name] = true
				}
			}
		}
	}
	require.Greater(t, len(names), 50)
	return names
}

// MarshalText rejects values that could not be parsed back, and UnmarshalText leaves its target unchanged on error.
func TestInvalidText(t *testing.T) {
	for _, value := range []encoding.TextMarshaler{
		cards.Card(0), cards.Set(1), cards.Rank(0), cards.Suit(9), ai.Level(9), core7.Action{}, core7.Lock(0, 9),
		core7.Rules{Cycle: 9}, core7.Record{Actions: make([]core7.Action, 1)}, president.Action{}, president.Rules{},
		president.Play(0, 1), president.Record{}, core7.Record{Tags: cards.Tags{Extra: []cards.Tag{{Name: "Date"}}}},
		core7.Record{Actions: slices.Repeat([]core7.Action{core7.Lock(0, core7.Red)}, core7.Default().MaxActions()+1)},
	} {
		text, err := value.MarshalText()
		require.Error(t, err, "%#v", value)
		require.Empty(t, text)
	}
	flags := flag.NewFlagSet("", flag.ContinueOnError)
	flags.SetOutput(io.Discard)
	level, rules, hand := ai.Hard, president.Default(4), cards.SetOf(5)
	action, choice, cycle := core7.Lock(0, core7.Red), core7.HandOf(core7.Gray), core7.Rules{}
	for name, value := range map[string]interface {
		encoding.TextMarshaler
		encoding.TextUnmarshaler
	}{"level": &level, "rules": &rules, "hand": &hand, "action": &action, "choice": &choice, "cycle": &cycle} {
		before, err := value.MarshalText()
		require.NoError(t, err)
		flags.TextVar(value, name, value, "")
		require.Error(t, flags.Parse([]string{"-" + name, "?"}))
		after, err := value.MarshalText()
		require.NoError(t, err)
		require.Equal(t, string(before), string(after))
	}
	require.NoError(t, flags.Parse([]string{"-level=easy", "-rules=3x2-seat0", "-hand=3c 4d", "-action=1:lock=G", "-choice=RX", "-cycle=RBG"}))
	require.Equal(t, ai.Easy, level)
	require.Equal(t, president.Rules{Players: 3, Rounds: 2, Leader: president.LeaderSeat0}, rules)
	require.Equal(t, "3c 4d", hand.String())
	require.Equal(t, core7.Lock(1, core7.Green), action)
	require.Equal(t, "RX", choice.String())
	require.Equal(t, core7.RedBlueGreen, cycle.Cycle)
}
