package cards_test

import (
	"encoding/json"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
)

// TestRanks checks every value below 1024 and a sample of the larger ones, valid and invalid.
func TestRanks(t *testing.T) {
	for v := 0; v < 1<<16; v += 1 + v/1024*7 {
		s := cards.Ranks(v)
		require.Equal(t, v < 1<<cards.NumRanks, s.Valid())
		list := slices.Collect(s.All())
		require.Len(t, list, s.Len())
		for r := range cards.Rank(20) {
			require.Equal(t, slices.Contains(list, r), s.Has(r))
		}
		text, err := s.MarshalText()
		document, bad := json.Marshal(s)
		if !s.Valid() {
			require.Error(t, err)
			require.Error(t, bad)
			continue
		}
		require.Equal(t, s, cards.RanksOf(append(list, 0, 14, 255)...))
		read, again, quoted := cards.Ranks(1), cards.Ranks(1), cards.Ranks(1)
		require.NoError(t, read.UnmarshalText(text))
		require.NoError(t, json.Unmarshal(document, &again))
		require.NoError(t, json.Unmarshal([]byte(`"`+s.String()+`"`), &quoted))
		require.Equal(t, []cards.Ranks{s, s, s}, []cards.Ranks{read, again, quoted})
	}
}

func TestParseRanks(t *testing.T) {
	want := cards.RanksOf(cards.Eight, cards.Ten, cards.Jack, cards.Two)
	require.Equal(t, "810V2", want.String())
	for _, text := range []string{"810V2", "2j108", " 8, 10, V, 2 ", "8 t J 2\n"} {
		got, err := cards.ParseRanks(text)
		require.NoError(t, err, text)
		require.Equal(t, want, got, text)
	}
	for _, c := range []struct {
		text string
		at   int
		code cards.Code
	}{
		{"", 0, cards.CodeEmpty}, {"8,", 2, cards.CodeEnd}, {"8,,2", 2, cards.CodeUnknown}, {"8x", 1, cards.CodeUnknown},
		{"828", 2, cards.CodeTwice}, {"1", 0, cards.CodeUnknown}, {"8-", 1, cards.CodeUnknown},
	} {
		_, err := cards.ParseRanks(c.text)
		var p *cards.ParseError
		require.ErrorAs(t, err, &p, c.text)
		require.Equal(t, c.code, p.Code, c.text)
		require.Equal(t, c.at, p.Offset, c.text)
	}
	for _, document := range []string{`null`, `8`, `[8]`, `["8","8"]`, `["1"]`, `["j"]`, `"88"`, `{}`} {
		ranks := want
		require.Error(t, json.Unmarshal([]byte(document), &ranks), document)
		require.Equal(t, want, ranks, "unchanged by %s", document)
	}
}
