package main

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// lines is a list of API facts, each of the form "name: fact".
type lines []string

func (l *lines) add(name, format string, values ...any) {
	*l = append(*l, name+": "+fmt.Sprintf(format, values...))
}

// braces formats a list of items that callers must supply or handle.
func braces(list []string) string {
	slices.Sort(list)
	return "{" + strings.Join(slices.Compact(list), ", ") + "}"
}

// split separates a "needs" or "gives" line from its list in braces.
func split(line string) (fact string, list []string, ok bool) {
	fact, rest, ok := strings.Cut(line, " {")
	if !ok || !strings.HasSuffix(rest, "}") || !strings.HasSuffix(fact, ": needs") && !strings.HasSuffix(fact, ": gives") {
		return line, nil, false
	}
	return fact, strings.FieldsFunc(rest, func(r rune) bool { return strings.ContainsRune(", }", r) }), true
}

// isSubset reports whether all items of a are in b.
func isSubset(a, b []string) bool {
	return !slices.ContainsFunc(a, func(item string) bool { return !slices.Contains(b, item) })
}

// addedStruct matches a struct type that was added to a constraint's union. The function still accepts the released type.
var addedStruct = regexp.MustCompile(` \| ~struct\{[^{}]*\}`)

// missing returns the released lines that no longer hold, prefixed with "-", followed by any new lines for the same
// name, prefixed with "+".
func missing(released, current []string) []string {
	holds := map[string]bool{}
	lists := map[string][]string{}
	for _, line := range current {
		holds[line] = true
		if strings.Contains(line, ": func[") {
			holds[addedStruct.ReplaceAllString(line, "")] = true
		}
		if fact, list, ok := split(line); ok {
			lists[fact] = list
		}
	}
	isReleased := map[string]bool{}
	for _, line := range released {
		isReleased[line] = true
	}
	var violations []string
	for _, line := range released {
		if holds[line] {
			continue
		}
		fact, list, ok := split(line)
		if currentList, found := lists[fact]; ok && found && isSubset(currentList, list) {
			continue
		}
		violations = append(violations, "- "+line)
		name, _, _ := strings.Cut(line, ": ")
		for _, line := range current {
			if strings.HasPrefix(line, name+": ") && !isReleased[line] {
				violations = append(violations, "+ "+line)
			}
		}
	}
	return violations
}
