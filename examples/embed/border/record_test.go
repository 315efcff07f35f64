package border_test

import (
	"encoding/base64"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

func TestRecord_Complete(t *testing.T) {
	whole := presidenttest.Random(president.Default(3), rand.New(rand.NewPCG(1, 2)).IntN)
	start, err := president.Record{Rules: whole.Rules, Actions: whole.Actions[:6]}.State()
	require.NoError(t, err)
	r := president.Record{
		Rules: whole.Rules, Start: start, Actions: whole.Actions[6:9], Comments: cards.Comments{{Action: 1, Text: "why?"}},
		Tags: cards.Tags{
			Extra:       []cards.Tag{{Name: "Players_Are", Value: "person person person"}},
			Termination: cards.Termination{Cause: cards.Resigned, Seat: 1},
			Prior:       cards.Counters{Observed: 7, Made: []int{1, 1, 1}},
		},
	}
	data, err := r.MarshalBinary()
	require.NoError(t, err)
	binary := base64.RawURLEncoding.EncodeToString(data)
	b, next := newBorder(), whole.Actions[9]
	for _, form := range []any{r, r.Notation(), binary, base64.URLEncoding.EncodeToString(data) + "\n"} {
		replayed := send(t, b, object{"type": "replay", "record": form})["match"]
		resumed := send(t, b, object{"type": "resume", "record": form, "seats": []string{"person", "person", "person"}})["match"]
		for _, m := range []any{replayed, resumed} {
			written := send(t, b, object{"type": "record", "match": m, "binary": true})
			require.Equal(t, r.Notation(), written["text"])
			require.Equal(t, binary, written["binary"])
			require.NotContains(t, send(t, b, object{"type": "record", "match": m}), "binary")
			require.Equal(t, "nobody", send(t, b, object{"type": "run", "match": m})["waits"])
			require.EqualValues(t, 7, send(t, b, object{"type": "observations", "match": m, "seat": 0})["from"])
			require.EqualValues(t, 7, send(t, b, object{"type": "view", "match": m, "seat": 0, "at": 0})["observed"])
			require.Equal(t, "nothing_to_do", send(t, b, object{"type": "hint", "match": m, "seat": int(next.By())})["code"])
		}
		made := send(t, b, object{"type": "view", "match": resumed, "seat": int(next.By())})["made"]
		refused := send(t, b, object{"type": "act", "match": resumed, "seat": int(next.By()), "made": made, "action": next})
		require.Subset(t, refused["refusal"], object{"reason": "ended"})
	}
	for n := range len(binary) {
		require.Equal(t, "unreadable", send(t, b, object{"type": "replay", "record": binary[:n]})["type"], "cut at %d", n)
	}
}

func TestRecord_Unusable(t *testing.T) {
	for code, tags := range map[cards.Code]cards.Tags{
		cards.CodeState: {Termination: cards.Termination{Cause: cards.EndedEarly}},
		cards.CodeRange: {Event: strings.Repeat("x", cards.MaxTextBytes)},
	} {
		record := core7.Record{Rules: core7.Default(), Tags: tags}
		response := send(t, newBorder(), object{"type": "resume", "record": record, "seats": []string{"easy", "easy"}})
		require.EqualValues(t, code, response["code"], "%v", response)
	}
}

// The web client's share links contain the binary form.
func TestRecord_BinarySize(t *testing.T) {
	b := newBorder()
	for _, seed := range []string{"a", "b", "c", "d", "e"} {
		m := send(t, b, object{
			"type": "open", "game": "president", "rules": object{"rounds": 10}, "seed": seed,
			"seats": strings.Fields(strings.Repeat("normal ", 6)), "names": []string{"You", "Ann", "Ben", "Cleo", "Dan", "Eve"},
		})["match"]
		require.Equal(t, "nobody", send(t, b, object{"type": "run", "match": m})["waits"])
		fragment := "#record=2." + send(t, b, object{"type": "record", "match": m, "binary": true})["binary"].(string)
		t.Log(len(fragment), "characters")
		require.LessOrEqual(t, len(fragment), 700)
	}
}
