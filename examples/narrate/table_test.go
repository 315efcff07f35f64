package narrate

import (
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode"

	"github.com/stretchr/testify/require"
)

// namedText is one text of a table and the name of its field.
type namedText struct{ name, text string }

// tableTexts returns all texts of a table, which is a struct of strings and string slices. It skips empty slice
// elements; each game's tests check which ones are required.
func tableTexts(table any) []namedText {
	var list []namedText
	v := reflect.ValueOf(table)
	for i := range v.NumField() {
		name := v.Type().Field(i).Name
		switch field := v.Field(i); field.Kind() {
		case reflect.String:
			list = append(list, namedText{name, field.String()})
		case reflect.Slice:
			for k := range field.Len() {
				if text := field.Index(k).String(); text != "" {
					list = append(list, namedText{fmt.Sprintf("%s[%d]", name, k), text})
				}
			}
		}
	}
	return list
}

// tables lists the tables of each language, in the same order.
func tables(l Language) []any {
	return []any{playerTables[l], refusalTables[l], terminationTables[l], core7Tables[l], presidentTables[l], core7RuleTables[l], presidentRuleTables[l]}
}

var placeholder = regexp.MustCompile(`\{[^}]*\}`)

func TestTablesAreComplete(t *testing.T) {
	for _, l := range Languages() {
		for _, table := range tables(l) {
			for i := range reflect.TypeOf(table).NumField() {
				kind := reflect.TypeOf(table).Field(i).Type.Kind()
				require.True(t, kind == reflect.String || kind == reflect.Slice, "tableTexts does not support a %s", kind)
			}
			for _, s := range tableTexts(table) {
				require.NotEmpty(t, s.text, "%s: %s", l, s.name)
			}
		}
	}
}

// Texts are unique within each table, across languages. Different tables may share a text.
func TestNoTextIsUsedTwice(t *testing.T) {
	for i := range tables(English) {
		seen := map[string]string{}
		for _, l := range Languages() {
			for _, s := range tableTexts(tables(l)[i]) {
				name := l.String() + ": " + s.name
				require.Empty(t, seen[s.text], "%s duplicates another text: %q", name, s.text)
				seen[s.text] = name
			}
		}
	}
}

func TestLanguagesHaveSamePlaceholders(t *testing.T) {
	placeholders := func(text string) []string {
		list := placeholder.FindAllString(text, -1)
		slices.Sort(list)
		return slices.Compact(list)
	}
	for _, l := range Languages() {
		for i, table := range tables(l) {
			english, other := tableTexts(tables(English)[i]), tableTexts(table)
			require.Len(t, other, len(english))
			for k, s := range other {
				require.Equal(t, english[k].name, s.name)
				require.Equal(t, placeholders(english[k].text), placeholders(s.text), "%s: %s", l, s.name)
			}
		}
	}
}

func TestFill(t *testing.T) {
	for sentence, want := range map[string]string{
		"": "", "Ann": "Ann", "{player}": "{other}", "a {player}, {other} {other}b": "a {other}, Ben Benb",
		"{nobody} {player": "{nobody} {player", "{{other}}": "{Ben}", "}{": "}{",
	} {
		require.Equal(t, want, fill(sentence, "{player}", "{other}", "{other}", "Ben"))
	}
}

func TestEachLanguageIsWrittenInItsScript(t *testing.T) {
	for _, l := range Languages() {
		for _, table := range tables(l) {
			for _, s := range tableTexts(table) {
				words := placeholder.ReplaceAllString(s.text, "")
				thai := strings.ContainsFunc(words, func(r rune) bool { return unicode.Is(unicode.Thai, r) })
				latin := strings.ContainsFunc(words, unicode.IsLower)
				switch l {
				case Thai:
					require.True(t, thai || strings.TrimSpace(words) == "", "%s: %q", s.name, s.text)
					require.NotContains(t, s.text, ".", "Thai sentences have no full stop")
				case English:
					require.False(t, thai, "%s: %q", s.name, s.text)
					require.True(t, latin || !strings.ContainsFunc(words, unicode.IsLetter), "%s: %q", s.name, s.text)
				}
			}
		}
	}
}
