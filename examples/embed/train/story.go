package train

import (
	"strings"

	"github.com/cardverse/rules/cards"
)

// story is a compact match history, from which the record is rebuilt on demand.
type story struct {
	actions []uint8     // action numbers
	deals   []cards.Set // the dealt hands, in order
	before  string      // the record or position that the match was loaded from, if any
}

// tail buffers the latest actions of a story. It is stored in the table for cache locality.
type tail struct {
	length  uint8
	actions [100]uint8
}

// add appends an action number, and flushes the buffer when it is full.
func (t *tail) add(n int, s *stories) {
	t.actions[t.length] = uint8(n)
	t.length++
	if int(t.length) == len(t.actions) {
		t.move(s)
	}
}

// move flushes the buffer to the current story.
func (t *tail) move(s *stories) {
	s.now.actions = append(s.now.actions, t.actions[:t.length]...)
	t.length = 0
}

// stories holds the histories of the current and previous matches.
type stories struct {
	now, last story
	ended     bool // last is valid
	keep      bool // a step may be rolled back, so buffers are not reused
}

// begin starts a new story. The current one becomes the previous one unless skip is set.
func (s *stories) begin(skip, first bool) {
	if !skip {
		s.now, s.last = s.last, s.now
		s.ended = !first
	}
	s.now = story{actions: s.now.actions[:0], deals: s.now.deals[:0]}
	if s.keep {
		s.now = story{}
	}
}

// of returns the current or previous story, if it reaches back to the start of the match.
func (s *stories) of(last bool) (*story, error) {
	told := &s.now
	if last {
		told = &s.last
	}
	if last && !s.ended || told.before != "" && !isRecord(told.before) {
		return nil, ErrNoRecord
	}
	return told, nil
}

// isRecord reports whether text is a record rather than a one-line position.
func isRecord(text string) bool { return strings.HasPrefix(strings.TrimSpace(text), "[") }
