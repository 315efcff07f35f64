package train

import (
	"strings"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/notation"
)

// history is the compact form of a match, from which the record is rebuilt on demand.
type history struct {
	actions    []uint8     // action numbers
	deals      []cards.Set // the dealt hands, in order
	loadedFrom string      // the record or position that the match was loaded from, if any
}

// actionBuffer buffers the latest actions of a history. It is stored in the table for cache locality.
type actionBuffer struct {
	length  uint8
	actions [100]uint8
}

// add appends an action number, and flushes the buffer when it is full.
func (b *actionBuffer) add(n int, h *histories) {
	b.actions[b.length] = uint8(n)
	b.length++
	if int(b.length) == len(b.actions) {
		b.flush(h)
	}
}

// flush moves the buffered actions to the current history.
func (b *actionBuffer) flush(h *histories) {
	h.current.actions = append(h.current.actions, b.actions[:b.length]...)
	b.length = 0
}

// histories holds the histories of the current and previous matches.
type histories struct {
	current, previous history
	hasPrevious       bool
	noReuse           bool // a step may be rolled back, so buffers are not reused
}

// begin starts a new history. The current one becomes the previous one unless discard is set.
func (h *histories) begin(discard, first bool) {
	if !discard {
		h.current, h.previous = h.previous, h.current
		h.hasPrevious = !first
	}
	h.current = history{actions: h.current.actions[:0], deals: h.current.deals[:0]}
	if h.noReuse {
		h.current = history{}
	}
}

// complete returns the current or previous history, if it reaches back to the start of the match.
func (h *histories) complete(last bool) (*history, error) {
	selected := &h.current
	if last {
		selected = &h.previous
	}
	startsAtPosition := selected.loadedFrom != "" && !isRecord(selected.loadedFrom)
	if startsAtPosition || (last && !h.hasPrevious) {
		return nil, ErrNoRecord
	}
	return selected, nil
}

// isRecord reports whether text is a record rather than a one-line position.
func isRecord(text string) bool { return strings.HasPrefix(text[notation.Skip(text, 0):], "[") }
