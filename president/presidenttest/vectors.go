package presidenttest

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/cardverse/rules/ai/gametest"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/president"
)

type vector = gametest.Case[president.Action]

// Vectors returns a JSON file of n fresh cases in the format of the conformance vectors, for an engine in another
// language. They are the actions of [Case] matches on which the most effects coincide; every fourth is an illegal action.
// Rules works as in a [Comparison]. The command examples/vectors writes such a file.
//
// With a nil pick, all cases come from one match, so the file repeats a few cases however large n is.
func Vectors(n int, rules func(president.Rules) president.Rules, pick func(n int) int) ([]byte, error) {
	if n < 1 {
		return nil, errors.New("presidenttest: Vectors needs at least one case")
	}
	var list []vector
	for covered := new(pairs); len(list) < n; {
		r := restrictedCase(rules, pick)
		if err := r.Rules.Validate(); err != nil {
			return nil, err
		}
		for range 3 {
			v, found := covered.takeVector(r)
			if !found { // start over, so that a long file covers the rare pairs repeatedly
				*covered = pairs{}
				v, _ = covered.takeVector(r)
			}
			list = append(list, v)
		}
		list = append(list, illegalVector(r, pick))
	}
	for i := range list {
		list[i].Name = fmt.Sprint("case ", i+1)
	}
	return conformance.Generate(list[:n])
}

// takeVector returns the action of a match that has the most pairs of effects missing from p, and adds them to p.
func (p *pairs) takeVector(r president.Record) (v vector, found bool) {
	var best effects
	before, _ := president.New(r.Rules)
	for step := range r.Replay() {
		if e := effectsOf(&r.Rules, &before, step.Action, &step.State); p.countMissing(e) > p.countMissing(best) {
			best, v = e, vectorOf(r, step.Index, e)
		}
		before = step.State
	}
	p.add(best)
	return v, best != 0
}

// vectorOf returns the action with the given index, whose effects are e, as a case.
func vectorOf(r president.Record, index int, e effects) vector {
	var names, clauses []string
	for ; e != 0; e &= e - 1 {
		names = append(names, e.firstText().name)
		if clause := e.firstText().clause.String(); !slices.Contains(clauses, clause) {
			clauses = slices.Insert(clauses, 0, clause) // the later effects are the more specific ones
		}
	}
	return vector{
		Clauses: strings.Join(clauses, " "), Why: "These coincide: " + strings.Join(names, "; ") + ".",
		Rules: r.Rules, Setup: r.Actions[:index], Action: r.Actions[index],
	}
}

// illegalVector picks a position of a match, and then a reason and an action that is illegal for it.
func illegalVector(r president.Record, pick func(n int) int) vector {
	players := r.Rules.Players // their hands are dealt first
	r.Actions = r.Actions[:players+cards.Pick(pick, len(r.Actions)-players+1)]
	s, _ := r.State()
	var reasons []president.Reason
	actions := map[president.Reason][]president.Action{}
	for _, a := range append(probes(s, false), president.Return(0, cards.Deck)) { // the last is illegal in every phase
		reason, _ := errors.AsType[president.Reason](s.Check(a))
		actions[reason] = append(actions[reason], a)
		if len(actions[reason]) == 1 {
			reasons = append(reasons, reason)
		}
	}
	reason := reasons[cards.Pick(pick, len(reasons))]
	return vector{
		Clauses: reason.Clause().String(), Why: "An illegal action.", Code: reason.Code(),
		Rules: r.Rules, Setup: r.Actions, Action: actions[reason][cards.Pick(pick, len(actions[reason]))],
	}
}

var conformance = gametest.Conformance[president.State, president.View, president.Action, president.Event, president.Observation]{
	Name: "president",
	Game: gametest.Game[president.State, president.View, president.Action, president.Event, president.Observation]{
		Notation: president.State.Notation,
		Model: func(start president.State) gametest.Model[president.Action] {
			m, _ := NewModel(start.Rules())
			return m
		},
	},
	Start: func(text json.RawMessage) (president.State, int, error, error) {
		var rules president.Rules
		unreadable := rules.UnmarshalJSON(text)
		s, err := president.New(rules)
		return s, rules.Players, unreadable, err
	},
	Action: func(text json.RawMessage) (a president.Action, err error) {
		err = a.UnmarshalJSON(text)
		return a, err
	},
	Reason: func(err error) (code, clause string) {
		reason, _ := errors.AsType[president.Reason](err)
		return reason.Code(), reason.Clause().String()
	},
	Result: func(s president.State) any {
		if result, over := s.Result(); over {
			return result
		}
		return nil
	},
}
