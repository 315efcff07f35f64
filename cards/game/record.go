package game

// This file has the parts of a Host that a record saves and restores.

import (
	"cmp"
	"errors"
	"slices"

	"github.com/cardverse/rules/cards"
)

// Resume creates a Host at start and replays actions. If one is illegal, it
// returns the Host as it was before that action and the error from
// [Host.Apply].
func Resume[S State[S, V, A, E], V View[A], A Action, E Event[O], O any](start S, players int, actions []A) (*Host[S, V, A, E, O], error) {
	return Load(start, players, actions, cards.Tags{}, nil)
}

// Load is [Resume] for a whole record: it also restores the tags, with their
// counters and termination, and the comments. After an error the Host is not
// terminated and has only the comments of the actions applied.
func Load[S State[S, V, A, E], V View[A], A Action, E Event[O], O any](
	start S, players int, actions []A, tags cards.Tags, comments cards.Comments,
) (*Host[S, V, A, E, O], error) {
	h := NewHost(start, players)
	h.SetTags(tags)
	h.CountFrom(tags.Prior.Observed, tags.Prior.Made)
	m := h.match()

	// Collecting all events first lets observe allocate each seat's observations once.
	events := make([]E, 0, len(actions)*3/2+1)
	m.actions, m.observedBefore = slices.Grow(m.actions, len(actions)), slices.Grow(m.observedBefore, len(actions))
	var err error
	for _, a := range actions {
		seen := len(events)
		if events, err = appendApply(&m.state, events, a); err != nil {
			break
		}
		m.recordAction(a, seen)
	}
	m.observe(events)
	if len(m.actions) == 0 {
		m.actions, m.observedBefore = nil, nil
	}

	legal := len(m.actions)
	applied := slices.DeleteFunc(slices.Clone(comments), func(c cards.Comment) bool { return c.Action >= legal })
	if applied.Validate(legal) == nil {
		m.comments = applied
		for _, c := range applied {
			m.commentSize += len(c.Text)
		}
	}
	if err == nil {
		err = comments.Validate(legal)
	}
	if err == nil && tags.Termination != (cards.Termination{}) {
		err = h.Terminate(tags.Termination)
	}
	return h, err
}

// Start returns the position at which the Host's history begins, including
// hidden cards.
func (h *Host[S, V, A, E, O]) Start() S { return h.match().start }

// SetTags sets the match's metadata, such as player names. The game's RecordOf
// function saves the tags and Record.Host restores them. Finished, Termination
// and Prior are ignored, because they follow from the match. Tags that fail
// [cards.Tags.Validate] make the record fail to encode.
func (h *Host[S, V, A, E, O]) SetTags(t cards.Tags) {
	t.Finished = false
	h.match().tags = t.Clone()
}

// Tags returns a copy of the tags set by [Host.SetTags], with the Termination
// set by [Host.Terminate] and the Prior counters set by [Host.CountFrom]
// or [Host.Undo].
func (h *Host[S, V, A, E, O]) Tags() cards.Tags {
	m := h.match()
	t := m.tags
	t.Termination, t.Prior = m.termination, cards.Counters{}
	if m.prior.Observed > 0 || slices.ContainsFunc(m.prior.Made, func(n int) bool { return n > 0 }) {
		t.Prior = m.prior
	}
	return t.Clone()
}

var errCause = errors.New("game: a termination needs a cause")

// Terminate stops the match. Afterward [Host.Pending] is empty and new actions
// fail with [ErrEnded]. Repeating the same termination succeeds and changes
// nothing; any other termination of an ended match returns ErrEnded.
//
// With [cards.EndedEarly] the game computes its regular result and every seat
// observes the end; this fails unless the game allows it in this position. The
// other causes leave the State and the views as they are; clients learn of them
// from [Host.Update].
func (h *Host[S, V, A, E, O]) Terminate(t cards.Termination) error {
	m := h.match()
	switch err := (cards.Tags{Termination: t}).Validate(h.Players()); {
	case t.Cause == "":
		return errCause
	case err != nil:
		return err
	case t == m.termination:
		return nil
	case m.terminated():
		return ErrEnded
	}
	state, events, err := terminate(m.state, t.Cause)
	if err != nil {
		return err
	}
	m.state, m.termination = state, t
	m.observe(events)
	return nil
}

func (m *match[S, V, A, E, O]) terminated() bool { return m.termination.Cause != "" }

// SetComment sets the comment on the action with the given index in
// [Host.Actions]. Empty text removes it. If the result would fail
// [cards.Comments.Validate], it returns that error and changes nothing.
func (h *Host[S, V, A, E, O]) SetComment(action int, text string) error {
	m, comment := h.match(), cards.Comment{Action: action, Text: text}
	i, found := slices.BinarySearchFunc(m.comments, action, func(c cards.Comment, action int) int { return cmp.Compare(c.Action, action) })
	end := i
	size := m.commentSize + len(text)
	replacement := cards.Comments{comment}
	if found {
		end, size = i+1, size-len(m.comments[i].Text)
	}
	if text == "" {
		replacement = nil
	}
	// The other comments are valid, so they are checked again only if the total size is exceeded.
	if size > cards.MaxTextBytes {
		return slices.Replace(h.Comments(), i, end, replacement...).Validate(len(m.actions))
	}
	if err := replacement.Validate(len(m.actions)); err != nil {
		return err
	}
	m.comments, m.commentSize = slices.Replace(m.comments, i, end, replacement...), size
	return nil
}

// Comments returns a copy of the comments, which may name hidden cards.
func (h *Host[S, V, A, E, O]) Comments() cards.Comments {
	return append(cards.Comments(nil), h.match().comments...)
}
