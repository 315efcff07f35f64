package gametest_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/game"
	"github.com/cardverse/rules/cards/notation"
	"github.com/cardverse/rules/cards/wire"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/examples/goofspiel"
)

// testFormatBugs covers the checks of parsers, stored files and conformance vectors.
func testFormatBugs(t *testing.T) {
	t.Run("Readers", testReadersBugs)
	t.Run("Stored", testStoredBugs)
	t.Run("Strict", testStrictBugs)
	t.Run("Golden", testGoldenBugs)
	t.Run("Frozen", testFrozenBugs)
	t.Run("Released", testReleasedBugs)
	t.Run("Cases", testCasesBugs)
	t.Run("Conformance", testConformanceBugs)
}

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

// fileWith returns the path of a temporary file that contains text.
func fileWith(t *testing.T, text string) string {
	return filepath.Join(fileTree{"data.txt": text}.write(t), "data.txt")
}

func testReadersBugs(t *testing.T) {
	rejection := &cards.ParseError{Code: cards.CodeSyntax, Msg: "rejected"}
	r := gametest.Readers{
		"text pointer":   gametest.Text(func(string) (*cards.Card, error) { return nil, rejection }, (*cards.Card).String),
		"text interface": gametest.Text(func(string) (fmt.Stringer, error) { return nil, rejection }, fmt.Stringer.String),
		"text any":       func(text string) (string, error) { return text, nil },
		"text none":      func(string) (string, error) { return "", rejection },
	}
	badTexts := func(text string) func(gametest.T) {
		file := fileWith(t, strings.ReplaceAll(text, "CODE", string(rejection.Code)))
		return func(t gametest.T) { r.BadTexts(t, file, strings.NewReplacer()) }
	}
	flaws := gametest.Flaws{cards.CodeSyntax: {{"a", "^b"}}}
	checkVerdicts(t, []verdictCase{
		{"a normalizing parser", "", func(t gametest.T) { readers.Try(t, "text lax", " x") }},
		{"a failed round trip", "is written as", func(t gametest.T) { readers.Try(t, "text odd", "x") }},
		{"significant whitespace", "not as", func(t gametest.T) { readers.Untidy(t, "text exact", "a b") }},
		{"an error of another type", "goofspiel", func(t gametest.T) { readers.Try(t, "text vague", "x") }},
		{"a value and an error", "non-zero value 1 with error", func(t gametest.T) { readers.Try(t, "text half", "x") }},
		{"a nil pointer and an error", "", func(t gametest.T) { r.Try(t, "text pointer", "x") }},
		{"a nil interface and an error", "", func(t gametest.T) { r.Try(t, "text interface", "x") }},
		{"a wrong code", "want wrong_type", func(t gametest.T) { readers.Refused(t, "text tag", "[A ^x]\n", cards.CodeType) }},
		{"a wrong offset", "at the mark", func(t gametest.T) { readers.Refused(t, "text tag", "[A ^x]\n", cards.CodeSyntax) }},
		{"no mark", "must contain a ^", func(t gametest.T) { r.Refused(t, "text none", "", rejection.Code) }},
		{"an ambiguous flaw", "a must occur exactly once", func(t gametest.T) { r.Flaws(t, "text any", "aa", flaws) }},
		{"an accepted flaw", "at the mark, got <nil>", func(t gametest.T) { r.Flaws(t, "text any", "a", flaws) }},
		{"a greedy reader", "of memory", func(t gametest.T) { readers.Linear(t, "text greedy", "^x^") }},
		{"nothing to repeat", "between two ^ marks", func(t gametest.T) { r.Linear(t, "text any", "a^b") }},
		{"a rejected bad text", "", badTexts("# comment\r\n\r\nnone CODE \"^x\"\r\n")},
		{"an accepted bad text", "at the mark, got <nil>", badTexts(`any CODE "^x"`)},
		{"an unquoted bad text", "want a parser's name, a code and a quoted input", badTexts(`none CODE ^x`)},
		{"a bad text without a code", "want a parser's name, a code and a quoted input", badTexts(`none "^x"`)},
		{"a bad text without a parser", `no parser is named "text other"`, badTexts(`other CODE "^x"`)},
	})
}

func testStoredBugs(t *testing.T) {
	readJSON := func(text string) (string, error) {
		if !json.Valid([]byte(text)) {
			return "", &cards.ParseError{Code: cards.CodeSyntax, Msg: "invalid JSON"}
		}
		return text, nil
	}
	stored := func(text string) func(gametest.T) {
		file := fileWith(t, text)
		return func(t gametest.T) {
			gametest.Readers{"json hand": readJSON, "json hand size": readJSON, "json Set[Card]": readJSON}.Stored(t, file)
		}
	}
	checkVerdicts(t, []verdictCase{
		{"valid documents", "", stored("hand {}\r\n\r\nhand [1, {}]\nhand \"a b\"\nhand size 7\nhand null")},
		{"unknown names", "", stored("round {\nhands [\nhand of cards {\nhand count 7\n# hand {\n")},
		{"an object", `json hand {"a" is refused`, stored(`hand {"a"`)},
		{"an array", `json hand ["purple" is refused`, stored(`hand ["purple"`)},
		{"an array of objects", `json hand [1, {} is refused`, stored(`hand [1, {}`)},
		{"a bare word", "json hand purple is refused", stored("hand purple")},
		{"no document", "json hand  is refused", stored("hand\r\n")},
		{"no space", "json hand { is refused", stored("hand{")},
		{"tabs", "json hand { is refused", stored("\thand\t{")},
		{"a byte order mark", "json hand { is refused", stored("\ufeffhand {")},
		{"a name with brackets", "json Set[Card] { is refused", stored("Set[Card] {")},
		{"a name of two words", "json hand size 7x is refused", stored("hand size 7x")},
	})
}

// optionalFieldReader returns a correct parser of objects with one optional string field. The finish function decides
// whether unknown fields are errors.
func optionalFieldReader(field string, finish func(*wire.Object) error) func(string) (string, error) {
	return func(text string) (string, error) {
		o := wire.Document([]byte(text))
		fields := map[string]string{}
		if o.Has(field) {
			fields[field] = o.String(field)
		}
		if err := finish(o); err != nil {
			return "", err
		}
		return string(jsonOf(fields)), nil
	}
}

func testStrictBugs(t *testing.T) {
	strict := func(read func(string) (string, error), good string) func(gametest.T) {
		return func(t gametest.T) { gametest.Readers{"json x": read}.Strict(t, "json x", good) }
	}
	sent := func(read func(string) (string, error), good string) func(gametest.T) {
		return func(t gametest.T) { gametest.Readers{"json x": read}.Sent(t, "json x", good, nil) }
	}
	closed := func(field string) func(string) (string, error) {
		return optionalFieldReader(field, (*wire.Object).Close)
	}
	open := optionalFieldReader("text", (*wire.Object).Err)
	readRatio := func(text string) (string, error) { return readNote(strings.Replace(text, "0.5", "1  ", 1), false) }
	readSemicolon := func(text string) (string, error) { return readNote(strings.Replace(text, "};", "}", 1), false) }
	checkVerdicts(t, []verdictCase{
		{"a lax document", "empty input was accepted", strict(readers["json lax"], `{"x":0}`)},
		{"a null misread", "the same as for", strict(readers["json wrong"], `{"n":1,"text":"a"}`)},
		{"an optional field first", "", strict(readers["json generous"], `{"text":"a","n":1}`)},
		{"a caret in a string", "", strict(closed("text"), `{"text":"a^b"}`)},
		{"a name without letters", "", strict(closed("0"), `{"0":"a"}`)},
		{"a name in capitals", "", strict(closed("ID"), `{"ID":"a"}`)},
		{"a name with an escape", "", strict(closed("text"), `{"\u0074ext":"a"}`)},
		{"a fraction", "", strict(readRatio, `{"n":0.5}`)},
		{"a sample that is not JSON", "is not valid JSON", strict(readSemicolon, `{"n":1};`)},
		{"an empty object", "", sent(open, `{ }`)},
		{"a rejected unknown field", `"Type":[],"text":"a"} is refused`, sent(closed("text"), `{"text":"a"}`)},
	})

	for name, c := range map[string]struct{ prefix, space, suffix string }{
		"compact":           {},
		"a final newline":   {suffix: "\n"},
		"tabs":              {space: "\t"},
		"CRLF":              {"\r\n", "\r\n ", "\r\n"},
		"a byte order mark": {prefix: "\ufeff"},
	} {
		spaced := func(text string) string { return c.prefix + strings.ReplaceAll(text, " ", c.space) + c.suffix }
		note := spaced(`{ "n" : 1 , "text" : "a" }`)
		ignoring := func(code cards.Code) func(gametest.T) {
			return strict(func(text string) (string, error) {
				written, err := readNote(text, true)
				if parseErr, ok := errors.AsType[*cards.ParseError](err); ok && parseErr.Code == code && strings.Contains(text, "{") {
					return readNote(note, true)
				}
				return written, err
			}, note)
		}
		want := func(code cards.Code) string { return "want " + string(code) + " at the mark" }
		t.Run(name, func(t *testing.T) {
			checkVerdicts(t, []verdictCase{
				{"required fields", "", strict(readers["json strict"], note)},
				{"an optional field", "", strict(readers["json generous"], note)},
				{"an action", "", strict(gametest.Document[core7.Action], spaced(`{ "type" : "lock" , "seat" : 1 , "color" : "red" }`))},
				{"engine output", "", sent(open, spaced(`{ "text" : "a" }`))},
				{"ignored truncation", want(cards.CodeEnd), ignoring(cards.CodeEnd)},
				{"ignored extra data", want(cards.CodeTrailing), ignoring(cards.CodeTrailing)},
				{"ignored types", want(cards.CodeType), ignoring(cards.CodeType)},
				{"ignored surrogates", want(cards.CodeSyntax), ignoring(cards.CodeSyntax)},
				{"ignored duplicates", want(cards.CodeRepeated), ignoring(cards.CodeRepeated)},
				{"ignored fractions", want(cards.CodeRange), ignoring(cards.CodeRange)},
				{"ignored extra fields", want(cards.CodeMember), ignoring(cards.CodeMember)},
				{"ignored capitals", `^"N"`, strict(func(text string) (string, error) { return readNote(strings.ToLower(text), true) }, note)},
			})
		})
	}
}

func testGoldenBugs(t *testing.T) {
	checkVerdicts(t, []verdictCase{
		{"a changed golden file", "line 1 was:", func(t gametest.T) { gametest.Golden(t, "doc.go", "package gametest\n", false) }},
	})
}

func testFrozenBugs(t *testing.T) {
	const old = `a {"seed":9007199254740992}` + "\n"
	for name, c := range map[string]struct {
		text             string
		update, breaking bool
		failure          string
	}{
		"no change":              {text: old},
		"an added line":          {text: old + "b\n", failure: "changed compatibly"},
		"an update":              {text: old + "b\n", update: true},
		"a removed field":        {text: "a {}\n", update: true, failure: "changed incompatibly"},
		"an intended break":      {text: "a {}\n", breaking: true},
		"a changed large number": {text: `a {"seed":9007199254740993}` + "\n", update: true, failure: "changed incompatibly"},
		"a respelled number":     {text: `a {"seed":9007199254740992.0}` + "\n", update: true},
		"trailing data":          {text: `a {"seed":9007199254740992}}` + "\n", update: true, failure: "changed incompatibly"},
	} {
		t.Run(name, func(t *testing.T) {
			file := fileWith(t, old)
			checkVerdict(t, c.failure, func(t gametest.T) { gametest.Frozen(t, file, c.text, c.update, c.breaking) })
			data, err := os.ReadFile(file)
			require.NoError(t, err)
			if c.failure == "" {
				require.Equal(t, c.text, string(data))
			} else {
				require.Equal(t, old, string(data))
			}
		})
	}
	dir := t.TempDir()
	missing := filepath.Join(dir, "names.txt")
	checkVerdicts(t, []verdictCase{
		{"an unreadable file", "cannot read", func(t gametest.T) { gametest.Frozen(t, dir, old, true, false) }},
		{"a missing file", "is missing", func(t gametest.T) { gametest.Frozen(t, missing, old, true, false) }},
		{"a created file", "", func(t gametest.T) {
			gametest.Frozen(t, missing, old, false, true)
			gametest.Frozen(t, missing, old, false, false)
		}},
	})
}

// Snap is a game in which two seats are pending, and the first action ends the match. A position is "open", "over", or
// the name of a bug.
type (
	snapState  string
	snapAction int // the seat that acts
	snapEvent  struct{}
	snapView   struct {
		State  snapState
		Viewer cards.Seat
	}
	snapRecord struct{ State snapState }
)

var errSnap = errors.New("snap refused")

func (s snapState) Pending() cards.Seats {
	if s == "over" {
		return 0
	}
	return cards.SeatsOf(0, 1)
}

func (s snapState) Next(a snapAction) (snapState, error) {
	if !s.Pending().Has(a.By()) || s == "refuses everything" {
		return s, errSnap
	}
	return "over", nil
}

func (s snapState) Apply(a snapAction) (snapState, []snapEvent, error) {
	next, err := s.Next(a)
	return next, nil, err
}

func (s snapState) View(seat cards.Seat) snapView { return snapView{s, seat} }
func (a snapAction) By() cards.Seat               { return cards.Seat(a) }
func (snapEvent) For(cards.Seat) string           { return "" }
func (v snapView) Seat() cards.Seat               { return v.Viewer }
func (v snapView) Pending() cards.Seats           { return v.State.Pending() }

func (v snapView) Check(a snapAction) error {
	if a.By() != v.Viewer {
		return errSnap
	}
	_, err := v.State.Next(a)
	return err
}

func (v snapView) AppendLegal(dst []snapAction) []snapAction {
	if !v.Pending().Has(v.Viewer) || v.State == "lists nothing" {
		return dst
	}
	return append(dst, snapAction(v.Viewer))
}

func (r snapRecord) Host() (*game.Host[snapState, snapView, snapAction, snapEvent, string], error) {
	if r.State == "has no host" {
		return nil, errSnap
	}
	return game.NewHost(r.State, 2), nil
}

func (r snapRecord) For(cards.Seat) (string, error) {
	if r.State == "has no transcript" {
		return "", errSnap
	}
	return "", nil
}

// snapModel is a model of Snap without the bugs.
type snapModel struct{ position string }

func (m *snapModel) Notation() string { return m.position }

func (m *snapModel) Legal(seat cards.Seat) []snapAction {
	if m.position == "over" || seat < 0 || seat > 1 {
		return nil
	}
	return []snapAction{snapAction(seat)}
}

func (m *snapModel) Apply(a snapAction) bool {
	if m.Legal(a.By()) == nil {
		return false
	}
	m.position = "over"
	return true
}

func testReleasedBugs(t *testing.T) {
	parseState := func(text string) (snapState, error) {
		if text == "?" {
			return "", errSnap
		}
		return snapState(text), nil
	}
	parseRecord := func(text string) (snapRecord, error) {
		s, err := parseState(text)
		return snapRecord{s}, err
	}
	released := func(files fileTree) func(gametest.T) {
		pattern := filepath.Join(files.write(t), "*.told")
		return func(t gametest.T) { gametest.Released(t, pattern, parseState, parseRecord) }
	}
	snapshot := func(s snapState) string {
		return fmt.Sprintf("%s\n\"\"\n%s\n%s\n%s\n", s, jsonOf(s.View(cards.Spectator)), jsonOf(s.View(0)), jsonOf(s.View(1)))
	}
	at := func(s snapState) func(gametest.T) {
		return released(fileTree{"a.told": snapshot(s), "a.txt": string(s)})
	}
	over := snapshot("over")
	checkVerdicts(t, []verdictCase{
		{"a seat that stops pending", "", at("open")},
		{"CRLF", "", released(fileTree{"a.told": strings.ReplaceAll(over, "\n", "\r\n"), "a.txt": "over"})},
		{"indented JSON", "", released(fileTree{"a.told": over, "a.json": "\n\t" + `{"State":"over"}`})},
		{"no snapshot", "no files match", released(nil)},
		{"no record", "has no matching record", released(fileTree{"a.told": over})},
		{"a rejected position", "cannot parse the position", at("?")},
		{"a rejected record", "cannot load", released(fileTree{"a.told": over, "a.txt": "?"})},
		{"another position", "does not replay to over", released(fileTree{"a.told": over, "a.txt": "open"})},
		{"a failed replay", "does not replay to has no host, snap refused", at("has no host")},
		{"a failed transcript", "has no transcript for seat 0: snap refused", at("has no transcript")},
		{"a lost seat", "has 5 documents, want 4", released(fileTree{"a.told": over + "{}\n", "a.txt": "over"})},
		{"no legal action", "seat 0 is pending but has no legal action", at("lists nothing")},
		{"a refused legal action", "a.txt: snap refused", at("refuses everything")},
		{"a record that has changed", "draw.txt, document 1", func(t gametest.T) {
			gametest.Released(t, "../../core7/testdata/released/v1/draw.told", core7.ParseState, func(text string) (core7.Record, error) {
				record, err := core7.ParseRecord(text)
				record.Tags.Event = "another"
				return record, err
			})
		}},
	})
}

type snapConformance = gametest.Conformance[snapState, snapView, snapAction, snapEvent, string]

// newSnapConformance describes Snap. The rules of a case are its starting position.
func newSnapConformance() *snapConformance {
	c := &snapConformance{
		Start: func(rules json.RawMessage) (s snapState, players int, unreadable, refused error) {
			err := json.Unmarshal(rules, &s)
			return s, 2, err, err
		},
		Action: func(raw json.RawMessage) (snapAction, error) {
			seat, err := strconv.Atoi(string(raw))
			return snapAction(seat), err
		},
		Reason: func(error) (code, clause string) { return "late", "S1" },
		Result: func(snapState) any { return nil },
	}
	c.Game.Notation = func(s snapState) string { return string(s) }
	c.Game.Model = func(s snapState) gametest.Model[snapAction] { return &snapModel{string(s)} }
	return c
}

func testCasesBugs(t *testing.T) {
	type snapCase = gametest.Case[snapAction]
	type snapFiles = []gametest.CaseFile[snapAction]
	correct := newSnapConformance()
	single := func(c *snapConformance, from snapCase) func(gametest.T) {
		from.Name, from.Clauses, from.Action = "a", "S1", 0
		return func(t gametest.T) { c.Cases(t, snapFiles{{Cases: []snapCase{from}}}, nil, "S", 0) }
	}
	withResult := func(result any) *snapConformance {
		c := newSnapConformance()
		c.Result = func(snapState) any { return result }
		return c
	}
	misprinting := newSnapConformance()
	misprinting.Game.Notation = func(snapState) string { return "open" }
	unstable, calls := newSnapConformance(), 0
	unstable.Result = func(snapState) any {
		calls++
		return calls
	}
	open := snapCase{Rules: "open"}
	checkVerdicts(t, []verdictCase{
		{"a wrong code", `wrong code: got "late", want ""`, single(correct, snapCase{Rules: "over"})},
		{"rejected rules", "S1/a: json: ", single(correct, snapCase{Rules: 7})},
		{"an illegal setup", "1 is refused by the State or the model", single(correct, snapCase{Rules: "over", Setup: []snapAction{1}})},
		{"an invalid seat", "x: invalid character", single(correct, snapCase{Rules: "open", Asked: "x"})},
		{"a view that refuses", "the model differs from the View of seat 0", single(correct, snapCase{Rules: "refuses everything", Asked: "0"})},
		{"a state that refuses", "the model differs from snap refused", single(correct, snapCase{Rules: "refuses everything"})},
		{"other legal actions", "has legal actions [], but the model has [0]", single(correct, snapCase{Rules: "lists nothing"})},
		{"another position", "the engine is at open, the model at over", single(misprinting, open)},
		{"an unstable result", "recomputed from its JSON", single(unstable, open)},
		{"an unencodable result", "complex128", single(withResult(1i), open)},
		{"a null", "there is a null in", single(withResult([]any{`\`, nil, "a"}), open)},
		{"null inside a string", "", single(withResult(`"[null]`), open)},
	})

	covering := func(list ...snapCase) func(gametest.T) {
		return func(t gametest.T) {
			correct.Cases(t, snapFiles{{Cases: list}}, []gametest.Refusal{{Code: "late", Clause: "S1"}}, "S", 1)
		}
	}
	legal := func(name string) snapCase { return snapCase{Name: name, Clauses: "S1", Rules: "open", Action: 0} }
	late := func(clause string) snapCase {
		return snapCase{Name: "late", Clauses: clause, Rules: "over", Action: 0, Code: "late"}
	}
	checkVerdicts(t, []verdictCase{
		{"full coverage", "", covering(legal("a"), legal("b"), late("S1"))},
		{"a duplicate name", "S1/a: duplicate case name", covering(legal("a"), legal("a"), late("S1"))},
		{"no clause", "case late names no clause", covering(late(""))},
		{"an unused reason", "no case is refused with late", covering(legal("a"), legal("b"), legal("c"))},
		{"too few cases", "S1 has 2 cases, 1 of them refusals", covering(legal("a"), late("S1"))},
		{"no refusal", "S1 has 3 cases, 0 of them refusals", covering(legal("a"), legal("b"), legal("c"), late("S2"))},
	})

	_, err := correct.Generate([]snapCase{legal("a"), legal("a")})
	require.ErrorContains(t, err, "duplicate case name")
}

func testConformanceBugs(t *testing.T) {
	c := newSnapConformance()
	readings := func(list ...gametest.Reading) func(gametest.T) {
		return func(t gametest.T) { c.Readings(t, list, readers, []cards.Code{cards.CodeEnd}) }
	}
	readme := func(text string) func(gametest.T) {
		dir := fileTree{"README.md": text}.write(t)
		return func(t gametest.T) { c.Readme(t, dir+"/", []gametest.Refusal{{Code: "late", Clause: "S1"}}) }
	}
	truncated := gametest.Reading{Name: "a", Form: "json", Read: "strict", Input: "{"}
	checkVerdicts(t, []verdictCase{
		{"every code", "", readings(truncated)},
		{"an unused code", "no input is refused with", readings()},
		{"a duplicate name", "a: duplicate name", readings(truncated, truncated)},
		{"an error of another type", "not a ParseError: goofspiel", readings(gametest.Reading{Form: "text", Read: "vague"})},
		{"a complete README", "", readme("`README.md` | `late` | S1 |")},
		{"an undocumented file", "does not mention `README.md", readme("| `late` | S1 |")},
		{"a reason's wrong clause", "does not mention `late` | S1 |", readme("`README.md` | `late` | S2 |")},
	})
}
