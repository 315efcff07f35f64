package match

import (
	"context"

	"github.com/cardverse/rules/ai/arena"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/game"
)

// Match is a match of any game. It contains every hidden card, so only trusted code should hold it. Create one with
// [NewCore7], [NewPresident], [Read] or a [Game].
//
// Concurrent reads are safe, but Step, Submit, SubmitText, Apply, Undo, Terminate, SetTags and SetComment need exclusive
// access. A [Look] taken earlier is unaffected and needs no locking.
type Match interface {
	// Game returns the game being played.
	Game() Game
	// Players returns the number of seats.
	Players() int
	// Pending returns the seats that may act now, or the chance seat, cards.Chance. It is empty once the match is over
	// or terminated.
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
	// SubmitText is Submit for a move as a player types it; see [game.Host.SubmitText]. It returns [ErrGame] if the game's
	// view has no ParseMove method.
	SubmitText(seat cards.Seat, made int, text string) (game.Receipt, error)
	// Apply applies actions from a trusted source, such as an event log. It is atomic: on error, none is applied.
	Apply(actions ...Action) error
	// Terminate stops the match; see [game.Host.Terminate]. Afterward Tags reports the termination, new Looks offer no
	// choices, Step does nothing and new actions fail with [game.ErrEnded]. Only [cards.EndedEarly] produces scores.
	Terminate(t cards.Termination) error
	// Undo takes back the last n actions and any termination; see [game.Host.Undo].
	Undo(n int) error
	// Update returns the [game.Update] for a seat's client, and reports whether the client was up to date without it.
	Update(seat cards.Seat, cursor string) (update Document, upToDate bool)

	// Actions returns all actions since the match was started or restored.
	Actions() []Action
	// At returns an independent copy of the match after its first n actions, to inspect or to continue differently.
	// It keeps the tags, the counters and the comments of those actions, and the termination if n covers all actions.
	At(n int) Match
	// Tags returns the record's metadata, such as player names, and SetTags replaces it. Every seat may see the tags, so
	// never store a seed in them. SetTags ignores Finished, Termination and Prior.
	Tags() cards.Tags
	SetTags(t cards.Tags)
	// Comments returns a copy of the comments, which may name hidden cards.
	Comments() cards.Comments
	// SetComment sets the comment on the action with the given index in Actions; see [game.Host.SetComment]. It returns
	// [ErrGame] if the game's records cannot store comments.
	SetComment(action int, text string) error
	// Record returns the record so far, with the Finished tag set automatically, or nil if the game has no records.
	// If the game cannot store the start position, the termination, or the counters after an Undo, marshaling the record
	// fails with [ErrGame].
	Record() Record

	// The remaining methods are for servers with a write-ahead log.

	// Check returns what Submit would return, without applying the action.
	Check(seat cards.Seat, made int, a Action) (game.Receipt, error)
	// After returns the Position that Apply would produce, without applying the actions. Its error gives only the reason,
	// because the action may contain hidden cards.
	After(actions ...Action) (position string, err error)
	// Deal returns the chance seat's next actions without applying them, or nil if no deal is due. Pick returns a random
	// number in [0, n). A nil pick, unlike a nil [Bots.Pick], deals the same hands every time; pass rand.IntN.
	Deal(pick func(n int) int) []Action
	// Position returns the state as text for [Game.Restore], including every hidden card, or "" if unsupported.
	// A termination is not part of the position.
	Position() string

	league(ctx context.Context, l League) (arena.Report, error)
}

// Action is an action of any game. Actions are comparable with ==.
type Action interface {
	// By returns the acting seat, or cards.Chance.
	By() cards.Seat
	// String returns the action in notation.
	String() string
	MarshalJSON() ([]byte, error)
}

// Record is the complete history of a match of any game, including every hidden card. The records of the built-in
// games also implement encoding.BinaryMarshaler.
type Record interface {
	// Notation returns the record as text. MarshalText does the same, but fails if the text could not be parsed back, for
	// example because there are more names than players.
	Notation() string
	MarshalText() ([]byte, error)
	MarshalJSON() ([]byte, error)
}

// action is an Action that also satisfies the constraints of the generic packages.
type action interface {
	comparable
	Action
}

func (m *match[S, V, A, E, O]) Game() Game           { return m.game }
func (m *match[S, V, A, E, O]) Players() int         { return m.current().Players() }
func (m *match[S, V, A, E, O]) Pending() cards.Seats { return m.current().Pending() }

func (m *match[S, V, A, E, O]) Look(seat cards.Seat) Look {
	h := m.host()
	return &look[S, V, A, E, O]{
		game:       m.game,
		view:       h.View(seat),
		prelude:    m.prelude,
		past:       h.Observations(seat, 0),
		observed:   h.Observed(),
		made:       h.Made(seat),
		acted:      len(h.Actions()),
		terminated: m.terminated(),
	}
}

func (m *match[S, V, A, E, O]) Terminate(t cards.Termination) error { return m.host().Terminate(t) }

func (m *match[S, V, A, E, O]) Undo(n int) error {
	made := m.host().Made(0) // an undo that changes anything raises every seat's sequence number
	err := m.host().Undo(n)
	m.undone = m.undone || m.host().Made(0) != made
	return err
}

func (m *match[S, V, A, E, O]) Update(seat cards.Seat, cursor string) (Document, bool) {
	return m.host().Update(seat, cursor), m.host().UpToDate(seat, cursor)
}

func (m *match[S, V, A, E, O]) terminated() bool {
	return m.Pending() == 0 && m.Tags().Termination.Cause != ""
}

func (m *match[S, V, A, E, O]) Submit(seat cards.Seat, made int, a Action) (game.Receipt, error) {
	typed, ok := a.(A)
	if !ok {
		return game.Receipt{}, wrongGameError(a)
	}
	return m.host().Submit(seat, made, typed)
}

func (m *match[S, V, A, E, O]) Check(seat cards.Seat, made int, a Action) (game.Receipt, error) {
	typed, ok := a.(A)
	if !ok {
		return game.Receipt{}, wrongGameError(a)
	}
	return m.host().Check(seat, made, typed)
}

func (m *match[S, V, A, E, O]) Apply(actions ...Action) error {
	list, state, err := m.dryRun(actions)
	if err == nil {
		_, err = m.host().Apply(list...)
	} else if len(list) > 0 {
		illegal := list[len(list)-1]
		_, _, err = state.Apply(illegal) // only for its error, which is more detailed than that of Next in dryRun
	}
	return err
}

func (m *match[S, V, A, E, O]) After(actions ...Action) (position string, err error) {
	_, state, err := m.dryRun(actions)
	if err != nil || m.game.Positions == nil {
		return "", err
	}
	return m.game.Positions.Notation(state), nil
}

// dryRun converts actions to A, up to and including the first illegal one, and returns the last state reached.
func (m *match[S, V, A, E, O]) dryRun(actions []Action) (list []A, state S, err error) {
	state = m.current().State()
	if len(actions) > 0 && m.terminated() {
		return nil, state, game.ErrEnded
	}
	for _, a := range actions {
		typed, ok := a.(A)
		if !ok {
			return nil, state, wrongGameError(a)
		}
		list = append(list, typed)
		next, err := state.Next(typed)
		if err != nil {
			return list, state, err
		}
		state = next
	}
	return list, state, nil
}

func (m *match[S, V, A, E, O]) Deal(pick func(n int) int) []Action {
	if m.game.Definition.Deal == nil || !m.Pending().Has(cards.Chance) {
		return nil
	}
	return toActions(m.game.Definition.Deal(m.current().State(), pick))
}

func (m *match[S, V, A, E, O]) Position() string {
	position, _ := m.After()
	return position
}

func (m *match[S, V, A, E, O]) Actions() []Action { return toActions(m.history().actions) }

// toActions converts a []A to a []Action.
func toActions[A action](actions []A) []Action {
	list := make([]Action, len(actions))
	for i, a := range actions {
		list[i] = a
	}
	return list
}

func (m *match[S, V, A, E, O]) At(n int) Match {
	earlier, _ := m.game.load(m.history().prefix(n)) // already known to be valid
	earlier.undone = m.undone
	return earlier
}

func (m *match[S, V, A, E, O]) Tags() cards.Tags     { return m.current().Tags() }
func (m *match[S, V, A, E, O]) SetTags(t cards.Tags) { m.host().SetTags(t) }

// wrongGameError returns the error for a nil action or an action of another game.
func wrongGameError(a Action) error {
	if a == nil {
		return &gameError{"match: nil action"}
	}
	return ErrGame
}
