package match

import (
	"context"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/arena"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/game"
	"github.com/cardverse/rules/examples/narrate"
)

// Look is an immutable snapshot of one seat's view and observations. It contains nothing hidden from that seat, so it
// is safe to pass to a screen or a bot while the match continues.
type Look interface {
	// View returns the seat's view, such as a core7.View or a president.View.
	View() View
	// Acted returns the number of actions by all seats, for [Match.At]. It restarts at 0 after [Game.Restore].
	Acted() int
	// Hand describes the seat's cards.
	Hand(lang narrate.Language) string
	// Observed returns the number of observations so far, which is the same for every seat.
	Observed() int
	// Observations returns the seat's observations starting at index from, oldest first. Each has its game's type, such as
	// core7.Observation.
	Observations(from int) []Document
	// Sentences narrates the same observations in the third person, one sentence each. Names are indexed by seat.
	Sentences(from int, lang narrate.Language, names ...string) []string

	// Choices lists the seat's legal actions. Equivalent ones, such as President plays that differ only in suit, appear
	// once. A terminated match has none.
	Choices() []Action
	// Made returns the per-seat sequence number for [Match.Submit]: the number of actions that the seat has made.
	Made() int
	// Check returns nil if a is legal for the seat, and otherwise the reason.
	Check(a Action) error
	// Say narrates an action without applying it, as in "Ann plays 4♦." It falls back to notation, as for an illegal
	// action.
	Say(a Action, lang narrate.Language, names ...string) string

	// Choose returns the action that a bot of the given level would take. Pick returns a random number in [0, n). With a
	// nil pick, unlike a nil [Bots.Pick], the bot always responds in the same way, so a player can repeat a win; pass
	// rand.IntN.
	Choose(ctx context.Context, level ai.Level, pick func(n int) int) (Action, error)
	// Hint returns the expected value of each choice, or [ErrUnknown] if the game has no hints.
	Hint(ctx context.Context, q Question) (Hint, error)
	// Scores returns each seat's points and place, or nil until the match is over. Of the terminations, only
	// cards.EndedEarly produces scores.
	Scores() []arena.Score
}

// Document is a value that can be encoded as JSON.
type Document interface {
	MarshalJSON() ([]byte, error)
}

// View is one seat's view of a match of any game.
type View interface {
	Document
	// Seat returns the viewer's seat, or cards.Spectator.
	Seat() cards.Seat
}

// look implements Look. Like match, it does not embed typedGame.
type look[S game.State[S, V, A, E], V view[A], A action, E game.Event[O], O Document] struct {
	game       *typedGame[S, V, A, E, O]
	view       V
	prelude    []O  // see preludeOf
	past       []O  // the most recent observations
	observed   int  // the total number of observations
	made       int  // the seat's sequence number
	acted      int  // the number of actions by all seats
	terminated bool // the match is terminated, although the view may still list legal actions
}

// view is a View that also satisfies the constraints of the generic packages.
type view[A any] interface {
	game.View[A]
	View
}

func (l *look[S, V, A, E, O]) View() View    { return l.view }
func (l *look[S, V, A, E, O]) Observed() int { return l.observed }
func (l *look[S, V, A, E, O]) Made() int     { return l.made }
func (l *look[S, V, A, E, O]) Acted() int    { return l.acted }

func (l *look[S, V, A, E, O]) Hand(lang narrate.Language) string {
	if l.game.Hand == nil {
		return ""
	}
	return l.game.Hand(l.view, lang)
}

// RuleTexts returns the rules in force, or nil if the game has no rule text. Package border calls it through an
// interface, so that a program links the text of its own games only.
func (l *look[S, V, A, E, O]) RuleTexts(lang narrate.Language) []narrate.RuleText {
	if l.game.rules == nil {
		return nil
	}
	return l.game.rules(l.view, lang)
}

// since returns the observations starting at index from.
func (l *look[S, V, A, E, O]) since(from int) []O {
	first := l.observed - len(l.past) // the index of the oldest observation that is kept
	return l.past[min(max(from-first, 0), len(l.past)):]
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
	if l.game.Tell == nil {
		past = nil
	}
	list := make([]string, len(past))
	for i := range past {
		list[i] = l.game.Tell(lang, markPenalty(l.prelude, l.past, len(l.past)-len(past)+i), names...)
	}
	return list
}

func (l *look[S, V, A, E, O]) Choices() []Action {
	if l.terminated {
		return []Action{}
	}
	if l.game.Distinct != nil {
		return toActions(l.game.Distinct(l.view))
	}
	return toActions(l.view.AppendLegal(nil))
}

func (l *look[S, V, A, E, O]) Check(a Action) error {
	typed, ok := a.(A)
	if !ok {
		return wrongGameError(a)
	}
	if l.terminated {
		return game.ErrEnded
	}
	if l.game.Definition.Check != nil {
		return l.game.Definition.Check(l.view, typed)
	}
	return l.view.Check(typed)
}

// Say applies the action to a determinization of the view and narrates the first event.
func (l *look[S, V, A, E, O]) Say(a Action, lang narrate.Language, names ...string) string {
	if a == nil {
		return ""
	}
	typed, ok := a.(A)
	if hidden, canSample := any(l.view).(ai.Hidden[S, A]); ok && canSample && l.game.Tell != nil {
		if _, events, err := hidden.Sample(nil).Apply(typed); err == nil && len(events) > 0 {
			return l.game.Tell(lang, events[0].For(l.view.Seat()), names...)
		}
	}
	return a.String()
}

func (l *look[S, V, A, E, O]) Choose(ctx context.Context, level ai.Level, pick func(n int) int) (Action, error) {
	if l.terminated {
		return nil, ai.ErrNothing
	}
	a, err := l.game.choose(ctx, l.view, l.past, level, pick)
	if err != nil {
		return nil, err
	}
	return a, nil
}

func (l *look[S, V, A, E, O]) Hint(ctx context.Context, q Question) (Hint, error) {
	if l.game.Assess == nil {
		return Hint{}, ErrUnknown
	}
	if l.terminated {
		return Hint{}, ai.ErrNothing
	}
	return l.game.Assess(ctx, l.view, l.past, q)
}

func (l *look[S, V, A, E, O]) Scores() []arena.Score { return l.game.scores(l.view) }

func (g *typedGame[S, V, A, E, O]) scores(v V) []arena.Score {
	if g.Score == nil {
		return nil
	}
	return g.Score(v)
}
