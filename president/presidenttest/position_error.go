package presidenttest

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// positionError describes an invalid Position in terms of its fields.
type positionError struct {
	problem string
	cause   error // ErrSeats or a *president.ParseError, whose own messages do not name the fields
}

func (e *positionError) Error() string { return "presidenttest: invalid Position: " + e.problem }
func (e *positionError) Unwrap() error { return e.cause }

// outOfRange describes the first field that has the wrong length or names a seat, card or round that does not exist.
func (p Position) outOfRange() string {
	n := p.Rules.Players
	switch {
	case len(p.Hands) != n:
		return fmt.Sprintf("Hands has %d hands for %d players", len(p.Hands), n)
	case p.Points != nil && len(p.Points) != n:
		return fmt.Sprintf("Points has %d numbers for %d players", len(p.Points), n)
	case len(p.Before) != 0 && len(p.Before) != n:
		return fmt.Sprintf("Before has %d seats for %d players", len(p.Before), n)
	case p.Round < 0 || p.Round > p.Rules.Rounds:
		return fmt.Sprintf("Round is %d, but Rules.Rounds is %d", p.Round, p.Rules.Rounds)
	case len(p.Skipped) > 1:
		return fmt.Sprintf("Skipped has %d seats, but a set skips only one", len(p.Skipped))
	case len(p.Penalized) > 0 && len(p.out())+len(p.Penalized) >= n:
		return "Out and Penalized leave no seat in the round"
	case !p.Top.Valid():
		return "Top contains a bit that is not a card"
	}
	if seat := slices.IndexFunc(p.Hands, func(hand cards.Set) bool { return !hand.Valid() }); seat >= 0 {
		return fmt.Sprintf("Hands[%d] contains a bit that is not a card", seat)
	}
	fields := []string{"Turn", "Passed", "Skipped", "Out", "Penalized", "Before", "Owner"}
	for i, seats := range [][]cards.Seat{{p.Turn}, p.Passed, p.Skipped, p.Out, p.Penalized, p.Before, {p.Owner}} {
		for _, seat := range seats {
			exists := seat >= 0 && int(seat) < n
			isIgnored := fields[i] == "Owner" && p.Top == 0
			if !exists && !isIgnored {
				return fmt.Sprintf("%s names seat %d, but the seats are 0 to %d", fields[i], int(seat), n-1)
			}
		}
	}
	return ""
}

// explain converts the parse error for a position's notation into an error that names its fields. All fields must be in
// range.
func (p Position) explain(err error) error {
	problem := cmp.Or(p.cardProblem(), p.roundProblem(), p.houseRuleProblem(), p.trickProblem(), p.seatProblem())
	if parse, ok := errors.AsType[*president.ParseError](err); ok && problem == "" {
		problem = parserProblem(parse)
	}
	return &positionError{problem, err}
}

// parserProblem describes a problem that only the parser has found, after the fields that may cause it.
//
// It has to read the message, "invalid state: invariant (clause)". A ParseError does not wrap the InvalidError, and no
// exported function returns an invalid State on which to call Validate.
func parserProblem(parse *president.ParseError) string {
	violation, ok := strings.CutPrefix(parse.Msg, "invalid state: ")
	if !ok {
		return "Points: " + parse.Msg // the one field whose numbers can be too large to parse
	}
	_, clause, _ := strings.Cut(strings.TrimSuffix(violation, ")"), " (")
	return cmp.Or(clauseFields[clause], "Hands") + ": " + violation
}

// clauseFields maps a clause to the Position fields that its invariants constrain.
var clauseFields = map[string]string{
	"P4": "Turn", "P5": "Turn and Before", "P8": "Turn, Owner and Passed", "P9": "Passed", "P13": "Reversed", "P17": "Out and Penalized",
	"P19": "Before", "P20": "Points", "H1": "Hands and Turn", "H3": "Skipped", "H4": "Top",
}

// cardProblem describes the first inconsistency in Hands and Top, or returns "".
func (p Position) cardProblem() string {
	holders := 0
	for seat, hand := range p.Hands {
		if both := hand & p.Top; both != 0 {
			return fmt.Sprintf("%v is in both Hands[%d] and Top", both.Lowest(), seat)
		}
		for other := range seat {
			if both := hand & p.Hands[other]; both != 0 {
				return fmt.Sprintf("%v is in both Hands[%d] and Hands[%d]", both.Lowest(), other, seat)
			}
		}
		dealt, field := hand, fmt.Sprintf("Hands[%d]", seat)
		if p.Top != 0 && int(p.Owner) == seat {
			dealt, field = hand|p.Top, field+" with Top"
		}
		if size := p.Rules.HandSize(cards.Seat(seat)); dealt.Len() > size {
			return fmt.Sprintf("%s has %d cards, but seat %d is dealt %d (P3)", field, dealt.Len(), seat, size)
		}
		if hand != 0 {
			holders++
		}
	}
	switch {
	case holders < 2:
		return "Hands: fewer than two seats have cards, so the round is over (P18)"
	case p.Top != p.Top.OfRank(p.Top.Lowest().Rank()):
		return fmt.Sprintf("Top is %v, which has more than one rank (P7)", p.Top)
	}
	return ""
}

// roundProblem describes a conflict between the round and Before, or returns "".
func (p Position) roundProblem() string {
	switch {
	case p.Round > 1 && len(p.Before) == 0:
		return fmt.Sprintf("Round is %d, so Before must list the places of the previous round", p.Round)
	case p.Round == 1 && len(p.Before) > 0:
		return "Before is set, but Round is 1"
	case len(p.Before) > 0 && p.Rules.Rounds == 1:
		return "Before is set, so this is round 2, but Rules.Rounds is 1"
	}
	return ""
}

// houseRuleProblem describes a field that needs a house rule that is off, or returns "".
func (p Position) houseRuleProblem() string {
	switch {
	case len(p.Penalized) > 0 && !p.Rules.Penalty:
		return "Penalized needs Rules.Penalty (H5)"
	case len(p.Skipped) > 0 && p.Rules.Equal != president.EqualSkips:
		return "Skipped needs Rules.Equal to be EqualSkips (H3)"
	}
	return ""
}

// trickProblem describes the first conflict among Top, Owner, Turn, Passed and Skipped, or returns "".
func (p Position) trickProblem() string {
	waiting := slices.Concat(p.Passed, p.Skipped)
	switch {
	case p.Top == 0 && len(waiting) > 0:
		return fmt.Sprintf("Passed or Skipped names seat %v, but Top is empty", waiting[0])
	case p.Top != 0 && slices.Contains(waiting, p.Owner):
		return fmt.Sprintf("Passed or Skipped names seat %v, which is the Owner of Top", p.Owner)
	case slices.Contains(waiting, p.Turn):
		return fmt.Sprintf("Turn is seat %v, which is in Passed or Skipped", p.Turn)
	case p.Top != 0 && p.Turn == p.Owner:
		return fmt.Sprintf("Turn is seat %v, which is the Owner of Top", p.Turn)
	}
	return ""
}

// seatProblem describes the first seat that is missing from a list or does not belong in it, or returns "".
func (p Position) seatProblem() string {
	waiting, placed := slices.Concat(p.Passed, p.Skipped), slices.Concat(p.out(), p.Penalized)
	for i, hand := range p.Hands {
		switch seat := cards.Seat(i); {
		case hand == 0 && (seat == p.Turn || slices.Contains(waiting, seat)):
			return fmt.Sprintf("Hands[%d] is empty, so seat %d cannot be in Turn, Passed or Skipped", i, i)
		case hand == 0 && !slices.Contains(placed, seat):
			return fmt.Sprintf("Hands[%d] is empty, but seat %d is in neither Out nor Penalized", i, i)
		case hand != 0 && slices.Contains(placed, seat):
			return fmt.Sprintf("Out or Penalized names seat %d, but Hands[%d] is not empty", i, i)
		case len(p.Before) > 0 && !slices.Contains(p.Before, seat):
			return fmt.Sprintf("Before lacks seat %d", i)
		}
	}
	if len(slices.Compact(slices.Sorted(slices.Values(placed)))) < len(placed) {
		return "Out and Penalized name a seat twice"
	}
	return ""
}
