package cards

// Termination records why a match stopped before the rules ended it. The zero Termination means that it did not.
//
// A termination does not name a winner. How a resignation or a timeout is scored is up to the application.
//
// It takes effect after a record's last action. Text that is cut between two actions therefore reads as a match that was
// terminated earlier. If it is cut inside its last action, that action can also change, as from 3:play=3c3h to 3:play=3c.
// JSON and the binary form detect truncation.
type Termination struct {
	Cause Cause
	Seat  Seat // the seat that resigned, timed out or left; 0 for the other causes
}

// Cause is the kind of a [Termination]. Its value is the stable name used in text and JSON.
type Cause string

// The causes of a [Termination].
const (
	Resigned  Cause = "resigned"  // the seat gave up
	TimedOut  Cause = "timeout"   // the seat ran out of time
	Abandoned Cause = "abandoned" // the seat left
	// EndedEarly means that the match was shortened by the Finish method of its State, so it has a regular result.
	// President allows this between rounds; CORE7 does not.
	EndedEarly Cause = "early"
	// Canceled means that the match stopped without a result and through no single seat's fault: the players called it
	// off, or several timed out at once. It is allowed until the match is over.
	Canceled Cause = "canceled"
)

// HasSeat reports whether a termination with this cause names a seat. It is false for [EndedEarly], [Canceled] and the
// zero Cause.
func (c Cause) HasSeat() bool { return c != "" && c != EndedEarly && c != Canceled }

// String returns the cause and the seat, as in "resigned 2" or "early". It returns "" for the zero Termination.
func (t Termination) String() string {
	if !t.Cause.HasSeat() {
		return string(t.Cause)
	}
	return string(t.Cause) + " " + t.Seat.String()
}

func (t Termination) validate(seats int) error {
	switch t.Cause {
	case "", EndedEarly, Canceled:
		if t.Seat != 0 {
			return &ParseError{Code: CodeRange, Msg: "only a resignation, timeout or abandonment has a seat"}
		}
	case Resigned, TimedOut, Abandoned:
		if t.Seat < 0 || int(t.Seat) >= seats {
			return &ParseError{Code: CodeRange, Msg: "the termination names seat " + t.Seat.String() + ", which is not in the match"}
		}
	default:
		return &ParseError{Code: CodeUnknown, Msg: "unknown cause of termination: expected resigned, timeout, abandoned, canceled or early"}
	}
	return nil
}
