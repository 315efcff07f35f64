package gametest

import (
	"errors"
	"fmt"
	"runtime"
	"runtime/debug"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/cardverse/rules/cards"
)

// ErrSkipSubtree is returned by the visit function of [Walk] to skip the nodes below the current one. Walk itself never
// returns it.
var ErrSkipSubtree = errors.New("gametest: skip this subtree")

// WalkError reports the node at which a [Walk] failed.
type WalkError[A any] struct {
	Path []A   // the actions that lead from the starting state to the node
	Err  error // the cause
}

// Error returns the path and the cause. The path may reveal hidden cards.
func (e *WalkError[A]) Error() string {
	if e == nil {
		return "<nil>"
	}
	return fmt.Sprintf("after actions %v: %v", e.Path, e.Err)
}

// Unwrap returns the cause.
func (e *WalkError[A]) Unwrap() error {
	if e == nil {
		return nil
	}
	return e.Err
}

// Walk calls visit for every node of the game tree rooted at start, including start, and returns the number of nodes
// visited. A node is a sequence of legal actions, so a state that several paths reach is visited once for each. When
// several seats may act, only the lowest one does. Actions of the chance seat are not listed, so from a state that needs a
// deal, Walk visits only start and succeeds. A nil visit only counts the nodes.
//
// Walk calls visit concurrently from up to GOMAXPROCS goroutines, always for a parent before its children. The path
// contains the actions from start to s; visit must not modify it or keep it after returning.
//
// If visit returns [ErrSkipSubtree], Walk skips the node's descendants. If visit returns another error or panics, or if
// the game rejects an action that it listed as legal, Walk returns 0 and a *[WalkError]. When several nodes fail, the
// one reported does not depend on scheduling or on GOMAXPROCS.
func Walk[S interface {
	Pending() cards.Seats
	AppendLegal(dst []A, seat cards.Seat) []A
	Next(A) (S, error)
}, A any](start S, visit func(s S, path []A) error) (nodes uint64, err error) {
	if visit == nil {
		visit = func(S, []A) error { return nil }
	}
	// Visit one level at a time until there are enough subtrees to keep all workers busy.
	const enough = 1024
	for level := []subtree[S, A]{{state: start}}; len(level) > 0; {
		walkLevel(level, visit, len(level) < enough)
		var next []subtree[S, A]
		for _, tree := range level {
			if tree.err != nil {
				return 0, tree.err
			}
			nodes += tree.nodes
			next = append(next, tree.children...)
		}
		level = next
	}
	return nodes, nil
}

type walkable[S, A any] interface {
	Pending() cards.Seats
	AppendLegal([]A, cards.Seat) []A
	Next(A) (S, error)
}

// subtree is a unit of work and its result.
type subtree[S, A any] struct {
	state S
	path  []A

	nodes    uint64
	children []subtree[S, A] // left for the next level
	err      error
}

// walkLevel walks subtrees in parallel, or only their roots if split is true. A failure cancels the later subtrees but
// not the earlier ones, which makes the first failure deterministic.
func walkLevel[S walkable[S, A], A any](level []subtree[S, A], visit func(S, []A) error, split bool) {
	canceled := make([]atomic.Bool, len(level))
	var taken atomic.Int64
	var workers sync.WaitGroup
	for range min(runtime.GOMAXPROCS(0), len(level)) {
		workers.Go(func() {
			// The buffers are large enough that workers do not write to the same cache line.
			w := walker[S, A]{visit: visit, split: split, path: make([]A, 0, 64), legal: make([]A, 0, 64)}
			for i := int(taken.Add(1)) - 1; i < len(level); i = int(taken.Add(1)) - 1 {
				w.run(&level[i], canceled[i:])
			}
		})
	}
	workers.Wait()
}

// walker is the state of one worker.
type walker[S walkable[S, A], A any] struct {
	visit    func(S, []A) error
	split    bool
	canceled func() bool
	path     []A // leads to the current node, or to the failing one after a failure
	legal    []A // a stack of the legal actions of each node on the path
	nodes    uint64
	children []subtree[S, A]
}

var errGoexit = errors.New("visit called runtime.Goexit, as t.Fatal does; return an error instead")

// run walks one subtree and stores the result in it. canceled holds its flag, followed by those of the later subtrees.
func (w *walker[S, A]) run(tree *subtree[S, A], canceled []atomic.Bool) {
	w.path = append(w.path[:0], tree.path...)
	w.nodes = 0
	w.children = nil
	w.canceled = canceled[0].Load
	err := errGoexit
	defer func() {
		if p := recover(); p != nil {
			err = fmt.Errorf("panic: %v\n%s", p, debug.Stack())
		}
		tree.nodes, tree.children = w.nodes, w.children
		if err != nil {
			tree.err = &WalkError[A]{slices.Clone(w.path), err}
			for i := range canceled {
				canceled[i].Store(true)
			}
		}
	}()
	err = w.walk(tree.state)
}

func (w *walker[S, A]) walk(s S) error {
	if w.canceled() {
		return nil
	}
	w.nodes++
	if err := w.visit(s, slices.Clip(w.path)); err != nil {
		if errors.Is(err, ErrSkipSubtree) {
			return nil
		}
		return err
	}
	pending := s.Pending()
	if pending == 0 {
		return nil
	}
	base := len(w.legal)
	w.legal = s.AppendLegal(w.legal, pending.First())
	for _, a := range w.legal[base:] {
		w.path = append(w.path, a)
		next, err := s.Next(a)
		if err != nil {
			return fmt.Errorf("the last action is listed as legal but was rejected: %w", err)
		}
		if w.split {
			w.children = append(w.children, subtree[S, A]{state: next, path: slices.Clone(w.path)})
		} else if err := w.walk(next); err != nil {
			return err
		}
		w.path = w.path[:len(w.path)-1]
	}
	w.legal = w.legal[:base]
	return nil
}
