package core7

import (
	"slices"

	"github.com/cardverse/rules/cards/game"
)

// Host runs one match, recording its actions and each seat's observations. [NewHost] starts a match, [Record.Host]
// resumes one, and [RecordOf] returns its record. See [game.Host] for the methods, chiefly:
//
//	Pending()                     the seats that may act; empty when the match is over
//	Submit(seat, made, action)    applies a player's action; idempotent, so it is safe to retry
//	SubmitText(seat, made, text)  the same for a typed move; see View.ParseMove
//	Apply(action)                 applies an action from trusted code, such as a bot
//	Update(seat, cursor)          the message that brings the seat's Client up to date
//	View(seat)                    the current position, redacted for the seat
//	Observations(seat, from)      the seat's observations, starting at an index
//	Undo(n)                       takes back the last n actions
//	Terminate(termination)        stops the match on a resignation, timeout, abandonment or cancellation
//	SetTags(tags)                 sets the record's metadata
//
// The argument made is a per-seat sequence number; a retry must repeat the same number and action.
//
// A Host contains every hidden card. Send each player only an [Update], as the Table example does.
type Host = game.Host[State, View, Action, Event, Observation]

// Client is one seat's copy of a match on a server: its View, its sequence number Made, any Termination, and the Cursor
// to pass to Host.Update. Start with the zero Client. See [game.Client].
type Client = game.Client[View, Observation]

// Update is the message that Host.Update returns and Client.Apply applies. See [game.Update].
type Update = game.Update[View, Observation]

// NewHost starts a match. It returns the same errors as [New].
func NewHost(r Rules) (*Host, error) {
	start, err := New(r)
	if err != nil {
		return nil, err
	}
	return game.NewHost(start, NumSeats), nil
}

// Host resumes the recorded match after its last action, with its tags and comments. A terminated match stays ended. If
// an action is illegal, it returns a Host positioned before that action and a *[ReplayError]. If the rules or the start
// position are invalid, the Host is nil.
func (r Record) Host() (*Host, error) {
	start, err := r.start()
	if err != nil {
		return nil, &ReplayError{-1, err}
	}
	h, err := game.Load(start, NumSeats, r.Actions, r.Tags, r.Comments)
	if err != nil {
		return h, &ReplayError{len(h.Actions()), err}
	}
	return h, nil
}

// RecordOf returns a copy of the Host's match so far, including hidden cards. Tags.Finished is set if the match was
// played to its end, and Start if the Host did not begin with a new match.
func RecordOf(h *Host) Record {
	r := Record{Tags: h.Tags(), Rules: h.Start().Rules(), Actions: slices.Clone(h.Actions()), Comments: h.Comments()}
	if initial, _ := New(r.Rules); h.Start() != initial {
		r.Start = h.Start()
	}
	r.Tags.Finished = r.finished(h.State())
	return r
}
