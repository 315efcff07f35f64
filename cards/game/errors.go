package game

// Refusal is the error that [Host.Submit] returns for a wrong seat or sequence
// number or a terminated match, before it consults the rules. Its value is a stable code, encoded as
// "reason" in JSON. The message is for people and may change.
type Refusal string

// Errors returned by [Host.Submit] and [Host.Check].
const (
	ErrSeat  Refusal = "not_your_seat" // the action is another seat's, or the seat is not a player's
	ErrStale Refusal = "stale"         // the sequence number was already used
	ErrAhead Refusal = "ahead"         // the sequence number is too high
	ErrEnded Refusal = "ended"         // the match has ended; see Host.Terminate
)

var refusalMessages = map[Refusal]string{
	ErrSeat:  "the action is not for your seat",
	ErrStale: "the sequence number was already used",
	ErrAhead: "the sequence number is too high",
	ErrEnded: "the match has ended",
}

// Error returns an English description of the refusal.
func (r Refusal) Error() string { return "game: " + refusalMessages[r] }
