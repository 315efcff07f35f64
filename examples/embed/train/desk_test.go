package train_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/examples/embed/train"
)

func TestDesk_Players(t *testing.T) {
	open := func(desk *train.Desk, fields string) string {
		return string(desk.Call([]byte(`{"v":1,"type":"open","rows":8,` + fields + `}`)))
	}
	for fields, seats := range map[string]int{
		`"game":"president"`: 4,
		`"game":"president","players":3,"rules":{"rounds":2}`:  3,
		`"game":"president","players":5,"rules":{"players":5}`: 5,
		`"game":"president","rules":{"players":6}`:             6,
		`"game":"core7","players":2`:                           2,
		`"game":"core7","players":null`:                        2, // sent by the Python package of v1.1
	} {
		var desk train.Desk
		require.Contains(t, open(&desk, fields), `"opened"`, fields)
		m, err := desk.Find(1)
		require.NoError(t, err)
		require.Equal(t, seats, m.Shape().Seats, fields)
	}
	for fields, want := range map[string]string{
		`"game":"president","players":3,"rules":{"players":4}`:             "players: the rules have 4 seats, not 3",
		`"game":"core7","players":5`:                                       "players: the rules have 2 seats, not 5",
		`"game":"president","players":4,"seats":["learner","easy","easy"]`: train.ErrSeats.Error(),
	} {
		var desk train.Desk
		require.Contains(t, open(&desk, fields), want)
		_, err := desk.Find(1)
		require.ErrorIs(t, err, train.ErrNoMatches)
	}
}

func TestDesk_Row(t *testing.T) {
	var desk train.Desk
	desk.Call([]byte(`{"v":1,"type":"open","game":"core7","rows":2}`))
	for row, want := range map[string]string{"-1": `from 0 to 1\b`, "131072": `from 0 to 1\b`, "2": train.ErrNoRow.Error()} {
		require.Regexp(t, want, string(desk.Call([]byte(`{"v":1,"type":"record","matches":1,"row":`+row+`}`))))
	}
}
