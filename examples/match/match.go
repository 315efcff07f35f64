package match

import (
	"context"
	"slices"

	"github.com/cardverse/rules/ai/arena"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/game"
)

// Match is a match of any game. It contains every hidden card, so only trusted code should hold it. Create one with
// [NewCore7], [NewPresident], [Read] or a [Game].
//
// Concurrent reads are safe, but Step, Submit, Apply and SetTags need exclusive access. A [Look] taken earlier is
// unaffected and needs no locking.
type Match interface {
	// Game returns the game being played.
	Game() Game
	// Players returns the number of seats.
	Players() int
	// Pending returns the seats that may act now, or the chance seat, cards.Chance. It is empty once the match is over.
	Pending() cards.Seats
	// Look returns what a seat may know now. An unknown seat is a spectator.
	Look(seat cards.Seat) Look

	// Step deals if a deal is due, or else lets the lowest pending bot seat act. It reports whether it applied an action;
	// false with a nil error means that the match is over or waiting for a human. If ctx is canceled, Step applies nothing
	// and returns the context's error.
	Step(ctx context.Context, bots Bots) (acted bool, err error)
	// Submit applies a player's action. It is idempotent, so it is safe to retry. The argument made is the per-seat
	// sequence number: the value of [Look.Made] when the player chose the action. An error leaves the match unchanged; see
	// [game.Host.Submit].
	Submit(seat cards.Seat, made int, a Action) (game.Receipt, error)
	// Apply applies actions from a trusted source, such as an event log. It is atomic: on error, none is applied.
	Apply(actions ...Action) error

	// Actions returns all actions since the match was started or restored.
	Actions() []Action
	// At returns an independent copy of the match after its first n actions, to inspect or to continue differently.
	At(n int) Match
	// Tags returns the record's metadata, such as player names, and SetTags replaces it. Every seat may see the tags, so
	// never store a seed in them.
	Tags() cards.Tags
	SetTags(t cards.Tags)
	// Record returns the record so far, with the Finished tag set automatically, or nil if the game has no records.
	Record() Record

	// The remaining methods are for servers with a write-ahead log.

	// Check returns what Submit would return, without applying the action.
	Check(seat cards.Seat, made int, a Action) (game.Receipt, error)
	// After returns the Position that Apply would produce, without applying the actions. Its error gives only the reason,
	// because the action may contain hidden cards.
	After(actions ...Action) (position string, err error)
	// Deal returns the chance seat's next actions without applying them, or nil if no deal is due. Pick returns a random
	// number in [0, n).
	Deal(pick func(n int) int) []Action
	// Position returns the state as text for [Game.Restore], including every hidden card, or "" if unsupported.
	Position() string

	league(ctx context.Context, l League) (arena.Report, error)
}

// Action is an action of any game. Actions are comparable with ==.
type Action interface {
	// By returns who acts: a seat, or cards.Chance.
	By() cards.Seat
	// String returns the action in notation.
	String() string
	MarshalJSON() ([]byte, error)
}

// Record is the complete history of a match of any game, including every hidden card.
type Record interface {
	// Notation returns the record as text. MarshalText does the same, but fails if the text could not be parsed back, for
	// example because there are more names than players.
	Notation() string
	MarshalText() ([]byte, error)
	MarshalJSON() ([]byte, error)
}

// match is a match of one game. It does not embed its kind, whose methods would be linked once more.
type match[S game.State[S, V, A, E], V view[A], A action, E game.Event[O], O Document] struct {
	kind    *kind[S, V, A, E, O]
	host    *game.Host[S, V, A, E, O]
	start   S   // the state before the host's first action
	prelude []O // set by Restore; see preludeOf
}

// action is an Action that the packages of a game can work with.
type action interface {
	comparable
	Action
}

func (m *match[S, V, A, E, O]) Game() Game           { return m.kind }
func (m *match[S, V, A, E, O]) Players() int         { return m.host.Players() }
func (m *match[S, V, A, E, O]) Pending() cards.Seats { return m.host.Pending() }

func (m *match[S, V, A, E, O]) Look(seat cards.Seat) Look {
	return &look[S, V, A, E, O]{m.kind, m.host.View(seat), m.prelude, m.host.Observations(seat, 0), m.host.Observed(), m.host.Made(seat), len(m.host.Actions())}
}

func (m *match[S, V, A, E, O]) Submit(seat cards.Seat, made int, a Action) (game.Receipt, error) {
	own, ok := a.(A)
	if !ok {
		return game.Receipt{}, foreign(a)
	}
	return m.host.Submit(seat, made, own)
}

func (m *match[S, V, A, E, O]) Check(seat cards.Seat, made int, a Action) (game.Receipt, error) {
	own, ok := a.(A)
	if !ok {
		return game.Receipt{}, foreign(a)
	}
	return m.host.Check(seat, made, own)
}

func (m *match[S, V, A, E, O]) Apply(actions ...Action) error {
	list, state, err := m.try(actions)
	if err == nil {
		_, err = m.host.Apply(list...)
	} else if len(list) > 0 {
		_, _, err = state.Apply(list[len(list)-1]) // for its more detailed error
	}
	return err
}

func (m *match[S, V, A, E, O]) After(actions ...Action) (position string, err error) {
	_, state, err := m.try(actions)
	if err != nil || m.kind.Positions == nil {
		return "", err
	}
	return m.kind.Positions.Notation(state), nil
}

// try converts actions to A, up to and including the first illegal one, and returns the last state reached.
func (m *match[S, V, A, E, O]) try(actions []Action) (list []A, state S, err error) {
	state = m.host.State()
	for _, a := range actions {
		own, ok := a.(A)
		if !ok {
			return nil, state, foreign(a)
		}
		list = append(list, own)
		next, err := state.Next(own)
		if err != nil {
			return list, state, err
		}
		state = next
	}
	return list, state, nil
}

func (m *match[S, V, A, E, O]) Deal(pick func(n int) int) []Action {
	if m.kind.Definition.Deal == nil || !m.Pending().Has(cards.Chance) {
		return nil
	}
	return general(m.kind.Definition.Deal(m.host.State(), pick))
}

func (m *match[S, V, A, E, O]) Position() string {
	position, _ := m.After()
	return position
}

func (m *match[S, V, A, E, O]) Actions() []Action { return general(m.host.Actions()) }

// general converts a []A to a []Action.
func general[A action](actions []A) []Action {
	list := make([]Action, len(actions))
	for i, a := range actions {
		list[i] = a
	}
	return list
}

func (m *match[S, V, A, E, O]) At(n int) Match {
	all := m.host.Actions()
	then, _ := m.kind.resume(m.start, all[:min(max(n, 0), len(all))]) // already known to be legal
	then.prelude = m.prelude
	then.SetTags(m.Tags())
	return then
}

func (m *match[S, V, A, E, O]) Tags() cards.Tags     { return m.host.Tags() }
func (m *match[S, V, A, E, O]) SetTags(t cards.Tags) { m.host.SetTags(t) }

func (m *match[S, V, A, E, O]) Record() Record {
	if m.kind.Write == nil {
		return nil
	}
	tags := m.Tags()
	tags.Finished = m.Pending() == 0
	return m.kind.Write(m.start, tags, slices.Clone(m.host.Actions()))
}

// foreign returns the error for a nil action or an action of another game.
func foreign(a Action) error {
	if a == nil {
		return &strangeGame{"match: nil action"}
	}
	return ErrGame
}
