// Package vectortest reads the stored conformance vectors, for the tests of both test kits.
//
// It is for tests only and is not part of the API. See package rapidtest for why it is under testdata.
package vectortest

import (
	"encoding/json"
	"os"
	"path/filepath"
	"testing"

	"github.com/cardverse/rules/cards"
)

// Dir is the directory of a game's vectors, relative to its test kit.
const Dir = "../testdata/conformance/"

// Case contains the fields of a stored case that a model can check. A is the game's action type.
type Case[A any] struct {
	Name       string
	Rules      json.RawMessage
	Setup      []A
	Action     json.RawMessage
	Asked      *cards.Seat
	Unreadable any
	Refused    any
	Before     *Position[A]
	After      *Position[A]
}

// Position is the expected position before or after the action of a case. Its maps are keyed by seat.
type Position[A any] struct {
	Notation string
	Legal    map[cards.Seat][]A
	Views    map[cards.Seat]struct{ Legal []A }
	Result   *json.RawMessage
}

// Read returns the cases of all files in [Dir] other than the one named except.
func Read[A any](t *testing.T, except string) (cases []Case[A]) {
	t.Helper()
	paths, err := filepath.Glob(Dir + "[^.]*.json")
	if err != nil {
		t.Fatal(err)
	}
	for _, path := range paths {
		if filepath.Base(path) == except {
			continue
		}
		text, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		var file struct{ Cases []Case[A] }
		if err := json.Unmarshal(text, &file); err != nil {
			t.Fatalf("%s: %v", path, err)
		}
		cases = append(cases, file.Cases...)
	}
	if len(cases) == 0 {
		t.Fatalf("no cases in %s", Dir)
	}
	return cases
}
