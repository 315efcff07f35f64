package jsontext

import (
	"strconv"
	"strings"
)

// BOMLen returns the length of the byte order mark that some editors put at the start of data, or 0 if there is none.
func BOMLen(data []byte) int {
	const mark = "\ufeff"
	if len(data) >= len(mark) && string(data[:len(mark)]) == mark {
		return len(mark)
	}
	return 0
}

// step is one element of a path: a raw field name or an array index.
type step struct {
	name []byte
	item int
}

// Path returns the path of the value at an offset, such as actions[3].seat, or
// "" for the root. For a missing field, pass its name and the offset of the
// object's end. The document may be malformed after the offset.
func Path(data []byte, at int, missing string) string {
	s := Scanner{Data: data, At: BOMLen(data)}
	var path []step
	for due := true; due || len(path) > 0; {
		s.Space()
		if at <= s.At {
			if !due { // between two fields or items
				path = path[:len(path)-1]
			}
			return pathText(path, "")
		}
		depth := s.depth
		// inValue is true if this step scans a value without opening a container. An error then belongs to the last
		// element of the path, and not to its parent.
		inValue := due
		if due {
			due = s.Value()
		} else {
			due = s.Next()
		}
		if s.depth > depth {
			path = append(path, step{item: -1})
			inValue = false
		}
		switch last := len(path) - 1; {
		case s.Bad && inValue:
			return pathText(path, "")
		case s.Bad: // in a field name or a separator
			return pathText(path[:last], "")
		case due && s.closing() == '}':
			path[last].name = s.Name()
		case due:
			path[last].item++
		case s.depth < depth:
			path = path[:last]
		}
		if at < s.At {
			return pathText(path, "")
		}
		if !due && at == s.At && missing != "" {
			return pathText(path, missing)
		}
	}
	return ""
}

// maxPathLength is the approximate length at which paths are truncated.
const maxPathLength = 200

func pathText(path []step, missing string) string {
	var text []byte
	for _, step := range path {
		if len(text) > maxPathLength {
			return string(text)
		}
		if step.name == nil {
			text = append(strconv.AppendInt(append(text, '['), int64(step.item), 10), ']')
			continue
		}
		name, _ := Text(step.name)
		text = appendName(text, name)
	}
	if missing != "" {
		text = appendName(text, missing)
	}
	return string(text)
}

// appendName appends a field name to a path. Unusual names are quoted so that
// they cannot inject path syntax or terminal escapes.
func appendName(dst []byte, name string) []byte {
	if len(dst) > 0 {
		dst = append(dst, '.')
	}
	const letters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_"
	if name != "" && len(name) <= 64 && strings.Trim(name, letters) == "" {
		return append(dst, name...)
	}
	return strconv.AppendQuote(dst, name[:min(len(name), 64)])
}
