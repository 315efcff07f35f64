package match

import (
	"slices"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/president"
)

func (m *match[S, V, A, E, O]) Record() Record {
	if m.kind.Write == nil {
		return nil
	}
	h, tags := m.history(), m.Tags()
	tags.Finished = m.Pending() == 0 && !m.terminated()
	r := m.kind.Write(h.start, tags, slices.Clone(h.actions))
	if m.kind.lost != nil {
		if lost := m.kind.lost(r, h); lost != "" {
			return lossyRecord{cannotStore(lost)}
		}
	}
	if len(h.comments) > 0 {
		return m.kind.annotate(r, slices.Clone(h.comments))
	}
	return r
}

func (m *match[S, V, A, E, O]) Comments() cards.Comments {
	return append(cards.Comments(nil), m.history().comments...)
}

func (m *match[S, V, A, E, O]) SetComment(action int, text string) error {
	if k := m.kind; text != "" && k.Write != nil && k.annotate(k.Write(m.loaded().start, cards.Tags{}, nil), nil) == nil {
		return cannotStore("comments")
	}
	return m.host().SetComment(action, text)
}

func cannotStore(part string) error {
	return &strangeGame{"match: this game's records cannot store " + part}
}

// lostDefined reads a record back and names the part of h that it lacks, if any. The counters of a restored match
// are optional: a format that predates them still stores the same match.
func (k *kind[S, V, A, E, O]) lostDefined(r Record, h history[S, A]) string {
	if r == nil || k.Read == nil {
		return ""
	}
	text, err := r.MarshalText()
	if err != nil {
		return "" // the caller gets the same error
	}
	switch start, tags, _, err := k.Read(text); {
	case err != nil:
		return "" // such a record does not load as a different match
	case k.Positions != nil && k.Positions.Notation(start) != k.Positions.Notation(h.start):
		return "a start position"
	case tags.Termination != h.tags.Termination:
		return "a termination"
	}
	return ""
}

// lossyRecord replaces a record that would load as a different match.
type lossyRecord struct{ err error }

func (r lossyRecord) Notation() string             { return r.err.Error() }
func (r lossyRecord) MarshalText() ([]byte, error) { return nil, r.err }
func (r lossyRecord) MarshalJSON() ([]byte, error) { return nil, r.err }

// Definition's Read and Write do not carry comments. The next two functions switch on the record's type instead, so a
// variant that reuses the records of a built-in game keeps its comments.

// readDefined is the readAll function of a game made by Define.
func (k *kind[S, V, A, E, O]) readDefined(record []byte) (h history[S, A], err error) {
	if h.start, h.tags, h.actions, err = k.Read(record); err != nil || k.Write == nil {
		return h, err
	}
	// A parse error means that Read accepts a further format, which has no comments.
	var ignored bool // the record has a start position, which Read or Write drops
	switch written := k.Write(h.start, cards.Tags{}, nil).(type) {
	case core7.Record:
		base, _ := parse(record, core7.ParseRecord)
		initial, _ := core7.New(base.Rules)
		h.comments, ignored = base.Comments, written.Start.IsZero() && !base.Start.IsZero() && base.Start != initial
	case president.Record:
		base, _ := parse(record, president.ParseRecord)
		initial, _ := president.New(base.Rules)
		h.comments, ignored = base.Comments, written.Start.IsZero() && !base.Start.IsZero() && base.Start != initial
	}
	if ignored {
		return h, cannotStore("a start position")
	}
	return h, h.comments.Validate(len(h.actions))
}

// annotateDefined is the annotate function of a game made by Define.
func annotateDefined(r Record, comments cards.Comments) Record {
	switch r.(type) {
	case core7.Record:
		return annotateCore7(r, comments)
	case president.Record:
		return annotatePresident(r, comments)
	}
	return nil
}
