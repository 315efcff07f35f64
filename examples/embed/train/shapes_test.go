package train

import (
	"encoding/json"
	"flag"
	"os"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/president"
)

var update = flag.Bool("update", false, "write the file with the shapes")

// TestShapes checks that shapes.json is current. The Python package reads the array layout from it before loading the engine.
func TestShapes(t *testing.T) {
	const file = "../python/cardverse/shapes.json"
	type field struct {
		Name  string `json:"name"`
		Size  int    `json:"size"`
		High  uint8  `json:"high"`
		About string `json:"about"`
	}
	type shape struct {
		Seats   int     `json:"seats"`
		Actions int     `json:"actions"`
		Fields  []field `json:"fields"`
	}
	games := map[string][]shape{}
	add := func(game string, m *Matches, err error) {
		require.NoError(t, err)
		s := shape{m.shape.Seats, m.shape.Actions, nil}
		for _, f := range m.shape.Fields {
			s.Fields = append(s.Fields, field(f))
		}
		games[game] = append(games[game], s)
	}
	m, err := NewCore7(core7.Default(), Options{Rows: 1})
	add("core7", m, err)
	for players := president.MinPlayers; players <= president.MaxPlayers; players++ {
		m, err := NewPresident(president.Default(players), Options{Rows: 1})
		add("president", m, err)
	}
	text, err := json.MarshalIndent(games, "", " ")
	require.NoError(t, err)
	if *update {
		require.NoError(t, os.WriteFile(file, append(text, '\n'), 0o644))
	}
	onDisk, err := os.ReadFile(file)
	require.NoError(t, err)
	require.Equal(t, string(text)+"\n", string(onDisk), "to regenerate it, run go test ./train -run Shapes -update")
}
