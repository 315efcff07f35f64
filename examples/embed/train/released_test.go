package train_test

import (
	"encoding/json"
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/examples/embed/train"
)

// TestReleased sends every request of release v1.1 with all its fields. These requests have no JSON Schema, so the API
// check does not cover them.
func TestReleased(t *testing.T) {
	var desk train.Desk
	call := func(want, format string, args ...any) (response map[string]any) {
		t.Helper()
		require.NoError(t, json.Unmarshal(desk.Call(fmt.Appendf(nil, `{"v":1,"type":`+format+`}`, args...)), &response))
		require.Equal(t, want, response["type"], "%v", response)
		return response
	}
	opened := call("opened", `"open","game":"president","rows":2,"players":3,"seats":["learner","easy","hard"],"seed":"7",
		"threads":1,"rules":{"players":3,"rounds":1,"revolution":true,"leader":"last","penalty":true}`)
	require.EqualValues(t, 1, opened["matches"])
	call("done", `"reset","matches":1,"row":0`)
	position := call("done", `"position","matches":1,"row":0`)["text"]
	require.Contains(t, position, "president/1 3x1+last,penalty")
	call("done", `"set","matches":1,"row":1,"text":%q`, call("done", `"record","matches":1,"row":0,"last":false`)["text"])
	require.Equal(t, position, call("done", `"position","matches":1,"row":1`)["text"])
	call("done", `"playout","players":4,"actions":10`)
	call("done", `"stop","matches":1`)
	call("done", `"close","matches":1`)
	require.NotEmpty(t, call("failed", `"stop","matches":1`)["message"])
	require.NotEmpty(t, call("unreadable", `"unknown"`)["message"])
}
