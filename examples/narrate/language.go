package narrate

import (
	"errors"
	"strconv"
	"strings"
)

// Language selects the language of the text. The zero value and unknown values mean [English].
type Language uint8

// The languages.
const (
	English Language = iota
	Thai

	numLanguages
)

var languageText = [numLanguages]struct{ code, name string }{
	English: {"en", "English"},
	Thai:    {"th", "ไทย"},
}

// Languages lists all languages, English first.
func Languages() []Language {
	list := make([]Language, 0, numLanguages)
	for l := range numLanguages {
		list = append(list, l)
	}
	return list
}

// ParseLanguage returns the language with the given code: en or th.
func ParseLanguage(code string) (Language, error) {
	for l := range numLanguages {
		if code == languageText[l].code {
			return l, nil
		}
	}
	return 0, errors.New("unknown language " + strconv.Quote(code) + ": en or th is expected")
}

// String returns the code of the language, as in en.
func (l Language) String() string { return languageText[l.orEnglish()].code }

// Name returns the name of the language in that language, as in ไทย.
func (l Language) Name() string { return languageText[l.orEnglish()].name }

// MarshalText returns the language code, so that a Language can be a flag (flag.TextVar) or a JSON field.
func (l Language) MarshalText() ([]byte, error) { return []byte(l.String()), nil }

// UnmarshalText parses a language code. On error, l is unchanged.
func (l *Language) UnmarshalText(text []byte) error {
	parsed, err := ParseLanguage(string(text))
	if err != nil {
		return err
	}
	*l = parsed
	return nil
}

// orEnglish returns l, or English if l is not a known language.
func (l Language) orEnglish() Language {
	if l >= numLanguages {
		return English
	}
	return l
}

// fill replaces the placeholders in a sentence. Pairs alternate between a placeholder, such as {player}, and its
// value. Values are not expanded further.
func fill(sentence string, pairs ...string) string {
	var text strings.Builder
	for sentence != "" {
		before, rest, ok := strings.Cut(sentence, "{")
		text.WriteString(before)
		if !ok {
			break
		}
		value, after := "{", rest // keep an unknown placeholder
		for i := 0; i+1 < len(pairs); i += 2 {
			if tail, ok := strings.CutPrefix(rest, pairs[i][1:]); ok {
				value, after = pairs[i+1], tail
				break
			}
		}
		text.WriteString(value)
		sentence = after
	}
	return text.String()
}

// entry returns table[i], or fallback if the table has no such entry.
func entry[I ~uint8](table []string, i I, fallback string) string {
	if int(i) >= len(table) || table[i] == "" {
		return fallback
	}
	return table[i]
}
