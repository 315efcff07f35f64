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

// core7Record returns a finished match of CORE7.
func core7Record() core7.Record {
	r := core7.Record{Rules: core7.Rules{Cycle: core7.RedBlueGreen}, Tags: cards.Tags{Players: []string{"Ann", "น้ำ"}, Finished: true}}
	for s := must(r.State()); s.Pending() != 0; s = must(r.State()) {
		legal := s.View(s.Pending().First()).AppendLegal(nil)
		r.Actions = append(r.Actions, legal[len(r.Actions)*47%len(legal)])
	}
	return r
}

// presidentRecord returns a finished match of President with every house rule.
func presidentRecord() president.Record {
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
	c7, pres := core7Record(), presidentRecord()
	c7Transcript, presTranscript := must(c7.For(0)), must(pres.For(0))
	c7Result, _ := c7Transcript.View.Result()
	presResult, _ := presTranscript.View.Result()
	values := byType(
		cards.Card(5), cards.SetOf(5, 55), cards.Ten, pres.Rules.Enders, cards.Hearts, cards.Chance, cards.SeatsOf(2, cards.Chance),
		pres.Tags, pres.Tags.Extra[0], cards.CodeEnd, cards.ParseError{Offset: 3, Code: cards.CodeEnd, Msg: "early"},
		game.ErrStale, game.Receipt{Action: 3, Seen: 5, Repeated: true},
		ai.Expert, ai.Estimate{Mean: 0.5, Half: 0.25, Worlds: 3}, ai.BotError{Seat: 2, Err: errors.New("no answer in time")},

		core7.Blue, core7.RedBlueGreen, core7.Locking, core7.KindLock, core7.Revealed, core7.C7, core7.ErrNotHeld,
		c7, c7.Rules, c7.Actions[0], c7.Actions[0].Hand(), c7Transcript, c7Transcript.View, c7Transcript.Observations[0], c7Result,
		core7.Round{Played: [2]core7.Color{core7.Red, core7.Green}, Discarded: core7.Gray},
		core7.IllegalError{Action: c7.Actions[2], Reason: core7.ErrLocked, Pending: 2},
		core7.InvalidError{Clause: core7.C7, Invariant: "x"}, core7.ReplayError{Index: 3, Err: core7.ErrLocked},

		president.LeaderSeat0, president.OpenerThree, president.EqualSkips, president.ExchangeOne, president.Ass,
		president.Playing, president.KindPass, president.TrickEnded, president.P7, president.ErrTooLow,
		pres, pres.Rules, pres.Actions[0], presTranscript, presTranscript.View, presTranscript.Observations[0], presResult, presResult.Places,
		president.IllegalError{Action: pres.Actions[0], Reason: president.ErrNoDeal},
		president.InvalidError{Clause: president.P7, Invariant: "x"}, president.ReplayError{Index: 3, Err: president.ErrTooLow},
	)
	values["core7.Observation/hidden"] = c7Transcript.Observations[1]
	c7.Actions = nil
	c7.Tags.Finished = false
	pres.Actions = nil
	pres.Tags.Finished = false
	values["core7.Record/new"], values["president.Record/new"] = c7, pres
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
