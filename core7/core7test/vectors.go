package core7test

import (
	"encoding/json"
	"errors"
	"fmt"
	"strings"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/core7"
)

type vector = gametest.Case[core7.Action]

// Vectors returns a JSON file of n fresh cases in the format of the conformance vectors, for an engine in another
// language. They are endings and other actions of [Case] matches; every fourth is an illegal action.
// Rules works as in a [Comparison]. The command examples/vectors writes such a file.
//
// With a nil pick, all cases come from one match, so the file repeats a few cases however large n is.
func Vectors(n int, rules func(core7.Rules) core7.Rules, pick func(n int) int) ([]byte, error) {
	if n < 1 {
		return nil, errors.New("core7test: Vectors needs at least one case")
	}
	list := make([]vector, 0, min(n, 1<<10))
	for i := range n {
		r := restrictedCase(rules, pick)
		if err := r.Rules.Validate(); err != nil {
			return nil, err
		}
		if i%2 == 1 {
			r.Actions = r.Actions[:core7.NumSeats+1+cards.Pick(pick, len(r.Actions)-core7.NumSeats)]
		}
		v := lastVector(r)
		if s, _ := r.State(); i%4 == 3 {
			illegal := probes(s, false)
			a := illegal[cards.Pick(pick, len(illegal))]
			reason, _ := errors.AsType[core7.Reason](s.Check(a))
			v = vector{Clauses: reason.Clause().String(), Why: "An illegal action.", Code: reason.Code(), Rules: r.Rules, Setup: r.Actions, Action: a}
		}
		v.Name = fmt.Sprint("case ", i+1)
		list = append(list, v)
	}
	return conformance.Generate(list)
}

// lastVector returns the last action of a match as a case.
func lastVector(r core7.Record) vector {
	last := len(r.Actions) - 1
	v := vector{Clauses: core7.C4.String(), Why: "A legal action.", Rules: r.Rules, Setup: r.Actions[:last], Action: r.Actions[last]}
	s, _ := r.State()
	if result, over := s.Result(); over {
		v.Clauses = result.By.String()
	} else if r.Actions[last].Kind() == core7.KindDiscard {
		v.Clauses = core7.C8.String()
	}
	if e := lastEffects(r); e != 0 {
		v.Why = "These coincide: " + strings.Join(e.names(), "; ") + "."
	}
	return v
}

var conformance = gametest.Conformance[core7.State, core7.View, core7.Action, core7.Event, core7.Observation]{
	Name: "core7", Long: 120,
	Game: gametest.Game[core7.State, core7.View, core7.Action, core7.Event, core7.Observation]{
		Notation: core7.State.Notation,
		Model: func(start core7.State) gametest.Model[core7.Action] {
			m, _ := NewModel(start.Rules())
			return m
		},
	},
	Start: func(text json.RawMessage) (core7.State, int, error, error) {
		var rules core7.Rules
		unreadable := rules.UnmarshalJSON(text)
		s, err := core7.New(rules)
		return s, core7.NumSeats, unreadable, err
	},
	Action: func(text json.RawMessage) (a core7.Action, err error) {
		err = a.UnmarshalJSON(text)
		return a, err
	},
	Reason: func(err error) (code, clause string) {
		reason, _ := errors.AsType[core7.Reason](err)
		return reason.Code(), reason.Clause().String()
	},
	Result: func(s core7.State) any {
		if result, over := s.Result(); over {
			return result
		}
		return nil
	},
}
