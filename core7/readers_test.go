package core7_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/ai/gametest/testdata/fulltest"
	"github.com/cardverse/rules/ai/gametest/testdata/rapidtest"
	"github.com/cardverse/rules/core7"
)

// readers are the parsers of the package.
var readers = gametest.Readers{
	"text hand":        gametest.Text(core7.ParseHand, core7.Hand.String),
	"text action":      gametest.Text(core7.ParseAction, core7.Action.String),
	"text state":       gametest.Text(core7.ParseState, core7.State.Notation),
	"text record":      gametest.Text(core7.ParseRecord, core7.Record.Notation),
	"text rules":       gametest.Text(core7.ParseRules, core7.Rules.String),
	"json action":      gametest.Document[core7.Action],
	"json rules":       gametest.Document[core7.Rules],
	"json record":      gametest.Document[core7.Record],
	"json view":        gametest.Document[core7.View],
	"json observation": gametest.Document[core7.Observation],
	"json transcript":  gametest.Document[core7.Transcript],
	"json result":      gametest.Document[core7.Result],
	"json refusal":     gametest.Document[core7.IllegalError],
}

// sampleInputs returns valid inputs that exercise the whole grammar, keyed by parser name.
func sampleInputs(t testing.TB) map[string][]string {
	record := core7.Record{Tags: sampleTags, Rules: core7.Rules{Cycle: core7.RedBlueGreen}}
	record.Actions = parseActions(t, "0:choose=RRGGBBX 0:lock=R 1:discard=X")
	return map[string][]string{
		"text hand":   {"-", "RGBX", "RRGGBBX"},
		"text action": {"0:choose=RRGGBBX", "1:lock=R", "14:discard=X", "0:choose=-"},
		"text state": {
			"core7/1 RGB -/- -/- -", "core7/1 RBG -/RGGBBXX -/- -", "core7/1 RGB RGGBB/RRGG -/G RX,BR:X",
			"core7/1 RGB R/- -/- RR,GG,BB,XX,RG:R,GG", "core7/1 RGB RRRR/GG -/- RG:G,RG:G,RG",
		},
		"text record": {textHead + "\n", record.Notation()},
		"json action": {marshalJSON(t, record.Actions[0]), marshalJSON(t, record.Actions[1])},
		"json rules":  {marshalJSON(t, record.Rules)},
		"json record": {marshalJSON(t, record)},
	}
}

func TestNearMisses(t *testing.T) {
	for name, texts := range sampleInputs(t) {
		if !fulltest.Enabled() { // the time is quadratic in the length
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
	readers.Same(t, "text hand", "RRGBX", "XRBGR", "rrgbx", "RR G\tBX")
	readers.Same(t, "text rules", "RBG", "rbg", " RBG\n")
	readers.Same(t, "text action", "0:choose=RRGGBBX", "0:Choose=xbbggrr", "0: choose = RR GG\nBB X")
	readers.Same(t, "text action", "1:lock=X", "1:LOCK=x")
	readers.Same(t, "text state", "core7/1 RGB RGGBB/RRGG -/G RX,BR:X", "Core7/1 rgb BBGGR/ggrr -/g rx,br:x")
	readers.Same(t, "text record", textHead+"[Seat0 \"Zoë\"]\n[Seat1 \"Ben\"]\n[Status \"finished\"]\n\n0:lock=R\n1:lock=X\n",
		textHead+"[Status \"finished\"]\n[Seat1 \"Ben\"]\n[Seat0 \"Zo\\u00eb\"]\n0:lock=R 1:lock=X",
		strings.ToLower(textHead)+"[seat0 “Zoë”]\n[SEAT1 “Ben”]\n[status “Finished”]\n\n0:lock=\nr\n\n1:lock=x")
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
			if s, err := core7.ParseState(text); err == nil {
				require.Equal(t, text, s.Notation())
			}
		}
	}
}

func TestBadNotation(t *testing.T) {
	readers.BadTexts(t, "testdata/bad_notation.txt", strings.NewReplacer("{head}", textHead, "15R", strings.Repeat("R", 15)))
}

// A parse error gives the position and the expected input, without the package name.
func TestParseErrorMessages(t *testing.T) {
	for text, want := range map[string]string{
		"core7/1 unknown -/- -/- -":         "line 1, column 9: expected one of RGB, RBG (unknown_value)",
		"core7/1 RGB RRGGBBB/RRGGBBX X/- -": "impossible lock: the hand holds no card of that color (impossible_state)",
		"core7/1 RGB RRRRR/GGGGG -/- RG,RG": "impossible round: the loser of the round must discard first (impossible_state)",
	} {
		_, err := core7.ParseState(text)
		require.ErrorContains(t, err, want)
	}
}

// Parsing oversized input uses memory proportional to its length. See also the tests of cards/notation and cards/wire.
func TestLongInputs(t *testing.T) {
	for name, inputs := range map[string][]string{
		"text hand":   {"^R^"},
		"text action": {"^1^:lock=R", "0:^lock^=R", "0:choose=^RGBX^", "0:lock=^R^"},
		"text state":  {"core7/1^ ^", "core7/1 RGB ^R^/- -/- -", "core7/1 RGB -^/-^ -/- -", "core7/1 RGB -/- -/- ^RR,^"},
		"text record": {
			textHead + "[Date \"^x^\"]\n\n", textHead + "^[T# \"x\"]\n^\n", textHead + "^[Seat# \"x\"]\n^\n", textHead + "\n^0:lock=R\n^",
		},
		"json action": {`{"type":"choose","seat":0,"hand":[^"red",^"red"]}`},
		"json record": {recordHead + `"actions":[^{"type":"lock","seat":0,"color":"red"},^{}]}`},
	} {
		readers.Linear(t, name, inputs...)
	}
}

// Stored documents stay readable, even after the format gains fields.
func TestStoredDocuments(t *testing.T) {
	readers.Stored(t, "testdata/compat/documents.txt")
	parts := gametest.Readers{"json hand": gametest.Document[core7.Hand], "json round": gametest.Document[core7.Round]}
	parts.Stored(t, "testdata/compat/documents.txt")
}

// FuzzReaders runs every parser on mutations of valid inputs.
func FuzzReaders(f *testing.F) {
	for _, texts := range sampleInputs(f) {
		for _, text := range texts {
			f.Add(text)
		}
	}
	transcript, err := core7.Record{Rules: core7.Default()}.For(0)
	require.NoError(f, err)
	f.Add(marshalJSON(f, transcript))
	f.Add(marshalJSON(f, parseState(f, oneLocked).View(0)))
	f.Fuzz(func(t *testing.T, text string) {
		for name := range readers {
			readers.Try(t, name, text)
		}
		if r, err := core7.ParseRecord(text); err == nil {
			_, _ = r.For(0) // replaying any parsed record must not panic
		}
	})
}

func TestParseAction_FullWidthColors(t *testing.T) {
	for text, want := range map[string]string{"0:lock=ｒ": "0:lock=R", "1:choose=ＲＲｇGＢＸｘ": "1:choose=RRGGBXX"} {
		action, err := core7.ParseAction(text)
		require.NoError(t, err, text)
		require.Equal(t, want, action.String())
	}
	for _, text := range []string{"0:lock=Ａ", "0:lock=ＲＲ", "0:lock=\u0152"} {
		_, err := core7.ParseAction(text)
		require.Error(t, err, text)
	}
}
