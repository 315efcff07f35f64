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
	bids := func(list ...int) gametest.Match[state, action] {
		m := gametest.Match[state, action]{Start: goofspiel.New(), Players: 2}
		for i, card := range list {
			m.Actions = append(m.Actions, goofspiel.Bid(cards.Seat(i%2), card))
		}
		return m
	}
	good := suite{Notation: positionText}
	faulty := gametest.Game[faultyState, faultyView, action, goofspiel.Event, observation]{Notation: func(s faultyState) string { return positionText(s.game) }}
	faultyBid := func(card int) gametest.Match[faultyState, action] {
		return gametest.Match[faultyState, action]{Start: faultyState{goofspiel.New()}, Actions: bids(card).Actions}
	}
	withModel := func(model gametest.Model[action]) suite {
		return suite{Notation: positionText, Model: func(state) gametest.Model[action] { return model }}
	}
	for name, c := range map[string]struct {
		check   func(gametest.T)
		failure string
	}{
		"a legal match":                    {func(t gametest.T) { good.Play(t, bids(1, 2, 3, 3)) }, ""},
		"an illegal action":                {func(t gametest.T) { good.Play(t, bids(1, 2, 1)) }, "is refused"},
		"a model in another position":      {func(t gametest.T) { withModel(&constantModel{text: "x"}).Play(t, bids(1)) }, "the model is at x"},
		"a model with other actions":       {func(t gametest.T) { withModel(&constantModel{text: positionText(goofspiel.New())}).Play(t, bids(1)) }, "the model has []"},
		"a visible bid":                    {func(t gametest.T) { good.Alike(t, 0, bids(1), bids(2)) }, "seat 0 observes"},
		"a hidden bid":                     {func(t gametest.T) { good.Alike(t, 1, bids(1), bids(2)) }, ""},
		"a printed secret":                 {func(t gametest.T) { faulty.Discreet(t, faultyBid(1), faultyBid(2)) }, "not {{-1"},
		"no legal action, without Players": {func(t gametest.T) { faulty.Play(t, faultyBid(1)) }, "seat 0 has 0 legal actions"},
		"a changed golden file":            {func(t gametest.T) { gametest.Golden(t, "doc.go", "package gametest\n", false) }, "line 1 was:"},
		"a short clause index":             {func(t gametest.T) { gametest.Clauses(t, "../../core7", "C", 20, "C17", "C19") }, "ends before C20"},
		"a normalizing parser":             {func(t gametest.T) { readers.Try(t, "text lax", " x") }, ""},
		"a failed round trip":              {func(t gametest.T) { readers.Try(t, "text odd", "x") }, "is written as"},
		"significant whitespace":           {func(t gametest.T) { readers.Untidy(t, "text exact", "a b") }, "not as"},
		"an error of another type":         {func(t gametest.T) { readers.Try(t, "text vague", "x") }, "goofspiel"},
		"a value and an error":             {func(t gametest.T) { readers.Try(t, "text half", "x") }, "non-zero value 1 with error"},
		"a wrong code":                     {func(t gametest.T) { readers.Refused(t, "text tag", "[A ^x]\n", cards.CodeType) }, "want wrong_type"},
		"a wrong offset":                   {func(t gametest.T) { readers.Refused(t, "text tag", "[A ^x]\n", cards.CodeSyntax) }, "at the mark"},
		"a lax document":                   {func(t gametest.T) { readers.Strict(t, "json lax", `{"x":0}`) }, "empty input was accepted"},
		"a null misread":                   {func(t gametest.T) { readers.Strict(t, "json wrong", `{"n":1,"text":"a"}`) }, "the same as for"},
		"a strict document":                {func(t gametest.T) { readers.Strict(t, "json strict", `{"n":1,"text":"a"}`) }, ""},
		"a generous document":              {func(t gametest.T) { readers.Strict(t, "json generous", `{"text":"a","n":1}`) }, ""},
		"a greedy reader":                  {func(t gametest.T) { readers.Linear(t, "text greedy", "^x^") }, "of memory"},
		"a record that has changed": {func(t gametest.T) {
			gametest.Released(t, "../../core7/testdata/released/v1/draw.told", core7.ParseState, func(text string) (core7.Record, error) {
				record, err := core7.ParseRecord(text)
				record.Tags.Event = "another"
				return record, err
			})
		}, "draw.txt, document 1"},
		"a panic": {func(t gametest.T) { gametest.Calls(t, nil, fragile{}) }, "panics with"},
	} {
		var v recordingT
		c.check(&v)
		if c.failure == "" {
			require.Empty(t, v.failure, name)
		} else {
			require.Contains(t, v.failure, c.failure, name)
		}
	}
	uncalled := gametest.Uncalled(t, "..", ai.NewRace, &ai.BotError{}, player(search{}), ai.Func[view, observation, action](nil))
	require.Subset(t, uncalled, []string{"Level", "ParseLevel", "Table"})
	for _, name := range []string{"NewRace", "BotError", "Search", "Func", "Bot", "ErrSeats"} {
		require.NotContains(t, uncalled, name)
	}
	require.Contains(t, gametest.Constants(t, "../../core7"), "HandSize untyped int = 7\n")
}

// faultyState is Goofspiel with two bugs: it prints its hidden bids, and its views list no legal action.
type (
	faultyState struct{ game state }
	faultyView  struct{ view }
)

func (s faultyState) Apply(a action) (faultyState, []goofspiel.Event, error) {
	next, events, err := s.game.Apply(a)
	return faultyState{next}, events, err
}

func (s faultyState) Next(a action) (faultyState, error) {
	next, err := s.game.Next(a)
	return faultyState{next}, err
}

func (s faultyState) Pending() cards.Seats            { return s.game.Pending() }
func (s faultyState) View(seat cards.Seat) faultyView { return faultyView{s.game.View(seat)} }
func (faultyView) AppendLegal(dst []action) []action  { return dst }

// fragile has a method that panics.
type fragile struct{ list []int }

func (f fragile) Item(i int) int { return f.list[i] }

// constantModel is a Model that reports the same position and no legal actions, whatever is applied.
type constantModel struct{ text string }

func (*constantModel) Apply(action) bool         { return true }
func (*constantModel) Legal(cards.Seat) []action { return nil }
func (m *constantModel) Notation() string        { return m.text }
