package core7

import (
	"strconv"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/notation"
)

// Reason identifies why an action or a set of rules was rejected. It implements error: test for one with errors.Is(err,
// [ErrNotHeld]). If several reasons apply, the first one declared is reported. The zero Reason means none.
//
// [Reason.Code] is stable across releases. The message text is for people and may change.
type Reason uint8

// The reasons, in the order in which they are checked: the match, the seat, the phase, the shape of the action,
// possession.
const (
	ErrCycle      Reason = 1 + iota // the rules name an unknown cycle
	ErrNotYours                     // View.Check: the action is another seat's
	ErrInvalid                      // the state is the zero State
	ErrOver                         // the match is over
	ErrSeat                         // no player has that seat
	ErrKind                         // the action has an unknown kind, like the zero Action
	ErrChosen                       // the hand is chosen already
	ErrNotChosen                    // a lock before both hands are chosen
	ErrDiscardDue                   // a lock before the loser of the round has discarded
	ErrLocked                       // a second lock
	ErrNoDiscard                    // a discard when none is due
	ErrWinner                       // a discard by the winner of the round
	ErrHandSize                     // a chosen hand that does not have seven cards
	ErrColor                        // an unknown color
	ErrNotHeld                      // a color that is not in the hand

	numReasons
)

var reasons = [numReasons]struct {
	code    string
	clause  Clause
	message string
}{
	0:             {"none", 0, "no reason"},
	ErrCycle:      {"unknown_cycle", C2, "the cycle option must be red-green-blue or red-blue-green"},
	ErrNotYours:   {"not_your_seat", C18, "the action belongs to another seat"},
	ErrInvalid:    {"invalid_state", 0, "the state is uninitialized; start a match with New"},
	ErrOver:       {"match_over", C10, "the match is over"},
	ErrSeat:       {"no_such_seat", C1, "no player has that seat"},
	ErrKind:       {"no_such_action", 0, "unknown action type"},
	ErrChosen:     {"already_chosen", C3, "that seat has already chosen its hand"},
	ErrNotChosen:  {"not_all_chosen", C3, "both players must choose a hand first"},
	ErrDiscardDue: {"discard_due", C8, "the loser of the round must discard first"},
	ErrLocked:     {"already_locked", C4, "that seat has already locked a card"},
	ErrNoDiscard:  {"no_discard_due", C8, "no discard is due"},
	ErrWinner:     {"winner_keeps", C7, "the winner of the round does not discard"},
	ErrHandSize:   {"hand_size", C3, "a chosen hand must have exactly seven cards"},
	ErrColor:      {"unknown_color", C1, "the color must be red, green, blue or gray"},
	ErrNotHeld:    {"not_held", C4, "the hand holds no card of that color"},
}

func (r Reason) orZero() Reason {
	if r >= numReasons {
		return 0
	}
	return r
}

// err returns the reason as an error, or nil for the zero Reason.
func (r Reason) err() error {
	if r == 0 {
		return nil
	}
	return r
}

func (r Reason) message() string { return reasons[r.orZero()].message }

// Error returns the reason as an English sentence.
func (r Reason) Error() string { return "core7: " + r.message() }

// Code returns the stable name of the reason, as in not_held, for programs and translations.
func (r Reason) Code() string { return reasons[r.orZero()].code }

// Clause returns the clause that the reason enforces; none if the state or the action is the zero value.
// Each reason has one fixed clause, so [ErrNotHeld] cites C4 for a discard as well as for a lock.
func (r Reason) Clause() Clause { return reasons[r.orZero()].clause }

// ParseReason returns the reason with the given code. The error is a *[ParseError].
func ParseReason(code string) (Reason, error) {
	for r := range numReasons {
		if reasons[r].code == code {
			return r, nil
		}
	}
	return 0, notation.Locate(parseError(0, cards.CodeUnknown, "unknown reason code"), code)
}

// MarshalText returns the code, so that JSON has the stable name and not a number.
func (r Reason) MarshalText() ([]byte, error) { return []byte(r.Code()), nil }

// UnmarshalText is [ParseReason].
func (r *Reason) UnmarshalText(code []byte) error {
	return notation.UnmarshalText(r, code, ParseReason)
}

// Reasons lists all reasons in the order of their declaration.
func Reasons() []Reason {
	list := make([]Reason, 0, numReasons-1)
	for r := Reason(1); r < numReasons; r++ {
		list = append(list, r)
	}
	return list
}

// IllegalError is returned by Apply for an illegal action. It contains the action, which may reveal hidden cards, so
// send it only to the player who acted. Callers of [View.Check] can construct one from the
// returned Reason.
type IllegalError struct {
	Action  Action
	Reason  Reason
	Pending cards.Seats // the seats that may act
}

// Error returns the action, the reason, its clause and the seats that may act.
func (e *IllegalError) Error() string {
	if e == nil {
		return "<nil>"
	}
	text := e.Reason.Error() + " (" + e.Action.String() + ")"
	if c := e.Reason.Clause(); c != 0 {
		text += ", " + c.String()
	}
	return text + "; to act: " + e.Pending.String()
}

// Unwrap returns the Reason.
func (e *IllegalError) Unwrap() error {
	if e == nil {
		return nil
	}
	return e.Reason
}

// InvalidError is returned by [State.Validate]. It names the violated invariant and its clause.
type InvalidError struct {
	Clause    Clause
	Invariant string
}

// Error returns the invariant and the clause.
func (e *InvalidError) Error() string {
	if e == nil {
		return "<nil>"
	}
	return "core7: invalid state: " + e.violation()
}

func (e *InvalidError) violation() string { return e.Invariant + " (" + e.Clause.String() + ")" }

// violationOf describes an error of [State.Validate] for the message of a ParseError.
func violationOf(err error) string {
	if invalid, ok := err.(*InvalidError); ok {
		return invalid.violation()
	}
	return err.Error()
}

// ReplayError reports why a record cannot be replayed. Index is the zero-based index of the illegal action, or -1 for
// invalid rules. [Record.Validate] sets it to the number of actions if the Finished tag is wrong.
type ReplayError struct {
	Index int
	Err   error
}

// Error returns the index and the reason.
func (e *ReplayError) Error() string {
	if e == nil {
		return "<nil>"
	}
	text := "action " + strconv.Itoa(e.Index)
	if e.Err != nil {
		text += ": " + e.Err.Error()
	}
	return text
}

// Unwrap returns the reason.
func (e *ReplayError) Unwrap() error {
	if e == nil {
		return nil
	}
	return e.Err
}

// ParseError is returned by all text and JSON parsers.
type ParseError = cards.ParseError

func parseError(offset int, code cards.Code, msg string) error {
	return &ParseError{Offset: offset, Code: code, Msg: msg}
}
