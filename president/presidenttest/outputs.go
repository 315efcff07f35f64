package presidenttest

// This file pairs the values that an Engine reports with the right ones.

import (
	"slices"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

// addOutputs adds what the engine reports in the state s, causes before their consequences.
func (e Engine) addOutputs(list *outputList, before president.State, last president.Action, s president.State) {
	if s.Phase() != president.Dealing || roundEnded(s) {
		var caused effects
		if before != s {
			caused = effectsOf(new(s.Rules()), &before, last, &s)
		}
		e.addRoundOutputs(list, caused, last, s)
		e.addTurnOutputs(list, caused, last, s)
		e.addScoreOutputs(list, s)
		if e.Events != nil && before != s {
			*list = append(*list, e.eventsOutput(before, last))
		}
	}
	if e.Notation != nil {
		*list = append(*list, gametest.Output{Field: "Notation", Got: e.Notation(), Want: s.Notation(), Parts: notationFields})
	}
}

// roundEnded reports whether every seat has a place, which holds until the next deal begins.
func roundEnded(s president.State) bool { return s.Places().Len() == s.Rules().Players }

// outputList collects the values that an engine reports, with the right ones.
type outputList []gametest.Output

func (l *outputList) add(field string, arg, got, want any, clause president.Clause) {
	o := gametest.Output{Field: field, Arg: arg, Got: got, Want: want}
	if clause != 0 {
		o.Clause = clause.String()
	}
	*l = append(*l, o)
}

// addRoundOutputs adds the order of ranks, and each seat's cards and place.
func (e Engine) addRoundOutputs(list *outputList, caused effects, last president.Action, s president.State) {
	if e.Reversed != nil && s.Phase() == president.Playing {
		list.add("Reversed", nil, e.Reversed(), s.Reversed(), caused.clause(reverses|playsFour, president.P15))
	}
	for seat := range cards.Seat(s.Rules().Players) {
		if e.Hand != nil && !roundEnded(s) {
			list.add("Hand", seat, e.Hand(seat), s.Hand(seat), handClause(caused, last))
		}
		if e.Sees != nil && !roundEnded(s) {
			if seen := e.Sees(seat) & hiddenFrom(seat, s); seen != 0 {
				list.add("Sees", seat, "a set with "+seen.String(), "no hidden card", president.P27)
			}
		}
		if e.Place != nil {
			list.add("Place", seat, e.Place(seat), s.Places().Of(seat), caused.clause(outOnHighest|outOnLowest|outOnEnder|afterPenalty|endsRound, president.P17))
		}
	}
}

// addTurnOutputs adds whether the match is over, and the seat to play.
func (e Engine) addTurnOutputs(list *outputList, caused effects, last president.Action, s president.State) {
	if e.Over != nil {
		list.add("Over", nil, e.Over(), s.Phase() == president.Over, president.P21)
	}
	if e.Turn != nil && s.Phase() == president.Playing {
		list.add("Turn", nil, e.Turn(), s.Turn(), turnClause(caused, last, &s))
	}
}

// addScoreOutputs adds each seat's role, points and standing.
func (e Engine) addScoreOutputs(list *outputList, s president.State) {
	result, over := s.Result()
	for seat := range cards.Seat(s.Rules().Players) {
		if e.Role != nil && s.Role(seat) != 0 {
			list.add("Role", seat, e.Role(seat), s.Role(seat), president.P19)
		}
		if e.Points != nil {
			list.add("Points", seat, e.Points(seat), s.Points(seat), president.P20)
		}
		if e.Standing != nil && over {
			list.add("Standing", seat, e.Standing(seat), result.Standing(seat), president.P21)
		}
	}
}

// eventsOutput compares the events that the engine announces with those of the last action.
func (e Engine) eventsOutput(before president.State, last president.Action) gametest.Output {
	_, events, _ := before.Apply(last)
	// The announcements cover a whole deal, and the events only its last action.
	announced := slices.DeleteFunc(slices.Clone(e.Events()), func(o president.Observation) bool { return o.Kind == president.Dealt })
	return gametest.EventsOutput(announced, events, announces)
}

// addLegalOutputs adds the legal actions that the engine reports in the state s.
func (c Comparison) addLegalOutputs(list *outputList, e Engine, s president.State) {
	add := func(field string, seat cards.Seat, got, want []president.Action) {
		got = slices.Clone(got) // the engine may reuse its slice in the next call
		*list = append(*list, gametest.Output{Field: field, Arg: seat, Got: got, Want: want, Ordered: e.Strict, Unique: c.Thorough})
	}
	if s.Phase() == president.Dealing && !roundEnded(s) {
		return
	}
	for seat := range cards.Seat(s.Rules().Players) {
		if !s.Pending().Has(seat) && !c.Thorough {
			continue
		}
		if e.Legal != nil {
			add("Legal", seat, e.Legal(seat), s.AppendLegal(nil, seat))
		}
		if e.Distinct != nil {
			add("Distinct", seat, e.normalizedDistinct(&s, seat), s.AppendDistinct(nil, seat))
		}
	}
}

// normalizedDistinct returns the engine's Distinct list with the suits that AppendDistinct chooses, unless the engine is
// Strict. Actions that differ only in suits merge into one, but an exact repetition stays, so that it is reported.
func (e Engine) normalizedDistinct(s *president.State, seat cards.Seat) (list []president.Action) {
	listed := e.Distinct(seat)
	if e.Strict {
		return listed
	}
	for i, a := range listed {
		normalized, repeated := withLowestSuits(s, a), slices.Contains(listed[:i], a)
		if repeated || !slices.Contains(list, normalized) {
			list = append(list, normalized)
		}
	}
	return list
}

// hiddenFrom returns the cards in other hands that a seat has not seen.
func hiddenFrom(seat cards.Seat, s president.State) (hidden cards.Set) {
	v := s.View(seat)
	for other := range cards.Seat(s.Rules().Players) {
		hidden |= s.Hand(other) &^ v.Known(other)
	}
	return hidden &^ v.Gave() &^ v.Got()
}

// announces reports whether an observation, of which only the kind and seat are required, describes an event.
func announces(o president.Observation, e president.Event) bool {
	seatFits := e.Seat() == cards.Nobody || o.Seat == e.Seat()
	toFits := o.To <= 0 || o.To == e.To()
	cardsFit := o.Cards == 0 || o.Cards == e.Cards()
	numberFits := o.Number == 0 || o.Number == e.Number()
	placesFit := o.Places.Len() == 0 || o.Places == e.Places()
	return o.Kind == e.Kind() && seatFits && toFits && cardsFit && numberFits && placesFit
}

// withLowestSuits returns the action of AppendDistinct that is equivalent to a legal one.
func withLowestSuits(s *president.State, a president.Action) president.Action {
	var set cards.Set
	for _, rank := range ranks {
		set |= lowest(s.Hand(a.Seat()).OfRank(rank), a.Cards().OfRank(rank).Len())
	}
	switch {
	case s.Check(a) != nil || a.Kind() == president.KindPass:
		return a
	case a.Kind() == president.KindReturn:
		return president.Return(a.Seat(), set)
	}
	return president.Play(a.Seat(), set)
}
