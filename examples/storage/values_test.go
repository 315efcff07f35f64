package storage_test

import (
	"errors"
	"fmt"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/game"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/president"
)

// duel returns a finished match of CORE7.
func duel() core7.Record {
	r := core7.Record{Rules: core7.Rules{Cycle: core7.RedBlueGreen}, Tags: cards.Tags{Players: []string{"Ann", "น้ำ"}, Finished: true}}
	for s := must(r.State()); s.Pending() != 0; s = must(r.State()) {
		legal := s.View(s.Pending().First()).AppendLegal(nil)
		r.Actions = append(r.Actions, legal[len(r.Actions)*47%len(legal)])
	}
	return r
}

// round returns a finished match of President with every house rule.
func round() president.Record {
	r := president.Record{
		Rules: must(president.ParseRules("3x1+seat0,opener=3c,reenter,equal=skips,enders=82,penalty,exchange=one")),
		Tags:  cards.Tags{Date: "2026-01-02", Finished: true, Extra: []cards.Tag{{Name: "Site", Value: `"A" & <B>`}}},
	}
	r.Actions = must(r.State()).Shuffled(nil)
	for s := must(r.State()); s.Pending() != 0; s = must(r.State()) {
		legal := s.View(s.Pending().First()).AppendLegal(nil)
		r.Actions = append(r.Actions, legal[len(legal)/2])
	}
	return r
}

// releasedValues returns values of the data types of release dcb2cb0, by name. It must compile against that release.
func releasedValues() map[string]any {
	d, r := duel(), round()
	dt, rt := must(d.For(0)), must(r.For(0))
	dResult, _ := dt.View.Result()
	rResult, _ := rt.View.Result()
	values := byType(
		cards.Card(5), cards.SetOf(5, 55), cards.Ten, r.Rules.Enders, cards.Hearts, cards.Chance, cards.SeatsOf(2, cards.Chance),
		r.Tags, r.Tags.Extra[0], cards.CodeEnd, cards.ParseError{Offset: 3, Code: cards.CodeEnd, Msg: "early"},
		game.ErrStale, game.Receipt{Action: 3, Seen: 5, Repeated: true},
		ai.Expert, ai.Estimate{Mean: 0.5, Half: 0.25, Worlds: 3}, ai.BotError{Seat: 2, Err: errors.New("no answer in time")},

		core7.Blue, core7.RedBlueGreen, core7.Locking, core7.KindLock, core7.Revealed, core7.C7, core7.ErrNotHeld,
		d, d.Rules, d.Actions[0], d.Actions[0].Hand(), dt, dt.View, dt.Observations[0], dResult,
		core7.Round{Played: [2]core7.Color{core7.Red, core7.Green}, Discarded: core7.Gray},
		core7.IllegalError{Action: d.Actions[2], Reason: core7.ErrLocked, Pending: 2},
		core7.InvalidError{Clause: core7.C7, Invariant: "x"}, core7.ReplayError{Index: 3, Err: core7.ErrLocked},

		president.LeaderSeat0, president.OpenerThree, president.EqualSkips, president.ExchangeOne, president.Ass,
		president.Playing, president.KindPass, president.TrickEnded, president.P7, president.ErrTooLow,
		r, r.Rules, r.Actions[0], rt, rt.View, rt.Observations[0], rResult, rResult.Places,
		president.IllegalError{Action: r.Actions[0], Reason: president.ErrNoDeal},
		president.InvalidError{Clause: president.P7, Invariant: "x"}, president.ReplayError{Index: 3, Err: president.ErrTooLow},
	)
	values["core7.Observation/hidden"] = dt.Observations[1]
	d.Actions = nil
	d.Tags.Finished = false
	r.Actions = nil
	r.Tags.Finished = false
	values["core7.Record/new"], values["president.Record/new"] = d, r
	for name, zero := range byType(
		core7.Action{}, core7.Hand{}, core7.View{}, core7.Record{},
		president.Action{}, president.Places{}, president.View{}, president.Record{}, president.Rules{},
	) {
		values[name+"/zero"] = zero
	}
	return values
}

func byType(list ...any) map[string]any {
	values := map[string]any{}
	for _, v := range list {
		values[fmt.Sprintf("%T", v)] = v
	}
	return values
}
