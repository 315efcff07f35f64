package match

import (
	"context"
	"slices"

	"github.com/cardverse/rules/ai/arena"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/game"
)

// Match is a match of some game, with every hidden card, for the authority only. It is made by [NewCore7],
// [NewPresident], [Read] or a [Game].
//
// Any number of goroutines may ask it at the same time, but nobody else may use it while it moves on by Step, Submit or
// Apply. A Look that was taken before stays as it was, and can be used meanwhile.
type Match interface {
	// Game returns which game it is.
	Game() Game
	// Players returns the number of seats.
	Players() int
	// Pending returns who may act now: seats, or cards.Chance. It is empty when the match is over.
	Pending() cards.Seats
	// Look returns what a seat may know now. An unknown seat is a spectator.
	Look(seat cards.Seat) Look

	// Step lets chance act, or else the lowest seat that has a bot, and reports whether anybody acted. False without an
	// error means that the match is over or waits for a person. When ctx ends, nobody acts, and the error is that of ctx.
	Step(ctx context.Context, bots Bots) (acted bool, err error)
	// Submit carries out what the player of a seat sends, once, even if it comes twice. Made is that of the Look from
	// which the player chose. The errors are those of [game.Host.Submit]; they change nothing.
	Submit(seat cards.Seat, made int, a Action) (game.Receipt, error)
	// Apply carries out actions whose sender is known, as from a log: all of them or, on an error, none.
	Apply(actions ...Action) error

	// Actions returns all actions since the start of the match.
	Actions() []Action
	// At returns the match after its first n actions: a match of its own, to look at or to play on in another way.
	At(n int) Match
	// Tags returns whose match it is, as its record tells, and SetTags sets it. Every seat may see the tags, so no seed
	// belongs there.
	Tags() cards.Tags
	SetTags(t cards.Tags)
	// Record returns the match so far, to store, with its tags; Finished is set by itself. A game without records returns
	// nil.
	Record() Record

	// The rest is for servers that write to a log first.

	// Check returns what Submit would, and carries out nothing.
	Check(seat cards.Seat, made int, a Action) (game.Receipt, error)
	// After returns the Position that Apply would lead to, and carries out nothing. Its error is only the reason, without
	// the action, which others may not know.
	After(actions ...Action) (position string, err error)
	// Deal returns what chance does next, nothing if it is not its turn. It takes its random numbers from pick.
	Deal(pick func(n int) int) []Action
	// Position returns the position as text, with every hidden card, for [Game].Restore; "" if the game has no such text.
	Position() string

	league(ctx context.Context, l League) (arena.Report, error)
}

// Action is an action of some game. Two of them can be compared with ==.
type Action interface {
	// By returns who acts: a seat, or cards.Chance.
	By() cards.Seat
	// String returns the action in notation.
	String() string
	MarshalJSON() ([]byte, error)
}

// Record is a record of some game. It holds every hidden card.
type Record interface {
	// Notation returns the record as text. MarshalText does, too, but returns an error if that could not be read back,
	// for instance since there are more names than players.
	Notation() string
	MarshalText() ([]byte, error)
	MarshalJSON() ([]byte, error)
}

// match is a match of one game. It does not embed its kind, whose methods would be linked once more.
type match[S game.State[S, V, A, E], V view[A], A action, E game.Event[O], O Document] struct {
	kind    *kind[S, V, A, E, O]
	host    *game.Host[S, V, A, E, O]
	start   S   // what the actions of the host began with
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
		_, _, err = state.Apply(list[len(list)-1]) // which says more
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

// try returns actions as the game has them, up to the first that is not legal, and the state before that one or after all.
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

// general returns actions of one game as those of any.
func general[A action](actions []A) []Action {
	list := make([]Action, len(actions))
	for i, a := range actions {
		list[i] = a
	}
	return list
}

func (m *match[S, V, A, E, O]) At(n int) Match {
	all := m.host.Actions()
	then, _ := m.kind.resume(m.start, all[:min(max(n, 0), len(all))]) // they have been carried out before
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

// foreign says why an action is none of this game.
func foreign(a Action) error {
	if a == nil {
		return &strangeGame{"match: there is no action"}
	}
	return ErrGame
}
