package match

import (
	"context"
	"encoding"
	"errors"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/arena"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/game"
	"github.com/cardverse/rules/examples/narrate"
)

// Game is a game as programs need it that offer several, or that read documents. [Core7] and [President] return one,
// and so does [Define] for a game of your own. A program links the games that it names and no others.
type Game interface {
	// Name returns the name that records and documents have, as in core7.
	Name() string
	// Revision names the text of the rules.
	Revision() string
	// Revisions returns all texts by which a match can have begun, the oldest first and that of Revision last.
	Revisions() []string
	// BotRevision counts how often the bots have changed what they decide. Reports of leagues have it.
	BotRevision() int
	// New starts a match by rules in JSON. What they leave out is as usual for so many players, and so is all without
	// rules. A game for a fixed number does not look at players.
	New(players int, rules []byte) (Match, error)
	// Restore goes on with a match from a position in text, after so many observations and actions of each seat: those that
	// Observed and Made of its Looks returned then.
	Restore(position string, observed int, made ...int) (Match, error)
	// Action reads an action, from JSON or in notation. The error is a *[cards.ParseError].
	Action(document []byte) (Action, error)
	// Look reads a View from JSON: how a match stands for a client that has nothing else.
	Look(view []byte) (Look, error)
	// Explain says why the rules refuse something. It reports false for an error of any other kind.
	Explain(err error, lang narrate.Language) (Refusal, bool)

	// read reads a record. The match stands after the last action that is legal.
	read(record []byte) (Match, error)
}

// Refusal is why the rules refuse something.
type Refusal struct {
	Document Document // for whoever sent it
	Sentence string
	Clause   string // of the rules, "" for none
}

// ErrGame is returned for an action of another game, and for a document of one that the program does not offer.
var ErrGame = errors.New("match: another game")

// Definition is all that a game brings to become a [Game]. Fields that may be nil say so. Its functions must not change
// anything, since matches share them.
//
// The types are those of package cards/game, which lists their methods. Besides, actions have a text (String), and what
// seats get is written as JSON (MarshalJSON): View, Action and Observation. Who reads documents needs their
// UnmarshalJSON.
type Definition[S game.State[S, V, A, E], V view[A], A action, E game.Event[O], O Document] struct {
	Name      string          // as in Game
	Revisions func() []string // as in Game

	// Start returns a match before its first action: see Game.New. Without it and Players there is no match.
	Start func(players int, rules []byte) (S, error)
	// Players returns the number of seats.
	Players func(S) int
	// Read reads a record, in any of its forms: how its match began, and what happened. Nil if there are no records.
	Read func(record []byte) (start S, tags cards.Tags, actions []A, err error)
	// Write returns the record of a match that began with a state. Nil if there are no records.
	Write func(start S, tags cards.Tags, actions []A) Record
	// Positions reads and writes positions as text. Nil if there is no such text.
	Positions Positions[S]
	// Deal returns what chance does next. Nil for a game without chance.
	Deal func(s S, pick func(n int) int) []A
	// Bot returns a bot of a level. Nil if all take any of their choices.
	Bot func(level ai.Level, pick func(n int) int) (ai.Bot[V, O, A], error)
	// BotRevision is as in Game.
	BotRevision int
	// Distinct lists what a seat may do, without what differs in no way that matters. Nil for all that is legal.
	Distinct func(V) []A
	// Check says why a seat may not do something, as Apply of the game does. Nil if Check of its View says enough.
	Check func(V, A) error
	// Hand says in words which cards the seat of a View holds. Nil if there is nothing to say.
	Hand func(v V, lang narrate.Language) string
	// Tell tells an observation in a sentence. Nil if there are no sentences.
	Tell func(lang narrate.Language, o O, names ...string) string
	// Why says why the rules refuse something: see Game.Explain. Nil if the errors say it.
	Why func(err error, lang narrate.Language) (Refusal, bool)
	// Score returns the points and the place of each seat, nil before the match is over. Nil if nobody counts.
	Score func(V) []arena.Score
	// Assess says what each choice is worth: see Look.Hint. Nil if nobody knows.
	Assess func(ctx context.Context, v V, past []O, q Question) (Hint, error)

	// rules returns the rule text for the options in a view. Only the built-in games set it.
	rules func(v V, lang narrate.Language) []narrate.RuleText
}

// Positions is the text of positions. It is an interface so that programs without them do not link their parser.
type Positions[S any] interface {
	Parse(text string) (S, error)
	Notation(S) string
}

// Define makes a game of its definition.
func Define[S game.State[S, V, A, E], V view[A], A action, E game.Event[O], O Document](d Definition[S, V, A, E, O]) Game {
	if d.Start == nil || d.Players == nil {
		d.Start = func(int, []byte) (start S, err error) { return start, ErrGame }
		d.Players = func(S) int { return 0 }
		d.Read, d.Positions = nil, nil
	}
	return &kind[S, V, A, E, O]{d}
}

// kind is a Game of given types.
type kind[S game.State[S, V, A, E], V view[A], A action, E game.Event[O], O Document] struct {
	Definition[S, V, A, E, O]
}

func (k *kind[S, V, A, E, O]) Name() string { return k.Definition.Name }

func (k *kind[S, V, A, E, O]) Revisions() []string {
	if k.Definition.Revisions == nil {
		return nil
	}
	return k.Definition.Revisions()
}

func (k *kind[S, V, A, E, O]) BotRevision() int { return k.Definition.BotRevision }

func (k *kind[S, V, A, E, O]) Revision() string {
	all := k.Revisions()
	if len(all) == 0 {
		return ""
	}
	return all[len(all)-1]
}

func (k *kind[S, V, A, E, O]) New(players int, rules []byte) (Match, error) {
	return k.from(k.Start(players, rules))
}

// from returns the match that starts with a state, and no match beside an error.
func (k *kind[S, V, A, E, O]) from(start S, err error) (Match, error) {
	if err != nil {
		return nil, err
	}
	return k.resume(start, nil)
}

// resume returns a match that has come from a state as far as the actions are legal, and why it went no further.
func (k *kind[S, V, A, E, O]) resume(start S, actions []A) (*match[S, V, A, E, O], error) {
	host, err := game.Resume(start, k.Players(start), actions)
	return &match[S, V, A, E, O]{k, host, start, nil}, err
}

func (k *kind[S, V, A, E, O]) read(record []byte) (Match, error) {
	if k.Read == nil {
		return nil, &strangeGame{"this game has no records"}
	}
	start, tags, actions, err := k.Read(record)
	if err != nil {
		return k.readable(record, err)
	}
	m, err := k.resume(start, actions)
	m.SetTags(tags)
	switch {
	case err != nil:
		n := len(m.Actions())
		return m, newFault(k, record, n+1, actions[n], err)
	case tags.Finished && m.Pending() != 0:
		return m, newFault(k, record, len(actions), nil, ErrCut)
	}
	return m, nil
}

// readable returns the match of a record up to the action that cannot be read, and nothing but the error if there is no
// such match.
func (k *kind[S, V, A, E, O]) readable(record []byte, err error) (Match, error) {
	unread := newUnreadable(k, record, err)
	if unread == nil {
		return nil, err
	}
	start, tags, actions, fault := k.Read(record[:unread.Offset])
	if fault != nil {
		return nil, err
	}
	m, fault := k.resume(start, actions)
	if fault != nil {
		return nil, err
	}
	m.SetTags(tags)
	return m, unread
}

func (k *kind[S, V, A, E, O]) Restore(position string, observed int, made ...int) (Match, error) {
	if k.Positions == nil {
		return nil, ErrGame
	}
	start, err := k.Positions.Parse(position)
	if err != nil {
		return nil, err
	}
	host := game.NewHost(start, k.Players(start))
	host.CountFrom(observed, made)
	return &match[S, V, A, E, O]{k, host, start, preludeOf[O](start.View(cards.Spectator))}, nil
}

func (k *kind[S, V, A, E, O]) Action(document []byte) (Action, error) {
	var a A
	var err error
	if text, ok := any(&a).(encoding.TextUnmarshaler); ok && isNotation(document) {
		err = text.UnmarshalText(document)
	} else {
		a, err = read[A](document)
	}
	if err != nil {
		return nil, err
	}
	return a, nil
}

func (k *kind[S, V, A, E, O]) Look(document []byte) (Look, error) {
	v, err := read[V](document)
	if err != nil {
		return nil, err
	}
	return &look[S, V, A, E, O]{kind: k, view: v}, nil
}

// read reads a document as the game does. A game that uses encoding/json has errors of its own.
func read[T any](document []byte) (value T, err error) {
	reader, ok := any(&value).(interface{ UnmarshalJSON([]byte) error })
	if !ok {
		return value, &strangeGame{"this game reads no such document"}
	}
	var fault *cards.ParseError
	if err = reader.UnmarshalJSON(document); err != nil && !errors.As(err, &fault) {
		err = &cards.ParseError{Code: cards.CodeSyntax, Msg: err.Error()}
	}
	return value, err
}

func (k *kind[S, V, A, E, O]) Explain(err error, lang narrate.Language) (Refusal, bool) {
	if k.Why == nil {
		return Refusal{}, false
	}
	return k.Why(err, lang)
}
