package storage_test

import (
	"flag"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/president"
)

var update = flag.Bool("update", false, "rewrite testdata/matrix.txt")

// values returns values of every data type that may be stored, by name. Released samples contain these values, so add
// new ones instead of changing them.
func values() map[string]any {
	resigned := cards.Termination{Cause: cards.Resigned, Seat: 1}
	comments := cards.Comments{{Action: 1, Text: "two\nlines"}}
	all := byType(resigned, resigned.Cause, comments, comments[0], cards.Counters{Observed: 3, Made: []int{1, 2}})
	maps.Copy(all, releasedValues())

	c7, pres := core7Record(), presidentRecord()
	c7.Start = must(core7.Record{Rules: c7.Rules, Actions: c7.Actions[:2]}.State())
	c7.Actions = c7.Actions[2:4]
	c7.Comments = comments
	c7.Tags = cards.Tags{Termination: resigned}
	pres.Start = must(president.Record{Rules: pres.Rules, Actions: pres.Actions[:4]}.State())
	pres.Actions = pres.Actions[4:8]
	pres.Comments = comments
	pres.Tags = cards.Tags{Termination: resigned}
	for name, v := range byType(c7, pres, must(c7.For(1)), must(pres.For(1))) {
		all[name+"/restored"] = v
	}
	host := must(pres.Host())
	first := host.Update(1, "")
	all["game.Update"], all["game.Client"] = first, must(president.Client{}.Apply(first))
	pres.Actions, pres.Comments = nil, nil
	all["game.Update/observations"] = host.Update(1, must(pres.Host()).Update(1, "").Cursor)
	return all
}

// secrets returns values of every type that must not be stored, by name.
func secrets() map[string]any {
	var c7 core7.Step
	for c7 = range core7Record().Replay() {
		break
	}
	var pres president.Step
	for pres = range presidentRecord().Replay() {
		break
	}
	all := byType(c7, c7.State, c7.Events[0], pres, pres.State, pres.Events[0])
	all["game.Host"] = *must(presidentRecord().Host())
	all["ai.Move"] = ai.Move[core7.State, core7.Action, core7.Event]{Before: c7.State, Action: c7.Action, Events: c7.Events, State: c7.State}
	return all
}

// TestMatrix passes every value through every encoder in every shape. testdata/matrix.txt lists each combination that
// does not round-trip.
func TestMatrix(t *testing.T) {
	var lines []string
	for name, v := range values() {
		for _, c := range codecs {
			outcomes := map[string][]string{}
			for shape, shaped := range shapes(v) {
				_, outcome := c.roundTrip(shaped, equal)
				if outcome != same && outcome != refused && outcome != unreadable && !documented(v, c, shape) {
					t.Errorf("%s %s %s: %s", name, c.name, shape, outcome)
				}
				outcomes[outcome] = append(outcomes[outcome], shape)
			}
			delete(outcomes, same)
			for outcome, list := range outcomes {
				slices.Sort(list)
				lines = append(lines, fmt.Sprintln(name, c.name, outcome, list))
			}
		}
	}
	slices.Sort(lines)
	got := strings.Join(lines, "")
	if *update {
		require.NoError(t, os.WriteFile("testdata/matrix.txt", []byte(got), 0o666))
	}
	require.Equal(t, string(must(os.ReadFile("testdata/matrix.txt"))), got)
}

// documented reports whether README.md lists a combination among the limits of the libraries.
func documented(v any, c codec, shape string) bool {
	kind := reflect.TypeOf(v)
	return c.name == "xml" && shape == "slice" && kind.Kind() == reflect.Uint8 || c.name == "msgpack" && kind.Name() == "ReplayError"
}

func TestSecretsAreRefused(t *testing.T) {
	for name, v := range secrets() {
		for _, c := range codecs {
			for shape, shaped := range shapes(v) {
				data, outcome := c.roundTrip(shaped, equal)
				if outcome != refused {
					t.Errorf("%s %s %s: %s", name, c.name, shape, outcome)
				}
				assert.NotRegexp(t, "deal|choose", string(data), "partial output: %s %s %s", name, c.name, shape)
			}
		}
	}
}

func TestCmp(t *testing.T) {
	all, again := values(), values()
	all["ai.BotError"], again["ai.BotError"] = nil, nil // its cause needs cmpopts.EquateErrors
	require.Empty(t, cmp.Diff(all, again))
	a, b := secrets(), secrets()
	a["game.Host"], b["game.Host"] = nil, nil // not a value: compare its record
	require.Empty(t, cmp.Diff(a, b))

	for name, v := range all {
		if base, _, variant := strings.Cut(name, "/"); variant {
			require.False(t, cmp.Equal(v, all[base]), name)
		}
	}
	require.False(t, cmp.Equal(a["president.State"], president.State{}))
	require.False(t, cmp.Equal(a["core7.Event"], core7.Event{}))
}

func TestEveryTypeIsCovered(t *testing.T) {
	covered := map[string]any{"ai.Race": nil, "ai.Search": nil, "ai.Table": nil} // algorithms, not data
	maps.Copy(covered, values())
	maps.Copy(covered, secrets())
	for _, dir := range []string{"ai", "cards", "cards/game", "core7", "president"} {
		for _, path := range must(filepath.Glob("../../" + dir + "/[^.]*.go")) {
			if strings.HasSuffix(path, "_test.go") {
				continue
			}
			file := must(parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution))
			for node := range ast.Preorder(file) {
				if spec, ok := node.(*ast.TypeSpec); ok && spec.Name.IsExported() && !spec.Assign.IsValid() {
					switch name := file.Name.Name + "." + spec.Name.Name; spec.Type.(type) {
					case *ast.InterfaceType, *ast.FuncType:
					default:
						_, found := covered[name]
						assert.True(t, found, "add %s to values or secrets", name)
					}
				}
			}
		}
	}
}

// An option survives every encoder that can store the default rules.
func TestOptions(t *testing.T) {
	requireOptions(t, core7.Default())
	requireOptions(t, president.Default(4))
}

func requireOptions[R any](t *testing.T, defaults R) {
	for _, c := range codecs {
		_, want := c.roundTrip(field(defaults, ""), equal)
		for name, rules := range gametest.Options(defaults) {
			_, got := c.roundTrip(field(rules, ""), equal)
			require.Equal(t, want, got, "%T.%s in %s", rules, name, c.name)
		}
	}
}
