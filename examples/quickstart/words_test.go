package main

import (
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode"

	"github.com/stretchr/testify/require"

	"github.com/cardverse/rules/examples/narrate"
)

// namedText is one format string and the name of its field.
type namedText struct{ name, text string }

// tableTexts returns all strings of a struct, including those in nested structs and arrays.
func tableTexts(t *testing.T, table reflect.Value) (list []namedText) {
	t.Helper()
	for i := range table.NumField() {
		name, field := table.Type().Field(i).Name, table.Field(i)
		switch field.Kind() {
		case reflect.String:
			list = append(list, namedText{name, field.String()})
		case reflect.Array:
			for k := range field.Len() {
				list = append(list, namedText{name, field.Index(k).String()})
			}
		case reflect.Struct:
			list = append(list, tableTexts(t, field)...)
		default:
			require.Fail(t, "tableTexts does not support the type of this field", name)
		}
	}
	return list
}

// Every text of each game exists in every language, is unique, is in the right script, and has the same format verbs as
// in English.
func TestWordsAreComplete(t *testing.T) {
	require.Len(t, core7WordsIn, len(narrate.Languages()))
	require.Len(t, presidentWordsIn, len(narrate.Languages()))
	for _, wordsIn := range []func(narrate.Language) any{
		func(l narrate.Language) any { return core7WordsIn[l] },
		func(l narrate.Language) any { return presidentWordsIn[l] },
	} {
		seen := map[string]string{}
		english := tableTexts(t, reflect.ValueOf(wordsIn(narrate.English)))
		for _, l := range narrate.Languages() {
			for i, w := range tableTexts(t, reflect.ValueOf(wordsIn(l))) {
				name := l.String() + ": " + w.name
				require.NotEmpty(t, w.text, name)
				require.Empty(t, seen[w.text], "%s is used twice", name)
				seen[w.text] = name
				require.Equal(t, formatVerbs(english[i].text), formatVerbs(w.text), name)
				thai := strings.ContainsFunc(w.text, func(r rune) bool { return unicode.Is(unicode.Thai, r) })
				require.Equal(t, l == narrate.Thai, thai, name)
			}
		}
	}
}

func formatVerbs(text string) []string {
	list := regexp.MustCompile(`%(\[\d\])?[sd]`).FindAllString(text, -1)
	slices.Sort(list)
	return list
}
