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

// body is the JSON object that a request has. Its members are asked for by name; end tells all faults at once.
type body struct {
	members map[string]json.RawMessage
	faults  []string
}

// read reads the body of a request.
func read(r *http.Request) (*body, error) {
	data, err := io.ReadAll(r.Body)
	var long *http.MaxBytesError
	switch {
	case errors.As(err, &long):
		return nil, fmt.Errorf("%w: body too large (limit %d bytes)", errRequest, long.Limit)
	case err != nil:
		return nil, fmt.Errorf("%w: incomplete body", errRequest)
	}
	b := &body{}
	if err := wire.Document(data).Err(); err != nil {
		return nil, fmt.Errorf("%w: %v", errRequest, wire.Locate(err, data))
	}
	if json.Unmarshal(bytes.TrimPrefix(data, []byte("\ufeff")), &b.members) != nil {
		return nil, errRequest
	}
	return b, nil
}

func (b *body) fault(name, what string) { b.faults = append(b.faults, name+": "+what) }

// value returns a member, nil if it is left out or null. Programs in Go may write it with a capital.
func (b *body) value(name string) (value json.RawMessage) {
	for _, other := range slices.Sorted(maps.Keys(b.members)) {
		if !strings.EqualFold(other, name) {
			continue
		}
		if value != nil {
			b.fault(name, "duplicate field")
		}
		value = b.members[other]
		delete(b.members, other)
	}
	if string(value) == "null" {
		return nil
	}
	return value
}

// needed returns a member that has to be there.
func (b *body) needed(name string) json.RawMessage {
	value := b.value(name)
	if value == nil {
		b.fault(name, "missing field")
	}
	return value
}

func (b *body) text(name string) (text string) {
	if value := b.value(name); value != nil && json.Unmarshal(value, &text) != nil {
		b.fault(name, "expected a string")
	}
	return text
}

func (b *body) yes(name string) (yes bool) {
	if value := b.value(name); value != nil && json.Unmarshal(value, &yes) != nil {
		b.fault(name, "expected true or false")
	}
	return yes
}

// most is the greatest number that all programs read alike.
const most = 1 << 53

// whole reads a whole number, however it is written: 1.0 is 1.
func (b *body) whole(name string, value json.RawMessage, low, high int) int {
	if value == nil {
		return 0
	}
	n, err := strconv.ParseFloat(string(value), 64)
	switch {
	case err == nil && n == math.Trunc(n) && n >= float64(low) && n <= float64(high):
		return int(n)
	case high == most:
		b.fault(name, "expected an integer")
	default:
		b.fault(name, fmt.Sprintf("expected an integer from %d to %d", low, high))
	}
	return 0
}

// name checks the name of a player: text of which something shows, and that does not change how the text around it is shown.
func (b *body) name(text string) string {
	text = strings.TrimSpace(text)
	if utf8.RuneCountInString(text) > table.LongestName || table.Alike(text) == "" || strings.ContainsFunc(text, func(c rune) bool {
		return unicode.IsControl(c) || unicode.Is(unicode.Bidi_Control, c) || c == utf8.RuneError
	}) {
		b.fault("name", fmt.Sprintf("expected 1 to %d visible characters", table.LongestName))
	}
	return text
}

// named returns an error of the engine about a document that is a member. Where nothing within it is at fault, the member is.
func named(member string, err error) error {
	var fault *cards.ParseError
	if !errors.As(err, &fault) || fault.Member != "" {
		return err
	}
	whole := *fault
	whole.Member = member
	return &whole
}

// end returns all faults, such as members that nobody has asked for.
func (b *body) end() error {
	for _, name := range slices.Sorted(maps.Keys(b.members)) {
		b.fault(strconv.QuoteToGraphic(name), "unknown field")
	}
	if len(b.faults) == 0 {
		return nil
	}
	return fmt.Errorf("%w: %s", errRequest, strings.Join(b.faults, "; "))
}
