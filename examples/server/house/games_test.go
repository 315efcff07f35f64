package house

import (
	"encoding/json"
	"errors"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/examples/goofspiel"
	"github.com/cardverse/rules/examples/server/journal"
	"github.com/cardverse/rules/examples/server/table"
)

// A third-party game needs only an element of table.Games.
func TestGames(t *testing.T) {
	before := table.Games
	defer func() { table.Games = before }()
	table.Games = append(before[:len(before):len(before)], goofspiel.Game())
	j := newJournal(t, journal.Options{Most: -1})
	h := newHouse(t, j)
	defer h.Close()
	ann, err := h.Open(t.Context(), table.Options{Game: "goofspiel", Publish: true}, "Ann")
	require.NoError(t, err)
	require.NoError(t, h.Start(t.Context(), ann.Table, ann.Token))
	var sentences []string
	for p := (Place{Token: ann.Token}); ; {
		l, changed, err := h.Look(t.Context(), ann.Table, p)
		require.NoError(t, err)
		sentences = append(sentences, l.Sentences...)
		p.Match, p.From = l.Match, l.Observed
		if l.State == "over" {
			require.False(t, l.Options.Publish, "it has no records")
			break
		}
		viewJSON, err := json.Marshal(l.View)
		require.NoError(t, err)
		var view struct{ Legal []json.RawMessage }
		require.NoError(t, json.Unmarshal(viewJSON, &view))
		if len(view.Legal) == 0 {
			<-changed
			continue
		}
		_, err = h.Act(t.Context(), ann.Table, ann.Token, 1, l.Made, json.RawMessage(`{"type":"bid","seat":0,"card":9}`))
		require.True(t, errors.Is(err, table.ErrRefused) && errors.Is(err, goofspiel.ErrBid), "%v", err)
		_, err = h.Act(t.Context(), ann.Table, ann.Token, 1, l.Made, view.Legal[0])
		require.NoError(t, err)
	}
	require.Len(t, sentences, 8)
	require.Contains(t, sentences[0]+sentences[1], "Ann bids")
	replayed, _ := replayTable(t, j, ann.Table)
	require.True(t, replayed.Over())
	_, err = h.Export(t.Context(), ann.Table, 1)
	require.ErrorIs(t, err, ErrNoRecord)
}
