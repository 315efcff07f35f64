package match

import (
	"bytes"
	"context"
	"encoding"
	"errors"

	"github.com/cardverse/rules/ai"
	"github.com/cardverse/rules/ai/arena"
	"github.com/cardverse/rules/cards"
	"github.com/cardverse/rules/cards/game"
	"github.com/cardverse/rules/examples/narrate"
)

// Game creates matches of one game and parses its documents. [Core7], [President] and [Define] return one. A program
// that imports this package links code of both built-in games, even if it uses neither.
type Game interface {
	// Name returns the game's name in records and documents, as in core7.
	Name() string
	// Revision returns the revision of the default rules. An option may need a later one, which the match's record names.
	// For a custom game with its own revisions, Revision returns the newest one.
	Revision() string
	// Revisions returns all supported revisions of the rules, oldest first.
	Revisions() []string
	// BotRevision returns a number that increases when bot decisions change. League reports include it.
	BotRevision() int
	// New starts a match with rules given as JSON. Omitted options take their defaults for the number of players; rules
	// may be nil. A game with a fixed number of seats ignores players.
	New(players int, rules []byte) (Match, error)
	// Restore resumes a match from a snapshot taken with [Match.Position]. The arguments observed and made (one per seat)
	// are the values of [Look.Observed] and [Look.Made] at that time. Earlier actions and observations are not
	// restored, so the record of the match starts at the position.
	Restore(position string, observed int, made ...int) (Match, error)
	// Action parses an action from JSON or notation. A parse error is a *[cards.ParseError]. For notation, a custom game's
	// action needs an UnmarshalText method, whose errors are not converted.
	Action(document []byte) (Action, error)
	// Look parses a JSON view, for a client without access to the Match. The Look has no observations.
	Look(view []byte) (Look, error)
	// Explain describes a rule violation. It returns false for any other error.
	Explain(err error, lang narrate.Language) (Refusal, bool)

	// read parses a record and returns the match after its last legal action.
	read(record []byte) (Match, error)
}

// Refusal describes a rule violation.
type Refusal struct {
	Document Document // the JSON response for the sender; if it is nil, the JSON API sends the reason "illegal"
	Sentence string
	Clause   string // the violated clause, if any
}

// Definition holds the functions from which [Define] builds a [Game]. Start and Players are required; the other
// functions may be nil. Matches share the functions, so they must have no side effects.
//
// The type parameters are the state, view, action, event and observation types described in package cards/game. In
// addition, V, A and O need MarshalJSON, and A needs String. "Adding a game" in examples/README.md lists the optional methods.
type Definition[S game.State[S, V, A, E], V view[A], A action, E game.Event[O], O Document] struct {
	Name      string          // as in Game
	Revisions func() []string // as in Game

	// Start returns the initial state; see Game.New.
	Start func(players int, rules []byte) (S, error)
	// Players returns the number of seats.
	Players func(S) int
	// Read parses a record in any of its formats. Nil if the game has no records.
	Read func(record []byte) (start S, tags cards.Tags, actions []A, err error)
	// Write builds a record. Nil if the game has no records. Match.Record checks that Read returns the same start,
	// tags.Termination and tags.Prior.
	Write func(start S, tags cards.Tags, actions []A) Record
	// ReadComments returns the comments of a record that Read accepts. If nil, they are read from the text and JSON
	// forms of packages cards/notation and cards/wire, and from the binary records of the built-in games.
	ReadComments func(record []byte) (cards.Comments, error)
	// WithComments returns a result of Write with comments added, or nil if it cannot store them. If the function is nil,
	// only a core7.Record or a president.Record can. Otherwise SetComment fails with [ErrGame], and so does marshaling
	// the record of a match that was read with comments.
	WithComments func(r Record, comments cards.Comments) Record
	// Positions converts states to and from text. If nil, Game.Restore is unsupported.
	Positions Positions[S]
	// Deal returns all the remaining actions of the deal that is due. Nil for a game without randomness.
	Deal func(s S, pick func(n int) int) []A
	// Bot returns a bot of the given level. If nil, every level plays a random legal action.
	Bot func(level ai.Level, pick func(n int) int) (ai.Bot[V, O, A], error)
	// BotRevision is as in Game.
	BotRevision int
	// Distinct lists the legal actions, keeping one of each group of equivalent ones. If nil, all are listed.
	Distinct func(V) []A
	// Check returns the error that the state's Apply would return. If nil, the view's Check is used.
	Check func(V, A) error
	// Hand describes the viewer's cards. If nil, the description is empty.
	Hand func(v V, lang narrate.Language) string
	// Tell narrates an observation in one sentence. If nil, there is no narration. Look.Sentences passes an observation of
	// President through narrate.MarkPenalty first.
	Tell func(lang narrate.Language, o O, names ...string) string
	// Why implements Game.Explain. If nil, Explain returns false.
	Why func(err error, lang narrate.Language) (Refusal, bool)
	// Score returns each seat's points and place, or nil until the match is over. Nil if the game has no scores.
	Score func(V) []arena.Score
	// Assess implements Look.Hint. If nil, Hint returns ErrUnknown.
	Assess func(ctx context.Context, v V, past []O, q Question) (Hint, error)

	// rules returns the rule text for the options in a view. Only the built-in games set it.
	rules func(v V, lang narrate.Language) []narrate.RuleText
	// advice explains an error of the view's ParseMove to the player. Only the built-in games set it.
	advice func(narrate.Language, *cards.ParseError) string
}

// Positions converts states to and from text. It is an interface so that the linker can drop an unused parser.
type Positions[S any] interface {
	Parse(text string) (S, error)
	Notation(S) string
}

// Define returns the Game that d describes. If d lacks Start or Players, creating a match fails with [ErrGame].
func Define[S game.State[S, V, A, E], V view[A], A action, E game.Event[O], O Document](d Definition[S, V, A, E, O]) Game {
	g := &typedGame[S, V, A, E, O]{Definition: d}
	if d.ReadComments == nil {
		g.ReadComments = g.readStandardComments
	}
	if d.WithComments == nil {
		g.WithComments = withBuiltInComments
	}
	g.readAll, g.lostPart = g.readDefined, g.partLostInRoundTrip
	return g
}

// typedGame implements Game for concrete types.
type typedGame[S game.State[S, V, A, E], V view[A], A action, E game.Event[O], O Document] struct {
	Definition[S, V, A, E, O]

	// These are fields so that one built-in game does not link the other.
	readAll  func(record []byte) (history[S, A], error) // Read, with the comments
	lostPart func(Record, history[S, A], bool) string   // names the part of a history that a record lacks; nil if Write is known to store everything
}

func (g *typedGame[S, V, A, E, O]) Name() string { return g.Definition.Name }

func (g *typedGame[S, V, A, E, O]) Revisions() []string {
	if g.Definition.Revisions == nil {
		return nil
	}
	return g.Definition.Revisions()
}

func (g *typedGame[S, V, A, E, O]) BotRevision() int { return g.Definition.BotRevision }

func (g *typedGame[S, V, A, E, O]) New(players int, rules []byte) (Match, error) {
	if err := g.requireBasics(); err != nil {
		return nil, err
	}
	return g.from(g.Start(players, rules))
}

// requireBasics returns an error unless the game can create matches.
func (g *typedGame[S, V, A, E, O]) requireBasics() error {
	if g.Start == nil || g.Players == nil {
		return missingCapabilityError("both Definition.Start and Definition.Players")
	}
	return nil
}

// require is like requireBasics, and also requires the named part.
func (g *typedGame[S, V, A, E, O]) require(name string, supplied bool) error {
	if err := g.requireBasics(); err != nil || supplied {
		return err
	}
	return missingCapabilityError(name)
}

// from returns a match that begins at start, or nil and err if err is not nil.
func (g *typedGame[S, V, A, E, O]) from(start S, err error) (Match, error) {
	if err != nil {
		return nil, err
	}
	return g.load(history[S, A]{start: start})
}

func (g *typedGame[S, V, A, E, O]) read(record []byte) (Match, error) {
	if err := g.require("Definition.Read", g.Read != nil); err != nil {
		return nil, err
	}
	h, err := g.readAll(record)
	if err != nil {
		return g.readPrefix(record, err)
	}
	m, err := g.load(h)
	switch n := len(m.loaded().actions); {
	case n < len(h.actions):
		return m, newFault(g, record, n+1, h.actions[n], err)
	case err != nil: // an impossible termination
		return m, newFault(g, record, n, nil, err)
	case h.tags.Finished && m.Pending() != 0:
		return m, newFault(g, record, n, nil, ErrCut)
	}
	return m, nil
}

// readPrefix recovers the part of a record before an unparsable action. If it cannot, it returns nil and err.
func (g *typedGame[S, V, A, E, O]) readPrefix(record []byte, err error) (Match, error) {
	parseFault := newParseFault(g, record, err)
	if parseFault == nil {
		return nil, err
	}
	h, prefixErr := g.readAll(record[:parseFault.Offset])
	if prefixErr != nil {
		return nil, err
	}
	h.tags.Termination = cards.Termination{} // the termination comes after the unparsable action
	m, prefixErr := g.load(h)
	if prefixErr != nil {
		return nil, err
	}
	return m, parseFault
}

func (g *typedGame[S, V, A, E, O]) Restore(position string, observed int, made ...int) (Match, error) {
	if err := g.require("Definition.Positions", g.Positions != nil); err != nil {
		return nil, err
	}
	start, err := g.Positions.Parse(position)
	if err != nil {
		return nil, err
	}
	return g.load(history[S, A]{start: start, tags: cards.Tags{Prior: cards.Counters{Observed: observed, Made: made}}})
}

func (g *typedGame[S, V, A, E, O]) Action(document []byte) (Action, error) {
	var a A
	var err error
	text, hasNotation := any(&a).(encoding.TextUnmarshaler)
	startsWithDigit := isNotation(document)
	if hasNotation && startsWithDigit {
		err = text.UnmarshalText(document)
	} else {
		a, err = unmarshal[A](document, "Action")
	}
	if err == nil {
		return a, nil
	}
	// A game's notation need not start with a seat number, so anything but a JSON object gets a second try.
	if hasNotation && !startsWithDigit && !isJSON(document) {
		if textErr := text.UnmarshalText(document); textErr == nil {
			return a, nil
		}
	}
	// Improve the error for notation that was sent to a game without a parser for it.
	isNumber := len(bytes.Trim(document, "0123456789.")) == 0
	if !hasNotation && startsWithDigit && !isNumber {
		err = &causedError{&cards.ParseError{Code: cards.CodeSyntax, Msg: "this game does not supply Action.UnmarshalText; send JSON"}, err}
	}
	return nil, err
}

func (g *typedGame[S, V, A, E, O]) Look(document []byte) (Look, error) {
	v, err := unmarshal[V](document, "View")
	if err != nil {
		return nil, err
	}
	return &look[S, V, A, E, O]{game: g, view: v}, nil
}

// unmarshaler is a copy of json.Unmarshaler, which avoids linking encoding/json.
type unmarshaler interface{ UnmarshalJSON([]byte) error }

// unmarshal calls T's UnmarshalJSON and converts other errors, such as those of encoding/json, to a ParseError.
func unmarshal[T any](document []byte, typeName string) (value T, err error) {
	reader, ok := any(&value).(unmarshaler)
	if !ok {
		return value, missingCapabilityError(typeName + ".UnmarshalJSON")
	}
	var parseErr *cards.ParseError
	if err = reader.UnmarshalJSON(document); err != nil && !errors.As(err, &parseErr) {
		err = &cards.ParseError{Code: cards.CodeSyntax, Msg: err.Error()}
	}
	return value, err
}

func (g *typedGame[S, V, A, E, O]) Explain(err error, lang narrate.Language) (Refusal, bool) {
	if g.Why == nil {
		return Refusal{}, false
	}
	return g.Why(err, lang)
}
