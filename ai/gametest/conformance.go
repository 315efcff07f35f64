package gametest

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os"
	"slices"
	"strconv"
	"strings"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/game"
)

// Conformance generates conformance vectors for ports to other languages: JSON
// test cases and complete matches with the engine's results. The output is
// deterministic and is checked against [Game.Model]. The format is described in
// core7/testdata/conformance/README.md.
type Conformance[S game.State[S, V, A, E], V game.View[A], A game.Action, E game.Event[O], O any] struct {
	Game Game[S, V, A, E, O] // with a Model
	Name string              // the game's name in the files
	// Start parses rules and starts a match. It returns the parse error as
	// unreadable and the engine's error for the same rules as refused.
	Start func(rules json.RawMessage) (start S, players int, unreadable, refused error)
	// Action parses an action. On a parse error, a must be a similar action that
	// the engine rejects.
	Action func(json.RawMessage) (a A, unreadable error)
	// Reason returns the code of a refusal and the rule that it enforces.
	Reason func(error) (code, clause string)
	// Result returns the result of a finished match, and otherwise nil.
	Result func(S) any
	// Distinct lists the legal actions without equivalent duplicates. It is nil if
	// no actions are equivalent.
	Distinct func(V) []A
	// Record parses a JSON record with the fields "rules" and "actions". It returns
	// the text notation and a function that gives a seat's transcript after a
	// number of actions.
	Record func(record json.RawMessage) (text string, told func(actions int, seat cards.Seat) any)
	// Long is the length from which legal-action lists are omitted, unless
	// [Case.Whole] is set. 0 means no limit.
	Long int
}

// Case is a position, an action attempted in it, and the expected result.
type Case[A any] struct {
	Name    string // prefixed with the first clause in the output
	Clauses string // space-separated; the case counts toward the first
	Why     string // the purpose of the case
	Rules   any    // written as JSON
	Setup   []A    // from the start of the match
	Action  any    // written as JSON; nil for a case that tests invalid rules
	Asked   string // the seat whose View checks the action; empty to use the State
	Code    string // the reason for rejection; empty if the action is legal
	Whole   bool   // include long legal-action lists
}

// CaseFile is a list of cases with the name of their file.
type CaseFile[A any] struct {
	Name  string
	Cases []Case[A]
}

// Refusal is a reason to reject an action: its code and the clause that it enforces, or - for none.
type Refusal struct {
	Code   string `json:"code"`
	Clause string `json:"clause"`
}

type (
	caseJSON struct {
		Name       string                     `json:"name"`
		Clauses    []string                   `json:"clauses"`
		Why        string                     `json:"why"`
		Rules      json.RawMessage            `json:"rules"`
		Setup      []json.RawMessage          `json:"setup,omitzero"`
		Before     *positionJSON              `json:"before,omitempty"`
		Asked      *cards.Seat                `json:"asked,omitempty"`
		Action     json.RawMessage            `json:"action,omitempty"`
		Unreadable *parseErrorJSON            `json:"unreadable,omitempty"`
		Refused    *Refusal                   `json:"refused,omitempty"`
		Seen       map[string]json.RawMessage `json:"seen,omitempty"`
		After      *positionJSON              `json:"after,omitempty"`
	}
	positionJSON struct {
		Notation string                       `json:"notation"`
		Pending  []cards.Seat                 `json:"pending"`
		Legal    map[string][]json.RawMessage `json:"legal"`
		Views    map[string]json.RawMessage   `json:"views,omitempty"`
		Result   json.RawMessage              `json:"result,omitempty"`
	}
	parseErrorJSON struct {
		Code   cards.Code `json:"code"`
		Offset int        `json:"offset"`
	}
)

// Cases returns a JSON document for each file, keyed by name, and a report of
// cases per clause. It recomputes each case from its JSON to verify that the
// document is self-contained. It asserts that every reason with a clause
// occurs, and that clauses 1 to last each have at least three cases, including
// a rejection where one is possible.
func (c *Conformance[S, V, A, E, O]) Cases(
	t T, files []CaseFile[A], reasons []Refusal, prefix string, last int,
) (documents map[string]string, report string) {
	t.Helper()
	documents = map[string]string{}
	names := map[string]bool{}
	count := map[string]int{}
	refused := map[string]int{}
	codes := map[string]bool{}
	for _, file := range files {
		var list []json.RawMessage
		for _, from := range file.Cases {
			if strings.TrimSpace(from.Clauses) == "" {
				t.Fatalf("case %s names no clause", from.Name)
				return nil, ""
			}
			vector := c.compute(t, from.document(t), from.Whole)
			if vector.Refused != nil {
				refused[vector.Clauses[0]]++
				codes[vector.Refused.Code] = true
			}
			if code := codeOf(vector.Refused); names[vector.Name] || code != from.Code {
				t.Fatalf("%s: duplicate case name or wrong code: got %q, want %q", vector.Name, code, from.Code)
			}
			names[vector.Name] = true
			count[vector.Clauses[0]]++
			raw := compact(t, vector)
			var decoded caseJSON
			decodeStrict(t, raw, &decoded)
			// The JSON does not store Case.Whole, so infer it from a long list in the position before the action.
			whole := decoded.Before.hasLongLegalList(c.Long)
			if again := compact(t, c.compute(t, decoded, whole)); string(again) != string(raw) {
				t.Fatalf("%s: recomputed from its JSON, got\n%s\nwant\n%s", vector.Name, again, raw)
			}
			list = append(list, raw)
		}
		documents[file.Name] = c.Document(t, "cases", list, 3)
	}
	refusable := map[string]bool{}
	for _, why := range reasons {
		refusable[why.Clause] = true
		if !codes[why.Code] && why.Clause != "-" {
			t.Fatalf("no case is refused with %s", why.Code)
		}
	}
	var out strings.Builder
	for n := 1; n <= last; n++ {
		clause := prefix + strconv.Itoa(n)
		fmt.Fprintf(&out, "%-4s %3d cases, %3d of them refusals\n", clause, count[clause], refused[clause])
		if count[clause] < 3 || refusable[clause] && refused[clause] == 0 {
			t.Fatalf("%s has %d cases, %d of them refusals; want at least 3, with a refusal if the clause has one", clause, count[clause], refused[clause])
		}
	}
	return documents, out.String()
}

// Generate returns a vector file of cases, outside of a test. Unlike [Conformance.Cases], it requires no coverage.
func (c *Conformance[S, V, A, E, O]) Generate(cases []Case[A]) (file []byte, err error) {
	defer func() {
		if p := recover(); p != nil {
			file, err = nil, fmt.Errorf("gametest: %v", p)
		}
	}()
	documents, _ := c.Cases(panicking{}, []CaseFile[A]{{Cases: cases}}, nil, "", 0)
	return []byte(documents[""]), nil
}

// panicking is a T for use outside of a test.
type panicking struct{}

func (panicking) Helper()                           {}
func (panicking) Fatalf(format string, args ...any) { panic(fmt.Sprintf(format, args...)) }

// document encodes the inputs of a case.
func (from Case[A]) document(t T) caseJSON {
	clauses := strings.Fields(from.Clauses)
	vector := caseJSON{Name: clauses[0] + "/" + from.Name, Clauses: clauses, Why: from.Why, Rules: compact(t, from.Rules)}
	if from.Asked != "" {
		decodeStrict(t, []byte(from.Asked), &vector.Asked)
	}
	if from.Action != nil {
		vector.Setup, vector.Action = []json.RawMessage{}, compact(t, from.Action)
		for _, a := range from.Setup {
			vector.Setup = append(vector.Setup, compact(t, a))
		}
	}
	return vector
}

// compute fills in a case's results with the engine and the model, from its rules, setup and action.
func (c *Conformance[S, V, A, E, O]) compute(t T, vector caseJSON, whole bool) caseJSON {
	t.Helper()
	s, players, unreadable, err := c.Start(vector.Rules)
	if vector.Action == nil {
		vector.Unreadable, vector.Refused = parseErrorOf(unreadable), c.refusal(err)
		return vector
	}
	if err != nil {
		t.Fatalf("%s: %v", vector.Name, err)
	}
	model := c.Game.Model(s)
	for _, raw := range vector.Setup {
		a, _ := c.Action(raw)
		if s, err = s.Next(a); err != nil || !model.Apply(a) {
			t.Fatalf("%s: %s is refused by the State or the model (State error: %v)", vector.Name, raw, err)
		}
	}
	a, unreadable := c.Action(vector.Action)
	vector.Unreadable = parseErrorOf(unreadable)
	vector.Before = c.position(t, s, players, model, whole, vector.Asked != nil)
	maps.DeleteFunc(vector.Before.Legal, func(key string, _ []json.RawMessage) bool { return key != keyOf(a.By()) })
	if vector.Asked != nil {
		err := s.View(*vector.Asked).Check(a)
		vector.Refused = c.refusal(err)
		if (err == nil) != (a.By() == *vector.Asked && model.Apply(a)) {
			t.Fatalf("%s: the model differs from the View of seat %v, whose Check returns %v", vector.Name, *vector.Asked, err)
		}
		return vector
	}
	next, events, err := s.Apply(a)
	vector.Refused = c.refusal(err)
	if (err == nil) != model.Apply(a) {
		t.Fatalf("%s: the model differs from %v", vector.Name, err)
	}
	vector.After = c.position(t, next, players, model, whole, true) // compared with the model even after a refusal
	if err != nil {
		vector.After = nil
		return vector
	}
	vector.Seen = map[string]json.RawMessage{}
	for _, viewer := range (Match[S, A]{Players: players}).Viewers() {
		vector.Seen[keyOf(viewer)] = compactWithoutNull(t, observationsOf(events, viewer))
	}
	return vector
}

// position encodes a position, after checking it against the model.
func (c *Conformance[S, V, A, E, O]) position(t T, s S, players int, model Model[A], whole, views bool) *positionJSON {
	t.Helper()
	p := &positionJSON{Notation: c.Game.Notation(s), Pending: []cards.Seat{}, Legal: map[string][]json.RawMessage{}}
	if model.Notation() != p.Notation {
		t.Fatalf("the engine is at %s, the model at %s", p.Notation, model.Notation())
	}
	if views {
		p.Views = map[string]json.RawMessage{}
	}
	for seat := range s.Pending().All() {
		p.Pending = append(p.Pending, seat)
	}
	for _, viewer := range (Match[S, A]{Players: players}).Viewers() {
		v := s.View(viewer)
		legal := v.AppendLegal(nil)
		if !equalActions(legal, model.Legal(viewer)) {
			t.Fatalf("at %s seat %v has legal actions %v, but the model has %v", p.Notation, viewer, legal, model.Legal(viewer))
		}
		if c.Long > 0 && len(legal) >= c.Long && !whole {
			continue
		}
		if views {
			p.Views[keyOf(viewer)] = compactWithoutNull(t, v)
		}
		if s.Pending().Has(viewer) {
			p.Legal[keyOf(viewer)] = []json.RawMessage{}
			for _, a := range legal {
				p.Legal[keyOf(viewer)] = append(p.Legal[keyOf(viewer)], compact(t, a))
			}
		}
	}
	if result := c.Result(s); result != nil {
		p.Result = compactWithoutNull(t, result)
	}
	return p
}

// hasLongLegalList reports whether a position has legal-action lists that are omitted by default.
func (p *positionJSON) hasLongLegalList(length int) bool {
	if p != nil && length > 0 {
		for _, list := range p.Legal {
			if len(list) >= length {
				return true
			}
		}
	}
	return false
}

func (c *Conformance[S, V, A, E, O]) refusal(err error) *Refusal {
	if err == nil {
		return nil
	}
	code, clause := c.Reason(err)
	return &Refusal{code, clause}
}

func codeOf(r *Refusal) string {
	if r == nil {
		return ""
	}
	return r.Code
}

func parseErrorOf(err error) *parseErrorJSON {
	var parseErr *cards.ParseError
	if !errors.As(err, &parseErr) {
		return nil
	}
	return &parseErrorJSON{parseErr.Code, parseErr.Offset}
}

// keyOf formats a seat as a field name.
func keyOf(seat cards.Seat) string { return strconv.Itoa(int(seat)) }

// Document returns a vector file with items in the field named list, indented
// down to depth.
func (c *Conformance[S, V, A, E, O]) Document(t T, list string, items any, depth int) string {
	t.Helper()
	head := fmt.Sprintf(`{"v":1,"game":%q,%q:`, c.Name, list)
	text := layout(slices.Concat([]byte(head), compact(t, items), []byte("}")), depth)
	return strings.ReplaceAll(text, "\ufeff", `\ufeff`) // a byte order mark is invisible
}

// Readme asserts that README.md in folder mentions every reason, every file in
// the folder and each of words. The folder must end in a slash.
func (c *Conformance[S, V, A, E, O]) Readme(t T, folder string, reasons []Refusal, words ...string) {
	t.Helper()
	readme, err := os.ReadFile(folder + "README.md")
	files, dirErr := os.ReadDir(folder)
	if err != nil || dirErr != nil {
		t.Fatalf("%v, %v", err, dirErr)
	}
	for _, file := range files {
		if !isDotFile(file.Name()) {
			words = append(words, file.Name())
		}
	}
	for _, why := range reasons {
		words = append(words, why.Code+"` | "+why.Clause+" |")
	}
	for _, word := range words {
		if !strings.Contains(string(readme), "`"+word) {
			t.Fatalf("%sREADME.md does not mention `%s", folder, word)
		}
	}
}
