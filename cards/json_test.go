package cards_test

import (
	"encoding/json"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/cardverse/rules/cards"
)

// Every card round-trips, alone and as a set of one.
func TestCardJSON(t *testing.T) {
	for c := range cards.Deck.All() {
		data, err := json.Marshal(c)
		require.NoError(t, err)
		require.Equal(t, strconv.Quote(cardTexts[c-4]), string(data))
		var card cards.Card
		require.NoError(t, json.Unmarshal(data, &card))
		require.Equal(t, c, card)

		data, err = json.Marshal(cards.SetOf(c))
		require.NoError(t, err)
		require.Equal(t, "["+strconv.Quote(cardTexts[c-4])+"]", string(data))
		var set cards.Set
		require.NoError(t, json.Unmarshal(data, &set))
		require.Equal(t, cards.SetOf(c), set)
	}
}

// An invalid card is reported with the right code and leaves the target unchanged.
func TestCardJSONErrors(t *testing.T) {
	for _, c := range []struct {
		data string
		code cards.Code
	}{
		{`""`, cards.CodeEmpty},
		{`"3"`, cards.CodeEnd},
		{`"10"`, cards.CodeEnd},
		{`"1c"`, cards.CodeUnknown},
		{`"11h"`, cards.CodeUnknown},
		{`"3x"`, cards.CodeUnknown},
		{`"c3"`, cards.CodeUnknown},
		{`" 3c"`, cards.CodeUnknown},
		{`"3C"`, cards.CodeUnknown},
		{`"?"`, cards.CodeUnknown},
		{`"\ud800"`, cards.CodeUnknown},
		{`"3cc"`, cards.CodeTrailing},
		{`"3c "`, cards.CodeUnknown},
		{`null`, cards.CodeType},
		{`7`, cards.CodeType},
		{`{}`, cards.CodeType},
		{`["3c"]`, cards.CodeType},
		{`true`, cards.CodeType},
	} {
		target := cards.CardOf(cards.Ace, cards.Spades)
		p := asParseError(t, json.Unmarshal([]byte(c.data), &target))
		require.Equal(t, c.code, p.Code, "%s", c.data)
		require.Zero(t, p.Offset, "%s", c.data)
		require.Equal(t, "As", target.String(), "%s", c.data)

		// As the second element of a set, the same value is reported at its offset in the array.
		set := cards.SetOf(target)
		p = asParseError(t, json.Unmarshal([]byte(`["3d" , `+c.data+`]`), &set))
		require.Equal(t, c.code, p.Code, "%s", c.data)
		require.Equal(t, len(`["3d" , `), p.Offset, "%s", c.data)
		require.Equal(t, "As", set.String(), "%s", c.data)
	}
}

// A value that is not an array of distinct cards is reported with the right code and offset.
func TestSetJSONErrors(t *testing.T) {
	for _, c := range []struct {
		data   string
		offset int
		code   cards.Code
	}{
		{`null`, 0, cards.CodeType},
		{`"3c 3c"`, 0, cards.CodeTwice},
		{`7`, 0, cards.CodeType},
		{`{}`, 0, cards.CodeType},
		{`{"0":"3c"}`, 0, cards.CodeType},
		{`[["3c"]]`, 1, cards.CodeType},
		{`["6c","6c"]`, 6, cards.CodeTwice},
		{`["6c","6d","6c"]`, 11, cards.CodeTwice},
		{`[ "10h" , "\u00310h" ]`, 10, cards.CodeTwice},
		{`["6c","6c",7]`, 6, cards.CodeTwice},
	} {
		set := cards.SetOf(55)
		p := asParseError(t, json.Unmarshal([]byte(c.data), &set))
		require.Equal(t, c.code, p.Code, "%s", c.data)
		require.Equal(t, c.offset, p.Offset, "%s", c.data)
		require.Equal(t, "2s", set.String(), "%s", c.data)
	}
}

// Sets round-trip as map keys, which encoding/json writes with MarshalText but reads with UnmarshalJSON.
func TestSetJSONKeys(t *testing.T) {
	counts := map[cards.Set]int{0: 1, cards.SetOf(4, 55): 2}
	data, err := json.Marshal(counts)
	require.NoError(t, err)
	require.Equal(t, `{"-":1,"3c 2s":2}`, string(data))
	var read map[cards.Set]int
	require.NoError(t, json.Unmarshal(data, &read))
	require.Equal(t, counts, read)
}

// Empty, wrongly encoded and malformed documents each have their own code and position.
func TestMalformedJSON(t *testing.T) {
	for data, want := range map[string]cards.ParseError{
		"":                         {Offset: 0, Code: cards.CodeEmpty, Line: 1, Column: 1},
		" \r\n ":                   {Offset: 4, Code: cards.CodeEmpty, Line: 2, Column: 2},
		"\ufeff":                   {Offset: 3, Code: cards.CodeEmpty, Line: 1, Column: 1},
		"\xff\xfe[\x00]\x00":       {Offset: 0, Code: cards.CodeUTF16, Line: 1, Column: 1},
		"\xfe\xff\x00[\x00]":       {Offset: 0, Code: cards.CodeUTF16, Line: 1, Column: 1},
		"[\x00]\x00":               {Offset: 0, Code: cards.CodeUTF16, Line: 1, Column: 1},
		"[\"3c\",\n\"\xe9\"]":      {Offset: 8, Code: cards.CodeUTF8, Line: 2, Column: 2, Member: "[1]"},
		"\ufeff[\"3c\",\"x\"]":     {Offset: 9, Code: cards.CodeUnknown, Line: 1, Column: 7, Member: "[1]"},
		"[\"3c\",\"\u0e01\xe0\xb8": {Offset: 12, Code: cards.CodeEnd, Line: 1, Column: 11, Member: "[1]"},
		"[\"3c\"] ]":               {Offset: 7, Code: cards.CodeTrailing, Line: 1, Column: 8},
		"[\"3c\" ]]":               {Offset: 7, Code: cards.CodeTrailing, Line: 1, Column: 8},
		"[\"3c\"]x":                {Offset: 6, Code: cards.CodeTrailing, Line: 1, Column: 7},
		"[\"3c\" \"4c\"]":          {Offset: 6, Code: cards.CodeSyntax, Line: 1, Column: 7},
	} {
		p := *asParseError(t, new(cards.Set).UnmarshalJSON([]byte(data)))
		p.Msg = ""
		require.Equal(t, want, p, "%q", data)
	}
	var set cards.Set
	require.NoError(t, set.UnmarshalJSON([]byte("\ufeff[\"3c\"]")))
	require.Equal(t, "3c", set.String())
}

// TestUnmarshalDirectly passes the methods malformed JSON that encoding/json would reject before calling them. They
// must return an error and leave the target unchanged.
func TestUnmarshalDirectly(t *testing.T) {
	for _, data := range []string{
		``, ` `, `"`, `"3c`, `3c`, `"3c""4c"`, `"3c"]`, `[`, `]`, `["3c"`, `["3c",`, `["3c",]`, `["3c"]]`, `["3c"]["4c"]`,
		`["3c" "4c"]`, `[,]`, `nul`, "\xff", "\"\xff\"", "[\"\xff\"]",
	} {
		card, set := cards.Card(55), cards.SetOf(55)
		asParseError(t, card.UnmarshalJSON([]byte(data)))
		asParseError(t, set.UnmarshalJSON([]byte(data)))
		require.Equal(t, "2s", card.String(), "%q", data)
		require.Equal(t, "2s", set.String(), "%q", data)
	}
	var card cards.Card
	var set cards.Set
	asParseError(t, card.UnmarshalJSON(nil))
	asParseError(t, set.UnmarshalJSON(nil))
	require.NoError(t, set.UnmarshalJSON([]byte(" [ \"3c\"\n,\t\"\\u0034d\" ] ")))
	require.Equal(t, "3c 4d", set.String())
}

// Marshaling an invalid card is an error.
func TestCardJSONRejectsInvalidCards(t *testing.T) {
	for v := range 256 {
		data, err := cards.Card(v).MarshalJSON()
		if v >= 4 && v <= 55 {
			require.NoError(t, err)
			continue
		}
		require.Equal(t, cards.CodeUnknown, asParseError(t, err).Code)
		require.Nil(t, data)
	}
}

// A set with any bit pattern is encoded in ascending order and decoded from any order.
func TestSetJSON(t *testing.T) {
	empty, err := json.Marshal(cards.Set(0))
	require.NoError(t, err)
	require.Equal(t, "[]", string(empty), "never null")

	rapid.Check(t, func(t *rapid.T) {
		s := drawSet(t, "set")
		data, err := json.Marshal(s)
		require.NoError(t, err)
		var words []string
		require.NoError(t, json.Unmarshal(data, &words))
		var want []string
		for _, c := range cardsIn(s) {
			want = append(want, cardTexts[c-4])
		}
		require.True(t, slices.Equal(want, words), "%v is written as %s", want, data)

		if len(words) > 0 {
			words = rapid.Permutation(words).Draw(t, "mixed")
		}
		data, err = json.Marshal(words)
		require.NoError(t, err)
		back := cards.SetOf(55)
		require.NoError(t, json.Unmarshal(data, &back))
		require.Equal(t, s&cards.Deck, back)
	})
}

// Cards and sets round-trip in struct fields, slices and maps.
func TestJSONInStructs(t *testing.T) {
	var table struct {
		Top   cards.Card           `json:"top"`
		Hand  cards.Set            `json:"hand"`
		Seats map[string]cards.Set `json:"seats"`
		Pile  []cards.Card         `json:"pile"`
	}
	const text = `{"top":"10h","hand":["3c","2s"],"seats":{"0":[]},"pile":["Vs","Vs"]}`
	require.NoError(t, json.Unmarshal([]byte(text), &table))
	data, err := json.Marshal(table)
	require.NoError(t, err)
	require.Equal(t, text, string(data))

	p := asParseError(t, json.Unmarshal([]byte(`{"top":"10h","hand":["3c","3c"]}`), &table))
	require.Equal(t, cards.CodeTwice, p.Code)
}

// A ParseError round-trips through JSON, so a server can send it to a client. An unknown path or position is omitted.
func TestParseErrorJSON(t *testing.T) {
	for text, p := range map[string]cards.ParseError{
		`{"v":1,"type":"unreadable","code":"unknown_value","offset":0,"message":"not a rank"}`: {
			Code: cards.CodeUnknown, Msg: "not a rank",
		},
		`{"v":1,"type":"unreadable","code":"wrong_type","offset":7,"message":"no","member":"tags.\"a b\"","line":2,"column":3}`: {
			Offset: 7, Code: cards.CodeType, Msg: "no", Member: `tags."a b"`, Line: 2, Column: 3,
		},
	} {
		data, err := json.Marshal(p)
		require.NoError(t, err)
		require.Equal(t, text, string(data))
		for _, form := range []string{text, `{"later":[],` + text[1:], strings.Replace(text, `"v":1`, `"member":null,"v":1.0`, 1)} {
			var read cards.ParseError
			require.NoError(t, json.Unmarshal([]byte(form), &read))
			require.Equal(t, p, read)
		}
	}
	for _, text := range []string{
		`{}`, `[]`, `{"v":2,"type":"unreadable","code":"","offset":0,"message":""}`, `{"v":1,"type":"unreadable","code":"","message":""}`,
		`{"v":1,"type":"unreadable","code":"","offset":0,"message":"","line":"1"}`,
		`{"v":1,"type":"unreadable","code":"","offset":-1,"message":""}`,
	} {
		p := cards.ParseError{Code: cards.CodeEnd}
		require.Equal(t, cards.CodeType, asParseError(t, json.Unmarshal([]byte(text), &p)).Code, "%s", text)
		require.Equal(t, cards.ParseError{Code: cards.CodeEnd}, p)
	}
}
