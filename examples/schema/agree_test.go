package main

import (
	"encoding/json"
	"errors"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/examples/embed/border"
	"github.com/cardverse/rules/president"
)

// inputParsers contains the library's parsers of input documents, by game and definition.
var inputParsers = map[string]map[string]func() json.Unmarshaler{
	"core7": {
		"Action": func() json.Unmarshaler { return new(core7.Action) },
		"Rules":  func() json.Unmarshaler { return new(core7.Rules) },
		"Record": func() json.Unmarshaler { return new(core7.Record) },
	},
	"president": {
		"Action": func() json.Unmarshaler { return new(president.Action) },
		"Rules":  func() json.Unmarshaler { return new(president.Rules) },
		"Record": func() json.Unmarshaler { return new(president.Record) },
	},
}

func replaceOnce(t *testing.T, text, old, new string) string {
	require.Equal(t, 1, strings.Count(text, old), text)
	return strings.Replace(text, old, new, 1)
}

// TestAgreement mutates input documents. The schema must accept exactly those that the parser accepts, except for errors
// that JSON Schema cannot express.
func TestAgreement(t *testing.T) {
	for _, g := range Games() {
		v := newValidator(t, g)
		pick := rand.New(rand.NewPCG(5, 6)).IntN
		codes, accepted := map[cards.Code]int{}, map[string]int{}
		for range 10 {
			for d := range g.Match(pick) {
				newParser := inputParsers[g.Name][d.Name]
				if newParser == nil {
					continue
				}
				text, err := json.Marshal(d.Value)
				require.NoError(t, err)
				for range map[string]int{"Action": 4, "Rules": 60, "Record": 30}[d.Name] {
					document := mutateDocument(t, text, pick)
					err := newParser().UnmarshalJSON(document)
					schemaErr := v.check(t, d.Name, document)
					var parseErr *cards.ParseError
					if errors.As(err, &parseErr) {
						codes[parseErr.Code]++
					} else {
						accepted[d.Name]++
					}
					if parseErr != nil && parseErr.Code == cards.CodeRepeated {
						require.NoError(t, schemaErr, "two tags with the same name: %s", document)
						continue
					}
					if schemaErr == nil && d.Name == "Record" && inconsistent(t, g, document) {
						require.Error(t, err, "%s", document)
						continue
					}
					require.Equal(t, err == nil, schemaErr == nil, "%s\nparser: %v\nschema: %v", document, err, schemaErr)
				}
			}
		}
		for _, code := range []cards.Code{
			cards.CodeType, cards.CodeMissing, cards.CodeMember, cards.CodeUnknown, cards.CodeRange, cards.CodeVersion,
		} {
			require.NotZero(t, codes[code], "no mutation caused the error %s", code)
		}
		require.Equal(t, g.Name == "president", codes[cards.CodeTwice] > 0)
		require.Equal(t, []string{"Action", "Record", "Rules"}, slices.Sorted(maps.Keys(accepted)), "%v", accepted)
	}
}

// inconsistent reports whether a record that fits the schema has an optional field that contradicts another field.
// The comment of JSONSchema lists these cases.
func inconsistent(t *testing.T, g Game, document []byte) bool {
	var r struct {
		Tags     cards.Tags
		Rules    json.RawMessage
		Start    *string
		Actions  []json.RawMessage
		Comments cards.Comments
	}
	require.NoError(t, json.Unmarshal(document, &r))
	seats, badStart := core7.NumSeats, false
	if g.Name == "president" {
		var rules president.Rules
		require.NoError(t, rules.UnmarshalJSON(r.Rules))
		seats = rules.Players
		if r.Start != nil {
			start, err := president.ParseState(*r.Start)
			badStart = err != nil || start.Rules() != rules
		}
	} else if r.Start != nil {
		var rules core7.Rules
		require.NoError(t, rules.UnmarshalJSON(r.Rules))
		start, err := core7.ParseState(*r.Start)
		badStart = err != nil || start.Rules() != rules
	}
	end, made := r.Tags.Termination, r.Tags.Prior.Made
	finishedAndTerminated := r.Tags.Finished && end.Cause != ""
	badSeats := int(end.Seat) >= seats || made != nil && len(made) != seats
	badComment := slices.ContainsFunc(r.Comments, func(c cards.Comment) bool { return c.Action >= len(r.Actions) })
	return badStart || finishedAndTerminated || badSeats || badComment
}

// The schema and the JSON API have the same length limit for player names, in open requests and in records.
func TestAgreement_Names(t *testing.T) {
	v, b := newValidator(t, Border()), border.New(border.Core7())
	for excess, valid := range []bool{true, false} {
		name := strings.Repeat("ก", border.MaxName+excess)
		record, err := core7.Record{Tags: cards.Tags{Players: []string{"Ann", name}}, Rules: core7.Default()}.MarshalJSON()
		require.NoError(t, err)
		for _, request := range []string{
			`"type":"open","game":"core7","seats":["easy","easy"],"seed":"","names":["Ann","` + name + `"]`,
			`"type":"replay","record":` + string(record),
			`"type":"resume","seats":["easy","easy"],"seed":"","record":` + string(record),
		} {
			document := []byte(`{"v":1,` + request + `}`)
			require.Equal(t, valid, v.check(t, "Request", document) == nil, request)
			require.Equal(t, valid, strings.Contains(string(b.Call(t.Context(), document)), `"opened"`), request)
		}
	}
}

// The schema and the JSON API accept the same rules in an open request, and reject the other game's options.
func TestAgreement_Options(t *testing.T) {
	v, b := newValidator(t, Border()), border.New(border.Core7(), border.President())
	seats := map[string]string{"core7": `["easy","easy"]`, "president": `["easy","easy","easy","easy"]`}
	for _, c := range []struct {
		rules string
		games []string // the games for which the rules are valid
	}{
		{`{}`, []string{"core7", "president"}}, {`null`, []string{"core7", "president"}},
		{`{"cycle":"red-blue-green"}`, []string{"core7"}}, {`{"cycle":null}`, []string{"core7"}}, {`{"cycle":1}`, nil},
		{`{"players":4,"rounds":2,"revolution":true,"leader":"last"}`, []string{"president"}},
		{`{"rounds":2}`, []string{"president"}}, {`{"enders":["8"]}`, []string{"president"}}, {`{"enders":["1"]}`, nil},
		{`{"rounds":2,"cycle":"red-blue-green"}`, nil}, {`{"jokers":2}`, nil}, {`[]`, nil},
	} {
		for game, seats := range seats {
			document := []byte(`{"v":1,"type":"open","seed":"","game":"` + game + `","seats":` + seats + `,"rules":` + c.rules + `}`)
			valid := slices.Contains(c.games, game)
			require.Equal(t, valid, v.check(t, "Request", document) == nil, "%s", document)
			require.Equal(t, valid, strings.Contains(string(b.Call(t.Context(), document)), `"opened"`), "%s", document)
		}
	}
}

// mutateDocument applies one random mutation to a document. The result may still be valid.
func mutateDocument(t *testing.T, document []byte, pick func(n int) int) []byte {
	var root any
	require.NoError(t, json.Unmarshal(document, &root))
	mutateValue(&root, pick)
	text, err := json.Marshal(root)
	require.NoError(t, err)
	return text
}

// replacementValues returns the values that a mutation can insert.
func replacementValues() []any {
	return []any{
		nil, true, false, "", "x", "red", "gray", "3c", "10h", "pass", "play", "lock", "Seat", "Table", "red-blue-green",
		"seat0", "1.1.0", "core7", 0, 1, 2, 5, 6, 7, 14, 15, 1000, 1001, -1, 1.5, 1 << 53,
		[]any{}, map[string]any{}, []any{"3c"}, []any{"red"}, []any{nil},
	}
}

// mutateValue applies one random mutation to a value, at any depth.
func mutateValue(value *any, pick func(n int) int) {
	switch v := (*value).(type) {
	case map[string]any:
		names := slices.Sorted(maps.Keys(v))
		if len(names) == 0 || pick(6) == 0 {
			mutateObject(v, names, pick)
			return
		}
		name := names[pick(len(names))]
		inner := v[name]
		mutateValue(&inner, pick)
		v[name] = inner
	case []any:
		if len(v) > 0 && pick(3) > 0 {
			mutateValue(&v[pick(len(v))], pick)
			return
		}
		switch k := pick(4); {
		case k == 0 && len(v) > 0: // duplicate an element
			*value = append(v, v[pick(len(v))])
		case k == 1 && len(v) > 0: // remove an element
			i := pick(len(v))
			*value = append(v[:i:i], v[i+1:]...)
		case k == 2: // exceed maxPerColor
			for range 16 {
				v = append(v, "red")
			}
			*value = v
		default:
			*value = append(v, replacementValues()[pick(len(replacementValues()))])
		}
	default:
		*value = replacementValues()[pick(len(replacementValues()))]
	}
}

func mutateObject(v map[string]any, names []string, pick func(n int) int) {
	candidates := []string{"v", "extra", "cards", "hand", "color", "seat", "x", "", "type", "rules", "Seat"}
	if len(names) == 0 || pick(3) == 0 { // add or overwrite a field
		v[candidates[pick(len(candidates))]] = replacementValues()[pick(len(replacementValues()))]
		return
	}
	name := names[pick(len(names))]
	switch inner := v[name]; pick(4) {
	case 0:
		delete(v, name)
	case 1:
		delete(v, name)
		v[strings.ToUpper(name[:1])+name[1:]] = inner
	case 2:
		v[name] = replacementValues()[pick(len(replacementValues()))]
	default:
		v[name] = []any{inner}
	}
}

// This test covers differences that the comment of JSONSchema lists.
func TestParserRejectsWhatSchemaAccepts(t *testing.T) {
	const record = `{"v":1,"game":"president","revision":"1.1.0","tags":{"players":[],"date":"","event":"","finished":false,` +
		`"extra":[]},"rules":{"players":3,"rounds":1,"revolution":true,"leader":"last"},"actions":[]}`
	v := newValidator(t, Games()[1])
	require.NoError(t, v.check(t, "Record", []byte(record)))
	require.NoError(t, new(president.Record).UnmarshalJSON([]byte(record)))
	for _, c := range []struct {
		old, new string
		code     cards.Code
	}{
		{`"date":""`, `"date":"","date":""`, cards.CodeRepeated},
		{`"extra":[]`, `"extra":[{"name":"a","value":"1"},{"name":"a","value":"2"}]`, cards.CodeRepeated},
		{`"date":""`, `"date":"\ud800"`, cards.CodeSyntax},
		{`"finished":false`, `"finished":true,"termination":{"cause":"early"}`, cards.CodeState},
		{`"extra":[]`, `"termination":{"cause":"resigned","seat":3}`, cards.CodeRange},
		{`"extra":[]`, `"prior":{"observed":1,"made":[0,0,0,0]}`, cards.CodeRange},
		{`"actions":[]`, `"actions":[],"comments":[{"action":0,"text":"x"}]`, cards.CodeRange},
		{`"actions":[]`, `"actions":[],"start":""`, cards.CodeEmpty},
	} {
		document := []byte(replaceOnce(t, record, c.old, c.new))
		var parseErr *cards.ParseError
		require.ErrorAs(t, new(president.Record).UnmarshalJSON(document), &parseErr)
		require.Equal(t, c.code, parseErr.Code, "%s", document)
		require.NoError(t, v.check(t, "Record", document), "the schema now rejects this: update the comment of JSONSchema")
	}
	// Conversely, only the parsers accept notation in a string, which is how encoding/json writes map keys.
	require.NoError(t, new(president.Action).UnmarshalJSON([]byte(`"1:pass"`)))
	require.Error(t, v.check(t, "Action", []byte(`"1:pass"`)))
	// Neither checks that a record's actions are legal.
	document := []byte(replaceOnce(t, record, `"actions":[]`, `"actions":[{"type":"pass","seat":14}]`))
	require.NoError(t, new(president.Record).UnmarshalJSON(document))
	require.NoError(t, v.check(t, "Record", document))
}

// The schema and the parser agree on input in which one field is omitted or null, or which has null for a field of
// another variant.
func TestInput_OmittedAndNullFields(t *testing.T) {
	for _, g := range Games() {
		v := newValidator(t, g)
		accepted := map[string]bool{}
		for _, s := range samplesOf(t, g) {
			newParser := inputParsers[g.Name][s.Name]
			if newParser == nil {
				continue
			}
			var object map[string]any
			require.NoError(t, json.Unmarshal([]byte(s.Text), &object))
			requireAgreement := func(label string) {
				text, err := json.Marshal(object)
				require.NoError(t, err)
				err = newParser().UnmarshalJSON(text)
				valid := v.check(t, s.Name, text) == nil && (s.Name != "Record" || !inconsistent(t, g, text))
				require.Equal(t, err == nil, valid, "%s: %s: %v", label, text, err)
				accepted[label] = accepted[label] || err == nil
			}
			var mutateFields func(parent map[string]any)
			mutateFields = func(parent map[string]any) {
				for _, name := range slices.Sorted(maps.Keys(parent)) {
					value := parent[name]
					delete(parent, name)
					requireAgreement("without " + name)
					parent[name] = nil
					requireAgreement("null for " + name)
					parent[name] = value
					if inner, ok := value.(map[string]any); ok {
						mutateFields(inner)
					}
				}
			}
			mutateFields(object)
			d, _ := g.Definition(s.Name)
			for _, name := range otherVariantFields(d.Type, object) {
				object[name] = nil
				requireAgreement("null for another variant's " + name)
				delete(object, name)
			}
		}
		for _, name := range []string{"tags", "players", "date", "event", "finished", "extra", "termination", "prior", "start", "comments"} {
			require.True(t, accepted["without "+name] && accepted["null for "+name], "%s %s", g.Name, name)
		}
		require.True(t, accepted["null for another variant's hand"] || accepted["null for another variant's cards"], "%v", accepted)
		require.False(t, accepted["without v"] || accepted["null for rules"] || accepted["null for seat"], "%v", accepted)
	}
}

// An output document may gain fields. The schema rejects it if a required field is missing, a field has the wrong type,
// or a field belongs to another variant.
func TestOutputSchema_AllowsOnlyNewFields(t *testing.T) {
	for _, g := range Games() {
		v := newValidator(t, g)
		rejected := 0
		for _, s := range samplesOf(t, g) {
			if inputParsers[g.Name][s.Name] != nil {
				continue
			}
			d, ok := g.Definition(s.Name)
			require.True(t, ok)
			var object map[string]any
			require.NoError(t, json.Unmarshal([]byte(s.Text), &object))
			requireValidity := func(wantValid bool, label string) {
				text, err := json.Marshal(object)
				require.NoError(t, err)
				require.Equal(t, wantValid, v.check(t, s.Name, text) == nil, "%s: %s", label, text)
				if !wantValid {
					rejected++
				}
			}
			object["later"] = "new"
			requireValidity(true, "a new field")
			delete(object, "later")
			for _, name := range slices.Sorted(maps.Keys(object)) {
				value := object[name]
				_, anyText := variantOf(d.Type, object).fieldType(name).(Text)
				for _, other := range []any{nil, 1.5, map[string]any{}, []any{value}, "x"} {
					object[name] = other
					empty, _ := other.(map[string]any)
					requireValidity(anyText && other == any("x") || name == "tags" && empty != nil, name)
				}
				delete(object, name)
				requireValidity(!isRequired(d.Type, object, name), "without "+name)
				object[name] = value
			}
			for _, name := range otherVariantFields(d.Type, object) {
				object[name] = []any{}
				requireValidity(false, "field of another variant: "+name)
				delete(object, name)
			}
		}
		require.Greater(t, rejected, 100)
	}
}

// variantOf returns the Object in t that describes a document, or an empty one if there is none.
func variantOf(t Type, object map[string]any) *Object {
	switch t := t.(type) {
	case *Object:
		return t
	case *Definition:
		return variantOf(t.Type, object)
	case Sized:
		return variantOf(t.Type, object)
	case Versioned:
		return variantOf(t.Of, object)
	case Union:
		if d := t.variant(object); d != nil {
			return d.Type.(*Object)
		}
	}
	return &Object{}
}

// isRequired reports whether a field is required. The caller has already removed it from object.
func isRequired(t Type, object map[string]any, name string) bool {
	if union, ok := unionOf(t); ok && union.Tag == name {
		return true
	}
	o := variantOf(t, object)
	for _, f := range o.Fields {
		if f.Name == name {
			return !f.Optional
		}
	}
	return name == "v"
}

func unionOf(t Type) (Union, bool) {
	switch t := t.(type) {
	case Union:
		return t, true
	case *Definition:
		return unionOf(t.Type)
	case Sized:
		return unionOf(t.Type)
	case Versioned:
		return unionOf(t.Of)
	}
	return Union{}, false
}

// otherVariantFields lists the fields of a union that the object's own variant lacks.
func otherVariantFields(t Type, object map[string]any) []string {
	union, _ := unionOf(t)
	variant := variantOf(t, object)
	var list []string
	for _, d := range union.Of {
		for _, f := range d.Type.(*Object).Fields {
			if !variant.has(f.Name) {
				list = append(list, f.Name)
			}
		}
	}
	return list
}
