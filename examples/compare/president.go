package main

import (
	"cmp"
	"encoding/json"
	"strconv"
	"strings"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// presidentCode returns the error code of an illegal action.
func presidentCode(s president.State, a president.Action) string {
	reason, _ := s.Check(a).(president.Reason)
	return reason.Code()
}

func presidentSuite(e *engine) (suite, error) {
	rules, rulesErr := restriction(e.about.Rules, president.Default(4))
	ignore, ignoreErr := ignored[president.Reason](e.ignore, string(cards.CodeTwice))
	c := presidenttest.Comparison{
		Thorough: true, FromBeginning: !e.about.Positions, Rules: rules, Probes: e.probes.list,
		Ignore: func(s president.State, a president.Action) bool { return ignore[e.probes.code(s, a)] },
		Start: func(s president.State) presidenttest.Engine {
			position := ""
			if s.Round() > 0 {
				position = s.Notation()
			}
			return presidentEngine(e.start(s.Rules(), position), s)
		},
	}
	configure := func(found foundFunc) comparison[president.Record] {
		c.Timeout, c.Found = e.callTimeout(), found
		return c
	}
	return newSuite(configure, president.ParseRecord), cmp.Or(rulesErr, ignoreErr, e.checkReports(
		"turn", "hands", "legal", "distinct", "reversed", "places", "roles", "points", "over", "standings", "position", "sees", "events"))
}

func presidentEngine(m *match, start president.State) presidenttest.Engine {
	var events []president.Event
	e := presidenttest.Engine{
		Strict:   m.about.Strict,
		Apply:    applier(m, start, m.probes.encode, m.probes.code, &events),
		Turn:     converted(whole[int8](m, "turn"), func(seat int8) cards.Seat { return cards.Seat(seat) }),
		Hand:     perSeat[cards.Set](m, "hands"),
		Legal:    perSeat[[]president.Action](m, "legal"),
		Distinct: perSeat[[]president.Action](m, "distinct"),
		Reversed: whole[bool](m, "reversed"),
		Place:    perSeat[int](m, "places"),
		Role:     perSeat[president.Role](m, "roles"),
		Points:   perSeat[int](m, "points"),
		Over:     whole[bool](m, "over"),
		Standing: perSeat[int](m, "standings"),
		Notation: whole[string](m, "position"),
		Events:   converted(whole[[]json.RawMessage](m, "events"), observations(&events, presidentObservation)),
	}
	if sees := perSeat[seenCards](m, "sees"); sees != nil {
		e.Sees = func(seat cards.Seat) cards.Set {
			seen := cards.Set(sees(seat))
			if seen != 0 {
				m.sawCard.Store(true)
			}
			return seen
		}
	}
	return e
}

func presidentObservation(kind president.EventKind, seat cards.Seat) president.Observation {
	return president.Observation{Kind: kind, Seat: seat, To: cards.Nobody}
}

// presidentAction writes an action in JSON, with the given cards. Unlike MarshalJSON, it accepts seats that do not exist.
func presidentAction(a president.Action, names []string) string {
	head := `{"type":"` + a.Kind().String() + `","seat":` + strconv.Itoa(int(a.Seat()))
	if a.Kind() == president.KindPass {
		return head + "}"
	}
	return head + `,"cards":[` + strings.Join(names, ",") + "]}"
}

// cardNames returns the cards of a set as JSON strings. An invalid set ends in a card that does not exist.
func cardNames(set cards.Set) []string {
	names := make([]string, 0, set.Len()+1)
	for card := range (set & cards.Deck).All() {
		names = append(names, `"`+card.String()+`"`)
	}
	if !set.Valid() {
		names = append(names, `"1x"`)
	}
	return names
}
