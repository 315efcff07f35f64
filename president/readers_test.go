package president_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/ai/gametest/testdata/fulltest"
	"github.com/cardverse/rules/ai/gametest/testdata/rapidtest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// readers are the parsers of the package.
var readers = gametest.Readers{
	"text action": gametest.Text(president.ParseAction, president.Action.String),
	"text cards": gametest.Text(
		func(text string) (cards.Set, error) { return cards.ParseSet(text, "") },
		func(set cards.Set) string { return string(set.Append(nil, "")) }),
	"text state":       gametest.Text(president.ParseState, president.State.Notation),
	"text record":      gametest.Text(president.ParseRecord, president.Record.Notation),
	"text rules":       gametest.Text(president.ParseRules, president.Rules.String),
	"json action":      gametest.Document[president.Action],
	"json rules":       gametest.Document[president.Rules],
	"json record":      gametest.Document[president.Record],
	"json view":        gametest.Document[president.View],
	"json observation": gametest.Document[president.Observation],
	"json transcript":  gametest.Document[president.Transcript],
	"json result":      gametest.Document[president.Result],
	"json refusal":     gametest.Document[president.IllegalError],
}

// sampleInputs returns valid inputs that exercise the whole grammar, keyed by parser name.
func sampleInputs(t testing.TB) map[string][]string {
	record := president.Record{Tags: sampleTags, Rules: president.Rules{Players: 4, Rounds: 2, Leader: president.LeaderSeat0}}
	record.Actions = parseActions(t, "2:deal=3c9h10sVdDcRhAs2d 0:play=3c3d 14:pass 2:return=10hVs 1:play=-")
	return map[string][]string{
		"text action": {"0:deal=3c9h10sVdDcRhAs2d", "1:play=5c5d", "14:pass", "0:return=3c4d", "0:play=-"},
		"text state": {
			"president/1 4x1+last 0:dealing -/-/-/- - - - - n - - 0/0/0/0 -",
			"president/1 3x2-president 1:dealing 3c3d3h3s4c4d4h4s5c5d5h5s6c6d6h6s7c7d/-/- - - - - n - - 0/0/0 -",
			tightPosition,
		},
		"text record": {textHead + "\n", record.Notation()},
		"json action": {marshalJSON(t, record.Actions[0]), marshalJSON(t, record.Actions[2])},
		"json rules":  {marshalJSON(t, record.Rules)},
		"json record": {marshalJSON(t, record)},
	}
}

func TestNearMisses(t *testing.T) {
	for name, texts := range sampleInputs(t) {
		if testing.Short() || !fulltest.Enabled() { // the time is quadratic in the length
			texts = slices.DeleteFunc(texts, func(text string) bool { return len(text) > 200 })
		}
		readers.NearMisses(t, name, texts...)
	}
}

// The text parsers accept any unambiguous spelling. In each call to Same, the first text is the canonical one.
func TestAlternativeSpellings(t *testing.T) {
	for name, texts := range sampleInputs(t) {
		for _, text := range texts {
			if strings.HasPrefix(name, "text ") {
				readers.Untidy(t, name, text)
			}
		}
	}
	readers.Same(t, "text cards", "9d9h10cVsDdRh", "9h9dTcJsQdKh", "rH dD vS 10c 9D 9H", "9♦9♥10♣V♠D♦R♥")
	readers.Same(t, "text rules", "4x3+president", "4X3+President", " 4x3+president\n")
	readers.Same(t, "text action", "2:play=5c5d", "2:play=5d5c", "2: Play = 5D 5C", "2:play=5c\n5d")
	readers.Same(t, "text action", "1:pass", "1:PASS", " 1: pass\r\n")
	readers.Same(t, "text state", tightPosition, strings.ToUpper(tightPosition), strings.ToLower(tightPosition), strings.Replace(tightPosition, "2d2s>", "2s2d>", 1))
	readers.Same(t, "text record", textHead+"[Event \"E\"]\n\n0:deal=3c10h\n1:pass\n0:return=DdDh\n",
		strings.ToUpper(textHead)+"[event \"E\"]\n0:deal=10h 3c 1:pass 0:return=QhQd",
		"[Event \"E\"]\n"+textHead+"\n\n0:deal=3c\n10h\n\n1:Pass\n0:return=dhdd")
}

// TestMixedStates replaces single fields of a position with those of another position in the same match. ParseState
// must either reject the result or preserve all of it.
func TestMixedStates(t *testing.T) { rapid.Check(rapidtest.Checks(t, 30), mixedStates) }

func mixedStates(t *rapid.T) {
	var positions [][]string
	for _, s := range statesOf(t, drawMatch(t)) {
		positions = append(positions, strings.Fields(s.Notation()))
	}
	for i, fields := range positions {
		for k, field := range positions[i*i%len(positions)] {
			mixed := slices.Clone(fields)
			mixed[k] = field
			text := strings.Join(mixed, " ")
			if s, err := president.ParseState(text); err == nil {
				require.Equal(t, text, s.Notation())
			}
		}
	}
}

func TestBadNotation(t *testing.T) {
	readers.BadTexts(t, "testdata/bad_notation.txt", strings.NewReplacer("{head}", textHead))
}

// A parse error gives the position and the expected input, without the package name.
func TestParseErrorMessages(t *testing.T) {
	for text, want := range map[string]string{
		"president/1 2x1+last" + strings.Repeat(" -", 11):            "line 1, column 13: a whole number from 3 to 6 is expected (out_of_range)",
		"president/1 3x1+king" + strings.Repeat(" -", 11):            `line 1, column 17: unknown value "king": expected one of last, president, seat0 (unknown_value)`,
		"president/1 3x1+last 0:dealing -/-/- - - - - r - - 0/0/0 -": "line 1, column 1: invalid state: ",
	} {
		_, err := president.ParseState(text)
		require.ErrorContains(t, err, want)
	}
}

// Parsing oversized input uses memory proportional to its length. See also the tests of cards/notation and cards/wire.
func TestLongInputs(t *testing.T) {
	for name, inputs := range map[string][]string{
		"text action": {"^1^:pass", "0:play=^3c^", "0:^pass^"},
		"text state": {
			"president/1^ ^", strings.Replace(tightPosition, "6c6d", "^6c^", 1), strings.Replace(tightPosition, ",6c>-", "^,6c>-^", 1),
		},
		"text record": {
			textHead + "[Date \"^x^\"]\n\n", textHead + "^[T# \"x\"]\n^\n", textHead + "^[Seat# \"x\"]\n^\n", textHead + "\n^0:pass\n^",
		},
		"json action": {`{"type":"play","seat":0,"cards":[^"3c",^"3c"]}`},
		"json record": {recordHead + `"actions":[^{"type":"pass","seat":0},^{}]}`},
	} {
		readers.Linear(t, name, inputs...)
	}
}

// Stored documents stay readable, even after the format gains fields.
func TestStoredDocuments(t *testing.T) {
	readers.Stored(t, "testdata/compat/documents.txt")
	parts := gametest.Readers{"json places": gametest.Document[president.Places]}
	parts.Stored(t, "testdata/compat/documents.txt")
}

// FuzzReaders runs every parser on mutations of valid inputs.
func FuzzReaders(f *testing.F) {
	for _, texts := range sampleInputs(f) {
		for _, text := range texts {
			f.Add(text)
		}
	}
	transcript, err := president.Record{Rules: president.Default(3)}.For(0)
	require.NoError(f, err)
	f.Add(marshalJSON(f, transcript))
	f.Add(marshalJSON(f, newPhaseFixtures(f).trick.View(0)))
	f.Add(`[Revision "` + strings.Repeat("\x03", 20) + `"]`) // escaping makes the quoted text four times as long
	f.Fuzz(func(t *testing.T, text string) {
		for name := range readers {
			readers.Try(t, name, text)
		}
		if r, err := president.ParseRecord(text); err == nil {
			_, _ = r.For(0) // replaying any parsed record must not panic
		}
	})
}

func TestParseRules_EndersWithCommas(t *testing.T) {
	for text, want := range map[string]string{
		"enders=8,2":                   "enders=82",
		"penalty, Enders=2, 10,R":      "enders=10R2,penalty",
		"enders=8,r,reenter,opener=3c": "opener=3c,reenter,enders=8R",
	} {
		rules, err := president.ParseRules("4x1+last," + text)
		require.NoError(t, err, text)
		require.Equal(t, "4x1+last,"+want, rules.String())
	}
	for _, text := range []string{"enders=8,8", "enders=8,", "enders=8,,2", "enders=-,2", "enders=8,-", "enders=8,penalty,2"} {
		_, err := president.ParseRules("4x1+last," + text)
		require.Error(t, err, text)
	}
}
