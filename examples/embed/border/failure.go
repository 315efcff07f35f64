package border

// Failure is the stable code of an error that is neither a rule violation nor a parse error.
type Failure string

const (
	ErrNoMatch  Failure = "no_such_match" // no match has this number, or it is closed
	ErrNoSeat   Failure = "no_such_seat"  // the match has no such seat
	ErrHidden   Failure = "hidden"        // the seat is a bot's, so its cards are hidden
	ErrIdle     Failure = "nothing_to_do" // a hint or choice for a seat that has no action
	ErrNone     Failure = "not_in_game"   // the request needs something that the game does not supply
	ErrTooLarge Failure = "too_large"     // the request is longer than MaxRequest
	ErrTooMany  Failure = "too_many"      // MaxMatches are open
	ErrStopped  Failure = "stopped"       // the request was canceled
	ErrEntropy  Failure = "no_entropy"    // there is no seed, and Border.Entropy is nil or failed
	ErrBroken   Failure = "broken"        // the engine or a bot panicked
)

var failures = [...]struct {
	code     Failure
	sentence string
}{
	{ErrNoMatch, "no such match is open"},
	{ErrNoSeat, "the match has no such seat"},
	{ErrHidden, "a bot's cards are hidden; open a replay to see them"},
	{ErrIdle, "the seat has no legal action"},
	{ErrNone, "this game does not support the request"},
	{ErrTooLarge, "the request exceeds the limit of 16 MiB"},
	{ErrTooMany, "too many matches are open; close one"},
	{ErrStopped, "the request was canceled"},
	{ErrEntropy, "no source of randomness is available; send a seed"},
	{ErrBroken, "internal error in the engine or a bot; the failed action was not applied"},
}

// Failures lists all failures.
func Failures() []Failure {
	list := make([]Failure, len(failures))
	for i, f := range failures {
		list[i] = f.code
	}
	return list
}

// Error returns an English message, whose wording may change.
func (f Failure) Error() string {
	for _, known := range failures {
		if known.code == f {
			return known.sentence
		}
	}
	return ""
}

// MarshalJSON encodes the failure as a response:
//
//	{"v":1,"type":"failed","code":"no_such_match","message":"no such match is open"}
func (f Failure) MarshalJSON() ([]byte, error) { return failedResponse(f, f), nil }
