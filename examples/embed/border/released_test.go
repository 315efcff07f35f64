package border_test

import (
	"context"
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/gametest"
)

// Matches recorded by released versions resume from both JSON and notation. Each response must contain everything it did in
// that release, except the sentences, whose wording may change.
func TestReleased(t *testing.T) {
	files, err := filepath.Glob("testdata/released/*/[^.]*.txt")
	require.NoError(t, err)
	require.NotEmpty(t, files)
	for _, file := range files {
		data, err := os.ReadFile(file)
		require.NoError(t, err)
		lines := strings.Split(strings.TrimSpace(string(data)), "\n") // the open request, then pairs of request and response, starting with record
		var open, record object
		require.NoError(t, json.Unmarshal([]byte(lines[0]), &open))
		require.NoError(t, json.Unmarshal([]byte(lines[2]), &record))
		for _, form := range []string{"record", "text"} {
			b := newBorder()
			resumed := send(t, b, object{"type": "resume", "record": record[form], "seats": open["seats"], "seed": open["seed"]})
			require.EqualValues(t, 1, resumed["match"], "%s: %v", file, resumed)
			for i := 1; i < len(lines); i += 2 {
				var released object
				require.NoError(t, json.Unmarshal([]byte(lines[i+1]), &released))
				delete(released, "sentences")
				want, err := json.Marshal(released)
				require.NoError(t, err)
				got := b.Call(context.Background(), []byte(lines[i]))
				require.True(t, gametest.Holds(string(want), string(got)), "%s, line %d: %s", file, i+1, got)
			}
			var seats []int
			for seat, kind := range open["seats"].([]any) {
				if kind == "person" {
					seats = append(seats, seat)
				}
			}
			require.True(t, playTurn(t, b, 1, seats, func(int) int { return 0 }))
		}
	}
}
