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
	"github.com/cardverse/rules/cards/wire"
	"github.com/cardverse/rules/core7"
)

// testFormatBugs covers the checks of parsers, stored files and conformance vectors.
func testFormatBugs(t *testing.T) {
	t.Run("Readers", testReadersVerdicts)
	t.Run("Stored", testStoredVerdicts)
	t.Run("Strict", testStrictVerdicts)
	t.Run("Frozen", testFrozenVerdicts)
	t.Run("Released", testReleasedVerdicts)
	t.Run("Cases", testCasesVerdicts)
	t.Run("Conformance", testConformanceVerdicts)
}

// fileWith returns the path of a temporary file that contains text.
func fileWith(t *testing.T, text string) string {
	return filepath.Join(fileTree{"data.txt": text}.write(t), "data.txt")
}

func testReadersVerdicts(t *testing.T) {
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
	verdictTable{
		"a nil pointer and an error":   {func(t gametest.T) { r.Try(t, "text pointer", "x") }, ""},
		"a nil interface and an error": {func(t gametest.T) { r.Try(t, "text interface", "x") }, ""},
		"no mark":                      {func(t gametest.T) { r.Refused(t, "text none", "", rejection.Code) }, "must contain a ^"},
		"an ambiguous flaw":            {func(t gametest.T) { r.Flaws(t, "text any", "aa", flaws) }, "a must occur exactly once"},
		"an accepted flaw":             {func(t gametest.T) { r.Flaws(t, "text any", "a", flaws) }, "at the mark, got <nil>"},
		"nothing to repeat":            {func(t gametest.T) { r.Linear(t, "text any", "a^b") }, "between two ^ marks"},
		"a rejected bad text":          {badTexts("# comment\r\n\r\nnone CODE \"^x\"\r\n"), ""},
		"an accepted bad text":         {badTexts(`any CODE "^x"`), "at the mark, got <nil>"},
		"an unquoted bad text":         {badTexts(`none CODE ^x`), "want a parser's name, a code and a quoted input"},
		"a bad text without a code":    {badTexts(`none "^x"`), "want a parser's name, a code and a quoted input"},
		"a bad text without a parser":  {badTexts(`other CODE "^x"`), `no parser is named "text other"`},
	}.run(t)
}

func testStoredVerdicts(t *testing.T) {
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
	verdictTable{
		"valid documents":      {stored("hand {}\r\n\r\nhand [1, {}]\nhand \"a b\"\nhand size 7\nhand null"), ""},
		"unknown names":        {stored("round {\nhands [\nhand of cards {\nhand count 7\n# hand {\n"), ""},
		"an object":            {stored(`hand {"a"`), `json hand {"a" is refused`},
		"an array":             {stored(`hand ["purple"`), `json hand ["purple" is refused`},
		"an array of objects":  {stored(`hand [1, {}`), `json hand [1, {} is refused`},
		"a bare word":          {stored("hand purple"), "json hand purple is refused"},
		"no document":          {stored("hand\r\n"), "json hand  is refused"},
		"no space":             {stored("hand{"), "json hand { is refused"},
		"tabs":                 {stored("\thand\t{"), "json hand { is refused"},
		"a byte order mark":    {stored("\ufeffhand {"), "json hand { is refused"},
		"a name with brackets": {stored("Set[Card] {"), "json Set[Card] { is refused"},
		"a name of two words":  {stored("hand size 7x"), "json hand size 7x is refused"},
	}.run(t)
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

func testStrictVerdicts(t *testing.T) {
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
	verdictTable{
		"a caret in a string":       {strict(closed("text"), `{"text":"a^b"}`), ""},
		"a name without letters":    {strict(closed("0"), `{"0":"a"}`), ""},
		"a name in capitals":        {strict(closed("ID"), `{"ID":"a"}`), ""},
		"a name with an escape":     {strict(closed("text"), `{"\u0074ext":"a"}`), ""},
		"a fraction":                {strict(readRatio, `{"n":0.5}`), ""},
		"a sample that is not JSON": {strict(readSemicolon, `{"n":1};`), "is not valid JSON"},
		"an empty object":           {sent(open, `{ }`), ""},
		"a rejected unknown field":  {sent(closed("text"), `{"text":"a"}`), `"Type":[],"text":"a"} is refused`},
	}.run(t)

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
		t.Run(name, verdictTable{
			"required fields":      {strict(readers["json strict"], note), ""},
			"an optional field":    {strict(readers["json generous"], note), ""},
			"an action":            {strict(gametest.Document[core7.Action], spaced(`{ "type" : "lock" , "seat" : 1 , "color" : "red" }`)), ""},
			"engine output":        {sent(open, spaced(`{ "text" : "a" }`)), ""},
			"ignored truncation":   {ignoring(cards.CodeEnd), want(cards.CodeEnd)},
			"ignored extra data":   {ignoring(cards.CodeTrailing), want(cards.CodeTrailing)},
			"ignored types":        {ignoring(cards.CodeType), want(cards.CodeType)},
			"ignored surrogates":   {ignoring(cards.CodeSyntax), want(cards.CodeSyntax)},
			"ignored duplicates":   {ignoring(cards.CodeRepeated), want(cards.CodeRepeated)},
			"ignored fractions":    {ignoring(cards.CodeRange), want(cards.CodeRange)},
			"ignored extra fields": {ignoring(cards.CodeMember), want(cards.CodeMember)},
			"ignored capitals": {
				strict(func(text string) (string, error) { return readNote(strings.ToLower(text), true) }, note), `^"N"`,
			},
		}.run)
	}
}

func testFrozenVerdicts(t *testing.T) {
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
			var v recordingT
			gametest.Frozen(&v, file, c.text, c.update, c.breaking)
			data, err := os.ReadFile(file)
			require.NoError(t, err)
			if c.failure == "" {
				require.Empty(t, v.failure)
				require.Equal(t, c.text, string(data))
			} else {
				require.Contains(t, v.failure, c.failure)
				require.Equal(t, old, string(data))
			}
		})
	}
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

func testReleasedVerdicts(t *testing.T) {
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
	verdictTable{
		"a seat that stops pending": {at("open"), ""},
		"CRLF":                      {released(fileTree{"a.told": strings.ReplaceAll(over, "\n", "\r\n"), "a.txt": "over"}), ""},
		"indented JSON":             {released(fileTree{"a.told": over, "a.json": "\n\t" + `{"State":"over"}`}), ""},
		"no snapshot":               {released(nil), "no files match"},
		"no record":                 {released(fileTree{"a.told": over}), "has no matching record"},
		"a rejected position":       {at("?"), "cannot parse the position"},
		"a rejected record":         {released(fileTree{"a.told": over, "a.txt": "?"}), "cannot load"},
		"another position":          {released(fileTree{"a.told": over, "a.txt": "open"}), "does not replay to over"},
		"a failed replay":           {at("has no host"), "does not replay to has no host, snap refused"},
		"a failed transcript":       {at("has no transcript"), "has no transcript for seat 0: snap refused"},
		"a lost seat":               {released(fileTree{"a.told": over + "{}\n", "a.txt": "over"}), "has 5 documents, want 4"},
		"no legal action":           {at("lists nothing"), "seat 0 is pending but has no legal action"},
		"a refused legal action":    {at("refuses everything"), "a.txt: snap refused"},
	}.run(t)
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

func testCasesVerdicts(t *testing.T) {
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
	verdictTable{
		"a wrong code":          {single(correct, snapCase{Rules: "over"}), `wrong code: got "late", want ""`},
		"rejected rules":        {single(correct, snapCase{Rules: 7}), "S1/a: json: "},
		"an illegal setup":      {single(correct, snapCase{Rules: "over", Setup: []snapAction{1}}), "1 is refused by the State or the model"},
		"an invalid seat":       {single(correct, snapCase{Rules: "open", Asked: "x"}), "x: invalid character"},
		"a view that refuses":   {single(correct, snapCase{Rules: "refuses everything", Asked: "0"}), "the model differs from the View of seat 0"},
		"a state that refuses":  {single(correct, snapCase{Rules: "refuses everything"}), "the model differs from snap refused"},
		"other legal actions":   {single(correct, snapCase{Rules: "lists nothing"}), "has legal actions [], but the model has [0]"},
		"another position":      {single(misprinting, open), "the engine is at open, the model at over"},
		"an unstable result":    {single(unstable, open), "recomputed from its JSON"},
		"an unencodable result": {single(withResult(1i), open), "complex128"},
		"a null":                {single(withResult([]any{`\`, nil, "a"}), open), "there is a null in"},
		"null inside a string":  {single(withResult(`"[null]`), open), ""},
	}.run(t)

	covering := func(list ...snapCase) func(gametest.T) {
		return func(t gametest.T) {
			correct.Cases(t, snapFiles{{Cases: list}}, []gametest.Refusal{{Code: "late", Clause: "S1"}}, "S", 1)
		}
	}
	legal := func(name string) snapCase { return snapCase{Name: name, Clauses: "S1", Rules: "open", Action: 0} }
	late := func(clause string) snapCase {
		return snapCase{Name: "late", Clauses: clause, Rules: "over", Action: 0, Code: "late"}
	}
	verdictTable{
		"full coverage":    {covering(legal("a"), legal("b"), late("S1")), ""},
		"a duplicate name": {covering(legal("a"), legal("a"), late("S1")), "S1/a: duplicate case name"},
		"no clause":        {covering(late("")), "case late names no clause"},
		"an unused reason": {covering(legal("a"), legal("b"), legal("c")), "no case is refused with late"},
		"too few cases":    {covering(legal("a"), late("S1")), "S1 has 2 cases, 1 of them refusals"},
		"no refusal":       {covering(legal("a"), legal("b"), legal("c"), late("S2")), "S1 has 3 cases, 0 of them refusals"},
	}.run(t)

	_, err := correct.Generate([]snapCase{legal("a"), legal("a")})
	require.ErrorContains(t, err, "duplicate case name")
}

func testConformanceVerdicts(t *testing.T) {
	c := newSnapConformance()
	readings := func(list ...gametest.Reading) func(gametest.T) {
		return func(t gametest.T) { c.Readings(t, list, readers, []cards.Code{cards.CodeEnd}) }
	}
	readme := func(text string) func(gametest.T) {
		dir := fileTree{"README.md": text}.write(t)
		return func(t gametest.T) { c.Readme(t, dir+"/", []gametest.Refusal{{Code: "late", Clause: "S1"}}) }
	}
	truncated := gametest.Reading{Name: "a", Form: "json", Read: "strict", Input: "{"}
	verdictTable{
		"every code":               {readings(truncated), ""},
		"an unused code":           {readings(), "no input is refused with"},
		"a duplicate name":         {readings(truncated, truncated), "a: duplicate name"},
		"an error of another type": {readings(gametest.Reading{Form: "text", Read: "vague"}), "not a ParseError: goofspiel"},
		"a complete README":        {readme("`README.md` | `late` | S1 |"), ""},
		"an undocumented file":     {readme("| `late` | S1 |"), "does not mention `README.md"},
		"a reason's wrong clause":  {readme("`README.md` | `late` | S2 |"), "does not mention `late` | S1 |"},
	}.run(t)
}
