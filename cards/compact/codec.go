package compact

import (
	"slices"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/internal/plain"
)

// State is the part of a game's position that a [Codec] needs. The order of its legal actions must never change, and
// there must be fewer than 2^24 of them.
type State[S, A any] interface {
	Next(A) (S, error)
	Pending() cards.Seats
	AppendLegal(dst []A, seat cards.Seat) []A
}

// Action is a move. String returns it in the game's notation.
type Action interface {
	comparable
	String() string
}

// Codec describes a game to the binary form.
type Codec[S State[S, A], A Action] struct {
	Game        string   // the name that GameOf returns; see cards.ValidName
	Revisions   []string // the supported revisions of the rules; without RevisionOf, the last one is written
	ParseAction func(string) (A, error)

	// A game with a chance seat sets all three of these functions.
	Undealt func(S) (deck cards.Set, size int) // the source and size of the next hand; size is 0 if no deal is due
	Deal    func(S, cards.Set) A               // the action that deals the next hand
	Hand    func(A) cards.Set                  // the cards of a deal

	// RevisionOf, if set, returns the revision of a position's rules. A record is written with that revision, and is
	// rejected if it names another.
	RevisionOf func(S) string
}

// Append appends a record to dst. start is the position before the first action. The actions may be illegal, but the
// caller must have checked that the record can be written as text.
func (c Codec[S, A]) Append(dst []byte, h Header, start S, actions []A) []byte {
	choices, count := c.encode(start, actions)
	var illegal []string
	for _, a := range actions[count:] {
		illegal = append(illegal, a.String())
	}
	s := stream{data: append(dst, marker)}
	revision := c.revisionToWrite(start)
	s.identity(c.Game, &revision, c.Revisions)
	s.header(&h, &illegal)
	s.int(&count)
	s.data = append(s.data, choices...)
	sum := checksum(s.data[len(dst):])
	return append(s.data, sum[:]...)
}

func (c Codec[S, A]) revisionToWrite(start S) string {
	switch {
	case c.RevisionOf != nil:
		return c.RevisionOf(start)
	case len(c.Revisions) > 0:
		return c.Revisions[len(c.Revisions)-1]
	}
	return ""
}

// Parse reads what [Codec.Append] writes. It calls begin to parse the header's rules and start position. The result
// shares no memory with data, and the error is a *[cards.ParseError].
func (c Codec[S, A]) Parse(data []byte, begin func(Header) (start S, seats, maxActions int, err error)) (Header, []A, error) {
	var (
		h        Header
		revision string
		illegal  []string
	)
	s := open(data)
	s.identity(c.Game, &revision, c.Revisions)
	s.header(&h, &illegal)
	if begin == nil || c.ParseAction == nil {
		s.fail(cards.CodeMissing, "the codec needs ParseAction and a begin function")
	}
	if s.err != nil {
		return Header{}, nil, s.err
	}
	start, seats, maxActions, err := begin(h)
	if s.check(err) && c.RevisionOf != nil && revision != c.RevisionOf(start) {
		s.fail(cards.CodeVersion, plain.RevisionMismatch(revision, c.RevisionOf(start)))
	}
	count := s.number(0, maxActions-len(illegal))
	if !s.check(h.Tags.Validate(seats)) || !s.check(h.Comments.Validate(count+len(illegal))) {
		return Header{}, nil, s.err
	}
	actions, ok := c.decode(start, s.data[s.at:], count)
	if !ok {
		s.fail(cards.CodeSyntax, "the actions of the binary record are malformed")
		return Header{}, nil, s.err
	}
	for _, text := range illegal {
		a, err := c.ParseAction(text)
		if !s.check(err) {
			return Header{}, nil, s.err
		}
		actions = append(actions, a)
	}
	return h, actions, nil
}

// encode range codes the actions before the first illegal one, and returns the result and their count.
func (c Codec[S, A]) encode(state S, actions []A) (choices []byte, count int) {
	e := encoder{width: fullWidth}
	var legal []A
	for _, a := range actions {
		next, err := state.Next(a)
		if err != nil {
			break
		}
		if deck, size := c.undealt(state); size > 0 {
			e.hand(c.Hand(a), deck)
		} else {
			legal = appendLegal(legal[:0], state)
			i := slices.Index(legal, a)
			if i < 0 {
				break
			}
			e.choose(i, i+1, len(legal))
		}
		state, count = next, count+1
	}
	return e.finish(), count
}

func (c Codec[S, A]) decode(state S, choices []byte, count int) (actions []A, ok bool) {
	d := newDecoder(choices)
	actions = slices.Grow(actions, min(count, 256)) // count is untrusted
	var legal []A
	for range count {
		var a A
		if deck, size := c.undealt(state); size > 0 {
			a = c.Deal(state, d.hand(size, deck))
		} else {
			legal = appendLegal(legal[:0], state)
			if len(legal) == 0 {
				return nil, false
			}
			i := d.peek(len(legal))
			d.choose(i, i+1, len(legal))
			a = legal[i]
		}
		next, err := state.Next(a)
		if err != nil || d.invalid {
			return nil, false
		}
		state, actions = next, append(actions, a)
	}
	return actions, d.finished()
}

func (c Codec[S, A]) undealt(state S) (deck cards.Set, size int) {
	if c.Undealt == nil || c.Deal == nil || c.Hand == nil {
		return 0, 0
	}
	deck, size = c.Undealt(state)
	return deck & cards.Deck, size
}

// appendLegal lists the actions of all pending seats, so that one index also preserves the order of simultaneous moves.
func appendLegal[S State[S, A], A any](dst []A, state S) []A {
	for seat := range state.Pending().All() {
		dst = state.AppendLegal(dst, seat)
	}
	return dst
}
