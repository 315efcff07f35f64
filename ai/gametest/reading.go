package gametest

import (
	"encoding/json"
	"strings"

	"github.com/cardverse/rules/cards"
)

// Reading is a parser test case for [Conformance.Readings].
type Reading struct {
	Name, Clauses, Why string // as in a [Case]; clauses may be empty
	Read               string // the type to parse, such as action or record
	Form               string // json or text
	Input              string
}

type readingJSON struct {
	Name    string          `json:"name"`
	Clauses []string        `json:"clauses"`
	Why     string          `json:"why"`
	Read    string          `json:"read"`
	Form    string          `json:"form"`
	Input   string          `json:"input"`
	Fault   *parseErrorJSON `json:"fault,omitempty"`
	Written *string         `json:"written,omitempty"`
}

// Readings returns the vector file of valid and invalid parser inputs. It
// asserts that each of codes occurs.
func (c *Conformance[S, V, A, E, O]) Readings(t T, list []Reading, readers Readers, codes []cards.Code) string {
	t.Helper()
	var items []json.RawMessage
	names, found := map[string]bool{}, map[cards.Code]bool{}
	for _, from := range list {
		r := readingJSON{
			Name: from.Name, Clauses: strings.Fields(from.Clauses), Why: from.Why, Read: from.Read, Form: from.Form, Input: from.Input,
		}
		written, err := readers[r.Form+" "+r.Read](r.Input)
		r.Fault = parseErrorOf(err)
		if r.Fault != nil {
			found[r.Fault.Code] = true
		} else {
			r.Written = &written
		}
		if names[r.Name] || err != nil && r.Fault == nil {
			t.Fatalf("%s: duplicate name, or the error is not a ParseError: %v", r.Name, err)
		}
		names[r.Name] = true
		items = append(items, compact(t, r))
	}
	for _, code := range codes {
		if !found[code] {
			t.Fatalf("no input is refused with %s", code)
		}
	}
	return c.Document(t, "reads", items, 3)
}
