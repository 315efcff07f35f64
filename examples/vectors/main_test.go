package main

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestGenerate(t *testing.T) {
	for game, want := range map[string]struct{ notation, json string }{
		"president": {"5x2-seat0,reenter", `{"players":5,"rounds":2,"revolution":false,"leader":"seat0","reenter":true}`},
		"core7":     {"RBG,fewergrays", `{"cycle":"red-blue-green","fewergrays":true}`},
	} {
		text, err := generate(game, want.notation, 21, 7)
		require.NoError(t, err)
		var file struct {
			Game  string
			Cases []struct{ Rules, Refused, After json.RawMessage }
		}
		require.NoError(t, json.Unmarshal(text, &file))
		require.Equal(t, game, file.Game)
		require.Len(t, file.Cases, 21)
		for i, c := range file.Cases {
			require.JSONEq(t, want.json, string(c.Rules))
			require.Equal(t, []bool{i%4 == 3, i%4 != 3}, []bool{c.Refused != nil, c.After != nil})
		}
		for seed, same := range map[uint64]bool{7: true, 8: false} {
			again, err := generate(game, want.notation, 21, seed)
			require.NoError(t, err)
			require.Equal(t, same, string(again) == string(text))
		}
		_, err = generate(game, "", 0, 1)
		require.ErrorContains(t, err, "at least one case")
		_, err = generate(game, "9x1", 1, 1)
		require.ErrorContains(t, err, `-rules "9x1"`)
	}
}
