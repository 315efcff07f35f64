package president_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// Every well-formed action round-trips through text and JSON. Encoding any other action fails.
func TestActionRoundTrip(t *testing.T) {
	s := initialState(t, president.Default(4))
	for _, seat := range []cards.Seat{-128, -1, 0, 3, 14, 15} {
		for _, a := range append(candidateActions(s, seat), president.Pass(seat)) {
			if a.Kind() == president.KindPass && a != president.Pass(seat) {
				continue // a pass with cards cannot be constructed, and its cards are not encoded
			}
			known := a.Kind() >= president.KindDeal && a.Kind() <= president.KindReturn
			gametest.RoundTrip(t, a, known && a.Cards().Valid() && seat >= 0 && seat <= cards.MaxSeat)
		}
	}
}

// The JSON decoder accepts a record as other languages, editors and databases rewrite it.
func TestReadableRecords(t *testing.T) {
	want := president.Record{
		Tags: president.Tags{Players: []string{"Ann", "Bo", "Zoë"}}, Rules: president.Rules{Players: 3, Rounds: 10, Revolution: true},
		Actions: parseActions(t, "2:play=10c10d 0:pass"),
	}
	files, err := filepath.Glob("testdata/readable/[^.]*.json")
	require.NoError(t, err)
	require.Len(t, files, 4)
	for _, file := range files {
		data, err := os.ReadFile(file)
		require.NoError(t, err)
		var record president.Record
		require.NoError(t, record.UnmarshalJSON(data), file)
		require.Equal(t, want, record, file)
	}
}

// Encoding fails for a value that could not be decoded again.
func TestUnreadableValuesAreNotEncoded(t *testing.T) {
	good, bad := president.Default(3), president.Rules{Players: 3, Rounds: 1, Leader: 9}
	gametest.RoundTrip(t, bad, false)
	for _, r := range []president.Record{
		{Rules: bad},
		{Rules: good, Tags: president.Tags{Players: []string{"Ann"}}},
		{Rules: good, Tags: president.Tags{Date: "\xff"}},
		{Rules: good, Actions: []president.Action{president.Pass(0), president.Play(0, 1)}},
		{Rules: good, Actions: slices.Repeat([]president.Action{president.Pass(0)}, good.MaxActions()+1)},
	} {
		gametest.RoundTrip(t, r, false)
	}
	longest := slices.Repeat([]president.Action{president.Pass(0)}, good.MaxActions())
	gametest.RoundTrip(t, president.Record{Rules: good, Actions: longest}, true)
}

// An empty JSON object is not a valid encoding of these types.
func TestEmptyObjectIsRejected(t *testing.T) {
	for _, into := range []any{new(president.State), new(president.Event), new(president.Places)} {
		require.Error(t, json.Unmarshal([]byte("{}"), into), "%T", into)
	}
}

func TestBadViews(t *testing.T) {
	readers.Sent(t, "json view", marshalJSON(t, afterRounds(t, "4x2+last", "2013").View(0)), nil)
	const good = `{"v":1,"game":"president","rules":{"players":3,"rounds":2,"revolution":true,"leader":"last"},"seat":2,` +
		`"phase":"playing","round":2,"hand":["3c","3d","3s","4s","5c","5s","6c","6h","7s","9d","10h","Dc","Ds"],` +
		`"counts":[11,11,13],"shown":[["10d","Vc","Vd","Vs","Rc","Ad","2c"],["6s","7d","Rh","Ac","As","2s"],` +
		`["4c","4h","8d","Dh"]],"top":{"seat":0,"cards":["Vs"]},"turn":2,"passed":[1],"reversed":false,"places":[],` +
		`"previous":[0,1,2],"roles":["president","vice-president","ass"],"points":[3,2,1],"partner":0,"gave":["Rs","2c"],` +
		`"got":["7s","9d"],"pending":[2],"legal":[{"type":"play","seat":2,"cards":["Dc"]},{"type":"pass","seat":2}]}`
	readers.Sent(t, "json view", good, gametest.Flaws{
		cards.CodeVersion: {{`"v":1`, `"v":^2`}, {`"game":"president"`, `"game":^"core7"`}},
		cards.CodeRange: {
			{`"players":3`, `"players":^7`}, {`"seat":2,"phase"`, `"seat":^3,"phase"`}, {`[11,11,13]`, `[11,11,^53]`},
			{`"top":{"seat":0`, `"top":{"seat":^3`}, {`"turn":2`, `"turn":^-1`}, {`"passed":[1]`, `"passed":^[3]`},
			{`"previous":[0,1,2]`, `"previous":[0,1,^3]`},
		},
		cards.CodeMember: {
			{`"leader":"last"`, `"leader":"last",^"x":0`}, {`"pending":[2]`, `"pending":[2],^"result":{}`},
		},
		cards.CodeUnknown: {
			{`"phase":"playing"`, `"phase":^"unknown"`}, {`"hand":["3c","3d"`, `"hand":["3c",^"1d"`},
			{`"leader":"last"`, `"leader":^"unknown"`},
		},
		cards.CodeState: {
			{`"phase":"playing"`, `"phase":^"returning"`},
			{`"phase":"playing","round":2`, `"phase":^"playing","round":1`}, {`"hand":["3c","3d",`, `"hand":["3d",^`},
			{`"roles":["president"`, `"roles":[^"ass"`}, {`"partner":0`, `"partner":^1`},
			{`"pending":[2]`, `"pending":[^1]`}, {`["Dc"]`, `[^"Ds"]`},
		},
		cards.CodeTwice: {
			{`"hand":["3c","3d"`, `"hand":["3c",^"3c"`}, {`["10d","Vc"`, `^["3c","Vc"`}, {`["6s","7d"`, `^["10d","7d"`},
		},
		cards.CodeSeat: {{`"passed":[1]`, `"passed":[1,^1]`}, {`"previous":[0,1,2]`, `"previous":^[0,1,1]`}},
	})
}

// The decoder validates the fields that house rules add to a view: the skipped seat and the worst places.
func TestBadViews_HouseRules(t *testing.T) {
	s := afterActions(t, endgame(t, "4x1+last,equal=skips,penalty 2c4h/2d/4d5h/5c5d 0"), "0:play=2c 1:play=2d")
	good := marshalJSON(t, s.View(0))
	require.Contains(t, good, `"places":[],"worst":[1],`)
	readers.Sent(t, "json view", good, gametest.Flaws{
		cards.CodeRange: {{`"skipped":2`, `"skipped":^4`}, {`"worst":[1]`, `"worst":[^4]`}},
		cards.CodeSeat:  {{`"places":[],"worst":[1]`, `"places":[1],"worst":^[1]`}, {`"worst":[1]`, `"worst":^[1,1]`}},
	})
	for old, other := range map[string]string{
		`"skipped":2`: `"skipped":3`, `"worst":[1]`: `"worst":[0]`, `"places":[],"worst":[1]`: `"places":[1]`,
		`"places":[]`: `"places":[2]`,
	} {
		marked := strings.Replace(good, `"phase":`, `"phase":^`, 1)
		readers.Refused(t, "json view", strings.Replace(marked, old, other, 1), cards.CodeState)
	}
	other := strings.Replace(good, `"places":[],"worst":[1]`, `"places":^[-1,-1,-1,1]`, 1)
	readers.Refused(t, "json view", other, cards.CodeState) // the encoding of a standalone Places is not valid in a view
}

func TestBadObservations(t *testing.T) {
	const gave = `{"v":1,"type":"gave","seat":3,"to":0,"cards":["Rs","2c"],"count":2}`
	readers.Sent(t, "json observation", gave, gametest.Flaws{
		cards.CodeVersion: {{`"v":1`, `"v":^2`}},
		cards.CodeUnknown: {{`"gave"`, `^"none"`}},
		cards.CodeRange: {
			{`"seat":3`, `"seat":^6`}, {`"to":0`, `"to":^-3`}, {`"count":2`, `"count":^3`},
			{`["Rs","2c"]`, `^["Rs"]`},
		},
		cards.CodeTwice:  {{`"2c"`, `^"Rs"`}},
		cards.CodeMember: {{`"count":2`, `"count":2,^"round":1`}},
	})
	const played = `{"v":1,"type":"played","seat":3,"cards":["3c","3d"],"count":2}`
	readers.Sent(t, "json observation", played, gametest.Flaws{
		cards.CodeState: {{`["3c","3d"]`, `^["3c","4d"]`}},
	})
	readers.Sent(t, "json observation", `{"v":1,"type":"dealt","seat":2,"count":18}`, gametest.Flaws{
		cards.CodeRange: {{`18`, `^19`}, {`18`, `^7`}},
	})
	readers.Sent(t, "json observation", `{"v":1,"type":"went_out","seat":2,"place":5}`, gametest.Flaws{
		cards.CodeRange: {{`5`, `^7`}, {`5`, `^0`}},
	})
	readers.Sent(t, "json observation", `{"v":1,"type":"round_ended","round":1,"places":[2,0,1]}`, gametest.Flaws{
		cards.CodeState: {{`[2,0,1]`, `^[1,0]`}, {`[2,0,1]`, `^[2,0,3]`}},
	})
	const ended = `{"v":1,"type":"ended","result":{"by":"P21","places":[2,0,1],"roles":["vice-president","ass","president"],` +
		`"points":[5,3,4],"standings":[1,3,2]}}`
	readers.Sent(t, "json observation", ended, gametest.Flaws{
		cards.CodeUnknown: {{`"P21"`, `^"P20"`}},
		cards.CodeState:   {{`[5,3,4]`, `^[5,4,4]`}, {`[1,3,2]`, `[1,^2,2]`}},
		cards.CodeSeat:    {{`[2,0,1]`, `^[2,0,0]`}},
	})
}

func TestBadTranscripts(t *testing.T) {
	s := initialState(t, president.Default(3))
	record := president.Record{Rules: s.Rules(), Actions: s.Shuffled(nil)[:2]}
	transcript, err := record.For(0)
	require.NoError(t, err)
	good := marshalJSON(t, transcript)
	readers.Sent(t, "json transcript", good, gametest.Flaws{
		cards.CodeVersion: {{`"revision":"1.1.0"`, `"revision":^"2.0.0"`}},
		cards.CodeState: {
			{`{"type":"dealt","seat":1,"count":17}`, `^{"type":"gave","seat":1,"to":2,"cards":["3c"],"count":1}`},
			{`{"type":"dealt","seat":1,"count":17}`, `^{"type":"passed","seat":3}`},
			{`"phase":"dealing"`, `"phase":^"over"`},
		},
	})
	for seen, valid := range map[string]bool{
		`{"type":"dealt","seat":1,"count":17}`:                                     true,
		`{"type":"dealt","seat":1,"count":18}`:                                     false,
		`{"type":"began","seat":0,"round":1}`:                                      true,
		`{"type":"began","seat":0,"round":2}`:                                      false,
		`{"type":"gave","seat":1,"to":2,"count":1}`:                                false, // a one-round match has no exchange
		`{"type":"went_out","seat":1,"place":2}`:                                   true,
		`{"type":"went_out","seat":1,"place":3}`:                                   false,
		`{"type":"round_ended","round":1,"places":[2,0,1]}`:                        true,
		`{"type":"round_ended","round":2,"places":[2,0,1]}`:                        false,
		`{"type":"round_ended","round":1,"places":[2,0,1,3]}`:                      false,
		`{"type":"ended","result":{"by":"P21","places":[2,0,1],"points":[2,1,3]}}`: false, // the view's match is not over
	} {
		text := strings.Replace(good, `{"type":"dealt","seat":1,"count":17}`, seen, 1)
		require.Equal(t, valid, json.Unmarshal([]byte(text), new(president.Transcript)) == nil, seen)
	}
	require.Error(t, json.Unmarshal([]byte(`{"v":1,"type":"gave","seat":1,"to":1,"count":1}`), new(president.Observation)))

	transcript.Observations = slices.Repeat(transcript.Observations[:1], 5*s.Rules().MaxActions())
	require.NoError(t, json.Unmarshal([]byte(marshalJSON(t, transcript)), new(president.Transcript)))
	transcript.Observations = append(transcript.Observations, transcript.Observations[0])
	var parseErr *cards.ParseError
	require.ErrorAs(t, json.Unmarshal([]byte(marshalJSON(t, transcript)), new(president.Transcript)), &parseErr)
	require.Equal(t, cards.CodeRange, parseErr.Code)
	require.Equal(t, strings.LastIndex(marshalJSON(t, transcript), `{"type":"dealt"`), parseErr.Offset)
}

// An IllegalError round-trips through JSON, so a server can return it to the client that sent the action.
func TestIllegalErrorJSON(t *testing.T) {
	for _, a := range []president.Action{president.Pass(1), {}} {
		_, _, err := newState(t, "4x1+last").Apply(a)
		var read president.IllegalError
		require.NoError(t, json.Unmarshal([]byte(marshalJSON(t, err)), &read))
		require.Equal(t, err, &read)
		require.Equal(t, marshalJSON(t, err), marshalJSON(t, read), "a value must encode like a pointer")
	}
	readers.Sent(t, "json refusal", `{"v":1,"type":"refused","action":{"type":"pass","seat":1},"reason":"still_dealing",`+
		`"clause":"P3","message":"in other words","pending":[-2]}`, gametest.Flaws{
		cards.CodeUnknown: {{`"refused"`, `^"passed"`}, {`"still_dealing"`, `^"unknown"`}},
		cards.CodeState:   {{`"P3"`, `^"P4"`}},
		cards.CodeRange:   {{`[-2]`, `^[6]`}},
		cards.CodeMember:  {{`"seat":1`, `"seat":1,^"x":0`}},
	})
}

// Enumerations are encoded by name in JSON, logs and flags, and only names are decoded.
func TestEnumNames(t *testing.T) {
	gametest.Names(t, president.LeaderSeat0)
	gametest.Names(t, president.Ass)
	gametest.Names(t, president.Over)
	gametest.Names(t, president.KindReturn)
	gametest.Names(t, president.Skipped)
	gametest.Names(t, president.H6)
	gametest.Names(t, president.OpenerThree)
	gametest.Names(t, president.EqualSkips)
	gametest.Names(t, president.ExchangeNone)
	_, err := president.ParseLeader("unknown")
	require.Error(t, err)
}

// A result is decoded only if its points correspond to a valid number of rounds.
func TestResultJSON_RoundCount(t *testing.T) {
	for rounds, possible := range map[int]bool{0: false, 1: true, president.MaxRounds: true, president.MaxRounds + 1: false} {
		var r president.Result
		text := fmt.Sprintf(`{"by":"P21","places":[0,1,2],"roles":["president","vice-president","ass"],"points":[%d,%d,%d],`+
			`"standings":[1,2,3]}`, 3*rounds, 2*rounds, rounds)
		if rounds == 0 {
			text = strings.Replace(text, "[1,2,3]", "[1,1,1]", 1)
		}
		require.Equal(t, possible, r.UnmarshalJSON([]byte(text)) == nil, "%d rounds", rounds)
	}
}

// A free place in the previous round leaves an exchange without a giver or a taker.
func TestViewJSONRejectsFreePreviousPlace(t *testing.T) {
	rules := president.Default(4)
	rules.Rounds = 2
	s, err := president.New(rules)
	require.NoError(t, err)
	for _, a := range presidenttest.Random(rules, rand.New(rand.NewPCG(1, 2)).IntN).Actions {
		if s, _ = s.Next(a); s.Phase() == president.Returning {
			break
		}
	}
	for seat := range cards.Seat(rules.Players) {
		valid, err := s.View(seat).MarshalJSON()
		require.NoError(t, err)
		places := regexp.MustCompile(`"previous":\[(\d),(\d),(\d),(\d)\]`).FindSubmatchIndex(valid)
		for place := 1; place <= rules.Players; place++ {
			at := places[2*place]
			data := bytes.Join([][]byte{valid[:at], valid[at+1:]}, []byte("-1"))
			var invalid *president.ParseError
			require.ErrorAs(t, new(president.View).UnmarshalJSON(data), &invalid, "%s", data)
		}
	}
}
