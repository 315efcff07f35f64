package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
)

// TestGoldens validates every JSON document in the library's golden files. Output must be valid; input must be valid
// exactly if the parser accepts it.
func TestGoldens(t *testing.T) {
	for _, g := range Games() {
		v := newValidator(t, g)
		found := map[string]int{}
		for _, dir := range []string{g.Name + "/testdata", g.Name + "/" + g.Name + "test/testdata", "testdata"} {
			root := filepath.Join("../..", dir)
			if _, err := os.Stat(root); err != nil {
				continue
			}
			require.NoError(t, filepath.WalkDir(root, func(path string, entry fs.DirEntry, err error) error {
				if err != nil || entry.IsDir() {
					return err
				}
				data, err := os.ReadFile(path)
				for _, document := range extractJSON(data) {
					requireGolden(t, v, path, document, found)
				}
				return err
			}))
		}
		for _, name := range []string{"Action", "Record", "Observation", "View", "Result", "Transcript"} {
			require.NotZero(t, found[name], "%s: %v", g.Name, found)
		}
		require.Greater(t, found["View"], 100)
	}
}

// extractJSON returns the whole file if it is JSON, and otherwise the objects and arrays at the ends of its lines.
func extractJSON(data []byte) []json.RawMessage {
	if json.Valid(data) {
		return []json.RawMessage{data}
	}
	var list []json.RawMessage
	for line := range bytes.Lines(data) {
		if at := bytes.IndexAny(line, "{["); at >= 0 {
			if text := bytes.TrimSpace(line[at:]); json.Valid(text) {
				list = append(list, text)
			}
		}
	}
	return list
}

// requireGolden validates the game's documents at any depth in a JSON value, and counts them in found.
func requireGolden(t *testing.T, v *validator, path string, text json.RawMessage, found map[string]int) {
	var list []json.RawMessage
	if json.Unmarshal(text, &list) == nil {
		for _, item := range list {
			requireGolden(t, v, path, item, found)
		}
		return
	}
	var object map[string]json.RawMessage
	if json.Unmarshal(text, &object) != nil {
		return
	}
	if string(object["form"]) == `"json"` {
		requireParserAgrees(t, v, path, object)
		return
	}
	name := v.game.definitionName(object)
	if name == "" {
		for _, item := range object {
			requireGolden(t, v, path, item, found)
		}
		return
	}
	found[name]++
	parseErr := error(nil)
	if newParser := inputParsers[v.game.Name][name]; newParser != nil {
		parseErr = newParser().UnmarshalJSON(text)
	}
	require.Equal(t, parseErr == nil, v.check(t, name, text) == nil, "%s: %s: %s\n%v", path, name, text, parseErr)
	if parseErr == nil && !bytes.Contains(text, []byte("null")) { // Walk rejects null, which only input may contain
		require.NoError(t, v.game.Walk(name, text, func(string) {}), "%s: %s", path, text)
	}
}

// requireParserAgrees compares the schema with the parser on a conformance vector for JSON parsing. The input is
// normalized for the parser, because a schema sees only the decoded value, not its spelling or duplicate fields.
func requireParserAgrees(t *testing.T, v *validator, path string, object map[string]json.RawMessage) {
	var documentType, input string
	require.NoError(t, json.Unmarshal(object["read"], &documentType), path)
	require.NoError(t, json.Unmarshal(object["input"], &input), path)
	var value any
	if json.Unmarshal([]byte(input), &value) != nil {
		return
	}
	normalized, err := json.Marshal(value)
	require.NoError(t, err)
	name := strings.ToUpper(documentType[:1]) + documentType[1:]
	err = inputParsers[v.game.Name][name]().UnmarshalJSON(normalized)
	var parseErr *cards.ParseError
	if errors.As(err, &parseErr) && parseErr.Code == cards.CodeRepeated { // two tags with the same name
		err = nil
	}
	require.Equal(t, err == nil, v.check(t, name, []byte(input)) == nil, "%s: %s\n%v", path, input, err)
}

// definitionName identifies a document by its distinctive fields. It returns "" if the object is not one of g's.
func (g Game) definitionName(object map[string]json.RawMessage) string {
	has := func(names ...string) bool {
		for _, name := range names {
			if _, ok := object[name]; !ok {
				return false
			}
		}
		return true
	}
	prefix := "Transcript"
	if has("v") {
		prefix = ""
	}
	if has("game") && string(object["game"]) != `"`+g.Name+`"` {
		return ""
	}
	switch {
	case has("v", "type", "reason", "pending"):
		rules, _ := g.Definition("RulesReason")
		for _, v := range rules.Type.(Enum) {
			if string(object["reason"]) == `"`+v.Text+`"` {
				return "" // a RulesRefusal, which is in the schema of the JSON API
			}
		}
		return "Refusal"
	case has("v", "type", "code", "offset"):
		return "Fault"
	case has("game", "rules", "actions", "tags"):
		return "Record"
	case has("game", "observations", "view"):
		return "Transcript"
	case has("phase", "legal"):
		return prefix + "View"
	case has("by", "wins") || has("by", "places"):
		return "Result"
	case has("cycle") || has("players", "rounds", "leader"):
		return "Rules"
	case has("type"):
		for _, name := range []string{"Action", "TranscriptObservation"} {
			d, _ := g.Definition(name)
			union, _ := unionOf(d)
			for _, branch := range union.Of {
				text, _ := json.Marshal(branch.Type.(*Object).fieldType("type").(Const).Value)
				if bytes.Equal(text, object["type"]) && name == "Action" {
					return name
				} else if bytes.Equal(text, object["type"]) {
					return prefix + "Observation"
				}
			}
		}
	}
	return ""
}
