package match

import (
	"slices"
	"sync"
	"sync/atomic"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/game"
)

// history is the content of a record.
type history[S, A any] struct {
	start    S
	tags     cards.Tags
	actions  []A
	comments cards.Comments
}

// prefix returns the first n actions with their comments. The termination remains only if all actions do.
func (h history[S, A]) prefix(n int) history[S, A] {
	n = max(n, 0)
	if n < len(h.actions) {
		h.actions, h.tags.Termination = h.actions[:n], cards.Termination{}
		h.comments = slices.DeleteFunc(slices.Clone(h.comments), func(c cards.Comment) bool { return c.Action >= n })
	}
	return h
}

// match implements Match for concrete types. It does not embed its typedGame, because the linker would then keep a second
// copy of typedGame's methods.
//
// A Host stores every observation for every seat and is many times larger than its record, so it is built on first use.
type match[S game.State[S, V, A, E], V view[A], A action, E game.Event[O], O Document] struct {
	game    *typedGame[S, V, A, E, O]
	prelude []O  // see preludeOf
	undone  bool // Undo has raised the counters, so a record must keep them

	loaded      func() history[S, A]             // a function, so that fmt cannot print the hidden cards
	last        *game.Host[S, V, A, E, O]        // the final position and tags of loaded, without the history
	host        func() *game.Host[S, V, A, E, O] // returns the Host with the whole history, which the first call builds
	hostIfBuilt func() *game.Host[S, V, A, E, O] // returns the same Host if it has been built, or nil; once built, it supersedes loaded and last
}

// load returns the match after the valid prefix of h, and the error that ends the prefix, if any.
func (g *typedGame[S, V, A, E, O]) load(h history[S, A]) (*match[S, V, A, E, O], error) {
	state, numLegal, err := game.Replay(h.start, h.actions, cards.Termination{}, nil)
	h = h.prefix(numLegal)
	last, terminationErr := game.Load(state, g.Players(h.start), nil, h.tags, nil)
	h.tags = last.Tags()
	if err == nil {
		err = terminationErr
	}
	var hostIfBuilt atomic.Pointer[game.Host[S, V, A, E, O]]
	return &match[S, V, A, E, O]{
		game: g, prelude: preludeOf[O](h.start.View(cards.Spectator)), loaded: func() history[S, A] { return h }, last: last,
		hostIfBuilt: hostIfBuilt.Load,
		host: sync.OnceValue(func() *game.Host[S, V, A, E, O] {
			host, _ := game.Load(h.start, last.Players(), h.actions, h.tags, h.comments) // checked above
			hostIfBuilt.Store(host)
			return host
		}),
	}, err
}

// current returns a Host for reading the position and the tags only.
func (m *match[S, V, A, E, O]) current() *game.Host[S, V, A, E, O] {
	if host := m.hostIfBuilt(); host != nil {
		return host
	}
	return m.last
}

// history returns the match so far. The caller must not modify its slices.
func (m *match[S, V, A, E, O]) history() history[S, A] {
	if host := m.hostIfBuilt(); host != nil {
		return history[S, A]{host.Start(), host.Tags(), host.Actions(), host.Comments()}
	}
	return m.loaded()
}
