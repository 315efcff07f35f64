package house

import (
	"context"
	"errors"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/arena"
	"github.com/cardverse/rules/ai/presidentbot"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/game"
	"github.com/cardverse/rules/examples/match"
	"github.com/cardverse/rules/examples/narrate"
	"github.com/cardverse/rules/president"
)

// New starts a President match with the custom rule R. It returns an error if r is invalid.
func New[R Rule](r president.Rules) (match.Match, error) {
	rules, err := r.MarshalJSON()
	if err != nil {
		return nil, err
	}
	return Game[R]().New(r.Players, rules)
}

// Game returns President with the custom rule R as a [match.Game]. It shares President's name and formats, so a program
// can offer this variant or the standard game, but not both.
func Game[R Rule]() match.Game {
	engine := match.PresidentDefinition()
	return match.Define(match.Definition[State[R], View[R], president.Action, president.Event, president.Observation]{
		Name: engine.Name, Revisions: engine.Revisions,
		Start: func(players int, rules []byte) (State[R], error) {
			s, err := engine.Start(players, rules)
			return State[R]{s}, err
		},
		Players: func(s State[R]) int { return engine.Players(s.Engine) },
		Read: func(record []byte) (State[R], cards.Tags, []president.Action, error) {
			s, tags, actions, err := engine.Read(record)
			if tags.Termination.Cause == cards.EndedEarly && reachesEnd(State[R]{s}, actions) { // see Write
				tags.Finished, tags.Termination = true, cards.Termination{}
			}
			return State[R]{s}, tags, actions, err
		},
		Write: func(start State[R], tags cards.Tags, actions []president.Action) match.Record {
			if tags.Finished && !reachesEnd(start.Engine, actions) { // to the plain engine, Rule.Ends is an early end
				tags.Finished, tags.Termination = false, cards.Termination{Cause: cards.EndedEarly}
			}
			return engine.Write(start.Engine, tags, actions)
		},
		WithComments: engine.WithComments,
		Positions:    positions[R]{},
		Deal: func(s State[R], pick func(n int) int) []president.Action {
			return engine.Deal(s.Engine, pick)
		},
		Bot:         bot[R],
		BotRevision: engine.BotRevision,
		Distinct:    func(v View[R]) []president.Action { return v.AppendDistinct(nil) },
		Check: func(v View[R], a president.Action) error {
			if reason := v.forbids(a); reason != nil {
				return &Refusal{a, reason, v.Engine.Pending()}
			}
			return engine.Check(v.Engine, a)
		},
		Hand: func(v View[R], lang narrate.Language) string { return engine.Hand(v.Engine, lang) },
		Tell: engine.Tell,
		Why: func(err error, lang narrate.Language) (match.Refusal, bool) {
			var reason *Reason
			if !errors.As(err, &reason) {
				return engine.Why(err, lang)
			}
			refusal := &Refusal{Reason: reason}
			errors.As(err, &refusal)
			return match.Refusal{Document: refusal, Sentence: reason.Sentence, Clause: reason.Clause}, true
		},
		Score: func(v View[R]) []arena.Score {
			var rule R
			if _, over := v.Engine.Result(); !over {
				return nil
			}
			return rule.Score(v.Engine)
		},
		Assess: func(ctx context.Context, v View[R], past []president.Observation, q match.Question) (match.Hint, error) {
			hint, err := engine.Assess(ctx, v.Engine, past, q)
			found := hint.Choices
			hint.Choices = nil
			for _, choice := range found {
				if a, ok := v.equivalent(choice.Action.(president.Action)); ok {
					choice.Action = a
					hint.Choices = append(hint.Choices, choice)
				}
			}
			return hint, err
		},
	})
}

// reachesEnd reports whether the actions are legal from start and end the match.
func reachesEnd[S game.State[S, V, president.Action, president.Event], V any](start S, actions []president.Action) bool {
	last, _, err := game.Replay(start, actions, cards.Termination{}, nil)
	return err == nil && last.Pending() == 0
}

type positions[R Rule] struct{}

func (positions[R]) Parse(text string) (State[R], error) {
	s, err := match.PresidentDefinition().Positions.Parse(text)
	return State[R]{s}, err
}

func (positions[R]) Notation(s State[R]) string {
	return match.PresidentDefinition().Positions.Notation(s.Engine)
}

// bot returns a bot that obeys the rule without planning for it. If its first choice is forbidden in all suits, it takes
// the best allowed action according to an Expert search over a few determinizations.
func bot[R Rule](level ai.Level, pick func(n int) int) (ai.Bot[View[R], president.Observation, president.Action], error) {
	standardBot, err := presidentbot.NewWith(level, pick, presidentbot.DefaultBudget())
	if err != nil {
		return nil, err
	}
	fallbackBot, err := presidentbot.NewWith(level, pick, presidentbot.Budget{Worlds: 50})
	return ai.Func[View[R], president.Observation, president.Action](
		func(ctx context.Context, v View[R], past []president.Observation) (president.Action, error) {
			a, err := standardBot.Choose(ctx, v.Engine, past)
			if err != nil || v.Check(a) == nil {
				return a, err
			}
			if a, ok := v.equivalent(a); ok {
				return a, nil
			}
			ranked, err := fallbackBot.Assess(ctx, v.Engine, past)
			for _, choice := range ranked {
				if a, ok := v.equivalent(choice.Action); ok {
					return a, nil
				}
			}
			return v.AppendLegal(nil)[0], err
		}), err
}
