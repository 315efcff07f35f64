package border

import (
	"context"
	"fmt"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/examples/goofspiel"
	"github.com/cardverse/rules/examples/match"
	"github.com/cardverse/rules/examples/narrate"
)

const openRequest = `{"v":1,"type":"open","game":"core7","rules":{"cycle":"red-green-blue"},"seats":["easy","easy"],"seed":"1"}`

// A panic in a bot or elsewhere yields a generic failure that omits the panic value. The Border remains usable.
func TestCall_Panics(t *testing.T) {
	broken := true
	b := New(match.Define(match.Definition[goofspiel.State, goofspiel.View, goofspiel.Action, goofspiel.Event, goofspiel.Observation]{
		Name: "goofspiel", Players: func(goofspiel.State) int { return 2 },
		Start: func(int, []byte) (goofspiel.State, error) { return goofspiel.New(), nil },
		Bot: func(ai.Level, func(int) int) (ai.Bot[goofspiel.View, goofspiel.Observation, goofspiel.Action], error) {
			if broken {
				panic("a bid of 4")
			}
			return ai.Func[goofspiel.View, goofspiel.Observation, goofspiel.Action](
				func(_ context.Context, v goofspiel.View, _ []goofspiel.Observation) (goofspiel.Action, error) {
					return v.AppendLegal(nil)[0], nil
				}), nil
		},
		Tell: func(narrate.Language, goofspiel.Observation, ...string) string {
			if broken {
				panic("a bid of 4")
			}
			return "A bid."
		},
	}))
	call := func(request string) string { return string(b.Call(context.Background(), []byte(request))) }
	call(`{"v":1,"type":"open","game":"goofspiel","seats":["easy","easy"],"seed":"1"}`)
	failed := `{"v":1,"type":"failed","code":"broken","message":"internal error in the engine or a bot; the failed action was not applied"}`
	require.Equal(t, failed, call(`{"v":1,"type":"run","match":1}`))
	broken = false
	require.Contains(t, call(`{"v":1,"type":"run","match":1}`), `"waits":"nobody"`)
	broken = true
	require.Equal(t, failed, call(`{"v":1,"type":"observations","match":1,"seat":-1}`))
	broken = false
	require.Contains(t, call(`{"v":1,"type":"observations","match":1,"seat":-1}`), "A bid.")
}

// At most MaxMatches can be open. Closing a match frees its slot and its memory.
func TestClose(t *testing.T) {
	b := New(Core7())
	freed := make(chan bool, 1)
	require.Contains(t, string(b.Call(t.Context(), []byte(openRequest))), `"match":1`)
	runtime.AddCleanup(b.matches[1], func(int) { freed <- true }, 0)
	for range MaxMatches - 1 {
		b.Call(t.Context(), []byte(openRequest))
	}
	require.Contains(t, string(b.Call(t.Context(), []byte(openRequest))), `"too_many"`)
	require.Contains(t, string(b.Call(t.Context(), []byte(`{"v":1,"type":"close","match":1}`))), `"closed"`)
	require.Contains(t, string(b.Call(t.Context(), []byte(openRequest))), fmt.Sprintf(`"match":%d`, MaxMatches+1))
	runtime.GC()
	select {
	case <-freed:
	case <-time.After(time.Minute):
		t.Fatal("a closed match was not garbage collected")
	}
	require.Empty(t, b.running)
}

// FuzzCall checks that any input gets a response document and that none causes an internal error.
func FuzzCall(f *testing.F) {
	for _, request := range []string{
		openRequest, `{"v":1,"type":"view","match":1,"seat":-1,"at":3}`, `{"v":1,"type":"record","match":1}`,
		`{"v":1,"type":"observations","match":1,"seat":-1,"language":"th"}`, `{"v":1,"type":"about"}`,
		`{"v":1,"type":"act","match":2,"seat":0,"made":0,"action":{"type":"lock","seat":0,"color":"red"}}`,
		`{"v":1,"type":"replay","record":"[Game \"core7/1\"]\n[Revision \"1.0.0\"]\n[Rules \"RGB\"]\n\n"}`,
	} {
		f.Add(request)
	}
	f.Fuzz(func(t *testing.T, request string) {
		b := New(Core7(), President())
		b.Call(t.Context(), []byte(openRequest))
		b.Call(t.Context(), []byte(strings.Replace(openRequest, `"easy"`, `"person"`, 1)))
		b.Call(t.Context(), []byte(`{"v":1,"type":"run","match":1}`))
		response := string(b.Call(t.Context(), []byte(request)))
		require.Regexp(t, `^{"v":1,"type":"[a-z]+"`, response)
		require.NotContains(t, response, `"broken"`)
	})
}
