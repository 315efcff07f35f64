package core7_test

import (
	"encoding/json"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/core7/core7test"
)

// Every well-formed action round-trips through text and JSON. Encoding any other action fails.
func TestActionRoundTrip(t *testing.T) {
	for _, trial := range trials {
		for _, a := range trial.actions {
			valid := isChoose(a) || (isLock(a) || isDiscard(a)) && a.Color().Valid()
			gametest.RoundTrip(t, a, valid && a.Seat() >= 0 && a.Seat() <= cards.MaxSeat)
		}
	}
}

// The JSON decoder accepts a record as other languages, editors and databases rewrite it.
func TestReadableRecords(t *testing.T) {
	want := core7.Record{
		Tags: core7.Tags{Event: "cup"}, Actions: parseActions(t, "0:choose=RRGGBBX 1:choose=RGBXXXX 1:lock=R"),
	}
	files, err := filepath.Glob("testdata/readable/[^.]*.json")
	require.NoError(t, err)
	require.Len(t, files, 4)
	for _, file := range files {
		data, err := os.ReadFile(file)
		require.NoError(t, err)
		var record core7.Record
		require.NoError(t, record.UnmarshalJSON(data), file)
		require.Equal(t, want, record, file)
	}
}

// Encoding fails for a value that could not be decoded again.
func TestUnreadableValuesAreNotEncoded(t *testing.T) {
	bad := core7.Rules{Cycle: 2}
	gametest.RoundTrip(t, bad, false)
	for _, r := range []core7.Record{
		{Rules: bad},
		{Tags: core7.Tags{Players: []string{"Ann"}}},
		{Tags: core7.Tags{Date: "\xff"}},
		{Actions: []core7.Action{core7.Lock(0, core7.Red), core7.Lock(0, 5)}},
		{Actions: slices.Repeat([]core7.Action{core7.Lock(0, core7.Red)}, bad.MaxActions()+1)},
	} {
		gametest.RoundTrip(t, r, false)
	}
	longest := slices.Repeat([]core7.Action{core7.Lock(0, core7.Red)}, bad.MaxActions())
	gametest.RoundTrip(t, core7.Record{Actions: longest}, true)
}

// An empty JSON object is not a valid encoding of these types.
func TestEmptyObjectIsRejected(t *testing.T) {
	for _, into := range []any{new(core7.State), new(core7.Event), new(core7.Hand), new(core7.Round)} {
		require.Error(t, json.Unmarshal([]byte("{}"), into), "%T", into)
	}
}

func TestBadViews(t *testing.T) {
	readers.Sent(t, "json view", marshalJSON(t, parseState(t, oneChosen).View(0)), nil)
	const good = `{"v":1,"game":"core7","rules":{"cycle":"red-green-blue"},"seat":0,"phase":"locking",` +
		`"hand":["red","red","green","blue","gray","gray"],"lock":"red","counts":[6,5],"chosen":[true,true],` +
		`"locked":[true,false],"wins":[1,0],"rounds":[{"played":["red","green"],"winner":0,"discarded":"blue"}],` +
		`"pending":[1],"legal":[]}`
	readers.Sent(t, "json view", good, gametest.Flaws{
		cards.CodeVersion: {{`"v":1`, `"v":^2`}, {`"core7"`, `^"president"`}},
		cards.CodeUnknown: {
			{`"red-green-blue"`, `^"unknown"`}, {`"locking"`, `^"unknown"`},
			{`"blue","gray","gray"]`, `"blue","gray",^"grey"]`}, {`"red","green"]`, `"red",^"none"]`},
			{`"red","green"]`, `"red","green",^"blue"]`},
		},
		cards.CodeMember: {
			{`"red-green-blue"`, `"red-green-blue",^"x":0`}, {`"legal":[]`, `"legal":[],^"result":{}`},
		},
		cards.CodeRange: {
			{`"seat":0`, `"seat":^2`}, {`[6,5]`, `[6,^8]`}, {`[6,5]`, `[6,5,^5]`}, {`[1,0]`, `[1,^4]`},
			{`["red","green"]`, `^["red"]`}, {`"pending":[1]`, `"pending":^[2]`},
		},
		cards.CodeState: {
			{`"seat":0,"phase":`, `"seat":1,"phase":^`}, {`"locking"`, `^"discarding"`}, {`"locking"`, `^"over"`},
			{`"phase":"locking","hand":["red","red",`, `"phase":^"locking","hand":["red",`},
			{`"red","red","green","blue"`, `"red","red",^"blue","green"`}, {`[6,5]`, `[^5,5]`},
			{`"chosen":[true,true]`, `"chosen":[true,^false]`}, {`"chosen":[true,true]`, `"chosen":^[true]`},
			{`"locked":[true,false]`, `"locked":[true,^true]`}, {`"winner":0`, `"winner":^1`},
			{`"legal":[]`, `"legal":^[{"type":"lock","seat":0,"color":"red"}]`},
		},
		cards.CodeMissing: {{`"winner":0,"discarded":"blue"}`, `"discarded":"blue"}^`}},
		cards.CodeSeat:    {{`"pending":[1]`, `"pending":[1,^1]`}},
	})
}

func TestBadObservations(t *testing.T) {
	const chosen = `{"v":1,"type":"chosen","seat":0,"hand":["red","red","red","green","blue","gray","gray"]}`
	readers.Sent(t, "json observation", chosen, gametest.Flaws{
		cards.CodeVersion: {{`"v":1`, `"v":^2`}},
		cards.CodeUnknown: {{`"chosen"`, `^"none"`}},
		cards.CodeRange:   {{`"seat":0`, `"seat":^-1`}, {`"seat":0`, `"seat":^2`}, {`["red","red","red",`, `^["red","red",`}},
	})
	const revealed = `{"v":1,"type":"revealed","round":1,"played":["red","green"],"winner":0}`
	readers.Sent(t, "json observation", revealed, gametest.Flaws{
		cards.CodeRange:   {{`"round":1`, `"round":^0`}, {`"round":1`, `"round":^8`}},
		cards.CodeMember:  {{`"round":1`, `"round":1,^"seat":0`}, {`"green"],`, `"red"],^`}},
		cards.CodeMissing: {{`,"winner":0}`, `}^`}},
	})
	const ended = `{"v":1,"type":"ended","result":{"winner":0,"by":"C10","wins":[3,1]}}`
	readers.Sent(t, "json observation", ended, gametest.Flaws{
		cards.CodeState: {{`"C10"`, `^"C11"`}},
		cards.CodeRange: {{`[3,1]`, `[3,^4]`}},
	})
}

// The results that the decoder accepts are exactly those that occur in random matches with every kind of ending.
func TestResultJSON_AcceptsOnlyReachable(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2)).IntN
	ends, read := map[core7.Result]bool{}, map[core7.Result]bool{}
	for by := core7.C10; by <= core7.C16; by++ {
		for range 500 {
			record, err := core7test.Ending(pickRules(random), by, random)
			if err != nil { // no match ends by C12 itself
				break
			}
			s, err := record.State()
			require.NoError(t, err)
			result, _ := s.Result()
			ends[result] = true
		}
		for n := range 3 * 5 * 5 {
			result := core7.Result{Winner: []cards.Seat{0, 1, cards.Nobody}[n%3], By: by, Wins: [2]int{n / 3 % 5, n / 15}}
			if json.Unmarshal([]byte(marshalJSON(t, result)), new(core7.Result)) == nil {
				read[result] = true
			}
		}
	}
	require.Equal(t, ends, read)
}

func TestBadTranscripts(t *testing.T) {
	record := core7.Record{Actions: parseActions(t, "1:choose=RRRGGBX 0:choose=RRGGBBX")}
	transcript, err := record.For(0)
	require.NoError(t, err)
	good := marshalJSON(t, transcript)
	readers.Sent(t, "json transcript", good, gametest.Flaws{
		cards.CodeVersion: {{`"revision":"1.0.0"`, `"revision":^"2.0.0"`}},
		cards.CodeState: {
			{`"rules":{"cycle":"red-green-blue"},"observations"`, `"rules":^{"cycle":"red-blue-green"},"observations"`},
			{`{"type":"chosen","seat":1}`, `^{"type":"locked","seat":1,"color":"red"}`},
			{`"phase":"locking"`, `"phase":^"over"`},
			{`{"type":"chosen","seat":1}`, `^{"type":"revealed","round":1,"played":["red","green"],"winner":1}`},
			{`{"type":"chosen","seat":1}`, `^{"type":"ended","result":{"winner":0,"by":"C10","wins":[3,1]}}`},
		},
	})

	transcript.Observations = slices.Repeat(transcript.Observations[:1], 3*record.Rules.MaxActions())
	require.NoError(t, json.Unmarshal([]byte(marshalJSON(t, transcript)), new(core7.Transcript)))
	transcript.Observations = append(transcript.Observations, transcript.Observations[0])
	var parseErr *cards.ParseError
	require.ErrorAs(t, json.Unmarshal([]byte(marshalJSON(t, transcript)), new(core7.Transcript)), &parseErr)
	require.Equal(t, cards.CodeRange, parseErr.Code)
	require.Equal(t, strings.LastIndex(marshalJSON(t, transcript), `{"type":"chosen"`), parseErr.Offset)
}

// An IllegalError round-trips through JSON, so a server can return it to the client that sent the action.
func TestIllegalErrorJSON(t *testing.T) {
	for _, a := range []core7.Action{core7.Lock(1, core7.Red), {}} {
		_, _, err := newState(t).Apply(a)
		var read core7.IllegalError
		require.NoError(t, json.Unmarshal([]byte(marshalJSON(t, err)), &read))
		require.Equal(t, err, &read)
		require.Equal(t, marshalJSON(t, err), marshalJSON(t, read), "a value must encode like a pointer")
	}
	readers.Sent(t, "json refusal", `{"v":1,"type":"refused","action":{"type":"lock","seat":1,"color":"red"},`+
		`"reason":"not_all_chosen","clause":"C3","message":"in other words","pending":[0,1]}`, gametest.Flaws{
		cards.CodeUnknown: {{`"refused"`, `^"chosen"`}, {`"not_all_chosen"`, `^"unknown"`}},
		cards.CodeState:   {{`"C3"`, `^"C4"`}},
		cards.CodeRange:   {{`[0,1]`, `^[0,-2]`}},
		cards.CodeMember:  {{`"seat":1`, `"seat":1,^"x":0`}},
	})
}

// Enumerations are encoded by name in JSON, logs and flags, and only names are decoded.
func TestEnumNames(t *testing.T) {
	gametest.Names(t, core7.Gray)
	gametest.Names(t, core7.RedBlueGreen)
	gametest.Names(t, core7.Over)
	gametest.Names(t, core7.KindDiscard)
	gametest.Names(t, core7.Ended)
	gametest.Names(t, core7.C19)
	_, err := core7.ParseCycle("unknown")
	require.Error(t, err)
}
