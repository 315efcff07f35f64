package main

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
	"github.com/cardverse/rules/president/presidenttest"
)

// repeatedCard marks a set whose first card is sent twice. It consists of two bits that are not cards.
const repeatedCard cards.Set = 0b11

func presidentSuite(e *engine, o options) (suite, error) {
	rules, rulesErr := restriction(e.about.Rules, president.Default(4))
	ignore, ignoreErr := ignored[president.Reason](o.ignore, string(cards.CodeTwice))
	c := presidenttest.Comparison{
		Thorough: true, Timeout: o.timeout, FromBeginning: !e.about.Positions, Rules: rules, Probes: repeatedCards,
		Ignore: func(s president.State, a president.Action) bool {
			if a.Cards()&repeatedCard == repeatedCard {
				return slices.Contains(o.ignore, string(cards.CodeTwice))
			}
			reason, _ := s.Check(a).(president.Reason)
			return ignore[reason]
		},
		Start: func(s president.State) presidenttest.Engine {
			position := ""
			if s.Round() > 0 {
				position = s.Notation()
			}
			return presidentEngine(e.start(s.Rules(), position), s)
		},
	}
	return newSuite(c.Run, c.Check, president.ParseRecord, president.ParseAction), cmp.Or(rulesErr, ignoreErr, e.checkReports(
		"turn", "hands", "legal", "distinct", "reversed", "places", "roles", "points", "over", "standings", "position", "sees", "events"))
}

func presidentEngine(m *match, start president.State) presidenttest.Engine {
	if m == nil {
		return presidenttest.Engine{}
	}
	e := presidenttest.Engine{
		Strict:   m.about.Strict,
		Apply:    applier(m, start, presidentAction),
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
		Events: converted(whole[[]json.RawMessage](m, "events"), observations(func(kind president.EventKind, seat cards.Seat) president.Observation {
			return president.Observation{Kind: kind, Seat: seat, To: cards.Nobody}
		})),
	}
	if sees := perSeat[any](m, "sees"); sees != nil {
		e.Sees = func(seat cards.Seat) cards.Set { return cardsIn(sees(seat)) }
	}
	return e
}

// presidentAction writes an action in JSON. Unlike MarshalJSON, it accepts seats and cards that do not exist.
func presidentAction(a president.Action) string {
	if a.Kind() == president.KindPass {
		return fmt.Sprintf(`{"type":"pass","seat":%d}`, int(a.Seat()))
	}
	var list []string
	for card := range (a.Cards() & cards.Deck).All() {
		list = append(list, strconv.Quote(card.String()))
	}
	if a.Cards()&repeatedCard == repeatedCard {
		list = slices.Insert(list, 0, list[0])
	} else if !a.Cards().Valid() {
		list = append(list, `"1x"`)
	}
	return fmt.Sprintf(`{"type":"%v","seat":%d,"cards":[%s]}`, a.Kind(), int(a.Seat()), strings.Join(list, ","))
}

// repeatedCards lists actions that would be legal if a repeated card counted as two, or as one.
func repeatedCards(s president.State) (list []president.Action) {
	for seat := range s.Pending().Without(cards.Chance).All() {
		act := president.Play
		if s.Phase() == president.Returning {
			act = president.Return
		}
		legal := s.AppendDistinct(nil, seat)
		if i := slices.IndexFunc(legal, func(a president.Action) bool { return a.Cards() != 0 }); i >= 0 {
			set := legal[i].Cards()
			if list = append(list, act(seat, set|repeatedCard)); set.Len() > 1 {
				list = append(list, act(seat, set.Without(set.Highest())|repeatedCard))
			}
		}
	}
	return list
}

// cardsIn returns the strings within a JSON value that are cards.
func cardsIn(value any) (set cards.Set) {
	switch value := value.(type) {
	case string:
		if card, err := cards.ParseCard(value); err == nil {
			set = set.With(card)
		}
	case []any:
		for _, item := range value {
			set |= cardsIn(item)
		}
	case map[string]any:
		for _, item := range value {
			set |= cardsIn(item)
		}
	}
	return set
}
