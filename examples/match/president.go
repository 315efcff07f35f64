package match

import (
	"context"
	"encoding"
	"errors"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/arena"
	"github.com/cardverse/rules/ai/presidentbot"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/game"
	"github.com/cardverse/rules/examples/narrate"
	"github.com/cardverse/rules/president"
)

// The optional capabilities of President.
var (
	_ game.Appender[president.State, president.Action, president.Event] = president.State{}
	_ game.Finisher[president.State, president.Event]                   = president.State{}
	_ game.PublicEvent                                                  = president.Event{}
	_ game.MoveParser[president.Action]                                 = president.View{}
	_ game.Advancer[president.View, president.Observation]              = president.View{}
	_ game.RoundCounter                                                 = president.View{}
	_ ai.Hidden[president.State, president.Action]                      = president.View{}
	_ placesView                                                        = president.View{}
	_ encoding.TextUnmarshaler                                          = (*president.Action)(nil)
	_ encoding.BinaryMarshaler                                          = president.Record{}
	_ unmarshaler                                                       = (*president.View)(nil)
	_ unmarshaler                                                       = (*president.Action)(nil)
	_ unmarshaler                                                       = (*president.Observation)(nil)
)

// NewPresident starts a match of President. The error is that of [president.New].
func NewPresident(r president.Rules) (Match, error) { return presidentGame.from(president.New(r)) }

// President returns President as a Game.
func President() Game { return &presidentGame }

// PresidentDefinition returns the definition of President as a base for variants. See package examples/house.
func PresidentDefinition() Definition[president.State, president.View, president.Action, president.Event, president.Observation] {
	return presidentGame.Definition
}

const presidentName = "president"

// The initializer calls no functions, so the linker can drop the game from programs that do not use it.
var presidentGame = typedGame[president.State, president.View, president.Action, president.Event, president.Observation]{Definition: Definition[president.State, president.View, president.Action, president.Event, president.Observation]{
	Name: presidentName, Revisions: president.Revisions,
	Start: func(players int, rules []byte) (president.State, error) {
		r := president.Default(players)
		if rules != nil {
			var err error
			if r, err = r.With(rules); err != nil {
				return president.State{}, err
			}
		}
		return president.New(r)
	},
	Players: func(s president.State) int { return s.Rules().Players },
	Read: func(record []byte) (start president.State, tags cards.Tags, actions []president.Action, err error) {
		h, err := readPresident(record)
		return h.start, h.tags, h.actions, err
	},
	Write: func(start president.State, tags cards.Tags, actions []president.Action) Record {
		r := president.Record{Tags: tags, Rules: start.Rules(), Actions: actions}
		if initial, _ := president.New(r.Rules); start != initial {
			r.Start = start
		}
		return r
	},
	WithComments: withPresidentComments,
	Positions:    presidentPositions{},
	Deal:         president.State.Shuffled,
	Bot: func(level ai.Level, pick func(n int) int) (ai.Bot[president.View, president.Observation, president.Action], error) {
		return presidentbot.New(level, pick)
	},
	BotRevision: presidentbot.Revision,
	Distinct:    func(v president.View) []president.Action { return v.AppendDistinct(nil) }, // suits never matter to play (P2)
	Check: func(v president.View, a president.Action) error {
		var reason president.Reason
		if !errors.As(v.Check(a), &reason) {
			return nil
		}
		return &president.IllegalError{Action: a, Reason: reason, Pending: v.Pending()}
	},
	Hand: func(v president.View, lang narrate.Language) string { return lang.PresidentCards(v.Hand()) },
	Tell: narrate.Language.President,
	rules: func(v president.View, lang narrate.Language) []narrate.RuleText {
		return lang.PresidentRules(v.Rules())
	},
	advice: narrate.Language.PresidentAdvice,
	Why: func(err error, lang narrate.Language) (Refusal, bool) {
		var reason president.Reason
		if !errors.As(err, &reason) {
			return Refusal{}, false
		}
		illegal := &president.IllegalError{Reason: reason} // invalid rules have no action
		errors.As(err, &illegal)
		return Refusal{illegal, lang.PresidentReason(reason), reason.Clause().String()}, true
	},
	Score: func(v president.View) []arena.Score {
		result, over := v.Result()
		if !over {
			return nil
		}
		scores := make([]arena.Score, result.Players)
		for seat := range scores {
			scores[seat] = arena.Score{Points: result.Points[seat], Place: result.Standing(cards.Seat(seat))}
		}
		return scores
	},
	// Expected values are Expert's estimates over many determinizations (random deals of the unseen cards).
	Assess: func(ctx context.Context, v president.View, past []president.Observation, q Question) (Hint, error) {
		budget := presidentbot.DefaultBudget()
		if q.Worlds > 0 {
			budget.Worlds = q.Worlds
		}
		bot, err := presidentbot.NewWith(ai.Expert, q.Pick, budget)
		if err != nil {
			return Hint{}, err
		}
		found, err := bot.Assess(ctx, v, past)
		var h Hint
		for _, f := range found {
			h.Choices = append(h.Choices, Choice{Action: f.Action, Known: f.Exact || f.Worlds > 0, Worth: f.Points, Exact: f.Exact, Low: f.Low, High: f.High})
		}
		return h, err
	},
}, readAll: readPresident}

func readPresident(record []byte) (history[president.State, president.Action], error) {
	r, err := parse(record, president.ParseRecord)
	if err == nil && r.Start == (president.State{}) {
		r.Start, err = president.New(r.Rules)
	}
	return history[president.State, president.Action]{r.Start, r.Tags, r.Actions, r.Comments}, err
}

func withPresidentComments(record Record, comments cards.Comments) Record {
	r, ok := record.(president.Record)
	if !ok { // a variant has replaced Write
		return nil
	}
	r.Comments = comments
	return r
}

type presidentPositions struct{}

func (presidentPositions) Parse(text string) (president.State, error) {
	return president.ParseState(text)
}
func (presidentPositions) Notation(s president.State) string { return s.Notation() }
