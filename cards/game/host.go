package game

import (
	"slices"

	"github.com/cardverse/rules/cards"
)

// Host runs one match of any game. It keeps the current [State], the actions
// applied so far and each seat's observations. It never blocks and has no
// goroutines, locks or timers: the caller checks [Host.Pending] and supplies
// the actions of players, bots and the chance seat.
//
// A Host contains every hidden card, so keep it on the server and send players
// a [Host.Update]. To prevent leaks, it prints as the
// spectator's view, and marshaling it as JSON or XML fails.
//
// A Host is not safe for concurrent use without a lock: Apply, Submit, SubmitText,
// Undo, Terminate, CountFrom, SetTags and SetComment need exclusive access. The
// other methods only read and may run concurrently with each other.
//
// Create a Host with [NewHost], [Resume] or [Load]. A zero or nil Host has no match.
type Host[S State[S, V, A, E], V View[A], A Action, E Event[O], O any] struct {
	m **match[S, V, A, E, O] // fmt follows one pointer for verbs that do not fit, but never two
}

type match[S State[S, V, A, E], V View[A], A Action, E Event[O], O any] struct {
	state          S
	actions        []A
	observedBefore []int   // for each action, the number of observations before it
	moves          [][]int // for each seat, the indexes of its actions
	observations   [][]O   // by seat, followed by those of the spectator

	checkpoints []S // the state after every checkpointInterval actions

	start       S
	prior       cards.Counters // set by CountFrom
	tags        cards.Tags
	comments    cards.Comments
	commentSize int // the bytes of text in comments
	termination cards.Termination
}

// match returns the Host's data, which is empty for a zero or nil Host.
func (h *Host[S, V, A, E, O]) match() *match[S, V, A, E, O] {
	if h == nil || h.m == nil {
		return new(match[S, V, A, E, O])
	}
	return *h.m
}

// NewHost returns a Host for a match that begins at start, with seats 0 to
// players-1. Its history is empty.
//
// NewHost cannot check players against start, and a seat that is left out can
// never submit. For CORE7 and President, prefer the checked form
// Record{Rules: start.Rules(), Start: start}.Host().
func NewHost[S State[S, V, A, E], V View[A], A Action, E Event[O], O any](start S, players int) *Host[S, V, A, E, O] {
	players = min(max(players, 0), int(cards.MaxSeat)+1)
	m := &match[S, V, A, E, O]{state: start, start: start, moves: make([][]int, players), observations: make([][]O, players+1)}
	m.prior.Made = make([]int, players)
	for i := range m.observations {
		m.observations[i] = []O{} // not nil, which would be null in JSON
	}
	return &Host[S, V, A, E, O]{&m}
}

// CountFrom restores the counters of a Host created from a snapshot, so that
// reconnecting clients can keep their sequence numbers. Pass the values that
// [Host.Observed] and, for each seat, [Host.Made] returned when the snapshot
// was taken. A missing or negative counter is 0.
//
// The earlier history is not restored, so retrying an action from before the
// snapshot returns [ErrStale] even if that action was applied.
func (h *Host[S, V, A, E, O]) CountFrom(observed int, made []int) {
	prior := &h.match().prior
	prior.Observed = max(observed, 0)
	clear(prior.Made)
	for seat, n := range made[:min(len(made), len(prior.Made))] {
		prior.Made[seat] = max(n, 0)
	}
}

// Apply applies trusted actions in order, such as deals and bot moves, and
// returns their events in a slice that the caller owns. It stops at the first
// illegal action and returns the game's error; earlier actions stay applied.
//
// Apply does not check the sender and is not idempotent. Use [Host.Submit] for
// actions from clients.
func (h *Host[S, V, A, E, O]) Apply(actions ...A) ([]E, error) {
	if h == nil {
		h = new(Host[S, V, A, E, O])
	}
	m := h.match()
	var events []E
	for _, a := range actions {
		if m.terminated() {
			return nil, ErrEnded
		}
		var err error
		n := len(events)
		if events, err = appendApply(&m.state, events, a); err != nil {
			return events, err
		}
		m.recordAction(a, m.observed())
		m.observe(events[n:])
		// For a zero Host, m is a temporary. It must be kept if the game's zero State has accepted an action.
		if h.m == nil {
			h.m = new(m)
		}
	}
	return events, nil
}

// recordAction records an action that followed the given number of observations and led to m.state.
func (m *match[S, V, A, E, O]) recordAction(a A, seen int) {
	m.observedBefore = append(m.observedBefore, seen)
	if by := a.By(); m.isPlayer(by) {
		if m.moves[by] == nil {
			m.moves[by] = make([]int, 0, 16)
		}
		m.moves[by] = append(m.moves[by], len(m.actions))
	}
	m.actions = append(m.actions, a)
	if len(m.actions)%checkpointInterval == 0 {
		m.checkpoints = append(m.checkpoints, m.state)
	}
}

// checkpointInterval bounds the number of actions that stateAfter replays, which most updates need. A state for so
// many actions takes little memory beside their observations.
const checkpointInterval = 16

// stateAfter returns the state after the first n actions, before any termination.
func (m *match[S, V, A, E, O]) stateAfter(n int) S {
	if n == len(m.actions) && !m.terminated() {
		return m.state
	}
	state, i := m.start, n/checkpointInterval
	if i > 0 {
		state = m.checkpoints[i-1]
	}
	for _, a := range m.actions[i*checkpointInterval : n] {
		state, _ = state.Next(a) // it was legal when it was applied
	}
	return state
}

// observe appends events to each seat's observations.
func (m *match[S, V, A, E, O]) observe(events []E) {
	if len(m.observations) == 0 {
		return
	}
	from := m.observed()
	for i, past := range m.observations {
		if from+len(events) > cap(past) {
			past = slices.Grow(past, from+len(events)) // doubled: append would copy a long history more often
		}
		m.observations[i] = past[:from+len(events)]
	}
	// Most events look the same to everyone, and copying the spectator's observations is much cheaper than For.
	players, spectator := m.observations[:len(m.moves)], m.observations[len(m.moves)][from:]
	for i := range events {
		spectator[i] = events[i].For(cards.Spectator)
	}
	for _, past := range players {
		copy(past[from:], spectator)
	}
	// An event that embeds another inherits its Public method, so Public counts only if the State opts in.
	_, optedIn := any(&m.state).(Appender[S, A, E])
	for i := range events {
		if e, ok := any(&events[i]).(PublicEvent); optedIn && ok && e.Public() {
			continue
		}
		for seat, past := range players {
			past[from+i] = events[i].For(cards.Seat(seat))
		}
	}
}

// observed returns the number of observations that each seat has made.
func (m *match[S, V, A, E, O]) observed() int {
	if len(m.observations) == 0 {
		return 0
	}
	return len(m.observations[0])
}

// isPlayer reports whether a seat is one of the match's players.
func (m *match[S, V, A, E, O]) isPlayer(seat cards.Seat) bool {
	return seat >= 0 && int(seat) < len(m.moves)
}

// Receipt describes an accepted submission.
type Receipt struct {
	Action   int  // the action's index in [Host.Actions], which restarts at 0 in a [Host.Snapshot]
	Seen     int  // the number of observations before it, for [Host.Observations]
	Repeated bool // this was a retry, and changed nothing
}

// Submit applies an action sent by the player at seat, whom the caller must
// have authenticated. It is idempotent and safe to retry: after a successful
// call, another with the same seat, made and action changes nothing and returns
// the original [Receipt] with Repeated set, even if the match has moved on.
// After [Host.Undo] or [Host.Snapshot], an earlier submission gets [ErrStale].
//
// The argument made is a per-seat sequence number: the value of [Host.Made]
// when the player chose the action. Other seats' actions do not advance it, so
// simultaneous moves are accepted in either order.
//
// Sequence numbers restart in a new Host, so a rematch would accept a late retry.
// A request must therefore also name its match, which the caller checks.
//
// Submit returns no events. To get them, or to store the action first as the
// example EventStore of package president does, call [Host.Check] and then
// [Host.Apply] under one lock.
//
// On error the match is unchanged. In the built-in games, the error is safe to send to the player as
// JSON, and is one of:
//   - [ErrSeat] if seat is not a player's seat or the action is another seat's
//   - [ErrStale] if made is negative or was already used for a different action
//   - [ErrAhead] if made is greater than the seat's next sequence number
//   - [ErrEnded] if the match was terminated
//   - the game's error for an illegal action (*IllegalError in this module)
func (h *Host[S, V, A, E, O]) Submit(seat cards.Seat, made int, a A) (Receipt, error) {
	r, err := h.Check(seat, made, a)
	if err == nil && !r.Repeated {
		_, err = h.Apply(a)
	}
	return r, err
}

// Check is a dry run of [Host.Submit]: it returns the same result without
// applying the action. Use it to validate an action before appending it to a
// write-ahead log.
func (h *Host[S, V, A, E, O]) Check(seat cards.Seat, made int, a A) (Receipt, error) {
	m := h.match()
	if !m.isPlayer(seat) || a.By() != seat {
		return Receipt{}, ErrSeat
	}
	index, err := m.findMove(seat, made)
	switch {
	case err != nil:
		return Receipt{}, err
	case index < len(m.actions) && m.actions[index] != a:
		return Receipt{}, ErrStale
	case index < len(m.actions):
		return Receipt{index, m.prior.Observed + m.observedBefore[index], true}, nil
	}
	if _, err := m.state.Next(a); err != nil {
		_, _, err = m.state.Apply(a) // Apply's error has more detail
		return Receipt{}, err
	}
	return Receipt{Action: len(m.actions), Seen: h.Observed()}, nil
}

// findMove returns the index of a player's action with the given sequence number, or len(m.actions) if it is the next.
func (m *match[S, V, A, E, O]) findMove(seat cards.Seat, made int) (int, error) {
	own, before := m.moves[seat], m.prior.Made[seat]
	switch n := made - before; {
	case made < before:
		return 0, ErrStale
	case n < len(own):
		return own[n], nil
	case m.terminated():
		return 0, ErrEnded
	case n > len(own):
		return 0, ErrAhead
	}
	return len(m.actions), nil
}

// Players returns the number of players.
func (h *Host[S, V, A, E, O]) Players() int { return len(h.match().moves) }

// State returns the current position, including hidden cards. Never send it to
// a player.
func (h *Host[S, V, A, E, O]) State() S { return h.match().state }

// Pending returns the seats that may act now; cards.Chance means that a deal is
// due. The set is empty when the match is over or terminated.
func (h *Host[S, V, A, E, O]) Pending() cards.Seats {
	if m := h.match(); !m.terminated() {
		return m.state.Pending()
	}
	return 0
}

// View returns the position as seen from seat. An unknown seat gets the
// spectator's view.
func (h *Host[S, V, A, E, O]) View(seat cards.Seat) V { return h.match().state.View(seat) }

// Observed returns the number of observations so far. It is the same for all seats, since each gets one observation per event.
func (h *Host[S, V, A, E, O]) Observed() int {
	m := h.match()
	return m.prior.Observed + m.observed()
}

// Observations returns seat's observations, oldest first, starting at index
// from. An unknown seat is treated as a spectator. After [Host.CountFrom],
// indexes include the earlier observations, which are not available, so the
// result may start later than from. To keep a client in sync, use [Host.Update].
//
// It does not allocate. The slice stays valid after later actions and must not
// be modified.
func (h *Host[S, V, A, E, O]) Observations(seat cards.Seat, from int) []O {
	m := h.match()
	if len(m.observations) == 0 {
		return nil
	}
	past := m.observations[len(m.moves)]
	if m.isPlayer(seat) {
		past = m.observations[seat]
	}
	from = max(from, 0) - m.prior.Observed
	return slices.Clip(past[min(max(from, 0), len(past)):])
}

// Made returns the sequence number for seat's next [Host.Submit]: the number of
// actions that the seat has made, plus those skipped by [Host.Undo]. It returns 0
// for an unknown seat.
func (h *Host[S, V, A, E, O]) Made(seat cards.Seat) int {
	m := h.match()
	if !m.isPlayer(seat) {
		return 0
	}
	return m.prior.Made[seat] + len(m.moves[seat])
}

// Actions returns all actions so far. With the rules they form the match
// record, which reveals hidden cards.
//
// It does not allocate. The slice stays valid after later actions and must not
// be modified.
func (h *Host[S, V, A, E, O]) Actions() []A { return slices.Clip(h.match().actions) }
