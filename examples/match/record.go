package match

import (
	"slices"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/notation"
	"github.com/cardverse/rules/cards/wire"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/president"
)

func (m *match[S, V, A, E, O]) Record() Record {
	if m.game.Write == nil {
		return nil
	}
	h, tags := m.history(), m.Tags()
	tags.Finished = m.Pending() == 0 && !m.terminated()
	r := m.game.Write(h.start, tags, slices.Clone(h.actions))
	if m.game.lostPart != nil {
		if lost := m.game.lostPart(r, h, m.undone); lost != "" {
			return lossyRecord{cannotStore(lost)}
		}
	}
	if len(h.comments) > 0 {
		r = m.game.WithComments(r, slices.Clone(h.comments))
		if r == nil {
			return lossyRecord{cannotStore(commentsPart)}
		}
	}
	return r
}

func (m *match[S, V, A, E, O]) Comments() cards.Comments {
	return append(cards.Comments(nil), m.history().comments...)
}

func (m *match[S, V, A, E, O]) SetComment(action int, text string) error {
	if text != "" && m.game.Write != nil && !m.storesComments() {
		return cannotStore(commentsPart)
	}
	return m.host().SetComment(action, text)
}

// storesComments reports whether the game's records can contain comments. WithComments returns nil for any record of a
// type that cannot, so an empty one is enough to ask.
func (m *match[S, V, A, E, O]) storesComments() bool {
	empty := m.game.Write(m.loaded().start, cards.Tags{}, nil)
	return m.game.WithComments(empty, nil) != nil
}

const commentsPart = "comments without Definition.WithComments"

func cannotStore(part string) error {
	return &gameError{"match: this game's records cannot store " + part}
}

// partLostInRoundTrip reads a record back and names the part of h that it lacks, if any. Missing sequence numbers count
// only after an undo, when a delayed move could be confirmed falsely. A match that was only restored does not need them.
func (g *typedGame[S, V, A, E, O]) partLostInRoundTrip(r Record, h history[S, A], undone bool) string {
	if r == nil || g.Read == nil {
		return ""
	}
	text, err := r.MarshalText()
	if err != nil {
		return "" // the caller gets this error when it marshals the record
	}
	switch start, tags, _, err := g.Read(text); {
	case err != nil:
		return "" // an unreadable record cannot be mistaken for a different match
	case g.Positions != nil && g.Positions.Notation(start) != g.Positions.Notation(h.start):
		return "a start position"
	case tags.Termination != h.tags.Termination:
		return "a termination"
	case undone && !slices.Equal(tags.Prior.Made, h.tags.Prior.Made):
		return "the sequence numbers after an undo (Tags.Prior)"
	}
	return ""
}

// lossyRecord replaces a record that would load as a different match.
type lossyRecord struct{ err error }

func (r lossyRecord) Notation() string             { return r.err.Error() }
func (r lossyRecord) MarshalText() ([]byte, error) { return nil, r.err }
func (r lossyRecord) MarshalJSON() ([]byte, error) { return nil, r.err }

// readDefined is the readAll function of a game made by Define.
func (g *typedGame[S, V, A, E, O]) readDefined(record []byte) (h history[S, A], err error) {
	if h.start, h.tags, h.actions, err = g.Read(record); err != nil {
		return h, err
	}
	if g.Write != nil && dropsStart(record, g.Write(h.start, cards.Tags{}, nil)) {
		return h, cannotStore("a start position")
	}
	if h.comments, err = g.ReadComments(record); err != nil {
		return h, err
	}
	return h, h.comments.Validate(len(h.actions))
}

// The remaining functions serve definitions that reuse the standard formats without setting any hook for them.

// readStandardComments is the default ReadComments. A parse error means that Read accepts a format of its own, which
// has no comments as far as this package can tell.
func (g *typedGame[S, V, A, E, O]) readStandardComments(record []byte) (comments cards.Comments, _ error) {
	const unlimited = 1 << 30 // Read has checked the number of actions
	switch name := NameOf(record); {
	case name == core7Game.Name():
		h, _ := readCore7(record)
		comments = h.comments
	case name == presidentGame.Name():
		h, _ := readPresident(record)
		comments = h.comments
	case isJSON(record):
		comments = wire.Document(record).Comments(unlimited)
	default:
		start, _, _, _ := g.Read(record)
		rules := func(string) (seats, maxActions int, err error) { return g.Players(start), unlimited, nil }
		anyStart := func(string) error { return nil }
		anyAction := func(string) (struct{}, error) { return struct{}{}, nil }
		_, _, comments, _ = notation.ReadRecord(string(record), name+"/1", g.Revisions(), rules, anyStart, anyAction)
	}
	return comments, nil
}

// withBuiltInComments is the default WithComments.
func withBuiltInComments(r Record, comments cards.Comments) Record {
	if annotated := withCore7Comments(r, comments); annotated != nil {
		return annotated
	}
	return withPresidentComments(r, comments)
}

// dropsStart reports whether a record of a built-in game has a start position that written, the result of Read and
// Write, lacks.
func dropsStart(record []byte, written Record) bool {
	switch written := written.(type) {
	case core7.Record:
		h, err := readCore7(record)
		initial, _ := core7.New(h.start.Rules())
		return err == nil && written.Start.IsZero() && h.start != initial
	case president.Record:
		h, err := readPresident(record)
		initial, _ := president.New(h.start.Rules())
		return err == nil && written.Start.IsZero() && h.start != initial
	}
	return false
}
