package border_test

import (
	"context"
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/examples/embed/border"
)

// TestV1Program uses every name that the package exported at 316d498, and passes unchanged at that commit. The API check
// cannot show this, because Game has since become an alias.
func TestV1Program(t *testing.T) {
	type wrapped struct{ border.Game }
	var games []border.Game
	distinct := map[border.Game]bool{nil: true}
	for _, game := range []func() border.Game{border.Core7, border.President} {
		games = append(games, wrapped{game()})
		distinct[game()] = true
	}
	require.Len(t, distinct, 3)

	program := struct{ *border.Border }{border.New(games...)}
	pauses := 0
	program.Entropy, program.Pause = newEntropy(), func() { pauses++ }
	call := func(fields string) string {
		return string(program.Call(context.Background(), []byte(`{"v":1,`+fields+`}`)))
	}
	require.Contains(t, call(`"type":"open","game":"core7","seats":["easy","hard"]`), `"match":1`)
	require.Contains(t, call(`"type":"open","game":"president","seats":["easy","normal","hard"]`), `"match":2`)
	require.Contains(t, call(`"type":"run","match":1`), `"waits":"nobody"`)
	require.Contains(t, call(`"type":"run","match":2`), `"waits":"nobody"`)
	require.Positive(t, pauses)

	tooLarge, err := json.Marshal(error(border.ErrTooLarge))
	require.NoError(t, err)
	require.JSONEq(t, string(tooLarge), call(strings.Repeat(" ", border.MaxRequest)))
	require.Equal(t, []int{16384, 100}, []int{border.MaxMatches, border.MaxName})
	require.Subset(t, border.Failures(), []border.Failure{
		border.ErrBroken, border.ErrEntropy, border.ErrHidden, border.ErrIdle, border.ErrNoMatch, border.ErrNoSeat,
		border.ErrStopped, border.ErrTooLarge, border.ErrTooMany,
	})
}
