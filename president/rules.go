package president

import (
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/notation"
)

const (
	// MinPlayers is the smallest number of players (P1).
	MinPlayers = 3
	// MaxPlayers is the largest number of players (P1).
	MaxPlayers = 6
	// MaxRounds is the largest number of rounds of a match.
	MaxRounds = 1000
)

// Rules contains the options of a match. The zero value is invalid; start from [Default]. Opener and the fields after
// it are house rules: their zero values select the official rules, and every combination is valid.
//
// A literal such as Rules{Players: 4, Rounds: 1} is valid but turns Revolution off, unlike Default.
type Rules struct {
	Players    int         // 3 to 6, on seats 0 to Players-1 (P1)
	Rounds     int         // 1 to MaxRounds (P21)
	Revolution bool        // four of a kind reverse the order (P13, P16); on in Default, off if a literal omits it
	Leader     Leader      // selects the leader from the second round on (P5)
	Opener     Opener      // selects the first round's leader and any required opening card (H1)
	Reenter    bool        // a pass holds until the next set is played, not until the trick ends (H2)
	Equal      Equal       // whether a set of equal rank may follow, and what it does (H3)
	Enders     cards.Ranks // ranks that end the trick at once, as in cards.RanksOf(cards.Eight, cards.Two) (H4)
	Penalty    bool        // a seat that goes out with the highest rank, or one of Enders, takes the worst place (H5)
	Exchange   Exchange    // how many cards are exchanged (H6)
}

// Leader selects who leads the first trick of each round after the first (P5). It works with flag.TextVar.
type Leader uint8

const (
	// LeaderLast, the default: the last place of the previous round.
	LeaderLast Leader = iota
	// LeaderPresident: the first place of the previous round.
	LeaderPresident
	// LeaderSeat0: seat 0, as in the first round.
	LeaderSeat0

	numLeaders
)

var leaderName = [numLeaders]string{"last", "president", "seat0"}

// String returns the name of the option: last, president or seat0.
func (l Leader) String() string {
	if l >= numLeaders {
		return "unknown"
	}
	return leaderName[l]
}

// ParseLeader returns the option with the given name, in any letter case. The error is a *[ParseError].
func ParseLeader(name string) (Leader, error) {
	l, err := notation.ReadName(name, LeaderLast, numLeaders-1)
	return l, notation.Locate(err, name)
}

// Opener selects who leads the first trick of a match (H1). It works with flag.TextVar.
type Opener uint8

const (
	// OpenerSeat0, the default: seat 0, with any set.
	OpenerSeat0 Opener = iota
	// OpenerThree: the holder of the 3 of clubs, with a set that contains it.
	OpenerThree

	numOpeners
)

var openerName = [numOpeners]string{"seat0", "3c"}

// String returns the name of the option: seat0 or 3c.
func (o Opener) String() string {
	if o >= numOpeners {
		return "unknown"
	}
	return openerName[o]
}

// Equal selects what a set of the same rank as the last one does (H3). It works with flag.TextVar.
type Equal uint8

const (
	// EqualNever, the default: it cannot be played.
	EqualNever Equal = iota
	// EqualAnswers: it may follow the last set, like a higher rank.
	EqualAnswers
	// EqualSkips: it may follow, and the next seat eligible to follow is skipped.
	EqualSkips

	numEquals
)

var equalName = [numEquals]string{"never", "answers", "skips"}

// String returns the name of the option: never, answers or skips.
func (e Equal) String() string {
	if e >= numEquals {
		return "unknown"
	}
	return equalName[e]
}

// Exchange selects how many cards are exchanged before a later round (H6). It works with flag.TextVar.
type Exchange uint8

const (
	// ExchangeTwo, the default: two between first and last place, one between second and second to last.
	ExchangeTwo Exchange = iota
	// ExchangeOne: one between first and last place.
	ExchangeOne
	// ExchangeNone: none, play begins when the last hand is dealt.
	ExchangeNone

	numExchanges
)

var exchangeName = [numExchanges]string{"two", "one", "none"}

// String returns the name of the option: two, one or none.
func (e Exchange) String() string {
	if e >= numExchanges {
		return "unknown"
	}
	return exchangeName[e]
}

// Default returns the default rules for a number of players: one round, revolution on, [LeaderLast] and no house rules.
func Default(players int) Rules { return Rules{Players: players, Rounds: 1, Revolution: true} }

// Validate reports [ErrPlayers], [ErrRounds], [ErrLeader], [ErrOpener], [ErrEquals], [ErrEnders] or [ErrExchange] for
// invalid rules.
func (r Rules) Validate() error {
	switch {
	case r.Players < MinPlayers || r.Players > MaxPlayers: // P1
		return ErrPlayers
	case r.Rounds < 1 || r.Rounds > MaxRounds: // P21
		return ErrRounds
	case r.Leader >= numLeaders: // P5
		return ErrLeader
	case r.Opener >= numOpeners: // H1
		return ErrOpener
	case r.Equal >= numEquals: // H3
		return ErrEquals
	case !r.Enders.Valid(): // H4
		return ErrEnders
	case r.Exchange >= numExchanges: // H6
		return ErrExchange
	}
	return nil
}

// HandSize returns the number of cards that a seat is dealt: as if one card at a time from seat 0, so the lowest seats
// hold the extra card (P3). It is 0 for rules that are not valid and for seats that do not play.
func (r Rules) HandSize(seat cards.Seat) int { // P3
	if r.Validate() != nil || int(seat) < 0 || int(seat) >= r.Players {
		return 0
	}
	size := deckSize / r.Players
	if int(seat) < deckSize%r.Players {
		size++
	}
	return size
}

const deckSize = 52

// MaxActions returns the maximum number of actions in a match, or 0 for invalid rules. With house rules it is an upper
// bound that may not be reachable.
//
// In the longest round, every card is led as a single, all others pass, and the last seat keeps one card. However, all
// seats but one must first win the lead by beating a set, which saves a round of passes. Re-entry (H2) removes that
// saving.
func (r Rules) MaxActions() int {
	if r.Validate() != nil {
		return 0
	}
	n := r.Players
	plays := deckSize - 1
	fullRoundsOfPasses := deckSize - n - (n - 1) // one for each card but the n last ones and the n-1 that are beaten
	passesAfterGoingOut := n*(n-1)/2 - 1         // the sum of n-1 down to 2
	passes := fullRoundsOfPasses*(n-1) + passesAfterGoingOut
	if houseOf(r) != 0 {
		passes = (n - 1) * (plays - 1)
	}
	returns := 2
	switch {
	case r.Exchange == ExchangeNone: // H6
		returns = 0
	case n == MinPlayers || r.Exchange == ExchangeOne: // P24, H6
		returns = 1
	}
	return r.Rounds*(n+plays+passes+returns) - returns
}

// Clause names a clause of the rules, as in P7, or of the house rules, as in H2. The zero Clause means none.
type Clause uint8

// The clauses. README.md in this directory states each one.
const (
	P1 Clause = 1 + iota
	P2
	P3
	P4
	P5
	P6
	P7
	P8
	P9
	P10
	P11
	P12
	P13
	P14
	P15
	P16
	P17
	P18
	P19
	P20
	P21
	P22
	P23
	P24
	P25
	P26
	P27
	P28
	P29
	P30
	P31
	H1
	H2
	H3
	H4
	H5
	H6

	numClauses
)

var clauseText = [numClauses]string{"-", "P1", "P2", "P3", "P4", "P5", "P6", "P7", "P8", "P9", "P10", "P11", "P12", "P13",
	"P14", "P15", "P16", "P17", "P18", "P19", "P20", "P21", "P22", "P23", "P24", "P25", "P26", "P27", "P28", "P29",
	"P30", "P31", "H1", "H2", "H3", "H4", "H5", "H6"}

// String returns the name of the clause, as in P7, and "-" for none.
func (c Clause) String() string {
	if c >= numClauses {
		return clauseText[0]
	}
	return clauseText[c]
}
