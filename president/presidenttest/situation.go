package presidenttest

import (
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// Situation is a rare event in a match. [Situated] generates a match that contains it.
type Situation uint8

const (
	Revolution        Situation = 1 + iota // a set of four reverses the order (P13)
	CounterRevolution                      // a set of four beats a set of four: the order is normal again (P14)
	ReversedExchange                       // an exchange follows a round that ended in the reversed order (P6, P15, P23)
	OutOnSingle                            // a seat goes out on a single card (P17)
	OutOnPair                              // a seat goes out on a pair
	OutOnTriple                            // a seat goes out on three of a kind
	OutOnFour                              // a seat goes out on four of a kind
	TrickEndsOnPlay                        // a play ends the trick: nobody is left to follow (P10, H3), or its rank ends tricks (H4)
	// The trick's winner is out, so the next seat leads, and that seat does not directly follow the last to pass (P11).
	LeadAfterWinnerOut
	TiesAmongBest // suits decide which cards a giver has to give (P23)
	GiftsComeBack // the president returns exactly the cards that it received (P24)
	FourOfAKind   // a set of four is played; without revolution it reverses nothing (P7, P16)
	OutOnLead     // a seat goes out as it leads a trick (P17)
	OutOnAnswer   // a seat goes out by following another seat's set (P17)

	numSituations
)

var situationName = [numSituations]string{"none", "revolution", "counter-revolution", "reversed exchange",
	"out on a single", "out on a pair", "out on a triple", "out on a four", "trick ends on a play",
	"lead after the winner is out", "ties among the best", "gifts come back",
	"four of a kind", "out on a lead", "out on an answer"}

// String returns the name of the situation, as in "out on a four".
func (sit Situation) String() string {
	if sit >= numSituations {
		return situationName[0]
	}
	return situationName[sit]
}

// Situations lists all situations in the order of their declaration.
func Situations() []Situation {
	list := make([]Situation, 0, numSituations-1)
	for w := Situation(1); w < numSituations; w++ {
		list = append(list, w)
	}
	return list
}

// isOutOnSet reports whether the situation is going out on a set of a particular size.
func (sit Situation) isOutOnSet() bool { return sit >= OutOnSingle && sit <= OutOnFour }

// lastSetSize returns that size.
func (sit Situation) lastSetSize() int { return int(sit-OutOnSingle) + 1 }

func (sit Situation) needsRevolution() bool {
	return sit == Revolution || sit == CounterRevolution || sit == ReversedExchange
}

// startsWithFour reports whether the way to the situation is to play a set of four early.
func (sit Situation) startsWithFour() bool { return sit.needsRevolution() || sit == FourOfAKind }

func (sit Situation) needsExchange() bool { return sit == ReversedExchange || sit.isWithinExchange() }

// isWithinExchange reports whether the situation is over before the round's first play.
func (sit Situation) isWithinExchange() bool { return sit == TiesAmongBest || sit == GiftsComeBack }

// occurs reports whether action a produces the situation. It does not detect those within the exchange.
func (sit Situation) occurs(before, after president.State, a president.Action) bool {
	switch a.Kind() {
	case president.KindPlay:
		return sit.occursOnPlay(&before, &after, a)
	case president.KindPass:
		return sit == LeadAfterWinnerOut && leadJumps(&before, &after, a.Seat())
	}
	return false
}

func (sit Situation) occursOnPlay(before, after *president.State, a president.Action) bool {
	isFour := a.Cards().Len() == 4
	isLastSet := a.Cards() == before.Hand(a.Seat())
	roundContinues := after.Phase() == president.Playing
	switch sit {
	case Revolution, FourOfAKind:
		return isFour
	case CounterRevolution:
		return isFour && !isLead(before) && before.Reversed()
	case ReversedExchange:
		endsReversed := before.Reversed() != isFour // the state after the round has the normal order again (P15)
		return !roundContinues && endsReversed
	case OutOnSingle, OutOnPair, OutOnTriple, OutOnFour:
		return isLastSet && a.Cards().Len() == sit.lastSetSize()
	case OutOnLead:
		return isLastSet && isLead(before)
	case OutOnAnswer:
		return isLastSet && !isLead(before)
	case TrickEndsOnPlay:
		return roundContinues && isLead(after)
	}
	return false
}

// leadJumps reports whether a pass ends a trick whose winner is out, and the leader is not the seat after the one that passed.
func leadJumps(before, after *president.State, passer cards.Seat) bool { // P11
	_, winner := before.Top()
	winnerIsOut := before.Hand(winner) == 0
	return isLead(after) && winnerIsOut && after.Turn() != nextWithCards(after, after.Rules().Players, passer)
}
