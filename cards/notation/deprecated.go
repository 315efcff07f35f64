package notation

import (
	"slices"
	"strconv"
	"strings"

	"github.com/cardverse/rules/cards"
)

// CutHead is [ReadHead] for a game that has had one revision of its rules text.
//
// Deprecated: use [ReadRecord].
func CutHead(text, game, revision string, parse func(rules string) (seats int, err error)) (cards.Tags, string, error) {
	return ReadHead(text, game, []string{revision}, parse)
}

// CutFields splits text into n fields separated by single spaces and returns
// them with their offsets. The first must be version. The error is a
// *[cards.ParseError].
//
// Deprecated: use [ReadFields], which accepts any whitespace.
func CutFields(text, version string, n int) (fields []string, offsets []int, err error) {
	for rest := text; len(fields) < n; {
		at := len(text) - len(rest)
		field, after, more := strings.Cut(rest, " ")
		switch last := len(fields) == n-1; {
		case !last && !more:
			return nil, nil, newParseError(len(text), cards.CodeEnd, strconv.Itoa(n)+" fields are expected")
		case last && more:
			return nil, nil, newParseError(at+len(field), cards.CodeTrailing, strconv.Itoa(n)+" fields are expected")
		case at == 0 && field != version:
			return nil, nil, newParseError(0, cards.CodeVersion, version+" is expected first")
		}
		fields = append(fields, field)
		offsets = append(offsets, at)
		rest = after
	}
	return fields, offsets, nil
}

// ParseActions parses a record's actions, one per line; most is the maximum
// number allowed. The error is a *[cards.ParseError].
//
// Deprecated: use [ReadRecord], which accepts any whitespace.
func ParseActions[A any](text string, most int, parse func(string) (A, error)) (list []A, err error) {
	most = max(most, 0)
	list = slices.Grow(list, min(most, strings.Count(text, "\n")))
	for rest := text; rest != ""; {
		at := len(text) - len(rest)
		if len(list) == most {
			return nil, TooMany(at, most)
		}
		line, after, ok := strings.Cut(rest, "\n")
		if !ok {
			return nil, newParseError(len(text), cards.CodeEnd, "missing newline after the action")
		}
		a, err := parse(line)
		if err != nil {
			return nil, ShiftOffset(err, at)
		}
		list, rest = append(list, a), after
	}
	return list, nil
}
