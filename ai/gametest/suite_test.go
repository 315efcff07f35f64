package gametest_test

import (
	"fmt"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/notation"
	"github.com/cardverse/rules/cards/wire"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/examples/goofspiel"
)

// readers contains parsers with planted bugs, and correct ones as controls.
var readers = gametest.Readers{
	"text lax":   func(text string) (string, error) { return strings.TrimSpace(text), nil },
	"text exact": func(text string) (string, error) { return text, nil },
	"text odd":   func(text string) (string, error) { return text + "x", nil },
	"text vague": func(string) (string, error) { return "", goofspiel.ErrBid },
	"text half": gametest.Text(func(string) (int, error) {
		return 1, &cards.ParseError{Code: cards.CodeEnd, Msg: "early"}
	}, strconv.Itoa),
	"text tag": func(text string) (string, error) { _, _, err := notation.CutTag(text); return text, err },
	"text greedy": func(text string) (string, error) {
		sink = make([]byte, (len(text)>>7)*(len(text)>>7))
		return text, nil
	},
	"json lax": func(text string) (string, error) { return text, nil },
	"json wrong": func(text string) (string, error) { // reads null as an empty string
		return readNote(strings.Replace(text, "null", `""`, 1), false)
	},
	"json strict":   func(text string) (string, error) { return readNote(text, true) },
	"json generous": func(text string) (string, error) { return readNote(text, false) },
}

// readNote parses a document like {"n":1,"text":"a"} and returns its encoding. If strict is set, it requires both
// fields and a canonical number.
func readNote(document string, strict bool) (string, error) {
	o := wire.Document([]byte(document))
	n, text := o.Int("n", 0, 9), "-"
	if strict && o.Err() == nil && strconv.Itoa(n) != string(o.Value("n").Raw()) {
		o.Fail("n", cards.CodeRange, "a plain number is expected")
	}
	if strict || o.Has("text") {
		text = o.String("text")
	}
	if err := o.Close(); err != nil {
		return "", err
	}
	return fmt.Sprintf(`{"n":%d,"text":%q}`, n, text), nil
}

// sink keeps the allocation of the greedy parser from being optimized away.
var sink []byte

// The suite detects planted bugs with the expected message, and passes correct code.
func TestSuiteDetectsBugs(t *testing.T) {
	t.Run("Play", testPlayBugs)
	t.Run("Alike", testAlikeBugs)
	t.Run("Discreet", testDiscreetBugs)
	t.Run("Records", testRecordBugs)
	t.Run("Matches", testMatchVectorBugs)
	t.Run("Encoding", testEncodingBugs)
	t.Run("Formats", testFormatBugs)
	t.Run("Source", testSourceBugs)
	t.Run("ParsersAndFiles", testParserAndFileBugs)
}

// verdictCase is a call of the suite and its expected verdict.
type verdictCase struct {
	name    string
	failure string // part of the first failure's message; empty if the check must pass
	check   func(gametest.T)
}

// checkVerdicts runs each case as a subtest.
func checkVerdicts(t *testing.T, cases []verdictCase) {
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			var v recordingT
			require.NotPanics(t, func() { c.check(&v) })
			if c.failure == "" {
				require.Empty(t, v.failure)
			} else {
				require.Contains(t, v.failure, c.failure)
			}
		})
	}
}

func testParserAndFileBugs(t *testing.T) {
	checkVerdicts(t, []verdictCase{
		{"a changed golden file", "line 1 was:", func(t gametest.T) { gametest.Golden(t, "doc.go", "package gametest\n", false) }},
		{"a short clause index", "ends before C20", func(t gametest.T) { gametest.Clauses(t, "../../core7", "C", 20, "C17", "C19") }},
		{"a normalizing parser", "", func(t gametest.T) { readers.Try(t, "text lax", " x") }},
		{"a failed round trip", "is written as", func(t gametest.T) { readers.Try(t, "text odd", "x") }},
		{"significant whitespace", "not as", func(t gametest.T) { readers.Untidy(t, "text exact", "a b") }},
		{"an error of another type", "goofspiel", func(t gametest.T) { readers.Try(t, "text vague", "x") }},
		{"a value and an error", "non-zero value 1 with error", func(t gametest.T) { readers.Try(t, "text half", "x") }},
		{"a wrong code", "want wrong_type", func(t gametest.T) { readers.Refused(t, "text tag", "[A ^x]\n", cards.CodeType) }},
		{"a wrong offset", "at the mark", func(t gametest.T) { readers.Refused(t, "text tag", "[A ^x]\n", cards.CodeSyntax) }},
		{"a lax document", "empty input was accepted", func(t gametest.T) { readers.Strict(t, "json lax", `{"x":0}`) }},
		{"a null misread", "the same as for", func(t gametest.T) { readers.Strict(t, "json wrong", `{"n":1,"text":"a"}`) }},
		{"a strict document", "", func(t gametest.T) { readers.Strict(t, "json strict", `{"n":1,"text":"a"}`) }},
		{"a generous document", "", func(t gametest.T) { readers.Strict(t, "json generous", `{"text":"a","n":1}`) }},
		{"a greedy reader", "of memory", func(t gametest.T) { readers.Linear(t, "text greedy", "^x^") }},
		{"a record that has changed", "draw.txt, document 1", func(t gametest.T) {
			gametest.Released(t, "../../core7/testdata/released/v1/draw.told", core7.ParseState, func(text string) (core7.Record, error) {
				record, err := core7.ParseRecord(text)
				record.Tags.Event = "another"
				return record, err
			})
		}},
		{"a panic", "panics with", func(t gametest.T) { gametest.Calls(t, nil, fragile{}) }},
	})
	uncalled := gametest.Uncalled(t, "..", ai.NewRace, &ai.BotError{}, player(search{}), ai.Func[view, observation, action](nil))
	require.Subset(t, uncalled, []string{"Level", "ParseLevel", "Table"})
	for _, name := range []string{"NewRace", "BotError", "Search", "Func", "Bot", "ErrSeats"} {
		require.NotContains(t, uncalled, name)
	}
	require.Contains(t, gametest.Constants(t, "../../core7"), "HandSize untyped int = 7\n")
}

// fragile has a method that panics.
type fragile struct{ list []int }

func (f fragile) Item(i int) int { return f.list[i] }
