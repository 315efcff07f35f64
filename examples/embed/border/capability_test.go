package border_test

import (
	"errors"
	"fmt"
	"maps"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/examples/embed/border"
	"github.com/cardverse/rules/examples/house"
	"github.com/cardverse/rules/examples/match"
	"github.com/cardverse/rules/examples/narrate"
	"github.com/cardverse/rules/president"
)

// bareState and bareView are President without any optional method.
type (
	bareState struct{ engine president.State }
	bareView  struct{ engine president.View }
)

func (s bareState) Apply(a president.Action) (bareState, []president.Event, error) {
	next, events, err := s.engine.Apply(a)
	return bareState{next}, events, untypedError(err)
}

func (s bareState) Next(a president.Action) (bareState, error) {
	next, _, err := s.Apply(a)
	return next, err
}

func (s bareState) Pending() cards.Seats          { return s.engine.Pending() }
func (s bareState) View(seat cards.Seat) bareView { return bareView{s.engine.View(seat)} }
func (v bareView) Seat() cards.Seat               { return v.engine.Seat() }
func (v bareView) Check(a president.Action) error { return untypedError(v.engine.Check(a)) }
func (v bareView) AppendLegal(dst []president.Action) []president.Action {
	return v.engine.AppendLegal(dst)
}
func (v bareView) MarshalJSON() ([]byte, error) { return v.engine.MarshalJSON() }

// readableState and readableView add only UnmarshalJSON, without which requests never reach the other methods of a view.
type (
	readableState struct{ bareState }
	readableView  struct{ bareView }
)

func (s readableState) Apply(a president.Action) (readableState, []president.Event, error) {
	next, events, err := s.bareState.Apply(a)
	return readableState{next}, events, err
}

func (s readableState) Next(a president.Action) (readableState, error) {
	next, _, err := s.Apply(a)
	return next, err
}

func (s readableState) View(seat cards.Seat) readableView {
	return readableView{s.bareState.View(seat)}
}
func (v *readableView) UnmarshalJSON(data []byte) error {
	return untypedError(v.engine.UnmarshalJSON(data))
}

// untypedError returns an error with the same text and no type, as a minimal custom game would.
func untypedError(err error) error {
	if err == nil {
		return nil
	}
	return errors.New("mine: " + err.Error())
}

// wrapper converts between a custom state and President's.
type wrapper[S any] struct {
	wrap   func(president.State) S
	unwrap func(S) president.State
}

func (w wrapper[S]) Notation(s S) string { return w.unwrap(s).Notation() }

func (w wrapper[S]) Parse(text string) (S, error) {
	s, err := president.ParseState(text)
	return w.wrap(s), untypedError(err)
}

// drawDefinition fills d with President's functions, omits some at random, and returns their names.
func drawDefinition[S any](t *rapid.T, d any, w wrapper[S]) (missing []string) {
	engine := match.PresidentDefinition()
	fields := map[string]any{
		"Name": engine.Name, "Revisions": engine.Revisions, "Tell": engine.Tell, "Why": engine.Why, "Positions": w,
		"Players": func(s S) int { return engine.Players(w.unwrap(s)) },
		"Deal":    func(s S, pick func(int) int) []president.Action { return engine.Deal(w.unwrap(s), pick) },
		"Start": func(players int, rules []byte) (S, error) {
			s, err := engine.Start(players, rules)
			return w.wrap(s), untypedError(err)
		},
		"Read": func(record []byte) (S, cards.Tags, []president.Action, error) {
			s, tags, actions, err := engine.Read(record)
			return w.wrap(s), tags, actions, untypedError(err)
		},
		"Write": func(s S, tags cards.Tags, actions []president.Action) match.Record {
			return struct{ match.Record }{engine.Write(w.unwrap(s), tags, actions)}
		},
	}
	if rapid.Bool().Draw(t, "sentence only") {
		fields["Why"] = func(err error, lang narrate.Language) (match.Refusal, bool) {
			why, ok := engine.Why(err, lang)
			return match.Refusal{Sentence: why.Sentence}, ok
		}
	}
	for _, name := range slices.Sorted(maps.Keys(fields)) {
		if name != "Name" && name != "Revisions" && rapid.IntRange(0, 4).Draw(t, name) == 2 { // an arbitrary one of five values
			missing = append(missing, "Definition."+name)
		} else {
			reflect.ValueOf(d).Elem().FieldByName(name).Set(reflect.ValueOf(fields[name]))
		}
	}
	return append(missing, "Definition.Assess", "Record.MarshalBinary")
}

// drawGame generates President with random capabilities, and lists those that it lacks.
func drawGame(t *rapid.T) (border.Game, []string) {
	type (
		action      = president.Action
		event       = president.Event
		observation = president.Observation
	)
	methods := []string{"State.Finish", "View.ParseMove", "View.Advance", "View.Sample"}
	switch rapid.IntRange(0, 2).Draw(t, "types") {
	case 0:
		var d match.Definition[bareState, bareView, action, event, observation]
		missing := drawDefinition(t, &d, wrapper[bareState]{
			func(s president.State) bareState { return bareState{s} }, func(s bareState) president.State { return s.engine },
		})
		return match.Define(d), slices.Concat(missing, methods, []string{"View.UnmarshalJSON"})
	case 1:
		var d match.Definition[readableState, readableView, action, event, observation]
		missing := drawDefinition(t, &d, wrapper[readableState]{
			func(s president.State) readableState { return readableState{bareState{s}} },
			func(s readableState) president.State { return s.engine },
		})
		return match.Define(d), slices.Concat(missing, methods)
	}
	var d match.Definition[president.State, president.View, action, event, observation]
	identity := func(s president.State) president.State { return s }
	missing := drawDefinition(t, &d, wrapper[president.State]{identity, identity})
	return match.Define(d), missing
}

// drawScripts generates sequences of requests, good and bad, that cover every request type with a game or a match.
func drawScripts(t *rapid.T) (scripts [][]object) {
	b := newBorder()
	rules := object{"rounds": 2}
	seats := []string{"person", "person", "person", "person"}
	open := object{"type": "open", "game": "president", "rules": rules, "seats": seats, "seed": rapid.String().Draw(t, "seed")}
	run := object{"type": "run", "match": 1}
	send(t, b, open)
	send(t, b, run)
	record := send(t, b, object{"type": "record", "match": 1})
	state := send(t, b, object{"type": "load", "record": record["text"]})["state"]
	seat := send(t, b, object{"type": "status", "game": "president", "state": state})["pending"].([]any)[0]
	view := send(t, b, object{"type": "view", "match": 1, "seat": seat})["view"].(object)
	legal, illegal := view["legal"].([]any)[0], object{"type": "pass", "seat": seat}
	for _, request := range []object{
		{"type": "act", "seat": seat, "made": 0, "action": legal}, {"type": "act", "seat": seat, "made": 0, "action": illegal},
		{"type": "act", "seat": seat, "made": 0, "text": legal.(object)["cards"].([]any)[0]}, {"type": "act", "seat": seat, "made": 0, "text": "pass"},
		{"type": "view", "seat": seat}, {"type": "observations", "seat": seat}, {"type": "update", "seat": seat}, {"type": "hint", "seat": seat},
		{"type": "undo", "actions": 4}, {"type": "terminate", "termination": object{"cause": "early"}}, {"type": "record", "binary": true},
	} {
		request["match"] = 1
		scripts = append(scripts, []object{open, run, request})
	}
	for _, request := range []object{
		{"type": "create"}, {"type": "create", "rules": object{"rounds": -1}}, {"type": "open", "seats": seats[:1]},
		{"type": "load", "record": record["text"]}, {"type": "load", "record": fmt.Sprint(record["text"], seat, ":pass")},
		{"type": "load", "record": fmt.Sprint(record["text"], "?")}, {"type": "save", "actions": []any{}}, {"type": "save", "actions": []any{illegal}},
		{"type": "deal", "state": send(t, b, object{"type": "create", "game": "president"})["state"], "seed": ""},
		{"type": "apply", "state": state, "action": legal}, {"type": "apply", "state": state, "action": illegal},
		{"type": "status", "state": state}, {"type": "status", "state": "?"},
		{"type": "actions", "state": state, "seat": seat}, {"type": "look", "state": state, "seat": seat},
		{"type": "advance", "view": view, "observations": []any{}}, {"type": "sample", "view": view, "seed": ""},
		{"type": "choose", "view": view, "level": "easy", "seed": ""},
	} {
		request["game"] = "president"
		scripts = append(scripts, []object{request})
	}
	return append(scripts, []object{{"type": "check", "view": view, "action": legal}}, []object{{"type": "check", "view": view, "action": illegal}})
}

// In a custom game, each request either works as it does for President or fails with the name of the missing capability.
func TestCapabilities(t *testing.T) {
	named := map[string]bool{}
	rapid.Check(t, func(t *rapid.T) {
		g, missing := drawGame(t)
		for _, script := range drawScripts(t) {
			custom, builtIn := border.New(g), newBorder()
			custom.Entropy = builtIn.Entropy
			for _, request := range script {
				got := send(t, custom, request)
				message, _ := got["message"].(string)
				if i := slices.IndexFunc(missing, func(name string) bool { return strings.Contains(message, name) }); i >= 0 {
					named[missing[i]] = true
					require.NotEqual(t, "broken", got["code"])
					if missing[i] == "View.UnmarshalJSON" {
						require.Equal(t, "unknown_value", got["code"])
					}
					break
				}
				want := send(t, builtIn, request)
				if want["type"] == "refused" && got["type"] == "unreadable" { // a plain error from Start or Read has no code
					require.Contains(t, message, "mine: ")
					break
				}
				require.Equal(t, want["type"], got["type"], "%v: %v", request, got)
				require.Equal(t, want["state"], got["state"], "%v", request)
				if want["type"] == "refused" {
					require.Contains(t, []any{want["sentence"], got["refusal"].(object)["message"]}, got["sentence"])
					require.NotEmpty(t, got["sentence"])
				}
			}
		}
	})
	readme, err := os.ReadFile("../../README.md")
	require.NoError(t, err)
	_, section, _ := strings.Cut(string(readme), "## Adding a game")
	for _, name := range strings.Fields(`Definition.Start Definition.Players Definition.Deal Definition.Positions Definition.Read Definition.Write
		Definition.Assess Record.MarshalBinary State.Finish View.ParseMove View.Advance View.Sample View.UnmarshalJSON`) {
		require.True(t, named[name], "no error named %s", name)
		require.Contains(t, section, "`"+name)
	}
}

// One seed deals different cards in each round, and a house rule does not change them.
func TestDeal_Rounds(t *testing.T) {
	b, variant := newBorder(), border.New(house.Game[noTriples]())
	state := send(t, b, object{"type": "create", "game": "president", "rules": object{"rounds": 3}})["state"]
	deals := map[string]bool{}
	for {
		pending := send(t, b, object{"type": "status", "game": "president", "state": state})["pending"].([]any)
		if len(pending) == 0 {
			break
		}
		request := object{"type": "deal", "game": "president", "state": state, "seed": "1"}
		if pending[0].(float64) >= 0 {
			legal := send(t, variant, object{"type": "actions", "game": "president", "state": state, "seat": pending[0]})["actions"]
			request = object{"type": "apply", "game": "president", "state": state, "action": legal.([]any)[0]}
		}
		applied := send(t, variant, request)
		require.Equal(t, send(t, b, request), applied)
		state = applied["state"]
		if request["type"] == "deal" {
			deals[fmt.Sprint(applied["actions"])] = true
		}
	}
	require.Len(t, deals, 3)
}

// noTriples is a house rule.
type noTriples struct{ house.Sheet }

func (noTriples) Forbid(_ president.View, a president.Action) *house.Reason {
	if a.Kind() != president.KindPlay || a.Cards().Len() != 3 {
		return nil
	}
	return &house.Reason{Code: "triple", Sentence: "No triples."}
}
