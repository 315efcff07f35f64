package api

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"math"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/wire"
	"github.com/cardverse/rules/examples/server/table"
)

// body is a request's JSON object. Its accessors consume fields and collect problems, which err reports together.
type body struct {
	fields   map[string]json.RawMessage
	problems []string
}

// readBody parses the body of a request.
func readBody(r *http.Request) (*body, error) {
	data, err := io.ReadAll(r.Body)
	var tooLarge *http.MaxBytesError
	switch {
	case errors.As(err, &tooLarge):
		return nil, fmt.Errorf("%w: body too large (limit %d bytes)", errRequest, tooLarge.Limit)
	case err != nil:
		return nil, fmt.Errorf("%w: incomplete body", errRequest)
	}
	b := &body{}
	if err := wire.Document(data).Err(); err != nil {
		return nil, fmt.Errorf("%w: %v", errRequest, wire.Locate(err, data))
	}
	if json.Unmarshal(bytes.TrimPrefix(data, []byte("\ufeff")), &b.fields) != nil {
		return nil, errRequest
	}
	return b, nil
}

func (b *body) reject(name, problem string) { b.problems = append(b.problems, name+": "+problem) }

// value returns a field, or nil if it is absent or null. Names are case-insensitive, because Go clients without struct
// tags capitalize them.
func (b *body) value(name string) (value json.RawMessage) {
	for _, key := range slices.Sorted(maps.Keys(b.fields)) {
		if !strings.EqualFold(key, name) {
			continue
		}
		if value != nil {
			b.reject(name, "duplicate field")
		}
		value = b.fields[key]
		delete(b.fields, key)
	}
	if string(value) == "null" {
		return nil
	}
	return value
}

// required is like value, but rejects an absent field.
func (b *body) required(name string) json.RawMessage {
	value := b.value(name)
	if value == nil {
		b.reject(name, "missing field")
	}
	return value
}

func (b *body) string(name string) (text string) {
	if value := b.value(name); value != nil && json.Unmarshal(value, &text) != nil {
		b.reject(name, "expected a string")
	}
	return text
}

func (b *body) bool(name string) (set bool) {
	if value := b.value(name); value != nil && json.Unmarshal(value, &set) != nil {
		b.reject(name, "expected true or false")
	}
	return set
}

// maxInteger bounds the integers that every JSON implementation represents exactly, and that fit in an int.
const maxInteger = min(1<<53, math.MaxInt)

// integer parses an integer in any JSON notation, such as 1.0 or 6e1.
func (b *body) integer(name string, value json.RawMessage, low, high int) int {
	if value == nil {
		return 0
	}
	n, err := strconv.ParseFloat(string(value), 64)
	switch {
	case err == nil && n == math.Trunc(n) && n >= float64(low) && n <= float64(high):
		return int(n)
	case high == maxInteger:
		b.reject(name, "expected an integer")
	default:
		b.reject(name, fmt.Sprintf("expected an integer from %d to %d", low, high))
	}
	return 0
}

// name validates a player's name. It must be visible and must not affect how the surrounding text is displayed.
func (b *body) name(text string) string {
	text = strings.TrimSpace(text)
	if utf8.RuneCountInString(text) > table.LongestName || table.Alike(text) == "" || strings.ContainsFunc(text, func(c rune) bool {
		return unicode.IsControl(c) || unicode.In(c, unicode.Bidi_Control, unicode.Zl, unicode.Zp) || c == utf8.RuneError
	}) {
		b.reject("name", fmt.Sprintf("expected 1 to %d visible characters", table.LongestName))
	}
	return text
}

// inField attributes an engine parse error to a request field, unless the error already names a nested one.
func inField(field string, err error) error {
	var parseErr *cards.ParseError
	if !errors.As(err, &parseErr) || parseErr.Member != "" {
		return err
	}
	located := *parseErr
	located.Member = field
	return &located
}

// err returns all problems as one error. Fields that were not consumed are reported as unknown.
func (b *body) err() error {
	for _, name := range slices.Sorted(maps.Keys(b.fields)) {
		b.reject(strconv.QuoteToGraphic(name), "unknown field")
	}
	if len(b.problems) == 0 {
		return nil
	}
	return fmt.Errorf("%w: %s", errRequest, strings.Join(b.problems, "; "))
}
