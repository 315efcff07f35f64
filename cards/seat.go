package cards

import "strconv"

// Seat identifies a participant. Players are numbered from 0; negative values
// are not players.
type Seat int8

const (
	// Spectator watches and holds no cards. An unknown seat gets the View of a spectator.
	Spectator Seat = -1
	// Chance is the chance seat, which performs random actions such as the deal.
	// When it is pending, the caller must supply those actions.
	Chance Seat = -2
	// Nobody means no seat, such as the winner of a tie or the seat to act in a
	// finished match.
	Nobody Seat = -3
)

// MaxSeat is the highest seat that [Seats] can hold.
const MaxSeat Seat = 14

// String returns the number of the seat, or spectator, chance, nobody.
func (s Seat) String() string {
	switch s {
	case Spectator:
		return "spectator"
	case Chance:
		return "chance"
	case Nobody:
		return "nobody"
	}
	return strconv.Itoa(int(s))
}

// ParseSeat reads the number of a seat, from 0 to [MaxSeat]. The error is a *[ParseError].
func ParseSeat(text string) (Seat, error) { return parseSeat(text, 0) }

// parseSeat parses a seat number from low to MaxSeat.
func parseSeat(text string, low Seat) (Seat, error) {
	if n, err := strconv.Atoi(text); err == nil && int(low) <= n && n <= int(MaxSeat) && strconv.Itoa(n) == text {
		return Seat(n), nil
	}
	msg := "a whole number from " + strconv.Itoa(int(low)) + " to " + strconv.Itoa(int(MaxSeat)) + " is expected"
	return 0, ParseError{Code: CodeRange, Msg: msg}.In(text)
}
