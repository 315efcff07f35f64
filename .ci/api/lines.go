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

// split takes the list in braces off a line.
func split(line string) (fact string, list []string, ok bool) {
	fact, rest, ok := strings.Cut(line, " {")
	if !ok || !strings.HasSuffix(rest, "}") || !strings.HasSuffix(fact, ": needs") && !strings.HasSuffix(fact, ": gives") {
		return line, nil, false
	}
	return fact, strings.FieldsFunc(rest, func(r rune) bool { return strings.ContainsRune(", }", r) }), true
}

// addedStruct matches a further struct type in a constraint. A generic function with one still accepts the first.
var addedStruct = regexp.MustCompile(` \| ~struct\{[^{}]*\}`)

// missing returns the released lines that no longer hold, prefixed with "-", followed by any new lines for the same
// name, prefixed with "+".
func missing(released, now []string) []string {
	stands := map[string]bool{}
	lists := map[string][]string{}
	for _, line := range now {
		stands[line] = true
		if strings.Contains(line, ": func[") {
			stands[addedStruct.ReplaceAllString(line, "")] = true
		}
		if fact, list, ok := split(line); ok {
			lists[fact] = list
		}
	}
	old := map[string]bool{}
	for _, line := range released {
		old[line] = true
	}
	var gone []string
	for _, line := range released {
		if stands[line] {
			continue
		}
		fact, list, ok := split(line)
		if present, there := lists[fact]; ok && there && !slices.ContainsFunc(present, func(s string) bool { return !slices.Contains(list, s) }) {
			continue
		}
		gone = append(gone, "- "+line)
		name, _, _ := strings.Cut(line, ": ")
		for _, line := range now {
			if strings.HasPrefix(line, name+": ") && !old[line] {
				gone = append(gone, "+ "+line)
			}
		}
	}
	return gone
}
