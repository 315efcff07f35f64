package president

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

// The reasons, in the order in which they are checked: the match, the seat, the phase, the turn, the shape of the
// action, possession, rank and house rules.
const (
	ErrPlayers     Reason = 1 + iota // the rules name a number of players other than 3 to 6
	ErrRounds                        // Rules.Rounds is not between 1 and 1000
	ErrLeader                        // the rules name an unknown leader
	ErrNotYours                      // View.Check: the action is another seat's
	ErrInvalid                       // the state is the zero State
	ErrOver                          // the match is over
	ErrSeat                          // no player has that seat
	ErrKind                          // the action has an unknown kind, like the zero Action
	ErrDealing                       // the hands are still to be dealt
	ErrReturning                     // a play or pass before the exchange is done
	ErrNoDeal                        // a deal when none is due
	ErrNoReturn                      // a return when no exchange is in progress
	ErrReturned                      // a second return
	ErrNotReturner                   // a return by a seat that has nothing to return
	ErrDealOrder                     // a deal to a seat other than the next one
	ErrOut                           // the seat has no cards left
	ErrPassed                        // the seat has passed in this trick
	ErrTurn                          // another seat is to play
	ErrNotCards                      // the set has invalid card bits, or a pass has cards
	ErrNoCards                       // a play of no cards
	ErrLeadPass                      // a pass by the leader of a trick
	ErrDealSize                      // a hand of the wrong size
	ErrReturnSize                    // a return of the wrong number of cards
	ErrMixed                         // a play of cards of more than one rank
	ErrCount                         // a play of a different size from the last set
	ErrDealt                         // a card that is dealt already
	ErrNotHeld                       // a card that is not in the hand
	ErrEqual                         // a play of the rank of the last set
	ErrTooLow                        // a play of a rank below that of the last set, in the current rank order

	// Reasons specific to house rules. They are checked after those above.

	ErrOpener    // the rules name an unknown opener
	ErrEquals    // Rules.Equal has an unknown value
	ErrEnders    // Rules.Enders contains an invalid rank
	ErrExchange  // the rules name an unknown exchange
	ErrOpening   // the first set of the match does not contain the 3 of clubs
	ErrReturnOne // a return that is not exactly one card, with ExchangeOne

	numReasons
)

var reasons = [numReasons]struct {
	code    string
	clause  Clause
	message string
}{
	0:              {"none", 0, "no reason"},
	ErrPlayers:     {"player_count", P1, "the number of players must be 3 to 6"},
	ErrRounds:      {"round_count", P21, "the number of rounds must be 1 to 1000"},
	ErrLeader:      {"unknown_leader", P5, "the leader option must be last, president or seat0"},
	ErrNotYours:    {"not_your_seat", P27, "the action belongs to another seat"},
	ErrInvalid:     {"invalid_state", 0, "the state is uninitialized; start a match with New"},
	ErrOver:        {"match_over", P21, "the match is over"},
	ErrSeat:        {"no_such_seat", P1, "no player has that seat"},
	ErrKind:        {"no_such_action", 0, "unknown action type"},
	ErrDealing:     {"still_dealing", P3, "the chance seat must deal all hands first"},
	ErrReturning:   {"still_returning", P24, "the card exchange must be completed first"},
	ErrNoDeal:      {"no_deal_due", P3, "no deal is due"},
	ErrNoReturn:    {"no_return_due", P24, "no card exchange is in progress"},
	ErrReturned:    {"already_returned", P24, "that seat has already completed its exchange"},
	ErrNotReturner: {"not_returner", P24, "that seat has no cards to return"},
	ErrDealOrder:   {"deal_order", P3, "hands must be dealt in seat order, starting with seat 0"},
	ErrOut:         {"gone_out", P17, "that seat has gone out"},
	ErrPassed:      {"already_passed", P9, "that seat has passed in this trick"},
	ErrTurn:        {"not_your_turn", P8, "it is another seat's turn"},
	ErrNotCards:    {"not_cards", P2, "cards must come from the 52-card deck, and a pass takes none"},
	ErrNoCards:     {"no_cards", P7, "a play must contain at least one card"},
	ErrLeadPass:    {"leader_passes", P7, "the leader of a trick cannot pass"},
	ErrDealSize:    {"hand_size", P3, "wrong hand size; deal evenly, with extra cards to the lowest seats"},
	ErrReturnSize:  {"return_size", P24, "a seat must return as many cards as it received"},
	ErrMixed:       {"mixed_ranks", P7, "all cards in a set must have the same rank"},
	ErrCount:       {"wrong_count", P8, "the play must have as many cards as the last set"},
	ErrDealt:       {"already_dealt", P3, "a card has already been dealt"},
	ErrNotHeld:     {"not_held", P7, "not all of those cards are in the hand"},
	ErrEqual:       {"equal_rank", P8, "this match does not allow following with an equal rank"},
	ErrTooLow:      {"too_low", P8, "the play is weaker than the last set in the current rank order"},
	ErrOpener:      {"unknown_opener", H1, "the opener option must be seat0 or 3c"},
	ErrEquals:      {"unknown_equal", H3, "the equal option must be never, answers or skips"},
	ErrEnders:      {"unknown_enders", H4, "the enders option contains an unknown rank"},
	ErrExchange:    {"unknown_exchange", H6, "the exchange option must be two, one or none"},
	ErrOpening:     {"opening_set", H1, "the first set of this match must contain the 3 of clubs"},
	ErrReturnOne:   {"return_one", H6, "the president must return exactly one card in this match"},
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
func (r Reason) Error() string { return "president: " + r.message() }

// Code returns the stable name of the reason, as in not_held, for programs and translations.
func (r Reason) Code() string { return reasons[r.orZero()].code }

// Clause returns the clause that the reason enforces; none if the state or the action is the zero value.
// Each reason has one fixed clause, so [ErrNotHeld] cites P7 for a return as well as for a play.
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
	return "president: invalid state: " + e.violation()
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
