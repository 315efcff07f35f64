// Package fast is the fast path from the JavaScript and Python reducers to the rules. It serves valid requests only.
// For any other, the binding repeats the request through package border, which has the error messages.
//
// The package keeps no state. A binding holds each [State] as opaque bytes, which avoids parsing its notation. Actions and
// common events are passed as 32-bit codes. A binding does not construct their JSON: it requests it once per code, and then
// copies the cached document.
//
// This protocol is private to the bindings of one build, and may change at any time.
package fast

import (
	"slices"
	"sync"
	"unsafe"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/examples/embed/internal/seed"
)

// State holds the memory of a game's State, which contains no pointers.
type State [12]uint64

// Buffer carries the text of a request, and then its result.
type Buffer struct {
	State    State  // State and Pending are set by Load, Apply and Deal
	Pending  uint32 // a bit for each seat that may act, or Chance
	Position uint32 // after Apply and Deal: the length of the notation, at the start of Text
	Action   uint32 // after ApplyText: the action's code, or 0 if it has none
	JSON     uint32 // the length of the document that follows the notation
	Count    uint32 // the number of valid entries in Codes
	_        uint32
	Codes    [200]uint32 // the codes of the legal actions or the events
	Text     [1 << 15]byte
}

// Chance is the value of Buffer.Pending while a deal is due.
const Chance = 1 << 8

// The operations of [Game.Call].
const (
	Load      = iota // the text is a position
	Legal            // arg is a seat
	Distinct         // arg is a seat
	Apply            // arg is the code of an action
	ApplyText        // the text is an action; the document is the list of events
	Deal             // the text is a seed; the document has the events and the actions
	View             // arg is a seat
	Result           // there is no document until the match is over

	// Verbose makes Legal, Distinct and Apply also write the documents for their codes. Apply always does so if an event has
	// no code, which it reports as code 0.
	Verbose = 1 << 4
)

// Game serves the requests for one game.
type Game interface {
	// Call performs an operation on a state, and reports whether the request was valid. For an operation that takes a
	// text, arg is its length in b.Text.
	Call(op uint32, arg int32, s *State, b *Buffer) bool
	// View returns the view of a seat, or nil if there is no such seat.
	View(s *State, seat int32) any
}

type document interface{ MarshalJSON() ([]byte, error) }

type state[S, A, E any] interface {
	AppendApply([]E, A) (S, []E, error)
	AppendLegal([]A, cards.Seat) []A
	AppendNotation([]byte) []byte
	Pending() cards.Seats
}

// game implements Game. The codes need not be decoded, but different actions or events must have different codes.
type game[S state[S, A, E], A document, E any] struct {
	parseState  func(string) (S, error)
	parseAction func([]byte) (A, error)
	players     func(*S) int
	distinct    func(S, []A, cards.Seat) []A
	deal        func(*S, seed.Key) []A
	view        func(*S, cards.Seat) document
	result      func(*S) (document, bool)
	observe     func(*E, cards.Seat) document
	seesMore    func(*E, cards.Seat) bool // whether the seat sees more than a spectator
	actionCode  func(A) uint32            // for a legal action; the low three bits are the seat; 0 for a deal
	eventCode   func(*E) uint32

	scratch sync.Pool // holds *lists, which are pooled because slices passed to the functions above escape to the heap
}

type lists[A, E any] struct {
	actions []A
	events  []E
}

func (g *game[S, A, E]) Call(op uint32, arg int32, from *State, b *Buffer) bool {
	// A panic would end the WebAssembly instance or the Python process. The fallback to package border reports it.
	defer func() { _ = recover() }()
	l, ok := g.scratch.Get().(*lists[A, E])
	if !ok {
		l = new(lists[A, E])
	}
	b.Position = 0
	b.JSON = 0
	b.Count = 0
	l.actions, l.events = l.actions[:0], l.events[:0]
	ok = g.call(op&^Verbose, op&Verbose != 0, arg, (*S)(unsafe.Pointer(from)), b, l)
	g.scratch.Put(l)
	return ok
}

func (g *game[S, A, E]) View(from *State, seat int32) any {
	if s := (*S)(unsafe.Pointer(from)); g.hasViewpoint(s, seat) {
		return g.view(s, cards.Seat(seat))
	}
	return nil
}

func (g *game[S, A, E]) hasViewpoint(s *S, seat int32) bool {
	return seat >= int32(cards.Spectator) && int(seat) < g.players(s)
}

func (g *game[S, A, E]) call(op uint32, verbose bool, arg int32, s *S, b *Buffer, l *lists[A, E]) bool {
	var err error
	next, seat := (*S)(unsafe.Pointer(&b.State)), cards.Seat(arg)
	switch op {
	case Legal, Distinct, View:
		if !g.hasViewpoint(s, arg) {
			return false
		}
	case Load, ApplyText, Deal:
		if uint(arg) > uint(len(b.Text)) {
			return false
		}
	}
	switch op {
	case Load:
		*next, err = g.parseState(string(b.Text[:arg]))
		b.Pending = pendingOf((*next).Pending())
		return err == nil
	case Legal, Distinct:
		if op == Legal {
			l.actions = (*s).AppendLegal(l.actions, seat)
		} else {
			l.actions = g.distinct(*s, l.actions, seat)
		}
		for i, a := range l.actions {
			b.Codes[i] = g.actionCode(a)
		}
		b.Count = uint32(len(l.actions))
		return !verbose || b.write(g.appendActions(b.rest(), l.actions))
	case Apply:
		// Looking the code up among the legal actions needs no decoder, and rejects everything else.
		l.actions = (*s).AppendLegal(l.actions, cards.Seat(arg&7))
		for i, a := range l.actions {
			if g.actionCode(a) == uint32(arg) {
				if !g.apply(s, l.actions[i:i+1], b, l) {
					return false
				}
				needsJSON := verbose || slices.Contains(b.Codes[:b.Count], 0)
				return !needsJSON || b.write(g.appendEvents(b.rest(), s, l.events))
			}
		}
	case ApplyText:
		a, err := g.parseAction(b.Text[:arg])
		l.actions = append(l.actions, a)
		if err != nil || !g.apply(s, l.actions, b, l) {
			return false
		}
		b.Action = g.actionCode(a)
		return b.write(g.appendEvents(b.rest(), s, l.events))
	case Deal:
		deals := g.deal(s, seed.Of(string(b.Text[:arg])))
		if !g.apply(s, deals, b, l) {
			return false
		}
		text := g.appendEvents(append(b.rest(), `{"events":`...), s, l.events)
		return b.write(append(g.appendActions(append(text, `,"actions":`...), deals), '}'))
	case View:
		return b.write(appendJSON(b.rest(), g.view(s, seat)))
	case Result:
		result, over := g.result(s)
		return !over || b.write(appendJSON(b.rest(), result))
	}
	return false
}

// apply applies actions, and writes the new state and the codes of the events.
func (g *game[S, A, E]) apply(s *S, actions []A, b *Buffer, l *lists[A, E]) bool {
	next := (*S)(unsafe.Pointer(&b.State))
	*next = *s
	for _, a := range actions {
		var err error
		if *next, l.events, err = (*next).AppendApply(l.events, a); err != nil {
			return false
		}
	}
	for i := range l.events {
		b.Codes[i] = g.eventCode(&l.events[i])
	}
	b.Count, b.Pending = uint32(len(l.events)), pendingOf((*next).Pending())
	b.Position = uint32(len((*next).AppendNotation(b.Text[:0])))
	return true
}

func pendingOf(seats cards.Seats) uint32 {
	if seats.Has(cards.Chance) {
		return Chance
	}
	return uint32(seats)
}

func (g *game[S, A, E]) appendActions(dst []byte, actions []A) []byte {
	dst = append(dst, '[')
	for _, a := range actions {
		dst = append(appendJSON(dst, a), ',')
	}
	return closeList(dst)
}

// appendEvents writes each event as the spectator's observation, plus those of the seats that see more.
func (g *game[S, A, E]) appendEvents(dst []byte, s *S, events []E) []byte {
	dst = append(dst, '[')
	for i := range events {
		dst = append(appendJSON(append(dst, `{"public":`...), g.observe(&events[i], cards.Spectator)), `,"private":[`...)
		for seat := range cards.Seat(g.players(s)) {
			if g.seesMore(&events[i], seat) {
				dst = append(append(append(dst, `{"seat":`...), '0'+byte(seat)), `,"observation":`...)
				dst = append(appendJSON(dst, g.observe(&events[i], seat)), "},"...)
			}
		}
		dst = append(closeList(dst), "},"...)
	}
	return closeList(dst)
}

// closeList ends a JSON array in which every element is followed by a comma.
func closeList(dst []byte) []byte {
	if dst[len(dst)-1] == ',' {
		dst = dst[:len(dst)-1]
	}
	return append(dst, ']')
}

func appendJSON(dst []byte, d document) []byte {
	text, _ := d.MarshalJSON() // the documents of a valid state always encode
	return append(dst, text...)
}

// rest returns the empty part of Text after the notation.
func (b *Buffer) rest() []byte { return b.Text[b.Position:b.Position] }

// write records a document that was appended to rest, and reports whether it fits in Text.
func (b *Buffer) write(text []byte) bool {
	b.JSON = uint32(len(text))
	return len(text) <= len(b.Text)-int(b.Position)
}
