package match

import (
	"context"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/arena"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/game"
	"github.com/cardverse/rules/examples/narrate"
)

// Look is how a match stands for one seat, and all that it has seen. It holds nothing that the seat may not know, and
// stays as it is while the match goes on, so screens, bots and hints can have it.
type Look interface {
	// View returns how the match stands: a core7.View, a president.View.
	View() View
	// Acted returns how many actions there had been, for [Match.At]. After [Game].Restore, it counts from 0.
	Acted() int
	// Hand says which cards the seat holds, in words.
	Hand(lang narrate.Language) string
	// Observed returns how much the seat has observed. It is the same for all seats.
	Observed() int
	// Observations returns what the seat has observed, oldest first, without the first from of them: each a
	// core7.Observation, a president.Observation.
	Observations(from int) []Document
	// Sentences tells the same in words. Names are those of the players, by seat; the sentences are in the third person.
	Sentences(from int, lang narrate.Language, names ...string) []string

	// Choices lists what the seat may do, without what differs in no way that matters, such as suits in President.
	Choices() []Action
	// Made returns how many actions the seat has made, for [Match.Submit].
	Made() int
	// Check returns why the seat may not do something, nil if it may.
	Check(a Action) error
	// Say tells in words what an action of the seat would be, as in "Ann plays 4♦."
	Say(a Action, lang narrate.Language, names ...string) string

	// Choose returns what a bot of a level does for the seat. It takes its random numbers from pick.
	Choose(ctx context.Context, level ai.Level, pick func(n int) int) (Action, error)
	// Hint returns what each choice of the seat is worth.
	Hint(ctx context.Context, q Question) (Hint, error)
	// Scores returns the points and the place of each seat, nil before the match is over.
	Scores() []arena.Score
}

// Document is something that the engine writes as JSON.
type Document interface {
	MarshalJSON() ([]byte, error)
}

// View is a View of some game.
type View interface {
	Document
	// Seat returns whose view it is, cards.Spectator for one from outside.
	Seat() cards.Seat
}

// look is a Look at one game. It does not embed its kind, as match does not.
type look[S game.State[S, V, A, E], V view[A], A action, E game.Event[O], O Document] struct {
	kind     *kind[S, V, A, E, O]
	view     V
	prelude  []O // see preludeOf
	past     []O // the newest ones
	observed int // how many there are in all
	made     int
	acted    int
}

// view is a View that the packages of a game can work with.
type view[A any] interface {
	game.View[A]
	View
}

func (l *look[S, V, A, E, O]) View() View    { return l.view }
func (l *look[S, V, A, E, O]) Observed() int { return l.observed }
func (l *look[S, V, A, E, O]) Made() int     { return l.made }
func (l *look[S, V, A, E, O]) Acted() int    { return l.acted }

func (l *look[S, V, A, E, O]) Hand(lang narrate.Language) string {
	if l.kind.Hand == nil {
		return ""
	}
	return l.kind.Hand(l.view, lang)
}

// RuleTexts returns the rules in force, or nil if the game has no rule text. Package border calls it through an
// interface, so that a program links the text of its own games only.
func (l *look[S, V, A, E, O]) RuleTexts(lang narrate.Language) []narrate.RuleText {
	if l.kind.rules == nil {
		return nil
	}
	return l.kind.rules(l.view, lang)
}

// since returns the observations from a number on.
func (l *look[S, V, A, E, O]) since(from int) []O {
	return l.past[min(max(from-l.observed+len(l.past), 0), len(l.past)):]
}

func (l *look[S, V, A, E, O]) Observations(from int) []Document {
	past := l.since(from)
	list := make([]Document, len(past))
	for i, o := range past {
		list[i] = o
	}
	return list
}

func (l *look[S, V, A, E, O]) Sentences(from int, lang narrate.Language, names ...string) []string {
	past := l.since(from)
	if l.kind.Tell == nil {
		past = nil
	}
	list := make([]string, len(past))
	for i := range past {
		list[i] = l.kind.Tell(lang, markPenalty(l.prelude, l.past, len(l.past)-len(past)+i), names...)
	}
	return list
}

func (l *look[S, V, A, E, O]) Choices() []Action {
	if l.kind.Distinct != nil {
		return general(l.kind.Distinct(l.view))
	}
	return general(l.view.AppendLegal(nil))
}

func (l *look[S, V, A, E, O]) Check(a Action) error {
	own, ok := a.(A)
	if !ok {
		return foreign(a)
	}
	if l.kind.Definition.Check != nil {
		return l.kind.Definition.Check(l.view, own)
	}
	return l.view.Check(own)
}

// Say asks the rules what the seat would see of its action, in a match that the seat cannot tell from the real one.
func (l *look[S, V, A, E, O]) Say(a Action, lang narrate.Language, names ...string) string {
	if a == nil {
		return ""
	}
	own, ok := a.(A)
	if hidden, can := any(l.view).(ai.Hidden[S, A]); ok && can && l.kind.Tell != nil {
		if _, events, err := hidden.Sample(nil).Apply(own); err == nil && len(events) > 0 {
			return l.kind.Tell(lang, events[0].For(l.view.Seat()), names...)
		}
	}
	return a.String()
}

func (l *look[S, V, A, E, O]) Choose(ctx context.Context, level ai.Level, pick func(n int) int) (Action, error) {
	a, err := l.kind.choose(ctx, l.view, l.past, level, pick)
	if err != nil {
		return nil, err
	}
	return a, nil
}

func (l *look[S, V, A, E, O]) Hint(ctx context.Context, q Question) (Hint, error) {
	if l.kind.Assess == nil {
		return Hint{}, ErrUnknown
	}
	return l.kind.Assess(ctx, l.view, l.past, q)
}

func (l *look[S, V, A, E, O]) Scores() []arena.Score { return l.kind.scores(l.view) }

func (k *kind[S, V, A, E, O]) scores(v V) []arena.Score {
	if k.Score == nil {
		return nil
	}
	return k.Score(v)
}
