package module_test

import (
	"fmt"
	"go/token"
	"go/types"
	"math/rand/v2"
	"reflect"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/core7/core7test"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// rapid and testify print values with %#v. No valid value appears there in hexadecimal, and unequal ones look different
// unless they are redacted.
func TestGoString(t *testing.T) {
	redacted := map[string]bool{"State": true, "Event": true}
	sampled, hexadecimal, printed := map[string]bool{}, map[string]string{}, map[string]any{}
	for _, value := range printSamples(t) {
		text, kind := fmt.Sprintf("%#v", value), reflect.TypeOf(value)
		sampled[kind.String()] = true
		if strings.Contains(text, "0x") {
			hexadecimal[kind.String()] = text
		}
		if earlier, ok := printed[kind.String()+text]; ok && kind.Comparable() && !redacted[kind.Name()] && !reflect.DeepEqual(earlier, value) {
			t.Fatalf("unequal values print as %s", text)
		}
		printed[kind.String()+text] = value
	}
	for kind, text := range hexadecimal {
		t.Errorf("%s or one of its fields needs a GoString method: %.200s", kind, text)
	}
	for _, name := range []string{"cards", "core7", "president"} {
		scope := load(t).packages[modulePath+"/"+name].Scope()
		for _, member := range scope.Names() {
			if declared, ok := scope.Lookup(member).(*types.TypeName); ok && declared.Exported() && !declared.IsAlias() {
				assert.True(t, sampled[name+"."+member], "add a %s.%s to printSamples", name, member)
			}
		}
	}
}

// printSamples returns valid values of every exported type, and all numbers of the enumerations.
func printSamples(t *testing.T) []any {
	list := []any{
		cards.Deck, cards.Comment{}, cards.Comments{{Action: 1}}, cards.CodeEnd, cards.ParseError{Offset: 1}, cards.Tag{}, cards.Tags{},
		cards.Counters{Made: []int{1}}, cards.Termination{Cause: cards.Resigned, Seat: 1}, cards.Resigned,
		core7.InvalidError{Clause: core7.C7}, president.InvalidError{Clause: president.P7},
		core7.Action{}, core7.View{}, core7.Lock(0, 9), core7.Lock(0, 10), president.Action{}, president.View{},
	}
	for n := range 256 {
		list = append(list, cards.Card(n), cards.Rank(n), cards.Suit(n), cards.Seat(n), cards.Seats(n*257), cards.Ranks(n*32),
			cards.Seats(n), cards.Ranks(n), cards.SetOf(cards.Card(n)),
			core7.Color(n), core7.Cycle(n), core7.Kind(n), core7.EventKind(n), core7.Phase(n), core7.Clause(n), core7.Reason(n),
			president.Leader(n), president.Opener(n), president.Equal(n), president.Exchange(n), president.Role(n),
			president.Kind(n), president.EventKind(n), president.Phase(n), president.Clause(n), president.Reason(n))
	}
	pick := rand.New(rand.NewPCG(1, 2)).IntN
	for range 5 {
		list = append(list, core7Samples(t, core7test.Case(pick))...)
		list = append(list, presidentSamples(t, presidenttest.Case(pick), pick)...)
	}
	return list
}

func core7Samples(t *testing.T, r core7.Record) []any {
	host, err := r.Host()
	require.NoError(t, err)
	transcript, err := r.For(0)
	require.NoError(t, err)
	result, _ := host.State().Result()
	illegal := core7.IllegalError{Action: r.Actions[0], Reason: core7.ErrOver}
	list := []any{r, r.Rules, host, host.Update(0, ""), core7.Client{}, transcript, result, illegal, core7.ReplayError{Err: &illegal}}
	for step := range r.Replay() {
		list = append(list, step, step.State, step.Action, step.State.Hand(0))
		for seat := cards.Spectator; int(seat) < host.Players(); seat++ {
			list = append(list, step.State.View(seat))
		}
		for _, e := range step.Events {
			list = append(list, e, e.For(0), e.For(0).Round)
		}
	}
	return list
}

func presidentSamples(t *testing.T, r president.Record, pick func(int) int) []any {
	host, err := r.Host()
	require.NoError(t, err)
	transcript, err := r.For(0)
	require.NoError(t, err)
	result, _ := host.State().Result()
	illegal := president.IllegalError{Action: r.Actions[0], Reason: president.ErrOver}
	list := []any{r, r.Rules, host, host.Update(0, ""), president.Client{}, transcript, result, illegal, president.ReplayError{Err: &illegal}}
	for step := range r.Replay() {
		list = append(list, step, step.State, step.Action, step.State.Places())
		for seat := cards.Spectator; int(seat) < host.Players(); seat++ {
			list = append(list, step.State.View(seat))
		}
		list = append(list, step.State.View(cards.Spectator).Sample(pick).View(0)) // differs only in private cards
		for _, e := range step.Events {
			list = append(list, e, e.For(0))
		}
	}
	return list
}

// A number that is pasted from a failure into a test either keeps its value or does not compile.
func TestGoString_PastedText(t *testing.T) {
	s, user := load(t), types.NewPackage("user", "user")
	for _, name := range []string{"cards", "core7", "president"} {
		user.Scope().Insert(types.NewPkgName(token.NoPos, user, name, s.packages[modulePath+"/"+name]))
	}
	compiled := 0
	for _, sample := range printSamples(t) {
		value := reflect.ValueOf(sample)
		if !value.CanInt() && !value.CanUint() {
			continue
		}
		text := fmt.Sprintf("%#v", sample)
		if pasted, err := types.Eval(s.fset, user, token.NoPos, text); err == nil {
			compiled++
			assert.Equal(t, fmt.Sprintf("%d", sample), pasted.Value.String(), text)
		}
	}
	require.Greater(t, compiled, 1000, "a value without a name prints as a conversion of its number")
}
