package match

import (
	"cmp"
	"context"
	"encoding"
	"errors"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/arena"
	"github.com/cardverse/rules/ai/core7bot"
	"github.com/cardverse/rules/ai/core7bot/exploit"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/game"
	"github.com/cardverse/rules/core7"
	"github.com/cardverse/rules/examples/narrate"
)

// The optional capabilities of CORE7.
var (
	_ game.Appender[core7.State, core7.Action, core7.Event] = core7.State{}
	_ game.PublicEvent                                      = core7.Event{}
	_ game.MoveParser[core7.Action]                         = core7.View{}
	_ game.Advancer[core7.View, core7.Observation]          = core7.View{}
	_ ai.Hidden[core7.State, core7.Action]                  = core7.View{}
	_ encoding.TextUnmarshaler                              = (*core7.Action)(nil)
	_ encoding.BinaryMarshaler                              = core7.Record{}
	_ unmarshaler                                           = (*core7.View)(nil)
	_ unmarshaler                                           = (*core7.Action)(nil)
	_ unmarshaler                                           = (*core7.Observation)(nil)
)

// NewCore7 starts a match of CORE7. The error is that of [core7.New].
func NewCore7(r core7.Rules) (Match, error) { return core7Game.from(core7.New(r)) }

// Core7 returns CORE7 as a Game.
func Core7() Game { return &core7Game }

// The initializer calls no functions, so the linker can drop the game from programs that do not use it.
var core7Game = typedGame[core7.State, core7.View, core7.Action, core7.Event, core7.Observation]{Definition: Definition[core7.State, core7.View, core7.Action, core7.Event, core7.Observation]{
	Name: "core7", Revisions: core7.Revisions,
	Start: func(_ int, rules []byte) (core7.State, error) {
		r := core7.Default()
		if rules != nil {
			var err error
			if r, err = r.With(rules); err != nil {
				return core7.State{}, err
			}
		}
		return core7.New(r)
	},
	Players: func(core7.State) int { return core7.NumSeats },
	Read: func(record []byte) (start core7.State, tags cards.Tags, actions []core7.Action, err error) {
		h, err := readCore7(record)
		return h.start, h.tags, h.actions, err
	},
	Write: func(start core7.State, tags cards.Tags, actions []core7.Action) Record {
		r := core7.Record{Tags: tags, Rules: start.Rules(), Actions: actions}
		if initial, _ := core7.New(r.Rules); start != initial {
			r.Start = start
		}
		return r
	},
	WithComments: withCore7Comments,
	Positions:    core7Positions{},
	Bot: func(level ai.Level, pick func(n int) int) (ai.Bot[core7.View, core7.Observation, core7.Action], error) {
		return core7bot.New(level, pick)
	},
	BotRevision: core7bot.Revision,
	Check: func(v core7.View, a core7.Action) error {
		var reason core7.Reason
		if !errors.As(v.Check(a), &reason) {
			return nil
		}
		return &core7.IllegalError{Action: a, Reason: reason, Pending: v.Pending()}
	},
	Hand:   func(v core7.View, lang narrate.Language) string { return lang.Core7Hand(v.Hand()) },
	Tell:   narrate.Language.Core7,
	rules:  func(v core7.View, lang narrate.Language) []narrate.RuleText { return lang.Core7Rules(v.Rules()) },
	advice: narrate.Language.Core7Advice,
	Why: func(err error, lang narrate.Language) (Refusal, bool) {
		var reason core7.Reason
		if !errors.As(err, &reason) {
			return Refusal{}, false
		}
		illegal := &core7.IllegalError{Reason: reason} // invalid rules have no action
		errors.As(err, &illegal)
		return Refusal{illegal, lang.Core7Reason(reason), reason.Clause().String()}, true
	},
	// A win scores 2 points and a draw 1, so that points are integers.
	Score: func(v core7.View) []arena.Score {
		result, over := v.Result()
		if !over {
			return nil
		}
		scores := make([]arena.Score, core7.NumSeats)
		for seat := range scores {
			scores[seat].Place = result.Standing(cards.Seat(seat))
			switch {
			case result.Draw():
				scores[seat].Points = 1
			case result.Winner == cards.Seat(seat):
				scores[seat].Points = 2
			}
		}
		return scores
	},
	// Expected values are exact. If the opponent's play contradicts the assumed level, Easy is assumed instead.
	Assess: func(ctx context.Context, v core7.View, _ []core7.Observation, q Question) (Hint, error) {
		h := Hint{Against: cmp.Or(q.Against, ai.Easy)}
		found, err := core7bot.Assess(ctx, h.Against, v)
		if errors.Is(err, exploit.ErrView) {
			h.Against = ai.Easy
			found, err = core7bot.Assess(ctx, h.Against, v)
		}
		for _, f := range found {
			h.Choices = append(h.Choices, Choice{Action: f.Action, Known: true, Worth: f.Gain, Exact: true, Low: f.Gain, High: f.Gain, Chance: f.Chance})
		}
		return h, err
	},
}, readAll: readCore7}

func readCore7(record []byte) (history[core7.State, core7.Action], error) {
	r, err := parse(record, core7.ParseRecord)
	if err == nil && r.Start == (core7.State{}) {
		r.Start, err = core7.New(r.Rules)
	}
	return history[core7.State, core7.Action]{r.Start, r.Tags, r.Actions, r.Comments}, err
}

func withCore7Comments(record Record, comments cards.Comments) Record {
	r, ok := record.(core7.Record)
	if !ok { // a variant has replaced Write
		return nil
	}
	r.Comments = comments
	return r
}

type core7Positions struct{}

func (core7Positions) Parse(text string) (core7.State, error) { return core7.ParseState(text) }
func (core7Positions) Notation(s core7.State) string          { return s.Notation() }
