package border_test

import (
	"context"
	"fmt"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
)

// longMatchRequest returns an open request for a bot match that would run for hours.
func longMatchRequest() object {
	return object{
		"type": "open", "game": "president", "seats": []string{"expert", "expert", "expert"},
		"rules": object{"players": 3, "rounds": 1000, "revolution": true, "leader": "last"},
	}
}

// A run ends early if its task is stopped, its match is closed or its context is canceled. Applied actions are kept.
func TestStop(t *testing.T) {
	for name, stop := range map[string]object{
		"task": {"type": "stop", "task": "thinking"}, "close": {"type": "close", "match": 1}, "context": nil,
	} {
		t.Run(name, func(t *testing.T) {
			b := newBorder()
			open := longMatchRequest()
			match := send(t, b, open)["match"]
			ctx, cancel := context.WithCancel(context.Background())
			defer cancel()
			pauses := 0
			b.Pause = func() {
				pauses++
				if pauses == 1000 {
					cancel()
					if stop != nil {
						require.NotEqual(t, "failed", send(t, b, stop)["type"])
					}
				}
			}
			if stop != nil {
				ctx = context.Background()
			}
			ran := string(b.Call(ctx, fmt.Appendf(nil, `{"v":1,"type":"run","match":%v,"task":"thinking"}`, match)))
			require.Regexp(t, `^{"v":1,"type":"ran","actions":\d+,"waits":"bots"}$`, ran)
			b.Pause = nil
			if name == "close" {
				require.Equal(t, "no_such_match", send(t, b, object{"type": "run", "match": match})["code"])
			} else {
				require.EqualValues(t, 1, send(t, b, object{"type": "run", "match": match, "most": 1})["actions"])
			}
			require.Zero(t, send(t, b, object{"type": "stop", "task": "thinking"})["requests"])
		})
	}
}

// A stopped hint fails, because a partial result would be unreliable.
func TestStop_Hint(t *testing.T) {
	b := newBorder()
	open := longMatchRequest()
	open["seats"] = []string{"person", "expert", "expert"}
	match := send(t, b, open)["match"]
	send(t, b, object{"type": "run", "match": match})
	b.Pause = func() { send(t, b, object{"type": "stop", "task": "hint"}) }
	hint := object{"type": "hint", "match": match, "seat": 0, "task": "hint"}
	require.Equal(t, "stopped", send(t, b, hint)["code"])
	b.Pause = nil
	require.Equal(t, "hint", send(t, b, hint)["type"])
}

func TestInvalidRequestCancelsNothing(t *testing.T) {
	b := newBorder()
	open := longMatchRequest()
	open["seats"] = []string{"person", "expert", "expert"}
	match := send(t, b, open)["match"]
	send(t, b, object{"type": "run", "match": match})
	for task, invalid := range map[string]object{
		"stop":  {"type": "stop", "task": "stop", "unknown": 1},
		"close": {"type": "close", "match": match, "unknown": 1},
		"":      {"type": "stop"},
	} {
		var response object
		b.Pause = sync.OnceFunc(func() { response = send(t, b, invalid) })
		require.Equal(t, "hint", send(t, b, object{"type": "hint", "match": match, "seat": 0, "task": task})["type"], invalid)
		require.Equal(t, "unreadable", response["type"], invalid)
	}
}

// onDoneContext calls onDone from Done, that is, while a request is being registered for cancellation.
type onDoneContext struct {
	context.Context
	onDone func()
}

func (c onDoneContext) Done() <-chan struct{} {
	c.onDone()
	return c.Context.Done()
}

// A run must not start on a match that is closed concurrently, because closing could no longer cancel it.
func TestClose_WhileRunStarts(t *testing.T) {
	b := newBorder()
	open := longMatchRequest()
	match := send(t, b, open)["match"]
	ctx := onDoneContext{context.Background(), sync.OnceFunc(func() { send(t, b, object{"type": "close", "match": match}) })}
	ran := string(b.Call(ctx, fmt.Appendf(nil, `{"v":1,"type":"run","match":%v,"most":1}`, match)))
	require.Contains(t, ran, `"no_such_match"`)
}

// Concurrent matches do not affect each other.
func TestCall_Concurrent(t *testing.T) {
	play := func(b interface {
		Call(context.Context, []byte) []byte
	}, seed int) string {
		call := func(format string, args ...any) string {
			return string(b.Call(context.Background(), fmt.Appendf(nil, format, args...)))
		}
		var match int
		_, err := fmt.Sscanf(call(`{"v":1,"type":"open","game":"president","rules":{"players":4,"rounds":2,"revolution":true,`+
			`"leader":"last"},"seats":["hard","easy","normal","random"],"seed":"%d"}`, seed), `{"v":1,"type":"opened","match":%d}`, &match)
		require.NoError(t, err)
		call(`{"v":1,"type":"run","match":%d}`, match)
		return call(`{"v":1,"type":"record","match":%d}`, match)
	}
	shared := newBorder()
	var players sync.WaitGroup
	for seed := range 20 {
		players.Go(func() { require.Equal(t, play(newBorder(), seed), play(shared, seed)) })
	}
	players.Wait()
}
