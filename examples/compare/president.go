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

// presidentLaterOptions returns none while the kit generates every option.
func presidentLaterOptions() []laterOption { return nil }

func presidentSuite(e *engine) (suite, error) {
	supported, rulesErr := parseSupport(e.about.Rules, president.Default(4), presidentLaterOptions())
	ignore, ignoreErr := ignored[president.Reason](e.ignore, string(cards.CodeTwice))
	c := presidenttest.Comparison{
		Thorough: true, FromBeginning: !e.about.Positions, Probes: e.probes.list,
		Ignore: func(s president.State, a president.Action) bool {
			emptyReturn := a == president.Return(a.Seat(), 0) // its own code is that of any wrong number of cards
			return ignore[e.probes.code(s, a)] || emptyReturn && ignore[president.ErrNoCards.Code()]
		},
		Start: func(s president.State) presidenttest.Engine {
			position := ""
			if s.Round() > 0 {
				position = s.Notation()
			}
			return presidentEngine(e.start(s.Rules(), position), s)
		},
	}
	configure := func(restrict func(president.Rules) president.Rules, found foundFunc) comparison[president.Record] {
		c.Rules = restrict
		c.Timeout = e.callTimeout()
		c.Found = found
		return c
	}
	rules := func(r president.Record) president.Rules { return r.Rules }
	return newSuite(supported, configure, parsePresidentRecord, rules), cmp.Or(rulesErr, ignoreErr, e.checkReports(
		"turn", "hands", "legal", "distinct", "reversed", "places", "roles", "points", "over", "standings", "position", "sees", "events"))
}

// parsePresidentRecord parses a record to check. An engine that fails on start leaves a record without actions, in which a
// Comparison would have nothing to compare, so such a record gets a deal.
func parsePresidentRecord(text string) (president.Record, error) {
	r, err := president.ParseRecord(text)
	if err != nil || len(r.Actions) > 0 {
		return r, err
	}
	s, err := r.State()
	if deals := s.Shuffled(nil); len(deals) > 0 {
		r.Actions = deals[:1]
	}
	return r, err
}

func presidentEngine(m *match, start president.State) presidenttest.Engine {
	ref := &reference[president.State, president.Event]{state: start}
	e := presidenttest.Engine{
		Strict:   m.about.Strict,
		Apply:    applier(m, ref, m.probes.encode, m.probes.code),
		Turn:     converted(reported[int8](m, "turn"), func(seat int8) cards.Seat { return cards.Seat(seat) }),
		Hand:     perSeat[cards.Set](m, "hands"),
		Legal:    perSeat[[]president.Action](m, "legal"),
		Distinct: perSeat[[]president.Action](m, "distinct"),
		Reversed: reported[bool](m, "reversed"),
		Place:    perSeat[int](m, "places"),
		Role:     perSeat[president.Role](m, "roles"),
		Points:   perSeat[int](m, "points"),
		Over:     reported[bool](m, "over"),
		Standing: perSeat[int](m, "standings"),
		Notation: reported[string](m, "position"),
		Events:   converted(reported[[]json.RawMessage](m, "events"), observations(&ref.events, presidentObservation)),
	}
	if sees := perSeat[seenCards](m, "sees"); sees != nil {
		e.Sees = func(seat cards.Seat) cards.Set {
			seen := sees(seat)
			m.sees.add(seen, ref.state.Hand(seat))
			return seen.set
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
