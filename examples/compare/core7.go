package main

import (
	"cmp"
	"encoding/json"
	"fmt"

	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/core7/core7test"
)

func core7LaterOptions() []laterOption { return []laterOption{{"fewergrays", []string{"", "true"}}} }

func core7Suite(e *engine) (suite, error) {
	supported, rulesErr := parseSupport(e.about.Rules, core7.Default(), core7LaterOptions())
	ignore, ignoreErr := ignored[core7.Reason](e.ignore)
	c := core7test.Comparison{
		Thorough: true, FromBeginning: !e.about.Positions, Probes: malformedChoices,
		Ignore: func(s core7.State, a core7.Action) bool { return ignore[core7Code(s, a)] },
		Start: func(s core7.State) core7test.Engine {
			position := ""
			if initial, _ := core7.New(s.Rules()); s != initial {
				position = s.Notation()
			}
			return core7Engine(e.start(s.Rules(), position), s)
		},
	}
	configure := func(restrict func(core7.Rules) core7.Rules, found foundFunc) comparison[core7.Record] {
		c.Rules = restrict
		c.Timeout = e.callTimeout()
		c.Found = found
		return c
	}
	rules := func(r core7.Record) core7.Rules { return r.Rules }
	return newSuite(supported, configure, core7.ParseRecord, rules), cmp.Or(rulesErr, ignoreErr, e.checkReports(
		"pending", "hands", "legal", "wins", "over", "winner", "result", "position", "sees", "events"))
}

// core7Code returns the error code of an illegal action.
func core7Code(s core7.State, a core7.Action) string {
	reason, _ := s.Check(a).(core7.Reason)
	return reason.Code()
}

func core7Engine(m *match, start core7.State) core7test.Engine {
	ref := &reference[core7.State, core7.Event]{state: start}
	return core7test.Engine{
		Strict:   m.about.Strict,
		Apply:    applier(m, ref, core7Action, core7Code),
		Pending:  reported[cards.Seats](m, "pending"),
		Hand:     perSeat[core7.Hand](m, "hands"),
		Legal:    perSeat[[]core7.Action](m, "legal"),
		Wins:     perSeat[int](m, "wins"),
		Over:     reported[bool](m, "over"),
		Winner:   converted(reported[*int8](m, "winner"), optionalSeat),
		Result:   reported[core7.Result](m, "result"),
		Notation: reported[string](m, "position"),
		Sees:     perSeat[core7.Hand](m, "sees"),
		Events:   converted(reported[[]json.RawMessage](m, "events"), observations(&ref.events, core7Observation)),
	}
}

func core7Observation(kind core7.EventKind, seat cards.Seat) core7.Observation {
	return core7.Observation{Kind: kind, Seat: seat}
}

// core7Action writes an action in JSON. Unlike MarshalJSON, it accepts seats and colors that do not exist.
func core7Action(a core7.Action) string {
	argument := fmt.Sprintf(`"color":"%v"`, a.Color())
	if a.Kind() == core7.KindChoose {
		hand := []string{}
		for color := core7.Red; color <= core7.Gray; color++ {
			for range a.Hand().Count(color) {
				hand = append(hand, color.String())
			}
		}
		argument = `"hand":` + string(must(json.Marshal(hand)))
	}
	return fmt.Sprintf(`{"type":"%v","seat":%d,%s}`, a.Kind(), int(a.Seat()), argument)
}

// malformedChoices lists hands with too many cards and with none, and a color that does not exist.
func malformedChoices(s core7.State) (list []core7.Action) {
	eight := core7.HandOf(core7.Red, core7.Red, core7.Green, core7.Green, core7.Blue, core7.Blue, core7.Gray, core7.Gray)
	for seat := range s.Pending().All() {
		list = append(list, core7.Choose(seat, eight), core7.Choose(seat, core7.Hand{}), core7.Lock(seat, 0), core7.Discard(seat, 0))
	}
	return list
}
