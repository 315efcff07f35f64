package presidenttest

// This file selects the clause that a Comparison cites for a difference.

import (
	"errors"

	"github.com/cardverse/rules/president"
)

// clause returns the clause of the first effect, in the order of declaration, that is in both e and among. If there is
// none, it returns otherwise.
func (e effects) clause(among effects, otherwise president.Clause) president.Clause {
	if e&among == 0 {
		return otherwise
	}
	return (e & among).firstText().clause
}

// handClause returns the clause by which an action changed the hands.
func handClause(caused effects, last president.Action) president.Clause {
	switch last.Kind() {
	case president.KindReturn:
		return president.P24
	case president.KindDeal:
		return caused.clause(tiedGift, caused.clause(exchangesTwo|exchangesOne|exchangesNone, president.P3))
	}
	return 0
}

// turnClause returns the clause that decided whose turn it is after an action.
func turnClause(caused effects, last president.Action, s *president.State) president.Clause {
	switch last.Kind() {
	case president.KindPlay, president.KindPass:
		return nextTurnClause(caused, s.Rules())
	case president.KindDeal, president.KindReturn:
		return firstLeadClause(s)
	}
	return 0 // a start position has no last action
}

// nextTurnClause returns the clause that decided the turn after a play or a pass.
func nextTurnClause(caused effects, r president.Rules) president.Clause {
	for _, e := range []effects{winnerOut, equalSkips, playsEnder, clearsPasses, duringSkip, endsTrick, passHolds} {
		if caused&e != 0 {
			return effectTexts[e].clause
		}
	}
	if r.Reenter {
		return president.H2
	}
	return president.P8
}

// firstLeadClause returns the clause that selected the first leader of a round.
func firstLeadClause(s *president.State) president.Clause {
	switch {
	case s.Round() > 1:
		return president.P5
	case s.Rules().Opener == president.OpenerThree:
		return president.H1
	}
	return president.P4
}

// clauseOf returns the clause that forbids an action, or the most specific one that allows it.
func clauseOf(s president.State, a president.Action) string {
	next, err := s.Next(a)
	reason, illegal := errors.AsType[president.Reason](err)
	rules := s.Rules()
	switch {
	case illegal && reason.Clause() == 0:
		return ""
	case reason == president.ErrTooLow && s.Reversed():
		return president.P13.String()
	case reason == president.ErrTurn && a.Seat() == s.Skipped():
		return president.H3.String()
	case illegal:
		return reason.Clause().String()
	case a.Kind() == president.KindDeal:
		return president.P3.String()
	case a.Kind() == president.KindReturn:
		return president.P24.String()
	}
	caused := effectsOf(&rules, &s, a, &next)
	return caused.clause(opens|equals|equalSkips, caused.clause(leads|passes|inRevolution, president.P8)).String()
}
